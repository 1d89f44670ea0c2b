#include "tests/unit/tables/duty_scenarios.h"

#include <utility>

#include "proto/rules_features.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/tables/confidential_trade.h"

namespace kimberlite::test {

namespace {

ScenarioStep signed_by(const Signer& signer) {
  return {signer, [](World& world) { return sign_correction(latest_correction(world, kNumber)); }};
}

ScenarioStep amended_by(const std::string& participant, const std::string& number, const boost::json::object& fields) {
  return {office_key(participant), [=](World& world) { return amend_certificate(world, number, fields); }};
}

}  // namespace

void play_corrections(DutyScenarios& all) {
  all["correction to sign"] = {"EC",
                               "BW-0000001-C1",
                               "correct.certificate",
                               {{office_key("BW"), [](World& world) { return production(world, kNumber, "EC"); }},
                                {office_key("BW"), ship(kNumber)},
                                {office_key("EC"), arrive(kNumber)},
                                amended_by("BW", kNumber, {{"carats", "9000"}}),
                                signed_by(office_key("EC"))},
                               kNewestRulesVersion};
  const std::string source = "AO-0000001-EC";
  const boost::json::object both{{"origins", boost::json::array{"AO", "NA"}}};
  all["origin to add"] = {
      "EC",
      "EC-0000001",
      "correct.certificate",
      {ScenarioStep(10),
       {office_key("EC"), [](World& world) { return ledger::record_printed(world, "AO-0000001", "EC"); }},
       {office_key("EC"), ledger::confirm_alone(source, "EC")},
       {office_key("EC"), [=](World& world) { return reexport(world, "EC-0000001", "IN", {{source, 100}}, "AO"); }},
       amended_by("EC", source, both),
       amended_by("EC", "EC-0000001", both)},
      kNewestRulesVersion};
}

void play_confidential_values(DutyScenarios& all) {
  const auto add = [&](const char* duty, DutyScenario scenario) {
    scenario.is_confidential = true;
    all[duty] = std::move(scenario);
  };
  add("viewing key to register", {"LR", "LR", "", {ScenarioStep(130), {root("LR"), register_viewing_key("LR")}}});
  add("viewing key to renew",
      {"BW", "BW", "", {ScenarioStep(364), ScenarioStep(1), {root("BW"), register_viewing_key("BW", 2)}}});
  const auto proven = [](const std::string& party) {
    return ScenarioStep(root(party), [party](World& world) {
      return trade_draft_of(world, party, "2007Q1").at(party == "BW" ? 0 : 1);  // Exports come first.
    });
  };
  // The first quarter closes after 120 days.
  const std::vector<std::string> partners{"AE", "AE", "AE", "IN", "IN", "IN"};
  std::vector<ScenarioStep> exports;
  std::vector<ScenarioStep> imports;
  for (const std::string& partner : partners) {
    const std::string number = certificate_number("BW", exports.size() + 1);
    exports =
        after(exports, {{office_key("BW"), [=](World& world) { return AnyEvent(production(world, number, partner)); }},
                        {office_key("BW"), ship(number)}});
    const std::string printed = certificate_number(partner == "AE" ? "AO" : "NA", imports.size() + 1);
    imports =
        after(imports,
              {{office_key("EC"), [=](World& world) { return AnyEvent(ledger::record_printed(world, printed, "EC")); }},
               {office_key("EC"), ledger::confirm_alone(printed + "-EC", "EC")}});
  }
  add("exports to prove", {"BW", "BW-export-2007Q1", "", after(exports, {ScenarioStep(120), proven("BW")})});
  add("imports to prove",
      {"EC", "EC-import-2007Q1", "", after({ScenarioStep(10)}, after(imports, {ScenarioStep(110), proven("EC")}))});
  const ScenarioStep reported{root("BW"), R"({"action":"stats.trade","period":"2007Q1",
      "exports":{"certs":6,"carats":"60000"},"imports":{}})"};
  const ScenarioStep restated{root("BW"), R"({"action":"stats.trade","period":"2007Q1","cause":"a correction",
      "exports":{"certs":6,"carats":"59999.99"},"imports":{}})"};
  add("report to restate", {"BW", "BW-2007Q1", "correct.sign",
                            after(exports, {ScenarioStep(120),
                                            reported,
                                            {office_key("AE"), hold(kNumber)},
                                            {office_key("BW"), correct(kNumber, kWeight - 1)},
                                            signed_by(office_key("AE")),
                                            signed_by(root("BW")),
                                            restated})});
}

}  // namespace kimberlite::test
