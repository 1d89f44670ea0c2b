// Connections to the other nodes: mutual TLS 1.3 with pinned Ed25519 node keys, framing, bounded priority queues and
// reconnection with back-off. Each pair of nodes has one connection, normally opened by the node with the smaller key.
// The network owns its threads. All public functions are thread-safe. Handlers run on the network thread and must not
// block.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"
#include "proto/rules_features.h"

namespace kimberlite::net {

inline constexpr std::size_t kFrameBytesMax = 4 * 1024 * 1024;
/// Per-peer send queue limits in bytes, by priority. A full queue drops its oldest frame, since consensus retransmits
/// what it needs. The catch-up queue refuses the new frame instead, so its sender must wait.
inline constexpr std::size_t kVoteQueueBytesMax = 1 * 1024 * 1024;
inline constexpr std::size_t kProposalQueueBytesMax = 8 * 1024 * 1024;
inline constexpr std::size_t kEnvelopeQueueBytesMax = 16 * 1024 * 1024;
inline constexpr std::size_t kCatchUpQueueBytesMax = 16 * 1024 * 1024;
/// Limit on the bytes from one peer that were passed to the handler and not yet released (see Frame). Above it, reading
/// from that peer pauses.
inline constexpr std::size_t kInboundBytesMax = 16 * 1024 * 1024;
/// Bytes charged per received frame in addition to its size, for bookkeeping and the parsed message.
inline constexpr std::size_t kFrameOverheadBytes = 1'024;
/// Maximum number of accepted connections with an unfinished handshake. Beyond it, the node finds the source address
/// with the most handshakes and closes its oldest one. A flood therefore evicts its own connections before a
/// validator's.
inline constexpr std::size_t kHandshakesMax = 64;
inline constexpr std::int64_t kHandshakeTimeoutMs = 10'000;
inline constexpr std::int64_t kBackoffFirstMs = 50;
inline constexpr std::int64_t kBackoffMaxMs = 5'000;
/// How long the node with the greater key waits for its peer to connect, before it tries to connect itself.
inline constexpr std::int64_t kGreaterKeyWaitMs = 2'000;
/// Maximum number of distinct peer keys during the life of a process. Peer indices are never reused, so that a late
/// response still reaches the right peer.
inline constexpr std::size_t kPeersMax = 1'024;
/// A peer whose clock differs from ours by more than this is logged.
inline constexpr std::int64_t kClockOffsetMaxMs = 10'000;
/// Peers learn our time from the Hello, so all connections are opened again if our wall clock is set by more than this.
inline constexpr std::int64_t kClockStepMaxMs = kClockOffsetMaxMs / 2;

/// Message priorities, highest first. The last two are for bulk data.
enum class Priority : std::uint8_t { kVote, kProposal, kEnvelope, kCatchUp };
inline constexpr std::size_t kPriorities = 4;

/// The protocols of a connection, oldest first. Two nodes use the newest that both support.
enum class Protocol : std::uint8_t {
  kWholeFrames,  ///< each frame is sent in one piece; for OneShotClient, and to refuse a node that is too old
  kPaced,        ///< bulk data is sent in pieces, which the receiver confirms; also has the message EnvelopeOffer
};

/// Which side of a pair opens the connection.
enum class Initiator : std::uint8_t {
  kSmallerKey,  ///< the greater key connects too, after kGreaterKeyWaitMs, because a firewall may hide either node
  kPeer,        ///< only the peer connects, because its published address is not yet verified
  kSelf,        ///< we connect at once so that the peer learns of us; it may also connect
};

struct PeerAddress {
  std::string participant;
  PublicKey key;
  std::string address;  ///< host:port; if empty or malformed, we only accept connections from the peer
  Initiator initiator = Initiator::kSmallerKey;
};

struct NetworkOptions {
  std::string listen;              ///< host:port
  std::vector<PeerAddress> peers;  ///< initial peers, excluding this node; their order determines their indices
  Digest chain_id;
  std::string software;
  /// Returns our highest final height, for the Hello. Called on the network thread.
  std::function<std::uint64_t()> final_height;
};

/// The content of a peer's Hello, whose chain id, protocol and release have been checked.
struct PeerHello {
  std::string software;
  std::int64_t clock_offset_ms{};  ///< the peer's wall clock minus ours
  std::uint64_t final_height{};
  std::uint32_t rules{kFirstRulesVersion};  ///< the newest rules version that the peer supports
  Protocol protocol{Protocol::kPaced};      ///< the protocol that the TLS handshake selected
};

/// A received frame's payload, a serialised PeerMessage. It counts against the peer's kInboundBytesMax until destroyed.
class Frame {
 public:
  virtual ~Frame() = default;
  [[nodiscard]] virtual const std::string& bytes() const = 0;
};

struct NetworkHandlers {
  std::function<void(std::size_t peer, const PeerHello&)> connected;
  /// Called when a connection ends. Also called when a connection attempt fails with a different error than the last
  /// one reported, at most once per kBackoffMaxMs.
  std::function<void(std::size_t peer, const Error& why)> disconnected;
  std::function<void(std::size_t peer, std::shared_ptr<const Frame>)> received;
};

struct PeerState {
  std::string participant;
  std::string address;  ///< host:port
  bool configured{};    ///< listed in the latest set_peers() call
  bool connected{};
  std::uint64_t bytes_sent{};  ///< includes frame headers, but not TLS overhead
  std::uint64_t bytes_received{};
  std::uint64_t frames_received{};
  std::uint64_t frames_dropped{};
  std::array<std::uint64_t, kPriorities> frames_dropped_by_priority{};  ///< adds up to frames_dropped
  std::uint64_t connects{};
  std::uint64_t punishments{};
  std::string last_error;
  PublicKey key = {};
};

/// Statistics on incoming connections that ended before they were established: unknown keys, garbage, floods.
struct ListenerState {
  std::uint64_t refused{};
  std::string last_refusal;
};

class PeerNetwork {
 public:
  /// Binds the listening address and starts the network. Fails with BAD_CONFIGURATION if that address cannot be parsed
  /// or bound, or if a peer's key is ours or is listed twice. A malformed peer address is not an error: addresses come
  /// from the ledger, and a bad one must not prevent the node from starting.
  static Result<std::unique_ptr<PeerNetwork>> start(NetworkOptions options, const SecretKey& node_key,
                                                    NetworkHandlers handlers);
  /// Closes every connection and joins the thread. No handler is called afterwards. Never call it from a handler.
  virtual ~PeerNetwork() = default;

  /// Replaces the peer list. A known key keeps its index and a new key gets the next one. A peer that is no longer
  /// listed is disconnected and refused until it is listed again. No connection is opened to an address that cannot be
  /// parsed.
  ///
  /// Returns each peer's index. After kPeersMax distinct keys, a new key gets nullopt and is unreachable until the
  /// process restarts.
  /// REQUIRES: the keys are distinct and exclude ours; all calls come from one thread.
  virtual std::vector<std::optional<std::size_t>> set_peers(const std::vector<PeerAddress>& peers) = 0;
  /// Queues a serialised PeerMessage. Silently drops it if the peer is offline, since consensus retransmits after
  /// reconnecting. A frame larger than kFrameBytesMax, or a catch-up frame that does not fit its queue, is refused and
  /// counted as dropped. A message that is already queued is not queued again (see SendQueue::push). REQUIRES: the
  /// message is not empty.
  virtual void send(std::size_t peer, Priority priority, std::shared_ptr<const std::string> message) = 0;
  /// Disconnects a peer that sent an unparsable or unverifiable message, and counts the fault. The peer cannot
  /// reconnect until a back-off delay has passed.
  virtual void punish(std::size_t peer, const Error& why) = 0;
  /// Returns the bytes in the peer's send queue for this priority, including the unsent part of a frame. Code that
  /// serves the peer's requests should pause above half of the queue's limit.
  [[nodiscard]] virtual std::size_t backlog(std::size_t peer, Priority priority) const = 0;
  [[nodiscard]] virtual std::vector<PeerState> states() const = 0;
  [[nodiscard]] virtual ListenerState listener() const { return {}; }
  /// The port actually bound (for tests that listen on port 0).
  [[nodiscard]] virtual std::uint16_t port() const = 0;
};

}  // namespace kimberlite::net
