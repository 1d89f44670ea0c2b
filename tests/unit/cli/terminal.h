// Runs code in a child process on a pseudo-terminal, so that a test can read its prompts and type replies. Not
// thread-safe.
#pragma once

#include <sys/types.h>

#include <functional>
#include <string>
#include <string_view>

namespace kimberlite::cli {

class Terminal {
 public:
  /// Runs `work` in a child process with a terminal. Its return value becomes the exit status.
  explicit Terminal(const std::function<int()>& work);
  ~Terminal();
  Terminal(const Terminal&) = delete;
  Terminal& operator=(const Terminal&) = delete;

  /// Waits until `prompt` appears in the new output, and then types `typed` and Enter. Fails the test if it does not
  /// appear.
  void answer(std::string_view prompt, std::string_view typed);
  /// Waits for the child to exit. Returns its exit status, or -1 if a signal killed it.
  int end();
  /// Returns all terminal output so far.
  [[nodiscard]] const std::string& shown() const { return shown_; }

 private:
  bool read_more();

  int screen_ = -1;
  pid_t process_ = -1;
  std::string shown_;
  std::size_t read_ = 0;  // offset in shown_ just after the last matched prompt
};

/// Runs `work` in a child process without a terminal, and returns its exit status. Appends its standard error to
/// `error_output`.
int without_terminal(const std::function<int()>& work, std::string& error_output);

}  // namespace kimberlite::cli
