// Formats a plain-text e-mail as an Internet message (RFC 5322). Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/types.h"

namespace kimberlite::runtime::mail {

/// All texts are UTF-8, and may contain anything that a user typed.
struct Mail {
  std::string to;       ///< REQUIRES: passes office::is_email_address().
  std::string to_name;  ///< may be empty
  std::string subject;
  std::string body;         ///< with a line feed after each line
  std::string trader = {};  ///< the pseudonym of the company that gets it; empty for the office
};

/// Returns the message in ASCII, with line feeds as sendmail expects them. No text can end a header or add another.
/// REQUIRES: `from` passes office::is_email_address(), and `unique_id` has only letters and digits.
std::string format_message(const Mail& mail, std::string_view from, TimeMs date, std::string_view unique_id);

/// Returns a result of format_message() with another address in its To header. `old` is the address that it has.
/// REQUIRES: `to` passes office::is_email_address().
std::string readdressed(std::string message, std::string_view old, std::string_view to);

}  // namespace kimberlite::runtime::mail
