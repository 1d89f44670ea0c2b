// A test fixture with a world under rules version 6, in which BW has imported 1,000 ct from NA.
#pragma once

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "tests/unit/rules_5/correcting.h"

namespace kimberlite::ledger {

inline constexpr const char* kFromNamibia = "NA-0000001-BW";

class Producing : public Correcting {
 public:
  Producing() { start_under(6); }

  void start_under(std::uint32_t rules) {
    world = world_under(rules, add_unconnected_participants);
    import_from("NA");
  }
  void begin_version_6() {
    test::accept(world, test::root("EC"), R"({"action":"rules.begin","number":6})");
    world.set_time(TimeMs{world.now().value + 1});
  }
  void import_from(const std::string& exporter) {
    by("BW", record_printed(world, exporter + "-0000001", "BW", 100'000),
       confirm_alone(exporter + "-0000001-BW", "BW", 100'000));
  }

  /// Returns an export of 1,000 ct to EC, of which 700 were mined in BW and 300 are from NA.
  [[nodiscard]] v1::Event mixed(const boost::json::object& changes = {}) const {
    const v1::Event usual = test::with(test::production(world, test::kNumber, "EC", 100'000),
                                       {{"origin", nullptr},
                                        {"origins", boost::json::array{"BW", "NA"}},
                                        {"mined_carats", "700.00"},
                                        {"mined_origin", "BW"},
                                        {"sources", draws({{kFromNamibia, 30'000}})}});
    return test::with(usual, changes);
  }
  /// Returns production that was issued `age` days ago.
  [[nodiscard]] v1::Event forgotten(int age, const std::string& number = test::kNumber) const {
    return test::with(test::production(world.today() - age, number, "EC"), {{"late_cause", "issued by hand"}});
  }
  [[nodiscard]] v1::Event shipment_of(int age, const std::string& number = test::kNumber) const {
    return amend(number, {{"ship_day", world.today() - age}, {"seals", boost::json::array(1, "S-1")}});
  }
  /// Grants a licence in the area, and notes 1,000 ct as P-1.
  void mine(const char* area = "BW-ORAPA") {
    by("BW",
       test::with(R"({"action":"licence.grant","id":"L-1","kind":"mine","holder":"MINE"})",
                  {{"area", area}, {"until_day", world.today() + 999}}),
       test::with(R"({"action":"production.note","id":"P-1","licence":"L-1","carats":"1000.00"})",
                  {{"mined_day", world.today()}}));
  }
  [[nodiscard]] static v1::Event export_note(std::int64_t weight) {
    return test::with(R"({"action":"export.note"})",
                      {{"number", test::kNumber}, {"sources", draws({{"P-1", weight}}, "note")}});
  }
  [[nodiscard]] std::int64_t drawn(const std::string& source = kFromNamibia) const {
    return certificate(source).drawn_centicarats();
  }
  /// Returns the text of the refusal, or "accepted".
  std::string answer_to(const test::AnyEvent& event) {
    const test::Outcome outcome = world.submit(test::office_key("BW"), event);
    return outcome.accepted() ? "accepted" : outcome.refusal->message.text();
  }
};

}  // namespace kimberlite::ledger
