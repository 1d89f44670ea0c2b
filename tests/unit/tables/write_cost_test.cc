// Tests that the work of writing an event into the tables does not grow with the ledger, and that the triggers which
// postpone their work get the same rows as a rebuild. It also tests that wide and deep histories are written and read
// in proportion to their size. Work is counted in steps of SQLite's virtual machine, which do not depend on the
// machine's speed.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sqlite3.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "node/access/reader.h"
#include "node/ledger/genesis_state.h"
#include "node/tables/ledger_tables.h"
#include "node/tables/row_filter.h"
#include "node/tables/schema_objects.h"
#include "proto/base/civil_time.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/tables/empty_tables.h"
#include "tests/unit/tables/step_counter.h"
#include "tests/world/confidential.h"
#include "tests/world/events.h"
#include "tests/world/genesis.h"
#include "tests/world/keys.h"
#include "tests/world/ledger.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::tables {
namespace {

/// Observes one connection.
class SqliteMeter {
 public:
  /// Opens empty tables, and observes their connection. This object must outlive them.
  LedgerTables open_tables(const std::filesystem::path& file) {
    write_empty_tables(file);
    // LedgerTables hides its connection, but SQLite passes each new one to the automatic extensions.
    const auto extension = reinterpret_cast<void (*)()>(attach);
    opening_ = this;
    sqlite3_auto_extension(extension);
    Result<LedgerTables> tables = LedgerTables::open(file, Digest());
    sqlite3_cancel_auto_extension(extension);
    return std::move(tables).value();
  }

  std::int64_t steps{};
  std::set<std::string> fired_triggers;  ///< The triggers whose condition was true.

 private:
  static int attach(sqlite3* database, char** /*error*/, const sqlite3_api_routines* /*routines*/) {
    sqlite3_progress_handler(database, 1, count_step, opening_);
    return sqlite3_trace_v2(database, SQLITE_TRACE_STMT, note_statement, opening_);
  }
  static int count_step(void* meter) {
    constexpr std::int64_t kStepsMax = 100'000'000;  // A faulty trigger fails the test, instead of running for hours.
    return ++static_cast<SqliteMeter*>(meter)->steps > kStepsMax ? 1 : 0;
  }
  // SQLite reports a trigger's name before it tests the condition, and then each statement of its body as a comment.
  static int note_statement(unsigned /*kind*/, void* context, void* /*statement*/, void* sql) {
    constexpr std::string_view kTrigger = "-- TRIGGER ";
    SqliteMeter& meter = *static_cast<SqliteMeter*>(context);
    const std::string_view text = static_cast<const char*>(sql);
    if (text.starts_with(kTrigger)) {
      meter.entered_trigger_ = text.substr(kTrigger.size());
      return 0;
    }
    if (text.starts_with("-- ") && !meter.entered_trigger_.empty()) meter.fired_triggers.insert(meter.entered_trigger_);
    meter.entered_trigger_.clear();
    return 0;
  }

  static inline SqliteMeter* opening_{};
  std::string entered_trigger_;
};

constexpr const char* kOpeningLot = "OPEN-EC-BW";

v1::Genesis metered_genesis(bool is_confidential) {
  v1::Genesis genesis = test::network_of({"AE", "BW", "EC", "IN"});
  genesis.set_rules(kNewestRulesVersion);
  genesis.mutable_parameters()->set_daily_kilobytes(1'000'000);
  auto& lot = *genesis.add_lots();
  lot.set_lot(kOpeningLot);
  lot.set_holder("EC");
  lot.set_origin("BW");
  lot.set_weight_centicarats(100 * test::kWeight);
  if (is_confidential) test::make_confidential(genesis);
  return genesis;
}

/// A ledger with the real rules and one block for each event. The test decides which blocks share a transaction.
class WriteCostTest : public testing::Test {
 protected:
  /// A transaction's first event and its number of steps.
  using Costs = std::vector<std::pair<std::string, std::int64_t>>;
  enum class Batching { kEachBlock, kAllBlocks };

  explicit WriteCostTest(const v1::Genesis& genesis = metered_genesis(false),
                         std::shared_ptr<const Keyring> keyring = nullptr)
      : world_(genesis), tables_(meter_.open_tables(file())) {
    tables_.use_keyring(std::move(keyring));
    EXPECT_TRUE(tables_.add_genesis(ledger::genesis_state(test::document_of(genesis)), world_.now()));
    world_.applied = [this](const EnvelopePtr& envelope, const StateChanges& changes) {
      const LogIndex first{2 * height_};  // Each block has two log entries.
      blocks_.push_back(
          {Height{++height_}, world_.now(), first, {envelope}, std::make_shared<const StateChanges>(changes)});
    };
    begin_next_month();
  }

  void begin_next_month() {
    world_.advance_days(1);
    while (!format_date(world_.today()).ends_with("-01")) world_.advance_days(1);
  }

  void sign_as(const std::string& participant, const test::AnyEvent& event) {
    test::accept(world_, test::office_key(participant), event);
  }

  /// Ships a new certificate from BW to EC, and returns its number.
  std::string ship_production() {
    std::string number = test::certificate_number("BW", ++productions_);
    sign_as("BW", test::production(world_, number, "EC"));
    sign_as("BW", test::ship(number));
    return number;
  }

  void receive(const std::string& number, const std::string& importer, std::int64_t weight = test::kWeight) {
    test::accept(world_, test::trader(importer), test::acknowledge(number, weight));
    sign_as(importer, test::confirm(number, importer, weight));
  }

  /// Adds a shipment whose receipt EC confirms some minutes after its arrival, and returns its number.
  std::string import_production(std::int64_t received_weight = test::kWeight) {
    constexpr std::int64_t kMinuteMs = 60'000;
    std::string number = ship_production();
    sign_as("EC", test::arrive(number));
    world_.set_time(TimeMs{world_.now().value + kMinuteMs * static_cast<std::int64_t>(1 + productions_ % 10)});
    receive(number, "EC", received_weight);
    return number;
  }

  void reexport_from(const std::string& source) {
    constexpr std::int64_t kDrawn = test::kWeight / 4;
    const std::string number = test::certificate_number("EC", ++reexports_);
    sign_as("EC", test::reexport(world_, number, "BW", {{source, kDrawn}}, "BW"));
    sign_as("EC", test::ship(number));
    sign_as("BW", test::arrive(number));
    receive(number, "BW", kDrawn);
  }

  void withdraw_receipt(const std::string& number) {
    sign_as("EC", test::with(R"({"action":"receipt.withdraw","cause":"a mistake"})", {{"number", number}}));
  }

  /// Adds `count` imports, of which every third is re-exported, and writes them.
  void add_history(int count) {
    for (int index = 0; index < count; ++index) {
      const std::string number = import_production();
      if (index % 3 == 0) reexport_from(number);
    }
    write(Batching::kAllBlocks);
  }

  /// Adds each kind of routine event, and returns the costs of writing them.
  Costs measure_trade(Batching batching) {
    const std::string incomplete = import_production(test::kWeight / 2);
    reexport_from(incomplete);
    sign_as("EC", test::with(test::supplement(incomplete, test::kWeight / 2), {{"id", "SECOND"}}));

    const std::string mistaken = import_production();
    withdraw_receipt(mistaken);
    sign_as("EC", test::hold(mistaken));
    v1::Event split = test::correct(mistaken, test::kWeight / 2, test::kValue / 2);
    v1::CertificateCorrect& correction = *split.mutable_certificate_correct();
    *correction.add_hs_lines() = correction.hs_lines(0);
    correction.mutable_hs_lines(0)->set_code("710210");
    correction.set_weight_centicarats(test::kWeight);
    correction.set_value_cents(test::kValue);
    for (const v1::Event& proposal : {split, test::correct(mistaken, test::kWeight, test::kValue / 2)}) {
      sign_as("BW", proposal);
      sign_as("EC", test::sign_correction(test::latest_correction(world_, mistaken)));
    }
    sign_as("EC", test::with(test::confirm(mistaken, "EC"), {{"cause", "corrected"}}));

    sign_as("BW", test::cancel_shipment(world_, ship_production()));
    const std::string id = "EC-W" + std::to_string(productions_);
    sign_as(
        "EC",
        test::with(R"({"action":"stock.write_off","kind":"polished","carats":"1.00"})",
                   {{"id", id},
                    {"write_off_date", format_date(world_.today())},
                    {"sources", boost::json::array{boost::json::object{{"number", incomplete}, {"carats", "1.00"}}}}}));
    sign_as("EC", test::with(R"({"action":"correct.write_off","cause":"a mistake"})", {{"id", id}}));
    reexport_from(kOpeningLot);
    receive(ship_production(), "EC");  // Not every office records arrivals.

    const std::string unused = test::certificate_number("BW", ++productions_);
    sign_as("BW", test::production(world_, unused, "EC"));
    sign_as("BW", test::void_certificate(unused));
    return write(batching);
  }

  /// Returns the costs of trade on a node that is current, and then on one that is catching up.
  Costs measure_trade() {
    Costs costs = measure_trade(Batching::kEachBlock);
    costs.emplace_back("all in one transaction", measure_trade(Batching::kAllBlocks).at(0).second);
    return costs;
  }

  Costs write(Batching batching) {
    const std::vector<TableBlock> blocks = std::exchange(blocks_, {});
    const auto size = static_cast<std::ptrdiff_t>(batching == Batching::kEachBlock ? 1 : blocks.size());
    Costs costs;
    for (auto first = blocks.begin(); first != blocks.end(); first += size) {
      meter_.steps = 0;
      const Result<void> added = tables_.add({first, first + size});
      EXPECT_TRUE(added) << added.error().to_string();
      costs.emplace_back(open_event(first->envelopes.at(0)->envelope().events(0)).value().kind->name, meter_.steps);
    }
    return costs;
  }

  static void expect_no_growth(const Costs& small, const Costs& large) {
    // Adding to a running total takes a few steps more than starting one. A scan takes several steps for each row.
    constexpr std::int64_t kSlackSteps = 100;
    ASSERT_EQ(small.size(), large.size());
    for (std::size_t index = 0; index < small.size(); ++index)
      EXPECT_LE(large[index].second, small[index].second + kSlackSteps) << index << ": " << small[index].first;
  }

  void expect_a_busy_month_to_cost_the_same() {
    constexpr int kImports = 30;
    add_history(kImports);
    measure_trade();  // starts the running totals
    const Costs small = measure_trade();
    add_history(10 * kImports);
    expect_no_growth(small, measure_trade());
  }

  /// Returns each month in `odd_waits` with its number of receipts, and expects a rebuild to give the same rows.
  [[nodiscard]] std::vector<std::string> stored_waits() const {
    Database database = Database::open(file(), Database::Mode::kRead).value();
    const auto rows = [&](const std::string& query) {
      Statement statement = database.prepare(query).value();
      std::vector<std::string> all;
      while (statement.step().value()) all.push_back(statement.text(0));
      return all;
    };
    const std::string whole_rows = "SELECT json_array(receiving_body, month, certificates, days) FROM ";
    EXPECT_EQ(rows(whole_rows + "odd_waits ORDER BY 1"), rows(whole_rows + "odd_waits_counted ORDER BY 1"));
    return rows("SELECT substr(month, 6) || ' ' || coalesce(certificates, 'latest') FROM odd_waits ORDER BY month");
  }

  [[nodiscard]] std::filesystem::path file() const { return folder_.path() / "tables.sqlite"; }

  test::TemporaryFolder folder_;
  test::World world_;
  SqliteMeter meter_;

 private:
  LedgerTables tables_;
  std::vector<TableBlock> blocks_;  ///< The blocks that are not written yet.
  std::uint64_t height_{};
  std::uint64_t productions_{};
  std::uint64_t reexports_{};
};

class OpenedValuesWriteCostTest : public WriteCostTest {
 protected:
  OpenedValuesWriteCostTest()
      : WriteCostTest(metered_genesis(true),
                      std::make_shared<const Keyring>(test::keyring_of({"EC"}, test::world_chain_id()))) {}
};

// If this test fails for a new trigger, add an event that fires it to measure_trade().
TEST_F(WriteCostTest, TheMeasuredTradeFiresEveryTrigger) {
  measure_trade();
  // A merger is rare, and moves the whole stock, so its cost is not measured.
  for (const char* signer : {"AE", "IN"})
    test::accept(world_, test::root(signer), R"({"action":"participant.merge","code":"AE","into":"IN"})");
  write(Batching::kEachBlock);
  std::set<std::string> triggers;
  for (const SchemaObject& object : expected_schema())
    if (object.kind == "trigger") triggers.insert(object.name);
  EXPECT_THAT(meter_.fired_triggers, testing::ContainerEq(triggers));
}

TEST_F(WriteCostTest, AnEventCostsTheSameInAMonthWithTenTimesTheTrade) {
  expect_a_busy_month_to_cost_the_same();
}

TEST_F(OpenedValuesWriteCostTest, AnEventCostsTheSameInAMonthWithTenTimesTheTrade) {
  expect_a_busy_month_to_cost_the_same();
}

// The first receipt of a month stores the median of the month before, and the usual delay of the last twelve.
TEST_F(WriteCostTest, ANewMonthCostsTheSameAfterTenTimesTheMonths) {
  const auto measure_after = [this](int months) {
    constexpr int kImportsPerMonth = 10;  // Months with fewer receipts do not count towards the usual delay.
    for (int month = 0; month < months; ++month) {
      begin_next_month();
      for (int index = 0; index < kImportsPerMonth; ++index) import_production();
    }
    write(Batching::kAllBlocks);
    measure_trade();  // gives each office the same previous month in both measurements
    begin_next_month();
    return measure_trade();
  };
  const Costs small = measure_after(14);
  expect_no_growth(small, measure_after(131));  // ends in the same month, eleven years later
}

TEST_F(WriteCostTest, AWithdrawnReceiptLeavesTheMedianOfItsMonth) {
  using testing::ElementsAre;
  world_.set_time(*parse_time("2007-02-28T23:00:00Z"));
  const std::string first = import_production();
  const std::string second = import_production();
  import_production();
  world_.set_time(*parse_time("2007-03-01T01:00:00Z"));
  const std::string only_one_in_march = import_production();
  write(Batching::kAllBlocks);
  EXPECT_THAT(stored_waits(), ElementsAre("02 3", "03 latest"));

  withdraw_receipt(first);
  write(Batching::kAllBlocks);
  EXPECT_THAT(stored_waits(), ElementsAre("02 2", "03 latest"));

  withdraw_receipt(only_one_in_march);
  write(Batching::kAllBlocks);
  EXPECT_THAT(stored_waits(), ElementsAre("02 latest"));

  sign_as("EC", test::confirm(first, "EC"));
  write(Batching::kAllBlocks);
  EXPECT_THAT(stored_waits(), ElementsAre("02 2", "03 latest"));

  // The row changes only once, from one month to the other.
  withdraw_receipt(second);
  sign_as("EC", test::confirm(second, "EC"));
  write(Batching::kAllBlocks);
  EXPECT_THAT(stored_waits(), ElementsAre("02 1", "03 latest"));
}

/// Histories that are valid, but far wider or deeper than honest trade.
class ExtremeHistoryTest : public WriteCostTest {
 protected:
  using Numbers = std::vector<std::string>;
  /// The most lines of sources that an event can have.
  static constexpr auto kLines = static_cast<std::int64_t>(kRepeatedMax);

  struct Reading {
    std::int64_t steps{};
    std::vector<std::string> cells;  ///< One column of the first page.
  };

  std::int64_t steps_to_write() { return write(Batching::kAllBlocks).at(0).second; }

  Reading read(const std::string& target, const std::string& column,
               access::AccessScope scope = access::AccessScope::kEverything) const {
    StepCounter counter;
    Database database = counter.open(file()).value();
    EXPECT_TRUE(apply_row_filter(database, {scope}));
    counter.take();
    const Result<QueryResult> page = [&]() -> Result<QueryResult> {
      TRY_ASSIGN(auto rows, open_rows_as(database, {scope}, parse_query(target + "&limit=1000").value()));
      return rows.page();
    }();
    Reading reading{counter.take(), {}};
    EXPECT_TRUE(page) << target << ": " << page.error().to_string();
    if (!page) return reading;
    const auto index = std::ranges::find(page->columns, column) - page->columns.begin();
    for (const auto& row : page->rows) reading.cells.push_back(row.at(index).text);
    return reading;
  }

  /// Adds `count` received certificates, each with `lines` draws of `centicarats` from every source. Without sources,
  /// they are production.
  Numbers add_leg(const std::string& exporter, const std::string& importer, std::int64_t count,
                  const Numbers& sources = {}, std::int64_t lines = 1, std::int64_t centicarats = 100) {
    std::vector<test::Draw> draws;
    for (const std::string& source : sources) draws.insert(draws.end(), lines, {source, centicarats});
    Numbers numbers(count);
    for (std::string& number : numbers) {
      number = test::certificate_number(exporter, ++serial_);
      const auto issue = draws.empty() ? test::production(world_, number, importer)
                                       : test::reexport(world_, number, importer, draws, "BW");
      sign_as(exporter, issue);
      sign_as(exporter, test::ship(number));
      receive(number, importer, issue.weight_centicarats());
    }
    return numbers;
  }

  /// Writes four legs of `width` certificates from BW to AE, and returns the last leg.
  Numbers write_four_legs(std::int64_t width, std::int64_t lines) {
    Numbers leg = add_leg("BW", "IN", width);
    leg = add_leg("IN", "AE", width, leg, lines);
    leg = add_leg("AE", "IN", width, leg, lines);
    leg = add_leg("IN", "AE", width, leg, lines);
    write(Batching::kAllBlocks);
    return leg;
  }

  /// Proposes a correction, and lets `other` sign it if that is needed.
  void correct(const std::string& number, const std::string& proposer, const std::string& other,
               const v1::Event& event) {
    sign_as(proposer, event);
    const auto correction = test::latest_correction(world_, number);
    if (correction.state() == v1::CORRECTION_STATE_PENDING) sign_as(other, test::sign_correction(correction));
  }

  /// Corrects the origins of a certificate from EC to IN to BW and the first `count` of CA, CB, CC and so on.
  void state_origins(const std::string& number, int count) {
    boost::json::array origins{"BW"};
    for (int index = 0; index < count; ++index)
      origins.emplace_back(std::string{static_cast<char>('C' + index / 26), static_cast<char>('A' + index % 26)});
    correct(number, "EC", "IN", test::amend_certificate(world_, number, {{"origins", origins}}));
  }

  /// Expects linear growth from two calls of `extend`, which lengthens a history and returns some work on all of it.
  template <typename Extend>
  static void expect_linear_growth(const Extend& extend) {
    constexpr int kShort = 40;
    const std::int64_t small = extend(kShort);
    EXPECT_LE(extend(3 * kShort), 5 * small) << "with four times the history";
  }

  std::uint64_t serial_ = 1'000;
};

/// Bounds for a certificate's three or four events or for an empty query, and for each line that must be visited.
constexpr std::int64_t kFixedSteps = 20'000;
constexpr std::int64_t kStepsPerLine = 300;

TEST_F(ExtremeHistoryTest, RepeatedLinesOfAncestorsCostTheWriterNothing) {
  add_leg("AE", "EC", 1, write_four_legs(1, kLines), kLines);
  EXPECT_LE(steps_to_write(), kFixedSteps + 2 * kLines * kStepsPerLine);  // The source is written again too.
}

TEST_F(ExtremeHistoryTest, ARoundTripWithRepeatedLinesIsOneAnomaly) {
  add_leg("AE", "BW", 1, write_four_legs(1, kLines), kLines);
  write(Batching::kAllBlocks);
  const Reading trips = read("anomalies?indicator=A20&party=BW", "value");
  EXPECT_THAT(trips.cells, testing::ElementsAre("256.00"));
  EXPECT_LE(trips.steps, kFixedSteps + 4 * kLines * kStepsPerLine);
}

// Each certificate draws on all those of the leg before, so 331,776 routes lead to the last one.
TEST_F(ExtremeHistoryTest, DistinctSourcesAreVisitedOnce) {
  constexpr std::int64_t kWidth = 24;
  const Numbers leg = write_four_legs(kWidth, 1);
  add_leg("AE", "EC", 1, leg);
  EXPECT_LE(steps_to_write(), kFixedSteps + kWidth * kWidth * kStepsPerLine);
  const std::string last = add_leg("AE", "BW", 1, leg).front();
  write(Batching::kAllBlocks);
  constexpr std::int64_t kBound = kFixedSteps + 3 * kWidth * kWidth * kStepsPerLine;
  const Reading trips = read("anomalies?indicator=A20&party=BW", "value");
  EXPECT_EQ(trips.cells, Numbers(kWidth, "1.00"));
  EXPECT_LE(trips.steps, kBound);
  EXPECT_LE(read("trace?number=" + last, "number").steps, kBound);
}

TEST_F(ExtremeHistoryTest, TheMostDistinctSourcesAreVisitedOnce) {
  const Numbers mixed = add_leg("IN", "AE", 1, add_leg("BW", "IN", kLines));
  add_leg("EC", "BW", 1, add_leg("AE", "EC", kLines, mixed));
  write(Batching::kAllBlocks);
  const Reading trips = read("anomalies?indicator=A20&party=BW", "value");
  EXPECT_EQ(trips.cells, Numbers(kLines, "1.00"));
  EXPECT_LE(trips.steps, kFixedSteps + 3 * kLines * kStepsPerLine);
}

TEST_F(ExtremeHistoryTest, ARoundTripHasTheCaratsOfItsLargestRoute) {
  const Numbers mined = add_leg("BW", "IN", 1);
  const Numbers little = add_leg("IN", "AE", 1, {mined[0], add_leg("EC", "IN", 1, {kOpeningLot}, 1, 300)[0]}, 1, 300);
  const Numbers much = add_leg("EC", "AE", 1, add_leg("IN", "EC", 1, mined, 1, 900), 1, 700);
  add_leg("AE", "BW", 1, {little[0], much[0]}, 1, 500);
  write(Batching::kAllBlocks);
  EXPECT_THAT(read("a20?subject=BW", "value").cells, testing::ElementsAre("5.00"));
}

TEST_F(ExtremeHistoryTest, RoundTripsOfOtherPartiesAndYearsAreNotSearched) {
  write_four_legs(12, 1);
  for (const auto scope : {access::AccessScope::kEverything, access::AccessScope::kWithoutDollars}) {
    const std::string target = "anomalies?indicator=A20&party=";
    EXPECT_GT(read(target + "IN&period.from=2007&period.to=2007Q4", "value", scope).steps, 2 * kFixedSteps);
    EXPECT_LE(read(target + "IN&period.from=2008&period.to=2008Q4", "value", scope).steps, kFixedSteps);
    EXPECT_LE(read(target + "EC", "value", scope).steps, kFixedSteps);
    EXPECT_LE(read(target + "EC&overview=1", "value", scope).steps, kFixedSteps);
  }
}

TEST_F(ExtremeHistoryTest, ACorrectionReadsOnlyTheDirectReexports) {
  const std::string first = test::certificate_number("BW", serial_ + 1);
  add_leg("AE", "EC", 20, write_four_legs(1, 20));
  write(Batching::kAllBlocks);
  correct(first, "IN", "BW", test::amend_receipt(world_, first, {{"usd", "999999.00"}}));
  EXPECT_LE(steps_to_write(), kFixedSteps + 20 * kStepsPerLine);
}

TEST_F(ExtremeHistoryTest, OriginsAreComparedOnceForRepeatedLines) {
  const std::string source = add_leg("EC", "IN", 1, {kOpeningLot}, kLines).front();
  add_leg("IN", "AE", 1, {source}, kLines);
  write(Batching::kAllBlocks);
  state_origins(source, 59);
  EXPECT_LE(steps_to_write(), kFixedSteps + 3 * kLines * kStepsPerLine);
  EXPECT_EQ(read("anomalies?indicator=A41", "first_number").cells, Numbers{source});
}

TEST_F(ExtremeHistoryTest, RemovingManyOriginsKeepsThoseOfOtherShipments) {
  const Numbers numbers = add_leg("EC", "IN", 2, {kOpeningLot});
  state_origins(numbers[0], 59);
  state_origins(numbers[1], 2);
  write(Batching::kAllBlocks);
  state_origins(numbers[0], 1);
  test::accept(world_, test::root("EC"), test::sign_correction(test::latest_correction(world_, numbers[0])));
  write(Batching::kAllBlocks);

  Database database = Database::open(file(), Database::Mode::kRead).value();
  Statement rows = database.prepare("SELECT origin FROM odd_origins ORDER BY origin").value();
  std::vector<std::string> origins;
  while (rows.step().value()) origins.push_back(rows.text(0));
  EXPECT_THAT(origins, testing::ElementsAre("BW", "CA", "CB"));
}

TEST_F(ExtremeHistoryTest, RepeatedLinesOfNotesAreVisitedOnce) {
  constexpr int kPurchases = 2;
  for (const auto& [id, kind] : {std::pair("L-1", "mine"), std::pair("L-2", "buyer")})
    sign_as("BW", test::with(R"({"action":"licence.grant","holder":"H","area":"BW-ORAPA"})",
                             {{"id", id}, {"kind", kind}, {"until_day", world_.today() + 1}}));
  sign_as("BW", test::with(R"({"action":"production.note","id":"N-0","licence":"L-1","carats":"256.00"})",
                           {{"mined_day", world_.today()}}));
  const auto name = [](int note) { return "N-" + std::to_string(note); };
  const auto all_of = [&](int note) {
    return boost::json::array(kLines, boost::json::object{{"note", name(note)}, {"carats", "1.00"}});
  };
  for (int note = 0; note < kPurchases; ++note)
    sign_as("BW", test::with(R"({"action":"purchase.note","licence":"L-2"})",
                             {{"id", name(note + 1)}, {"sources", all_of(note)}}));
  sign_as("BW", test::production(world_, "BW-0000001", "EC", 100 * kLines));
  sign_as("BW", test::with(R"({"action":"export.note","number":"BW-0000001"})", {{"sources", all_of(kPurchases)}}));
  write(Batching::kAllBlocks);
  const Reading transfers = read("diggings?number=BW-0000001", "note");
  EXPECT_EQ(std::ssize(transfers.cells), (kPurchases + 1) * kLines);
  EXPECT_LE(transfers.steps, kFixedSteps + (kPurchases + 1) * kLines * kStepsPerLine);
}

TEST_F(ExtremeHistoryTest, TasksDoNotReadSettledTrade) {
  const auto measure_after = [this](int imports) {
    add_history(imports);
    return Costs{{"today", read("today?participant=EC", "about").steps}};
  };
  const Costs small = measure_after(10);
  expect_no_growth(small, measure_after(100));
}

// The rules limit neither the replacements nor the corrections of a shipment.
TEST_F(ExtremeHistoryTest, CorrectedReplacementsAreFollowedOnce) {
  std::string number = ship_production();
  expect_linear_growth([&](int replacements) {
    for (int index = 0; index < replacements; ++index) {
      sign_as("BW", test::lost(number));
      correct(number, "BW", "EC", test::undo_step(world_, number, "loss"));
      sign_as("BW", test::lost(number));
      const std::string lost = std::exchange(number, test::certificate_number("BW", ++serial_));
      sign_as("BW", test::replace(world_, number, lost, "EC"));
    }
    write(Batching::kAllBlocks);
    return read("dollars?participant=BW", "cents").steps;
  });
}

TEST_F(ExtremeHistoryTest, OneSidedEffectsReadEachCorrectionOnceAndNoOtherTrade) {
  test::accept(world_, test::root("AE"), R"({"action":"ban.impose","origin":"BW","instrument":"Act 1"})");
  const std::string number = test::certificate_number("EC", ++serial_);
  sign_as("EC", test::reexport(world_, number, "IN", {{kOpeningLot, 100}}, "BW"));
  const auto cost = [this] { return read("anomalies?indicator=A47&overview=1", "value").steps; };
  expect_linear_growth([&](int corrections) {
    for (int index = 0; index < corrections; ++index) {
      sign_as("EC", test::ship(number));
      sign_as("EC", test::undo_step(world_, number, "shipment"));
    }
    write(Batching::kAllBlocks);
    return cost();
  });
  EXPECT_LE(read("anomalies?indicator=A01,A17&overview=1", "value").steps, kFixedSteps);
  const std::int64_t before = cost();
  add_history(50);
  expect_no_growth({{"A47", before}}, {{"A47", cost()}});
}

TEST_F(ExtremeHistoryTest, EachCorrectionReadsOnlyItsOwnSupplements) {
  const std::string number = import_production(test::kWeight / 2);
  const auto add_and_undo = [&](int supplements) {
    for (int index = 0; index < supplements; ++index) {
      const std::string id = "S" + std::to_string(++serial_);
      sign_as("EC", test::with(test::supplement(number, 100), {{"id", id}}));
      correct(number, "EC", "BW", test::amend_supplement(world_, number, id, {{"cancel", true}}));
    }
    return steps_to_write();
  };
  std::vector<std::int64_t> reading;
  expect_linear_growth([&](int supplements) {
    add_and_undo(supplements - 1);
    reading.push_back(read("flows?participant=EC", "cents").steps);
    return add_and_undo(1);
  });
  EXPECT_LE(reading.at(1), 5 * reading.at(0));
}

TEST_F(ExtremeHistoryTest, RefusedProposalsAreComparedOnce) {
  const std::string number = import_production();
  expect_linear_growth([&](int proposals) {
    for (int index = 0; index < 2 * proposals; ++index) {
      sign_as("BW", test::amend_certificate(world_, number, {{"usd", "5.00"}}));
      sign_as("EC", test::reject_correction(test::latest_correction(world_, number)));
    }
    write(Batching::kAllBlocks);
    const Reading notices = read("today?participant=BW&duty_id=correction_refused", "about");
    EXPECT_EQ(notices.cells, Numbers{test::latest_correction(world_, number).id()});
    return notices.steps;
  });
}

}  // namespace
}  // namespace kimberlite::tables
