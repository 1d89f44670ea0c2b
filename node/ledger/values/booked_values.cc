#include "node/ledger/values/booked_values.h"

#include <algorithm>
#include <cstdint>
#include <set>

#include "node/ledger/reports/period.h"
#include "proto/confidential/prices.h"

namespace kimberlite::ledger {

std::vector<BookedValue> booked_values(const v1::CertificateRecord& certificate) {
  const std::vector<const v1::ConfidentialValue*> values = values_of(certificate);
  std::vector<BookedValue> all;
  // A receipt is booked before its supplements, and is reversed together with them.
  std::set<std::string> reversals_with_receipt;
  for (const v1::Booking& booking : certificate.bookings()) {
    const bool is_export = booking.flow() == v1::TRADE_FLOW_EXPORT;
    const bool is_reversed = !booking.reversed_period().empty();
    const bool is_supplement =
        !is_export && (is_reversed ? !reversals_with_receipt.insert(booking.reversed_period()).second
                                   : booking.commitment() != certificate.received_values(0).commitment());
    if (booking.omitted()) continue;
    std::int32_t day = certificate.ship_day();
    if (!is_export) day = is_reversed ? 0 : certificate.receipt_day();
    const std::string dated_quarter = day == 0 ? "" : quarter_of(day);
    const bool is_checked = std::ranges::any_of(values, [&](const v1::ConfidentialValue* value) {
      return value->commitment() == booking.commitment() && !value->exporter_box().empty() &&
             !value->importer_box().empty();
    });
    all.push_back({.participant = is_export ? certificate.exporter() : certificate.importer(),
                   .partner = is_export ? certificate.importer() : certificate.exporter(),
                   .flow = booking.flow(),
                   .commitment = booking.commitment(),
                   .quarter = booking.period(),
                   .reversed_quarter = booking.reversed_period(),
                   .goods_quarter = is_supplement ? booking.period() : dated_quarter,
                   .is_supplement = is_supplement,
                   .is_unchecked = !is_checked});
  }
  return all;
}

}  // namespace kimberlite::ledger
