// Tests that each log event is one printable line, whatever its fields contain.
#include "node/runtime/platform/log.h"

#include <gtest/gtest.h>

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstdlib>
#include <sstream>
#include <string>

namespace kimberlite::runtime {
namespace {

/// A terminal escape sequence, a forged log line, a right-to-left override, and an invalid UTF-8 byte.
constexpr const char* kHostile = "\x1b[2J\nstarted \"x\" \xe2\x80\xae\xff";

std::string logged(const std::string& format) {
  configure_log("info", format);
  testing::internal::CaptureStderr();
  log_event(Level::kInfo, "peer_disconnected", {{"participant", "BW"}, {"why", kHostile}, {"height", 12}});
  std::string line = testing::internal::GetCapturedStderr();
  configure_log("info", "text");
  return line;
}

TEST(Log, AnEventIsOnePrintableLine) {
  for (const char* format : {"text", "json"}) {
    const std::string line = logged(format);
    EXPECT_EQ(std::ranges::count(line, '\n'), 1) << line;
    EXPECT_TRUE(std::ranges::all_of(line, [](char c) { return c == '\n' || (c >= ' ' && c <= '~'); })) << line;
    EXPECT_NE(line.find("peer_disconnected"), std::string::npos) << line;
    EXPECT_NE(line.find("u001B[2J"), std::string::npos) << line;
  }
}

TEST(Log, AddsPriorityPrefixesForTheSystemdJournal) {
  testing::internal::CaptureStderr();
  struct stat file{};
  ASSERT_EQ(fstat(STDERR_FILENO, &file), 0);
  setenv("JOURNAL_STREAM", (std::to_string(file.st_dev) + ":" + std::to_string(file.st_ino)).c_str(), 1);
  configure_log("info", "text");
  log_event(Level::kError, "one");
  log_event(Level::kWarn, "two");
  log_event(Level::kInfo, "three");
  std::istringstream lines(testing::internal::GetCapturedStderr());
  configure_log("info", "text");
  unsetenv("JOURNAL_STREAM");
  std::string line;
  for (const char* priority : {"<3>", "<4>", "<6>"}) {
    ASSERT_TRUE(std::getline(lines, line));
    EXPECT_TRUE(line.starts_with(priority)) << line;
  }
  EXPECT_FALSE(logged("text").starts_with("<")) << "standard error is a file or a terminal, not the journal";
}

TEST(Log, JsonFormatIsParseable) {
  const auto line = boost::json::parse(logged("json"));
  EXPECT_EQ(line.at("event").as_string(), "peer_disconnected");
  EXPECT_EQ(line.at("participant").as_string(), "BW");
  EXPECT_EQ(line.at("height").as_int64(), 12);
  EXPECT_TRUE(line.at("why").as_string().starts_with("\\u001B[2J\\u000Astarted \"x\" "));
}

}  // namespace
}  // namespace kimberlite::runtime
