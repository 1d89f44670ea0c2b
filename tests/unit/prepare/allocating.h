// A fixture that enters events through the handler of /v1/complete, with the real rules and tables.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/prepare/request/completion_request.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "tests/unit/prepare/world_status.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::prepare {

class Allocating : public testing::Test {
 protected:
  Allocating() { ledger_.advance_days(60); }

  void send(const std::string& number, int carats, const std::string& owner = "01") {
    test::accept(world_, test::office_key(number.substr(0, 2)),
                 test::with(test::production(world_, number, party_, carats * 100L),
                            {{"importer_trader", party_ + "-TRADER-" + owner}}),
                 test::ship(number));
  }
  v1::Event receipt(const std::string& number, int carats) {
    return test::with(test::confirm(number, party_, carats * 100L), {{"cause", "inspected"}});
  }
  /// Each import arrives one day after the one before.
  void receive(const std::string& number, int carats, const std::string& owner = "01") {
    ledger_.advance_days(1);
    send(number, carats, owner);
    test::accept(world_, test::office_key(party_), receipt(number, carats));
  }

  boost::json::object issue(int carats, boost::json::object fields = {{"origin", "BW"}}) {
    fields.insert(
        {{"basis", "reexport"}, {"allocated", true}, {"origin", nullptr}, {"exporter_trader", party_ + "-TRADER-01"}});
    return event_to_json(test::with(test::production(world_, party_ + "-0000001", "AE", carats * 100L), fields));
  }
  boost::json::object write_off(int carats, boost::json::object fields = {}) {
    fields.insert({{"action", "stock.write_off"},
                   {"kind", "polished"},
                   {"carats", std::to_string(carats)},
                   {"trader", party_ + "-TRADER-01"},
                   {"allocated", true}});
    return fields;
  }
  static boost::json::object correction(boost::json::object fields) {
    fields.insert({{"action", "correct.certificate"}, {"number", "IN-0000001"}, {"cause", "mistyped"}});
    return fields;
  }

  boost::json::array entries(const std::vector<boost::json::object>& events, const test::Signer& signer) {
    const auto height = std::stoull(ledger_.rows("SELECT height FROM tables").front());
    CompletionContext context{.state = world_.state(), .status = test::WorldStatus{world_.now()}, .genesis_time = {}};
    context.lookups.height = height + lag_;
    context.lookups.tables = context.lookups.stock = [&](const std::string& target) -> std::optional<TableResponse> {
      return TableResponse{tables::to_json(tables::run_query(database_, tables::parse_query(target).value()).value())};
    };
    context.lookups.records = [&](const std::string& prefix, const RecordVisitor& visit) -> Result<void> {
      for (const std::string& key : ledger_.rows("SELECT 'write-off/' || key FROM write_offs ORDER BY key"))
        if (key.starts_with(prefix) && !visit(world_.state().get(key).value())) break;
      return {};
    };
    boost::json::object body{{"key", signer.public_key().hex()},
                             {"try", true},
                             {"day", format_date(world_.today() - days_behind_utc_)},
                             {"events", boost::json::array(events.begin(), events.end())}};
    if (are_rows_) body["rows"] = boost::json::array(events.size(), boost::json::object());
    return complete_events(context, parse_completion_request(boost::json::serialize(body)).value())
        .value()
        .at("events")
        .as_array();
  }
  boost::json::object entry(const boost::json::object& event) {
    return entries({event}, test::office_key(party_)).at(0).as_object();
  }
  /// Returns the event that the ledger accepted.
  boost::json::object enter(const boost::json::object& event) {
    boost::json::object completed = entry(event).at("event").as_object();
    test::accept(world_, test::office_key(party_), event_from_json(completed).value());
    return completed;
  }

  /// Returns the move that the refusal of `event` offers, followed by the completed event.
  std::vector<v1::Event> with_move(const boost::json::object& event) {
    const boost::json::object refused = entry(event);
    EXPECT_TRUE(refused.contains("move")) << refused;
    EXPECT_THAT(json_text(refused.at("refusal").at("message")),
                testing::Not(testing::ContainsRegex("missing imports|must first")))
        << "the move is the only remedy";
    auto typed = boost::json::value_to<std::vector<boost::json::object>>(refused.at("move").at("events"));
    typed.push_back(event);
    std::vector<v1::Event> events;
    for (const boost::json::value& one : entries(typed, test::office_key(party_)))
      events.push_back(event_from_json(one.at("event").as_object()).value());
    return events;
  }
  /// Signs with_move(), and returns the sources of all write-offs that then count.
  std::vector<std::string> move_for(const boost::json::object& event) {
    EXPECT_EQ(world_.submit(test::office_key(party_), with_move(event)).verdict(), "accepted");
    return ledger_.rows("SELECT sources FROM written_off WHERE NOT cancelled ORDER BY 1");
  }
  std::string refusal_without_move(const boost::json::object& event) {
    const boost::json::object refused = entry(event);
    EXPECT_FALSE(refused.contains("move"));
    return json_text(refused.at("refusal").at("message"));
  }
  static boost::json::object from(const char* number, int carats) {
    return {
        {"allocated", false},
        {"sources", boost::json::array{boost::json::object{{"number", number}, {"carats", std::to_string(carats)}}}}};
  }

  /// Returns the sources of an accepted event, "on ledger", or the reason for its refusal.
  static std::string outcome(const boost::json::value& result) {
    if (result.as_object().contains("on_ledger")) return "on ledger";
    if (result.as_object().contains("refusal")) return json_text(result.at("refusal").at("reason"));
    std::string text;
    for (const boost::json::value& source : result.at("event").at("sources").as_array())
      text += (text.empty() ? "" : " ") + json_text(source.at("number")) + ":" + json_text(source.at("carats"));
    return text;
  }
  static std::string warning(const boost::json::object& result, const char* name) {
    for (const boost::json::value& one : result.at("doubts").as_array())
      if (one.at("doubt") == name) return boost::json::serialize(one.at("values"));
    return "";
  }

  tables::LedgerWithTables ledger_{test::small_genesis(kNewestRulesVersion)};
  tables::Database database_ = tables::Database::open(ledger_.file(), tables::Database::Mode::kRead).value();
  test::World& world_ = ledger_.world;
  std::string party_ = "IN";
  std::uint64_t lag_ = 0;
  int days_behind_utc_ = 0;
  bool are_rows_ = false;
};

}  // namespace kimberlite::prepare
