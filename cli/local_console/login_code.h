// A single-use code with which a browser logs in to the local console. The user copies it from the terminal, because a
// URL or a program argument would be visible to other local users. Not thread-safe.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

namespace kimberlite::cli {

class LoginCode {
 public:
  /// Generates a code with 60 random bits, such as "4k7m-92xw-tq3e", that expires after `lifetime`.
  explicit LoginCode(std::chrono::steady_clock::duration lifetime = std::chrono::steady_clock::duration::max());

  [[nodiscard]] const std::string& text() const { return text_; }
  /// Returns whether `typed` matches the code and the code has not expired. Ignores case and dashes. A match consumes
  /// the code.
  bool redeem(std::string_view typed);

 private:
  std::string text_;  ///< empty once the code is consumed
  std::chrono::steady_clock::time_point created_;
  std::chrono::steady_clock::duration lifetime_;
};

}  // namespace kimberlite::cli
