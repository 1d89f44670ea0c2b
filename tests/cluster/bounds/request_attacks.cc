// Amplification attacks: small requests that cause large responses, which the attacker may or may not read.
#include <memory>

#include "cli/home/signing.h"
#include "node/runtime/peers/peer_inbox.h"
#include "proto/messages/envelope.h"
#include "tests/cluster/bounds/attack.h"

namespace kimberlite::bounds {
namespace {

constexpr std::size_t kRequestsAtOnce = 200;

std::string many(const v1::PeerMessage& message, std::size_t count) {
  const std::string frame = framed(message);
  std::string out;
  for (std::size_t i = 0; i < count; ++i) out += frame;
  return out;
}

Flood request_flood(const v1::PeerMessage& message, bool reads) {
  return {.next = [bytes = many(message, kRequestsAtOnce)] { return bytes; }, .reads = reads};
}

v1::PeerMessage block_request(const AttackContext& context) {
  v1::PeerMessage message;
  message.mutable_block_request()->set_digest(std::string(context.big_block.view()));
  return message;
}

v1::PeerMessage range_request(const AttackContext& context) {
  v1::PeerMessage message;
  message.mutable_log_range_request()->set_target_size(context.log_size);
  return message;
}

v1::PeerMessage certificate_request() {
  v1::PeerMessage message;
  message.mutable_certificate_request()->set_epoch(cluster::kFirstEpoch);
  return message;
}

/// Sends a large envelope, and then requests that each ask for it 4,096 times.
Flood envelope_requests(const AttackContext& context, bool reads) {
  return {.next =
              [&context] {
                v1::PeerMessage given;
                const std::string envelope = cluster::unregistered_key_envelope(context.network, kEnvelopeBytesMax);
                given.mutable_envelopes()->add_envelopes(envelope);
                v1::PeerMessage request;
                const std::string id(cli::id_of_signed_bytes(envelope).view());
                for (int i = 0; i < runtime::kEnvelopeIdsMax; ++i) request.mutable_envelope_request()->add_ids(id);
                return framed(given) + many(request, 4);
              },
          .reads = reads};
}

Attack request_attack(std::string_view name, std::string_view meaning,
                      std::function<Flood(const AttackContext&, const ByzantinePeer&)> flood) {
  return {.name = name,
          .meaning = meaning,
          .reached = {Bound::kReceived, Bound::kToSend},
          .flood = std::move(flood),
          .needs_big_block = true};
}

}  // namespace

std::vector<Attack> request_attacks() {
  return {
      request_attack("blocks-unread", "requests for a block of about 1 MiB; the responses are not read",
                     [](const AttackContext& context, const ByzantinePeer&) {
                       return request_flood(block_request(context), false);
                     }),
      request_attack("blocks-read", "the same; the responses are read",
                     [](const AttackContext& context, const ByzantinePeer&) {
                       return request_flood(block_request(context), true);
                     }),
      request_attack("ranges-unread", "requests for the log; the responses are not read",
                     [](const AttackContext& context, const ByzantinePeer&) {
                       return request_flood(range_request(context), false);
                     }),
      request_attack("ranges-read", "the same; the responses are read",
                     [](const AttackContext& context, const ByzantinePeer&) {
                       return request_flood(range_request(context), true);
                     }),
      request_attack(
          "certificates-asked", "requests of 10 bytes for 64 certificates each",
          [](const AttackContext&, const ByzantinePeer&) { return request_flood(certificate_request(), true); }),
      request_attack(
          "envelopes-asked", "requests for one large envelope, 4,096 times each",
          [](const AttackContext& context, const ByzantinePeer&) { return envelope_requests(context, true); }),
      request_attack(
          "envelopes-unread", "the same; the responses are not read",
          [](const AttackContext& context, const ByzantinePeer&) { return envelope_requests(context, false); }),
  };
}

}  // namespace kimberlite::bounds
