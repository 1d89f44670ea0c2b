// Tests the local console's login codes. The browser tests in tests/browser cover the login itself.
#include "cli/desk/entry_code.h"

#include <gtest/gtest.h>

#include <cctype>
#include <chrono>
#include <string>

namespace kimberlite::cli {
namespace {

TEST(LoginCode, IsSingleUse) {
  EntryCode code;
  const std::string text = code.text();
  EXPECT_EQ(text.size(), std::string("4k7m-92xw-tq3e").size());
  EXPECT_FALSE(code.take("0000-0000-0000"));
  EXPECT_FALSE(code.take(""));
  EXPECT_FALSE(code.take(text + "0"));
  EXPECT_TRUE(code.take(text));
  EXPECT_FALSE(code.take(text));
  EXPECT_FALSE(code.take(""));
}

TEST(LoginCode, ToleratesCaseSeparatorsAndLookAlikes) {
  // A few hundred random codes cover the whole alphabet.
  for (int tries = 0; tries < 500; ++tries) {
    EntryCode code;
    std::string typed = " ";
    for (const char letter : code.text()) {
      if (letter == '0') typed += 'O';
      if (letter == '1') typed += tries % 2 == 0 ? 'l' : 'I';
      if (letter != '0' && letter != '1') typed += letter == '-' ? ' ' : static_cast<char>(std::toupper(letter));
    }
    EXPECT_TRUE(code.take(typed + "\n")) << code.text();
  }
}

TEST(LoginCode, Expires) {
  EntryCode code(std::chrono::seconds(-1));
  EXPECT_FALSE(code.take(std::string(code.text())));
}

}  // namespace
}  // namespace kimberlite::cli
