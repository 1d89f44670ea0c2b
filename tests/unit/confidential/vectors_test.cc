// Tests the construction against vectors that an independent library computed (tests/browser/support/value_oracle.mjs).
// tests/browser/values.test.mjs checks the web console against the same file.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <numeric>
#include <optional>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/encoding.h"
#include "proto/confidential/commitment.h"
#include "proto/confidential/value.h"

namespace kimberlite {
namespace {

class ConfidentialVectors : public testing::Test {
 protected:
  using Json = boost::json::value;

  ConfidentialVectors() {
    std::ostringstream file;
    file << std::ifstream(KIMBERLITE_SOURCE_DIR "/tests/data/vectors/confidential.json").rdbuf();
    vectors_ = boost::json::parse(file.str());
  }

  /// Returns the vectors of one section, and checks that none is missing.
  [[nodiscard]] const boost::json::array& section(std::string_view name, std::size_t size) const {
    const boost::json::array& entries = vectors_.at(name).as_array();
    EXPECT_EQ(entries.size(), size) << name;
    return entries;
  }

  static std::string text(const Json& entry, std::string_view key) { return std::string(entry.at(key).as_string()); }
  static std::string bytes(const Json& entry, std::string_view key) { return from_hex(text(entry, key)).value_or(""); }
  static std::int64_t cents(const Json& digits) { return std::stoll(std::string(digits.as_string())); }
  static std::string commitment_of(const Json& entry) {
    return to_hex(commit_to(cents(entry.at("cents")), bytes(entry, "blind")));
  }

  Json vectors_;
};

TEST_F(ConfidentialVectors, ValuesAreReproducedAndOpenOnlyInRange) {
  for (const Json& entry : section("values", 12)) {
    SCOPED_TRACE(text(entry, "name"));
    std::vector<std::int64_t> lines;
    for (const Json& line : entry.at("lines").as_array()) lines.push_back(cents(line));
    const std::string chain_id = bytes(entry, "chain_id");
    const v1::ConfidentialValue value = encrypt_value(chain_id, text(entry, "number"), lines, bytes(entry, "seed"), {});
    EXPECT_EQ(to_hex(value.amounts()), text(entry, "amounts"));
    EXPECT_EQ(to_hex(value.commitment()), text(entry, "commitment"));

    const std::optional<OpenedValue> opened = open_value(value, chain_id, bytes(entry, "seed"));
    EXPECT_EQ(opened.has_value(), entry.at("opens").as_bool());
    if (!opened) continue;
    EXPECT_EQ(opened->line_cents, lines);
    EXPECT_EQ(opened->cents, std::accumulate(lines.begin(), lines.end(), std::int64_t{0}));
    EXPECT_EQ(to_hex(opened->blind), text(entry, "blind"));
  }
}

TEST_F(ConfidentialVectors, CommitmentsAreReproduced) {
  std::string one(kBlindBytes, '\0');
  one.front() = 1;
  EXPECT_EQ(to_hex(commit_to(0, one)), text(vectors_, "blinding_base"));
  for (const Json& entry : section("commitments", 6))
    EXPECT_EQ(commitment_of(entry), text(entry, "commitment")) << text(entry, "name");
}

TEST_F(ConfidentialVectors, OnlyCanonicalScalarsAndPointsAreValid) {
  for (const Json& entry : section("blinds", 5))
    EXPECT_EQ(is_blind(bytes(entry, "bytes")), entry.at("valid").as_bool()) << text(entry, "name");
  for (const Json& entry : section("points", 8))
    EXPECT_EQ(is_commitment(bytes(entry, "bytes")), entry.at("valid").as_bool()) << text(entry, "name");
}

TEST_F(ConfidentialVectors, SumsAndDifferencesAreReproduced) {
  for (const Json& entry : section("arithmetic", 4)) {
    SCOPED_TRACE(text(entry, "name"));
    const Json& a = entry.at("a");
    const Json& b = entry.at("b");
    const Json& sum = entry.at("sum");
    const Json& difference = entry.at("difference");
    for (const Json* one : {&a, &b, &sum, &difference}) EXPECT_EQ(commitment_of(*one), text(*one, "commitment"));
    EXPECT_EQ(to_hex(add_commitments(bytes(a, "commitment"), bytes(b, "commitment"))), text(sum, "commitment"));
    EXPECT_EQ(to_hex(subtract_commitments(bytes(a, "commitment"), bytes(b, "commitment"))),
              text(difference, "commitment"));
    EXPECT_EQ(to_hex(add_blinds(bytes(a, "blind"), bytes(b, "blind"))), text(sum, "blind"));
    EXPECT_EQ(to_hex(subtract_blinds(bytes(a, "blind"), bytes(b, "blind"))), text(difference, "blind"));
  }
}

}  // namespace
}  // namespace kimberlite
