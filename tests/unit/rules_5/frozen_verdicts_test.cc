// Replays the verdicts that release 0.5.0 recorded. The file never changes: if this test fails, the change to the rules
// belongs in a new version.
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

TEST(FrozenVerdicts, Version5DecidesAndWritesAsAtItsRelease) {
  constexpr std::size_t kRecordingBytesMax = 64UL << 20;
  const auto packed = read_file(KIMBERLITE_SOURCE_DIR "/tests/data/vectors/verdicts-5.jsonl.gz", kRecordingBytesMax);
  std::istringstream lines(*must(gunzip(*must(packed), kRecordingBytesMax)));
  VerdictReplay rules;
  std::set<std::string> accepted;
  int number = 0;
  for (std::string text; std::getline(lines, text);) {
    ++number;
    const boost::json::object line = boost::json::parse(text).as_object();
    const std::string result(line.at("result").as_string());
    ASSERT_EQ(rules.replay(line), result) << "line " << number << ", " << line.at("event");
    if (result.starts_with("work")) accepted.emplace(line.at("event").as_string());
  }
  for (const EventKind& kind : event_kinds())
    EXPECT_TRUE(kind.since != 5 || accepted.contains(std::string(kind.name))) << kind.name;
}

}  // namespace
}  // namespace kimberlite::test
