#include "tests/unit/oracle/typed_events.h"

#include <boost/json.hpp>

#include "node/prepare/completion.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "tests/world/must.h"

namespace kimberlite::oracle {

TypedEvent read_typed(const test::World& world, const std::string& json) {
  boost::json::object fields = boost::json::parse(json).as_object();
  const std::string actor = text_at(fields, "actor");
  const std::string action = text_at(fields, "action");
  fields.erase("actor");
  test::Signer signer = test::office_key(actor);
  if (action == "receipt.acknowledge" || action == "receipt.dispute") signer = test::trader(actor);
  if (action == "cert.coapprove") signer = test::observer(actor);
  const prepare::Office office{.holder = test::default_office(actor), .day = world.today(), .party = actor};
  const v1::Event typed = *test::must(event_from_json(fields));
  return {signer, prepare::complete(world.state(), world.now(), office, typed, fields).event,
          fields.contains("motion")};
}

bool enter_typed(repairability::Offices& offices, const std::string& json) {
  const auto [signer, event, needs_motion] = read_typed(offices.world(), json);
  return needs_motion ? offices.decide(signer.party, event) : offices.submit(signer, event);
}

}  // namespace kimberlite::oracle
