#include "tests/bench/costs.h"

#include <absl/strings/str_join.h>
#include <unistd.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <functional>
#include <limits>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

#include "cli/nodes/http_get.h"
#include "tests/cluster/harness/process_stats.h"

namespace kimberlite::bench {
namespace {

constexpr std::int64_t kHttpMs = 30'000;

double written_bytes(pid_t process) {
  std::ifstream io("/proc/" + std::to_string(process) + "/io");
  for (std::string key; io >> key;) {
    double value = 0;
    io >> value;
    if (key == "wchar:") return value;
  }
  return 0;
}

// Returns the CPU time of the process or thread with this /proc folder, in microseconds.
double processor_us(const std::filesystem::path& folder) {
  std::ifstream stat(folder / "stat");
  // The command name is in parentheses. User and kernel time are the 12th and 13th fields after it.
  stat.ignore(std::numeric_limits<std::streamsize>::max(), ')');
  std::string other;
  for (int field = 1; field < 12; ++field) stat >> other;
  double user = 0;
  double kernel = 0;
  stat >> user >> kernel;
  return (user + kernel) * 1e6 / static_cast<double>(sysconf(_SC_CLK_TCK));
}

// Maps a thread name to its role. gRPC's threads have many names, so any unknown name counts as gRPC.
std::string purpose(const std::string& thread) {
  static constexpr std::string_view kOurs = "kimberlite-";
  static constexpr std::string_view kStore = "rocksdb";
  if (thread.starts_with(kOurs)) return thread.substr(kOurs.size());
  return thread.starts_with(kStore) ? std::string(kStore) : "gRPC";
}

void add_threads(pid_t process, std::map<std::string, double>& by_thread_us) {
  std::error_code ended;
  for (const auto& task : std::filesystem::directory_iterator("/proc/" + std::to_string(process) + "/task", ended)) {
    std::string name;
    std::getline(std::ifstream(task.path() / "comm"), name);
    by_thread_us[purpose(name)] += processor_us(task.path());
  }
}

double sample(const std::string& page, const std::string& name) {
  const std::size_t at = page.find("\n" + name + " ");
  return at == std::string::npos ? 0 : std::stod(page.substr(at + name.size() + 2));
}

std::map<std::string, double> difference(std::map<std::string, double> after,
                                         const std::map<std::string, double>& before) {
  for (const auto& [name, value] : before) after[name] -= value;
  return after;
}

}  // namespace

Costs operator-(const Costs& after, const Costs& before) {
  return {after.synced_writes - before.synced_writes,
          after.disk_bytes - before.disk_bytes,
          after.processor_us - before.processor_us,
          difference(after.by_thread_us, before.by_thread_us),
          after.messages - before.messages,
          after.peer_bytes - before.peer_bytes,
          after.signatures_made - before.signatures_made,
          after.signatures_verified - before.signatures_verified,
          after.views - before.views};
}

Costs costs_of(cluster::DaemonNetwork& network, const std::vector<std::string>& codes) {
  Costs sum;
  for (const auto& code : codes.empty() ? network.codes() : codes) {
    if (!network.runs(code)) continue;
    cli::HttpGet http(network.address(code).http, kHttpMs);
    const auto page = http.get("/metrics");
    if (!page) continue;
    sum.synced_writes += sample(*page, "kimberlite_synced_writes");
    sum.disk_bytes += written_bytes(network.pid(code));
    sum.processor_us += processor_us("/proc/" + std::to_string(network.pid(code)));
    add_threads(network.pid(code), sum.by_thread_us);
    sum.messages += sample(*page, "kimberlite_peer_received_frames");
    sum.peer_bytes += sample(*page, "kimberlite_peer_received_bytes");
    sum.signatures_made += sample(*page, "kimberlite_signatures_made_total");
    sum.signatures_verified += sample(*page, "kimberlite_signatures_verified_total");
    sum.views = std::max(sum.views, sample(*page, "kimberlite_view"));
  }
  return sum;
}

std::string describe_threads(const Costs& spent, double events) {
  std::vector<std::pair<double, std::string>> threads;
  for (const auto& [role, us] : spent.by_thread_us) threads.emplace_back(us / events, role);
  std::ranges::sort(threads, std::greater());
  std::vector<std::string> shares;
  for (const auto& [us, role] : threads)
    if (us >= 1) shares.push_back(role + " " + std::to_string(std::lround(us)));
  return absl::StrJoin(shares, ", ");
}

double mean_memory_mib(const cluster::DaemonNetwork& network) {
  std::uint64_t bytes = 0;
  for (const auto& code : network.codes()) bytes += cluster::memory_of(network.pid(code)).resident_bytes;
  return static_cast<double>(bytes) / static_cast<double>(network.codes().size()) / (1024 * 1024);
}

}  // namespace kimberlite::bench
