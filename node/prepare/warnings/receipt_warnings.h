// Compares the figures of a receipt with the declaration and with the importing trader's report. Thread-safe if the
// state reader is.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "kimberlite/v1/state.pb.h"

namespace kimberlite::prepare {

/// The warning that a certificate's deliveries would be worth more than it declares.
inline constexpr std::string_view kValueExceeds = "value_exceeds";

/// Returns the declared value minus that of all deliveries so far, which can be negative. Returns nullopt if there is
/// no receipt, or if a confidential value was not revealed.
std::optional<std::int64_t> remaining_value_cents(const v1::CertificateRecord& certificate);

}  // namespace kimberlite::prepare
