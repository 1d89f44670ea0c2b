// Describes what a certificate contributes to the encrypted totals, for the drafts, the tables and the audit. No rule
// reads this. Thread-safe: pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/state.pb.h"

namespace kimberlite::ledger {

/// The number of certificates that a published total of dollars needs, besides those with the partner that has the
/// most.
inline constexpr std::size_t kTotalCertificatesMin = 3;

/// One value in a participant's exports or imports.
struct BookedValue {
  std::string participant;
  std::string partner;
  v1::TradeFlow flow{};
  std::string commitment;
  std::string quarter;           ///< The quarter to whose total the value was added.
  std::string reversed_quarter;  ///< The quarter from whose total it was later subtracted, or "".
  /// The quarter in which the statistics count the goods. Empty if the record no longer has their date.
  std::string goods_quarter;
  bool is_supplement{};
  /// True if no second government can open the value. Nobody has then checked its range, so it can cancel any amount.
  bool is_unchecked{};

  /// Returns true if the value was entered or undone after the quarter of its goods had closed.
  [[nodiscard]] bool is_late() const { return !reversed_quarter.empty() || goods_quarter != quarter; }
};

/// Returns the values of a certificate that a total contains, without those that a total only counts as omitted.
std::vector<BookedValue> booked_values(const v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger
