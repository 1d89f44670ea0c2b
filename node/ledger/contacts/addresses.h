// Validates telephone numbers, e-mail addresses and website addresses. The accepted forms are narrow, so that a client
// can put them into tel:, mailto: and https: links as they are. They are part of the rules, so changing one needs a new
// rules version. Thread-safe: pure.
#pragma once

#include <string_view>

namespace kimberlite::ledger {

/// Returns true for "+" and 7 to 15 digits (ITU-T E.164), which single spaces or hyphens may group. Brackets,
/// extensions and the service codes that use * and # are refused.
bool is_international_phone_number(std::string_view text);

/// Returns true for one ASCII address such as name@example.org. Display names, quotes, comments, routes, address
/// literals, percent signs and a leading hyphen are refused.
bool is_plain_email_address(std::string_view text);

/// Returns true for "https://", an ASCII domain name and an optional path. User names, ports and IP addresses are
/// refused, because they can disguise the real host.
bool is_https_address(std::string_view text);

}  // namespace kimberlite::ledger
