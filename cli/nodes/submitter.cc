#include "cli/nodes/submitter.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <utility>

#include "proto/base/stale_node.h"

namespace kimberlite::cli {

namespace {

constexpr std::chrono::milliseconds kAvoidAfterFailure{3000};
constexpr std::chrono::milliseconds kBackOffMin{20};
constexpr std::chrono::milliseconds kBackOffMax{1000};
constexpr std::chrono::milliseconds kHeightPoll{2};
constexpr std::chrono::milliseconds kStatusLifetime{1000};

std::int64_t milliseconds_until(std::chrono::steady_clock::time_point deadline) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now()).count();
}

/// Returns whether the error describes the node's current condition rather than the envelope, so that a retry may
/// succeed.
bool is_transient(Reason reason) {
  return reason == Reason::UNAVAILABLE || reason == Reason::OVERLOADED;
}

Error no_verdict(const Digest& id, const Error& last_error) {
  return {Reason::UNAVAILABLE, last_error.field,
          "envelope " + id.hex() + " has not been accepted or refused yet (" + last_error.message +
              "). Run `kimberlite tx " + id.hex() +
              "` to check its outcome, and `kimberlite status` to check the network."};
}

}  // namespace

Result<void> check_ready(const v1::GetStatusResponse& status) {
  if (status.progressing()) return {};
  return std::unexpected(stale_node_error(status.why()));
}

Submitter::Submitter(ClientConfig config, std::int64_t timeout_ms, std::int64_t submit_timeout_ms)
    : config_(std::move(config)), timeout_ms_(timeout_ms), submit_timeout_ms_(submit_timeout_ms) {
  for (const auto& address : config_.nodes)
    nodes_[address.name].client = std::make_unique<NodeClient>(address, timeout_ms);
}

std::vector<Submitter::Node*> Submitter::order_for(std::string_view party) {
  const std::string& preferred = config_.node_for(party).name;
  const auto now = Clock::now();
  std::vector<Node*> order;
  std::vector<Node*> failed_lately;
  const auto add = [&](const std::string& name) {
    Node& node = nodes_.at(name);
    (node.avoid_until <= now ? order : failed_lately).push_back(&node);
  };
  add(preferred);
  for (const auto& address : config_.nodes)
    if (address.name != preferred) add(address.name);
  order.insert(order.end(), failed_lately.begin(), failed_lately.end());
  return order;
}

void Submitter::run_after(std::chrono::milliseconds delay, std::function<void()> continuation) {
  const auto timer = std::make_shared<boost::asio::steady_timer>(*io_, delay);
  timer->async_wait([timer, then = std::move(continuation)](const boost::system::error_code&) { then(); });
}

void Submitter::when_caught_up(Node& node, Clock::time_point deadline, bool must_be_ready, Continuation continuation) {
  if (must_be_ready && Clock::now() < node.status_expires && !node.ready) return continuation(node.ready);
  if (node.height >= height_ && (!must_be_ready || Clock::now() < node.status_expires)) return continuation({});
  node.waiters.push_back({height_, deadline, must_be_ready, std::move(continuation)});
  if (node.waiters.size() == 1) request_status(node);
}

void Submitter::request_status(Node& node) {
  node.client->status([this, &node, events = io_](Result<v1::GetStatusResponse> status) {
    boost::asio::post(*events, [this, &node, status = std::move(status)] { handle_status(node, status); });
  });
}

void Submitter::handle_status(Node& node, const Result<v1::GetStatusResponse>& status) {
  const auto now = Clock::now();
  if (status) {
    node.height = std::max<std::uint64_t>(node.height, status->final_height());
    node.ready = check_ready(*status);
    node.status_expires = now + kStatusLifetime;
  }
  const auto unusable = [&](const HeightWaiter& each) { return each.must_be_ready && !node.ready; };
  const auto behind = [&](const HeightWaiter& each) {
    return status && !unusable(each) && each.height > node.height && now < each.deadline;
  };
  std::vector<HeightWaiter> finished;
  for (HeightWaiter& each : std::exchange(node.waiters, {}))
    (behind(each) ? node.waiters : finished).push_back(std::move(each));
  if (!node.waiters.empty()) run_after(kHeightPoll, [this, &node] { request_status(node); });
  for (const HeightWaiter& each : finished) {
    if (!status) {
      each.continuation(std::unexpected(status.error()));
    } else if (unusable(each)) {
      each.continuation(node.ready);
    } else if (each.height > node.height) {
      each.continuation(fail(Reason::UNAVAILABLE, node.client->address().grpc,
                             "the node is at block height " + std::to_string(node.height) +
                                 " and has not caught up to height " + std::to_string(each.height)));
    } else {
      each.continuation({});
    }
  }
}

void Submitter::send(SignedBytes envelope, std::string_view party) {
  try_next(std::make_shared<InFlightEnvelope>(std::move(envelope), std::string(party),
                                              Clock::now() + std::chrono::milliseconds(submit_timeout_ms_), kBackOffMin,
                                              nodes_.size() > 1));
}

void Submitter::try_next(const InFlightPtr& sent) {
  const auto now = Clock::now();
  if (now >= sent->deadline) {
    results_.push_back({sent->envelope.id, std::unexpected(no_verdict(sent->envelope.id, sent->last_error))});
    return;
  }
  for (Node* node : order_for(sent->party))
    if (sent->tried.insert(node).second) return submit_to(*node, sent);
  sent->tried.clear();
  sent->must_be_ready = false;  // Also use nodes that are not ready. They hold the envelope until the network resumes.
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(sent->deadline - now);
  run_after(std::min(sent->back_off, left), [this, sent] { try_next(sent); });
  sent->back_off = std::min(sent->back_off * 2, kBackOffMax);
}

void Submitter::submit_to(Node& node, const InFlightPtr& sent) {
  const auto catch_up_deadline = std::min(sent->deadline, Clock::now() + std::chrono::milliseconds(timeout_ms_));
  when_caught_up(node, catch_up_deadline, sent->must_be_ready, [this, &node, sent](const Result<void>& caught_up) {
    if (!caught_up) return handle_failure(node, sent, caught_up.error());
    const std::int64_t budget_ms = std::clamp<std::int64_t>(milliseconds_until(sent->deadline), 1, timeout_ms_);
    node.client->submit(
        sent->envelope.bytes, budget_ms, [this, &node, sent, events = io_](Result<v1::SubmitResponse> response) {
          boost::asio::post(
              *events, [this, &node, sent, response = std::move(response)] { handle_response(node, sent, response); });
        });
  });
}

void Submitter::handle_response(Node& node, const InFlightPtr& sent, const Result<v1::SubmitResponse>& response) {
  Verdict verdict{.id = sent->envelope.id, .node = node.client->address().name, .refusal = {}};
  if (!response) {
    const Error& error = response.error();
    if (is_transient(error.reason)) return handle_failure(node, sent, error);
    verdict.refusal = RefusalText{std::string(reason_name(error.reason)), error.field, error.message};
  } else if (response->outcome() == v1::OUTCOME_FINAL) {
    verdict.height = response->height();
    verdict.log_index = response->log_index();
    node.height = std::max(node.height, verdict.height);
    height_ = std::max(height_, verdict.height);
  } else if (response->outcome() == v1::OUTCOME_REFUSED) {
    const auto& refusal = response->refusal();
    verdict.refusal = RefusalText{refusal.reason(), refusal.field(), refusal.message()};
  } else {
    return handle_failure(node, sent,
                          {Reason::UNAVAILABLE, node.client->address().grpc, "the envelope is not final yet"});
  }
  failovers_ += verdict.node == config_.node_for(sent->party).name ? 0 : 1;
  results_.push_back({verdict.id, std::move(verdict)});
}

void Submitter::handle_failure(Node& node, const InFlightPtr& sent, const Error& error) {
  sent->last_error = error;
  node.avoid_until = Clock::now() + kAvoidAfterFailure;
  try_next(sent);
}

std::vector<SubmitResult> Submitter::wait_for_results() {
  while (results_.empty()) io_->run_one();
  io_->poll();
  return std::exchange(results_, {});
}

template <typename Read>
auto Submitter::read(std::string_view party, const Read& read) -> std::invoke_result_t<Read, NodeClient&> {
  const auto deadline = Clock::now() + std::chrono::milliseconds(timeout_ms_);
  Error last_error;
  std::vector<Node*> nodes = order_for(party);
  for (const bool must_be_ready : {true, false}) {
    for (Node* node : std::exchange(nodes, {})) {
      std::optional<Result<void>> caught_up;
      when_caught_up(*node, deadline, must_be_ready,
                     [&caught_up](const Result<void>& outcome) { caught_up = outcome; });
      while (!caught_up) io_->run_one();
      auto result = *caught_up ? read(*node->client) : std::unexpected(caught_up->error());
      if (result) {
        records_current_ = node->ready;
        return result;
      }
      last_error = result.error();
      if (!node->ready) nodes.push_back(node);
    }
  }
  return std::unexpected(last_error);
}

Result<std::optional<std::string>> Submitter::record(const std::string& key, std::string_view party) {
  return read(party, [&](NodeClient& node) { return node.value(key); });
}

std::optional<StateChanges> Submitter::records(const std::string& prefix, std::string_view party) {
  auto records = read(party, [&](NodeClient& node) { return node.values(prefix); });
  return records ? std::optional(*std::move(records)) : std::nullopt;
}

}  // namespace kimberlite::cli
