// A load generator, also used by tests/cluster/bounds. In an open loop, it sends pre-signed envelopes on a fixed
// schedule, regardless of responses. Latency is measured from the scheduled send time, which avoids coordinated
// omission when the network stalls. Not thread-safe, but separate instances may run concurrently.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "tests/cluster/harness/daemon_network.h"
#include "tests/cluster/harness/load.h"

namespace kimberlite::bench {

/// Options of a load generator.
struct LoadShape {
  std::vector<std::string> codes;    ///< The nodes that receive submissions. Empty means all nodes.
  std::size_t clients = 8;           ///< Number of connections, spread over those nodes.
  std::uint64_t first_number = 1;    ///< Serial number of the first certificate to issue.
  std::size_t events = 1;            ///< Events per envelope.
  std::chrono::seconds timeout{30};  ///< Later responses count as missing.
};

struct LoadResult {
  double offered_per_second{};  ///< Envelopes sent per second.
  double final_per_second{};    ///< FINAL responses per second, from the start to the last response.
  double p50_ms{};
  double p99_ms{};
  std::size_t final_count{};
  std::size_t not_final_count{};               ///< Envelopes that were refused, stayed pending or failed.
  std::vector<cluster::FinalResponse> finals;  ///< The id and log position of every finalized envelope.
};

/// Submits an envelope to one node until that node reports it as final. Returns false on timeout.
bool submit_until_final(cli::NodeClient& node, const std::string& envelope, std::int64_t timeout_ms);

class Load {
 public:
  Load(cluster::DaemonNetwork& network, LoadShape shape);

  /// Signs the next `count` envelopes. Each event uses a new certificate number.
  std::vector<std::string> sign(std::size_t count);
  /// Submits `count` envelopes in sequence, waiting for each response.
  LoadResult one_by_one(std::size_t count);
  /// Submits the envelopes at `rate` per second.
  [[nodiscard]] LoadResult open_loop(const std::vector<std::string>& envelopes, double rate) const;
  /// Signs and submits `rate` envelopes per second for `seconds`.
  LoadResult open_loop(double rate, double seconds);
  /// Submits the envelopes as fast as `wait` allows. It is called before each envelope with the number already sent.
  [[nodiscard]] LoadResult closed_loop(const std::vector<std::string>& envelopes,
                                       const std::function<void(std::size_t sent)>& wait) const;

 private:
  using Clock = std::chrono::steady_clock;
  /// Blocks until envelope `index` is due, and returns the time from which its latency counts.
  using Schedule = std::function<Clock::time_point(Clock::time_point start, std::size_t index)>;
  [[nodiscard]] LoadResult stream(const std::vector<std::string>& envelopes, std::chrono::seconds timeout,
                                  const Schedule& schedule) const;

  cluster::DaemonNetwork& network_;
  LoadShape shape_;
};

}  // namespace kimberlite::bench
