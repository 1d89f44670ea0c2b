// The text of a benchmark report. Lines are printed immediately and also kept for the results file. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdio>
#include <string>

namespace kimberlite::bench {

class ReportText {
 public:
  /// Formats a text like printf.
  template <typename... Values>
  static std::string format(const char* pattern, Values... values) {
    constexpr std::size_t kLineMax = 512;
    char text[kLineMax];
    std::snprintf(text, sizeof text, pattern, values...);
    return text;
  }
  /// Formats a line like printf, and appends a newline.
  template <typename... Values>
    requires(sizeof...(Values) > 0)
  void line(const char* pattern, Values... values) {
    line(format(pattern, values...).c_str());
  }
  void line(const char* text) {
    std::printf("%s\n", text);
    std::fflush(stdout);
    all_ += text;
    all_ += '\n';
  }
  [[nodiscard]] const std::string& all() const { return all_; }

 private:
  std::string all_;
};

}  // namespace kimberlite::bench
