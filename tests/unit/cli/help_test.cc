// Tests the overview of commands, and that the names of earlier releases work but stay hidden.
#include <absl/strings/str_split.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "cli/run.h"

namespace kimberlite::cli {
namespace {

/// Returns everything that the command prints. `command` is split at spaces.
std::string printed_by(const std::string& command) {
  std::ostringstream printed;
  run(absl::StrSplit(command, ' '), printed, printed);
  return printed.str();
}

std::vector<std::string> lines_printed_by(const std::string& command) {
  return absl::StrSplit(printed_by(command), '\n');
}

TEST(Help, OverviewFitsOneScreen) {
  const std::vector<std::string> lines = lines_printed_by("--help");
  EXPECT_LE(lines.size(), 24U);
  for (const std::string& line : lines) EXPECT_LE(line.size(), 80U) << line;
  EXPECT_THAT(printed_by("--help"), testing::HasSubstr("issue, ship"));
  EXPECT_EQ(printed_by("help"), printed_by("--help"));
}

// The completion script is built from the parser itself, so it has every command.
TEST(Help, ListsEveryCommandExactlyOnce) {
  const std::string script = printed_by("completion bash");
  const std::string before = "    '') commands='";
  ASSERT_THAT(script, testing::HasSubstr(before));
  const std::size_t begin = script.find(before) + before.size();
  const std::vector<std::string> all = absl::StrSplit(script.substr(begin, script.find('\'', begin) - begin), ' ');
  std::vector<std::string> listed;
  for (const std::string& line : lines_printed_by("help commands"))
    if (line.starts_with("  ") && line[2] != ' ') listed.push_back(line.substr(2, line.find(' ', 2) - 2));
  EXPECT_THAT(listed, testing::UnorderedElementsAreArray(all));
}

TEST(Help, NamesTheSignersOfLaterRulesVersions) {
  EXPECT_THAT(printed_by("help events"),
              testing::ContainsRegex("meeting.record +2 +the Chair or, from rules version 4, a delegate"));
}

TEST(Help, ReleasedCommandNamesAreHiddenAliases) {
  for (const auto& [released, standard] :
       std::vector<std::pair<std::string, std::string>>{{"ask", "query"},
                                                        {"odd", "anomalies"},
                                                        {"desk", "console"},
                                                        {"network rescue", "network recovery"},
                                                        {"roll apply", "membership apply"},
                                                        {"roll assess", "membership assess"},
                                                        {"roll show", "membership show"},
                                                        {"key seal", "key set-recovery"},
                                                        {"cert second-paper", "cert report-duplicate"},
                                                        {"indication weigh", "indication assess"}}) {
    const std::string help = printed_by(standard + " --help");
    EXPECT_THAT(help, testing::HasSubstr("Usage: kimberlite " + standard + " "));
    EXPECT_EQ(printed_by(released + " --help"), help);
    EXPECT_EQ(printed_by("help " + released), help);
  }
  const std::string lists = printed_by("help commands") + printed_by("network --help") + printed_by("key --help") +
                            printed_by("cert --help") + printed_by("indication --help");
  for (const std::string alias : {"ask", "odd", "desk", "roll", "rescue", "seal", "second-paper", "weigh"})
    EXPECT_THAT(lists, testing::Not(testing::HasSubstr("\n  " + alias + " ")));
}

TEST(Help, AWrongGuessSuggestsTheCommand) {
  for (const auto& [guess, command] :
       std::vector<std::pair<std::string, std::string>>{{"cert issue BW-0000001 --carats 1", "issue"},
                                                        {"receipt confirm", "confirm"},
                                                        {"cert.ship", "ship"},
                                                        {"cert show BW-0000001", "show"},
                                                        {"key new", "keys new"},
                                                        {"keys revoke", "key revoke"},
                                                        {"undo", "correct undo"}})
    EXPECT_THAT(printed_by(guess), testing::HasSubstr("Did you mean `kimberlite " + command + "`")) << guess;
}

TEST(Help, SupersededCommandsAreListedOnlyOnRequest) {
  for (const auto& [parent, name] : std::vector<std::pair<std::string, std::string>>{{"cert", "record"},
                                                                                     {"cert", "amend-record"},
                                                                                     {"cert", "void-record"},
                                                                                     {"receipt", "withdraw"},
                                                                                     {"record", "--replaces"},
                                                                                     {"correct", "--carats"}}) {
    EXPECT_THAT(printed_by(parent + " --help"), testing::Not(testing::HasSubstr("\n  " + name + " ")));
    EXPECT_THAT(printed_by("help superseded"), testing::ContainsRegex("\n" + parent + " [^\n]*" + name));
    EXPECT_THAT(printed_by(parent + " " + name), testing::ContainsRegex("required|" + name + " needs a value"));
  }
}

TEST(Help, ReleasedOptionNamesAreHiddenAliases) {
  struct Renamed {
    std::string command;
    std::string released;
    std::string standard;
  };
  for (const auto& [command, released, standard] :
       std::vector<Renamed>{{"ship", "--body", "--office"},
                            {"send", "--body", "--office"},
                            {"offer", "--body", "--office"},
                            {"evidence", "--body", "--office"},
                            {"acknowledge", "--body", "--trader"},
                            {"purchase sign", "--body", "--trader"},
                            {"participant admit", "--first-body", "--first-office"}}) {
    // The parser reports the missing value under the option's standard name.
    EXPECT_THAT(printed_by(command + " " + released), testing::HasSubstr("arguments: " + standard + " needs a value"))
        << command;
    const std::string help = printed_by(command + " --help");
    EXPECT_THAT(help, testing::HasSubstr("  " + standard + " ")) << command;
    EXPECT_THAT(help, testing::Not(testing::HasSubstr(released))) << command;
  }
}

}  // namespace
}  // namespace kimberlite::cli
