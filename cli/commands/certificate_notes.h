// Builds the notes that `kimberlite show` prints above a certificate. Thread-safe: pure.
#pragma once

#include <string>
#include <vector>

#include "proto/base/types.h"

namespace kimberlite {
namespace v1 {
class CertificateRecord;
}

namespace cli {

/// Returns short notes on anything unusual, such as an overdue receipt or a duplicate printed certificate. A receipt is
/// overdue `confirmation_days` after shipment.
std::vector<std::string> certificate_notes(const v1::CertificateRecord& certificate, TimeMs now, int confirmation_days);

}  // namespace cli
}  // namespace kimberlite
