// Builds the hint printed after an accepted event: the certificate's state, and who acts next. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite {
namespace v1 {
class CertificateRecord;
}

namespace cli {

/// Returns the certificate's state and next steps, such as "BW-0002606: BW-AUTHORITY sent the goods on 2007-03-01.
/// Next: IN, kimberlite arrive (Record that the shipment has arrived)."
std::string next_step(const v1::CertificateRecord& certificate);
/// Returns the next step after an event that is not about a certificate, such as "review.invite", or "" if there is
/// none.
std::string next_step(std::string_view event);

}  // namespace cli
}  // namespace kimberlite
