// Answers /v1/register as a node does. No name or price of the register leaves this machine. Thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "cli/local_console/console_keys.h"
#include "cli/terminal/context.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Reads the register with the traders and companies that the holder of the access token in `authorization` may read,
/// and compares it with the ledger. The reader asks the user about whatever no node supplies in time. Fails like
/// registers::run_reader_process(), and with the errors of the nodes. REQUIRES: the caller holds a ReaderSlot.
Result<std::string> answer_register_request(const std::string& body, GlobalOptions options, const ConsoleKeys& keys,
                                            std::string_view authorization);

}  // namespace kimberlite::cli
