// kimberlite-bench: benchmarks local networks of real nodes, and prints each result next to its ratio to the machine's
// limits, measured in the same run. It asserts nothing about performance. All nodes share this machine's cores and
// disk. deploy/manual/reference/performance.md has the recorded figures and their limitations.
#include <absl/synchronization/mutex.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include "tests/bench/soak_checker.h"
#include "tests/bench/studies.h"

namespace kimberlite::bench {

void print_limits(const MachineLimits& limits, ReportText& text) {
  text.line("This machine, %u cores", std::thread::hardware_concurrency());
  text.line("  Ed25519 verifications       %.0f per second on all cores", limits.verifications_per_second);
  text.line("  synced RocksDB write        %.3f ms (%.0f per second)", limits.synced_write_ms,
            1000 / limits.synced_write_ms);
  text.line("  TLS round trip on loopback  %.3f ms", limits.tls_round_trip_ms);
}

namespace {

constexpr const char* kTitle =
    "# Benchmark results\n\n"
    "Each section is the output of the command in its heading. All nodes and clients share one machine.\n"
    "Each section starts with that machine's limits, measured in the same run.\n";

/// Measures the machine's limits in the temporary folder, which is on the disk that the nodes use.
MachineLimits limits_now() {
  const auto folder = std::filesystem::temp_directory_path() / ("kimberlite-limits-" + std::to_string(getpid()));
  const auto limits = measure_limits(folder);
  std::filesystem::remove_all(folder);
  return limits;
}

struct Options {
  std::string study = "network";
  std::string out;
  std::string baseline;
  std::string client;
  WorldwideStudy worldwide;
  BulkImportStudy bulk_import;
  HistoryStudy history;
  SustainedStudy sustained;
  CheckStudy check;
  NetworkStudy network;
  SizesStudy sizes;
  RecoveryStudy recovery;
  LossStudy loss;
  DocumentsStudy documents;
  SoakStudy soak;
  RulesStudy rules;
  VersionsStudy versions;
  TablesStudy tables;
  TraceStudy trace;
  FlowsStudy flows;
  GrowthStudy growth;
  AllocationStudy allocation;
  YearsStudy years;
  ImportStudy imports;
};

void add_baseline_option(CLI::App& study, Options& options) {
  study.add_option("--baseline", options.baseline, "Also measure this kimberlited program, such as an earlier release")
      ->check(CLI::ExistingFile);
}

void add_client_option(CLI::App& study, Options& options) {
  study.add_option("--client", options.client, "Run this kimberlite program instead of this build's")
      ->check(CLI::ExistingFile);
}

CLI::App* add_worldwide_study(CLI::App& app, Options& options) {
  auto* worldwide =
      app.add_subcommand("worldwide", "Measure single events on distant validators, some of them offline");
  worldwide->add_option("--nodes", options.worldwide.sizes, "Network sizes (comma-separated)")
      ->delimiter(',')
      ->check(CLI::Range(4, 85))
      ->capture_default_str();
  worldwide->add_option("--events", options.worldwide.events, "Number of events in each situation")
      ->check(CLI::Range(1, 1'000))
      ->capture_default_str();
  worldwide->add_option("--pause", options.worldwide.pause_seconds, "Seconds between events")
      ->check(CLI::Range(0.0, 600.0))
      ->capture_default_str();
  add_baseline_option(*worldwide, options);
  return worldwide;
}

CLI::App* add_bulk_import_study(CLI::App& app, Options& options) {
  BulkImportStudy& study = options.bulk_import;
  auto* bulk = app.add_subcommand("bulk-import", "Measure a large import on validators with slow, distant links");
  bulk->add_option("--nodes", study.nodes, "Number of validators")->check(CLI::Range(4, 85))->capture_default_str();
  bulk->add_option("--rows", study.rows, "Number of certificates")
      ->check(CLI::Range(1, 100'000))
      ->capture_default_str();
  bulk->add_option("--kilobits-per-second", study.kilobits_per_second, "Each node's bandwidth in each direction")
      ->check(CLI::Range(10, 1'000'000))
      ->capture_default_str();
  bulk->add_option("--round-trip", study.round_trip_ms, "Round trip between two nodes, in milliseconds")
      ->check(CLI::Range(0, 2'000))
      ->capture_default_str();
  add_baseline_option(*bulk, options);
  add_client_option(*bulk, options);
  return bulk;
}

CLI::App* add_history_study(CLI::App& app, Options& options) {
  auto* history = app.add_subcommand("history", "Measure disk space, audits and catching up, with one block per event");
  history->add_option("--blocks", options.history.blocks, "Ledger sizes (comma-separated)")
      ->delimiter(',')
      ->check(CLI::Range(10, 3'000'000))
      ->capture_default_str();
  add_baseline_option(*history, options);
  add_client_option(*history, options);
  return history;
}

CLI::App* add_sustained_study(CLI::App& app, Options& options) {
  auto* sustained = app.add_subcommand("sustained", "Measure the rate and memory of four nodes with current tables");
  sustained->add_option("--events", options.sustained.events, "Number of events in each run")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  sustained->add_option("--window", options.sustained.window, "Number of events by which the tables may lag")
      ->check(CLI::Range(1, 100'000))
      ->capture_default_str();
  sustained->add_option("--rounds", options.sustained.rounds, "Number of runs of each daemon")
      ->check(CLI::Range(1, 100))
      ->capture_default_str();
  add_baseline_option(*sustained, options);
  return sustained;
}

CLI::App* add_check_study(CLI::App& app, Options& options) {
  auto* check = app.add_subcommand("check", "Measure the public check, also of re-exports with many ancestors");
  check->add_option("--certificates", options.check.certificates, "Number of ordinary certificates")
      ->check(CLI::Range(1, 9'000'000))
      ->capture_default_str();
  check->add_option("--requests", options.check.requests, "Number of checks for each row and daemon")
      ->check(CLI::Range(1, 1'000))
      ->capture_default_str();
  add_baseline_option(*check, options);
  return check;
}

CLI::App* add_versions_study(CLI::App& app, VersionsStudy& study) {
  auto* versions = app.add_subcommand(
      "versions", "Compare the CPU time per event of the two newest rules versions, and of confidential values");
  versions->add_option("--certificates", study.certificates, "Number of certificates in each round")
      ->check(CLI::Range(1, 100'000))
      ->capture_default_str();
  versions->add_option("--rounds", study.rounds, "Number of rounds, of which the fastest counts")
      ->check(CLI::Range(1, 100))
      ->capture_default_str();
  return versions;
}

CLI::App* add_allocation_study(CLI::App& app, AllocationStudy& study) {
  auto* allocation = app.add_subcommand("allocation", "Measure the allocation of a re-export from a large stock");
  allocation->add_option("--lots", study.lots, "Number of open lots")
      ->check(CLI::Range(5'000, 1'000'000))
      ->capture_default_str();
  return allocation;
}

CLI::App* add_trace_study(CLI::App& app, TraceStudy& study) {
  auto* trace = app.add_subcommand("trace", "Measure `trace` with shares for a certificate with 1,000 ancestors");
  trace->add_option("--certificates", study.certificates, "Number of certificates on the large ledger")
      ->check(CLI::Range(static_cast<int>(kTraceLedgerMin), 9'000'000))
      ->capture_default_str();
  return trace;
}

CLI::App* add_flows_study(CLI::App& app, FlowsStudy& study) {
  auto* flows = app.add_subcommand("flows", "Measure flows by origin and holdings, and blocks while they are queried");
  flows->add_option("--certificates", study.certificates, "Number of certificates")
      ->check(CLI::Range(1'000, 9'000'000))
      ->capture_default_str();
  return flows;
}

CLI::App* add_growth_study(CLI::App& app, GrowthStudy& study) {
  auto* growth = app.add_subcommand("growth", "Measure how daily queries and anomalies slow down as the ledger grows");
  growth->add_option("--certificates", study.certificates, "Numbers of certificates (comma-separated)")
      ->delimiter(',')
      ->check(CLI::Range(1'000, 9'000'000))
      ->capture_default_str();
  growth->add_option("--folder", study.folder, "Keep the generated tables here, and reuse those that exist")
      ->check(CLI::ExistingDirectory);
  return growth;
}

CLI::App* add_documents_study(CLI::App& app, DocumentsStudy& study) {
  auto* documents = app.add_subcommand("documents", "Measure latency while the nodes replicate a large document");
  documents->add_option("--rate", study.rate, "Envelopes per second")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  documents->add_option("--seconds", study.seconds, "Duration of each measurement")
      ->check(CLI::Range(1.0, 600.0))
      ->capture_default_str();
  documents->add_option("--rounds", study.rounds, "Number of documents; the default quota allows five")
      ->check(CLI::Range(1, 5))
      ->capture_default_str();
  documents->add_option("--kilobytes-per-second", study.kilobytes_per_second, "The nodes' limit for replication")
      ->capture_default_str();
  return documents;
}

void add_options(CLI::App& app, Options& options) {
  app.require_subcommand(0, 1);
  app.add_option("--out", options.out, "Also append the report to this file");
  app.add_option("--nodes", options.network.nodes, "Number of nodes")->check(CLI::Range(1, 16))->capture_default_str();
  app.add_option("--clients", options.network.clients, "Number of client connections")
      ->check(CLI::Range(1, 256))
      ->capture_default_str();
  app.add_option("--events", options.network.events, "Events per envelope")
      ->check(CLI::Range(1, 256))
      ->capture_default_str();
  app.add_option("--seconds", options.network.seconds, "Duration of each load step")
      ->check(CLI::Range(1.0, 600.0))
      ->capture_default_str();
  app.add_option("--rate", options.network.rate,
                 "Run one step at this many envelopes per second instead of searching for the maximum")
      ->check(CLI::PositiveNumber);

  auto* sizes =
      app.add_subcommand("sizes", "Compare networks of several sizes, with all nodes online and with one offline");
  sizes->add_option("--nodes", options.sizes.sizes, "Network sizes (comma-separated)")
      ->delimiter(',')
      ->check(CLI::Range(4, 16))
      ->capture_default_str();
  sizes->add_option("--seconds", options.sizes.seconds, "Duration of each load step")
      ->check(CLI::Range(1.0, 600.0))
      ->capture_default_str();
  auto* recovery = app.add_subcommand("recovery", "Measure how fast a node catches up after missing many events");
  recovery->add_option("--behind", options.recovery.behind, "Number of events that the node misses")
      ->check(CLI::Range(1, 8'000'000))
      ->capture_default_str();
  recovery->add_option("--events", options.recovery.events, "Events per envelope")
      ->check(CLI::Range(1, 256))
      ->capture_default_str();
  recovery->add_option("--rate", options.recovery.rate, "Envelopes per second while the node is offline")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  recovery->add_flag("--by-snapshot", options.recovery.by_snapshot,
                     "Start a new node from a state snapshot instead of replaying the log");
  auto* loss = app.add_subcommand("loss", "Measure latency when a node is killed or paused under load");
  loss->add_option("--rate", options.loss.rate, "Envelopes per second")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  loss->add_option("--seconds", options.loss.seconds, "Duration of the load after the node fails")
      ->check(CLI::Range(1.0, 600.0))
      ->capture_default_str();
  auto* soak = app.add_subcommand("soak", "Measure memory, file descriptors and disk use under sustained load");
  soak->add_option("--minutes", options.soak.minutes, "Duration of the run")
      ->check(CLI::Range(static_cast<int>(kSoakRowsMin), 14 * 24 * 60))
      ->capture_default_str();
  soak->add_option("--events", options.soak.events, "Events per envelope")
      ->check(CLI::Range(1, 256))
      ->capture_default_str();
  soak->add_option("--rate", options.soak.rate, "Envelopes per second")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  auto* rules = app.add_subcommand("rules", "Measure only the ledger rules, for ledgers of several sizes");
  rules->add_option("--certificates", options.rules.certificates, "Numbers of certificates (comma-separated)")
      ->delimiter(',')
      ->check(CLI::Range(1, 9'000'000))
      ->capture_default_str();
  auto* versions = add_versions_study(app, options.versions);
  auto* tables = app.add_subcommand("tables", "Measure table queries, for ledgers of several sizes");
  tables->add_option("--certificates", options.tables.certificates, "Numbers of certificates (comma-separated)")
      ->delimiter(',')
      ->check(CLI::Range(1'000, 9'000'000))
      ->capture_default_str();
  auto* trace = add_trace_study(app, options.trace);
  auto* years = app.add_subcommand("years", "Measure queries and full downloads on a node with years of history");
  years->add_option("--certificates", options.years.certificates, "Number of certificates")
      ->check(CLI::Range(3'650, 9'000'000))
      ->capture_default_str();
  auto* imports = app.add_subcommand("import", "Measure the time and memory for checking a large register");
  imports->add_option("--rows", options.imports.rows, "Number of certificates")
      ->check(CLI::Range(1, 500'000))
      ->capture_default_str();
  imports
      ->add_option("--baseline", options.imports.baseline_client,
                   "Instead, compare a whole import with this kimberlite program's")
      ->check(CLI::ExistingFile);
  for (auto* study :
       {add_worldwide_study(app, options), add_bulk_import_study(app, options), add_history_study(app, options),
        add_sustained_study(app, options), sizes, recovery, loss, add_documents_study(app, options.documents), soak,
        rules, versions, tables, trace, add_flows_study(app, options.flows), add_growth_study(app, options.growth),
        add_allocation_study(app, options.allocation), add_check_study(app, options), years, imports})
    study->callback([&options, study] { options.study = study->get_name(); });
}

bool run(const Options& options, ReportText& text) {
  const auto limits = limits_now();
  print_limits(limits, text);
  std::vector<Daemon> daemons{{"this build", ""}};
  if (!options.baseline.empty()) daemons.push_back({"baseline", options.baseline});
  if (options.study == "worldwide") return study_worldwide(options.worldwide, daemons, text);
  if (options.study == "bulk-import") return study_bulk_import(options.bulk_import, daemons, options.client, text);
  if (options.study == "history") return study_history(options.history, daemons, options.client, text);
  if (options.study == "sustained") return study_sustained(options.sustained, daemons, text);
  if (options.study == "check") return study_check(options.check, daemons, text);
  if (options.study == "sizes") {
    text.line("\nceiling: verifications per second / nodes; unit: a synced write and a TLS round trip\n");
    return study_sizes(options.sizes, limits, text);
  }
  if (options.study == "recovery") {
    text.line(
        "\n| events behind | per envelope | blocks | written in s | reads after s | caught up after s | votes after s "
        "| "
        "events/s | envelopes/s | verifications/s | ratio |");
    text.line("|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|");
    return study_recovery(options.recovery, text);
  }
  if (options.study == "loss") return study_losses(options.loss, text);
  if (options.study == "documents") return study_documents(options.documents, text);
  if (options.study == "rules") return study_rules(options.rules, text);
  if (options.study == "versions") return study_versions(options.versions, text);
  if (options.study == "tables") return study_tables(options.tables, text);
  if (options.study == "trace") return study_trace(options.trace, text);
  if (options.study == "flows") return study_flows(options.flows, text);
  if (options.study == "growth") return study_growth(options.growth, text);
  if (options.study == "allocation") return study_allocation(options.allocation, text);
  if (options.study == "years") return study_years(options.years, text);
  if (!options.imports.baseline_client.empty()) return compare_imports(options.imports, text);
  if (options.study == "import") return study_import(options.imports, limits, text);
  if (options.study == "soak") return study_soak(options.soak, text);
  return study_network(options.network, limits, text);
}

/// Returns this run's command line, without the program's path.
std::string command(int argc, char** argv) {
  std::string text = "kimberlite-bench";
  for (int i = 1; i < argc; ++i) text += std::string(" ") + argv[i];
  return text;
}

/// Appends a run to a Markdown results file, creating the file if necessary.
void append_results(const std::string& path, const std::string& command, const std::string& text) {
  const bool begun = std::filesystem::exists(path);
  std::ofstream file(path, std::ios::app);
  if (!begun) file << kTitle;
  file << "\n## `" << command << "`\n\n";
  // Indent lines outside tables as a code block, to preserve their alignment.
  std::istringstream lines(text);
  bool table = true;
  for (std::string line; std::getline(lines, line);) {
    const bool now = line.starts_with('|');
    if (now && !table) file << "\n";
    file << (now || line.empty() ? "" : "    ") << line << "\n";
    table = now;
  }
  if (!file.flush()) throw std::runtime_error("cannot write " + path);
}

int main_with(int argc, char** argv) {
  CLI::App app{"Benchmarks local networks of real nodes and prints the machine's limits beside the figures."};
  Options options;
  add_options(app, options);
  CLI11_PARSE(app, argc, argv);
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);  // Matches the nodes' setting.
  try {
    ReportText text;
    const bool good = run(options, text);
    if (!options.out.empty()) append_results(options.out, command(argc, argv), text.all());
    return good ? EXIT_SUCCESS : EXIT_FAILURE;
  } catch (const std::exception& error) {
    std::fprintf(stderr, "kimberlite-bench: %s\n", error.what());
    return EXIT_FAILURE;
  }
}

}  // namespace
}  // namespace kimberlite::bench

int main(int argc, char** argv) {
  return kimberlite::bench::main_with(argc, argv);
}
