#include "tests/cluster/chaos/campaign.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <stdexcept>
#include <thread>
#include <utility>

#include "tests/cluster/chaos/calls.h"
#include "tests/cluster/chaos/node_log.h"

namespace kimberlite::chaos {
namespace {

constexpr std::int64_t kStartMs = 60'000;
constexpr std::int64_t kRestMs = 90'000;
constexpr std::int64_t kTickMs = 100;
constexpr std::int64_t kHoldMsMin = 2'000;
constexpr std::int64_t kHoldMsMax = 5'000;
constexpr std::int64_t kUsAMs = 1'000;
constexpr std::int64_t kMsASecond = 1'000;

/// Returns why the testbed cannot inject this kind of fault, or an empty string if it can.
std::string missing(const FaultKind& kind, Testbed& testbed) {
  switch (kind.need) {
    case Need::kPackets:
      return testbed.links().has_packets() ? "" : "needs network namespaces: " + testbed.why_no_namespaces();
    case Need::kRelay:
      return testbed.links().has_packets() ? "affects TCP streams, so it needs --network relay" : "";
    case Need::kDisk:
      return testbed.why_no_disks().empty() ? "" : "needs a disk for each node: " + testbed.why_no_disks();
    case Need::kPrevious:
      return testbed.outdated().empty() ? "needs an earlier build: --previous" : "";
    case Need::kNothing:
      return "";
  }
  return "";
}

}  // namespace

Campaign::Campaign(Testbed& testbed, CampaignOptions options) : testbed_(testbed), options_(std::move(options)) {
  choose_kinds();
}

void Campaign::choose_kinds() {
  for (const auto& kind : fault_kinds()) {
    const bool wanted = options_.kinds.empty() || std::ranges::contains(options_.kinds, kind.name);
    if (!wanted) continue;
    if (const auto why = missing(kind, testbed_); !why.empty()) {
      // --require exempts these two: a run uses either the relay or the packet switch, and an earlier build must be
      // supplied.
      if (options_.require && kind.need != Need::kRelay && kind.need != Need::kPrevious)
        throw std::runtime_error(std::string(kind.name) + " is required, but " + why);
      report_.skipped.emplace(kind.name, why);
    } else {
      kinds_.push_back(kind);
    }
  }
  SeededRandom random(options_.seed);
  random.shuffle(kinds_);
}

void Campaign::violation(const std::string& message) {
  std::printf("VIOLATION %s\n", message.c_str());
  report_.liveness.push_back(message);
}

Report Campaign::run() {
  started_us_ = now_us();
  if (kinds_.empty()) violation("all selected kinds of fault were skipped");
  if (!kinds_.empty() && start()) {
    Clients clients(testbed_, options_.seed, options_.is_light);
    bool back = recovered(now_us());
    for (std::uint64_t cycle = 0; back && time_is_left(cycle); ++cycle)
      back = run_cycle(cycle, kinds_[cycle % kinds_.size()], clients);
    clients.stop();
    quiesce();
    check_history();
  }
  return report_;
}

bool Campaign::start() {
  testbed_.network().start_all();
  if (testbed_.network().wait_all_ready(kStartMs)) return true;
  violation("the network did not start: " + testbed_.network().describe());
  return false;
}

bool Campaign::time_is_left(std::uint64_t cycle) const {
  if (options_.cycles > 0 && cycle >= options_.cycles) return false;
  return options_.seconds == 0 || now_us() - started_us_ < options_.seconds * 1'000'000;
}

bool Campaign::run_cycle(std::uint64_t cycle, const FaultKind& kind, Clients& clients) {
  // The fault must meet calls in flight.
  clients.hurry();
  std::this_thread::sleep_for(std::chrono::milliseconds(kTickMs));
  // Seed each cycle separately, because the number of values that an active fault draws depends on timing.
  SeededRandom random(options_.seed * 1'000'003 + cycle);
  const std::string name(kind.name);
  auto& figures = report_.kinds[name];
  ++figures.cycles;
  const auto violations = report_.liveness.size();
  const auto calls = testbed_.recorder().size();
  const std::int64_t drawn_ms = random.between(kHoldMsMin, kHoldMsMax);
  const std::int64_t broken_us = now_us();
  bool back = false;
  if (auto fault = kind.inject(testbed_, random); !fault) {
    violation(name + ": " + fault.error().to_string());
  } else {
    std::printf("cycle %s: %s: %s", std::to_string(cycle + 1).c_str(), name.c_str(), fault->what.c_str());
    std::fflush(stdout);
    const std::int64_t hold_ms =
        std::min(fault->hold_ms > 0 ? fault->hold_ms : drawn_ms, options_.hold_seconds_max * kMsASecond);
    const bool held = hold(*fault, hold_ms);
    const std::int64_t healed_us = now_us();
    const auto healed = fault->heal();
    clients.hurry();
    if (!healed) violation(name + ": " + healed.error().to_string());
    back = held && healed && recovered(healed_us);
    const std::int64_t back_us = now_us();
    const std::int64_t counted_us = fault->quorum ? std::max(broken_us, fault->quorum_since_us) : healed_us;
    const auto waited_ms = longest_wait_ms(fault->affected, counted_us, back_us);
    const auto recovery_ms = (back_us - healed_us) / kUsAMs;
    std::printf("; held %lld ms, unavailable %lld ms, recovered in %lld ms\n", static_cast<long long>(hold_ms),
                static_cast<long long>(waited_ms), static_cast<long long>(recovery_ms));
    if (waited_ms > kUnavailableMsMax)
      violation(name + ": clients of healthy nodes waited " + std::to_string(waited_ms) + " ms (" + fault->what + ")");
    figures.quorum = fault->quorum;
    figures.worst_unavailable_ms = std::max(figures.worst_unavailable_ms, waited_ms);
    figures.worst_recovery_ms = std::max(figures.worst_recovery_ms, recovery_ms);
  }
  std::fflush(stdout);
  figures.calls += testbed_.recorder().size() - calls;
  figures.violations += report_.liveness.size() - violations;
  return back;
}

bool Campaign::hold(const ActiveFault& fault, std::int64_t hold_ms) {
  const std::int64_t until_us = now_us() + hold_ms * kUsAMs;
  while (now_us() < until_us) {
    std::this_thread::sleep_for(std::chrono::milliseconds(kTickMs));
    if (fault.tick) {
      if (const auto ticked = fault.tick(); !ticked) {
        violation(fault.what + ": " + ticked.error().to_string());
        return false;
      }
    }
    if (!healthy_nodes_running(fault.affected)) return false;
  }
  return true;
}

bool Campaign::healthy_nodes_running(const std::set<std::size_t>& affected) {
  for (std::size_t node = 0; node < testbed_.nodes(); ++node) {
    if (affected.contains(node)) continue;
    const auto ended = testbed_.network().reap(testbed_.code(node));
    if (!ended) continue;
    violation(testbed_.code(node) + " exited unexpectedly with wait status " + std::to_string(*ended) +
              "; its output: " + testbed_.network().log_file(testbed_.code(node)).string());
    return false;
  }
  return true;
}

// Waits until every node finalizes client requests, votes and is connected to all peers, so that the next fault starts
// from a healthy network.
bool Campaign::recovered(std::int64_t since_us) {
  bool alive = true;
  const bool back = cluster::wait_until(kRecoveryMsMax, [&] {
    alive = healthy_nodes_running({});
    if (!alive) return true;
    return testbed_.recorder().finals_between(since_us, now_us()).size() == testbed_.nodes() && all_nodes_recovered();
  });
  if (!back)
    violation("no recovery within " + std::to_string(kRecoveryMsMax) + " ms: " + testbed_.network().describe());
  return back && alive;
}

bool Campaign::all_nodes_recovered() {
  return std::ranges::all_of(testbed_.network().codes(), [&](const std::string& code) {
    const auto status = testbed_.network().client(code).status();
    // After a key replacement, a participant may be listed with both keys, but only the new one is connected.
    return status && status->validator() && status->progressing() &&
           std::ranges::all_of(testbed_.network().codes(), [&](const std::string& other) {
             return other == code || std::ranges::any_of(status->peers(), [&](const auto& peer) {
                      return peer.participant() == other && peer.connected();
                    });
           });
  });
}

std::int64_t Campaign::longest_wait_ms(const std::set<std::size_t>& affected, std::int64_t from_us,
                                       std::int64_t to_us) const {
  auto finals = testbed_.recorder().finals_between(from_us, to_us);
  // If the fault affects every node, treat all clients as one: any final response counts as availability.
  std::vector<std::vector<std::int64_t>> clients;
  if (affected.size() == testbed_.nodes()) {
    clients.emplace_back();
    for (const auto& [node, times] : finals) clients.front().insert(clients.front().end(), times.begin(), times.end());
    std::ranges::sort(clients.front());
  } else {
    for (std::size_t node = 0; node < testbed_.nodes(); ++node)
      if (!affected.contains(node)) clients.push_back(finals[node]);
  }
  std::int64_t longest_us = 0;
  for (auto& times : clients) {
    times.push_back(to_us);
    std::int64_t last_us = from_us;
    for (const auto time : times) longest_us = std::max(longest_us, time - std::exchange(last_us, time));
  }
  return longest_us / kUsAMs;
}

void Campaign::quiesce() {
  for (std::size_t node = 0; node < testbed_.nodes(); ++node) restart_exited(testbed_, {node});
  const bool empty = cluster::wait_until(kRestMs, [&] {
    for (const auto& code : testbed_.network().codes()) {
      const auto status = testbed_.network().client(code).status();
      if (!status || status->pool_envelopes() > 0) return false;
    }
    return true;
  });
  if (!empty || !testbed_.network().wait_equal(1, kRestMs))
    violation("the nodes did not converge on one height and root: " + testbed_.network().describe());
}

void Campaign::check_history() {
  std::vector<NodeLog> logs;
  for (const auto& code : testbed_.network().codes()) {
    NodeLog& log = logs.emplace_back(NodeLog{code, {}});
    if (const auto read = read_new_leaves(testbed_.network().client(code), log); !read)
      violation(code + ": its log cannot be read: " + read.error().to_string());
    report_.leaves = std::max<std::uint64_t>(report_.leaves, log.leaves.size());
  }
  for (std::size_t node = 0; node < testbed_.nodes(); ++node) {
    const std::string& code = testbed_.code(node);
    if (!record_status(testbed_, node, testbed_.network().client(code)))
      violation(code + " did not report its evidence of double voting");
  }
  const History history = testbed_.recorder().copy();
  report_.calls = history.envelopes.size() + history.statuses.size();
  report_.finals = static_cast<std::uint64_t>(std::ranges::count_if(history.envelopes, [](const EnvelopeCall& call) {
    return call.operation == Operation::kSubmit && call.outcome == CallOutcome::kFinal;
  }));
  std::set<PublicKey> accused;
  for (const auto& call : history.statuses) accused.insert(call.accused.begin(), call.accused.end());
  report_.accused = accused.size();
  report_.excused = history.excused.size();
  report_.verdict = check(history, logs);
  for (std::size_t node = 0; node < testbed_.nodes(); ++node) audit(node);
}

void Campaign::audit(std::size_t node) {
  auto& network = testbed_.network();
  const std::string& code = testbed_.code(node);
  const auto printed = network.run_cli({"audit", "--tiles", "http://" + network.address(code).http, "--genesis",
                                        (network.folder() / "genesis.json").string()});
  if (printed.exit_code == 0)
    ++report_.audited;
  else
    violation(code + ": the audit of its log exited with status " + std::to_string(printed.exit_code) + ": " +
              printed.output);
}

}  // namespace kimberlite::chaos
