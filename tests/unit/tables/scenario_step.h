// Describes what happens on a test ledger as a list of steps.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "proto/messages/event.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::test {

/// One step of a scenario: a signed event, or a number of days that pass.
struct ScenarioStep {
  Signer signer;
  std::function<AnyEvent(World&)> make_event_for;
  int days{};

  ScenarioStep(Signer actor, const char* json)
      : signer(std::move(actor)), make_event_for([json](World&) { return AnyEvent(json); }) {}
  ScenarioStep(Signer actor, const v1::Event& event)
      : signer(std::move(actor)), make_event_for([event](World&) { return AnyEvent(event); }) {}
  ScenarioStep(Signer actor, std::function<AnyEvent(World&)> of_world)
      : signer(std::move(actor)), make_event_for(std::move(of_world)) {}
  explicit ScenarioStep(int days_that_pass) : days(days_that_pass) {}

  /// Performs the step. Returns the event's name, or an empty string if time passed.
  std::string play(tables::LedgerWithTables& played) const {
    if (!make_event_for) {
      played.advance_days(days);
      return "";
    }
    const AnyEvent event = make_event_for(played.world);
    accept(played.world, signer, event);
    return std::string(event_name(event.event));
  }
};

/// Returns the steps of `before` followed by `acts`.
inline std::vector<ScenarioStep> after(std::vector<ScenarioStep> before, const std::vector<ScenarioStep>& acts) {
  before.insert(before.end(), acts.begin(), acts.end());
  return before;
}

}  // namespace kimberlite::test
