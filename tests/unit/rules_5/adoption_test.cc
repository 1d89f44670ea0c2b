// Tests how an importer that has connected adopts a receipt that the exporter recorded from paper.
#include <gtest/gtest.h>

#include <cstdint>
#include <string>

#include "proto/base/civil_time.h"
#include "tests/unit/rules_5/correcting.h"
#include "tests/unit/rules_5/stock_events.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

class Adopting : public Correcting {
 public:
  void deliver_on_paper(const std::string& number = kNumber) {
    ship_to("AO", number);
    by(number.substr(0, 2), record_receipt(world, number));
  }
  static v1::Event adoption(const std::string& number = kNumber) { return confirm_alone(number, "AO"); }
  v1::CertificateIssue onward() { return reexport(world, "AO-0000200", "IN", {{kNumber, kWeight}}, "BW"); }
};

TEST_F(Adopting, MakesASourceFromVersion5WithTheRecordedFigures) {
  start_under_4();
  deliver_on_paper();
  const std::int32_t received = world.today();
  connect(world, "AO");
  refused("AO", adoption(), Reason::ALREADY_CONFIRMED);
  upgrade();
  refused("AO", onward(), Reason::SOURCE_NOT_CONFIRMED);
  refused("BW", confirm_alone(kNumber, "BW"), Reason::NOT_IMPORTING_AUTHORITY);
  refused("AO", confirm(kNumber, "AO"), Reason::ALREADY_CONFIRMED);
  for (const char* field : {"weight_centicarats", "value_cents", "parcels", "receipt_day"})
    refused("AO", with(adoption(), {{field, 77}}), Reason::ALREADY_CONFIRMED);
  by("AO", adoption());
  EXPECT_EQ(certificate().receipt_day(), received);
  refused("AO", adoption(), Reason::ALREADY_CONFIRMED);
  by("AO", onward());
  refused("AO", polishing(world, "AO-W-1", {{kNumber, 1}}), Reason::SOURCE_OVERDRAWN);
}

TEST_F(Adopting, ReachesBackOneValidityPeriod) {
  deliver_on_paper();
  world.advance_days(1);
  deliver_on_paper("BW-0000002");
  world.advance_days(kValidityDays - 10);
  connect(world, "AO");
  refused("AO", adoption(), Reason::ALREADY_CONFIRMED);
  by("AO", adoption("BW-0000002"));
}

TEST_F(Adopting, IsUndoneBackToTheExportersRecord) {
  deliver_on_paper();
  connect(world, "AO");
  const v1::CertificateRecord recorded = certificate();
  by("AO", adoption(), onward());
  refused("AO", undo("receipt"), Reason::WRONG_STATE);
  by("AO", void_certificate("AO-0000200"));
  refused("BW", undo("receipt"), Reason::SIGNER_NOT_AUTHORISED);
  by("AO", amend_receipt(world, kNumber, {{"carats", "1.00"}}));
  EXPECT_EQ(missing(), "exporter:BW");
  by("AO", undo("receipt"));
  EXPECT_EQ(certificate().state(), recorded.state());
  EXPECT_EQ(certificate().receiving_body(), recorded.receiving_body());
  EXPECT_EQ(certificate().received_centicarats(), kWeight);
  refused("AO", polishing(world, "AO-W-1", {{kNumber, 1}}), Reason::SOURCE_NOT_CONFIRMED);
  refused("AO", undo("receipt"), Reason::SIGNER_NOT_AUTHORISED);
  by("AO", adoption());
  by("AO", amend_receipt(world, kNumber, {{"carats", "1.00"}}));
  by("BW", signature());
  EXPECT_EQ(certificate().received_centicarats(), 100);
}

TEST_F(Adopting, EscapesNeitherBansNorEmbargoes) {
  const std::string start = format_date(world.today());
  deliver_on_paper();
  deliver_on_paper("ZA-0000001");
  connect(world, "AO");
  accept(world, root("AO"),
         with(R"({"action":"ban.impose","instrument":"law","origin":"ZA"})", {{"start_date", start}}));
  refused("AO", adoption("ZA-0000001"), Reason::IMPORTER_RULE);
  embargo("BW");
  by("AO", adoption());
  refused("AO", onward(), Reason::ORIGIN_EMBARGOED);
}

}  // namespace
}  // namespace kimberlite::ledger
