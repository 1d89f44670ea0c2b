// Finds the technical certificate under which refused goods return. Thread-safe: pure.
#pragma once

#include <string>

#include "kimberlite/v1/state.pb.h"

namespace kimberlite::ledger {

/// Returns the state key that the technical certificate with this number has, if it was issued for `certificate`.
std::string technical_key_of(const v1::CertificateRecord& certificate, const std::string& technical);

}  // namespace kimberlite::ledger
