// The benchmark's studies. Each sets up its own network or data, prints results as it goes, and asserts nothing about
// performance. A study returns false if its network did not become ready, the nodes ended with different logs, or they
// leaked resources (soak_checker.h).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tests/bench/machine_limits.h"
#include "tests/bench/report_text.h"

namespace kimberlite::bench {

/// The newest rules version of release 0.5.0, under which a study compares this build with it.
inline constexpr std::uint32_t kLastRulesOfBaseline = 5;

/// A daemon that a study measures. A study takes this build's daemon first, and optionally a baseline.
struct Daemon {
  const char* name;  ///< The name in the report.
  std::string path;  ///< Empty means this build's kimberlited.
};

struct WorldwideStudy {
  std::vector<std::size_t> sizes{46, 60};  ///< Numbers of validators.
  std::size_t events = 16;                 ///< Number of events in each situation.
  double pause_seconds = 1.5;              ///< Time between an event's finality and the next submission.
};
/// Measures single events on distant validators: with all online, with a third silent or killed, and after a restart.
bool study_worldwide(const WorldwideStudy& study, const std::vector<Daemon>& daemons, ReportText& text);

struct BulkImportStudy {
  std::size_t nodes = 10;
  std::size_t rows = 1'500;
  /// Each node's bandwidth. For each peer, the default gives what 1 Mbit/s gives in a network of 46.
  std::int64_t kilobits_per_second = 200;
  std::int64_t round_trip_ms = 200;
};
/// Measures `kimberlite import` on validators with slow links, and the other offices' single events meanwhile.
/// `client` is the path of the program, and empty means this build's. Also returns false if the import fails.
bool study_bulk_import(const BulkImportStudy& study, const std::vector<Daemon>& daemons, const std::string& client,
                       ReportText& text);

struct HistoryStudy {
  std::vector<std::size_t> blocks{2'000, 20'000};  ///< Ledger sizes to measure.
};
/// Builds ledgers with one block for each event. Measures their size, and the time to audit, mirror, back up and join
/// them, on loopback and over distant links. `client` is as above.
bool study_history(const HistoryStudy& study, const std::vector<Daemon>& daemons, const std::string& client,
                   ReportText& text);

struct SustainedStudy {
  std::size_t events = 115'000;  ///< Number of events in each run, each in its own envelope.
  std::size_t window = 4'000;    ///< Maximum number of submitted events that some node's query tables lack.
  std::size_t rounds = 3;        ///< Number of runs of each daemon. The daemons take turns.
};
/// Measures the rate that four nodes sustain while their query tables stay current, and their memory afterwards.
bool study_sustained(const SustainedStudy& study, const std::vector<Daemon>& daemons, ReportText& text);

struct CheckStudy {
  std::size_t certificates = 1'000'000;  ///< Number of ordinary certificates.
  std::size_t requests = 500;            ///< Number of checks for each case, reader and daemon.
};
/// Measures the public check of ordinary certificates, and of re-exports with many ancestors. Returns false if a case
/// takes more than twice as long as with the baseline, and throws if a verdict is wrong.
bool study_check(const CheckStudy& study, const std::vector<Daemon>& daemons, ReportText& text);

struct NetworkStudy {
  std::size_t nodes = 4;
  std::size_t clients = 8;
  std::size_t events = 1;  ///< Events per envelope.
  double seconds = 5;      ///< Duration of a load step.
  double rate = 0;         ///< Run one step at this many envelopes per second. 0 searches for the maximum.
};
/// Measures one network: first one event at a time, then idle, then under increasing load.
bool study_network(const NetworkStudy& study, const MachineLimits& limits, ReportText& text);

struct SizesStudy {
  std::vector<std::size_t> sizes{4, 7, 10, 16};
  double seconds = 5;
};
/// Measures latency, throughput and the cost of a view at several network sizes, each with and without a dead leader.
bool study_sizes(const SizesStudy& study, const MachineLimits& limits, ReportText& text);

struct RecoveryStudy {
  std::size_t behind = 20'000;  ///< Number of events that the node misses.
  std::size_t events = 1;       ///< Events per envelope.
  double rate = 500;            ///< Envelopes per second while the node is offline.
  bool by_snapshot = false;     ///< The node has never run, and joins from a state snapshot.
};
/// Measures how fast one of four nodes catches up on `behind` events, and how fast it restarts afterwards. The reported
/// ratio uses the mean of the signature verification rates measured just before and just after.
bool study_recovery(const RecoveryStudy& study, ReportText& text);

struct LossStudy {
  double rate = 800;    ///< Envelopes per second.
  double seconds = 10;  ///< Duration of the load after the node is lost.
};
/// Measures client latency under steady load when one of four nodes is killed, and again when one is stopped cleanly.
bool study_losses(const LossStudy& study, ReportText& text);

struct DocumentsStudy {
  double rate = 200;    ///< Envelopes per second.
  double seconds = 10;  ///< Duration of each measurement.
  std::size_t rounds = 5;
  std::size_t kilobytes_per_second = 256;  ///< The nodes' setting documents.kilobytes_per_second.
};
/// Measures client latency under steady load, alternately without and during the replication of a 32 MiB document.
bool study_documents(const DocumentsStudy& study, ReportText& text);

struct SoakStudy {
  std::size_t minutes = 60;
  std::size_t events = 1;  ///< Events per envelope.
  double rate = 100;       ///< Envelopes per second.
};
/// Tracks the memory, file descriptors and disk usage of four nodes under steady load.
bool study_soak(const SoakStudy& study, ReportText& text);

struct RulesStudy {
  std::vector<std::size_t> certificates{10'000, 1'000'000};  ///< Initial ledger sizes to measure.
};
/// Measures the ledger rules on an in-memory state, without signatures, network or disk.
bool study_rules(const RulesStudy& study, ReportText& text);

struct VersionsStudy {
  std::size_t certificates = 20'000;  ///< Number of certificates in each round.
  std::size_t rounds = 7;             ///< Each version's fastest round counts.
};
/// Compares the CPU time per event of the two newest rules versions, on an in-memory state.
bool study_versions(const VersionsStudy& study, ReportText& text);

struct TablesStudy {
  std::vector<std::size_t> certificates{100'000, 1'000'000};  ///< Database sizes to measure.
};
/// Measures query times on the SQL tables (node/tables/) at several sizes.
bool study_tables(const TablesStudy& study, ReportText& text);

/// The size of the small ledger with which study_trace() compares.
inline constexpr std::size_t kTraceLedgerMin = 10'000;
struct TraceStudy {
  std::size_t certificates = 1'000'000;  ///< Size of the large ledger. At least kTraceLedgerMin.
};
/// Measures `trace` with shares for a certificate with 1,000 ancestors. Returns false if the shares are incomplete.
bool study_trace(const TraceStudy& study, ReportText& text);

struct FlowsStudy {
  std::size_t certificates = 1'000'000;  ///< Certificates that 45 participants trade over ten years.
};
/// Measures the queries of flows by origin and of holdings, and the time until a block is final while they run. Throws
/// if a query fails, or if the flows do not add up to the shipped weight.
bool study_flows(const FlowsStudy& study, ReportText& text);

struct GrowthStudy {
  std::vector<std::size_t> certificates = {30'000, 300'000};  ///< Each size is compared with the first.
  std::string folder;  ///< If set, the generated tables are kept there, and later runs use them again.
};
/// Measures daily queries and each anomaly indicator. Returns false if a query fails or exceeds a node's time limit.
bool study_growth(const GrowthStudy& study, ReportText& text);

struct AllocationStudy {
  std::size_t lots = 100'000;  ///< Open lots of one participant.
};
/// Measures the allocation of a re-export's sources. Returns false if a case misses its target, and throws if its
/// result is wrong.
bool study_allocation(const AllocationStudy& study, ReportText& text);

struct YearsStudy {
  std::size_t certificates = 1'000'000;  ///< Certificates that 45 participants trade over ten years.
};
/// Measures the HTTP query times and full-table download speed of one node with ten years of history. The queries of
/// the explorer and the front page are timed without a key, as an observer and as a participant.
bool study_years(const YearsStudy& study, ReportText& text);

struct ImportStudy {
  std::size_t rows = 100'000;
  std::string baseline_client;  ///< The path of another build's `kimberlite`, or empty.
};
/// Imports a register of `rows` certificates with the baseline's client and with this build's, each on a new network.
/// Also returns false if an import fails.
bool compare_imports(const ImportStudy& study, ReportText& text);
/// Measures `kimberlite import --check` for a register of `rows` certificates, and for one with too many rows. Also
/// returns false if the first is not accepted or the second is not refused.
bool study_import(const ImportStudy& study, const MachineLimits& limits, ReportText& text);

/// Prints the machine's limits, to which the ratios in all studies refer.
void print_limits(const MachineLimits& limits, ReportText& text);

}  // namespace kimberlite::bench
