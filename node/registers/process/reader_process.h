// Parses an uploaded file in a child process, so that no file can exhaust the memory or CPU time of a node or local
// console. The child runs the same executable and inherits none of the parent's file descriptors. Thread-safe.
#pragma once

#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "node/registers/workbook.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// The maximum number of files that can be in upload or parsing at the same time.
inline constexpr int kReadersMax = 4;
/// The maximum size of a request: the file and the line of JSON before it.
inline constexpr std::size_t kReaderRequestBytesMax = kFileBytesMax + 1024 * 1024;
/// The maximum size of a response.
inline constexpr std::size_t kReaderResponseBytesMax = kFileBytesMax;

/// Resource limits for parsing one file. Only tests change the defaults.
struct ReaderLimits {
  std::size_t memory_mb = 1'024;
  std::chrono::seconds time{30};  ///< limits both wall time and CPU time
  std::string program = "/proc/self/exe";
};

/// A permit to upload and parse one file. At most kReadersMax such slots exist. The slot is released when the last copy
/// is destroyed.
using ReaderSlot = std::shared_ptr<void>;
/// Acquires a slot, or fails with UNAVAILABLE if all are in use. Call it before receiving a file, and hold the slot
/// until the file has been parsed.
Result<ReaderSlot> acquire_reader_slot();

/// Runs handle_reader_request in a child process and returns its response. Fails with BAD_REQUEST if the child exceeds
/// a limit or crashes, and with UNAVAILABLE if it cannot be started. REQUIRES: the caller holds a ReaderSlot.
Result<std::string> run_reader_process(std::string_view request, const ReaderLimits& limits = {});
/// Returns true if a response of the reader process reports that the whole file is unreadable.
bool is_error_response(std::string_view response);

/// Every program that uses run_reader_process must call this first in main(). In the child process, it handles the
/// request on standard input and returns the exit status, which main() must return at once. In any other process, it
/// returns nullopt.
std::optional<int> run_as_reader(int argc, char** argv);

}  // namespace kimberlite::registers
