// Tests on a random ledger that the trigger-maintained tables, and the anomalies derived from them, match a computation
// from scratch.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <memory>
#include <random>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/tables/ledger_tables.h"
#include "proto/base/civil_time.h"
#include "tests/world/events.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::tables {
namespace {

constexpr int kCertificates = 3'000;
constexpr int kDays = 1'800;
const std::string kParticipants[] = {"AE", "BW", "EC", "IN"};

/// Generates years of random trade, with corrections, voided and replaced certificates, short and lost shipments,
/// re-exports, round trips, mixed origins, and certificates of AO that their importers record, amend and void.
class RandomLedger {
 public:
  RandomLedger(const std::filesystem::path& file, unsigned seed)
      : tables_(LedgerTables::open(file, Digest()).value()), random_(seed) {
    for (int day = 0; day < kDays; ++day) {
      pass(day);
      add_block();
      if (blocks_.size() == 30 || day == kDays - 1) write();
    }
    EXPECT_TRUE(tables_.finish_writing());
  }

 private:
  struct Life {
    v1::CertificateRecord record;
    int day{};  ///< The day of the certificate's next event.
  };

  int any(int most) { return static_cast<int>(random_() % static_cast<unsigned>(most)); }
  bool once_in(int times) { return any(times) == 0; }

  void pass(int day) {
    now_ = TimeMs{parse_time("2003-01-01T08:00:00Z")->value + day * kDayMs + any(36'000'000)};
    while (certificates_.size() < static_cast<std::size_t>(kCertificates) * (day + 1) / kDays)
      once_in(15) ? record_printed(day) : issue(day);
    for (std::size_t i = 0; i < certificates_.size(); ++i)
      if (certificates_[i].day == day) {
        go_on(i, day);
        changed_.insert(i);
      }
    // Recent certificates are corrected most often, some in the transaction that first writes them.
    const int count = static_cast<int>(certificates_.size());
    if (once_in(3)) correct_at_random(count - 1 - any(std::min(count, once_in(2) ? 10 : 400)), day);
  }

  /// Undoes everything after the issue of a certificate, and then sometimes voids it.
  void undo_steps(Life& life, int day) {
    v1::CertificateRecord& record = life.record;
    record.clear_shipped_ms();
    record.clear_ship_day();
    record.clear_arrived_ms();
    record.clear_received_ms();
    record.clear_receiving_body();
    record.clear_received_centicarats();
    record.clear_received_value_cents();
    record.set_state(once_in(2) ? v1::CERTIFICATE_STATE_VOIDED : v1::CERTIFICATE_STATE_ISSUED);
    life.day = day + 1 + any(40);
  }

  void amend_one_detail(v1::CertificateRecord& record) {
    const int detail = any(6);
    const std::string& other = kParticipants[any(4)];
    if (detail == 0 && record.arrived_ms() == 0 && other != record.exporter()) record.set_importer(other);
    if (detail == 1) record.set_importer_trader(record.importer() + "2");
    if (detail == 2 && record.shipped_ms() != 0) record.set_ship_day(day_of(TimeMs{record.shipped_ms()}) - any(100));
    if (detail == 3) {
      record.set_origin(other);
      record.clear_origins();
    }
    if (detail == 4 && record.sources_size() > 0) record.mutable_sources(0)->set_number("LOT-1");
    if (detail == 1 && record.sources_size() > 0) record.set_allocated(!record.allocated());
    if (detail == 5) record.set_unattested_centicarats(record.weight_centicarats() / 2);
  }

  void correct_at_random(std::size_t at, int day) {
    v1::CertificateRecord& record = certificates_[at].record;
    if (!record.printed_number().empty() || record.state() == v1::CERTIFICATE_STATE_REPLACED) return;
    v1::CorrectionRecord correction;
    *correction.mutable_before()->mutable_certificate() = record;
    record.drawn_centicarats() == 0 && once_in(4) ? undo_steps(certificates_[at], day) : amend_one_detail(record);
    record.set_corrections(record.corrections() + 1);
    *correction.mutable_after()->mutable_certificate() = record;
    correction.set_about(record.number());
    correction.set_participant(record.exporter());
    correction.set_state(v1::CORRECTION_STATE_APPLIED);
    correction.set_ended_ms(now_.value);
    corrections_["correction/" + record.number() + "-C" + std::to_string(record.corrections())] =
        correction.SerializeAsString();
    changed_.insert(at);
  }

  void issue(int day) {
    Life life{{}, day + any(3)};
    v1::CertificateRecord& record = life.record;
    const int exporter = any(4);
    int importer = (exporter + 1 + any(3)) % 4;
    record.set_exporter(kParticipants[exporter]);
    record.set_origin(once_in(100) ? kParticipants[any(4)] : exporter == 0 ? "" : "BW");
    if (record.origin().empty() && once_in(40))
      for (const char* origin : {"BW", once_in(2) ? "NA" : "ZA"}) record.add_origins(origin);
    record.set_basis(exporter == 1 || once_in(50) ? v1::BASIS_PRODUCTION : v1::BASIS_REEXPORT);
    record.set_weight_centicarats(day / 100 % 7 == 3 ? 900'000 + any(900'000) : 200'000 + any(200'000));
    if (exporter == 1 && once_in(6)) record.set_weight_centicarats(record.weight_centicarats() / 10'000 * 10'000);
    if (record.basis() == v1::BASIS_REEXPORT) importer = draw(record, importer);
    record.set_importer(kParticipants[importer]);
    serial_[exporter] += once_in(200) ? 3 : 1;
    record.set_number(test::certificate_number(record.exporter(), static_cast<std::uint64_t>(serial_[exporter])));
    const int price = once_in(60) ? 5 : exporter == 2 ? 95 + any(4) : (exporter == 3 ? 90 : 30) + any(60);
    record.set_value_cents(record.weight_centicarats() * price);
    record.set_issuing_body(record.exporter() + "-" + std::to_string(any(2)));
    if (!once_in(5)) record.set_exporter_trader(record.exporter() + std::to_string(any(2)));
    record.set_importer_trader(record.importer() + std::to_string(any(2)));
    record.set_state(v1::CERTIFICATE_STATE_ISSUED);
    record.set_issued_ms(now_.value);
    sort_goods(record);
    // Offices often sign the issue and the shipment together.
    if (once_in(3)) ship(life, day);
    certificates_.push_back(std::move(life));
    changed_.insert(certificates_.size() - 1);
  }

  /// Adds a record that would raise many anomalies if it counted as its exporter's habit.
  void record_printed(int day) {
    Life life{{}, day + 1};
    v1::CertificateRecord& record = life.record;
    record.set_exporter("AO");
    record.set_importer(kParticipants[any(4)]);
    record.set_printed_number(test::certificate_number("AO", 3 * certificates_.size()));
    record.set_number(record.printed_number() + "-" + record.importer());
    record.set_origin("AO");
    record.set_state(v1::CERTIFICATE_STATE_ARRIVED);
    record.set_issued_ms(now_.value);
    record.set_arrived_ms(now_.value);
    copy_printed_figures(record);
    if (once_in(20)) life.day = -1;  // The receipt is never confirmed.
    certificates_.push_back(std::move(life));
    changed_.insert(certificates_.size() - 1);
  }

  void copy_printed_figures(v1::CertificateRecord& record) {
    record.set_weight_centicarats(100'000 * (1 + any(3)));
    record.set_value_cents(record.weight_centicarats() * 60);
    record.set_ship_day(day_of(TimeMs{record.issued_ms()}) - 1 - any(50));
    record.set_shipped_ms((record.ship_day() + 1) * kDayMs - 1);
    sort_goods(record);
  }

  void amend_or_void(Life& life, int day) {
    v1::CertificateRecord& record = life.record;
    record.clear_received_ms();
    record.clear_received_centicarats();
    record.clear_received_value_cents();
    record.clear_receiving_body();
    if (once_in(3)) {
      record.set_state(v1::CERTIFICATE_STATE_VOIDED);
      record.clear_shipped_ms();
      record.clear_ship_day();
      return record.clear_arrived_ms();
    }
    record.set_state(v1::CERTIFICATE_STATE_ARRIVED);
    copy_printed_figures(record);
    life.day = day + 1;
  }

  static void sort_goods(v1::CertificateRecord& record) {
    record.clear_hs_lines();
    for (const char* code : {"710210", "710231"}) {
      v1::HsLine& line = *record.add_hs_lines();
      line.set_code(code);
      line.set_weight_centicarats(record.weight_centicarats() / 2);
      line.set_value_cents(record.value_cents() / 2);
    }
  }

  /// Draws carats from the exporter's receipts or from a lot. Returns the importer, which is sometimes changed to a
  /// source's exporter to create a round trip. It skips corrected receipts, whose origins the rules would demand.
  int draw(v1::CertificateRecord& record, int importer) {
    for (int tries = 0; tries < 40 && record.sources_size() < 1 + any(3); ++tries) {
      const std::size_t newest = certificates_.size();
      const std::size_t at = newest - std::min<std::size_t>(newest, 1 + any(300));
      if (at >= newest) break;
      v1::CertificateRecord& source = certificates_[at].record;
      if (source.importer() != record.exporter() || source.received_ms() == 0 || source.corrections() > 0 ||
          source.drawn_centicarats() + 20'000 > source.received_centicarats())
        continue;
      v1::Source& drawn = *record.add_sources();
      drawn.set_number(source.number());
      drawn.set_weight_centicarats(20'000);
      source.set_drawn_centicarats(source.drawn_centicarats() + (once_in(500) ? 10'000'000 : 20'000));
      if (at % 4 == 0) source.set_written_off_centicarats(source.written_off_centicarats() + 700);
      changed_.insert(at);
      if (once_in(5) && source.printed_number().empty())
        importer = static_cast<int>(std::ranges::find(kParticipants, source.exporter()) - kParticipants);
    }
    if (record.sources_size() == 0 || once_in(20)) {
      v1::Source& drawn = *record.add_sources();
      drawn.set_number("LOT-1");
      drawn.set_weight_centicarats(20'000);
    }
    record.set_allocated(certificates_.size() % 9 == 0);
    record.set_weight_centicarats(20'000 * record.sources_size());
    return importer;
  }

  void ship(Life& life, int day) {
    life.record.set_state(v1::CERTIFICATE_STATE_SHIPPED);
    life.record.set_shipped_ms(now_.value);
    life.day = day + (once_in(60) ? 25 : 1 + any(4));
  }

  void replace(std::size_t at, int day) {
    Life next{certificates_[at].record, day + 2};
    const std::size_t exporter = std::ranges::find(kParticipants, next.record.exporter()) - kParticipants;
    next.record.set_number(
        test::certificate_number(next.record.exporter(), static_cast<std::uint64_t>(++serial_[exporter])));
    next.record.set_issued_ms(now_.value);
    next.record.set_replaces(certificates_[at].record.number());
    next.record.clear_corrections();
    certificates_[at].record.set_state(v1::CERTIFICATE_STATE_REPLACED);
    certificates_[at].record.clear_sources();
    certificates_.push_back(std::move(next));
    changed_.insert(certificates_.size() - 1);
  }

  void go_on(std::size_t at, int day) {
    Life& life = certificates_[at];
    v1::CertificateRecord& record = life.record;
    switch (record.state()) {
      case v1::CERTIFICATE_STATE_ISSUED:
        if (once_in(12)) return record.set_state(v1::CERTIFICATE_STATE_VOIDED);
        return ship(life, day);
      case v1::CERTIFICATE_STATE_SHIPPED:
        if (once_in(40)) return replace(at, day);
        if (once_in(30) && record.basis() == v1::BASIS_PRODUCTION) {
          record.set_weight_centicarats(record.weight_centicarats() - 1'000);
          record.set_value_cents(record.value_cents() + 77'777);
          sort_goods(record);
        }
        if (once_in(50)) return;  // The shipment stays in transit forever.
        if (once_in(30)) return record.set_state(v1::CERTIFICATE_STATE_LOST);
        record.set_state(v1::CERTIFICATE_STATE_ARRIVED);
        record.set_arrived_ms(now_.value);
        life.day = day + 1 + any(3) + (day / 30 % 9 == 8 ? 9 : 0);
        return;
      case v1::CERTIFICATE_STATE_ARRIVED: {
        const bool is_short = once_in(12);
        record.set_state(is_short ? v1::CERTIFICATE_STATE_CONFIRMED_SHORT : v1::CERTIFICATE_STATE_CONFIRMED);
        record.set_received_ms(now_.value);
        record.set_receiving_body(record.importer() + "-OFFICE");
        record.set_received_centicarats(is_short ? record.weight_centicarats() / 2 : record.weight_centicarats());
        record.set_received_value_cents(record.received_centicarats() * (once_in(4) ? 120 : 60));
        if (is_short || once_in(record.printed_number().empty() ? 40 : 3)) life.day = day + 3;
        return;
      }
      case v1::CERTIFICATE_STATE_CONFIRMED_SHORT:  // A supplement arrives, at a higher price.
        record.set_received_centicarats(record.received_centicarats() + 1'000);
        return record.set_received_value_cents(record.received_value_cents() + 999'999);
      case v1::CERTIFICATE_STATE_CONFIRMED:
        if (record.drawn_centicarats() > 0) return;
        if (record.corrections() > 0) return;  // Only a further correction can remove its receipt.
        if (!record.printed_number().empty()) return amend_or_void(life, day);
        record.set_state(v1::CERTIFICATE_STATE_HELD);
        record.clear_receiving_body();
        record.clear_received_ms();
        record.clear_received_centicarats();
        return record.clear_received_value_cents();
      default:
        return;
    }
  }

  void add_block() {
    auto changes = std::make_shared<StateChanges>(std::exchange(corrections_, {}));
    for (const std::size_t at : changed_)
      (*changes)["certificate/" + certificates_[at].record.number()] = certificates_[at].record.SerializeAsString();
    changed_.clear();
    const Position& end = tables_.position();
    const std::uint64_t after = blocks_.size();
    blocks_.push_back(
        {Height{end.height.value + after + 1}, now_, LogIndex{end.log_size.value + after}, {}, std::move(changes)});
  }
  void write() {
    const Result<void> added = tables_.add(blocks_);
    EXPECT_TRUE(added) << added.error().to_string();
    blocks_.clear();
  }

  LedgerTables tables_;
  std::mt19937 random_;
  TimeMs now_;
  std::vector<Life> certificates_;
  std::set<std::size_t> changed_;
  StateChanges corrections_;  ///< Those of the current day.
  std::vector<TableBlock> blocks_;
  int serial_[4]{};
};

/// Returns the tables of a random ledger, which the first call builds. Tests must not modify them.
const std::filesystem::path& random_ledger_tables() {
  static const test::TemporaryFolder kFolder;
  static const std::filesystem::path kFile = [] {
    std::filesystem::path file = kFolder.path() / "tables.sqlite";
    const RandomLedger ledger(file, 7);
    return file;
  }();
  return kFile;
}

class AnomaliesTest : public testing::Test {
 protected:
  AnomaliesTest() {
    const auto file = folder_.path() / "tables.sqlite";
    std::filesystem::copy_file(random_ledger_tables(), file);
    database_ = std::make_unique<Database>(Database::open(file, Database::Mode::kWrite).value());
    run("INSERT INTO network(key, parameters_confirmation_clock_days) VALUES ('network', 30);"
        "INSERT INTO participants(key, code, role) VALUES ('AE', 'AE', 'trader'), ('BW', 'BW', 'producer');"
        "INSERT INTO participants(key, code, role, unconnected) VALUES ('AO', 'AO', 'producer', 1);"
        "INSERT INTO statistics(key, participant, period, version, produced_centicarats) VALUES "
        "('BW-2004H1', 'BW', '2004H1', 1, 1000000), ('BW-2004H2', 'BW', '2004H2', 1, 1000000);"
        "INSERT INTO events(log_index, position, at) SELECT row_number() OVER (), 0, datetime(received, '+40 days') "
        "FROM certificates WHERE state = 'confirmed_short';"
        "INSERT INTO event_receipt_supplement(log_index, position, number, weight_centicarats, value_cents) "
        "SELECT row_number() OVER (), 0, key, 1000, 999999 FROM certificates WHERE state = 'confirmed_short';"
        // An audit file has planner statistics, which change SQLite's query plans.
        "ANALYZE");
  }

  void run(const std::string& statements) {
    const Result<void> done = database_->run(statements);
    ASSERT_TRUE(done) << done.error().to_string();
  }

  /// Runs an SQL query and returns its rows, sorted, with a comma after each cell.
  std::vector<std::string> rows(const std::string& sql) {
    auto statement = database_->prepare(sql);
    if (!statement) return {statement.error().to_string()};
    std::vector<std::string> all;
    auto more = statement->step();
    for (; more && *more; more = statement->step()) {
      std::string& row = all.emplace_back();
      for (int column = 0; column < statement->columns(); ++column) row += statement->text(column) + ",";
    }
    if (!more) all.push_back(more.error().to_string());
    std::ranges::sort(all);
    return all;
  }

  void expect_counters_match_a_recomputation() {
    const auto kept =
        rows("SELECT replace(name, '_counted', '') FROM sqlite_schema WHERE name LIKE '%~_counted' ESCAPE '~'");
    EXPECT_GT(kept.size(), 5U);
    for (std::string name : kept) {
      name.pop_back();
      // Triggers leave rows of zeros behind, so compare only the rows with a nonzero count.
      std::string filled;
      for (std::string column : rows("SELECT name FROM pragma_table_info('" + name +
                                     "') WHERE pk = 0 AND type = 'INTEGER' AND '" + name + "' <> 'odd_waits'")) {
        column.pop_back();
        filled += (filled.empty() ? " WHERE " : " OR ") + column + " <> 0";
      }
      const auto expected = rows("SELECT * FROM " + name + "_counted" + filled);
      EXPECT_EQ(rows("SELECT * FROM " + name + filled), expected) << name;
      EXPECT_EQ(expected.empty(), name.ends_with("_due")) << name;
    }
  }

  /// Creates the reference definitions as temporary views, which hide the indicators of the same names.
  void load_reference_definitions() {
    std::stringstream definitions;
    definitions << std::ifstream(KIMBERLITE_SOURCE_DIR "/tests/unit/tables/reference_anomalies.sql").rdbuf();
    run(definitions.str());
  }

 private:
  test::TemporaryFolder folder_;
  std::unique_ptr<Database> database_;
};

TEST_F(AnomaliesTest, CountersMatchARecomputation) {
  expect_counters_match_a_recomputation();
}

TEST_F(AnomaliesTest, TypedColumnsHoldTheFiguresOfTheDetailText) {
  run("UPDATE statistics SET period = '2004Q1', key = 'BW-2004Q1', exported_centicarats = 123 WHERE key = 'BW-2004H2';"
      "INSERT INTO incidents_reports(key, entry, reporter, at) SELECT key, 0, 'EC', issued FROM certificates LIMIT 99;"
      "CREATE TEMP TABLE found AS SELECT * FROM anomalies");
  // The arguments of an SQL printf() that rebuilds `detail` as a GLOB pattern.
  const std::pair<std::string, std::string> patterns[] = {
      {"A01", "'declared %.2f received %.2f', baseline, observed"},
      {"A02", "'USD a carat %.2f declared, %.2f received', baseline, observed"},
      {"A03", "'reported %.2f ledger %.2f', observed, baseline"},
      {"A05", "'exports %.2f production %.2f', observed, baseline"},
      {"A07", "'the middle of %d certificates of ?? is %.2f', sample_size, baseline"},
      {"A08", "'%.2f carats; before %.2f a month', observed, baseline"},
      {"A10", "'%s to %s', first_number, last_number"},
      {"A14", "'%d of %d, z *', observed, sample_size"},
      {"A15", "'%d certificates, *', sample_size"},
      {"A16", "'%.1f days; before %.1f', observed, baseline"},
      {"A17", "'%d of %d, %.2f carats missing', observed, sample_size, missing_carats"},
      {"A18", "'?? on %s', first_number"},
      {"A19", "'%d pairs of traders, %d certificates', observed, sample_size"},
      {"A20", "'%s came back as %s', first_number, last_number"},
      {"A21", "'%d certificates', sample_size"},
      {"A23", "'%.2f of %.2f carats', observed, baseline"},
      {"A24", "'%d incidents; usual %.1f a month', observed, baseline"},
      {"A27", "'%d of %d', observed, sample_size"},
      {"A28", "'USD a carat %.2f in, %.2f out', baseline, observed"},
  };
  for (const auto& [indicator, pattern] : patterns)
    EXPECT_EQ(
        rows("SELECT DISTINCT detail GLOB printf(" + pattern + ") FROM found WHERE indicator = '" + indicator + "'"),
        std::vector<std::string>{"1,"})
        << indicator;
}

TEST_F(AnomaliesTest, ObserversGetAllFiguresExceptDollars) {
  EXPECT_EQ(
      rows("SELECT DISTINCT indicator FROM (SELECT * FROM anomalies EXCEPT SELECT * FROM anomalies_without_values)"),
      (std::vector<std::string>{"A02,", "A07,", "A28,"}));
  EXPECT_EQ(rows("SELECT DISTINCT coalesce(detail, observed, baseline, sample_size) IS NULL "
                 "FROM anomalies_without_values WHERE indicator IN ('A02', 'A07', 'A28')"),
            std::vector<std::string>{"1,"});
}

TEST_F(AnomaliesTest, IndicatorsMatchTheReferenceDefinitions) {
  run("UPDATE network SET rules_number = 5");
  load_reference_definitions();
  const auto names = rows("SELECT name FROM sqlite_temp_schema WHERE type = 'view'");
  EXPECT_EQ(names.size(), 21U);
  for (std::string name : names) {
    name.pop_back();
    const auto expected = rows("SELECT * FROM temp." + name);
    EXPECT_EQ(rows("SELECT indicator, subject, period, quantity, value, detail FROM main." + name), expected) << name;
    EXPECT_FALSE(expected.empty()) << name << ": the ledger has no anomaly of this kind";
  }
}

// The oracle is the reference definition on a ledger that never had the certificates with unknown values.
TEST_F(AnomaliesTest, PriceIndicatorsUseExactlyTheKnownValues) {
  const auto before = rows("SELECT * FROM anomalies");
  const std::string unpriced = "SELECT * FROM anomalies WHERE indicator NOT IN ('A02', 'A07', 'A15', 'A28')";
  const auto unpriced_before = rows(unpriced);
  run("CREATE TEMP TABLE hidden AS SELECT * FROM certificates WHERE key LIKE '%7';"
      "CREATE INDEX temp.hidden_by_key ON hidden (key);"
      "UPDATE certificates_hs SET value_cents = NULL WHERE key IN (SELECT key FROM hidden);"
      "UPDATE certificates SET value_cents = NULL, received_value_cents = iif(received IS NULL, 0, NULL) "
      "WHERE key IN (SELECT key FROM hidden); UPDATE tables SET height = height");
  expect_counters_match_a_recomputation();
  EXPECT_EQ(rows(unpriced), unpriced_before);
  run("CREATE TEMP TABLE found AS SELECT * FROM anomalies");
  EXPECT_EQ(rows("SELECT DISTINCT indicator FROM found WHERE detail LIKE '%; confidential values left out: %'"),
            (std::vector<std::string>{"A02,", "A07,", "A15,", "A28,"}));
  EXPECT_EQ(rows("SELECT detail FROM found WHERE indicator = 'A15' AND detail NOT LIKE '%out: ' || "
                 "(SELECT count(*) FROM hidden WHERE exporter = subject AND state <> 'replaced' "
                 "AND substr(issued, 1, 4) = period)"),
            std::vector<std::string>{});

  run("UPDATE certificates SET value_cents = h.value_cents, received_value_cents = h.received_value_cents "
      "FROM hidden h WHERE h.key = certificates.key; UPDATE tables SET height = height");
  expect_counters_match_a_recomputation();
  EXPECT_EQ(rows("SELECT * FROM anomalies"), before);

  run("DELETE FROM certificates WHERE key IN (SELECT key FROM hidden)");
  load_reference_definitions();
  for (const std::string name : {"a02", "a07", "a15", "a28"})
    EXPECT_EQ(
        rows("SELECT indicator, subject, period, quantity, value, substr(detail, 1, instr(detail || ';', ';') - 1) "
             "FROM found WHERE lower(indicator) = '" +
             name + "'"),
        rows("SELECT * FROM temp." + name))
        << name;
}

}  // namespace
}  // namespace kimberlite::tables
