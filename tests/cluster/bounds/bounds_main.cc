// bounds: attacks one node of a loaded network of real daemons. It compares the target's resource usage with its
// documented limits, measures the effect on clients of the other nodes, and checks that no final envelope is lost.
//
// Exit status: 0 if all thresholds are met, 1 if not, 2 if the run could not be set up. Not covered: attackers on
// separate machines, and Byzantine behaviour that targets safety (see tests/simulation and tests/twins).
#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <string>

#include "tests/cluster/bounds/campaign.h"
#include "tests/cluster/harness/test_process.h"

namespace kimberlite::bounds {
namespace {

/// Allowed disk growth beyond another node's. It covers files that RocksDB has compacted on one node but not yet on the
/// other.
constexpr std::uint64_t kFolderBytesMax = 32ULL * 1024 * 1024;
/// Allowed file descriptors: the store's files, the peer and HTTP ports at their connection limits, gRPC connections
/// that have not timed out yet (at most as many as port_attacks.cc opens), and the process's own files.
constexpr std::uint64_t kFilesMax = 4'096;
/// Allowed memory growth in the second half of a flood, for write buffers and the allocator. A node that retained the
/// flood would grow more.
constexpr std::uint64_t kLateBytesMax = 32ULL * 1024 * 1024;

/// The header of a new results file.
constexpr const char* kTitle =
    "# Resource use under attack\n\n"
    "Each section is the output of the command in its first line. tests/README.md describes the test.\n"
    "Attackers, nodes and clients share one machine, which increases the measured times. The columns are:\n\n"
    "- of what is allowed: four times the bytes sent (their size once parsed), divided by the allowed growth.\n"
    "  A flood ends when this reaches 2, or at the time limit (marked \"time\").\n"
    "- growth: the growth of the target's resident memory, and the growth that the reachable limits allow.\n"
    "- late: the memory growth during the second half of the flood.\n"
    "- other node: the peak memory of a node that was not attacked.\n"
    "- goodput: the share of offered envelopes that became final. For the other nodes, it is relative to the\n"
    "  share before the attack.\n"
    "- refused: the refusals that the target's metrics counted during the attack.\n";

int list_kinds() {
  for (const auto& attack : attacks())
    std::printf("%-20s %s\n", std::string(attack.name).c_str(), std::string(attack.meaning).c_str());
  return 0;
}

std::string number(double value) {
  std::string text = std::to_string(value);
  text.erase(text.find_last_not_of('0') + 1);
  return text.ends_with('.') ? text.substr(0, text.size() - 1) : text;
}

std::string command(const CampaignOptions& options) {
  std::string text = "bounds --nodes " + std::to_string(options.nodes) + " --seconds " + number(options.seconds) +
                     " --seconds-max " + number(options.seconds_max) +
                     (options.rate > 0 ? " --rate " + number(options.rate) : " --load " + number(options.load)) +
                     " --goodput " + number(options.thresholds.goodput_ratio_min);
  for (const auto& kind : options.kinds) text += (&kind == options.kinds.data() ? " --kinds " : ",") + kind;
  return text;
}

/// Runs the campaign and returns the exit status. If `expected` is not empty, success means that a violation contains
/// that text.
int run(const CampaignOptions& options, const std::string& out, const std::string& expected) {
  Report report = Campaign(options).run();
  report.command = command(options);
  const std::string text = format_report(report);
  std::printf("\n%s", text.c_str());
  if (!out.empty()) {
    const bool begun = std::filesystem::exists(out);
    std::ofstream file(out, std::ios::app);
    if (!(file << (begun ? "" : kTitle) << "\n" << text).flush()) throw std::runtime_error("cannot write " + out);
  }
  const auto broken = violations(report);
  if (expected.empty()) return broken.empty() ? 0 : 1;
  const bool found =
      std::ranges::any_of(broken, [&](const std::string& violation) { return violation.contains(expected); });
  return found ? 0 : 1;
}

int main_with(int argc, char** argv) {
  std::vector<std::string> names;
  for (const auto& attack : attacks()) names.emplace_back(attack.name);
  CLI::App app{
      "Attacks a node of a network of real daemons and measures its resource use and the effect on other nodes."};
  CampaignOptions options{.thresholds = {.goodput_ratio_min = 0.8,
                                         .folder_bytes_max = kFolderBytesMax,
                                         .files_max = kFilesMax,
                                         .late_bytes_max = kLateBytesMax}};
  std::string expected;
  std::string out;
  bool list = false;
  app.add_option("--nodes", options.nodes, "Number of validators; the largest tolerable number of them is Byzantine")
      ->check(CLI::Range(4, 16))
      ->capture_default_str();
  app.add_option("--seconds", options.seconds, "Minimum duration of each attack")
      ->check(CLI::Range(1.0, 600.0))
      ->capture_default_str();
  app.add_option("--seconds-max", options.seconds_max,
                 "Maximum duration of a flood, which otherwise runs until it has sent enough data for a result")
      ->check(CLI::Range(1.0, 3'600.0))
      ->capture_default_str();
  app.add_option("--load", options.load, "Offered load, as a share of the network's measured capacity")
      ->check(CLI::Range(0.01, 1.0))
      ->capture_default_str();
  app.add_option("--rate", options.rate, "Offered load in envelopes per second; the capacity is then not measured")
      ->check(CLI::Range(10.0, 100'000.0))
      ->excludes("--load");
  app.add_option("--goodput", options.thresholds.goodput_ratio_min,
                 "Share of their goodput that the other nodes must keep")
      ->check(CLI::Range(0.0, 1.0))
      ->capture_default_str();
  app.add_option("--kinds", options.kinds, "Run only these kinds of attack (comma-separated)")
      ->delimiter(',')
      ->check(CLI::IsMember(names));
  app.add_option("--daemon", options.daemon, "Program to run instead of kimberlited")->check(CLI::ExistingFile);
  app.add_option("--expect", expected, "Succeed only if a check fails with a message that contains this text");
  app.add_option("--out", out, "Also append the report to this file");
  app.add_flag("--list", list, "List all kinds of attack and exit");
  CLI11_PARSE(app, argc, argv);
  if (list) return list_kinds();
  try {
    return run(options, out, expected);
  } catch (const std::exception& error) {
    std::fprintf(stderr, "bounds: %s\n", error.what());
    return 2;
  }
}

}  // namespace
}  // namespace kimberlite::bounds

int main(int argc, char** argv) {
  kimberlite::cluster::prepare_test_process();
  return kimberlite::bounds::main_with(argc, argv);
}
