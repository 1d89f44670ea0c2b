// Tests which notes and write-offs settle the task about goods that may count twice, and that the cost of listing tasks
// grows no faster than the history. paper_history_test covers exports.
#include "node/facts/stock_statements.h"

#include <gtest/gtest.h>
#include <sqlite3.h>

#include <boost/json.hpp>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/rules_5/stock_events.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::facts {
namespace {

using namespace test;

TEST(StockStatements, OnlyAWholePhraseIsAStatement) {
  EXPECT_EQ(stock_statement_in("in opening stock"), "included");
  EXPECT_EQ(stock_statement_in(" Not in  opening stock. "), "excluded");
  EXPECT_EQ(stock_statement_in("Written off as IN-w-1."), "written_off:IN-w-1");
  for (const char* text : {"", ".", "not in opening stock?", "probably not in opening stock", "not in OPEN-IN",
                           "written off as", "written off as IN-1 or IN-2", "not written off as IN-1"})
    EXPECT_EQ(stock_statement_in(text), "") << text;
}

TEST(StockStatements, FindsEveryNumberInACause) {
  using Numbers = std::set<std::string>;
  EXPECT_EQ(numbers_in_cause("bw-0000001 (BW-0000001-IN2)"), Numbers{"BW-0000001"});
  EXPECT_EQ(numbers_in_cause("NoBW-00000017/BW-0000001"), (Numbers{"BW-00000017", "BW-0000001"}));
  for (const char* text : {"", "-", "BW-", "W-0000001", "BW-000001", "BW-000000001", "2027-01-31"})
    EXPECT_EQ(numbers_in_cause(text), Numbers{}) << text;
}

class StockToSettle : public testing::Test {
 protected:
  using Lines = std::vector<std::string>;
  static constexpr std::int64_t kReceived = 1'000;

  static v1::Genesis genesis() {
    v1::Genesis result = small_genesis(5);
    ledger::add_unconnected_participants(result);
    result.clear_lots();
    fill(*result.add_lots(), {{"lot", "OPEN-IN"}, {"holder", "IN"}, {"unknown_origin", true}, {"carats", "5000.00"}});
    return result;
  }
  void sign(const std::string& party, const AnyEvent& event) { accept(world_, office_key(party), event); }
  /// India confirms a shipment that left before the ledger began.
  void receive(const std::string& number) {
    const std::int32_t left = world_.today() - 5;
    sign("BW", with(production(left, number, "IN", kReceived), {{"late_cause", "history"}}));
    sign("BW", with(ship(number), {{"ship_day", left}, {"late_cause", "history"}}));
    sign("IN", ledger::confirm_alone(number, "IN", kReceived));
  }
  void record_copy(const std::string& importer, bool is_first) {
    const v1::Event event = ledger::record_printed(world_, "AO-0000001", importer, kReceived);
    sign(importer, is_first ? event : with(event, {{"duplicate_cause", "another parcel"}}));
  }
  void note(const std::string& number, const std::string& text, const std::string& party = "IN") {
    sign(party, with(R"({"action":"cert.note"})", {{"number", number}, {"text", text}}));
  }
  void write_off(const std::string& id, const std::string& cause, std::int64_t weight) {
    sign("IN", with(polishing(world_, id, {{"OPEN-IN", weight}}), {{"kind", "never_there"}, {"cause", cause}}));
  }
  Lines tasks(const std::string& columns) {
    return played_.rows("SELECT " + columns + " FROM today WHERE duty_id = 'stock_to_settle' ORDER BY about");
  }
  Lines open_carats() { return tasks("about, CAST(remarks AS INTEGER)"); }

  /// Returns the steps of SQLite's virtual machine for listing all tasks about certificates.
  int listing_steps() {
    sqlite3* database = nullptr;
    sqlite3_stmt* query = nullptr;
    EXPECT_EQ(sqlite3_open_v2(played_.file().c_str(), &database, SQLITE_OPEN_READONLY, nullptr), SQLITE_OK);
    EXPECT_EQ(sqlite3_prepare_v2(database, "SELECT * FROM certificate_duties", -1, &query, nullptr), SQLITE_OK);
    while (sqlite3_step(query) == SQLITE_ROW) {
    }
    const int steps = sqlite3_stmt_status(query, SQLITE_STMTSTATUS_VM_STEP, 0);
    EXPECT_EQ(sqlite3_finalize(query), SQLITE_OK);
    sqlite3_close(database);
    return steps;
  }
  /// Calls `add` with 1 to 36, and expects that the last third adds hardly more steps than the second.
  void expect_linear_cost(const std::function<void(int)>& add) {
    constexpr int kThird = 12;
    std::vector<int> steps;
    for (int count = 1; count <= 3 * kThird; ++count) {
      add(count);
      if (count % kThird == 0) steps.push_back(listing_steps());
    }
    EXPECT_GT(steps[1], steps[0]);
    EXPECT_LE(steps[2] - steps[1], (steps[1] - steps[0]) * 105 / 100);
  }

  tables::LedgerWithTables played_{genesis()};
  World& world_ = played_.world;
};

TEST_F(StockToSettle, ProseIsQuotedAndOnlyTheImportersLatestStatementCounts) {
  receive(kNumber);
  note(kNumber, "These goods ARE part of OPEN-IN.");
  note(kNumber, "not in opening stock", "BW");
  EXPECT_EQ(tasks("remarks"), Lines{R"(10.00 ct, OPEN-IN; "These goods ARE part of OPEN-IN.")"});
  EXPECT_EQ(tasks(R"(next GLOB '*"not in opening stock"*"written off as ID"*')"), Lines{"1"});
  note(kNumber, "not in opening stock");
  for (const char* text : {"invoice", "waybill", "photos", "packing list", "licence"}) note(kNumber, text);
  EXPECT_EQ(open_carats(), Lines{});
  note(kNumber, "in opening stock");
  EXPECT_EQ(open_carats(), Lines{"BW-0000001 10"});
}

TEST_F(StockToSettle, AWriteOffOfSeveralCertificatesIsQuotedAndCountsOnceWhenConfirmed) {
  receive("BW-0000001");
  receive("BW-0000002");
  write_off("IN-W1", "BW-0000001, BW-0000002", 1'600);
  EXPECT_EQ(tasks("remarks"), Lines(2, R"(10.00 ct, OPEN-IN; IN-W1 (16.00 ct): "BW-0000001, BW-0000002")"));
  note("BW-0000002", "written off as IN-W1");
  EXPECT_EQ(open_carats(), Lines{"BW-0000001 10"});
  world_.advance_days(1);
  note("BW-0000001", "written off as IN-W1");
  EXPECT_EQ(open_carats(), Lines{"BW-0000001 4"});
  write_off("IN-W2", "the rest of BW-0000001", 400);
  EXPECT_EQ(open_carats(), Lines{});
  sign("IN", R"({"action":"correct.write_off","id":"IN-W1","cause":"wrong lot"})");
  EXPECT_EQ(open_carats(), (Lines{"BW-0000001 6", "BW-0000002 10"}));
}

TEST_F(StockToSettle, ANoteCannotCountAWriteOffASecondTime) {
  receive("BW-0000001");
  receive("BW-0000002");
  write_off("IN-W1", "BW-0000001", 500);
  note("BW-0000001", "written off as IN-W1");
  note("BW-0000002", "written off as IN-W1");
  EXPECT_EQ(open_carats(), (Lines{"BW-0000001 5", "BW-0000002 10"}));
}

TEST_F(StockToSettle, AWriteOffWithoutTheFullNumberIsQuotedAndCanBeConfirmed) {
  for (const char* number : {"BW-0000001", "BW-0000002", "BW-0000003"}) receive(number);
  write_off("IN-W1", "BW-0000001 and 2", 1'900);
  write_off("IN-W2", "counted twice", 1'000);
  EXPECT_EQ(tasks("remarks GLOB '*IN-W1 (19.00 ct)*', remarks GLOB '*IN-W2 (10.00 ct)*'"), Lines(2, "1 1"));
  note("BW-0000002", "written off as IN-W1");
  note("BW-0000003", "written off as IN-W2");
  EXPECT_EQ(open_carats(), Lines{"BW-0000002 1"});
}

TEST_F(StockToSettle, AWriteOffDoesNotSettleTwoCopiesOfANumber) {
  record_copy("IN", true);
  sign("IN", ledger::confirm_alone("AO-0000001-IN", "IN", kReceived));
  write_off("IN-W1", "AO-0000001", kReceived);
  EXPECT_EQ(open_carats(), Lines{});
  record_copy("IN", false);
  sign("IN", ledger::confirm_alone("AO-0000001-IN2", "IN", kReceived));
  note("AO-0000001-IN", "written off as IN-W1");
  EXPECT_EQ(open_carats(), Lines{"AO-0000001-IN2 10"});
}

TEST_F(StockToSettle, TasksCostLinearlyInReceiptsNotesAndWriteOffs) {
  expect_linear_cost([&](int count) {
    const std::string number = certificate_number("BW", count);
    receive(number);
    write_off("IN-A-" + number, number, 1);
    write_off("IN-B-" + number, number + " and " + kNumber, 1);
    write_off("IN-C-" + number, "counted twice", 1);
    note(number, "written off as IN-B-" + number);
  });
}

TEST_F(StockToSettle, TasksCostLinearlyInTheCopiesOfANumber) {
  const Lines importers{"AE", "BW", "EC", "IN"};
  expect_linear_cost([&](int count) { record_copy(importers[count % importers.size()], count == 1); });
}

TEST_F(StockToSettle, TasksCostLinearlyInReplacements) {
  // Each certificate is replaced `count` times, and its last replacement then awaits an export note.
  int last = 0;
  std::vector<int> steps;
  Lines replacements;
  for (const int count : {1, 10, 20}) {
    sign("BW", production(world_, certificate_number("BW", ++last), "EC"));
    sign("BW", ship(certificate_number("BW", last)));
    for (int done = 0; done < count; ++done, ++last) {
      sign("BW", lost(certificate_number("BW", last)));
      sign("BW", replace(world_.today(), certificate_number("BW", last + 1), certificate_number("BW", last), "EC"));
    }
    replacements.push_back(certificate_number("BW", last));
  }
  accept(world_, root("BW"), R"({"action":"controls.require","from":"2006-01-01T00:00:00Z"})");
  for (const std::string& number : replacements) {
    sign("BW", undo_step(world_, number, "shipment"));
    steps.push_back(listing_steps());
  }
  EXPECT_EQ(played_.rows("SELECT about FROM today WHERE duty_id = 'export_note_to_add' ORDER BY 1"), replacements);
  EXPECT_LE(steps[2] - steps[1], (steps[1] - steps[0]) * 5 / 2);
}

}  // namespace
}  // namespace kimberlite::facts
