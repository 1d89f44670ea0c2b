#include "tests/unit/rules_4/rules_4_world.h"

#include "kimberlite/v1/motions.pb.h"
#include "proto/crypto/digest.h"

namespace kimberlite::ledger {

test::World world_under(std::uint32_t rules, const GenesisChange& change) {
  v1::Genesis genesis = test::small_genesis(rules);
  if (change) change(genesis);
  test::World world(genesis);
  world.set_time(*parse_time("2007-03-01T12:00:00Z"));
  return world;
}

void upgrade_to_4(test::World& world) {
  test::accept(world, test::root("EC"), R"({"action":"rules.begin","number":4})");
  world.set_time(TimeMs{world.now().value + 1});
}

v1::Event event_from(const boost::json::object& event) {
  return test::AnyEvent(boost::json::serialize(event).c_str()).event;
}

std::string in_days(const test::World& world, int days) {
  return format_time(TimeMs{world.now().value + days * kDayMs});
}

std::string date_in(const test::World& world, int days) {
  return format_date(world.today() + days);
}

v1::Event motion_for(const test::World& world, const boost::json::object& event, int days) {
  return event_from(
      {{"action", "motion.open"}, {"id", event.at("motion")}, {"closes", in_days(world, days)}, {"event", event}});
}

void support_by_four(test::World& world, const std::string& id) {
  for (const char* code : {"BW", "EC", "IN", "AE"})
    test::accept(world, test::root(code), event_from({{"action", "motion.support"}, {"id", id}}));
}

v1::Event close_as(const std::string& id, const std::string& result) {
  return event_from({{"action", "motion.close"}, {"id", id}, {"result", result}});
}

void adopt_event(test::World& world, const boost::json::object& event) {
  const std::string id(event.at("motion").as_string());
  test::accept(world, test::root("BW"), motion_for(world, event));
  support_by_four(world, id);
  world.advance_days(10);
  test::accept(world, test::root("BW"), close_as(id, "adopted"));
}

v1::Event proposed_in(const test::World& world, const std::string& id) {
  v1::Event event;
  event.ParseFromString(record_in<v1::ProposalRecord>(world, id).event());
  return event;
}

v1::KeyRecord key_record_of(const test::World& world, const test::Signer& signer) {
  return world.state().record<v1::KeyRecord>(signing_key_key(signer.public_bytes()));
}

test::Signer fresh_key(const std::string& party, const std::string& name) {
  return {party, &test::key_named(party + "/" + name)};
}

std::string recovery_digest(const test::Signer& signer) {
  return sha256(signer.public_key().view()).hex();
}

}  // namespace kimberlite::ledger
