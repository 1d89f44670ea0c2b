#include "tests/unit/oracle/scenario.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <cstddef>
#include <cstdint>
#include <exception>
#include <fstream>
#include <ranges>
#include <stdexcept>
#include <vector>

#include "node/facts/concerns/assessor.h"
#include "node/facts/concerns/concern.h"
#include "proto/base/civil_time.h"
#include "tests/unit/oracle/comparisons.h"
#include "tests/unit/oracle/oracle.h"
#include "tests/unit/oracle/typed_events.h"
#include "tests/unit/repairability/offices.h"
#include "tests/unit/repairability/parcels.h"
#include "tests/world/full_run.h"
#include "tests/world/must.h"

namespace kimberlite::oracle {
namespace {

struct Command {
  std::string place;  ///< The file and line.
  std::string text;
  Rows expected{};

  [[nodiscard]] std::string argument() const { return text.substr(text.find(' ') + 1); }
};

std::vector<Command> read_commands(const std::filesystem::path& file) {
  std::ifstream input(file);
  std::vector<Command> commands;
  bool is_output = false;
  std::string line;
  for (int number = 1; std::getline(input, line); ++number)
    if (line.empty() || line == "----")
      is_output = !line.empty() && !commands.empty();
    else if (is_output)
      commands.back().expected.push_back(line);
    else if (!line.starts_with('#'))
      commands.push_back({absl::StrCat(file.filename().string(), ":", number), line});
  if (commands.empty() || !commands.front().text.starts_with("rules "))
    throw std::runtime_error(file.string() + ": a scenario must start with a line such as \"rules 5\"");
  return commands;
}

Rows run_command(const Command& command, repairability::Offices& offices, Oracle& oracle) {
  const std::string& text = command.text;
  Rows output;
  if (text.starts_with('{')) {
    const std::size_t logged = offices.log().size();
    if (!enter_typed(offices, text)) throw std::runtime_error("refused:\n" + offices.log().substr(logged));
  } else if (text.starts_with("date ")) {
    offices.begin_day(*test::must(parse_date(command.argument())));
  } else if (text.starts_with("connect ")) {
    offices.enter({.act = repairability::Act::kConnection, .id = command.argument()});
  } else if (text == "upgrade") {
    offices.upgrade();
  } else if (text.starts_with("concerns ")) {
    const auto concerns = facts::Assessor(offices.world().state(), offices.world().now()).of_id(command.argument());
    for (const facts::Concern& concern : concerns.list)
      output.emplace_back(level_name(concern.level)).append(" ").append(concern.code());
  } else if (text.starts_with("SELECT ")) {
    oracle.follow(1);
    output = rows_of(oracle.database(), text);
  } else {
    throw std::runtime_error("unknown command; scenario.h lists the commands");
  }
  return output;
}

}  // namespace

void play_scenario(const std::filesystem::path& file, Report& report, const std::string& fault) {
  const std::vector<Command> commands = read_commands(file);
  repairability::Offices offices({.rules = static_cast<std::uint32_t>(std::stoul(commands.front().argument()))});
  Oracle oracle(file.filename().string(), offices, report);
  test::must(oracle.database().run(fault));
  for (const Command& command : commands | std::views::drop(1)) {
    try {
      if (const Rows output = run_command(command, offices, oracle); output != command.expected)
        report.disagreements[command.place] = "the output is:\n" + absl::StrJoin(output, "\n");
    } catch (const std::exception& error) {
      throw std::runtime_error(absl::StrCat(command.place, ": ", error.what()));
    }
  }
  oracle.follow(1);
  oracle.compare_ways_of_writing(test::is_full_run());
}

}  // namespace kimberlite::oracle
