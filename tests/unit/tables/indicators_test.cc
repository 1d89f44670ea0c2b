// Tests each anomaly indicator on a few handmade rows: it must compute the defined value, and ignore cases just below
// its threshold.
#include <algorithm>
#include <variant>
#include "kimberlite/v1/state.pb.h"
#include "node/tables/fact_columns.h"
#include "tests/unit/tables/handmade_tables.h"
#include "tests/unit/tables/recompute_counters.h"

namespace kimberlite::tables {
namespace {

class IndicatorsTest : public HandmadeTablesTest {
 protected:
  IndicatorsTest() : HandmadeTablesTest("2008-07-01T00:00:00Z") {}

  /// Inserts a certificate from EC to AE that was confirmed in full on the day after shipping. Returns its number.
  std::string certificate(const std::string& day, std::int64_t centicarats, std::int64_t cents) {
    const std::string number = "EC-" + std::to_string(1'000'000 + ++last_);
    const std::string amounts = std::to_string(centicarats) + ", " + std::to_string(cents);
    run("INSERT INTO certificates(key, number, state, exporter, importer, issuing_body, basis, issued, shipped, "
        "arrived, "
        "received, weight_centicarats, value_cents, received_centicarats, received_value_cents, drawn_centicarats) "
        "VALUES "
        "('" +
        number + "', '" + number + "', 'confirmed', 'EC', 'AE', 'ANTWERP', 'reexport', '" + day + "T08:00:00Z', '" +
        day + "T09:00:00Z', '" + day + "T20:00:00Z', datetime('" + day + "', '+1 day'), " + amounts + ", " + amounts +
        ", 0)");
    return number;
  }
  void change(const std::string& number, const std::string& values) {
    run("UPDATE certificates SET " + values + " WHERE key = '" + number + "'");
  }

  /// Inserts an open need for assistance that Ghana raised on `day`.
  void need(const std::string& id, const std::string& day) {
    run("INSERT INTO needs(key, id, participant, kind, state, raised) VALUES ('" + id + "', '" + id +
        "', 'GH', 'valuation', 'open', '" + day + "T08:00:00Z')");
  }
  void offer(const std::string& need, const std::string& donor, const std::string& until) {
    run("INSERT INTO needs_offers(key, entry, donor, until_date) VALUES ('" + need + "', " + std::to_string(++last_) +
        ", '" + donor + "', '" + until + "')");
  }

  /// Returns "subject period value" for each anomaly of an indicator.
  Lines found(const std::string& indicator) {
    EXPECT_TRUE(recompute_counters(*database_));
    return lines_of("SELECT subject, period, value FROM anomalies WHERE indicator = ? ORDER BY period", indicator);
  }

  int last_{};
};

TEST_F(IndicatorsTest, AReplacedReportStaysPublishedUntilTheNewOneIs) {
  run("INSERT INTO events(log_index, position, at, party, action) VALUES"
      " (1, 0, '2007-08-01T08:00:00Z', 'BW', 'stats.production'), (3, 0, '2008-02-01T08:00:00Z', 'BW', "
      "'stats.production')");
  run("INSERT INTO event_stats_production(log_index, position, period, weight_centicarats, value_cents) VALUES"
      " (1, 0, '2007H1', 100, 500), (3, 0, '2007H1', 120, 600)");
  const auto published = [&](const std::string& clock) {
    run("UPDATE tables SET clock = '" + clock + "'");
    auto row = database_->prepare("SELECT mined_centicarats FROM published WHERE participant = 'BW'");
    return row->step().value_or(false) ? row->number(0) : 0;
  };
  EXPECT_EQ(published("2008-01-31T00:00:00Z"), 0) << "six months have not passed yet";
  EXPECT_EQ(published("2008-02-02T00:00:00Z"), 100);
  EXPECT_EQ(published("2008-07-31T00:00:00Z"), 100);
  EXPECT_EQ(published("2008-08-02T00:00:00Z"), 120);
}

TEST_F(IndicatorsTest, FindNothingOnAnEmptyLedger) {
  auto rows = database_->prepare("SELECT indicator FROM indicators WHERE not_here IS NULL ORDER BY 1");
  int here = 0;
  for (auto more = rows->step(); more && *more; more = rows->step(), ++here) EXPECT_EQ(found(rows->text(0)), Lines());
  EXPECT_EQ(here, 42);
}

TEST_F(IndicatorsTest, A01CaratsThatLeftAndArrived) {
  change(certificate("2007-02-01", 100'000, 1), "received_centicarats = 90000");
  change(certificate("2007-05-01", 100'000, 1), "received_centicarats = 96000");
  change(certificate("2007-08-01", 100'000, 1), "received_centicarats = 0, received = NULL, state = 'shipped'");
  EXPECT_EQ(found("A01"), Lines{"EC/AE 2007Q1 10.53"}) << "goods in transit do not count as a difference";
}

TEST_F(IndicatorsTest, A02ValueThatChangesOnTheWay) {
  change(certificate("2007-02-01", 11'800'000, 125'000'000),
         "received_centicarats = 11770000, received_value_cents = 206000000");
  EXPECT_EQ(found("A02"), Lines{"EC/AE 2007Q1 65.22"});
}

TEST_F(IndicatorsTest, A04OverdrawnCarats) {
  change(certificate("2007-02-01", 1'000, 1), "drawn_centicarats = 750, written_off_centicarats = 500");
  EXPECT_EQ(found("A04"), Lines{"EC-1000001  -2.50"});
}

TEST_F(IndicatorsTest, A05MoreExportedThanMined) {
  const auto mined = [&](const std::string& period) {
    run("INSERT INTO statistics(key, participant, period, version, produced_centicarats) VALUES ('EC-" + period +
        "', 'EC', '" + period + "', 1, 100000)");
  };
  change(certificate("2007-03-01", 100'000, 1), "basis = 'production'");
  change(certificate("2007-07-01", 150'000, 1), "basis = 'production'");
  mined("2007H1");
  EXPECT_EQ(found("A05"), Lines()) << "what was mined since July is not reported yet";
  mined("2007H2");
  EXPECT_EQ(found("A05"), Lines{"EC 2007 125.00"});
}

TEST_F(IndicatorsTest, A08SuddenGrowthOfAFlow) {
  const int thousands[] = {120, 131, 118, 125, 122, 129, 124, 127, 171};
  for (int month = 1; month <= 9; ++month)
    certificate("2007-0" + std::to_string(month) + "-03", thousands[month - 1] * 100'000LL, 1);
  EXPECT_EQ(found("A08"), Lines{"EC/AE 2007-09 10.47"});
}

TEST_F(IndicatorsTest, A14RoundWeights) {
  for (int i = 0; i < 80; ++i) certificate("2007-02-01", i < 14 ? 500'100 + 1'000 * i : 500'101 + i % 90, 1);
  change(certificate("2007-02-01", 500'100, 1), "state = 'replaced'");
  EXPECT_EQ(found("A14"), Lines{"EC 2007 17.50"});
}

TEST_F(IndicatorsTest, A15FirstDigits) {
  const int counts[] = {20, 18, 14, 12, 10, 9, 7, 6, 4};
  const auto add = [&] {
    for (int digit = 1; digit <= 9; ++digit)
      for (int i = 0; i < counts[digit - 1]; ++i) certificate("2007-02-01", 123, digit * 1'000);
  };
  add();
  EXPECT_EQ(found("A15"), Lines()) << "with 100 certificates chi-square must agree";
  for (int i = 0; i < 4; ++i) add();
  EXPECT_EQ(found("A15"), Lines{"EC 2007 0.0237"});
}

TEST_F(IndicatorsTest, A16AnOfficeThatSlowsDown) {
  const double days[] = {8, 11, 8, 11, 8, 11, 18};
  for (int month = 1; month <= 7; ++month)
    for (int i = 0; i < 10; ++i)
      change(certificate("2007-0" + std::to_string(month) + "-05", 123, 1),
             "receiving_body = 'DMCC', received = '2007-0" + std::to_string(month) +
                 "-28T00:00:00Z', arrived = datetime('2007-0" + std::to_string(month) + "-28', '-" +
                 std::to_string(days[month - 1]) + " days')");
  EXPECT_EQ(found("A16"), Lines{"DMCC 2007-07 3.82"});
}

TEST_F(IndicatorsTest, A17ShortReceipts) {
  for (int i = 0; i < 52; ++i) {
    const std::string number = certificate("2007-02-01", 100'000, 1);
    if (i < 3) change(number, "state = 'confirmed_short', received_centicarats = 90000");
  }
  EXPECT_EQ(found("A17"), Lines{"EC/AE 2007Q1 5.77"});
}

TEST_F(IndicatorsTest, A18AnOriginThatIsNew) {
  change(certificate("2004-02-01", 100, 1), "origin = 'BW'");
  change(certificate("2005-12-01", 100, 1), "origin = 'BW'");
  change(certificate("2007-02-01", 25'000, 1), "origin = 'SL'");
  change(certificate("2007-02-01", 100, 1), "origin = 'BW'");
  EXPECT_EQ(found("A18"), Lines{"EC/AE 2007Q1 250.00"});
}

TEST_F(IndicatorsTest, A19FewTradersWithAllOfAFlow) {
  const std::int64_t carats[] = {62, 21, 9, 8};
  for (int i = 0; i < 20; ++i)
    change(certificate("2007-02-01", carats[i % 4] * 100, 1), "exporter_trader = 'T" + std::to_string(i % 4) + "'");
  EXPECT_EQ(found("A19"), Lines{"EC/AE 2007 0.443"});
}

TEST_F(IndicatorsTest, A20GoodsThatComeBack) {
  const std::string out = certificate("2007-02-01", 250'000, 1);
  const std::string back = certificate("2007-02-27", 230'000, 1);
  const std::string late = certificate("2007-06-27", 10'000, 1);
  run("UPDATE certificates SET exporter = 'AE', importer = 'EC' WHERE key IN ('" + back + "', '" + late + "')");
  run("INSERT INTO certificates_sources(key, entry, number, weight_centicarats) VALUES ('" + back + "', 0, '" + out +
      "', 230000), ('" + late + "', 0, '" + out + "', 10000)");
  EXPECT_EQ(found("A20"), Lines{"EC 2007Q1 2300.00"});
}

TEST_F(IndicatorsTest, A21ProductionWithoutMines) {
  run("INSERT INTO participants(key, code, role) VALUES ('EC', 'EC', 'trader')");
  change(certificate("2007-02-01", 123'456, 1), "basis = 'production'");
  EXPECT_EQ(found("A21"), Lines{"EC 2007 1234.56"});
}

TEST_F(IndicatorsTest, A23UnsortedGoods) {
  const std::string number = certificate("2007-02-01", 9'800'000, 1);
  run("INSERT INTO certificates_hs(key, entry, hs, weight_centicarats) VALUES ('" + number +
      "', 0, '710210', 4410000), ('" + number + "', 1, '710231', 5390000)");
  EXPECT_EQ(found("A23"), Lines{"EC 2007 45.00"});
}

TEST_F(IndicatorsTest, A24BurstOfIncidents) {
  const auto report = [&](const std::string& day, int count) {
    for (int i = 0; i < count; ++i)
      run("INSERT INTO incidents_reports(key, entry, reporter, at) VALUES ('" + std::to_string(++last_) +
          "', 0, 'EC', '" + day + "T00:00:00Z')");
  };
  report("2007-01-05", 24);
  report("2007-12-05", 9);
  EXPECT_EQ(found("A24"), (Lines{"EC 2007-01 0.00000", "EC 2007-12 0.00024"}));
}

TEST_F(IndicatorsTest, A26ReportsThatAreLateOrMissing) {
  run("INSERT INTO participants(key, code, role, admitted) VALUES ('EC', 'EC', 'trader', '2003-01-01T00:00:00Z')");
  run("INSERT INTO events(log_index, position, height, at, party, action, public_key, envelope_id) VALUES "
      "(0, 0, 1, '2007-01-15T00:00:00Z', 'EC', 'cert.issue', '', '')");
  EXPECT_EQ(found("A26"), Lines{"EC 2008Q1 4"});
  run("INSERT INTO statistics(key, participant, period, version, reported) VALUES "
      "('1', 'EC', '2008Q1', 1, '2008-05-20T00:00:00Z'), ('2', 'EC', '2007Q4', 1, '2008-02-20T00:00:00Z'), "
      "('3', 'EC', '2007Q3', 1, '2008-01-10T00:00:00Z')");
  EXPECT_EQ(found("A26"), (Lines{"EC 2007Q2 1", "EC 2007Q3 41"}));
  run("UPDATE statistics SET version = 2, reported = '2008-06-01T00:00:00Z' WHERE period < '2008';"
      "INSERT INTO events(log_index, position, at, party) VALUES (1, 0, '2008-01-10', 'EC'), "
      "(2, 0, '2008-02-20', 'EC'), (3, 0, '2008-06-01', 'EC'), (3, 1, '2008-06-01', 'EC');"
      "INSERT INTO event_stats_trade(log_index, position, period) VALUES (1, 0, '2007Q3'), (2, 0, '2007Q4'), "
      "(3, 0, '2007Q3'), (3, 1, '2007Q4')");
  EXPECT_EQ(found("A26"), (Lines{"EC 2007Q2 1", "EC 2007Q3 41"})) << "restating makes no report late";
}

TEST_F(IndicatorsTest, A26ALedgerThatBeganTodayMissesNoReport) {
  run("INSERT INTO participants(key, code, role, admitted) VALUES ('EC', 'EC', 'trader', '2003-01-01T00:00:00Z')");
  run("INSERT INTO events(log_index, position, height, at, party, action, public_key, envelope_id) VALUES "
      "(0, 0, 1, '2008-07-01T00:00:00Z', 'EC', 'cert.issue', '', '')");
  EXPECT_EQ(found("A26"), Lines());
}

TEST_F(IndicatorsTest, A27ManyVoided) {
  for (int i = 0; i < 58; ++i) {
    const std::string number = certificate("2007-02-01", 123, 1);
    if (i < 7) change(number, "state = 'voided', shipped = NULL, received = NULL");
  }
  EXPECT_EQ(found("A27"), Lines{"ANTWERP 2007Q1 12.07"});
}

TEST_F(IndicatorsTest, A29NeedsWithoutOffers) {
  need("TA-1", "2007-12-31");
  need("TA-2", "2008-01-10");
  need("TA-3", "2007-12-31");
  offer("TA-3", "CA", "2008-12-31");
  EXPECT_EQ(found("A29"), Lines{"GH 2007 182"});
}

TEST_F(IndicatorsTest, A30SeveralDonorsForOneNeed) {
  need("TA-1", "2008-06-01");
  offer("TA-1", "CA", "2008-12-31");
  offer("TA-1", "EC", "2008-06-30");
  EXPECT_EQ(found("A30"), Lines()) << "one of the offers has lapsed";
  offer("TA-1", "ZA", "2008-07-01");
  EXPECT_EQ(found("A30"), Lines{"GH 2008 2"});
  run("UPDATE needs SET state = 'matched'");
  EXPECT_EQ(found("A30"), Lines()) << "one donor was chosen";
}

TEST_F(IndicatorsTest, A31NeedsWhoseOffersHaveLapsed) {
  need("TA-1", "2007-06-01");
  offer("TA-1", "CA", "2007-12-31");
  EXPECT_EQ(found("A31"), Lines{"GH 2007 1"});
  offer("TA-1", "EC", "2008-07-01");
  EXPECT_EQ(found("A31"), Lines());
}

TEST_F(IndicatorsTest, A32AndA33ImportersReports) {
  run("UPDATE network SET parameters_tolerance_basis_points = 50");
  const auto acknowledged = [&](const std::string& day, bool intact, int reported, int confirmed = 80'000) {
    v1::CertificateRecord record;
    record.set_state(v1::CERTIFICATE_STATE_CONFIRMED);
    record.set_weight_centicarats(80'000);
    record.set_received_centicarats(confirmed);
    record.mutable_acknowledgement()->set_seals_intact(intact);
    record.mutable_acknowledgement()->set_weight_centicarats(reported);
    RowBatch findings(1);
    std::ranges::find(fact_columns("certificates"), "report_findings", &FactColumn::name)->add(findings, record);
    std::string number = certificate(day, 80'000, 1);
    change(number, absl::StrCat("acknowledgement_at = received, acknowledgement_weight_centicarats = ", reported,
                                ", received_centicarats = ", confirmed, ", report_findings = '",
                                std::string(std::get<std::string_view>(findings.value(0, 0))), "'"));
    return number;
  };
  acknowledged("2007-01-10", true, 79'600);  // This weight is just within the tolerance.
  const std::string opened = acknowledged("2007-02-01", false, 80'000);
  const std::string light = acknowledged("2007-05-01", true, 8'000);
  const std::string disagreed = acknowledged("2007-08-01", true, 80'000, 64'000);
  EXPECT_EQ(found("A32"), Lines{opened + " 2007Q1 1"});
  EXPECT_EQ(found("A33"), (Lines{light + " 2007Q2 -90.00", disagreed + " 2007Q3 25.00"}));
}

TEST_F(IndicatorsTest, A28PriceChangeOnReexport) {
  const std::string dear = certificate("2007-02-01", 400'000, 52'444'000);
  const std::string cheap = certificate("2007-02-01", 600'000, 12'858'000);
  const std::string out = certificate("2007-05-01", 1'000'000, 39'000'000);
  change(out, "exporter = 'AE', importer = 'CH'");
  run("INSERT INTO certificates_sources(key, entry, number, weight_centicarats) VALUES ('" + out + "', 0, '" + dear +
      "', 400000), ('" + out + "', 1, '" + cheap + "', 600000)");
  EXPECT_EQ(found("A28"), Lines{"AE 2007Q2 -40.28"});
}

TEST_F(IndicatorsTest, ATraceDoesNotWalkEveryPath) {
  constexpr int kLevels = 15;
  constexpr int kEach = 4;  // Certificates per level. Each draws on all certificates of the previous level.
  std::vector<std::string> before;
  for (int level = 0; level < kLevels; ++level) {
    std::vector<std::string> now;
    for (int i = 0; i < kEach; ++i) {
      now.push_back(certificate("2007-02-01", 400, 1));
      for (std::size_t source = 0; source < before.size(); ++source)
        run("INSERT INTO certificates_sources(key, entry, number, weight_centicarats) VALUES ('" + now.back() + "', " +
            std::to_string(source) + ", '" + before[source] + "', 100)");
    }
    before = now;
  }
  const auto result = run_query(*database_, {.table = std::string(kTrace), .conditions = {{"number", before[0]}}});
  ASSERT_TRUE(result) << result.error().to_string();
  EXPECT_EQ(result->rows.size(), 1U + (kLevels - 1) * kEach);
}

}  // namespace
}  // namespace kimberlite::tables
