// Measures one office's large import on validators with slow, distant links, and what it costs the other offices. Only
// the connections between nodes are limited, because an office is close to its own node.
#include <sys/types.h>
#include <sys/wait.h>

#include <algorithm>
#include <boost/json.hpp>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <future>
#include <map>
#include <stop_token>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "proto/log/block.h"
#include "proto/messages/envelope.h"
#include "tests/bench/load.h"
#include "tests/bench/relayed_links.h"
#include "tests/bench/require.h"
#include "tests/bench/statistics.h"
#include "tests/bench/studies.h"
#include "tests/world/events.h"

namespace kimberlite::bench {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::int64_t kSlowLinksReadyMs = 180'000;
constexpr std::int64_t kOtherEventTimeoutMs = 60'000;
constexpr std::int64_t kBetweenOtherEventsMs = 5'000;
/// The import is stopped after kImportGraceSeconds and this multiple of its estimated minimum.
constexpr double kImportMinimumsMax = 3;
constexpr double kImportGraceSeconds = 60;

void write_register(const std::filesystem::path& path, const std::string& exporter, const std::string& importer,
                    std::size_t rows) {
  const boost::json::object goods{{"hs", "710231"}, {"carats", "8.00"}, {"usd", "1200.00"}};
  boost::json::object line{{"actor", exporter},
                           {"action", "cert.issue"},
                           {"importer", importer},
                           {"basis", "production"},
                           {"origin", exporter},
                           {"carats", goods.at("carats")},
                           {"usd", goods.at("usd")},
                           {"parcels", 1},
                           {"exporter_trader", exporter + "-TRADER-01"},
                           {"importer_trader", importer + "-TRADER-01"}};
  line["hs"].emplace_array().push_back(goods);
  std::ofstream file(path);
  for (std::size_t row = 1; row <= rows; ++row) {
    line["number"] = test::certificate_number(exporter, row);
    file << boost::json::serialize(line) << '\n';
  }
}

/// What a node's log has gained during an import.
struct LogGrowth {
  std::size_t blocks{};
  std::size_t rows{};       ///< Envelopes of the importing office.
  std::size_t row_bytes{};  ///< Their total size.
  double longest_pause_seconds{};
};

/// Follows a node's log until `stop` is requested. The times before the first and after the last block count as pauses.
LogGrowth follow_log(cli::NodeClient& node, const Digest& chain_id, const std::string& office,
                     const std::stop_token& stop) {
  LogGrowth growth;
  auto last_block = Clock::now();
  const auto end_pause = [&] {
    growth.longest_pause_seconds = std::max(growth.longest_pause_seconds, seconds_since(last_block));
    last_block = Clock::now();
  };
  const auto count = [&](const v1::WatchResponse& entry) {
    const std::string envelope = value_or_throw(decode_accepted_leaf(entry.leaf()));
    if (envelope.empty()) {
      ++growth.blocks;
      end_pause();
    } else if (value_or_throw(open_envelope_unverified(envelope, chain_id))->envelope().participant() == office) {
      ++growth.rows;
      growth.row_bytes += envelope.size();
    }
    return true;
  };
  const auto watched = node.watch(0, count, stop);
  require(stop.stop_requested(), "the stream of log entries ended. " + (watched ? "" : watched.error().to_string()));
  end_pause();
  return growth;
}

class BulkImport {
 public:
  BulkImport(const BulkImportStudy& study, const Daemon& daemon, const std::string& client)
      : study_(study), daemon_(daemon), network_({.nodes = study.nodes, .daemon = daemon.path, .cli = client}) {
    relay_peers(network_, relay_, [&study](std::size_t, std::size_t) { return study.round_trip_ms / 2; });
    for (std::size_t node = 0; node < study.nodes; ++node) relay_.limit_bandwidth(node, bytes_per_s());
  }

  /// Prints a row of the report. Returns false if the import failed, or another office's event did not become final.
  bool run(ReportText& text) {
    network_.start_all();
    require(network_.wait_all_ready(kSlowLinksReadyMs), "the nodes did not become ready");
    const auto file = network_.folder() / "register.ndjson";
    write_register(file, office(), network_.codes().back(), study_.rows);
    const auto before = relay_.sent();

    std::packaged_task follow([this](const std::stop_token& stop) {
      cli::NodeClient node(network_.address(office()), kSlowLinksReadyMs);
      return follow_log(node, network_.genesis().chain_id, office(), stop);
    });
    auto followed = follow.get_future();
    std::jthread follower(std::move(follow));
    const Ending ending = import_beside_other_events(file);
    follower.request_stop();
    const LogGrowth growth = followed.get();

    print(ending, growth, before, text);
    if (ending.exit_code != 0) print_client_output(text);
    return ending.exit_code == 0 && others_not_final_ == 0;
  }

 private:
  struct Ending {
    int exit_code{};  ///< -1 if the import was stopped.
    double seconds{};
  };

  [[nodiscard]] const std::string& office() const { return network_.codes().front(); }
  [[nodiscard]] std::int64_t bytes_per_s() const { return study_.kilobits_per_second * kBytesPerKilobit; }

  /// Returns the time in which the office's node can send every row to every peer once.
  [[nodiscard]] double minimum_seconds(double envelope_bytes) const {
    return envelope_bytes * static_cast<double>(study_.rows * (study_.nodes - 1)) / static_cast<double>(bytes_per_s());
  }

  Ending import_beside_other_events(const std::filesystem::path& file) {
    const auto estimated_bytes = static_cast<double>(network_.issue(office(), network_.codes().back(), 1).size());
    const double seconds_max = kImportGraceSeconds + kImportMinimumsMax * minimum_seconds(estimated_bytes);
    const auto start = Clock::now();
    const pid_t process = network_.start_cli({"import", file.string()});
    auto ending = std::async(std::launch::async, [process, start] {
      int status = 0;
      waitpid(process, &status, 0);
      return Ending{WIFEXITED(status) ? WEXITSTATUS(status) : -1, seconds_since(start)};
    });
    const auto has_exited = [&] { return ending.wait_for(std::chrono::seconds(0)) == std::future_status::ready; };
    // A client that gives up leaves envelopes behind, and they still load the network.
    const auto is_over = [&] { return seconds_since(start) > seconds_max || (has_exited() && has_empty_pool()); };
    while (!cluster::wait_until(kBetweenOtherEventsMs, is_over)) submit_other_event();
    if (!has_exited()) kill(process, SIGKILL);
    return ending.get();
  }

  bool has_empty_pool() {
    const auto status = network_.client(office()).status();
    return status && status->pool_envelopes() == 0;
  }

  /// The other offices take turns, each at its own node.
  void submit_other_event() {
    const std::size_t count = other_seconds_.size();
    const std::string& code = network_.codes()[1 + count % (study_.nodes - 1)];
    const std::string envelope = network_.issue(code, office(), count + 1);
    const auto start = Clock::now();
    if (!submit_until_final(network_.client(code), envelope, kOtherEventTimeoutMs)) ++others_not_final_;
    other_seconds_.push_back(seconds_since(start));
  }

  void print(const Ending& ending, const LogGrowth& growth,
             const std::map<std::size_t, chaos::TcpRelay::Traffic>& before, ReportText& text) const {
    const auto rows = static_cast<double>(growth.rows);
    double own_bytes = 0;
    double other_bytes = 0;
    for (const auto& [node, traffic] : relay_.sent())
      (node == 0 ? own_bytes : other_bytes) +=
          static_cast<double>(traffic.payload_bytes - before.at(node).payload_bytes);
    const double minimum = minimum_seconds(static_cast<double>(growth.row_bytes) / rows);
    const std::string ratio = ending.exit_code == 0 ? ReportText::format("%.2f", ending.seconds / minimum) : "failed";
    const std::string result = ending.exit_code < 0 ? "stopped" : "exit code " + std::to_string(ending.exit_code);
    text.line("| %s | %s | %zu | %.0f | %.0f | %s | %zu | %.1f | %.0f | %.0f | %zu | %zu | %.1f | %.1f |", daemon_.name,
              result.c_str(), growth.rows, ending.seconds, minimum, ratio.c_str(), growth.blocks,
              growth.longest_pause_seconds, own_bytes / rows,
              other_bytes / rows / static_cast<double>(study_.nodes - 1), other_seconds_.size(), others_not_final_,
              median(other_seconds_), percentile(other_seconds_, 1));
  }

  void print_client_output(ReportText& text) const {
    std::ifstream output(network_.log_file("kimberlite"));
    std::string last;
    for (std::string line; std::getline(output, line);)
      if (!line.empty()) last = line;
    text.line("| %s | the client's last line: %s |", daemon_.name, last.c_str());
  }

  const BulkImportStudy& study_;
  const Daemon& daemon_;
  chaos::TcpRelay relay_{1};
  cluster::DaemonNetwork network_;
  std::vector<double> other_seconds_;
  std::size_t others_not_final_{};
};

}  // namespace

bool study_bulk_import(const BulkImportStudy& study, const std::vector<Daemon>& daemons, const std::string& client,
                       ReportText& text) {
  text.line("\nAn import of %zu rows. Each of %zu validators has %lld kbit/s, and round trips take %lld ms.",
            study.rows, study.nodes, static_cast<long long>(study.kilobits_per_second),
            static_cast<long long>(study.round_trip_ms));
  text.line("The minimum is the time in which the importing node can send each envelope to each peer once.");
  text.line("Bytes are those sent for each final row, without packet headers.");
  text.line("The other offices submit single events in turn, with pauses of %lld ms.\n",
            static_cast<long long>(kBetweenOtherEventsMs));
  text.line(
      "| daemon | import | final rows | seconds | minimum | x minimum | blocks | longest pause s | bytes, importing "
      "node | "
      "bytes, other node | single events | not final | p50 s | longest s |");
  text.line("|---|---|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|");
  bool succeeded = true;
  for (const Daemon& daemon : daemons) succeeded = BulkImport(study, daemon, client).run(text) && succeeded;
  return succeeded;
}

}  // namespace kimberlite::bench
