// Tests passphrase-protected keys: the stored vectors, which an independent program also checks, and inputs that must
// fail.
#include "proto/keys/protected_key.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>

#include "proto/base/encoding.h"
#include "tests/world/keys.h"
#include "tests/world/secret_search.h"
#include "vector_file.h"

namespace kimberlite {
namespace {

constexpr std::string_view kVectors = "protected-keys.txt";

ProtectedKey key_of_line(std::string_view line) {
  EXPECT_TRUE(line.starts_with(kProtectedKeyLinePrefix)) << line;
  const auto key = decode_protected_key(line.substr(kProtectedKeyLinePrefix.size()));
  EXPECT_TRUE(key) << line;
  return key.value_or(ProtectedKey{});
}

TEST(ProtectedKey, DecryptsStoredVectors) {
  const auto vectors = test::read_vector_lines(kVectors);
  ASSERT_GE(vectors.size(), 3U);
  for (const auto& vector : vectors) {
    ASSERT_EQ(vector.size(), 3U);
    const auto opened = open_protected_key(key_of_line(vector[2]), test::unhex(vector[1]));
    ASSERT_TRUE(opened) << vector[2];
    EXPECT_EQ(to_hex(opened->seed()), vector[0]);
  }
}

int check_keys(const std::string& file) {
  const std::string command = "node '" + test::vector_path("check-protected-keys.mjs") + "' '" + file + "' >/dev/null";
  return std::system(command.c_str());  // NOLINT(concurrency-mt-unsafe): a test of one thread
}

TEST(ProtectedKey, AnotherProgramAgrees) {
  EXPECT_EQ(check_keys(test::vector_path(kVectors)), 0);
  const std::string altered = ::testing::TempDir() + "kimberlite_altered_keys.txt";
  std::string text = test::read_vector_file(kVectors);
  const std::size_t first = text.find('|', text.find('\n', text.rfind('#'))) - 1;
  text[first] = text[first] == '0' ? '1' : '0';
  std::ofstream(altered, std::ios::binary) << text;
  EXPECT_NE(check_keys(altered), 0) << "the checker detects a wrong seed";
}

TEST(ProtectedKey, OpensWithOnlyTheRightPassphrase) {
  const SecretKey& key = test::key_named("one");
  const ProtectedKey closed = protect_key(key, "caf\u00e9 cr\u00e8me 10");
  const auto opened = open_protected_key(closed, "cafe\u0301 cre\u0300me 10");  // the same text, with combining accents
  ASSERT_TRUE(opened);
  EXPECT_EQ(opened->public_key(), key.public_key());
  for (const std::string_view wrong : {"cafe creme 10", "", "caf\xe9 cr\xe8me 10"})
    EXPECT_FALSE(open_protected_key(closed, wrong)) << wrong;
  for (const std::size_t byte : {0U, 16U, 28U, 75U}) {
    ProtectedKey altered = closed;
    altered.bytes.at(byte) ^= 1;
    EXPECT_FALSE(open_protected_key(altered, "caf\u00e9 cr\u00e8me 10")) << byte;
  }
  EXPECT_NE(protect_key(key, "caf\u00e9 cr\u00e8me 10"), closed) << "salt and nonce are new each time";
}

TEST(ProtectedKey, RejectsMalformedBase64) {
  const std::string line = format_protected_key(protect_key(test::key_named("one"), "ten letters"));
  const std::string text = line.substr(kProtectedKeyLinePrefix.size());
  EXPECT_TRUE(decode_protected_key(text));
  for (const std::string& other : {std::string(), text.substr(4), text + "AAAA", " " + text, text.substr(1) + "="})
    EXPECT_FALSE(decode_protected_key(other)) << other;
}

}  // namespace
}  // namespace kimberlite
