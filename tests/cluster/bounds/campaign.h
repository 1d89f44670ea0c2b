// Runs attacks in sequence against one node of a network, each after a baseline period without an attack. Not
// thread-safe.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tests/bench/load.h"
#include "tests/cluster/bounds/attack.h"
#include "tests/cluster/bounds/report.h"
#include "tests/cluster/chaos/checker.h"

namespace kimberlite::bounds {

struct CampaignOptions {
  std::size_t nodes = 4;
  double seconds = 3;       ///< Duration of each baseline, and minimum duration of each attack.
  double seconds_max = 60;  ///< Time limit for a flood that has not reached Sample::enough_sent().
  double load = 0.5;        ///< Offered load, as a fraction of the network's measured capacity.
  double rate = 0;          ///< Offered load in envelopes per second. If it is not 0, it replaces `load`.
  std::string daemon;       ///< Path of the daemon. Empty means kimberlited.
  Thresholds thresholds;
  std::vector<std::string> kinds;  ///< Names of the attacks to run. Empty means all.
};

class Campaign {
 public:
  /// Starts the network, writes a large block if an attack needs one, and replaces f nodes with Byzantine peers. Throws
  /// std::runtime_error on failure.
  explicit Campaign(const CampaignOptions& options);

  /// Runs the attacks and prints one line for each.
  Report run();

 private:
  struct LoadResults {
    bench::LoadResult others;
    bench::LoadResult target;
    void add(const LoadResults& more);
    [[nodiscard]] static Goodput of(const bench::LoadResult& result) {
      return {result.final_count + result.not_final_count, result.final_count, result.p99_ms};
    }
  };
  [[nodiscard]] bool is_wanted(const Attack& attack) const;
  void choose_byzantine_peers();
  void write_big_block();
  [[nodiscard]] double measure_capacity();
  LoadResults run_load(double seconds);
  LoadResults measure_baseline();
  Sample attack(const Attack& attack);
  LoadResults run_load_under_attack(const Attack& attack, Sample& sample);
  void settle(Sample& sample);
  [[nodiscard]] std::uint64_t count_lost();
  [[nodiscard]] std::uint64_t data_folder_bytes(const std::string& code);

  CampaignOptions options_;
  cluster::DaemonNetwork network_;
  AttackContext context_;
  double rate_{};  ///< Envelopes per second of all clients together.
  std::unique_ptr<bench::Load> others_load_;
  std::unique_ptr<bench::Load> target_load_;
  std::map<std::string, chaos::NodeLog> logs_;  ///< Each node's log, as far as it has been read.
  std::vector<cluster::FinalResponse> finals_;  ///< FINAL responses not yet checked against the logs.
};

}  // namespace kimberlite::bounds
