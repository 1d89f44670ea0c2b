// Tests each kind of measure: what its target can still do, and what others can do with its stones.
// deploy/manual/reference/rules.md has the table.
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/measures.pb.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

v1::Event mined_in(const World& world, const std::string& number, const std::string& zone) {
  return with(production(world, number, "EC"), {{"zone", zone}});
}

TEST(Measures, PartialExportAllowsOnlyListedZones) {
  World world = new_world(3);
  accept(world, office_key("BW"), mined_in(world, "BW-0000001", ""));
  accept(world, root("EC"),
         with(impose("M-ZONES", "BW", v1::MEASURE_KIND_PARTIAL_EXPORT, "PLENARY"),
              {{"motion", world.adopt("partial_export:BW")}, {"zones", {"ORAPA"}}}));
  expect_refused(world, office_key("BW"), mined_in(world, "BW-0000002", ""), Reason::ZONE_NOT_ALLOWED);
  expect_refused(world, office_key("BW"), mined_in(world, "BW-0000002", "JWANENG"), Reason::ZONE_NOT_ALLOWED);
  expect_refused(world, office_key("BW"), ship("BW-0000001"), Reason::ZONE_NOT_ALLOWED);
  accept(world, office_key("BW"), mined_in(world, "BW-0000002", "ORAPA"), ship("BW-0000002"));

  const char* amendment = R"({"action":"measure.amend","id":"M-ZONES","zones":["JWANENG"],"approvers":["WDC"]})";
  expect_refused(world, root("EC"), amendment, Reason::NO_ADOPTED_MOTION);
  accept(world, root("EC"), with(amendment, {{"motion", world.adopt("amend:M-ZONES")}}));
  accept(world, office_key("BW"), mined_in(world, "BW-0000003", "JWANENG"));
  expect_refused(world, office_key("BW"), ship("BW-0000003"), Reason::CO_APPROVAL_MISSING);
  accept(world, observer("WDC"), coapprove("BW-0000003"));
  accept(world, office_key("BW"), ship("BW-0000003"));
}

TEST(Measures, DeniedCertificateCanOnlyBeVoided) {
  World world = new_world();
  accept(world, office_key("GH"), production(world, "GH-0000001", "EC"));
  const char* denial = R"({"action":"cert.deny","number":"GH-0000001","finding":"not of Ghana"})";
  expect_refused(world, observer("GW"), denial, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, observer("WDC"), denial);
  expect_refused(world, observer("WDC"), coapprove("GH-0000001"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("GH"), ship("GH-0000001"), Reason::CO_APPROVAL_MISSING);
  accept(world, office_key("GH"), void_certificate("GH-0000001"));
}

TEST(Measures, PartialExportIsRefusedUnderVersion1) {
  World world;
  expect_refused(world, root("EC"), impose("M-X", "BW", v1::MEASURE_KIND_PARTIAL_EXPORT, "PLENARY"),
                 Reason::NOT_YET_IN_FORCE);
}

TEST(Measures, OnlyImposingAuthorityRenews) {
  World world = new_world();
  const v1::Event renewal = with(R"({"action":"measure.renew","id":"M-CI-1643"})",
                                 {{"decision", "S/RES/1842 (2008)"}, {"until_ms", world.now().value}});
  expect_refused(world, root("EC"), renewal, Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, sanctions(), renewal, Reason::BAD_DATES);
  accept(world, sanctions(), with(renewal, {{"until_ms", world.now().value + kDayMs}}));
  world.advance_days(30);
  expect_refused(world, office_key("CI"), production(world, "CI-0000001", "EC"), Reason::EXPORTER_EMBARGOED);
}

TEST(Measures, BanAppliesOnlyToItsImporter) {
  World world = new_world();
  accept(world, office_key("BW"), production(world, "BW-0000001", "EC"), ship("BW-0000001"));
  world.advance_days(1);
  const char* ban = R"({"action":"ban.impose","origin":"BW","instrument":"Regulation 1/2007"})";
  accept(world, root("EC"), ban);
  expect_refused(world, root("EC"), ban, Reason::EXISTS_ALREADY);
  accept(world, office_key("EC"), confirm("BW-0000001", "EC"));  // These goods were shipped before the ban.
  world.advance_days(1);
  for (const std::string importer : {"EC", "ZA"}) {
    const std::string number = importer == "EC" ? "BW-0000002" : "BW-0000003";
    accept(world, office_key("BW"), production(world, number, importer), ship(number));
  }
  expect_refused(world, office_key("EC"), confirm("BW-0000002", "EC"), Reason::IMPORTER_RULE);
  accept(world, office_key("ZA"), confirm("BW-0000003", "ZA"));
  const char* lifting = R"({"action":"ban.lift","origin":"BW"})";
  accept(world, root("EC"), lifting);
  expect_refused(world, root("EC"), lifting, Reason::NOT_FOUND);
  accept(world, office_key("EC"), confirm("BW-0000002", "EC"));
}

TEST(Measures, GoodsInTransitAreFlaggedAndReceived) {
  World world = new_world();
  accept(world, office_key("BW"), production(world, "BW-0000001", "EC"), ship("BW-0000001"));
  world.impose("M-X", "BW", v1::MEASURE_KIND_SUSPENSION);
  accept(world, office_key("EC"), arrive("BW-0000001"), confirm("BW-0000001", "EC"));
  const v1::CertificateRecord certificate = world.state().certificate("BW-0000001");
  ASSERT_EQ(certificate.measures_size(), 1);
  EXPECT_EQ(certificate.measures(0), "M-X");
}

}  // namespace
}  // namespace kimberlite::ledger
