// Compares the importing trader's report of the goods with the certificate and the receipt. Concerns, tasks and
// indicators all show this result. Thread-safe: pure functions.
#pragma once

#include <cstdint>
#include <functional>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/lookups/tolerance.h"

namespace kimberlite::facts {

/// Returns true if an acknowledgement, as an event or a record, casts doubt on the seals. That includes every omitted
/// answer of the rules versions that cannot leave the seals unreported.
template <typename Report>
bool doubts_seals(const Report& report) {
  return !report.seals_intact() && !report.seals_unreported();
}

/// Returns true if the certificate has a report that still counts. A replacement takes over that of a lost certificate.
bool has_standing_report(const v1::CertificateRecord& certificate);
/// Returns true if the receipt rests on more than the trader's report.
bool has_checked_receipt(const v1::CertificateRecord& certificate);

/// What is unusual about a report. A wider tolerance never turns a flag on.
struct ReportFindings {
  bool seals = false;      ///< It casts doubt on the seals.
  bool parcels = false;    ///< It counts other parcels than were declared.
  bool declared = false;   ///< Its weight is not the declared one.
  bool confirmed = false;  ///< Its weight is not the one that an office confirmed, and nor is the declared one.
  std::int64_t later_centicarats = 0;  ///< The weight of later deliveries, if they explain the reported weight.
};

/// `tolerance` gives the tolerance at the time of the report, and is called only if weights differ. REQUIRES:
/// has_standing_report().
ReportFindings judge_report(const v1::CertificateRecord& certificate,
                            const std::function<ledger::WeightTolerance()>& tolerance);

}  // namespace kimberlite::facts
