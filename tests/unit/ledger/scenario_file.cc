#include "tests/unit/ledger/scenario_file.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>
#include <stdexcept>
#include <string_view>
#include <utility>

#include "proto/base/civil_time.h"
#include "proto/messages/schema.h"
#include "proto/text/event_json.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::test {

namespace {

using Json = boost::json::object;

/// Copies the named fields of a line into `message`. A name of the form "a:b" copies the line's field a to the
/// message's field b.
template <typename Message>
void read_fields(const Json& line, std::initializer_list<std::string_view> names, Message& message) {
  Json fields;
  for (const std::string_view name : names) {
    const std::size_t colon = name.find(':');
    const std::string_view own = colon == std::string_view::npos ? name : name.substr(colon + 1);
    fields[own] = line.at(name.substr(0, colon));
  }
  if (const auto read = message_from_json(fields, message); !read) throw std::runtime_error(read.error().to_string());
}

/// Adds an opening line to the genesis message. Returns false if the line is an ordinary event.
bool read_opening(const Json& line, TimeMs time, v1::Genesis& opening) {
  const std::string action = text_at(line, "action");
  if (action == "lot.open") {
    read_fields(line, {"lot", "actor:holder", "origin", "carats"}, *opening.add_lots());
    return true;
  }
  if (text_at(line, "actor") != "GENESIS") return false;
  if (action == "roll.admit") {
    read_fields(line, {"prefix", "code:participant"}, *opening.add_prefixes());
  } else if (action == "chair.set") {
    read_fields(line, {"chair", "vice:vice_chair", "term"}, *opening.mutable_chair());
  } else if (action == "measure.impose") {
    v1::GenesisMeasure& measure = *opening.add_measures();
    read_fields(line, {"id", "target", "kind", "imposed_by", "approvers"}, measure);
    measure.set_from_ms(time.value);
  } else {
    throw std::runtime_error("unknown opening line: " + action);
  }
  return true;
}

ScenarioLine read_line(const Json& json, TimeMs time) {
  ScenarioLine line;
  line.sequence = static_cast<int>(json.at("seq").as_int64());
  line.time = time;
  line.actor = text_at(json, "actor");
  line.action = text_at(json, "action");
  line.office = text_at(json, "body");
  line.expected = text_at(json, "expect") == "accepted" ? "accepted" : text_at(json, "reason");
  if (event_kind_named(line.action) == nullptr) return line;
  auto event = event_from_json(json);
  if (!event) throw std::runtime_error(event.error().to_string());
  // The golden state roots were computed without `photos`, and the envelope id in a certificate's history depends on
  // the event's bytes.
  if (event->has_certificate_coapprove()) event->mutable_certificate_coapprove()->clear_photos();
  line.event = *std::move(event);
  return line;
}

/// Calls `read` with each line of the file and its time.
void read_file(const std::string& name, const std::function<void(const Json&, TimeMs)>& read) {
  std::ifstream file(std::filesystem::path(data_folder()) / name);
  if (!file) throw std::runtime_error("no " + name + " in " + data_folder());
  std::string row;
  while (std::getline(file, row)) {
    const boost::json::value parsed = boost::json::parse(row);
    const Json& json = parsed.as_object();
    read(json, parse_time(text_at(json, "t")).value());
  }
}

}  // namespace

std::string data_folder() {
  return std::string(KIMBERLITE_SOURCE_DIR) + "/deploy/quickstart/data/";
}

Scenario read_scenario(const std::string& name) {
  Scenario scenario;
  read_file(name, [&](const Json& json, TimeMs time) {
    if (!read_opening(json, time, scenario.opening)) scenario.lines.push_back(read_line(json, time));
  });
  return scenario;
}

Scenario converted_scenario(const std::string& conversion) {
  const TemporaryFolder folder;
  const std::string file = folder.path() / "converted.ndjson";
  const std::string command = "cd '" KIMBERLITE_SOURCE_DIR "/deploy/quickstart' && " + conversion + " > '" + file + "'";
  if (std::system(command.c_str()) != 0) throw std::runtime_error("failed: " + command);
  return read_scenario(file);
}

void merge_events(const std::string& name, std::vector<ScenarioLine>& lines) {
  std::vector<ScenarioLine> others;
  read_file(name, [&](const Json& json, TimeMs time) { others.push_back(read_line(json, time)); });
  std::vector<ScenarioLine> merged;
  const auto time = [](const ScenarioLine& line) { return line.time.value; };
  std::ranges::merge(lines, others, std::back_inserter(merged), {}, time, time);
  lines = std::move(merged);
}

}  // namespace kimberlite::test
