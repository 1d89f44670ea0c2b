// Builds a ledger with ten years of trade, and measures how its node serves it.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <signal.h>

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/home/access_key.h"
#include "cli/home/signing.h"
#include "cli/nodes/http_get.h"
#include "proto/base/civil_time.h"
#include "proto/messages/envelope.h"
#include "tests/bench/load.h"
#include "tests/bench/studies.h"
#include "tests/cluster/harness/process_stats.h"
#include "tests/world/events.h"

namespace kimberlite::bench {
namespace {

using Clock = std::chrono::steady_clock;

constexpr const char* kBegin = "2007-01-01T00:00:00Z";
constexpr int kRounds = 365;  ///< Each round is ten days, so this is ten years.
constexpr std::int64_t kRoundMs = 10 * kDayMs;
constexpr std::size_t kParticipants = 45;
constexpr std::size_t kParcelsTogether = 100;  ///< Certificates per consignment, signed in one envelope.
constexpr std::size_t kNeverReceived = 1'001;  ///< One in this many consignments is never received.
constexpr std::size_t kConsignmentsBeforeKill = 50;
constexpr std::size_t kReexportSources = 256;  ///< The most that a certificate can have.
constexpr double kAtOnce = 100'000;            ///< Envelopes per second; high enough to saturate the node.
constexpr std::int64_t kStartTimeoutMs = 60'000;
constexpr std::int64_t kTablesMs = 3'600'000;
constexpr std::int64_t kResponseTimeoutMs = 600'000;
constexpr int kQueryRepeats = 9;
constexpr std::size_t kMedian = kQueryRepeats / 2;
constexpr double kMebibytes = 1024 * 1024;

/// A batch of certificates from one exporter to one importer.
struct Consignment {
  std::string exporter;
  std::string importer;
  std::uint64_t first_number{};
};

/// Generates trade between all participants: each one issues and ships certificates, and confirms its arrivals.
class Trade {
 public:
  explicit Trade(cluster::DaemonNetwork& network) : network_(network), load_(network, {.clients = 2}) {
    for (const auto& participant : network.genesis().genesis->participants()) codes_.push_back(participant.code());
  }

  /// Advances the clock to `now`, sends new consignments and receives those that are due. Returns false if any envelope
  /// does not become final.
  bool run_round(TimeMs now, std::size_t consignments) {
    if (!advance_clock(now)) return false;
    std::vector<std::string> envelopes;
    for (std::size_t i = 0; i < consignments; ++i) send(now, envelopes);
    for (; !on_the_way_.empty() && on_the_way_.front().arrival <= now; on_the_way_.pop_front())
      receive(on_the_way_.front().consignment, now, envelopes);
    return load_.open_loop(envelopes, kAtOnce).final_count == envelopes.size();
  }

  /// Issues a re-export that draws one carat from each source. Fails with the refusal.
  Result<void> reexport(TimeMs now, const std::string& number, const std::string& importer,
                        const std::vector<std::string>& sources) {
    std::vector<test::Draw> draws;
    draws.reserve(sources.size());
    for (const std::string& source : sources) draws.push_back({source, 100});
    const v1::Event issue = test::event_of(test::reexport(day_of(now), number, importer, draws));
    TRY_ASSIGN(
        const auto response,
        network_.client(codes_.front()).submit(sign(office(number.substr(0, 2)), {issue}, now), kResponseTimeoutMs));
    if (response.outcome() == v1::OUTCOME_FINAL) return {};
    return fail(Reason::BAD_REQUEST, number, response.refusal().message());
  }

 private:
  struct OnTheWay {
    TimeMs arrival;
    Consignment consignment;
  };

  [[nodiscard]] std::string sign(const cli::Signer& signer, const std::vector<v1::Event>& events, TimeMs now) const {
    v1::Envelope envelope;
    envelope.set_chain_id(std::string(network_.genesis().chain_id.view()));
    envelope.set_participant(signer.party);
    envelope.set_not_after_ms(now.value + cli::kNotAfterMs);
    envelope.set_nonce(cli::random_nonce());
    for (const v1::Event& event : events) *envelope.add_events() = event;
    return sign_envelope(envelope, *signer.key);
  }

  bool advance_clock(TimeMs now) {
    v1::Event event;
    event.mutable_advance_clock()->set_to_ms(now.value);
    const TimeMs before{now.value - kRoundMs};
    return load_.open_loop({sign(network_.wallet().clock().value(), {event}, before)}, kAtOnce).final_count == 1;
  }

  void send(TimeMs now, std::vector<std::string>& envelopes) {
    const std::size_t exporter = sent_ % codes_.size();
    const std::size_t distance = 1 + sent_ / codes_.size() % (codes_.size() - 1);
    const Consignment consignment{codes_[exporter], codes_[(exporter + distance) % codes_.size()],
                                  1 + sent_ / codes_.size() * kParcelsTogether};
    if (++sent_ % kNeverReceived != 0) on_the_way_.push_back({TimeMs{now.value + kRoundMs}, consignment});
    std::vector<v1::Event> events;
    for (std::size_t i = 0; i < kParcelsTogether; ++i) {
      const auto number = test::certificate_number(consignment.exporter, consignment.first_number + i);
      events.push_back(test::event_of(test::production(day_of(now), number, consignment.importer)));
      events.push_back(test::ship(number));
    }
    envelopes.push_back(sign(office(consignment.exporter), events, now));
  }

  void receive(const Consignment& consignment, TimeMs now, std::vector<std::string>& envelopes) {
    std::vector<v1::Event> events;
    for (std::size_t i = 0; i < kParcelsTogether; ++i)
      events.push_back(test::confirm(test::certificate_number(consignment.exporter, consignment.first_number + i),
                                     consignment.importer));
    envelopes.push_back(sign(office(consignment.importer), events, now));
  }

  cli::Signer office(const std::string& code) { return network_.wallet().office(code, code + "-AUTHORITY").value(); }

  cluster::DaemonNetwork& network_;
  Load load_;
  std::vector<std::string> codes_;
  std::size_t sent_ = 0;  ///< Consignments sent so far.
  std::deque<OnTheWay> on_the_way_;
};

double milliseconds_since(Clock::time_point start) {
  return std::chrono::duration<double, std::milli>(Clock::now() - start).count();
}

/// The response times of one query in milliseconds, in ascending order.
using ResponseTimes = std::array<double, kQueryRepeats>;

/// Repeats a query. Fails with the error of the first request that fails.
Result<ResponseTimes> response_times(cli::HttpGet& http, const std::string& target) {
  ResponseTimes times{};
  for (double& time : times) {
    const auto start = Clock::now();
    TRY(http.get(target));
    time = milliseconds_since(start);
  }
  std::ranges::sort(times);
  return times;
}

/// Typical queries of the public, an office and the web console, as {report label, HTTP target}.
constexpr const char* kHttpQueries[][2] = {
    {"the public check of a certificate", "/v1/check?number=BW-0000007"},
    {"a participant's pending tasks", "/v1/today?participant=BW&order=due"},
    {"the trace of a certificate", "/v1/trace?number=BW-0000007"},
    {"a page of issued certificates", "/v1/certificates?exporter=BW&order=-issued&limit=100"},
    {"the summary of a year", "/v1/summary?year=2015"},
};

/// Returns the requests of the explorer and the front page, as {report label, HTTP target}. Those for a single block or
/// envelope select one from the middle of the log, which is far from both ends of any scan.
Result<std::vector<std::pair<std::string, std::string>>> explorer_queries(cli::HttpGet& http,
                                                                          const v1::GetStatusResponse& status) {
  using absl::StrCat;
  const auto get_json = [&](const std::string& target) -> Result<boost::json::value> {
    TRY_ASSIGN(const std::string body, http.get(target));
    return boost::json::parse(body);
  };
  const std::uint64_t middle = status.log_size() / 2;
  TRY_ASSIGN(const auto issues, get_json(StrCat("/v1/events?action=cert.issue&log_index.from=", middle, "&limit=1")));
  const boost::json::value& event = issues.at("rows").at(0);
  const std::int64_t index = event.at("log_index").as_int64();
  const std::int64_t height = event.at("height").as_int64();
  TRY_ASSIGN(const auto block, get_json(StrCat("/v1/block/", height)));
  const std::int64_t first = block.at("first_index").as_int64();
  const std::string number = event.at("number").as_string().c_str();
  const auto events_between = [](auto from, auto to) {
    return StrCat("/v1/activity?log_index.from=", from, "&log_index.to=", to, "&order=-log_index&limit=26");
  };
  return std::vector<std::pair<std::string, std::string>>{
      {"the status, with its counts", "/v1/status"},
      {"the participants", "/v1/participants"},
      {"the measures", "/v1/measures?order=-from"},
      {"the year's totals", "/v1/latest_totals"},
      {"a participant's contacts", "/v1/contacts_offices?participant=BW"},
      {"the latest 100 blocks", "/v1/blocks?limit=100"},
      {"a page of old blocks", StrCat("/v1/blocks?limit=26&before=", height)},
      {"a block by height", StrCat("/v1/block/", height)},
      {"a block by digest", StrCat("/v1/block/", block.at("digest").as_string().c_str())},
      {"the epochs", "/v1/epochs"},
      {"misbehaviour", "/v1/misbehaviour"},
      {"the latest events", StrCat(events_between(0, status.log_size()), "&wait_for=", status.final_height())},
      {"a page of old events", events_between(0, middle)},
      {"the events of a block", events_between(first, first + block.at("envelopes").as_int64() - 1)},
      {"an envelope by id", StrCat("/v1/envelope/", event.at("envelope_id").as_string().c_str())},
      {"the events of an envelope", StrCat("/v1/events?log_index=", index, "&order=position&limit=25")},
      {"the fields of those events",
       StrCat("/v1/event_cert_issue?log_index=", index, "&position.from=0&position.to=24")},
      {"the next envelope", StrCat("/v1/events?log_index.from=", index + 1, "&order=log_index&limit=1")},
      {"a certificate by number", "/v1/check?number=" + number},
      {"a certificate's record", "/v1/record/certificate/" + number},
      {"a free-text search, which reads all seals", "/v1/search?limit=2&text=" + number},
  };
}

/// Reports the response times of explorer_queries() for each kind of reader that sees every event. The node trusts this
/// machine, so a request without a key has the same access scope as an anonymous one on a public network.
Result<void> time_explorer(cluster::DaemonNetwork& network, const std::string& code, ReportText& text) {
  const auto key_of = [&](const std::string& party, const std::string& file) {
    return std::make_shared<const cli::AccessKey>(party, network.folder() / "keys" / party / file,
                                                  network.genesis().chain_id);
  };
  const std::string& address = network.address(code).http;
  cli::HttpGet anonymous(address, kResponseTimeoutMs);
  cli::HttpGet observer(address, kResponseTimeoutMs, key_of("WDC", "observer.key"));
  cli::HttpGet participant(address, kResponseTimeoutMs, key_of("BW", "body-BW-AUTHORITY.key"));
  TRY_ASSIGN(const auto status, network.client(code).status());
  TRY_ASSIGN(const auto queries, explorer_queries(anonymous, status));
  text.line("| explorer and front page: median ms (slowest of %d) | without a key | observer | participant |",
            kQueryRepeats);
  text.line("|---|---:|---:|---:|");
  for (const auto& [name, target] : queries) {
    TRY_ASSIGN(const ResponseTimes of_anonymous, response_times(anonymous, target));
    TRY_ASSIGN(const ResponseTimes of_observer, response_times(observer, target));
    TRY_ASSIGN(const ResponseTimes of_participant, response_times(participant, target));
    text.line("| %s | %.1f (%.1f) | %.1f (%.1f) | %.1f (%.1f) |", name.c_str(), of_anonymous[kMedian],
              of_anonymous.back(), of_observer[kMedian], of_observer.back(), of_participant[kMedian],
              of_participant.back());
  }
  text.line("");
  return {};
}

/// Returns one column of a query's rows.
Result<std::vector<std::string>> column_of(cli::HttpGet& http, const std::string& target, std::string_view column) {
  TRY_ASSIGN(const std::string body, http.get(target));
  const boost::json::value response = boost::json::parse(body);
  std::vector<std::string> cells;
  for (const boost::json::value& row : response.at("rows").as_array()) cells.emplace_back(row.at(column).as_string());
  return cells;
}

/// Reports how long an officer of the node's own government waits for concerns, which include the traders' messages.
Result<void> time_concerns(cluster::DaemonNetwork& network, Trade& trade, TimeMs now, ReportText& text) {
  const std::string code = network.codes().front();
  cli::HttpGet officer(
      network.address(code).http, kResponseTimeoutMs,
      std::make_shared<const cli::AccessKey>(
          code, network.folder() / "keys" / code / ("body-" + code + "-AUTHORITY.key"), network.genesis().chain_id));
  const std::string imports = "/v1/certificates?importer=" + code;
  TRY_ASSIGN(const auto stock,
             column_of(officer, absl::StrCat(imports, "&state=confirmed&limit=", kReexportSources), "number"));
  const std::string reexport = code + "-9999999";
  TRY(trade.reexport(now, reexport, "EC", stock));
  const std::string page = imports + "&state=shipped&limit=100";
  TRY_ASSIGN(const auto arrivals, column_of(officer, page, "number"));
  const std::vector<std::pair<std::string, std::string>> queries{
      {"the check of a certificate", "/v1/check?number=" + stock.front()},
      {absl::StrCat("a queue page of ", arrivals.size(), " rows"), page},
      {"the concerns of those rows", "/v1/concerns?number=" + absl::StrJoin(arrivals, ",")},
      {absl::StrCat("the check of a re-export with ", stock.size(), " sources"), "/v1/check?number=" + reexport}};
  text.line("| an officer's request: median ms (slowest of %d) | ms |", kQueryRepeats);
  text.line("|---|---:|");
  for (const auto& [name, target] : queries) {
    TRY_ASSIGN(const ResponseTimes times, response_times(officer, target));
    text.line("| %s | %.1f (%.1f) |", name.c_str(), times[kMedian], times.back());
  }
  text.line("");
  return {};
}

bool read_all(cluster::DaemonNetwork& network, const std::string& code, const char* format, ReportText& text) {
  cli::HttpGet http(network.address(code).http, kResponseTimeoutMs);
  const std::uint64_t before = cluster::memory_of(network.pid(code)).resident_bytes;
  cluster::reset_memory_peak(network.pid(code));
  std::size_t lines = 0;
  const auto start = Clock::now();
  const auto read = http.read(std::string("/v1/certificates?format=") + format,
                              [&](std::string_view piece) { lines += std::ranges::count(piece, '\n'); });
  const double seconds = milliseconds_since(start) / 1000;
  if (!read || lines == 0) return false;
  const std::uint64_t peak = cluster::memory_of(network.pid(code)).resident_peak_bytes;
  text.line("all certificates as %s: %zu rows in %.1f s, %.0f rows/s; the node's memory %.0f MiB, at most %.0f", format,
            lines - 1, seconds, static_cast<double>(lines - 1) / seconds, static_cast<double>(before) / kMebibytes,
            static_cast<double>(peak) / kMebibytes);
  return true;
}

}  // namespace

bool study_years(const YearsStudy& study, ReportText& text) {
  const TimeMs begin = parse_time(kBegin).value();
  cluster::DaemonNetwork network(
      {.nodes = kParticipants, .voters = 1, .clock = "replay", .begin = begin, .members_only = true});
  const std::string code = network.codes().front();
  network.start_all();
  if (!network.wait_all_ready(kStartTimeoutMs)) return false;

  const auto filling = Clock::now();
  Trade trade(network);
  const std::size_t consignments = (study.certificates + kParcelsTogether - 1) / kParcelsTogether;
  for (int round = 0; round < kRounds; ++round) {
    const std::size_t sent = consignments * (round + 1) / kRounds - consignments * round / kRounds;
    if (!trade.run_round(TimeMs{begin.value + (round + 1) * kRoundMs}, sent)) {
      text.line("not all events of round %d became final:%s", round, network.describe().c_str());
      return false;
    }
  }
  text.line("%zu certificates, final after %.0f s", consignments * kParcelsTogether,
            milliseconds_since(filling) / 1000);
  cli::HttpGet http(network.address(code).http, kResponseTimeoutMs);
  if (!network.wait_for_tables(code, http, kTablesMs)) return false;
  text.line("in the tables after %.0f s; the node's memory at most %.0f MiB", milliseconds_since(filling) / 1000,
            static_cast<double>(cluster::memory_of(network.pid(code)).resident_peak_bytes) / kMebibytes);

  if (!trade.run_round(TimeMs{begin.value + (kRounds + 1) * kRoundMs}, kConsignmentsBeforeKill)) return false;
  network.signal(code, SIGKILL);
  const auto started = Clock::now();
  network.start(code);
  if (!network.wait_all_ready(kStartTimeoutMs)) return false;
  const double ready = milliseconds_since(started) / 1000;
  if (!network.wait_for_tables(code, http, kTablesMs)) return false;
  text.line("killed: ready again after %.1f s, its tables after %.1f s\n", ready, milliseconds_since(started) / 1000);

  text.line("| query | ms |");
  text.line("|---|---:|");
  for (const auto& [name, target] : kHttpQueries) {
    const auto times = response_times(http, target);
    if (!times) {
      text.line("no response to %s: %s", target, times.error().to_string().c_str());
      return false;
    }
    text.line("| %s | %.1f |", name, (*times)[kMedian]);
  }
  text.line("");
  if (const auto timed = time_explorer(network, code, text); !timed) {
    text.line("an explorer query failed: %s", timed.error().to_string().c_str());
    return false;
  }
  if (const auto timed = time_concerns(network, trade, TimeMs{begin.value + (kRounds + 1) * kRoundMs}, text); !timed) {
    text.line("a query for concerns failed: %s", timed.error().to_string().c_str());
    return false;
  }
  return read_all(network, code, "csv", text) && read_all(network, code, "sheet", text);
}

}  // namespace kimberlite::bench
