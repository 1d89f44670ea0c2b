// Hands messages to the machine's sendmail program. Thread-safe.
#pragma once

#include <chrono>
#include <filesystem>
#include <string>
#include <string_view>

#include "node/runtime/mail/mail_settings.h"

namespace kimberlite::runtime::mail {

/// A stopping node waits for sendmail, so this must stay below TimeoutStopSec in kimberlited.service.
inline constexpr std::chrono::seconds kSendmailTimeout{30};

struct Delivery {
  /// kRejected blames the recipient or the message. It proves nothing, because msmtp reports a mail server that wants a
  /// login or refuses to relay in the same way.
  enum class Outcome { kSent, kFailed, kRejected };
  Outcome outcome{};
  std::string why = {};  ///< for the log; it includes the start of the program's output
};

/// Runs `sendmail -i -f FROM -- TO` without a shell, with the message on standard input. Blocks until the program has
/// ended, and kills it with its children after `timeout`.
Delivery run_sendmail(const Settings& settings, const std::string& to, std::string_view message,
                      std::chrono::milliseconds timeout = kSendmailTimeout);

/// Returns why this process cannot run the program, or an empty string if it can.
std::string sendmail_problem(const std::filesystem::path& program);

/// Returns true if the program, or the helper that Postfix keeps beside it, is setuid or setgid. Such a program does
/// not get its privileges in the sandbox of kimberlited.service.
bool needs_privileges(const std::filesystem::path& program);

}  // namespace kimberlite::runtime::mail
