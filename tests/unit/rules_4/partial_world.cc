#include "tests/unit/rules_4/partial_world.h"

#include "kimberlite/v1/recording.pb.h"
#include "proto/messages/event.h"

namespace kimberlite::ledger {
namespace {

template <typename Event>
void set_printed_amounts(Event& event, std::int64_t weight) {
  event.set_weight_centicarats(weight);
  event.set_value_cents(test::kValue);
  event.set_parcels(2);
  v1::HsLine& line = *event.add_hs_lines();
  line.set_code("710231");
  line.set_weight_centicarats(weight);
  line.set_value_cents(test::kValue);
}

}  // namespace

void add_unconnected_participants(v1::Genesis& genesis) {
  for (const char* code : {"AO", "NA", "RU"}) {
    test::fill(*genesis.add_participants(),
               {{"code", code}, {"name", code}, {"member_states", 1}, {"role", "producer"}, {"unconnected", true}});
    test::fill(*genesis.add_prefixes(), {{"prefix", code}, {"participant", code}});
  }
}

test::World partial_world(const GenesisChange& change) {
  return world_under(4, [&](v1::Genesis& genesis) {
    add_unconnected_participants(genesis);
    if (change) change(genesis);
  });
}

v1::Event record_printed(const test::World& world, const std::string& number, const std::string& importer,
                         std::int64_t weight) {
  v1::CertificateRecordPrinted event;
  event.set_number(number);
  event.set_body(test::default_office(importer));
  event.set_exporter(number.substr(0, 2));
  event.add_origins(number.substr(0, 2));
  set_printed_amounts(event, weight);
  event.set_issue_day(world.today() - 3);
  event.set_expiry_day(event.issue_day() + test::kValidityDays);
  event.set_importer_trader(test::default_trader(importer));
  return make_event(event);
}

v1::Event amend_record(const test::World& world, const std::string& id, std::int64_t weight) {
  const v1::CertificateRecord record = world.state().certificate(id);
  v1::CertificateAmendRecord event;
  event.set_number(id);
  set_printed_amounts(event, weight);
  *event.mutable_origins() = record.origins();
  event.set_unknown_origin(record.unknown_origin());
  event.set_issue_day(record.issue_day());
  event.set_expiry_day(record.expiry_day());
  event.set_importer_trader(record.importer_trader());
  event.set_cause("typing error");
  return make_event(event);
}

v1::Event void_record(const std::string& id) {
  return event_from({{"action", "cert.void_record"}, {"number", id}, {"cause", "typing error"}});
}

v1::Event attest(const std::string& id, std::int64_t weight, int revision) {
  return test::with(R"({"action":"cert.attest"})",
                    {{"number", id}, {"weight_centicarats", weight}, {"revision", revision}});
}

v1::Event contest(const std::string& id) {
  return event_from({{"action", "cert.contest"}, {"number", id}, {"cause", "never issued"}});
}

v1::Event record_receipt(const test::World& world, const std::string& number, std::int64_t weight) {
  return test::with(R"({"action":"receipt.record","usd":"1000000.00","parcels":2})",
                    {{"number", number}, {"weight_centicarats", weight}, {"receipt_date", date_in(world, 0)}});
}

v1::Event confirm_alone(const std::string& id, const std::string& importer, std::int64_t weight) {
  return test::with(test::confirm(id, importer, weight), {{"cause", "checked"}});
}

void connect(test::World& world, const std::string& code, const boost::json::object& more) {
  const auto key_of_holder = [](const std::string& holder, const test::Signer& signer) {
    return boost::json::array{boost::json::object{{"holder", holder}, {"public_key", signer.public_key().hex()}}};
  };
  boost::json::object admission{{"action", "participant.admit"},
                                {"code", code},
                                {"name", code},
                                {"member_states", 1},
                                {"role", "producer"},
                                {"decision", "connection"},
                                {"motion", "MO-JOIN-" + code},
                                {"root_key", test::root(code).public_key().hex()},
                                {"bodies", key_of_holder(test::default_office(code), test::office_key(code))},
                                {"traders", key_of_holder(test::default_trader(code), test::trader(code))}};
  admission.insert(more.begin(), more.end());
  adopt_event(world, admission);
  test::accept(world, test::root("BW"), proposed_in(world, "MO-JOIN-" + code));
}

boost::json::object listing_of(const test::World& world, const std::string& code) {
  const boost::json::object entry{{"code", code}, {"name", code}, {"member_states", 1}, {"role", "trader"}};
  return {{"action", "participant.add_unconnected"},
          {"participants", boost::json::array(1, entry)},
          {"decision", "back on paper"},
          {"motion", "MO-PAPER-" + std::to_string(world.today())}};
}

boost::json::object readmission_of(const test::World& world, const std::string& code, const boost::json::object& more) {
  boost::json::object admission = more;
  admission.insert({{"action", "participant.admit"},
                    {"code", code},
                    {"name", code},
                    {"member_states", 1},
                    {"role", "trader"},
                    {"decision", "back on the ledger"},
                    {"motion", "MO-BACK-" + code + "-" + std::to_string(world.today())},
                    {"root_key", test::root(code).public_key().hex()}});
  return admission;
}

test::Signer adopt_without(test::World& world, const std::string& absent, const boost::json::object& event, int days) {
  const std::string id(event.at("motion").as_string());
  const auto can_open = [&](const char* code) {
    return code != absent && !record_in<v1::ParticipantRecord>(world, code).unconnected();
  };
  test::Signer opener = test::root(can_open("BW") ? "BW" : can_open("EC") ? "EC" : "IN");
  test::accept(world, opener, motion_for(world, event, days));
  for (const char* code : {"BW", "EC", "IN", "AE", "ZA", "CI", "GH"})
    if (code != absent) world.submit(test::root(code), event_from({{"action", "motion.support"}, {"id", id}}));
  world.advance_days(days);
  test::accept(world, opener, close_as(id, "adopted"));
  return opener;
}

void return_to_paper(test::World& world, const std::string& code) {
  const boost::json::object listing = listing_of(world, code);
  test::accept(world, adopt_without(world, code, listing, 24), event_from(listing));
}

void reconnect(test::World& world, const std::string& code, const boost::json::object& more) {
  const boost::json::object admission = readmission_of(world, code, more);
  adopt_without(world, code, admission);
  test::accept(world, test::root(code), proposed_in(world, std::string(admission.at("motion").as_string())));
}

}  // namespace kimberlite::ledger
