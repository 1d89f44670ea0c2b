#include "tests/cluster/bounds/limits.h"

#include <algorithm>

#include "consensus/replica.h"
#include "node/api/counted_response.h"
#include "node/api/grpc_server.h"
#include "node/api/http/http_server.h"
#include "node/api/slot_pool.h"
#include "node/api/watch_reactor.h"
#include "node/net/peer_network.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/blocks/final_state.h"
#include "node/runtime/blocks/pool.h"
#include "node/runtime/blocks/submissions.h"
#include "node/runtime/core/core.h"
#include "node/runtime/daemon/table_writer.h"
#include "node/runtime/peers/checkpoints.h"
#include "node/runtime/peers/peer_inbox.h"
#include "node/runtime/peers/verified_envelope_cache.h"
#include "storage/internal/database.h"
#include "storage/internal/page_cache.h"

namespace kimberlite::bounds {
namespace {

/// Estimated size of a vote or a cached refusal, including map overhead.
constexpr std::uint64_t kRecordBytes = 512;
/// Estimated size of a checkpoint signature and its cosignature, which are stored twice.
constexpr std::uint64_t kCheckpointVoteBytes = 768;
constexpr std::uint64_t kKnownEnvelopeBytes = 256;
/// Average size of a cached page of the state's Merkle map, or of a cached key and value.
constexpr std::uint64_t kStateRecordBytes = 1024;
/// Estimated size of a TLS session and its buffers, before the Hello message.
constexpr std::uint64_t kHandshakeBytes = 128 * 1024;
/// Accounts for active connections plus evicted ones that have not closed yet.
constexpr std::uint64_t kSlotsFactor = 1 + api::kEvictedFactor;
/// Returns the maximum number of buffered votes: three per validator in each of the window's 4n + 1 views.
constexpr std::uint64_t votes_of(std::uint64_t validators) {
  return (4 * validators + 1) * 3 * validators;
}

}  // namespace

std::vector<BoundLine> bound_lines(std::size_t validators, std::size_t byzantine_count) {
  const std::uint64_t queues =
      net::kVoteQueueBytesMax + net::kProposalQueueBytesMax + net::kEnvelopeQueueBytesMax + net::kCatchUpQueueBytesMax;
  return {
      {Bound::kReceived, "data from Byzantine nodes, raw and parsed",
       "kInboundBytesMax + kFrameBytesMax, x 4 when parsed",
       kOpenedFactor * byzantine_count * (net::kInboundBytesMax + net::kFrameBytesMax)},
      {Bound::kToSend, "data queued for Byzantine nodes",
       "kVoteQueueBytesMax + kProposalQueueBytesMax + kEnvelopeQueueBytesMax + kCatchUpQueueBytesMax + kFrameBytesMax",
       byzantine_count * (queues + net::kFrameBytesMax)},
      {Bound::kPool, "ids of known envelopes", "kKnownEnvelopesMax, 256 bytes each",
       runtime::kVerifiedEnvelopesMax * kKnownEnvelopeBytes},
      {Bound::kPool, "ids of envelopes that are not final", "kCachedPendingIdsMax, 256 bytes each",
       runtime::kCachedPendingIdsMax * kKnownEnvelopeBytes},
      {Bound::kPool, "envelopes in the pool", "kPoolBytesMax, x 4 when parsed", kOpenedFactor * runtime::kPoolBytesMax},
      {Bound::kProposals, "proposals whose envelopes or parents are missing",
       "n x kProposalsEachMax x kEnvelopeIdsMax x 32",
       validators * runtime::kProposalsPerLeaderMax * static_cast<std::uint64_t>(runtime::kEnvelopeIdsMax) *
           Digest::kSize},
      {Bound::kVotes, "votes in the window of views",
       "3 n (4 n + 1) + n x kVerifiedVotesPerValidatorMax, 512 bytes each",
       (votes_of(validators) + validators * runtime::kVerifiedVotesPerValidatorMax) * kRecordBytes},
      {Bound::kTree, "blocks above the final one", "kCertifiedAboveFinalMax x kBlockBytesMax, x 4 when parsed",
       kOpenedFactor * consensus::kCertifiedAboveFinalMax * runtime::kBlockBytesMax},
      {Bound::kHandshakes, "connections without a Hello", "kHandshakesMax, 128 KiB each",
       net::kHandshakesMax * kHandshakeBytes},
      {Bound::kCheckpoints, "checkpoint signatures", "n x kCheckpointsCollected, 768 bytes each",
       runtime::kCheckpointVotesPerSignerMax * validators * kCheckpointVoteBytes},
      {Bound::kRefusals, "cached refusals", "kRefusalsRemembered, 512 bytes each",
       runtime::kCachedRefusalsMax * kRecordBytes},
      {Bound::kHttp, "HTTP responses and connections",
       "(1 + kEvictedFactor) x (kHttpResponseBytesMax + kHttpConnectionsMax x 2 kHttpRequestBytesMax)",
       kSlotsFactor * (api::kHttpResponseBytesMax + api::kHttpConnectionsMax * 2 * api::kHttpRequestBytesMax)},
      {Bound::kWatch, "gRPC streams", "(1 + kEvictedFactor) x kStreamsMax x 2 kWatchPageBytes",
       kSlotsFactor * api::kStreamsMax * 2 * api::kWatchPageBytes},
      {Bound::kGrpc, "gRPC connections and responses", "kGrpcBytesMax + (1 + kEvictedFactor) x kGrpcResponseBytesMax",
       api::kGrpcBytesMax + kSlotsFactor * api::kGrpcResponseBytesMax},
      {Bound::kTree, "final blocks not yet added to the tables", "kTableBytesMax, x 4 when parsed",
       kOpenedFactor * runtime::kTableBytesMax},
      {Bound::kStore, "caches of the store", "kBlockCacheBytes + 2 kWriteBufferBytes",
       storage::kBlockCacheBytes + 2 * storage::kWriteBufferBytes},
      {Bound::kState, "cached pages and values of the state", "kCachedPagesMax + kRememberedValuesMax, 1 KiB each",
       (storage::kCachedPagesMax + runtime::kCachedValuesMax) * kStateRecordBytes},
  };
}

std::uint64_t growth_allowed(const std::vector<BoundLine>& lines, const std::vector<Bound>& reached) {
  std::uint64_t bytes = 0;
  for (const auto& line : lines) {
    const bool counts = line.bound == Bound::kStore || std::ranges::contains(reached, line.bound);
    if (counts) bytes += line.bytes;
  }
  return bytes;
}

std::uint64_t total(const std::vector<BoundLine>& lines) {
  std::uint64_t bytes = 0;
  for (const auto& line : lines) bytes += line.bytes;
  return bytes;
}

}  // namespace kimberlite::bounds
