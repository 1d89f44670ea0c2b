// Reads deploy/quickstart/data/scenario-2007.ndjson, a synthetic trading year with the expected verdict for each line.
// The opening lots and the lines signed by GENESIS become entries of a genesis message. Every other line becomes an
// event, unless the ledger has no event of that name.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/types.h"

namespace kimberlite::test {

struct ScenarioLine {
  int sequence{};
  TimeMs time;
  std::string actor;               ///< A participant's or an observer's code, or "UNSC".
  std::string action;              ///< The event's name, such as "cert.ship".
  std::string office;              ///< The office that signs, or "" if the line names none.
  std::optional<v1::Event> event;  ///< Not set if the ledger has no such event.
  std::string expected;            ///< The expected verdict: "accepted" or a reason code.
};

struct Scenario {
  v1::Genesis opening;  ///< Only the prefixes, measures, lots and Chair are set.
  std::vector<ScenarioLine> lines;
};

/// Reads a scenario file. A relative `name` is resolved against data_folder(). Throws std::runtime_error on invalid
/// input.
Scenario read_scenario(const std::string& name = "scenario-2007.ndjson");

/// Runs a shell command in deploy/quickstart, and reads the scenario that it prints. Throws std::runtime_error if the
/// command fails.
Scenario converted_scenario(const std::string& conversion);

/// Merges the events of another file into `lines` by time. At equal times, existing lines come first, as in
/// deploy/quickstart/merge.
void merge_events(const std::string& name, std::vector<ScenarioLine>& lines);

/// Returns the folder that contains the scenario and the CSV files of participants and observers.
std::string data_folder();

}  // namespace kimberlite::test
