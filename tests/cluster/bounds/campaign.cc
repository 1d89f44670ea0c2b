#include "tests/cluster/bounds/campaign.h"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <future>
#include <stdexcept>
#include <thread>

#include "cli/nodes/http_get.h"
#include "proto/log/block.h"
#include "tests/cluster/chaos/node_log.h"
#include "tests/cluster/harness/process_stats.h"

namespace kimberlite::bounds {
namespace {

using cluster::kWaitTimeoutMs;

constexpr std::int64_t kHttpMs = 20'000;
constexpr std::chrono::seconds kResponseTimeout{5};
constexpr std::chrono::milliseconds kSampleEvery{50};
constexpr std::uint64_t kTargetFirstNumber = 5'000'000;  // Avoids the other clients' certificate numbers.
constexpr std::uint64_t kBigFirstNumber = 8'000'000;
constexpr std::size_t kBigEnvelopes = 24;
constexpr std::size_t kBigEvents = 250;
constexpr double kBigRate = 1'000;
constexpr std::chrono::seconds kBigBlockTimeout{60};
constexpr double kWarmUpSeconds = 3;
constexpr int kBaselineAttempts = 5;
constexpr std::uint64_t kCapacityFirstNumber = 7'000'000;
constexpr double kCapacityFirstRate = 125;
constexpr double kCapacityStepSeconds = 2;
/// The network sustains a rate if final throughput reaches this fraction of it.
constexpr double kCapacityKept = 0.85;
/// Prefixes of the metrics that count rejected input.
constexpr std::array kCounted{"kimberlite_peer_messages_refused_total{reason=\"", "kimberlite_peer_faults ",
                              "kimberlite_connections_refused ", "kimberlite_peer_frames_dropped ",
                              "kimberlite_evidence"};

/// Returns the node's rejection counters, keyed by reason or by metric name.
std::map<std::string, double> counters(const cluster::DaemonNetwork& network, const std::string& code) {
  std::map<std::string, double> out;
  cli::HttpGet http(network.address(code).http, kHttpMs);
  const auto page = http.get("/metrics");
  if (!page) return out;
  for (const std::string name : kCounted) {
    for (std::size_t at = 0; (at = page->find("\n" + name, at)) != std::string::npos; ++at) {
      const std::size_t begin = at + 1;
      const std::size_t space = page->find(' ', begin);
      std::string key = page->substr(begin, space - begin);
      const bool reason = key.ends_with("\"}");
      key = reason ? key.substr(name.size(), key.size() - name.size() - 2) : key.substr(sizeof("kimberlite_") - 1);
      out[key] = std::stod(page->substr(space + 1));
    }
  }
  return out;
}

std::map<std::string, double> difference(std::map<std::string, double> after,
                                         const std::map<std::string, double>& before) {
  for (const auto& [name, value] : before) after[name] -= value;
  return after;
}

std::int64_t growth(std::uint64_t before, std::uint64_t after) {
  return static_cast<std::int64_t>(after) - static_cast<std::int64_t>(before);
}

/// Resident bytes of the target and of another node, with the bytes that the attack had sent by then.
struct MemoryReading {
  std::uint64_t sent{};
  std::uint64_t target{};
  std::uint64_t other{};
};

/// Returns how much a node's peak memory grew after half of the attack's bytes were sent.
std::uint64_t late_growth(const std::vector<MemoryReading>& readings, std::uint64_t MemoryReading::* node) {
  std::uint64_t early = 0;
  std::uint64_t peak = 0;
  for (const MemoryReading& reading : readings) {
    peak = std::max(peak, reading.*node);
    if (reading.sent <= readings.back().sent / 2) early = peak;
  }
  return early == 0 ? 0 : peak - early;
}

}  // namespace

Campaign::Campaign(const CampaignOptions& options)
    : options_(options), network_({.nodes = options.nodes, .daemon = options.daemon}), context_{.network = network_} {
  std::signal(SIGPIPE, SIG_IGN);  // The nodes close connections that this process is writing to.
  network_.start_all();
  if (!network_.wait_all_ready(kWaitTimeoutMs))
    throw std::runtime_error("the network is not ready" + network_.describe());
  if (std::ranges::any_of(attacks(), [this](const Attack& kind) { return kind.needs_big_block && is_wanted(kind); }))
    write_big_block();
  choose_byzantine_peers();
  const std::chrono::seconds timeout = kResponseTimeout;
  others_load_ = std::make_unique<bench::Load>(
      network_, bench::LoadShape{.codes = context_.honest, .clients = 2 * context_.honest.size(), .timeout = timeout});
  target_load_ = std::make_unique<bench::Load>(
      network_, bench::LoadShape{
                    .codes = {context_.target}, .clients = 2, .first_number = kTargetFirstNumber, .timeout = timeout});
  rate_ = options_.rate > 0 ? options_.rate : options_.load * measure_capacity();
  run_load(kWarmUpSeconds);
  const auto status = network_.client(context_.target).status();
  if (!status) throw std::runtime_error(status.error().to_string());
  context_.log_size = status->log_size();
}

bool Campaign::is_wanted(const Attack& attack) const {
  return options_.kinds.empty() || std::ranges::contains(options_.kinds, attack.name);
}

std::uint64_t Campaign::data_folder_bytes(const std::string& code) {
  // After heavy load, the tables can be tens of megabytes behind, and each node catches up at a different time.
  cli::HttpGet http(network_.address(code).http, kHttpMs);
  if (!network_.wait_for_tables(code, http))
    throw std::runtime_error("the query tables of " + code + " did not catch up");
  return cluster::folder_bytes(network_.folder() / "nodes" / code / "data");
}

// Picks the first f nodes in connection order as attackers, because the target accepts connections from them.
void Campaign::choose_byzantine_peers() {
  const std::size_t faulty = network_.genesis().validators.faulty();
  const auto order = cluster::in_connection_order(network_);
  context_.target = order.back();
  for (std::size_t i = 0; i < faulty; ++i) context_.byzantine_peers.emplace_back(network_, order[i]);
  context_.honest.assign(order.begin() + static_cast<std::ptrdiff_t>(faulty), order.end() - 1);
}

// Writes a large block, which any participant may do. A small request for it then causes a large response.
void Campaign::write_big_block() {
  bench::Load load(network_,
                   {.codes = {}, .first_number = kBigFirstNumber, .events = kBigEvents, .timeout = kBigBlockTimeout});
  const auto result = load.open_loop(load.sign(kBigEnvelopes), kBigRate);
  if (result.final_count < kBigEnvelopes) throw std::runtime_error("large envelopes did not become final");
  std::size_t bytes = 0;
  std::size_t most = 0;
  auto& client = network_.client(network_.codes().front());
  const auto status = client.status();
  if (!status) throw std::runtime_error(status.error().to_string());
  const auto read = client.watch(0, [&](const v1::WatchResponse& response) {
    bytes += response.leaf().size();
    if (const auto envelope = decode_accepted_leaf(response.leaf()); envelope && envelope->empty()) {
      if (bytes > most) context_.big_block = block_digest(response.leaf());
      most = std::max(most, std::exchange(bytes, 0));
    }
    return response.index() + 1 < status->log_size();
  });
  if (!read) throw std::runtime_error(read.error().to_string());
}

// Doubles the rate until the network falls behind, and returns the best throughput.
double Campaign::measure_capacity() {
  auto codes = context_.honest;
  codes.push_back(context_.target);
  bench::Load load(network_, {.codes = std::move(codes), .first_number = kCapacityFirstNumber});
  double most = 0;
  for (double rate = kCapacityFirstRate;; rate *= 2) {
    const auto result = load.open_loop(rate, kCapacityStepSeconds);
    finals_.insert(finals_.end(), result.finals.begin(), result.finals.end());
    most = std::max(most, result.final_per_second);
    if (result.final_per_second < kCapacityKept * rate) return most;
  }
}

void Campaign::LoadResults::add(const LoadResults& more) {
  for (const auto& [sum, part] : {std::pair(&others, &more.others), std::pair(&target, &more.target)}) {
    sum->final_count += part->final_count;
    sum->not_final_count += part->not_final_count;
    sum->p99_ms = std::max(sum->p99_ms, part->p99_ms);
  }
}

Campaign::LoadResults Campaign::run_load(double seconds) {
  const double share = rate_ / static_cast<double>(context_.honest.size() + 1);
  const double others_rate = rate_ - share;
  const auto others = others_load_->sign(static_cast<std::size_t>(others_rate * seconds));
  const auto target = target_load_->sign(static_cast<std::size_t>(share * seconds));
  auto side = std::async(std::launch::async, [&] { return target_load_->open_loop(target, share); });
  LoadResults served{.others = others_load_->open_loop(others, others_rate), .target = {}};
  served.target = side.get();
  for (const auto* result : {&served.others, &served.target})
    finals_.insert(finals_.end(), result->finals.begin(), result->finals.end());
  return served;
}

// Retries until no envelope fails. Right after an attack, the Byzantine peers' silence causes leader timeouts that
// would distort the baseline.
Campaign::LoadResults Campaign::measure_baseline() {
  LoadResults served;
  for (int left = kBaselineAttempts; left > 0; --left) {
    served = run_load(options_.seconds);
    if (served.others.not_final_count == 0) break;
  }
  return served;
}

Sample Campaign::attack(const Attack& attack) {
  const LoadResults before = measure_baseline();
  const pid_t target = network_.pid(context_.target);
  const pid_t other = network_.pid(context_.honest.front());
  Sample sample{.attack = std::string(attack.name)};
  sample.floods = static_cast<bool>(attack.flood);
  sample.growth_allowed = growth_allowed(bound_lines(options_.nodes, context_.byzantine_peers.size()), attack.reached);
  sample.others_before = LoadResults::of(before.others);
  sample.target_before = LoadResults::of(before.target);
  const auto counted = counters(network_, context_.target);
  const std::uint64_t folder = data_folder_bytes(context_.target);
  const std::uint64_t folder_other = data_folder_bytes(context_.honest.front());
  for (const pid_t process : {target, other}) cluster::reset_memory_peak(process);
  sample.memory_before = cluster::memory_of(target).resident_bytes;
  const LoadResults under = run_load_under_attack(attack, sample);
  sample.others = LoadResults::of(under.others);
  sample.target = LoadResults::of(under.target);
  for (const auto& code : network_.codes())
    if (network_.runs(code) && network_.reap(code)) sample.ended.push_back(code);
  if (!sample.ended.empty()) return sample;
  sample.memory_peak = cluster::memory_of(target).resident_peak_bytes;
  sample.memory_peak_other = cluster::memory_of(other).resident_peak_bytes;
  settle(sample);
  sample.folder_growth = growth(folder, data_folder_bytes(context_.target));
  sample.folder_growth_other = growth(folder_other, data_folder_bytes(context_.honest.front()));
  sample.refused = difference(counters(network_, context_.target), counted);
  return sample;
}

// Runs the attack together with the client load, samples the target's resources, and returns the clients' results.
Campaign::LoadResults Campaign::run_load_under_attack(const Attack& attack, Sample& sample) {
  const pid_t target = network_.pid(context_.target);
  const pid_t other = network_.pid(context_.honest.front());
  if (const auto status = network_.client(context_.honest.front()).status()) context_.view = status->view();
  const auto floods = prepare(attack, context_);
  AttackStats stats;
  std::vector<MemoryReading> readings;
  LoadResults under;
  const auto begin = std::chrono::steady_clock::now();
  {
    std::jthread watching([&](const std::stop_token& stop) {
      cli::NodeClient client(network_.address(context_.honest.front()), kWaitTimeoutMs);
      while (!stop.stop_requested()) {
        if (const auto status = client.status()) context_.view = status->view();
        sample.files_peak = std::max(sample.files_peak, cluster::open_files(target));
        readings.push_back(
            {stats.bytes, cluster::memory_of(target).resident_bytes, cluster::memory_of(other).resident_bytes});
        std::this_thread::sleep_for(kSampleEvery);
      }
    });
    std::jthread attacking([&](const std::stop_token& stop) { run_attack(attack, context_, floods, stop, stats); });
    do {
      under.add(run_load(options_.seconds));
      sample.attack_bytes = stats.bytes;
      sample.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
    } while (sample.floods && !sample.enough_sent() && sample.seconds + options_.seconds <= options_.seconds_max);
  }
  sample.attack_connections = stats.connections;
  sample.late_growth = late_growth(readings, &MemoryReading::target);
  sample.late_growth_other = late_growth(readings, &MemoryReading::other);
  return under;
}

void Campaign::settle(Sample& sample) {
  sample.equal = network_.wait_equal(1, kWaitTimeoutMs);
  if (!sample.equal) std::printf("%s\n", network_.describe().c_str());
  sample.lost = count_lost();
}

std::uint64_t Campaign::count_lost() {
  std::uint64_t lost = 0;
  auto nodes = context_.honest;
  nodes.push_back(context_.target);
  for (const auto& code : nodes) {
    chaos::NodeLog& log = logs_.try_emplace(code, chaos::NodeLog{code, {}}).first->second;
    if (const auto read = chaos::read_new_leaves(network_.client(code), log); !read)
      throw std::runtime_error(read.error().to_string());
    lost += static_cast<std::uint64_t>(std::ranges::count_if(finals_, [&log](const cluster::FinalResponse& response) {
      const bool there = response.log_index < log.leaves.size();
      return !there || log.leaves[response.log_index].envelope != response.id ||
             log.leaves[response.log_index].height != response.height;
    }));
  }
  finals_.clear();
  return lost;
}

Report Campaign::run() {
  Report report{.command = {},
                .nodes = options_.nodes,
                .byzantine_count = context_.byzantine_peers.size(),
                .rate = rate_,
                .seconds_max = options_.seconds_max,
                .thresholds = options_.thresholds,
                .lines = bound_lines(options_.nodes, context_.byzantine_peers.size()),
                .samples = {}};
  for (const Attack& kind : attacks()) {
    if (!is_wanted(kind)) continue;
    report.samples.push_back(attack(kind));
    const Sample& sample = report.samples.back();
    std::printf("%-20s %6llu KiB sent, goodput %.2f, memory %llu to %llu MiB, p99 %.0f to %.0f ms\n",
                sample.attack.c_str(), static_cast<unsigned long long>(sample.attack_bytes >> 10U),
                sample.goodput_ratio(), static_cast<unsigned long long>(sample.memory_before >> 20U),
                static_cast<unsigned long long>(sample.memory_peak >> 20U), sample.others_before.p99_ms,
                sample.others.p99_ms);
    for (const auto& violation : check_sample(sample, options_.thresholds))
      std::printf("  BROKEN: %s\n", violation.c_str());
    std::fflush(stdout);
    if (!sample.ended.empty()) break;  // A node has crashed, so no further attack can run.
  }
  return report;
}

}  // namespace kimberlite::bounds
