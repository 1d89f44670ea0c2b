#include "cli/nodes/submitter.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <iterator>
#include <utility>

#include "cli/nodes/call_error.h"
#include "cli/nodes/connection.h"
#include "cli/nodes/failover.h"
#include "cli/nodes/remote_state.h"
#include "proto/base/printable.h"
#include "proto/base/stale_node.h"

namespace kimberlite::cli {

namespace {

constexpr std::chrono::milliseconds kAvoidAfterFailure{3000};
constexpr std::chrono::milliseconds kBackOffMin{20};
constexpr std::chrono::milliseconds kBackOffMax{1000};
constexpr std::chrono::milliseconds kHeightPoll{2};
constexpr std::chrono::milliseconds kStatusLifetime{1000};
/// Delays before a wait is explained. Most events are final within a second, but an import queues its own.
constexpr std::chrono::seconds kExplainSingleAfter{3};
constexpr std::chrono::seconds kExplainBulkAfter{5};
/// A censoring node can follow the ledger and report every envelope as pending. New blocks therefore keep an envelope
/// at a node for only this many timeouts after the node last finalized another one.
constexpr std::int64_t kStayTimeoutsMax = 3;
/// Limit for the stay at a node that finalizes other envelopes, but withholds this one.
constexpr std::int64_t kOvertakenTimeoutsMax = 12;
constexpr std::int64_t kProgressChecksPerTimeout = 5;

/// Returns whether the error describes the node's current condition rather than the envelope, so that a retry may
/// succeed.
bool is_transient(Reason reason) {
  return reason == Reason::UNAVAILABLE || reason == Reason::OVERLOADED;
}

Error no_verdict(const Digest& id, const Error& last_error) {
  return {Reason::UNAVAILABLE, last_error.field,
          "envelope " + id.hex() + " has not been accepted or refused yet (" + last_error.message.text() + ")",
          "Run `kimberlite tx " + id.hex() + "` to check its outcome, and `kimberlite status` to check the network."};
}

}  // namespace

Result<void> check_ready(const v1::GetStatusResponse& status) {
  if (status.progressing()) return {};
  return std::unexpected(stale_node_error(status.why()));
}

Submitter::Submitter(ClientConfig config, std::int64_t timeout_ms, std::int64_t submit_timeout_ms,
                     std::ostream& notices)
    : config_(std::move(config)), timeout_(timeout_ms), submit_timeout_(submit_timeout_ms), notices_(notices) {
  for (const auto& address : config_.nodes)
    nodes_[address.name].client = std::make_unique<NodeClient>(address, timeout_ms);
}

std::vector<NodeAddress> Submitter::nodes_for(std::string_view party) const {
  std::vector<NodeAddress> nodes = config_.nodes;
  const auto preferred = std::ranges::find(nodes, config_.node_for(party).name, &NodeAddress::name);
  std::rotate(nodes.begin(), preferred, std::next(preferred));
  const auto now = Clock::now();
  std::vector<NodeAddress> ordered;
  for (const bool is_avoided : {false, true})
    for (const NodeAddress& node : nodes)
      if ((nodes_.at(node.name).avoid_until > now) == is_avoided) ordered.push_back(node);
  return ordered;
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
  if (std::exchange(node.is_status_requested, true)) return;
  node.client->status([this, &node, events = io_, started = Clock::now()](Result<v1::GetStatusResponse> status) {
    boost::asio::post(*events, [this, &node, status = std::move(status), call = CallTimes{started, Clock::now()}] {
      handle_status(node, status, call);
    });
  });
}

void Submitter::handle_status(Node& node, const Result<v1::GetStatusResponse>& status, CallTimes call) {
  const auto now = Clock::now();
  node.is_status_requested = false;
  failover_list().record(node.client->address(), {NodePort::kGrpc, timeout_.count()},
                         status ? nullptr : &status.error(), call.started, call.ended);
  if (status) {
    const bool is_first = node.status_expires == Clock::time_point();
    if (!is_first && status->final_height() > node.height) node.last_block = call.ended;
    node.last_response = std::max(node.last_response, call.ended);
    node.height = std::max<std::uint64_t>(node.height, status->final_height());
    node.ready = check_ready(*status);
    node.status_expires = now + (node.ready ? ready_status_lifetime(call.ended - call.started) : kStatusLifetime);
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
  const auto sent = std::make_shared<InFlightEnvelope>(next_sequence_++, std::move(envelope), std::string(party),
                                                       Clock::now(), kBackOffMin, nodes_.size() > 1);
  sent->last_error = {Reason::UNAVAILABLE, "node", "it waited behind earlier envelopes"};
  is_bulk_ = is_bulk_ || !active_.empty();
  held_.emplace(sent->sequence, sent);
  fill_window();
  if (!std::exchange(is_checking_progress_, true)) check_progress();
}

void Submitter::fill_window() {
  while (!held_.empty() && active_.size() < window_.size()) {
    const InFlightPtr sent = held_.begin()->second;
    active_.insert(held_.extract(held_.begin()));
    window_.on_sent(active_.size());
    try_next(sent);
  }
}

void Submitter::hold(const InFlightPtr& sent) {
  held_.insert(active_.extract(sent->sequence));
}

void Submitter::hold_after_pause(const InFlightPtr& sent) {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline_of(*sent) - Clock::now());
  run_after(std::min(sent->back_off, left), [this, sent] { hold(sent); });
  sent->back_off = std::min(sent->back_off * 2, kBackOffMax);
}

void Submitter::finish(const InFlightPtr& sent, Result<Verdict> verdict) {
  results_.push_back({sent->envelope.id, std::move(verdict)});
  active_.erase(sent->sequence);
}

Submitter::Clock::time_point Submitter::deadline_of(const InFlightEnvelope& sent) const {
  return std::max(sent.queued, last_final_) + submit_timeout_;
}

void Submitter::try_next(const InFlightPtr& sent) {
  const auto now = Clock::now();
  if (now >= deadline_of(*sent)) return finish(sent, std::unexpected(no_verdict(sent->envelope.id, sent->last_error)));
  if (!sent->first_sent) sent->first_sent = now;
  if (sent->node != nullptr && sent->node->last_left <= sent->at_node_since) return submit_to_node(sent);
  const std::vector<NodeAddress> nodes = nodes_for(sent->party);
  for (const NodeAddress* address : failover_list().in_order(nodes, timeout_.count(), now)) {
    if (sent->must_be_ready && failover_list().silence_of(*address, {NodePort::kGrpc, timeout_.count()}, now)) continue;
    Node& node = nodes_.at(address->name);
    if (!sent->tried.insert(&node).second) continue;
    sent->node = &node;
    sent->at_node_since = now;
    return submit_to_node(sent);
  }
  sent->node = nullptr;
  sent->tried.clear();
  sent->must_be_ready = false;  // Also use nodes that are not ready. They hold the envelope until the network resumes.
  hold_after_pause(sent);
}

void Submitter::submit_to_node(const InFlightPtr& sent) {
  const auto submit = [this, sent](const Result<void>& caught_up) {
    if (!caught_up) return leave_node(sent, caught_up.error());
    const auto started = Clock::now();
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline_of(*sent) - started);
    const auto on_response = [this, sent, started, events = io_](Result<v1::SubmitResponse> response) {
      boost::asio::post(*events, [this, sent, response = std::move(response), call = CallTimes{started, Clock::now()}] {
        handle_response(sent, response, call);
      });
    };
    sent->node->client->submit(sent->envelope.bytes, std::clamp<std::int64_t>(left.count(), 1, timeout_.count()),
                               on_response);
  };
  when_caught_up(*sent->node, std::min(deadline_of(*sent), Clock::now() + timeout_), sent->must_be_ready, submit);
}

void Submitter::handle_response(const InFlightPtr& sent, const Result<v1::SubmitResponse>& response, CallTimes call) {
  Node& node = *sent->node;
  if (response || response.error().reason != Reason::UNAVAILABLE)
    node.last_response = std::max(node.last_response, call.ended);
  Verdict verdict{.id = sent->envelope.id, .node = node.client->address().name, .refusal = {}};
  if (!response) {
    const Error& error = response.error();
    if (is_transient(error.reason)) return handle_failure(sent, error, call);
    verdict.refusal = RefusalText{std::string(reason_name(error.reason)), error.field, error.message};
  } else if (response->outcome() == v1::OUTCOME_FINAL) {
    verdict.height = response->height();
    verdict.log_index = response->log_index();
    node.height = std::max(node.height, verdict.height);
    height_ = std::max(height_, verdict.height);
    node.last_final = last_final_ = call.ended;
    window_.on_final(sent->at_node_since, call.ended);
  } else if (response->outcome() == v1::OUTCOME_REFUSED) {
    const auto& refusal = response->refusal();
    verdict.refusal = RefusalText{refusal.reason(), refusal.field(), explanation_of_refusal(refusal)};
  } else {
    sent->last_error = {Reason::UNAVAILABLE, node.client->address().grpc, "the envelope is not final yet"};
    window_.on_timeout(call.ended);
    return stay_or_leave(sent, call.ended);
  }
  failovers_ += verdict.node == config_.node_for(sent->party).name ? 0 : 1;
  finish(sent, std::move(verdict));
}

void Submitter::handle_failure(const InFlightPtr& sent, const Error& error, CallTimes call) {
  const Node& node = *sent->node;
  sent->last_error = error;
  if (error.reason == Reason::OVERLOADED) {
    window_.on_congestion(sent->at_node_since, call.ended);
    return stay_or_leave(sent, call.ended);
  }
  if (call.ended - call.started < timeout_ / 2) return leave_node(sent, error);
  window_.on_timeout(call.ended);
  // Over a long distance, the response "pending" arrives after the call's deadline, so the status decides.
  if (call.ended - node.last_response < timeout_ / 2) return stay_or_leave(sent, call.ended);
  failover_list().record(node.client->address(), {NodePort::kGrpc, timeout_.count()}, &error, call.started, call.ended);
  leave_node(sent, error);
}

void Submitter::stay_or_leave(const InFlightPtr& sent, Clock::time_point now) {
  const Node& node = *sent->node;
  // A node responds shortly before the timeout, and that counts as a whole one.
  const auto is_within = [&](Clock::time_point since, std::int64_t timeouts) {
    return now - since < timeout_ * timeouts - timeout_ / kProgressChecksPerTimeout;
  };
  const bool ledger_advances =
      node.ready && is_within(std::max({sent->at_node_since, node.last_block, node.last_final}), 1);
  const bool may_be_censored =
      !is_within(std::max(sent->first_sent.value_or(now), node.last_final), kStayTimeoutsMax) ||
      !is_within(sent->at_node_since, kOvertakenTimeoutsMax);
  if (ledger_advances && !may_be_censored) return hold_after_pause(sent);
  leave_node(sent, sent->last_error);
}

void Submitter::leave_node(const InFlightPtr& sent, const Error& error) {
  const auto now = Clock::now();
  Node& node = *std::exchange(sent->node, nullptr);
  // Otherwise an import would return to the node, and wait for it again, with every few envelopes.
  const bool has_waited = now - sent->at_node_since >= timeout_ / 2;
  node.avoid_until =
      std::max(node.avoid_until, now + (has_waited ? timeout_ * kSilenceMemoryTimeouts : kAvoidAfterFailure));
  node.last_left = now;
  sent->last_error = error;
  hold(sent);
}

void Submitter::check_progress() {
  is_checking_progress_ = !active_.empty() || !held_.empty();
  if (!is_checking_progress_) return;
  const auto now = Clock::now();
  const auto interval = std::min(kStatusLifetime, timeout_ / kProgressChecksPerTimeout);
  for (const auto& [sequence, sent] : active_) {
    if (sent->node != nullptr && now - sent->at_node_since >= interval) request_status(*sent->node);
    explain_wait(*sent, now - sent->first_sent.value_or(now));
  }
  run_after(interval, [this] { check_progress(); });
}

void Submitter::explain_wait(const InFlightEnvelope& sent, Clock::duration waited) {
  if (waited < (is_bulk_ ? kExplainBulkAfter : kExplainSingleAfter) || std::exchange(has_explained_wait_, true)) return;
  const std::string limit = std::to_string(std::chrono::floor<std::chrono::seconds>(submit_timeout_).count()) + " s";
  if (sent.node != nullptr && sent.last_error.reason == Reason::OVERLOADED)
    notices_ << printable("The node " + sent.node->client->address().name + " is busy (" +
                          sent.last_error.message.text() + "). ");
  notices_ << (is_bulk_ ? "Events take long to become final, so fewer are sent at a time. Waiting up to " + limit +
                              " for the next one. Run `kimberlite status` to check the network.\n"
                        : "The event is not final yet. Waiting up to " + limit +
                              " for the other nodes. Run `kimberlite status` to see which nodes are offline.\n")
           << std::flush;
}

std::vector<SubmitResult> Submitter::wait_for_results() {
  for (fill_window(); results_.empty(); fill_window()) io_->run_one();
  io_->poll();
  fill_window();
  return std::exchange(results_, {});
}

template <typename Read>
auto Submitter::read(std::string_view party, const Read& read) -> std::invoke_result_t<Read, NodeClient&> {
  using Response = std::invoke_result_t<Read, NodeClient&>;
  const auto deadline = Clock::now() + timeout_;
  const auto catch_up = [&](Node& node, bool must_be_ready) {
    std::optional<Result<void>> caught_up;
    when_caught_up(node, deadline, must_be_ready, [&caught_up](const Result<void>& outcome) { caught_up = outcome; });
    while (!caught_up) io_->run_one();
    return *std::move(caught_up);
  };
  const auto is_ready = [&](const NodeAddress& address) -> Result<bool> {
    Node& node = nodes_.at(address.name);
    const Result<void> caught_up = catch_up(node, true);
    if (!node.ready && Clock::now() < node.status_expires) return false;
    TRY(caught_up);
    return true;
  };
  const auto call = [&](const NodeAddress& address) -> Response {
    Node& node = nodes_.at(address.name);
    TRY(catch_up(node, false));
    Response response = read(*node.client);
    if (response) records_current_ = node.ready;
    return response;
  };
  using Value = Response::value_type;
  return try_nodes<Value>(nodes_for(party),
                          {{NodePort::kGrpc, timeout_.count()}, call, rank_until_success<Value>, is_ready});
}

Result<std::optional<std::string>> Submitter::record(const std::string& key, std::string_view party) {
  return read(party, [&](NodeClient& node) { return node.value(key); });
}

Result<RecordBatch> Submitter::record_batch(std::span<const std::string> keys, std::string_view party) {
  return read(party, [&](NodeClient& node) { return read_record_batch(node, keys); });
}

std::optional<StateChanges> Submitter::records(const std::string& prefix, std::string_view party) {
  return listed(read(party, [&](NodeClient& node) { return node.values(prefix, kRecordBatchMax); }));
}

}  // namespace kimberlite::cli
