// Submits envelopes through the right node, and through another when that one does not answer. Submitting is idempotent
// by the envelope's id, so trying again elsewhere is safe. Before it asks a node, it waits until that node has reached
// the height of the last final result. Otherwise a node could judge an event without knowing the ones before it.
// It uses a node that is not ready only after it has tried all others. Not thread-safe.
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
#include "proto/state_reader.h"

namespace kimberlite::cli {

/// Time for one envelope over all nodes, as a multiple of the timeout for one answer.
inline constexpr std::int64_t kPatienceFactor = 6;
/// Most envelopes that may be under way at once. A node takes twice as many calls on one connection.
inline constexpr std::size_t kUnderWayMax = 512;

/// Returns UNAVAILABLE if the status is that of a node that is not ready, whose state may be stale.
Result<void> check_ready(const v1::GetStatusResponse& status);

/// Why the ledger said no.
struct RefusalText {
  std::string reason;
  std::string field;
  std::string message;
};

/// What became of an envelope.
struct Verdict {
  Digest id;
  std::string node;  ///< name of the node that answered
  std::uint64_t height{};
  std::uint64_t log_index{};
  std::optional<RefusalText> refusal;  ///< empty: accepted and final
};

/// The end of an envelope that was sent.
struct Judged {
  Digest id;
  Result<Verdict> verdict;  ///< an error means that there is none
};

/// What says yes or no to events: the ledger, or a rehearsal of it.
class EventJudge {
 public:
  virtual ~EventJudge() = default;
  /// Sends the envelope and returns at once. REQUIRES: fewer than kUnderWayMax are under way, and not this one.
  virtual void send(SignedBytes envelope, std::string_view party) = 0;
  /// Waits for verdicts, and returns all that are there, one at least. They come in any order. REQUIRES: something is
  /// under way.
  virtual std::vector<Judged> next() = 0;
  /// Sends one envelope and waits for its verdict. REQUIRES: nothing is under way.
  Result<Verdict> submit(SignedBytes envelope, std::string_view party) {
    send(std::move(envelope), party);
    return std::move(next().front().verdict);
  }
  /// A record after all events so far, as the node for `party` sees it; nullopt if there is none of this key.
  virtual Result<std::optional<std::string>> record(const std::string& key, std::string_view party) = 0;
  /// All records whose keys begin so; nullopt: ask for them one by one.
  virtual std::optional<StateChanges> records(const std::string& /*prefix*/, std::string_view /*party*/) {
    return std::nullopt;
  }
  /// Returns UNAVAILABLE if the latest records came from a node that is not ready. A missing record then proves
  /// nothing.
  [[nodiscard]] virtual Result<void> check_records_current() const = 0;
  /// How often another node than the party's own had to be asked.
  [[nodiscard]] virtual std::uint64_t detours() const { return 0; }
};

class Submitter : public EventJudge {
 public:
  /// `timeout_ms`: for one answer; `patience_ms`: for one envelope over all nodes.
  Submitter(ClientConfig config, std::int64_t timeout_ms, std::int64_t patience_ms);

  void send(SignedBytes envelope, std::string_view party) override;
  /// UNAVAILABLE if the envelope has no final verdict after `patience_ms`, with its id in the message.
  std::vector<Judged> next() override;
  Result<std::optional<std::string>> record(const std::string& key, std::string_view party) override;
  std::optional<StateChanges> records(const std::string& prefix, std::string_view party) override;
  [[nodiscard]] Result<void> check_records_current() const override { return records_current_; }
  [[nodiscard]] std::uint64_t detours() const override { return detours_; }

 private:
  using Clock = std::chrono::steady_clock;
  using Then = std::function<void(const Result<void>&)>;

  /// Who waits until a node has reached a height.
  struct Waiting {
    std::uint64_t height{};
    Clock::time_point deadline;
    bool must_be_ready{};
    Then then;
  };
  struct Node {
    std::unique_ptr<NodeClient> client;
    std::uint64_t height = 0;  ///< highest final height seen on it
    Clock::time_point avoid_until;
    Result<void> ready;                ///< according to its latest status
    Clock::time_point status_expires;  ///< when `ready` must be requested again
    std::vector<Waiting> waiting;
  };
  /// An envelope under way.
  struct Sent {
    SignedBytes envelope;
    std::string party;
    Clock::time_point deadline;
    std::chrono::milliseconds back_off;  ///< before the next round over all nodes
    bool must_be_ready{};                ///< true in the first round, if there are several nodes
    std::set<const Node*> asked = {};    ///< in this round
    Error last = {};                     ///< why the last one gave no verdict
  };
  using SentPtr = std::shared_ptr<Sent>;

  /// Nodes in the order to try for a party: its own, then the others. Nodes that failed lately come last.
  std::vector<Node*> order_for(std::string_view party);
  /// Calls `then` once the node has the height of the last final result, or with the error if it does not tell or is
  /// behind until the deadline. With `must_be_ready`, a node that is not ready fails at once.
  void when_level(Node& node, Clock::time_point deadline, bool must_be_ready, Then then);
  void ask_height(Node& node);
  void height_known(Node& node, const Result<v1::GetStatusResponse>& status);
  /// Asks the next node, or ends the envelope's patience.
  void try_next(const SentPtr& sent);
  void ask(Node& node, const SentPtr& sent);
  void answered(Node& node, const SentPtr& sent, const Result<v1::SubmitResponse>& response);
  void failed(Node& node, const SentPtr& sent, const Error& error);
  void after(std::chrono::milliseconds delay, std::function<void()> then);
  /// Reads from the first node in order that has the height of the last final result.
  template <typename Read>
  auto read(std::string_view party, const Read& read) -> std::invoke_result_t<Read, NodeClient&>;

  ClientConfig config_;
  std::int64_t timeout_ms_;
  std::int64_t patience_ms_;
  std::map<std::string, Node> nodes_;
  std::uint64_t height_ = 0;
  std::uint64_t detours_ = 0;
  Result<void> records_current_;
  std::vector<Judged> judged_;
  /// Runs everything above in the thread of whoever waits. Calls that are still open at the end share it.
  std::shared_ptr<boost::asio::io_context> events_ = std::make_shared<boost::asio::io_context>();
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work_{events_->get_executor()};
};

}  // namespace kimberlite::cli
