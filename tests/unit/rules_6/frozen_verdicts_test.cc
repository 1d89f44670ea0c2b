// Replays the verdicts that releases 0.5.0 and 0.6.0 recorded. The files never change: if a test fails, the change to
// the rules belongs in a new version.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstddef>
#include <set>
#include <sstream>
#include <string>

#include "proto/base/files.h"
#include "proto/base/gzip.h"
#include "proto/messages/schema.h"
#include "tests/world/must.h"
#include "tests/world/recorded_verdicts.h"

namespace kimberlite::test {
namespace {

/// Stops at the first line with another result. Adds the names of the accepted events to `accepted`.
void replay_recording(const std::string& file, std::set<std::string>& accepted) {
  constexpr std::size_t kRecordingBytesMax = 64UL << 20;
  const auto packed = read_file(KIMBERLITE_SOURCE_DIR "/tests/data/vectors/" + file, kRecordingBytesMax);
  std::istringstream lines(*must(gunzip(*must(packed), kRecordingBytesMax)));
  VerdictReplay rules;
  int number = 0;
  for (std::string text; std::getline(lines, text);) {
    ++number;
    const boost::json::object line = boost::json::parse(text).as_object();
    const std::string result(line.at("result").as_string());
    ASSERT_EQ(rules.replay(line), result) << "line " << number << ", " << line.at("event");
    if (result.starts_with("work")) accepted.emplace(line.at("event").as_string());
  }
}

TEST(FrozenVerdicts, Version5DecidesAndWritesAsAtItsRelease) {
  std::set<std::string> accepted;
  ASSERT_NO_FATAL_FAILURE(replay_recording("verdicts-5.jsonl.gz", accepted));
  for (const EventKind& kind : event_kinds())
    EXPECT_TRUE(kind.since != 5 || accepted.contains(std::string(kind.name))) << kind.name;
}

TEST(FrozenVerdicts, Version6DecidesAndWritesAsAtItsRelease) {
  std::set<std::string> accepted;
  ASSERT_NO_FATAL_FAILURE(replay_recording("verdicts-6.jsonl.gz", accepted));
  // Version 6 has no new event, but changes these.
  for (const char* event : {"cert.issue", "cert.record", "correct.certificate", "correct.sign", "correct.undo",
                            "participant.add_unconnected", "participant.admit", "receipt.confirm", "receipt.record"})
    EXPECT_TRUE(accepted.contains(event)) << event;
}

}  // namespace
}  // namespace kimberlite::test
