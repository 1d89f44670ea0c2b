// Submits envelopes through each party's own node, and fails over to other nodes. Retrying is safe, because submission
// is idempotent by envelope id.
//
// Before it uses a node, the submitter waits until that node has the block of the most recently accepted envelope.
// Otherwise the node could validate an event without the events before it. Nodes that are not ready are tried last.
//
// Each node that gets an envelope sends it to all others, so a failover adds load. An envelope therefore stays with a
// node that is slow or busy while the ledger advances, and SubmitWindow limits how many are at the nodes. Not
// thread-safe.
#pragma once

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <ostream>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "cli/home/home.h"
#include "cli/home/signing.h"
#include "cli/nodes/client.h"
#include "cli/nodes/record_batch.h"
#include "cli/nodes/submit_window.h"
#include "proto/base/error.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

/// How long an envelope may wait while no envelope becomes final, as a multiple of the timeout for one call.
inline constexpr std::int64_t kSubmitTimeoutFactor = 6;

/// Fails with UNAVAILABLE if the status shows that the node is not ready (`progressing` is false). Such a node's state
/// may be stale.
Result<void> check_ready(const v1::GetStatusResponse& status);

/// The ledger's refusal of an envelope, as text.
struct RefusalText {
  std::string reason;
  std::string field;
  Explanation message;

  /// A reason that this release does not know becomes BAD_REQUEST.
  [[nodiscard]] Error error() const { return {reason_from_name(reason).value_or(Reason::BAD_REQUEST), field, message}; }
};

/// The ledger's decision on an envelope: its position in the log, or a refusal.
struct Verdict {
  Digest id;
  std::string node;  ///< name of the node that responded
  std::uint64_t height{};
  std::uint64_t log_index{};
  std::optional<RefusalText> refusal;  ///< nullopt if the envelope is accepted and final
};

/// The result of one LedgerBackend::send().
struct SubmitResult {
  Digest id;
  Result<Verdict> verdict;  ///< an error if no verdict could be obtained
};

/// Interface for submitting envelopes and reading records. Submitter implements it with the real network, and
/// DryRunLedger with a local simulation.
class LedgerBackend {
 public:
  virtual ~LedgerBackend() = default;
  /// Starts submitting the envelope and returns without waiting for finality. REQUIRES: fewer than kInFlightMax
  /// envelopes are in flight, and this one is not among them.
  virtual void send(SignedBytes envelope, std::string_view party) = 0;
  /// Waits for at least one result, and returns all available results in any order. REQUIRES: an envelope is in flight.
  virtual std::vector<SubmitResult> wait_for_results() = 0;
  /// Sends one envelope and waits for its verdict. REQUIRES: no other envelope is in flight.
  Result<Verdict> submit(SignedBytes envelope, std::string_view party) {
    send(std::move(envelope), party);
    return std::move(wait_for_results().front().verdict);
  }
  /// Returns the record for `key`, or nullopt if there is none. Prefers the node of `party`. The record reflects all
  /// envelopes accepted through this object.
  virtual Result<std::optional<std::string>> record(const std::string& key, std::string_view party) = 0;
  /// Like record() for several keys. Fails if the first key cannot be read, and may omit any other. REQUIRES: `keys`
  /// has between 1 and kRecordBatchMax entries.
  virtual Result<RecordBatch> record_batch(std::span<const std::string> keys, std::string_view party) {
    TRY_ASSIGN(auto value, record(keys.front(), party));
    return RecordBatch{{keys.front(), std::move(value)}};
  }
  /// Returns the certificates and lots that a dry run has changed since the last call. No node's tables have them.
  virtual StateChanges take_predicted_changes() { return {}; }
  /// Tells a backend that reads records for its own use which ones to read ahead. An empty function stops that.
  /// Returns true if record() gains from that too, so that the caller need not read ahead itself.
  virtual bool set_upcoming(const UpcomingIds& /*upcoming*/) { return false; }
  /// Returns all records whose keys start with `prefix`, or nullopt if the caller must read them individually.
  virtual std::optional<StateChanges> records(const std::string& /*prefix*/, std::string_view /*party*/) {
    return std::nullopt;
  }
  /// Fails with UNAVAILABLE if the most recent read was served by a node that is not ready. A record that was not found
  /// may then still exist on the ledger.
  [[nodiscard]] virtual Result<void> check_records_current() const = 0;
  /// Returns how many verdicts came from a node other than the party's own.
  [[nodiscard]] virtual std::uint64_t failovers() const { return 0; }
};

class Submitter : public LedgerBackend {
 public:
  /// `timeout_ms` limits one call. The submitter explains a long wait on `notices`, which must outlive it.
  Submitter(ClientConfig config, std::int64_t timeout_ms, std::int64_t submit_timeout_ms, std::ostream& notices);

  void send(SignedBytes envelope, std::string_view party) override;
  /// A result is UNAVAILABLE, with the envelope id in the message, once the envelope has waited for
  /// `submit_timeout_ms` and no other one has become final in that time.
  std::vector<SubmitResult> wait_for_results() override;
  Result<std::optional<std::string>> record(const std::string& key, std::string_view party) override;
  Result<RecordBatch> record_batch(std::span<const std::string> keys, std::string_view party) override;
  std::optional<StateChanges> records(const std::string& prefix, std::string_view party) override;
  [[nodiscard]] Result<void> check_records_current() const override { return records_current_; }
  [[nodiscard]] std::uint64_t failovers() const override { return failovers_; }

 private:
  using Clock = std::chrono::steady_clock;
  using Continuation = std::function<void(const Result<void>&)>;

  /// A continuation that waits for a node to reach `height`.
  struct HeightWaiter {
    std::uint64_t height{};
    Clock::time_point deadline;
    bool must_be_ready{};
    Continuation continuation;
  };
  struct Node {
    std::unique_ptr<NodeClient> client;
    std::uint64_t height = 0;  ///< highest final height that this node has reported
    Clock::time_point avoid_until;
    Result<void> ready;                ///< readiness according to the node's latest status
    Clock::time_point status_expires;  ///< when the cached `ready` expires and the status must be requested again
    std::vector<HeightWaiter> waiters;
    bool is_status_requested = false;
    Clock::time_point last_left;  ///< when an envelope last left the node. Those that were already there follow it.
    Clock::time_point last_response;
    Clock::time_point last_block;  ///< when `height` last rose
    Clock::time_point last_final;  ///< when the node last reported an envelope of this submitter as final
  };
  /// An envelope in flight, with its retry state.
  struct InFlightEnvelope {
    std::uint64_t sequence{};  ///< the order of the calls to send()
    SignedBytes envelope;
    std::string party;
    Clock::time_point queued;
    std::chrono::milliseconds back_off;  ///< pause before it is sent again to the same node, or in a new round
    /// whether to skip nodes that are not ready; true in the first round if there are several nodes
    bool must_be_ready{};
    Node* node = nullptr;                              ///< the node that it stays with; null while it needs another
    Clock::time_point at_node_since = {};              ///< when it was first sent to `node`
    std::optional<Clock::time_point> first_sent = {};  ///< when it was first sent to any node
    std::set<const Node*> tried = {};                  ///< nodes tried in the current round
    Error last_error = {};                             ///< why the last attempt yielded no verdict
  };
  using InFlightPtr = std::shared_ptr<InFlightEnvelope>;
  /// When a call started and ended. The event loop may run its callback much later.
  struct CallTimes {
    Clock::time_point started;
    Clock::time_point ended;
  };

  /// Returns the nodes in order of preference for a party: its own node first, and last those that an envelope has
  /// recently left.
  [[nodiscard]] std::vector<NodeAddress> nodes_for(std::string_view party) const;
  /// Calls `continuation` once the node has reached the block of the most recently accepted envelope. Passes it an
  /// error if the node does not respond, or is still behind at the deadline. With `must_be_ready`, passes it an error
  /// at once if the node is not ready.
  void when_caught_up(Node& node, Clock::time_point deadline, bool must_be_ready, Continuation continuation);
  void request_status(Node& node);
  void handle_status(Node& node, const Result<v1::GetStatusResponse>& status, CallTimes call);
  /// Starts the oldest held envelopes, as far as the window allows.
  void fill_window();
  /// Frees the envelope's place in the window. It is sent again when its turn comes.
  void hold(const InFlightPtr& sent);
  void hold_after_pause(const InFlightPtr& sent);
  void finish(const InFlightPtr& sent, Result<Verdict> verdict);
  /// Submits the envelope to its node, or else to the next untried one. After all nodes were tried, pauses and starts a
  /// new round. Reports UNAVAILABLE once the envelope's deadline has passed.
  void try_next(const InFlightPtr& sent);
  [[nodiscard]] Clock::time_point deadline_of(const InFlightEnvelope& sent) const;
  void submit_to_node(const InFlightPtr& sent);
  void handle_response(const InFlightPtr& sent, const Result<v1::SubmitResponse>& response, CallTimes call);
  /// Handles a call that failed with UNAVAILABLE or OVERLOADED.
  void handle_failure(const InFlightPtr& sent, const Error& error, CallTimes call);
  /// Keeps the envelope at a node that is only slow or busy. Leaves a node that is cut off or may be censoring it.
  void stay_or_leave(const InFlightPtr& sent, Clock::time_point now);
  void leave_node(const InFlightPtr& sent, const Error& error);
  /// Runs regularly while envelopes are in flight. Requests the status of the nodes at which envelopes wait, so that
  /// stay_or_leave() needs no further call, and explains a long wait to the user.
  void check_progress();
  void explain_wait(const InFlightEnvelope& sent, Clock::duration waited);
  void run_after(std::chrono::milliseconds delay, std::function<void()> continuation);
  /// Runs the callback `read` on the nodes in order of preference until it succeeds. Each node must first reach the
  /// block of the most recently accepted envelope.
  template <typename Read>
  auto read(std::string_view party, const Read& read) -> std::invoke_result_t<Read, NodeClient&>;

  ClientConfig config_;
  std::chrono::milliseconds timeout_;
  std::chrono::milliseconds submit_timeout_;
  std::ostream& notices_;
  std::map<std::string, Node> nodes_;
  SubmitWindow window_;
  std::map<std::uint64_t, InFlightPtr> active_;  ///< the envelopes that have a place in the window, by sequence
  std::map<std::uint64_t, InFlightPtr> held_;    ///< the envelopes that wait for a place, by sequence
  std::uint64_t next_sequence_ = 0;
  Clock::time_point last_final_;
  bool is_checking_progress_ = false;
  bool is_bulk_ = false;  ///< whether several envelopes have been in flight at once
  bool has_explained_wait_ = false;
  std::uint64_t height_ = 0;
  std::uint64_t failovers_ = 0;
  Result<void> records_current_;
  std::vector<SubmitResult> results_;
  /// Event loop that runs all callbacks on the thread that waits for results. It is shared with pending gRPC calls,
  /// which may outlive this object.
  std::shared_ptr<boost::asio::io_context> io_ = std::make_shared<boost::asio::io_context>();
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work_{io_->get_executor()};
};

}  // namespace kimberlite::cli
