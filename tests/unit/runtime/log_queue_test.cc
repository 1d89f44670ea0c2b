// Logging to a pipe that is not being read, and aborting meanwhile.
#include "node/runtime/platform/log_queue.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <string>

#include "node/runtime/platform/log.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {
namespace {

constexpr std::chrono::seconds kLogTestTimeout{60};

/// A pipe that is full, so that the next write blocks.
class FullPipe {
 public:
  FullPipe() {
    KIMBERLITE_ASSERT(pipe(ends_.data()) == 0, "a pipe can be created");
    const std::string filler(static_cast<std::size_t>(fcntl(ends_[1], F_GETPIPE_SZ)), '.');
    KIMBERLITE_ASSERT(::write(ends_[1], filler.data(), filler.size()) > 0, "an empty pipe accepts its capacity");
  }
  ~FullPipe() {
    for (const int end : ends_) close(end);
  }
  [[nodiscard]] int write_end() const { return ends_[1]; }
  [[nodiscard]] std::string read_until(std::string_view last) const {
    std::string text;
    for (char byte = 0; !text.ends_with(last) && ::read(ends_[0], &byte, 1) == 1;) text += byte;
    return text;
  }

 private:
  std::array<int, 2> ends_{};
};

TEST(LogQueue, DropsAndCountsTheOldestLinesWhileThePipeIsFull) {
  constexpr std::uint64_t kLines = 1'000;
  constexpr std::size_t kQueueBytes = 100;
  const FullPipe full;
  std::atomic<std::uint64_t> reported{0};
  LogQueue queue(full.write_end(), kQueueBytes, [&reported](std::uint64_t lines) { reported += lines; });
  for (std::uint64_t line = 1; line <= kLines; ++line) queue.push("line " + std::to_string(line) + "\n");
  EXPECT_FALSE(queue.flush(std::chrono::milliseconds(1)));

  const std::string text = full.read_until("line 1000\n");
  ASSERT_TRUE(queue.flush(kLogTestTimeout));
  const auto written = static_cast<std::uint64_t>(std::ranges::count(text, '\n'));
  EXPECT_LT(written, kQueueBytes);
  EXPECT_EQ(written + queue.dropped(), kLines);
  EXPECT_EQ(reported, queue.dropped());
}

TEST(LogQueue, CountsLinesThatCannotBeWritten) {
  std::array<int, 2> ends{};
  ASSERT_EQ(pipe(ends.data()), 0);
  close(ends[0]);
  LogQueue queue(ends[1], 100, [](std::uint64_t) { ADD_FAILURE() << "the report would fail too"; });
  close(ends[1]);
  queue.push("line\n");
  ASSERT_TRUE(queue.flush(kLogTestTimeout));
  EXPECT_EQ(queue.dropped(), 1U);
}

TEST(DaemonLogDeathTest, AFailedAssertionAbortsAlthoughThePipeIsFull) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  EXPECT_EXIT(
      {
        const FullPipe full;
        dup2(full.write_end(), STDERR_FILENO);
        start_daemon_log();
        KIMBERLITE_ASSERT(false, "this fails");
      },
      testing::KilledBySignal(SIGABRT), "");
}

}  // namespace
}  // namespace kimberlite::runtime
