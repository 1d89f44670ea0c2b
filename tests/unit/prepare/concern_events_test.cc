// Every event of the schema must declare here how it reaches a certificate's verdict, or why it does not. A new kind of
// fact can then not be left out by accident. concern_fields_test.cc does the same for the fields of the records.
#include <absl/strings/str_split.h>
#include <google/protobuf/descriptor.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/options.pb.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"
#include "tests/unit/prepare/concern_fixture.h"
#include "tests/unit/rules_5/correction_events.h"

namespace kimberlite::prepare {
namespace {

using test::kNumber;

struct EventDeclaration {
  std::string events;  ///< separated by spaces
  std::string outcome;

  [[nodiscard]] std::vector<std::string> names() const { return absl::StrSplit(events, ' '); }
};
using EventDeclarations = std::vector<EventDeclaration>;

/// The events that cause or end a concern, or link the goods to its cause, in a history of tests/data/concerns.json.
const EventDeclarations kEventsInHistories = {
    {"cert.contest cert.attest", "contested"},
    {"cert.record cert.void_record", "presented_twice"},
    {"cert.second_paper cert.close_incident", "duplicate_reported"},
    {"cert.replace", "duplicate_before_loss"},
    {"incident.report", "number_reported"},
    {"cert.seize seizure.release", "seized"},
    {"cert.lost", "lost"},
    {"receipt.refuse", "refused"},
    {"receipt.hold", "held"},
    {"receipt.acknowledge", "seals"},
    {"receipt.confirm receipt.supplement", "short_delivery"},
    {"receipt.dispute receipt.close_dispute", "disputed"},
    {"cert.note", "note_attached"},
    {"footprint.publish footprint.compare footprint.confirm", "footprint_differs"},
    {"measure.impose measure.lift", "measure"},
    {"motion.open motion.close", "measure_proposed"},
    {"ban.impose ban.amend ban.lift", "banned"},
    {"area.close area.open", "area_closed"},
    {"licence.grant production.note export.note", "zone_differs"},
    {"licence.revoke purchase.note", "licence_revoked"},
    {"correct.licence", "licence_cancelled"},
    {"correct.note", "mined_after_export"},
    {"cert.correct correct.certificate correct.sign", "corrected"},
    {"correct.receipt", "receipt_corrected"},
    {"correct.undo", "step_undone"},
};

/// The events that lead to a state with this verdict, according to the schema.
const EventDeclarations kEventsWithVerdicts = {
    {"cert.issue cert.coapprove cert.ship", "valid"},
    {"cert.deny", "not_cleared"},
    {"cert.void", "void"},
    {"cert.expire", "expired"},
    {"cert.arrive cert.amend_record receipt.withdraw", "arrived"},
    {"seizure.forfeit", "seized"},
    {"tech.issue", "refused"},
    {"tech.close cert.close receipt.record", "used"},
};

/// The events that cause or end a concern in the test TheRemainingEventsChangeTheirConcerns.
const EventDeclarations kEventsPlayedHere = {
    {"participant.withdraw measure.amend", "trade_barred"},
    {"participant.merge", "banned"},
    {"correct.trader", "step_undone"},
    {"correct.cancel", "licence_revoked"},
    {"correct.reject", "correction_pending"},
    {"stock.add stock.write_off correct.write_off", "stock_embargoed"},
};

/// The events that can be about a certificate or its goods, and why the assessment leaves them out.
const EventDeclarations kExcludedEvents = {
    {"cert.answer_contest", "The importer's response does not end a contest."},
    {"plan.inspect",
     "It is routine, and its finding is prose. A monitor that objects denies the export or adds a note."},
    {"licence.inspect", "Its finding is prose. An inspection that has consequences revokes the licence."},
    {"controls.require purchase.sign", "The rules refuse goods that lack a required note or signature."},
    {"export.release", "It needs a certificate that is void, expired or returned, which has that verdict."},
    {"footprint.approve", "The rules refuse a comparison with a footprint that is not approved."},
    {"measure.renew", "A measure is in force until it is lifted."},
    {"motion.support motion.object motion.withdraw_objection", "Only the result counts, which motion.close states."},
    {"document.add document.withdraw", "The ledger cannot read a file. The event that cites it is assessed."},
    {"conviction.notice conviction.quash", "It is about a person, and does not say which goods are affected."},
    {"recognition.declare", "It reports national law, and bars no trade. An importer stops goods with a ban."},
    {"participant.admit", "The admission says nothing against any goods. Its opening lots are assessed like all lots."},
    {"specimen.publish", "Only an officer can compare the printed certificate with it."},
};

/// The events that name no certificate and nothing behind its goods, which the schema must confirm.
const EventDeclarations kUnrelatedEvents = {
    {"clock.advance rules.begin rule.change evidence.report node.register node.retire node.ready node.set_address",
     "the network"},
    {"key.register key.revoke key.seal key.replace key.assign key.approve key.viewing", "keys"},
    {"participant.add_unconnected participant.receipts roll.apply roll.assess observer.admit "
     "observer.leave prefix.register contact.publish contact.withdraw",
     "membership"},
    {"chair.select_vice chair.handover group.appoint meeting.convene meeting.sign_in meeting.record", "governance"},
    {"stats.trade stats.production stats.unable stats.prove stats.query stats.answer report.annual report.comment "
     "notice.nonreporting",
     "statistics and reports"},
    {"review.open_round review.invite review.record review.confirm review.call review.answer review.team "
     "review.recuse review.report review.sign review.publish review.comment indication.raise indication.weigh "
     "indication.note recommendation.make recommendation.progress plan.propose plan.agree plan.progress",
     "a participant's controls as a whole"},
    {"assistance.need assistance.offer assistance.accept assistance.progress assistance.close", "assistance"},
};

std::map<std::string, std::string> outcomes_by_event(const EventDeclarations& declarations) {
  std::map<std::string, std::string> outcomes;
  for (const EventDeclaration& declaration : declarations)
    for (const std::string& name : declaration.names()) outcomes[name] = declaration.outcome;
  return outcomes;
}

/// Returns true if a field, at any depth, can name a certificate, a lot, an origin, an area or a mine's record.
bool has_field_about_goods(const google::protobuf::Descriptor& type) {
  static const std::set<std::string> kNames{"lot",  "origin",  "origins", "zone",     "zones",
                                            "area", "licence", "sources", "footprint"};
  static const std::set kForms{v1::FieldOption::CERTIFICATE_NUMBER, v1::FieldOption::TECHNICAL_NUMBER,
                               v1::FieldOption::SOURCE_NUMBER};
  for (int index = 0; index < type.field_count(); ++index) {
    const auto& field = *type.field(index);
    if (kNames.contains(field.name()) || kForms.contains(field_option(field).form())) return true;
    if (field.message_type() != nullptr && has_field_about_goods(*field.message_type())) return true;
  }
  return false;
}

bool is_event_about_goods(const std::string& name) {
  static const std::set<std::string> kRecords{"certificate", "incident",    "lot",        "write-off",  "licence",
                                              "trade-note",  "export-note", "footprint",  "comparison", "measure",
                                              "ban",         "motion",      "correction", "document"};
  const EventKind* kind = event_kind_named(name);
  if (kind == nullptr) return false;
  const std::string& key = kind->option->on();
  return kRecords.contains(key.substr(0, key.find('/'))) || has_field_about_goods(*kind->type);
}

TEST(ConcernEvents, EveryEventOfTheSchemaIsDeclaredOnce) {
  std::multiset<std::string> declared;
  for (const EventDeclarations* group :
       {&kEventsInHistories, &kEventsWithVerdicts, &kEventsPlayedHere, &kExcludedEvents, &kUnrelatedEvents})
    for (const EventDeclaration& declaration : *group)
      for (const std::string& name : declaration.names()) declared.insert(name);
  for (const EventKind& kind : event_kinds())
    EXPECT_EQ(declared.erase(std::string(kind.name)), 1U) << "Declare once how the verdict uses " << kind.name;
  EXPECT_EQ(declared, std::multiset<std::string>()) << "The schema has no such events.";
}

TEST(ConcernEvents, NoEventAboutGoodsPassesAsUnrelated) {
  for (const auto& [name, subject] : outcomes_by_event(kUnrelatedEvents))
    EXPECT_FALSE(is_event_about_goods(name)) << name << " is not only about " << subject;
  for (const char* name : {"plan.inspect", "licence.inspect", "stock.write_off", "area.close", "ban.lift"})
    EXPECT_TRUE(is_event_about_goods(name)) << name;
}

TEST(ConcernEvents, AHistoryOfTheDeclaredConcernHasTheEvent) {
  std::map<std::string, std::set<std::string>> actions;
  const boost::json::value table = boost::json::parse(source_file("tests/data/concerns.json"));
  for (const boost::json::value& history : table.at("cases").as_array())
    for (const char* phase : {"steps", "later", "ends"}) {
      if (history.at("code").is_null() || !history.as_object().contains(phase)) continue;
      for (const boost::json::value& event : history.at(phase).as_array())
        actions[std::string(history.at("code").as_string())].emplace(event.at("action").as_string());
    }
  for (const auto& [name, code] : outcomes_by_event(kEventsInHistories))
    EXPECT_TRUE(actions[code].contains(name)) << "No history of " << code << " has " << name;
}

TEST(ConcernEvents, TheSchemaLeadsToTheDeclaredVerdict) {
  const auto verdict_of = [](int state) {
    v1::CertificateRecord certificate;
    certificate.set_state(static_cast<v1::CertificateState>(state));
    return value_name(*v1::PaperVerdict_descriptor()->FindValueByNumber(facts::describe_state(certificate).verdict));
  };
  for (const auto& [name, verdict] : outcomes_by_event(kEventsWithVerdicts)) {
    const EventKind* kind = event_kind_named(name);
    ASSERT_NE(kind, nullptr) << name;
    EXPECT_GT(std::ranges::count(kind->option->to(), verdict, verdict_of), 0) << name;
  }
}

class ConcernEventEffects : public ConcernTest {
 protected:
  /// Expects that the event causes or ends its declared concern on the record `id`.
  void expect_effect(const test::Signer& signer, const test::AnyEvent& event, const std::string& id = kNumber) {
    const auto declared = unplayed_.extract(std::string(event_name(event.event)));
    ASSERT_FALSE(declared.empty());
    const auto has_concern = [&] { return assessed(id).find(declared.mapped()) != nullptr; };
    const bool before = has_concern();
    test::accept(world_, signer, event);
    EXPECT_NE(has_concern(), before) << declared.key();
  }

  /// Lets a motion adopt the event, and returns it.
  v1::Event adopted(const char* json) {
    ledger::adopt_event(world_, boost::json::parse(json).as_object());
    return test::AnyEvent(json).event;
  }

  std::map<std::string, std::string> unplayed_ = outcomes_by_event(kEventsPlayedHere);
};

TEST_F(ConcernEventEffects, TheRemainingEventsChangeTheirConcerns) {
  const test::World start = world_;
  world_ = ledger::world_under(kNewestRulesVersion,
                               [](v1::Genesis& genesis) { genesis.mutable_parameters()->set_key_delay_days(0); });
  as_office("BW", test::production(world_, kNumber, "EC"));
  expect_effect(test::root("BW"), test::withdraw());

  world_ = start;
  as_office("ZA", test::with(test::production(world_, "ZA-0000001", "AE"), {{"zone", "ZA-EAST"}}));
  as_root("EC", adopted(R"({"action":"measure.impose","id":"M-1","target":"ZA","kind":"partial_export",
                            "zones":["ZA-EAST"],"imposed_by":"PLENARY","motion":"MO-1"})"));
  expect_effect(test::root("EC"),
                adopted(R"({"action":"measure.amend","id":"M-1","zones":["ZA-WEST"],"motion":"MO-2"})"), "ZA-0000001");
  const char* merger = R"({"action":"participant.merge","code":"AE","into":"IN"})";
  as_root("IN", R"({"action":"ban.impose","origin":"ZA","instrument":"Act 1"})", merger);
  as_root("AE", merger);
  expect_effect(test::root("EC"), merger, "ZA-0000001");

  world_ = start;
  ship_goods();
  test::accept(world_, test::trader("EC"), test::acknowledge(kNumber));
  expect_effect(test::office_key("EC"), test::with(test::correction_of<v1::CorrectTrader>(world_, kNumber),
                                                   {{"importer_trader", "EC-TRADER-02"}}));

  world_ = start;
  ship_goods();
  revoke_licence("BW-MINE");
  expect_effect(test::office_key("BW"), test::cancel_shipment(world_, kNumber));

  world_ = start;
  ship_goods();
  as_office("EC", test::arrive(kNumber));
  as_office("BW", test::amend_certificate(world_, kNumber, {{"parcels", 3}}));
  expect_effect(test::office_key("BW"), test::reject_correction(test::latest_correction(world_, kNumber)));

  world_ = start;
  expect_effect(test::root("EC"), adopted(R"({"action":"stock.add","lot":"ADDED-EC","holder":"EC","carats":"1.00",
                                              "origins":["CI"],"cause":"Found","motion":"MO-1"})"),
                "ADDED-EC");
  expect_effect(test::office_key("EC"),
                R"({"action":"stock.write_off","id":"EC-W1","kind":"polished","carats":"1.00","origins":["CI"],
                    "write_off_date":"2007-03-11","sources":[{"number":"ADDED-EC","carats":"1.00"}]})",
                "ADDED-EC");
  expect_effect(test::office_key("EC"), R"({"action":"correct.write_off","id":"EC-W1","cause":"Mistake"})", "ADDED-EC");
  EXPECT_TRUE(unplayed_.empty());
}

}  // namespace
}  // namespace kimberlite::prepare
