// Tests the warnings against counting goods twice when a participant joins, and follows their advice.

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "node/prepare/consequences.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/civil_time.h"
#include "proto/text/message_json.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/stock_events.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::prepare {
namespace {

using namespace test;

class JoiningWithHistory : public testing::TestWithParam<std::uint32_t> {
 protected:
  using Lines = std::vector<std::string>;

  static v1::Genesis genesis() {
    v1::Genesis result = small_genesis(GetParam());
    ledger::add_unconnected_participants(result);
    result.clear_lots();
    fill(*result.add_lots(), {{"lot", "OPEN-IN"}, {"holder", "IN"}, {"unknown_origin", true}, {"carats", "5.00"}});
    return result;
  }
  void sign(const std::string& party, const AnyEvent& event) { accept(world_, office_key(party), event); }
  void send(const std::string& number, const std::string& importer) {
    sign(number.substr(0, 2), production(world_, number, importer));
    sign(number.substr(0, 2), ship(number));
  }
  void connect_with_stock() {
    const boost::json::object lot{{"lot", "OPEN-AO"}, {"origin", "BW"}, {"carats", "10000.00"}};
    ledger::connect(world_, "AO", {{"stock", boost::json::array(1, lot)}});
  }
  /// Returns each warning as "NAME:REMEDY", and adds " refused" if clients refuse the event.
  std::string warned(const std::string& party, const AnyEvent& input) {
    DeclaredLots lots([&](const std::string&, const RecordVisitor& visit) -> Result<void> {
      for (const v1::LotRecord& lot : world_.state().lots()) visit(lot.SerializeAsString());
      return {};
    });
    std::vector<EventWarning> warnings;
    add_connection_warnings({world_.state(), input.event, {party, world_.now()}, warnings}, lots);
    std::string text;
    for (const EventWarning& one : warnings) text.append(one.name).append(":").append(text_at(one.values, "remedy"));
    Advice advice{warnings, {}};
    return draw_consequences({Way::kCommand, input.event, {}}, advice) ? text + " refused" : text;
  }
  Lines duties(const std::string& number) {
    return played_.rows("SELECT duty_id FROM today WHERE about = '" + number + "' ORDER BY 1");
  }
  void expect_doubt(const std::string& number, const std::string& importer, bool is_expected) {
    SCOPED_TRACE(number);
    EXPECT_EQ(warned(importer, confirm(number, importer)).starts_with("opening_stock"), is_expected);
    EXPECT_EQ(duties(number), Lines{is_expected ? "stock_to_compare" : "to_arrive"});
  }

  const bool can_correct_ = has_feature(GetParam(), RulesFeature::kCorrections);
  tables::LedgerWithTables played_{genesis()};
  World& world_ = played_.world;
};

INSTANTIATE_TEST_SUITE_P(Rules, JoiningWithHistory, testing::Values(4U, 5U));

TEST_P(JoiningWithHistory, TheWarningAndTheDutyNeedAnEarlierShipmentAndAFittingLot) {
  const std::string earlier = format_date(world_.today() - 5);
  for (const std::string importer : {"IN", "EC"}) {
    const std::string number = importer == "IN" ? "BW-0000011" : "BW-0000012";
    sign("BW", with(production(world_, number, importer),
                    {{"issue_date", earlier}, {"expiry_day", world_.today() + 9}, {"late_cause", "history"}}));
    sign("BW", with(ship(number), {{"ship_date", earlier}, {"late_cause", "history"}}));
    expect_doubt(number, importer, importer == "IN");
  }
  send(kNumber, "AO");
  send("ZA-0000001", "AO");
  connect_with_stock();
  send("BW-0000002", "AO");
  expect_doubt(kNumber, "AO", true);
  expect_doubt("ZA-0000001", "AO", false);
  expect_doubt("BW-0000002", "AO", false);

  EXPECT_EQ(warned("AO", acknowledge(kNumber)), "");
  accept(world_, root("AO"), R"({"action":"participant.receipts","policy":"importer_suffices"})");
  EXPECT_EQ(warned("AO", acknowledge(kNumber)), "opening_stock:ask_office");
  const v1::Event dated = with(confirm(kNumber, "AO"), {{"receipt_day", world_.today()}});
  EXPECT_NE(warned("AO", dated), "");
  world_.advance_days(1);
  EXPECT_EQ(warned("AO", dated), "") << "the office states that the goods arrived after it had joined";
}

TEST_P(JoiningWithHistory, TheAdviceEndsTheTaskAndAddsNoCarats) {
  send(kNumber, "AO");
  send("BW-0000002", "AO");
  sign("BW", ledger::record_receipt(world_, "BW-0000002"));
  connect_with_stock();
  EXPECT_EQ(warned("AO", ledger::confirm_alone("BW-0000002", "AO")), can_correct_ ? "opening_stock:leave" : "");
  EXPECT_EQ(warned("AO", confirm(kNumber, "AO")), can_correct_ ? "opening_stock:write_off" : "opening_stock:note");
  sign("AO", arrive(kNumber));
  EXPECT_EQ(duties(kNumber), Lines{"stock_to_compare"});
  if (can_correct_) {
    sign("AO", ledger::confirm_alone(kNumber, "AO"));
    EXPECT_EQ(duties(kNumber), Lines{"stock_to_settle"});
    sign("AO",
         with(polishing(world_, "AO-W-1", {{"OPEN-AO", kWeight}}), {{"kind", "never_there"}, {"cause", kNumber}}));
  } else {
    sign("AO", with(R"({"action":"cert.note","text":"invoice filed"})", {{"number", kNumber}}));
    sign("AO", with(R"({"action":"cert.note","text":"not in opening stock"})", {{"number", kNumber}}));
    EXPECT_EQ(played_.rows("SELECT remarks FROM today WHERE duty_id = 'stock_to_compare' AND "
                           "instr(next, '\"in opening stock\"')"),
              Lines{R"("invoice filed"; "not in opening stock")"});
    sign("AO", with(R"({"action":"cert.note","text":"in opening stock"})", {{"number", kNumber}}));
  }
  EXPECT_EQ(duties(kNumber), Lines{});
  EXPECT_EQ(played_.rows("SELECT sum(left_centicarats) FROM stock WHERE participant = 'AO'"), Lines{"1000000"});
}

TEST_P(JoiningWithHistory, AnEarlierArrivalStaysATaskUntilItIsWrittenOffOrExplained) {
  const Lines numbers{kNumber, "BW-0000002", "ZA-0000001"};
  const std::int32_t arrived = world_.today();
  const auto note = [&](const char* text) {
    sign("AO", with(R"({"action":"cert.note"})", {{"number", "BW-0000002"}, {"text", text}}));
  };
  const auto unsettled = [&] {
    return played_.rows("SELECT about FROM today WHERE duty_id = 'stock_to_settle' AND participant = 'AO' ORDER BY 1");
  };
  for (const std::string& number : numbers) send(number, "AO");
  connect_with_stock();
  note("may be in OPEN-AO");
  world_.advance_days(1);
  for (const std::string& number : numbers)
    sign("AO", with(ledger::confirm_alone(number, "AO"), {{"receipt_day", arrived}, {"late_cause", "history"}}));
  ASSERT_EQ(unsettled(), (can_correct_ ? Lines{kNumber, "BW-0000002"} : Lines{}));
  if (!can_correct_) return;

  note("invoice filed");
  EXPECT_EQ(unsettled().size(), 2U);
  note("not in opening stock");
  const auto write_off = [&](const std::string& id, const std::string& cause, std::int64_t weight) {
    sign("AO", with(polishing(world_, id, {{"OPEN-AO", weight}}), {{"kind", "never_there"}, {"cause", cause}}));
  };
  write_off("AO-W-1", "BW-00000017", kWeight);
  EXPECT_EQ(unsettled(), Lines{kNumber});
  sign("AO", R"({"action":"correct.write_off","id":"AO-W-1","cause":"wrong number"})");
  write_off("AO-W-3", kNumber, kWeight - 1);
  EXPECT_EQ(unsettled(), Lines{kNumber});
  write_off("AO-W-2", "counted as bw-0000001", 1);
  EXPECT_EQ(unsettled(), Lines{});
  sign("AO", R"({"action":"correct.write_off","id":"AO-W-2","cause":"wrong lot"})");
  EXPECT_EQ(unsettled(), Lines{kNumber});
}

TEST_P(JoiningWithHistory, ARecordedExportIsAttestedAndASecondIssueCanBeRepaired) {
  const std::string number = "AO-0000104";
  const std::string id = number + "-EC";
  sign("EC", ledger::record_printed(world_, number, "EC"));
  sign("EC", ledger::confirm_alone(id, "EC"));
  connect_with_stock();
  EXPECT_EQ(warned("AO", production(world_, number, "EC")), "recorded_export: refused");
  EXPECT_EQ(warned("AO", production(world_, number, "IN")), "recorded_number:");
  EXPECT_EQ(warned("AO", ledger::attest(id)), "");
  sign("AO", ledger::contest(id));
  EXPECT_EQ(warned("AO", production(world_, number, "EC")), "");

  send(number, "EC");
  EXPECT_EQ(warned("AO", ledger::attest(id)), can_correct_ ? "issued_again:cancel" : "issued_again:void_record");
  sign("AO", ledger::attest(id));
  if (can_correct_) {
    sign("AO", with(R"({"action":"correct.cancel","cause":"entered twice"})", {{"number", number}}));
  } else {
    sign("EC", ledger::void_record(id));
    sign("EC", ledger::confirm_alone(number, "EC"));
  }
  EXPECT_EQ(played_.rows("SELECT key FROM certificates WHERE presented_twice"), Lines{});
  EXPECT_EQ(played_.rows("SELECT flow, sum(certificates) FROM flows GROUP BY 1 ORDER BY 1"),
            (Lines{"export 1", "import 1"}));
}

}  // namespace
}  // namespace kimberlite::prepare
