// Tests the local console's login codes. The browser tests in tests/browser cover the login itself.
#include "cli/local_console/login_code.h"

#include <gtest/gtest.h>

#include <cctype>
#include <chrono>
#include <string>

namespace kimberlite::cli {
namespace {

TEST(LoginCode, IsSingleUse) {
  LoginCode code;
  const std::string text = code.text();
  EXPECT_EQ(text.size(), std::string("4k7m-92xw-tq3e").size());
  EXPECT_FALSE(code.redeem("0000-0000-0000"));
  EXPECT_FALSE(code.redeem(""));
  EXPECT_FALSE(code.redeem(text + "0"));
  EXPECT_TRUE(code.redeem(text));
  EXPECT_FALSE(code.redeem(text));
  EXPECT_FALSE(code.redeem(""));
}

TEST(LoginCode, ToleratesCaseSeparatorsAndLookAlikes) {
  // A few hundred random codes cover the whole alphabet.
  for (int tries = 0; tries < 500; ++tries) {
    LoginCode code;
    std::string typed = " ";
    for (const char letter : code.text()) {
      if (letter == '0') typed += 'O';
      if (letter == '1') typed += tries % 2 == 0 ? 'l' : 'I';
      if (letter != '0' && letter != '1') typed += letter == '-' ? ' ' : static_cast<char>(std::toupper(letter));
    }
    EXPECT_TRUE(code.redeem(typed + "\n")) << code.text();
  }
}

TEST(LoginCode, Expires) {
  LoginCode code(std::chrono::seconds(-1));
  EXPECT_FALSE(code.redeem(std::string(code.text())));
}

}  // namespace
}  // namespace kimberlite::cli
