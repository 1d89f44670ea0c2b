// Tests that a column mapping from an earlier release still identifies the same import journal.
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

}  // namespace
}  // namespace kimberlite::registers
