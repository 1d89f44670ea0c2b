#include "tests/unit/tables/duty_scenarios.h"

#include <utility>

#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/tables/confidential_trade.h"

namespace kimberlite::test {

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
  add("report to restate", {"BW", "BW-2007Q1", "cert.correct",
                            after(exports, {ScenarioStep(120),
                                            reported,
                                            {office_key("AE"), hold(kNumber)},
                                            {office_key("BW"), correct(kNumber, kWeight - 1)},
                                            restated})});
}

}  // namespace kimberlite::test
