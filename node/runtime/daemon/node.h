// A node: configuration, store, journal, consensus and peers, joined. node/api serves what it gives. Every public
// function is thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "node/access/read_access.h"
#include "node/runtime/blocks/submissions.h"
#include "node/runtime/core/core.h"
#include "node/runtime/daemon/configuration.h"
#include "node/runtime/peers/checkpoints.h"
#include "proto/genesis.h"

namespace kimberlite::runtime {

/// Most calls that wait for the core: submit() and find() together, and as many status(callback) beside them. Of either
/// kind one call at a time stands among the core's own work. So a flood of calls does not keep a node from voting.
inline constexpr std::size_t kCallsWaitingMax = 1'024;

/// How often the node looks whether it still makes progress, if nobody else asks.
inline constexpr std::int64_t kReadinessEveryMs = 1'000;

/// Added up over all keys that were peers since the start.
struct PeerTotals {
  std::uint64_t bytes_sent{};
  std::uint64_t bytes_received{};
  std::uint64_t frames_received{};
  std::uint64_t frames_dropped{};
  std::uint64_t faults{};
};

struct NodeStatus {
  CoreStatus core;
  storage::Tip tip;
  TimeMs ledger_time_ms;
  Checkpoints::Note checkpoint;
  std::vector<net::PeerState> peers;  ///< the other validators, and whoever else is connected
  std::uint64_t synced_writes{};
  PeerTotals peer_totals;
  std::vector<std::string> warnings;  ///< the core's, and those of the machine
  std::string tables_old;             ///< why the tables may lack what is final; empty: they have it
  TimeMs certificate_end;             ///< of the one that clients are shown; 0: there is none
};

class Node {
 public:
  /// Opens everything and joins the network. Errors: BAD_CONFIGURATION, UNKNOWN_KEY (another participant's node key),
  /// WRONG_CLOCK, STORE_* (another process, another network, newer format, rot), JOURNAL_OTHER_KEY.
  /// The node starts as a follower, and says so, if its journal is lost or damaged, or if the log does not name its key
  /// (yet).
  /// RULES_TOO_NEW: this release does not know the rules of the store's network. If they begin while the node runs, it
  /// calls `ended` with that reason, once and on its core thread. It decides nothing any more and is to be destroyed.
  static Result<std::unique_ptr<Node>> start(const Configuration& configuration, const std::string& software,
                                             std::function<void(const Error&)> ended = {});
  virtual ~Node() = default;

  virtual const GenesisDocument& genesis() const = 0;
  virtual const std::string& participant() const = 0;
  virtual const std::string& software() const = 0;
  /// Where people elsewhere reach its pages; empty: none is known.
  virtual const std::string& public_address() const = 0;

  /// Submits an envelope. Calls back once, on the node's core thread: the callback must not block. If kCallsWaitingMax
  /// wait already, calls back at once with OVERLOADED, on the caller's thread. find() and status(callback) do the same.
  virtual void submit(EnvelopePtr envelope, SteadyTime deadline, SubmitCallback callback) = 0;
  /// Before a stop: answers everybody who waits. Later submissions are refused with UNAVAILABLE.
  virtual void drain() = 0;
  /// What became of an envelope. Sees every submission made before this call. kRefused with OVERLOADED says nothing of
  /// the envelope.
  virtual void find(const Digest& id, SubmitCallback callback) = 0;
  virtual void status(std::function<void(const Result<NodeStatus>&)> callback) = 0;
  /// The same, ahead of all calls that wait. Blocks until the core thread answers, so never call it from there.
  virtual NodeStatus status() = 0;
  /// Tells `told` whether the node makes progress: soon, and whenever that changes, on the core thread. It must not
  /// block. It never hears later than whoever asks status(). An empty function ends that; after the return no earlier
  /// one is called.
  virtual void watch_readiness(std::function<void(bool progressing)> told) = 0;

  /// Who asks, if `may` lets him have what he asks for. Every port asks before it answers with entries or state.
  /// Refusals are counted. Errors: those of `may`, PASS_REFUSED, and UNAVAILABLE once a recovery conflict has halted
  /// the node.
  virtual Result<access::Reader> reader(const access::Caller& caller, const access::Check& may) = 0;
  virtual std::shared_ptr<const storage::Snapshot> snapshot() const = 0;
  /// The file of tables that the node writes (node/tables/).
  virtual std::filesystem::path tables() const = 0;
  /// The file of what this node alone refused (node/tables/refusals.h).
  virtual std::filesystem::path refusals() const = 0;
  /// Says that a reader of these files had this error: one that is damaged is made anew. Thread-safe.
  virtual void doubt_tables(const Error& why) = 0;
  /// The file of what its offices write down (node/tables/notes.h).
  virtual std::filesystem::path notes() const = 0;
  /// All evidence kept, each a serialised EvidencePair.
  virtual std::vector<std::string> evidence() const = 0;
  /// All recovery conflicts kept, each a serialised RecoveryConflict.
  virtual std::vector<std::string> recovery_conflicts() const = 0;
  virtual Checkpoints& checkpoints() = 0;
  virtual std::string metrics() = 0;

  /// Calls `changed` on the core thread after each commit, until it is removed by the number returned.
  virtual std::uint64_t add_listener(std::function<void()> changed) = 0;
  virtual void remove_listener(std::uint64_t listener) = 0;
};

}  // namespace kimberlite::runtime
