// Describes what a certificate contributes to the encrypted totals, for the drafts, the tables and the audit. No rule
// reads this. Thread-safe: pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/state.pb.h"

namespace kimberlite::v1 {
class CorrectionRecord;
}

namespace kimberlite::ledger {

/// The number of certificates that a published total of dollars needs, besides those with the partner that has the
/// most.
inline constexpr std::size_t kTotalCertificatesMin = 3;

/// One value in a participant's exports or imports.
struct BookedValue {
  std::string participant;
  v1::TradeFlow flow{};
  std::string commitment;
  std::string quarter;           ///< The quarter to whose total the value was added.
  std::string reversed_quarter;  ///< The quarter from whose total it was later subtracted, or "".
  /// The quarter in which the statistics count the goods. Empty if the record no longer has their date. A supplement
  /// that a correction may have merged into its receipt has the quarter of that receipt.
  std::string goods_quarter;
  bool is_supplement{};
  /// True if no second government can open the value. Nobody has then checked its range, so it can cancel any amount.
  bool is_unchecked{};
  /// True if the value was not encrypted to the participant, so that its totals lack it. It is then not unchecked.
  bool is_omitted{};
  /// True if a correction reversed the booking. Its `before` then has the goods that the value belonged to.
  bool is_corrected{};
  /// The id and the weight, in hundredths of a carat, of a supplement whose figures the record has.
  std::string delivery = {};
  std::int64_t delivery_centicarats{};

  /// Returns true if the value was entered or undone after the quarter of its goods had closed.
  [[nodiscard]] bool is_late() const { return !reversed_quarter.empty() || goods_quarter != quarter; }
  /// Returns 1 if the quarters from `first` to `last` add the value, -1 if they subtract it, and 0 for both or neither.
  [[nodiscard]] int sign_in(const std::string& first, const std::string& last) const {
    const auto within = [&](const std::string& one) { return one >= first && one <= last ? 1 : 0; };
    return within(quarter) - within(reversed_quarter);
  }
};

/// Returns the values of a certificate that a total contains or counts as omitted.
std::vector<BookedValue> booked_values(const v1::CertificateRecord& certificate);
/// Returns the reversed values that have moved from the certificate into the correction. There are none unless it is
/// applied. A total is the sum over all certificates and all corrections.
std::vector<BookedValue> booked_values(const v1::CorrectionRecord& correction);

}  // namespace kimberlite::ledger
