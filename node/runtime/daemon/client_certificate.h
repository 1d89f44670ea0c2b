// Checks when the TLS certificate of the client ports expires. An operator may forget to renew the certificate, and
// clients then cannot connect. Thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::runtime {

/// The operator is warned this many days before the certificate expires.
inline constexpr std::int64_t kCertificateWarningDays = 30;

/// Returns the expiry time of the first certificate in a PEM file. Fails with BAD_CONFIGURATION if the file is
/// unreadable or has no certificate.
Result<TimeMs> read_certificate_expiry(const std::filesystem::path& file);
/// Returns a warning if the certificate has expired or expires soon, and an empty string otherwise.
std::string certificate_warning(TimeMs end, TimeMs now);

}  // namespace kimberlite::runtime
