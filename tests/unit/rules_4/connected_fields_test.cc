// Tests that the schema's option `needs_connected`, from which forms take their suggestions, agrees with the rules.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <set>
#include <string>
#include <utility>

#include "proto/messages/schema.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_4/rules_4_world.h"
#include "tests/unit/rules_5/stock_events.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

/// An event that names AO, which is not connected, in `field`.
struct UnconnectedRole {
  const char* field;
  const char* event;
  const char* signer = "EC";
};

constexpr UnconnectedRole kUnconnectedRoles[] = {
    {"code", R"({"action":"chair.select_vice","code":"AO"})"},
    {"code", R"({"action":"chair.handover","code":"AO","motion":"MO-1"})"},
    {"chair", R"({"action":"group.appoint","group":"WGM","name":"Monitoring","chair":"AO"})"},
    {"about", R"({"action":"indication.raise","id":"IND-1","about":"AO","source":"press","text":"stones"})", "BW"},
    {"target", R"({"action":"notice.nonreporting","target":"AO","periods":["2006Q1"]})"},
    {"code", R"({"action":"participant.merge","code":"AO","into":"EC"})"},
    {"into", R"({"action":"participant.merge","code":"EC","into":"AO"})"},
    {"monitors", R"({"action":"plan.propose","id":"AP-1","cause":"no papers","monitors":["AO"],
                     "steps":[{"text":"register diggers","due_date":"2007-12-01"}]})",
     "GH"},
    {"participant", R"({"action":"prefix.register","prefix":"QQ","participant":"AO"})"},
    {"owner", R"({"action":"recommendation.make","id":"R-1","review":"that of 2006","owner":"AO","text":"count"})"},
    {"participant", R"({"action":"review.call","id":"RM-1","kind":"mission","participant":"AO",
                        "from_date":"2007-12-01","to_date":"2007-12-05"})"},
    {"leader", R"({"action":"review.team","id":"RV-1","leader":"AO","governments":["IN"],"observers":["WDC"]})"},
    {"governments", R"({"action":"review.team","id":"RV-1","leader":"BW","governments":["AO"],"observers":["WDC"]})"},
    {"addressee", R"({"action":"stats.query","id":"SQ-1","addressee":"AO","period":"2007Q1","text":"why?"})"},
};

TEST(Unconnected, AreRefusedInTheFieldsThatTheSchemaMarks) {
  World world = partial_world();
  accept(world, root("ZA"),
         R"({"action":"review.invite","id":"RV-1","round":1,"from_date":"2007-12-01","to_date":"2007-12-05"})");
  std::set<std::pair<std::string, std::string>> refused;
  for (const UnconnectedRole& role : kUnconnectedRoles) {
    SCOPED_TRACE(role.event);
    expect_refused(world, root(role.signer), role.event, Reason::NOT_CONNECTED);
    refused.emplace(boost::json::parse(role.event).at("action").as_string().c_str(), role.field);
  }
  World newer = world_under(5, add_unconnected_participants);
  expect_refused(newer, root("EC"), motion_for(newer, stock_addition("MO-1", "ADDED", "AO")), Reason::NOT_CONNECTED);
  refused.emplace("stock.add", "holder");
  std::set<std::pair<std::string, std::string>> marked;
  for (const EventKind& kind : event_kinds())
    for (int index = 0; index < kind.type->field_count(); ++index)
      if (field_option(*kind.type->field(index)).needs_connected())
        marked.emplace(kind.name, kind.type->field(index)->name());
  EXPECT_EQ(marked, refused);
}

}  // namespace
}  // namespace kimberlite::ledger
