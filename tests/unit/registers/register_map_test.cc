// Tests that a column mapping from an earlier release still identifies the same import journal, and that a mapping
// is readable.
#include "node/registers/mapping/register_map.h"

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>
#include <string>

namespace kimberlite::registers {
namespace {

// Earlier releases hashed the text of this file, with its comments and with the columns sorted. If the hashed bytes
// changed, an interrupted import would start a new journal after an upgrade, and sign its unconfirmed rows a second
// time.
TEST(RegisterMap, DigestInputIsTheTextThatEarlierReleasesHashed) {
  std::ostringstream released;
  released << std::ifstream(KIMBERLITE_SOURCE_DIR "/tests/data/vectors/column-mapping.toml").rdbuf();
  const RegisterMap map = parse_register_map(released.str(), "column-mapping.toml").value();
  EXPECT_EQ(register_map_digest_input(map), released.str());
  const RegisterMap rewritten = parse_register_map(format_register_map(map), "rewritten.toml").value();
  EXPECT_EQ(register_map_digest_input(rewritten), released.str());
}

TEST(RegisterMap, ShowsHeadingsOfAllScriptsButHashesThemEscaped) {
  const RegisterMap map{
      .event = "cert.issue",
      .columns = {{"a\"\\\n\x1b\u202E\u202C", ""}, {"Дата", "issue_date"}, {"الوزن", "carats"}, {"价值", "usd"}}};
  const std::string text = format_register_map(map);
  for (const char* line : {R"("a\"\\\n\u001B\u202E\u202C" = "")", R"("Дата" = )", R"("الوزن" = )", R"("价值" = )"})
    EXPECT_TRUE(text.contains(line)) << line;
  EXPECT_EQ(parse_register_map(text, "new.toml").value(), map);
  EXPECT_TRUE(register_map_digest_input(map).contains(R"("\u0414\u0430\u0442\u0430" = "issue_date")"));
}

}  // namespace
}  // namespace kimberlite::registers
