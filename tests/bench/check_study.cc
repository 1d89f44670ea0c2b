// Measures the public check over HTTP, for ordinary certificates and for re-exports with many ancestors.
//
// Signed events create the re-exports and everything that a check reads besides its certificate. The ordinary
// certificates are copies that are written directly into the stored state, which takes seconds. They are missing from
// the log, the state map and the query tables, none of which these checks read.
#include <absl/strings/str_cat.h>
#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/options.h>

#include <algorithm>
#include <boost/json.hpp>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <string>
#include <vector>

#include "cli/home/signing.h"
#include "cli/http/http_client.h"
#include "cli/nodes/http_get.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/crypto/digest.h"
#include "proto/messages/envelope.h"
#include "proto/rules_features.h"
#include "storage/internal/database.h"
#include "tests/bench/require.h"
#include "tests/bench/statistics.h"
#include "tests/bench/studies.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/world/events.h"
#include "tests/world/genesis.h"

namespace kimberlite::bench {
namespace {

constexpr double kCheckRatioMax = 2;
constexpr std::size_t kHubSources = 10;
constexpr std::size_t kClosedMotions = 100;
constexpr std::size_t kComparedParcels = 5;
constexpr std::size_t kCheckEnvelopeEvents = 10;  ///< This many stay within an envelope's work limit.
/// The serial number of the first ordinary certificate, which is above those of all signed ones.
constexpr std::uint64_t kFirstCopy = 1'000'000;

using CheckedNumbers = std::vector<std::string>;

struct CheckCase {
  const char* label;
  CheckedNumbers numbers;  ///< The requests cycle through these certificates.
};

/// Signs the ledger's events. BW mines, and EC and IN re-export to each other. All methods throw on a refusal.
class CheckedTrade {
 public:
  explicit CheckedTrade(cluster::DaemonNetwork& network) : network_(network) {}

  /// Ships production certificates, each with its own export note, production note and licence.
  CheckedNumbers ship_from_mines(std::size_t count) {
    CheckedNumbers numbers;
    std::vector<v1::Event> events;
    while (numbers.size() < count) {
      const std::string& number = numbers.emplace_back(test::certificate_number("BW", ++serial_));
      const std::string licence = absl::StrCat("BW-L-", serial_);
      const std::string note = absl::StrCat("BW-P-", serial_);
      const boost::json::object draw{{"note", note}, {"carats", "10000.00"}};
      events.insert(
          events.end(),
          {test::with(R"({"action":"licence.grant","kind":"mine","holder":"BW-MINE","area":"BW-NORTH"})",
                      {{"id", licence}, {"until_day", today_ + test::kValidityDays}}),
           test::with(R"({"action":"production.note","carats":"10000.00"})",
                      {{"id", note}, {"licence", licence}, {"mined_day", today_}}),
           test::event_of(test::production(today_, number, "EC")),
           test::with(R"({"action":"export.note"})", {{"number", number}, {"sources", boost::json::array(1, draw)}}),
           test::ship(number)});
    }
    submit_as_office("BW", events);
    return numbers;
  }

  /// Ships levels of certificates, and returns the last level. `widths` has their sizes, starting at the mines.
  /// REQUIRES: no level is wider than the one before it.
  CheckedNumbers ship_through_hubs(const std::vector<std::size_t>& widths) {
    CheckedNumbers numbers = ship_from_mines(widths.front());
    for (std::size_t level = 1; level < widths.size(); ++level)
      numbers =
          level % 2 == 1 ? reexport(numbers, "EC", "IN", widths[level]) : reexport(numbers, "IN", "EC", widths[level]);
    return numbers;
  }

  /// Proposes suspensions of BW, and withdraws each motion.
  void add_closed_motions() {
    std::vector<v1::Event> events;
    for (std::size_t index = 0; index < kClosedMotions; ++index) {
      const std::string id = absl::StrCat("MO-", index);
      const v1::Event measure = test::impose(absl::StrCat("M-", index), "BW", v1::MEASURE_KIND_SUSPENSION, "PLENARY");
      v1::MotionOpen motion;
      motion.set_id(id);
      motion.set_closes_ms(test::kGenesisTime.value + test::kValidityDays * kDayMs);
      motion.set_event(test::with(measure, {{"motion", id}}).SerializeAsString());
      events.push_back(test::AnyEvent(motion).event);
      events.push_back(test::with(R"({"action":"motion.close","result":"withdrawn"})", {{"id", id}}));
    }
    submit_as_root("EC", events);
  }

  /// Ships parcels whose declared origin an expert supports.
  CheckedNumbers ship_compared_parcels() {
    const auto with_sample = [](const test::AnyEvent& event) {
      const auto classes = boost::json::parse(R"([{"name":"small","stones":20},{"name":"large","stones":10}])");
      return test::with(event, {{"sieve_set", "A"}, {"treatment", "none"}, {"classes", classes}});
    };
    submit_as_root("BW", {with_sample(R"({"action":"footprint.publish","id":"BW-F-1","territory":"BW","area":"North",
                                          "method":"sieved","sampled_date":"2006-12-01"})")});
    std::vector<v1::Event> events{test::appoint("WGDE", "EC"),
                                  test::AnyEvent(R"({"action":"footprint.approve","id":"BW-F-1"})").event};
    const v1::Event comparison =
        with_sample(R"({"action":"footprint.compare","footprint":"BW-F-1","verdict":"consistent","text":"Typical"})");
    CheckedNumbers numbers = ship_from_mines(kComparedParcels);
    for (const std::string& number : numbers) events.push_back(test::with(comparison, {{"number", number}}));
    submit_as_root("EC", events);
    return numbers;
  }

 private:
  CheckedNumbers reexport(const CheckedNumbers& imports, const std::string& hub, const std::string& importer,
                          std::size_t count) {
    std::vector<v1::Event> events;
    for (const std::string& number : imports) events.push_back(test::confirm(number, hub));
    CheckedNumbers numbers;
    while (numbers.size() < count) {
      std::vector<test::Draw> draws;
      while (draws.size() < kHubSources)
        draws.push_back({imports[(numbers.size() * kHubSources + draws.size()) % imports.size()],
                         test::kWeight / static_cast<std::int64_t>(kHubSources)});
      const std::string& number = numbers.emplace_back(test::certificate_number(hub, ++serial_));
      events.push_back(test::event_of(test::reexport(today_, number, importer, draws, "BW")));
      events.push_back(test::ship(number));
    }
    submit_as_office(hub, events);
    return numbers;
  }

  void submit_as_office(const std::string& code, const std::vector<v1::Event>& events) {
    submit(value_or_throw(network_.wallet().office(code, test::default_office(code))), events);
  }

  void submit_as_root(const std::string& code, const std::vector<v1::Event>& events) {
    submit(value_or_throw(network_.wallet().root(code)), events);
  }

  void submit(const cli::Signer& signer, const std::vector<v1::Event>& events) {
    for (std::size_t next = 0; next < events.size();) {
      v1::Envelope envelope;
      envelope.set_chain_id(std::string(network_.genesis().chain_id.view()));
      envelope.set_participant(signer.party);
      envelope.set_not_after_ms(test::kGenesisTime.value + cli::kNotAfterMs);
      envelope.set_nonce(cli::random_nonce());
      for (const std::size_t end = std::min(next + kCheckEnvelopeEvents, events.size()); next < end; ++next)
        *envelope.add_events() = events[next];
      const auto response =
          value_or_throw(network_.client("BW").submit(sign_envelope(envelope, *signer.key), cluster::kWaitTimeoutMs));
      require(response.outcome() == v1::OUTCOME_FINAL, "an envelope is not final: " + response.refusal().message());
    }
  }

  cluster::DaemonNetwork& network_;
  const std::int32_t today_ = day_of(test::kGenesisTime);
  std::uint64_t serial_ = 0;
};

std::vector<CheckCase> sign_check_cases(cluster::DaemonNetwork& network, const CheckStudy& study) {
  CheckedNumbers copies;
  while (copies.size() < study.requests)
    copies.push_back(test::certificate_number("BW", kFirstCopy + copies.size() * study.certificates / study.requests));
  CheckedTrade trade(network);
  trade.add_closed_motions();
  return {{"ordinary certificates", copies},
          {"with an export note", trade.ship_from_mines(kHubSources)},
          {"with an export note and a comparison", trade.ship_compared_parcels()},
          {"hub, one level (10 ancestors)", trade.ship_through_hubs({10, 1})},
          {"hub, five levels of ten (50 ancestors)", trade.ship_through_hubs({10, 10, 10, 10, 10, 1})},
          {"hub, tree of two levels (110 ancestors)", trade.ship_through_hubs({100, 10, 1})},
          {"hub, tree of five levels (3,110 ancestors)", trade.ship_through_hubs({1'000, 1'000, 1'000, 100, 10, 1})}};
}

/// Adds copies of the first certificate to a stopped node's state. Each has its own salt and envelope ids, so that the
/// copies compress no better than real records.
void write_certificate_copies(const std::filesystem::path& store, std::size_t count) {
  using storage::Family;
  const auto database = value_or_throw(storage::Database::open(store, *rocksdb::Env::Default(), false));
  const auto first =
      value_or_throw(database->get({}, Family::kState, ledger::key_of<v1::CertificateRecord>(test::kNumber)));
  v1::CertificateRecord copy;
  require(first && copy.ParseFromString(*first), "the store lacks the first certificate");
  rocksdb::WriteOptions without_log;
  without_log.disableWAL = true;
  for (std::size_t index = 0; index < count; ++index) {
    copy.set_number(test::certificate_number("BW", kFirstCopy + index));
    copy.set_salt(std::string(sha256(copy.number()).view().substr(0, copy.salt().size())));
    for (v1::HistoryLine& line : *copy.mutable_history())
      line.set_envelope_id(std::string(sha256(copy.number(), line.event()).view()));
    const std::string key = ledger::key_of<v1::CertificateRecord>(copy.number());
    require(database->rocks().Put(without_log, database->family(Family::kState), key, copy.SerializeAsString()).ok(),
            "a copy could not be written");
  }
  // Otherwise the node would compact the store during the measurement.
  require(database->rocks().CompactRange({}, database->family(Family::kState), nullptr, nullptr).ok(),
          "the store could not be compacted");
}

void start_with_current_tables(cluster::DaemonNetwork& network, const cli::NodeAddress& node) {
  network.start(node.name);
  const auto is_current = [&] {
    cli::HttpGet http(node.http, cluster::kWaitTimeoutMs);
    http.wait_for_tables();
    return http.get("/readyz") && http.get("/v1/participants?limit=1") && http.stale_reason().empty();
  };
  require(cluster::wait_until(cluster::kWaitTimeoutMs, is_current), "a node did not become ready");
}

/// Sends checks to one node over one connection.
class CheckTimer {
 public:
  explicit CheckTimer(const cli::NodeAddress& node) : http_(node.http, "", cluster::kWaitTimeoutMs) {}

  /// Returns the response time. The node lets this machine read everything, like anybody on a public network. Each
  /// visitor arrives through a local web proxy from an address of its own. Throws unless the certificate is valid.
  double check_ms(const std::string& number, bool is_visitor) {
    cli::HttpRequest request{.target = "/v1/check?number=" + number};
    if (is_visitor) {
      ++visitors_;
      request.headers.emplace_back("X-Forwarded-For", absl::StrCat("198.18.", visitors_ / 256, ".", visitors_ % 256));
    }
    const auto start = std::chrono::steady_clock::now();
    const cli::HttpResponse response = http_.send(request);
    const double milliseconds = 1'000 * seconds_since(start);
    require(response.body.contains(is_visitor ? R"("headline":"genuine")" : R"("headline":"valid")"),
            "unexpected check of " + number + ": " + response.body);
    has_reached_limit_ = response.body.contains("search_limit");
    return milliseconds;
  }

  /// Returns true if the last check did not examine all mines.
  [[nodiscard]] bool has_reached_limit() const { return has_reached_limit_; }

 private:
  cli::HttpClient http_;
  std::uint16_t visitors_ = 0;
  bool has_reached_limit_ = false;
};

/// Prints one row, and returns false if it misses the target.
bool report_check_case(const CheckCase& each, bool is_visitor, std::size_t requests, std::deque<CheckTimer>& nodes,
                       ReportText& text) {
  std::vector<std::vector<double>> times(nodes.size());
  for (std::size_t request = 0; request < requests; ++request)
    for (std::size_t turn = 0; turn < nodes.size(); ++turn) {
      const std::size_t node = (request + turn) % nodes.size();
      times[node].push_back(nodes[node].check_ms(each.numbers[request % each.numbers.size()], is_visitor));
    }
  const double ratio = median(times.front()) / median(times.back());
  const std::string baseline = nodes.size() > 1 ? ReportText::format("%.3f | %.2f", median(times.back()), ratio) : "|";
  text.line("| %s | %s | %s | %.3f | %s |", each.label, is_visitor ? "visitor" : "full access",
            nodes.front().has_reached_limit() ? "reached" : "", median(times.front()), baseline.c_str());
  return ratio <= kCheckRatioMax;
}

}  // namespace

bool study_check(const CheckStudy& study, const std::vector<Daemon>& daemons, ReportText& text) {
  // The baseline writes the ledger, because every release opens the data of earlier ones.
  cluster::DaemonNetwork network({.nodes = 3,
                                  .voters = 1,
                                  .clock = "replay",
                                  .begin = test::kGenesisTime,
                                  .members_only = true,
                                  .rules = daemons.size() > 1 ? kLastRulesOfBaseline : kNewestRulesVersion,
                                  .daemon = daemons.back().path});
  std::vector<cli::NodeAddress> nodes{network.address("BW")};
  start_with_current_tables(network, nodes.front());
  const std::vector<CheckCase> cases = sign_check_cases(network, study);
  network.signal("BW", SIGTERM);
  if (daemons.size() > 1) nodes.push_back(network.copy_node("BW"));
  network.upgrade("BW");
  std::deque<CheckTimer> timers;
  for (const cli::NodeAddress& node : nodes) {
    // A node that upgraded its tables later would read all the copies.
    start_with_current_tables(network, node);
    network.signal(node.name, SIGTERM);
    write_certificate_copies(network.node_folder(node.name) / "data" / "store", study.certificates);
    start_with_current_tables(network, node);
    timers.emplace_back(node);
  }
  text.line("\nThe state has %zu ordinary certificates and %zu closed motions. Each re-export has %zu sources.",
            study.certificates, kClosedMotions, kHubSources);
  text.line("Each time is the median of %zu requests. The daemons take turns, and the target is a ratio of %.0f.\n",
            study.requests, kCheckRatioMax);
  text.line("| certificate | reader | search limit | this build (ms) | baseline (ms) | ratio |");
  text.line("|---|---|---|---:|---:|---:|");
  bool is_fast = true;
  for (const bool is_visitor : {false, true})
    for (const CheckCase& each : cases)
      is_fast = report_check_case(each, is_visitor, study.requests, timers, text) && is_fast;
  return is_fast;
}

}  // namespace kimberlite::bench
