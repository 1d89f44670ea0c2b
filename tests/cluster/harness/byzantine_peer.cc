#include "tests/cluster/harness/byzantine_peer.h"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <random>
#include <system_error>
#include <thread>

#include "cli/home/signing.h"
#include "cli/home/wallet.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "node/net/tls_identity.h"
#include "proto/base/wall_clock.h"
#include "proto/log/checkpoint.h"
#include "proto/messages/envelope.h"
#include "proto/validators/vote_payload.h"

namespace kimberlite::cluster {
namespace {

constexpr std::chrono::milliseconds kBetweenAttempts{20};
constexpr std::chrono::seconds kFloodTimeout{2};

std::string_view tag_of(v1::VoteKind kind) {
  if (kind == v1::VOTE_KIND_NOTARIZE) return kNotarizeTag;
  return kind == v1::VOTE_KIND_FINALIZE ? kFinalizeTag : kNullifyTag;
}

}  // namespace

std::string framed(const v1::PeerMessage& message) {
  return net::framed(message.SerializeAsString());
}

std::string random_bytes(std::size_t bytes) {
  static std::atomic<std::uint64_t> next_seed{1};
  thread_local std::mt19937_64 generator{next_seed++};
  std::string out;
  while (out.size() < bytes) {
    const std::uint64_t word = generator();
    out.append(reinterpret_cast<const char*>(&word), sizeof word);
  }
  out.resize(bytes);
  return out;
}

std::string unregistered_key_envelope(const DaemonNetwork& network, std::size_t bytes) {
  static const SecretKey kUnregisteredKey = SecretKey::generate();
  constexpr std::uint64_t kNumber = 9'000'000;
  const auto& codes = network.codes();
  v1::Envelope envelope;
  envelope.set_chain_id(std::string(network.genesis().chain_id.view()));
  envelope.set_participant(codes[0]);
  envelope.set_not_after_ms(wall_clock_now().value + cli::kNotAfterMs);
  envelope.set_nonce(cli::random_nonce());
  do {
    *envelope.add_events() = DaemonNetwork::issue_event(codes[0], codes[1], kNumber);
  } while (envelope.ByteSizeLong() + 512 < bytes && envelope.events_size() < static_cast<int>(kEnvelopeEventsMax));
  return sign_envelope(envelope, kUnregisteredKey);
}

std::uint16_t port_of(const std::string& address) {
  return static_cast<std::uint16_t>(std::stoul(address.substr(address.rfind(':') + 1)));
}

std::vector<std::string> in_connection_order(const DaemonNetwork& network) {
  std::vector<Validator> order = network.genesis().validators.all();
  std::ranges::sort(order, {}, &Validator::key);
  std::vector<std::string> codes;
  for (const Validator& validator : order) codes.push_back(validator.participant);
  return codes;
}

ByzantinePeer::ByzantinePeer(DaemonNetwork& network, std::string code)
    : network_(network),
      code_(std::move(code)),
      key_(cli::load_key(network.node_folder(code_) / "node.key").value()),
      validator_index_(static_cast<std::uint32_t>(network.genesis().validators.index_of(key_.public_key()).value())),
      tls_(net::make_tls_context(key_).value()) {
  if (network.runs(code_)) network.signal(code_, SIGKILL);
}

std::unique_ptr<net::RawPeer> ByzantinePeer::connect(const std::string& node, std::chrono::seconds timeout) const {
  try {
    auto peer = std::make_unique<net::RawPeer>(port_of(network_.peer_address(node)), 0, "127.0.0.1", timeout);
    const bool greeted = peer->handshake(tls_.native_handle()) && peer->exchange_hellos(network_.genesis().chain_id);
    return greeted ? std::move(peer) : nullptr;
  } catch (const std::system_error&) {
    return nullptr;  // The node did not accept the connection.
  }
}

void ByzantinePeer::flood(const std::string& node, const Flood& flood, const std::stop_token& stop,
                          AttackStats& stats) const {
  while (!stop.stop_requested()) {
    const auto peer = connect(node, kFloodTimeout);
    if (!peer) {
      std::this_thread::sleep_for(kBetweenAttempts);
      continue;
    }
    ++stats.connections;
    peer->begin_flood(flood.reads);
    for (bool open = true; open && !stop.stop_requested();) {
      const std::string bytes = flood.next();
      open = bytes.empty() ? peer->listen(kBetweenAttempts, flood.on_frame) : peer->flood(bytes, stop, flood.on_frame);
      if (open) stats.bytes += bytes.size();
    }
  }
}

v1::Vote ByzantinePeer::vote(v1::VoteKind kind, std::uint64_t epoch, std::uint64_t view,
                             const std::string& block) const {
  v1::Vote vote;
  vote.set_kind(kind);
  vote.set_epoch(epoch);
  vote.set_view(view);
  vote.set_block(block);
  vote.set_validator(validator_index_);
  const auto payload =
      vote_payload(network_.genesis().chain_id, Epoch{epoch}, View{view}, Digest::from_bytes(block).value_or(Digest{}));
  vote.set_signature(std::string(key_.sign_tagged(tag_of(kind), payload).view()));
  return vote;
}

std::string ByzantinePeer::vote_frame(v1::VoteKind kind, std::uint64_t epoch, std::uint64_t view,
                                      const std::string& block) const {
  v1::PeerMessage message;
  *message.mutable_vote()->mutable_vote() = vote(kind, epoch, view, block);
  return framed(message);
}

std::string ByzantinePeer::checkpoint_frame(LogSize size, const Digest& root) const {
  const Checkpoint checkpoint{network_.genesis().genesis->network_name(), size, root};
  v1::PeerMessage message;
  auto& cosigned = *message.mutable_cosigned_checkpoint();
  cosigned.set_time_s(static_cast<std::uint64_t>(wall_clock_now().value / 1'000));
  cosigned.set_cosignature(std::string(cosign_note(checkpoint.text(), cosigned.time_s(), key_).signature.view()));
  auto& out = *cosigned.mutable_checkpoint();
  out.set_size(size.value);
  out.set_root(std::string(root.view()));
  out.set_public_key(std::string(key_.public_key().view()));
  out.set_signature(std::string(sign_checkpoint(checkpoint, key_).view()));
  return framed(message);
}

}  // namespace kimberlite::cluster
