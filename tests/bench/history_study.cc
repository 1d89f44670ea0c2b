// Measures what a long history costs when each event has its own block: disk space, a backup, an observer's first audit
// and mirror, and a new node's catching up. Three of four validators build the ledger, and the fourth then joins.
#include <chrono>
#include <csignal>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "node/tables/sqlite.h"
#include "proto/base/files.h"
#include "proto/base/gzip.h"
#include "proto/confidential/keyring.h"
#include "proto/log/tile_path.h"
#include "tests/bench/relayed_links.h"
#include "tests/bench/require.h"
#include "tests/bench/single_events.h"
#include "tests/bench/statistics.h"
#include "tests/bench/studies.h"
#include "tests/cluster/harness/process_stats.h"

namespace kimberlite::bench {
namespace {

using Clock = std::chrono::steady_clock;

/// A distant reader's connection.
struct DistantLink {
  const char* name;
  std::int64_t bytes_per_s;
};
constexpr DistantLink kFastLink{"100 Mbit/s", 100'000 * kBytesPerKilobit};
constexpr DistantLink kSlowLink{"1 Mbit/s", 1'000 * kBytesPerKilobit};
constexpr std::int64_t kDistantRoundTripMs = 200;

constexpr std::size_t kHistoryNodes = 4;
constexpr std::size_t kNewNode = kHistoryNodes - 1;
/// The number of runs of a measurement that depends on the CPU. The median counts.
constexpr int kHistoryRounds = 3;
constexpr std::int64_t kHistoryReadyMs = 120'000;
/// A node must catch up within kHistoryReadyMs and this time for each block, which is ten times what kSlowLink needs.
constexpr double kSecondsPerBlockMax = 0.04;
constexpr std::chrono::milliseconds kProgressPollInterval{40};

/// Returns the height of the last block in a file of query tables, or 0 if the file cannot be read yet. It opens the
/// file each time, because the node may replace it.
std::uint64_t table_file_height(const std::filesystem::path& file) {
  auto database = tables::Database::open(file, tables::Database::Mode::kRead);
  if (!database) return 0;
  auto query = database->prepare("SELECT height FROM tables");
  return query && query->step().value_or(false) ? static_cast<std::uint64_t>(query->number(0)) : 0;
}

/// The times that must grow in proportion to the ledger, in seconds.
struct HistoryTimes {
  double audit{};
  double log{};
  double tables{};
};

struct Download {
  double seconds{};
  std::uint64_t bytes{};  ///< 0 on loopback.
};

class History {
 public:
  History(std::size_t events, const Daemon& daemon, const std::string& client, ReportText& text)
      : events_(events),
        daemon_(daemon),
        text_(text),
        network_({.nodes = kHistoryNodes, .daemon = daemon.path, .confidential = true, .cli = client}) {
    relay_peers(network_, peer_relay_, [](std::size_t from, std::size_t to) {
      return from == kNewNode || to == kNewNode ? std::optional<std::int64_t>(0) : std::nullopt;
    });
  }

  /// Prints the report's rows. Throws std::runtime_error if a step fails.
  HistoryTimes run() {
    fill();
    measure_disk();
    measure_backup();
    measure_needed_bytes();
    times_.audit = measure_download("audit", compressed_bytes_ + hash_bytes_);
    measure_download("mirror", compressed_bytes_);
    measure_joining();
    measure_distant_joining();
    return times_;
  }

 private:
  [[nodiscard]] const std::string& old_node() const { return network_.codes().front(); }
  [[nodiscard]] const std::string& new_node() const { return network_.codes()[kNewNode]; }
  [[nodiscard]] std::filesystem::path data(const std::string& code) const {
    return network_.node_folder(code) / "data";
  }
  [[nodiscard]] std::filesystem::path copy_folder() const { return network_.folder() / "copy"; }

  void print_bytes(const std::string& what, std::uint64_t bytes) {
    text_.line("| %zu | %s | %s | | %.0f | |", events_, daemon_.name, what.c_str(),
               static_cast<double>(bytes) / static_cast<double>(events_));
  }
  void print_time(const std::string& what, double seconds) {
    text_.line("| %zu | %s | %s | %.2f | | |", events_, daemon_.name, what.c_str(), seconds);
  }
  void print_ratio(const std::string& what, double seconds, double reference_seconds, const char* reference) {
    text_.line("| %zu | %s | %s | %.2f | | %.2f x %s |", events_, daemon_.name, what.c_str(), seconds,
               seconds / reference_seconds, reference);
  }
  void print_slow_link(const std::string& what, const Download& download, std::uint64_t needed_bytes) {
    print_ratio(what + " at " + kSlowLink.name, download.seconds,
                static_cast<double>(needed_bytes) / static_cast<double>(kSlowLink.bytes_per_s), "the link's limit");
    print_bytes(what + ": needed", needed_bytes);
    print_bytes(what + ": downloaded", download.bytes);
  }

  /// Polls at a fixed interval, because the growing pauses of cluster::wait_until() would distort the times.
  void poll_until(const std::function<bool()>& condition) {
    const double seconds_max = kHistoryReadyMs / 1e3 + kSecondsPerBlockMax * static_cast<double>(events_);
    for (const auto start = Clock::now(); !condition(); std::this_thread::sleep_for(kProgressPollInterval))
      if (seconds_since(start) > seconds_max) require(false, "a node did not catch up:" + network_.describe());
  }

  void wait_for_log(const std::string& code) {
    poll_until([&] {
      // An existing client would wait before it connects again to a node that was not listening yet.
      const auto status = cli::NodeClient(network_.address(code), kHistoryReadyMs).status();
      return status && status->final_height() >= height_;
    });
  }

  void wait_for_table_files(const std::string& code) {
    for (const char* file : {"tables/ledger.sqlite", "tables/opened/ledger.sqlite"})
      poll_until([&] { return table_file_height(data(code) / file) >= height_; });
  }

  void fill() {
    for (const std::string& code : network_.codes()) {
      if (code == new_node()) continue;
      // The nodes that are not measured need no second table file.
      if (code != old_node()) remove_all(network_.node_folder(code) / kViewingKeysFolder);
      network_.start(code);
    }
    require(network_.wait_all_ready(kHistoryReadyMs), "the nodes did not become ready");
    const auto start = Clock::now();
    trade_in_single_events(network_, old_node(), events_);
    print_time("building the ledger", seconds_since(start));
    require(network_.wait_equal(events_, kHistoryReadyMs), "the nodes have different logs");
    const auto status = value_or_throw(network_.client(old_node()).status());
    height_ = status.final_height();
    log_size_ = LogSize{status.log_size()};
    wait_for_table_files(old_node());
  }

  /// Leaves out the vote journal and the write-ahead logs, whose sizes do not grow with the ledger. The store empties
  /// its log when it starts, and the tables empty theirs when they stop.
  void measure_disk() {
    network_.signal(old_node(), SIGTERM);
    start_old_node();
    network_.signal(old_node(), SIGTERM);
    const std::uint64_t all = cluster::folder_bytes(data(old_node())) - file_size(network_.journal_file(old_node()));
    const std::uint64_t tables = cluster::folder_bytes(data(old_node()) / "tables");
    const std::uint64_t opened = cluster::folder_bytes(data(old_node()) / "tables" / "opened");
    print_bytes("disk: all but the tables", all - tables);
    print_bytes("disk: the tables", tables - opened);
    print_bytes("disk: the second table file", opened);
    print_bytes("disk: total", all);
    start_old_node();
  }

  void start_old_node() {
    network_.start(old_node());
    require(network_.wait_ready(old_node(), kHistoryReadyMs), "a restarted node did not become ready");
  }

  void measure_backup() {
    const auto start = Clock::now();
    const auto backup = cluster::DaemonNetwork::run_daemon(
        {"backup", "--config", network_.configuration(old_node()).string(), "--out", copy_folder().string()});
    require(backup.exit_code == 0, "the backup failed: " + backup.output);
    print_time("backup", seconds_since(start));
    print_bytes("backup: size", cluster::folder_bytes(copy_folder()));
  }

  /// A mirror needs the compressed entry bundles, and can compute the hash tiles. An audit also checks the source's
  /// hash tiles. Peers send the entries uncompressed. REQUIRES: copy_folder() has a backup.
  void measure_needed_bytes() {
    for (const TileId& tile : all_tiles(log_size_)) {
      const std::string bytes = value_or_throw(read_file(copy_folder() / "log" / tile.path()));
      (tile.entries ? entry_bytes_ : hash_bytes_) += bytes.size();
      if (tile.entries) compressed_bytes_ += gzip(bytes).size();
    }
  }

  /// Runs `audit` or `mirror` for the first time, over `link` or else on loopback.
  Download download(const std::string& command, const std::optional<DistantLink>& link) {
    constexpr std::size_t kReader = 0;
    constexpr std::size_t kServer = 1;
    chaos::TcpRelay relay(1);
    std::string address = network_.address(old_node()).http;
    if (link) {
      address = relayed_address(relay, kReader, kServer, address);
      set_round_trip(relay, kReader, kServer, kDistantRoundTripMs);
      relay.limit_bandwidth(kReader, link->bytes_per_s);
    }
    remove_all(copy_folder());
    std::vector<std::string> arguments{command, "--tiles", "http://" + address};
    if (command == "mirror") arguments.insert(arguments.end(), {"--out", copy_folder().string()});
    const auto start = Clock::now();
    const auto result = network_.run_cli(arguments);
    const double seconds = seconds_since(start);
    require(result.exit_code == 0, command + " failed: " + result.output);
    return {seconds, relay.sent()[kServer].payload_bytes};
  }

  /// Returns the command's time on loopback, in seconds.
  double measure_download(const std::string& command, std::uint64_t needed_bytes) {
    std::vector<double> local;
    std::vector<double> distant;
    for (int round = 0; round < kHistoryRounds; ++round) {
      local.push_back(download(command, std::nullopt).seconds);
      distant.push_back(download(command, kFastLink).seconds);
    }
    print_time(command + " on loopback", median(local));
    print_ratio(command + " at " + kFastLink.name, median(distant), median(local), "loopback");
    print_slow_link(command, download(command, kSlowLink), needed_bytes);
    return median(local);
  }

  /// Starts the new node, and stops it once its tables are current.
  HistoryTimes run_new_node() {
    const auto start = Clock::now();
    network_.start(new_node());
    wait_for_log(new_node());
    const double log = seconds_since(start);
    wait_for_table_files(new_node());
    const double tables = seconds_since(start);
    network_.signal(new_node(), SIGTERM);
    return {.log = log, .tables = tables};
  }

  void measure_joining() {
    std::vector<double> logs;
    std::vector<double> tables;
    std::vector<double> rebuilds;
    for (int round = 0; round < kHistoryRounds; ++round) {
      network_.wipe(new_node());
      const HistoryTimes joined = run_new_node();
      logs.push_back(joined.log);
      tables.push_back(joined.tables);
      remove_all(data(new_node()) / "tables");
      rebuilds.push_back(run_new_node().tables);
    }
    times_.log = median(logs);
    times_.tables = median(tables);
    print_time("a new node has the log", times_.log);
    print_time("rebuilding the tables", median(rebuilds));
    print_ratio("a new node's tables are current", times_.tables, median(rebuilds), "a rebuild");
  }

  std::uint64_t bytes_sent_to_new_node() {
    std::uint64_t bytes = 0;
    for (const auto& [node, traffic] : peer_relay_.sent())
      if (node != kNewNode) bytes += traffic.payload_bytes;
    return bytes;
  }

  void measure_distant_joining() {
    for (std::size_t node = 0; node < kNewNode; ++node)
      set_round_trip(peer_relay_, node, kNewNode, kDistantRoundTripMs);
    peer_relay_.limit_bandwidth(kNewNode, kSlowLink.bytes_per_s);
    const std::uint64_t before = bytes_sent_to_new_node();
    network_.wipe(new_node());
    const double seconds = run_new_node().tables;
    print_slow_link("a new node", {seconds, bytes_sent_to_new_node() - before}, entry_bytes_);
  }

  std::size_t events_;
  const Daemon& daemon_;
  ReportText& text_;
  chaos::TcpRelay peer_relay_{1};  // Carries only the new node's connections.
  cluster::DaemonNetwork network_;
  std::uint64_t height_{};
  LogSize log_size_;
  std::uint64_t entry_bytes_{};
  std::uint64_t compressed_bytes_{};  // Of the entries.
  std::uint64_t hash_bytes_{};
  HistoryTimes times_;
};

}  // namespace

bool study_history(const HistoryStudy& study, const std::vector<Daemon>& daemons, const std::string& client,
                   ReportText& text) {
  text.line("\nDistant links have a round trip of %lld ms. A link's limit is the needed bytes divided by its rate.",
            static_cast<long long>(kDistantRoundTripMs));
  text.line("Times at %s and of the backup are from one run, and the others are medians of %d.\n", kSlowLink.name,
            kHistoryRounds);
  text.line("| blocks | daemon | measurement | seconds | bytes per event | ratio |");
  text.line("|---:|---|---|---:|---:|---|");
  std::vector<std::string> growth_lines;
  for (const Daemon& daemon : daemons) {
    std::vector<HistoryTimes> times;
    for (const std::size_t blocks : study.blocks) times.push_back(History(blocks, daemon, client, text).run());
    if (times.size() < 2) continue;
    growth_lines.push_back(ReportText::format(
        "%s: with %.1f x the blocks, an audit takes %.1f x as long, a new node's log %.1f x and its tables %.1f x",
        daemon.name, static_cast<double>(study.blocks.back()) / static_cast<double>(study.blocks.front()),
        times.back().audit / times.front().audit, times.back().log / times.front().log,
        times.back().tables / times.front().tables));
  }
  text.line("");
  for (const std::string& line : growth_lines) text.line(line.c_str());
  return true;
}

}  // namespace kimberlite::bench
