// Measures how the replication of a large document affects the latency of other submissions.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <vector>

#include "proto/messages/document.h"
#include "tests/bench/load.h"
#include "tests/bench/statistics.h"
#include "tests/bench/studies.h"

namespace kimberlite::bench {
namespace {

constexpr std::int64_t kDocumentNetworkUpMs = 60'000;

/// Runs `kimberlite document` with BW's root key. Prints its output and returns false if it fails.
bool run_document_command(const cluster::DaemonNetwork& network, std::vector<std::string> arguments, ReportText& text) {
  arguments.insert(arguments.begin(), "document");
  arguments.insert(arguments.end(), {"--as", "BW"});
  const auto result = network.run_cli(arguments);
  if (result.exit_code != 0) text.line("%s", result.output.c_str());
  return result.exit_code == 0;
}

}  // namespace

bool study_documents(const DocumentsStudy& study, ReportText& text) {
  cluster::DaemonNetwork network({.nodes = 4, .rules = 4});
  for (const std::string& code : network.codes())
    std::ofstream(network.configuration(code), std::ios::app)
        << "\n[documents]\nkilobytes_per_second = " << study.kilobytes_per_second << "\n";
  network.start_all();
  if (!network.wait_all_ready(kDocumentNetworkUpMs)) {
    text.line("the nodes did not become ready:%s", network.describe().c_str());
    return false;
  }
  Load load(network, {});
  load.open_loop(study.rate, 1);  // warms up the connections and caches
  std::vector<double> without;
  std::vector<double> during;
  text.line("\n| round | p50, p99 ms without | p50, p99 ms during replication | nodes with the file at the end |");
  text.line("|---:|---:|---:|---:|");
  for (std::size_t round = 1; round <= study.rounds; ++round) {
    const LoadResult quiet = load.open_loop(study.rate, study.seconds);
    const std::string file = (network.folder() / "report").string();
    std::ofstream(file) << round;
    std::filesystem::resize_file(file, kDocumentBytesMax);
    if (!run_document_command(network, {"add", file, "--audience", "public"}, text)) return false;
    const LoadResult busy = load.open_loop(study.rate, study.seconds);
    const auto holders = std::ranges::count_if(network.codes(), [&](const std::string& code) {
      const auto status = network.client(code).status();
      return status && status->documents_stored() == 1;
    });
    // The withdrawal ends the replication, so that the next round starts without it.
    if (!run_document_command(network, {"withdraw", file, "--cause", "end of the round"}, text)) return false;
    text.line("| %zu | %.1f, %.1f | %.1f, %.1f | %td |", round, quiet.p50_ms, quiet.p99_ms, busy.p50_ms, busy.p99_ms,
              holders);
    without.push_back(quiet.p99_ms);
    during.push_back(busy.p99_ms);
  }
  text.line("\nratio of the median p99 during replication to that without: %.2f", median(during) / median(without));
  return network.wait_equal(1);
}

}  // namespace kimberlite::bench
