// Chooses the format of an evidence file, so that an older verifier refuses the facts that it would ignore or misread.
// Thread-safe: pure functions.
#pragma once

#include <string_view>

#include "kimberlite/v1/custody.pb.h"

namespace kimberlite::custody {

inline constexpr std::string_view kEvidenceFormat1 = "kimberlite/custody-evidence/1";
/// The format of a file with facts of rules version 5.
inline constexpr std::string_view kEvidenceFormat2 = "kimberlite/custody-evidence/2";
/// The format of a file with mixed or overdue production, which rules version 6 introduced.
inline constexpr std::string_view kEvidenceFormat3 = "kimberlite/custody-evidence/3";

/// Returns the format that the file's records need, including the certificate and its related records.
std::string_view required_format(const v1::CustodyEvidence& evidence);

}  // namespace kimberlite::custody
