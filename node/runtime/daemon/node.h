// Node is the interface to a running node: its store, vote journal, consensus and peer connections. node/api serves
// clients through it. Every public function is thread-safe.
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
#include "node/runtime/daemon/tables_state.h"
#include "node/runtime/documents/document_counts.h"
#include "node/runtime/peers/checkpoints.h"
#include "proto/genesis/genesis.h"

namespace kimberlite {
class Keyring;
}

namespace kimberlite::runtime {

namespace mail {
class Mailer;
}
namespace documents {
class DocumentService;
}
namespace private_data {
class ActivityRecorder;
class Keeper;
}  // namespace private_data

/// Maximum length of each queue of client calls for the core thread. submit() and find() share one queue, and
/// status(callback) has another. Each queue posts one call at a time, so a flood of calls cannot delay votes.
inline constexpr std::size_t kQueuedCallsMax = 1'024;

/// Interval between the node's own readiness checks.
inline constexpr std::int64_t kReadinessEveryMs = 1'000;

/// Traffic counters, summed over all peers since the process started.
struct PeerTotals {
  std::uint64_t bytes_sent{};
  std::uint64_t bytes_received{};
  std::uint64_t frames_received{};
  std::uint64_t frames_dropped{};
  std::uint64_t faults{};
};

/// The state of the settings that the program around the node manages.
struct SettingsStatus {
  TimeMs certificate_expiry;  ///< the expiry of the TLS certificate that the client ports use; 0 if there is none
  std::vector<std::string> warnings;
};

struct NodeStatus {
  CoreStatus core;
  storage::Tip tip;
  TimeMs ledger_time_ms;
  Checkpoints::Note checkpoint;
  std::vector<net::PeerState> peers;  ///< the other validators, and any other connected peers
  std::uint64_t synced_writes{};
  PeerTotals peer_totals;
  std::vector<std::string> warnings;  ///< the core's warnings, plus those about the disk, tables and certificate
  std::string tables_stale_reason;    ///< why the query tables are stale; empty if they are current
  TimeMs certificate_expiry;          ///< the expiry of the client ports' TLS certificate; 0 if there is none
  documents::Counts documents;
  std::size_t private_data_lost{};  ///< the number of warnings about data that no peer can supply
};

class Node {
 public:
  /// Opens the store and the vote journal, and joins the network. The node starts as a follower, and logs why, if its
  /// journal is lost or damaged or the log does not name its key.
  ///
  /// Fails with:
  /// - BAD_CONFIGURATION or WRONG_CLOCK;
  /// - UNKNOWN_KEY if the key belongs to another participant;
  /// - STORE_* if the store is locked, damaged, of a newer format or of another network;
  /// - JOURNAL_OTHER_KEY if the journal belongs to another key;
  /// - RULES_TOO_NEW if the network uses a rules version that this release does not support.
  ///
  /// If an unsupported rules version is activated while the node runs, `ended` is called once, on the core thread. The
  /// node then finalizes no more blocks, and the caller should destroy it.
  ///
  /// `settings_status` is called on the core thread for each status, and must not block.
  static Result<std::unique_ptr<Node>> start(const Configuration& configuration, const std::string& software,
                                             std::function<void(const Error&)> ended = {},
                                             std::function<SettingsStatus()> settings_status = {});
  virtual ~Node() = default;

  virtual const GenesisDocument& genesis() const = 0;
  virtual const std::string& participant() const = 0;
  virtual const std::string& software() const = 0;
  /// Returns the public URL of the node's web console, or an empty string if none is configured.
  virtual const std::string& public_address() const = 0;
  /// Returns the public contact details of the node's operator, or an empty string if none are configured.
  virtual const std::string& operator_contact() const = 0;

  /// Applies the peers and the readers of `configuration`, and ignores its other settings.
  virtual void reconfigure(const Configuration& configuration) = 0;

  /// Submits an envelope. `callback` runs once on the core thread and must not block. If the call queue is full, it
  /// runs immediately on the caller's thread with OVERLOADED. The same holds for find() and status(callback).
  virtual void submit(EnvelopePtr envelope, SteadyTime deadline, SubmitCallback callback) = 0;
  /// Prepares for shutdown: responds to all waiting clients, and rejects later submissions with UNAVAILABLE.
  virtual void drain() = 0;
  /// Looks up an envelope's result, after all earlier submissions have been processed. A kRefused result with
  /// OVERLOADED means that the lookup was rejected, not the envelope.
  virtual void find(const Digest& id, SubmitCallback callback) = 0;
  virtual void status(std::function<void(const Result<NodeStatus>&)> callback) = 0;
  /// Returns the status, bypassing the queue of client calls. Blocks until the core thread responds, so never call it
  /// from that thread.
  virtual NodeStatus status() = 0;
  /// Registers a callback that receives whether the node is making progress. It is called at the next readiness check,
  /// and then on every change, before status() returns that change. It runs on the core thread and must not block. Pass
  /// an empty function to unregister. The previous callback is not called after this function returns.
  virtual void watch_readiness(std::function<void(bool progressing)> on_change) = 0;

  /// Authenticates the caller, and passes the resulting reader to the callback `may`, which decides whether access is
  /// allowed. The gRPC and HTTP servers call this before they return log entries or state. Denials are counted in the
  /// metrics.
  ///
  /// Fails with:
  /// - the callback's error if it denies access;
  /// - PASS_REFUSED for an invalid access token;
  /// - UNAVAILABLE once a disaster recovery conflict has halted the node.
  virtual Result<access::Reader> reader(const access::Caller& caller, const access::AccessCheck& may) = 0;
  virtual std::shared_ptr<const storage::Snapshot> snapshot() const = 0;
  /// Returns the file and the state of the query tables (node/tables/).
  virtual TablesState tables() const = 0;
  /// Returns the same for the copy in which confidential values are decrypted, or the default state if the keyring is
  /// empty. Read that file only through tables::ConnectionPool.
  virtual TablesState opened_tables() const = 0;
  /// Returns the keys and seeds that are now in the folder of viewing keys. The result is never null, and is empty on a
  /// network with plaintext values. The caller must check access::may_open_values() before it discloses a value.
  virtual std::shared_ptr<const Keyring> keyring() const = 0;
  /// Returns the path of the SQLite file with the submissions that this node rejected (node/tables/refusals.h).
  virtual std::filesystem::path refusals() const = 0;
  /// Logs an error from reading the tables or refusals file. If a file turns out to be corrupt, it is rebuilt.
  virtual void report_table_error(const Error& why) = 0;
  /// Returns the way to the office's records and notes.
  virtual private_data::Keeper& private_data() = 0;
  virtual private_data::ActivityRecorder& activity() = 0;
  /// Returns the sender of e-mail notifications, or null if the node sends none.
  virtual mail::Mailer* mailer() = 0;
  virtual documents::DocumentService& documents() = 0;
  /// Returns all stored equivocation evidence, as serialised v1::EvidencePair messages.
  virtual std::vector<std::string> evidence() const = 0;
  /// Returns all stored recovery conflicts, as serialised v1::RecoveryConflict messages.
  virtual std::vector<std::string> recovery_conflicts() const = 0;
  virtual Checkpoints& checkpoints() = 0;
  virtual std::string metrics() = 0;

  /// Registers a callback that runs on the core thread after each commit. Returns the id to pass to remove_listener().
  virtual std::uint64_t add_listener(std::function<void()> changed) = 0;
  virtual void remove_listener(std::uint64_t listener) = 0;
};

}  // namespace kimberlite::runtime
