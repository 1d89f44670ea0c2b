// Tests the defaults, offers, reviews and repeats of corrections. tests/cluster/submitting/corrections_test runs them
// through the command line.
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>
#include <string>

#include "node/facts/corrected_fields.h"
#include "node/guidance/correction_offers.h"
#include "node/ledger/corrections/proposals.h"
#include "node/ledger/corrections/restatement.h"
#include "node/ledger/state_key.h"
#include "node/prepare/completion.h"
#include "node/prepare/corrections/defaults.h"
#include "node/prepare/corrections/review.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

using namespace test;
namespace json = boost::json;

class GuidedCorrection : public testing::Test {
 protected:
  v1::Event completed(json::object typed) {
    typed.insert({{"action", "correct.certificate"}, {"number", kNumber}, {"cause", "mistyped"}});
    return complete(world_.state(), world_.now(), {}, event_from_json(typed).value(), typed).event;
  }
  /// Proposes an amendment as the exporter, and returns the changed details with their new values.
  std::string propose(const json::object& typed, const std::string& party = "BW") {
    const v1::Event event = completed(typed);
    accept(world_, office_key(party), event);
    const auto correction = latest_correction(world_, text_at(event_to_json(event), "number"));
    std::string text;
    for (const facts::FieldChange& change : facts::changes_between(correction.before(), correction.after()))
      text += change.field + change.of + "=" + change.after + " ";
    return text;
  }
  CorrectionReader reader() { return {world_.state(), world_.state(), world_.now()}; }
  v1::KeyRecord record_of(const Signer& signer) {
    return world_.state().record<v1::KeyRecord>(ledger::signing_key_key(signer.public_key().view()));
  }
  guidance::CorrectionOffers offers(const Signer& signer, const std::string& number = kNumber) {
    return guidance::correction_offers(reader(), {world_.now(), Epoch{1}}, "certificate/" + number,
                                       {record_of(signer)});
  }
  std::string summary(const Signer& signer) {
    const json::object found = guidance::offers_to_json(offers(signer));
    std::string text;
    for (const json::value& offer : found.at("offers").as_array()) text += json_text(offer.at("kind")) + " ";
    for (const json::value& one : found.at("blocked").as_array())
      text += json_text(one.at("kind")) + ":" + json_text(one.at("why")) + " ";
    return text;
  }
  bool repeats(const json::object& typed, const std::string& party = "BW") {
    return reader().repeated_by(completed(typed), record_of(office_key(party)), typed).has_value();
  }

  World world_ = new_world();
};

/// Gives a field a value other than its default.
void set_sample(google::protobuf::Message& record, const google::protobuf::FieldDescriptor& field) {
  using Field = google::protobuf::FieldDescriptor;
  const google::protobuf::Reflection& reflection = *record.GetReflection();
  if (field.is_repeated()) return reflection.AddString(&record, &field, "BW");
  if (field.cpp_type() == Field::CPPTYPE_BOOL) return reflection.SetBool(&record, &field, true);
  if (field.cpp_type() == Field::CPPTYPE_INT32) return reflection.SetInt32(&record, &field, 1);
  if (field.cpp_type() == Field::CPPTYPE_UINT32) return reflection.SetUInt32(&record, &field, 1);
  if (field.cpp_type() == Field::CPPTYPE_INT64) return reflection.SetInt64(&record, &field, 1);
  reflection.SetString(&record, &field, "BW");
}

TEST(PlainDetails, AreRestatedAndListedOnceWhenTheyChange) {
  ASSERT_TRUE(std::ranges::contains(facts::plain_details(), "zone"));
  v1::CorrectedRecord before;
  before.mutable_certificate()->set_number(kNumber);
  for (const std::string& name : facts::plain_details()) {
    const auto* field = field_named(*v1::CertificateRecord::descriptor(), name);
    ASSERT_NE(field, nullptr) << "CertificateRecord needs the field " << name;
    v1::CorrectedRecord after = before;
    set_sample(*after.mutable_certificate(), *field);
    EXPECT_TRUE(message_to_json(ledger::restatement_of(after.certificate())).contains(name))
        << "copy " << name << " in restatement.cc";
    EXPECT_EQ(std::ranges::count(facts::changes_between(before, after), name, &facts::FieldChange::field), 1) << name;
  }
}

TEST_F(GuidedCorrection, OffersFollowTheLatestStep) {
  certificate_in(world_, v1::CERTIFICATE_STATE_SHIPPED);
  EXPECT_EQ(summary(office_key("BW")), "undo details cancel ");
  accept(world_, office_key("EC"), with(confirm(kNumber, "EC"), {{"cause", "inspected"}}));
  EXPECT_EQ(summary(office_key("BW")),
            "details undo:other_party undo:later_step redirect:later_step cancel:later_step receipt:other_party ");
  EXPECT_EQ(summary(office_key("EC")), "undo receipt split trader details:other_party ");
  for (const Signer& other : {office_key("IN"), observer("WDC"), trader("EC")}) EXPECT_EQ(summary(other), "");
}

TEST_F(GuidedCorrection, EveryOfferWithoutAFormIsAcceptedAsItIs) {
  int count = 0;
  for (const v1::CertificateState state : all_states(kNewestRulesVersion)) {
    world_ = new_world();
    const v1::CertificateRecord certificate = world_.state().certificate(certificate_in(world_, state));
    for (const Signer& signer : {office_key(certificate.exporter()), office_key(certificate.importer())})
      for (guidance::CorrectionOffer& offer : offers(signer, certificate.number()).offers) {
        if (!offer.fields.empty()) continue;
        offer.values.insert({{"action", offer.event}, {"cause", "mistaken"}});
        World copy = world_;
        accept(copy, signer, event_from_json(offer.values).value());
        ++count;
      }
  }
  EXPECT_GT(count, 12);
}

TEST_F(GuidedCorrection, TotalsFollowNewLines) {
  certificate_in(world_, v1::CERTIFICATE_STATE_ISSUED);
  const auto lines = json::parse(R"([{"hs":"710221","carats":"1","usd":"2"},{"hs":"710231","carats":"3","usd":"4"}])");
  EXPECT_EQ(propose({{"hs", lines}}),
            "carats=4.00 usd=6.00 hs_carats710221=1.00 hs_carats710231=3.00 hs_usd710221=2.00 hs_usd710231=4.00 ");
  EXPECT_FALSE(world_.submit(office_key("BW"), completed({{"carats", "5"}})).accepted()) << "no line is guessed";
}

TEST_F(GuidedCorrection, ReceiptFollowsOnlyWhatItRepeated) {
  certificate_in(world_, v1::CERTIFICATE_STATE_CONFIRMED);
  EXPECT_EQ(propose({{"usd", "5"}}), "usd=5.00 received_usd=5.00 ");
  EXPECT_EQ(propose({{"usd", "5"}, {"with_receipt", false}}), "usd=5.00 ");
  EXPECT_EQ(propose({{"action", "correct.receipt"}, {"usd", "7"}}, "EC"), "received_usd=7.00 ");
  EXPECT_EQ(propose({{"usd", "5"}}), "usd=5.00 ");
}

TEST_F(GuidedCorrection, OriginsAndWeightFollowTheSources) {
  certificate_in(world_, v1::CERTIFICATE_STATE_CONFIRMED);
  v1::LotRecord lot;
  lot.set_origin("NA");
  world_.state().put("lot/OPEN-NA", lot);
  // A mixed re-export of an early rules version lists no origins.
  v1::CertificateRecord reexport = world_.state().certificate(kNumber);
  reexport.set_number("EC-0000001");
  reexport.set_basis(v1::BASIS_REEXPORT);
  reexport.clear_origin();
  reexport.clear_origins();
  reexport.add_sources()->set_number(kNumber);
  world_.state().put("certificate/EC-0000001", reexport);
  const auto stated = [&](json::object typed) {
    typed["number"] = "EC-0000001";
    json::object event = event_to_json(completed(typed));
    return json_text(event.at("carats")) + " " + json_text(event.at("sources")) + " " + json_text(event.at("origins")) +
           (event.contains("unknown_origin") ? " unknown" : "");
  };
  EXPECT_EQ(stated({{"carats", "5"}}), "5.00 BW-0000001 5.00 BW unknown");
  EXPECT_EQ(stated({{"carats", "5"}, {"origins", "BW"}}), "5.00 BW-0000001 5.00 BW");
  reexport.set_origin("ZA");
  world_.state().put("certificate/EC-0000001", reexport);
  EXPECT_EQ(stated({{"carats", "5"}}), "5.00 BW-0000001 5.00 BW, ZA") << "no origin is dropped unasked";
  EXPECT_TRUE(stated({}).ends_with("BW, ZA"));
  reexport.set_origin("BW");
  world_.state().put("certificate/EC-0000001", reexport);
  EXPECT_EQ(stated({{"sources", json::parse(R"([{"number":"OPEN-NA","carats":"6"}])")}}), "6.00 OPEN-NA 6.00 NA");
}

TEST_F(GuidedCorrection, OnlyTheSameProposalIsARepeatUntilItLapses) {
  certificate_in(world_, v1::CERTIFICATE_STATE_CONFIRMED);
  propose({{"usd", "5"}});
  EXPECT_TRUE(repeats({{"usd", "5"}}));
  EXPECT_FALSE(repeats({{"usd", "6"}}));
  EXPECT_FALSE(repeats({{"usd", "5"}, {"with_receipt", false}}));
  EXPECT_FALSE(repeats({{"usd", "5"}, {"importer_trader", ""}}));
  world_.advance_days(ledger::kPendingCorrectionDays + 1);
  EXPECT_FALSE(repeats({{"usd", "5"}}));
  const CorrectionHistory history = reader().history_of(std::string("certificate/") + kNumber).value();
  EXPECT_TRUE(history.pending.empty());
  EXPECT_EQ(history.unapplied.value().state(), v1::CORRECTION_STATE_LAPSED);
}

TEST_F(GuidedCorrection, AProposalWithoutTheNotesIsNoRepeat) {
  certificate_in(world_, v1::CERTIFICATE_STATE_ARRIVED);
  accept(world_, office_key("BW"),
         R"({"action":"licence.grant","id":"L1","kind":"mine","holder":"M","area":"BW-A","until_date":"2008-01-01"})",
         with(R"({"action":"production.note","id":"P1","licence":"L1","carats":"10000"})",
              {{"mined_day", world_.today()}}));
  const json::object typed{{"parcels", 7}, {"notes", json::parse(R"([{"note":"P1","carats":"10000"}])")}};
  propose(typed);
  EXPECT_TRUE(repeats(typed));
  EXPECT_FALSE(repeats({{"parcels", 7}}));
}

TEST_F(GuidedCorrection, AnUndoIsARepeatUnlessItsSenderHasSeenTheFirst) {
  certificate_in(world_, v1::CERTIFICATE_STATE_HELD);
  json::object undo{{"action", "correct.undo"}, {"step", "hold"}};
  propose(undo, "EC");
  EXPECT_TRUE(repeats(undo, "EC"));
  undo["corrections"] = 0;
  EXPECT_TRUE(repeats(undo, "EC"));
  undo["corrections"] = 1;
  EXPECT_FALSE(repeats(undo, "EC"));
}

TEST_F(GuidedCorrection, AFalseNodeCannotFillInAnotherImporter) {
  certificate_in(world_, v1::CERTIFICATE_STATE_SHIPPED);
  const World proven = world_;
  EXPECT_TRUE(check_filled_importer(proven.state(), completed({}), {}));
  v1::CertificateRecord lie = world_.state().certificate(kNumber);
  lie.set_importer("IN");
  world_.state().put(std::string("certificate/") + kNumber, lie);
  EXPECT_FALSE(check_filled_importer(proven.state(), completed({}), {}));
  EXPECT_TRUE(check_filled_importer(proven.state(), completed({}), {{"importer", "IN"}}));
  EXPECT_TRUE(check_filled_importer(proven.state(), completed({}), {{"importer", true}})) << "as an import states it";
}

}  // namespace
}  // namespace kimberlite::prepare
