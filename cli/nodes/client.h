// A gRPC client for one node. Calls have a deadline and are synchronous unless they take a callback. A failed call
// returns the node's error, as converted by call_error.h. Oversized requests fail without being sent. Thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <stop_token>
#include <string>
#include <string_view>

#include "cli/home/home.h"
#include "kimberlite/v1/service.pb.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

inline constexpr int kResponseBytesMax = 64 * 1024 * 1024;
/// The most records in one page of a listing.
inline constexpr std::uint32_t kListedRecordsMax = 1'000;

class NodeClient {
 public:
  /// Uses NodeConnection::to(). `timeout_ms` limits the wait for the start of each response. A synchronous call whose
  /// response has begun to arrive may take six times as long.
  NodeClient(const NodeAddress& address, std::int64_t timeout_ms);
  ~NodeClient();
  NodeClient(const NodeClient&) = delete;
  NodeClient& operator=(const NodeClient&) = delete;

  [[nodiscard]] const NodeAddress& address() const { return address_; }

  /// Submits a serialized SignedEnvelope, and waits up to `timeout_ms` for it to become final. Fails with
  /// ENVELOPE_TOO_LARGE without sending an oversized envelope.
  Result<v1::SubmitResponse> submit(const std::string& signed_bytes, std::int64_t timeout_ms);
  /// Submits asynchronously. Calls `completion` exactly once, on this thread or a gRPC thread, even if this object is
  /// destroyed first.
  void submit(const std::string& signed_bytes, std::int64_t timeout_ms,
              std::function<void(Result<v1::SubmitResponse>)> completion);
  Result<v1::GetEnvelopeResponse> envelope(const Digest& id);
  Result<v1::GetStateResponse> state(const std::string& key);
  /// Fetches a few records at once. For some seconds, or until an envelope is submitted, state() and value() of the
  /// connection's clients then return them without a request. Fails only with UNAVAILABLE.
  Result<void> prefetch(const std::set<std::string>& keys);
  /// Returns the serialized record for `key`, or nullopt if the ledger has none.
  Result<std::optional<std::string>> value(const std::string& key);
  /// Returns all serialized records whose keys start with `prefix`.
  Result<StateChanges> values(const std::string& prefix, std::uint32_t page_size = kListedRecordsMax);
  Result<v1::ListStateResponse> list(const std::string& prefix, const std::string& page_token, std::uint32_t page_size);
  /// `with_related` requests StateProof.related.
  Result<v1::StateProof> prove(const std::string& key, bool with_related = false);
  /// Fails with RELEASE_TOO_OLD if check_node_release() refuses the node.
  Result<v1::GetStatusResponse> status();
  /// Like status(), but asynchronous. Calls `completion` as the asynchronous submit() does.
  void status(std::function<void(Result<v1::GetStatusResponse>)> completion);
  /// Returns the node's status. Fails with WRONG_NETWORK if `chain_id` is set and the node serves another network.
  Result<v1::GetStatusResponse> checked_status(const std::optional<Digest>& chain_id);
  /// Like checked_status(), but makes no request if the node has just reported on this connection that it is ready.
  Result<v1::GetStatusResponse> recent_status(const std::optional<Digest>& chain_id);
  /// Returns all of the node's evidence of equivocation and of conflicting disaster recoveries, unverified.
  Result<v1::GetEvidenceResponse> evidence();
  /// Returns the node's epoch links, which prove each change of the validator set. The caller must verify them with
  /// verify_epoch_chain.
  Result<v1::EpochChain> epochs();
  /// Returns the bytes of the node's genesis document.
  Result<std::string> genesis();
  /// Calls `each` for every leaf from `from_index` on, until it returns false or the stream ends. Another thread can
  /// cancel the stream through `cancel`, and the call then returns an error.
  Result<void> watch(std::uint64_t from_index, const std::function<bool(const v1::WatchResponse&)>& each,
                     const std::stop_token& cancel = {});

 private:
  struct Stubs;
  NodeAddress address_;
  std::int64_t timeout_ms_;
  std::unique_ptr<Stubs> stubs_;
};

}  // namespace kimberlite::cli
