// Provokes a refusal, checks that its advice names a step, and takes that step.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <string>

#include "proto/messages/event.h"
#include "proto/messages/forms.h"
#include "tests/unit/rules_5/correcting.h"
#include "tests/unit/rules_5/stock_events.h"

namespace kimberlite::ledger {
namespace {

using namespace test;
using testing::HasSubstr;

class RefusalAdvice : public Correcting {
 protected:
  std::string advice(const test::Signer& signer, const AnyEvent& event) {
    return world.submit(signer, event).refusal.value().message.remedy().text().value_or("");
  }
};

TEST_F(RefusalAdvice, RedirectsAShipmentThatNamesAnUnconnectedImporter) {
  by("BW", with(production(world, kNumber, "AO"), {{"importer_trader", nullptr}}), ship(kNumber));
  for (const char* party : {"IN", "BW"})
    EXPECT_THAT(advice(office_key(party), confirm_alone(kNumber, party)), HasSubstr("correct.certificate"));
  by("BW", amend(kNumber, {{"importer", "IN"}}));
  by("IN", confirm_alone(kNumber, "IN"));
}

TEST_F(RefusalAdvice, RevivesACertificateWhoseSourceIsUsedUp) {
  for (const char* number : {kNumber, "BW-0000002"}) deliver(production(world, number, "EC"));
  by("EC", reexport(world, kOnward, "IN", {{kNumber, kWeight}}, "BW"), void_certificate(kOnward),
     reexport(world, "EC-0000002", "IN", {{kNumber, kWeight}}, "BW"));
  const v1::Event amendment = amend(kOnward, {{"sources", draws({{"BW-0000002", kWeight}})}});
  for (const v1::Event& event : {undo("voiding", kOnward), amendment})
    EXPECT_THAT(advice(office_key("EC"), event), HasSubstr("(revive)"));
  by("EC", with(amendment, {{"revive", true}}), ship(kOnward));
}

TEST_F(RefusalAdvice, ReturnsGoodsWhoseDocumentHasAnotherNumber) {
  ship_to("IN");
  by("IN", arrive(kNumber), test::refuse(kNumber));
  const v1::Event event = technical_issue(kNumber, "TC/12/2027");
  const auto printed = check_forms(*open_event(event).value().message);
  ASSERT_FALSE(printed);
  EXPECT_THAT(printed.error().message.text(), HasSubstr("in the reason"));
  by("IN", with(technical_issue(kNumber, "IN-T000012"), {{"cause", "printed as TC/12/2027"}}));
}

TEST_F(RefusalAdvice, ConfirmsTheFirstDeliveryBeforeALaterOne) {
  ship_to("IN");
  const v1::Event later = with(supplement(kNumber, kWeight / 2), {{"id", "REST"}});
  EXPECT_THAT(advice(office_key("IN"), later), HasSubstr("first delivery"));
  by("IN", confirm_alone(kNumber, "IN", kWeight / 2), later);
}

TEST_F(RefusalAdvice, ReexportsSeizedAndForfeitedGoods) {
  const auto export_of = [&](const char* source, const char* number) {
    return reexport(world, number, "IN", {{source, kWeight}}, "BW");
  };
  for (const char* number : {kNumber, "BW-0000002"}) {
    ship_to("EC", number);
    by("EC", arrive(number), seize(number));
  }
  EXPECT_THAT(advice(office_key("EC"), export_of(kNumber, kOnward)),
              HasSubstr(std::string(event_name(release(kNumber)))));
  by("EC", release(kNumber), confirm_alone(kNumber, "EC"), export_of(kNumber, kOnward), forfeit("BW-0000002"));

  EXPECT_THAT(advice(office_key("EC"), export_of("BW-0000002", "EC-0000002")), HasSubstr("stock.add"));
  adopt_event(world, stock_addition("MO-1", "EC-FORFEITED", "EC"));
  accept(world, root("EC"), proposed_in(world, "MO-1"));
  by("EC", export_of("EC-FORFEITED", "EC-0000002"));
}

TEST_F(RefusalAdvice, GivesAnUnconnectedExporterAFurtherPrefix) {
  const auto paper = [&](const char* exporter) {
    return with(record_printed(world, kPaper, "EC"), {{"number", "HK-0000001"}, {"exporter", exporter}});
  };
  EXPECT_THAT(advice(office_key("EC"), paper("HK")), HasSubstr("give that exporter"));
  EXPECT_THAT(advice(office_key("EC"), paper("AO")), HasSubstr("participant.add_unconnected"));
  EXPECT_THAT(advice(root("EC"), R"({"action":"prefix.register","prefix":"HK","participant":"AO"})"),
              HasSubstr("participant.add_unconnected"));
  const boost::json::object listed{
      {"code", "AO"},  {"name", "Angola"}, {"member_states", 1}, {"role", "producer"}, {"admitted_date", "2003-01-01"},
      {"prefix", "HK"}};
  decide({{"action", "participant.add_unconnected"},
          {"participants", boost::json::array(1, listed)},
          {"decision", "Plenary"},
          {"motion", "MO-1"}});
  by("EC", paper("AO"), record_printed(world, kPaper, "EC"));
}

}  // namespace
}  // namespace kimberlite::ledger
