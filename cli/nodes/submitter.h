// Submits envelopes through each party's own node, and fails over to other nodes. Retrying is safe, because submission
// is idempotent by envelope id.
//
// Before it uses a node, the submitter waits until that node has the block of the most recently accepted envelope.
// Otherwise the node could validate an event without the events before it. Nodes that are not ready are tried last. Not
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
#include <set>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "cli/home/home.h"
#include "cli/home/signing.h"
#include "cli/nodes/client.h"
#include "proto/base/error.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

/// Total timeout for submitting one envelope through all nodes, as a multiple of the timeout for one call.
inline constexpr std::int64_t kSubmitTimeoutFactor = 6;
/// Maximum number of envelopes in flight. A node allows twice as many concurrent calls on one connection.
inline constexpr std::size_t kInFlightMax = 512;

/// Fails with UNAVAILABLE if the status shows that the node is not ready (`progressing` is false). Such a node's state
/// may be stale.
Result<void> check_ready(const v1::GetStatusResponse& status);

/// The ledger's refusal of an envelope, as text.
struct RefusalText {
  std::string reason;
  std::string field;
  std::string message;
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
  /// `timeout_ms` limits one call. `submit_timeout_ms` limits all attempts to submit one envelope.
  Submitter(ClientConfig config, std::int64_t timeout_ms, std::int64_t submit_timeout_ms);

  void send(SignedBytes envelope, std::string_view party) override;
  /// A result is UNAVAILABLE, with the envelope id in the message, if there is no final verdict within
  /// `submit_timeout_ms`.
  std::vector<SubmitResult> wait_for_results() override;
  Result<std::optional<std::string>> record(const std::string& key, std::string_view party) override;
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
  };
  /// An envelope in flight, with its retry state.
  struct InFlightEnvelope {
    SignedBytes envelope;
    std::string party;
    Clock::time_point deadline;
    std::chrono::milliseconds back_off;  ///< pause before the next round of attempts on all nodes
    /// whether to skip nodes that are not ready; true in the first round if there are several nodes
    bool must_be_ready{};
    std::set<const Node*> tried = {};  ///< nodes tried in the current round
    Error last_error = {};             ///< why the last attempt yielded no verdict
  };
  using InFlightPtr = std::shared_ptr<InFlightEnvelope>;

  /// Returns the nodes in the order to try for a party: its own node first, and recently failed nodes last.
  std::vector<Node*> order_for(std::string_view party);
  /// Calls `continuation` once the node has reached the block of the most recently accepted envelope. Passes it an
  /// error if the node does not respond, or is still behind at the deadline. With `must_be_ready`, passes it an error
  /// at once if the node is not ready.
  void when_caught_up(Node& node, Clock::time_point deadline, bool must_be_ready, Continuation continuation);
  void request_status(Node& node);
  void handle_status(Node& node, const Result<v1::GetStatusResponse>& status);
  /// Submits the envelope to the next untried node. After all nodes were tried, pauses and starts a new round. Reports
  /// UNAVAILABLE once the envelope's deadline has passed.
  void try_next(const InFlightPtr& sent);
  void submit_to(Node& node, const InFlightPtr& sent);
  void handle_response(Node& node, const InFlightPtr& sent, const Result<v1::SubmitResponse>& response);
  void handle_failure(Node& node, const InFlightPtr& sent, const Error& error);
  void run_after(std::chrono::milliseconds delay, std::function<void()> continuation);
  /// Runs the callback `read` on the nodes in order of preference until it succeeds. Each node must first reach the
  /// block of the most recently accepted envelope.
  template <typename Read>
  auto read(std::string_view party, const Read& read) -> std::invoke_result_t<Read, NodeClient&>;

  ClientConfig config_;
  std::int64_t timeout_ms_;
  std::int64_t submit_timeout_ms_;
  std::map<std::string, Node> nodes_;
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
