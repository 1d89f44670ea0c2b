// Replays the trading year of 2007 under rules version 3. The script deploy/quickstart/for-rules-3 converts the lines
// and their expected verdicts without using the ledger's code.
#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <stdexcept>
#include <string>
#include <vector>

#include "kimberlite/v1/motions.pb.h"
#include "proto/event.h"
#include "proto/strict.h"
#include "tests/unit/ledger/scenario_runner.h"

namespace kimberlite::test {
namespace {

/// Runs the conversion script and returns the lines that it prints.
std::vector<ScenarioLine> year() {
  const std::string quickstart = KIMBERLITE_SOURCE_DIR "/deploy/quickstart/";
  const std::string file = testing::TempDir() + "year-3-" + std::to_string(getpid()) + ".ndjson";
  const std::string command =
      "'" + quickstart + "for-rules-3' '" + quickstart + "data/scenario-2007.ndjson' > '" + file + "'";
  if (std::system(command.c_str()) != 0) throw std::runtime_error("failed: " + command);
  std::vector<ScenarioLine> lines = read_scenario(file).lines;
  std::filesystem::remove(file);
  return lines;
}

/// Adds the test keys to an admission that is contained in a motion.
void give_keys_within(v1::Event& event) {
  v1::MotionOpen motion;
  v1::Event allowed;
  if (!event.has_other() || !event.other().UnpackTo(&motion) || motion.event().empty()) return;
  if (!allowed.ParseFromString(motion.event()) || !allowed.has_participant_admit()) return;
  give_keys(*allowed.mutable_participant_admit());
  motion.set_event(serialize_canonical(allowed));
  event = make_event(motion);
}

TEST(TradingYear, GetsItsVerdictsUnderVersion3) {
  ScenarioRunner runner(3);
  int played = 0;
  for (ScenarioLine& line : year()) {
    give_keys_within(*line.event);
    runner.prepare(line);
    EXPECT_EQ(runner.play(line), line.expected)
        << "line " << line.sequence << ": " << line.action << " at " << format_time(line.time);
    ++played;
  }
  EXPECT_EQ(played, 8619);
}

}  // namespace
}  // namespace kimberlite::test
