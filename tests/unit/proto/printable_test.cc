// Tests that untrusted text cannot move the cursor, hide other text or begin a new line.
#include "proto/base/printable.h"

#include <gtest/gtest.h>

#include "proto/base/formats.h"
#include "proto/base/utf8.h"

namespace kimberlite {
namespace {

TEST(Printable, KeepsOrdinaryText) {
  for (const char* text : {"", "BW-0000001", "Côte d'Ivoire", "Ботсвана", "钻石", "a b"})
    EXPECT_EQ(printable(text), text);
}

TEST(Printable, EscapesControlCharacters) {
  EXPECT_EQ(printable("S1\nstate  confirmed"), "S1\\u000Astate  confirmed");
  EXPECT_EQ(printable("\x1b[2J"), "\\u001B[2J");
  EXPECT_EQ(printable(std::string_view("a\0b", 3)), "a\\u0000b");
  EXPECT_EQ(printable("\x7f\xc2\x9b"), "\\u007F\\u009B");
  EXPECT_EQ(printable("\xe2\x80\xae"
                      "00.01"),
            "\\u202E00.01");
  EXPECT_EQ(printable("\xe2\x80\xa8\xe2\x81\xa6"), "\\u2028\\u2066");
}

TEST(Printable, EscapesInvalidUtf8) {
  EXPECT_EQ(printable("\xff"
                      "a\xc3"),
            "\\u00FFa\\u00C3");
}

TEST(Printable, DetectsInvisibleCharacters) {
  for (const char* text :
       {"", "BW-0000001", "Việt Nam", "Ботсвана", "钻石", "می\u200cخواهم", "क्\u200dष", "a b", "☂\uFE0F"})
    EXPECT_TRUE(is_fully_visible(text)) << text;
  for (const char* text : {" ", "\u3000", "a\u200b", "a\u00ad", "\u3164", "\u2800", "a\U000E0041", "a\uFFFF", "a\u202e",
                           "a\nb", "e\u0301\u0301\u0301\u0301\u0301", "\xff"})
    EXPECT_FALSE(is_fully_visible(text)) << printable(text);
}

// Protobuf rejects text that is not UTF-8, so an error whose excerpt split a character would not reach the client.
TEST(Printable, AnExcerptEndsBetweenTwoCharacters) {
  EXPECT_EQ(utf8_prefix("Côte", 2), "C");
  EXPECT_EQ(utf8_prefix("Côte", 3), "Cô");
  EXPECT_EQ(utf8_prefix("Côte", 5), "Côte");
  EXPECT_EQ(utf8_prefix("\xff\xff\xff", 2), "\xff\xff");
  for (std::size_t before = 36; before < 41; ++before)
    EXPECT_TRUE(is_utf8(quoted_excerpt(std::string(before, 'x') + "钻石"))) << before;
  EXPECT_EQ(quoted_excerpt("\x1b[2J"), "'\\u001B[2J'");
}

TEST(Printable, PrintableLinesKeepsLineFeeds) {
  EXPECT_EQ(printable_lines("first\nsecond\r"), "first\nsecond\\u000D");
}

}  // namespace
}  // namespace kimberlite
