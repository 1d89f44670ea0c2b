#include "node/registers/process/reader_process.h"

#include <absl/cleanup/cleanup.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <exception>
#include <fstream>
#include <semaphore>

#include "node/registers/process/reader_request.h"
#include "proto/base/child_process.h"
#include "proto/base/files.h"
#include "proto/base/whole_number.h"
#include "proto/keys/key_file.h"

namespace kimberlite::registers {
namespace {

using Clock = std::chrono::steady_clock;

/// The first command-line argument of the child process. The next two are its memory limit in megabytes and its time
/// limit in seconds.
constexpr std::string_view kReaderArgument = "read-register";
constexpr int kReaderArguments = 4;
constexpr std::size_t kMegabyte = 1024 * 1024;
constexpr std::size_t kReadAtOnceBytes = 64 * 1024;

// ------------------------------------------------------------------ parent process

std::unexpected<Error> limit_exceeded(const std::string& what) {
  return fail(Reason::BAD_REQUEST, "file", "the file needs more than " + what,
              "Split it into smaller files, or save the sheet as CSV.");
}

/// Reads until the child closes its output. Returns `too_slow` once the deadline passes, and fails if the response
/// exceeds its size limit.
Result<std::string> read_response(int output, Clock::time_point deadline, const std::unexpected<Error>& too_slow) {
  std::string response;
  std::string piece(kReadAtOnceBytes, '\0');
  while (response.size() <= kReaderResponseBytesMax) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - Clock::now()).count();
    pollfd wanted{output, POLLIN, 0};
    if (left <= 0 || ::poll(&wanted, 1, static_cast<int>(left)) == 0) return too_slow;
    const ssize_t bytes = ::read(output, piece.data(), piece.size());
    if (bytes == 0) return response;
    response.append(piece, 0, static_cast<std::size_t>(std::max<ssize_t>(bytes, 0)));
  }
  return limit_exceeded(std::to_string(kReaderResponseBytesMax / kMegabyte) + " MB to display its contents");
}

std::unexpected<Error> spawn_failed() {
  return fail(Reason::UNAVAILABLE, "file", "cannot start a process to read the file", "Try again in a moment.");
}

// ------------------------------------------------------------------ child process

/// Limits the address space to its current size plus `megabytes`. The limit is relative because sanitizers reserve a
/// huge address space at startup.
void limit_memory(std::size_t megabytes) {
  std::size_t pages = 0;
  std::ifstream("/proc/self/statm") >> pages;
  const rlim_t most = pages * static_cast<std::size_t>(::sysconf(_SC_PAGESIZE)) + megabytes * kMegabyte;
  const rlimit limit{most, most};
  ::setrlimit(RLIMIT_AS, &limit);
  // If the machine runs out of memory, the kernel should kill this process rather than the node.
  std::ofstream("/proc/self/oom_score_adj") << 1'000;
}

/// Maps standard input, which is a file, into memory. Returns nullopt if that fails, for example at the memory limit.
std::optional<std::string_view> input_bytes() {
  struct stat status{};
  if (::fstat(STDIN_FILENO, &status) != 0) return std::nullopt;
  const auto size = static_cast<std::size_t>(status.st_size);
  const void* bytes = ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, STDIN_FILENO, 0);
  if (bytes == MAP_FAILED) return std::nullopt;
  return std::string_view(static_cast<const char*>(bytes), size);
}

}  // namespace

Result<ReaderSlot> acquire_reader_slot() {
  static std::counting_semaphore<kReadersMax> slots(kReadersMax);
  if (slots.try_acquire()) return ReaderSlot(nullptr, [](void*) { slots.release(); });
  return fail(Reason::UNAVAILABLE, "file", std::to_string(kReadersMax) + " other files are already being read",
              "Try again in a moment.");
}

Result<std::string> run_reader_process(std::string_view request, const ReaderLimits& limits) {
  const auto deadline = Clock::now() + limits.time;

  const int input = ::memfd_create("question", MFD_CLOEXEC);
  const absl::Cleanup close_input = [input] { ::close(input); };
  std::array<int, 2> pipe{-1, -1};
  if (input < 0 || !write_to_descriptor(input, {}, request) || ::lseek(input, 0, SEEK_SET) != 0 ||
      ::pipe2(pipe.data(), O_CLOEXEC) != 0)
    return spawn_failed();
  const auto [output, readers_end] = pipe;
  const absl::Cleanup close_output = [output] { ::close(output); };
  // Standard error is discarded: a library's messages may quote the names of an office's customers, which must not be
  // logged.
  const auto reader =
      start_child_process({.program = limits.program,
                           .arguments = {"kimberlite", std::string(kReaderArgument), std::to_string(limits.memory_mb),
                                         std::to_string(limits.time.count())},
                           .input = input,
                           .output = readers_end});
  ::close(readers_end);
  if (!reader) return spawn_failed();

  const auto too_slow = limit_exceeded(std::to_string(limits.time.count()) + " seconds to read");
  auto response = read_response(output, deadline, too_slow);
  if (!response) ::kill(*reader, SIGKILL);
  int status = 0;
  while (::waitpid(*reader, &status, 0) < 0 && errno == EINTR) continue;
  if (WIFSIGNALED(status) && WTERMSIG(status) == SIGXCPU) return too_slow;
  if (response && status != 0)
    return limit_exceeded(std::to_string(limits.memory_mb) + " MB of memory to read, or is damaged");
  return response;
}

bool is_error_response(std::string_view response) {
  return response.starts_with(R"({"reason":)");
}

std::optional<int> run_as_reader(int argc, char** argv) {
  if (argc != kReaderArguments || argv[1] != kReaderArgument) return std::nullopt;
  limit_memory(parse_whole_number<std::size_t>(argv[2]).value_or(0));
  const rlim_t seconds = parse_whole_number<std::size_t>(argv[3]).value_or(0);
  const rlimit processor{seconds, seconds + 1};  // the soft limit raises SIGXCPU, which the parent recognizes
  ::setrlimit(RLIMIT_CPU, &processor);
  const rlimit no_files{0, 0};
  ::setrlimit(RLIMIT_FSIZE, &no_files);
  disable_core_dumps();
  try {
    const auto request = input_bytes();
    return request && write_to_descriptor(STDOUT_FILENO, {}, handle_reader_request(*request)) ? EXIT_SUCCESS
                                                                                              : EXIT_FAILURE;
  } catch (const std::exception&) {
    return EXIT_FAILURE;
  }
}

}  // namespace kimberlite::registers
