#include "node/ledger/values/booked_values.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "node/ledger/reports/period.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/civil_time.h"
#include "proto/confidential/prices.h"

namespace kimberlite::ledger {
namespace {

/// Returns true if the receipt's totals may have been restated since a supplement of `quarter`. The record shows only
/// the time of its latest correction.
bool may_be_restated(const v1::CertificateRecord& certificate, const std::string& quarter) {
  return certificate.receipt_corrections() != 0 &&
         std::ranges::any_of(certificate.history(), [&](const v1::HistoryLine& line) {
           return !line.correction().empty() && line.at_ms() >= certificate.received_ms() &&
                  quarter_of(day_of(TimeMs{line.at_ms()})) >= quarter;
         });
}

}  // namespace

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
    std::int32_t day = certificate.ship_day();
    if (!is_export) day = is_reversed ? 0 : certificate.receipt_day();
    const std::string dated_quarter = day == 0 ? "" : quarter_of(day);
    const bool has_own_date = is_supplement && (is_reversed || !may_be_restated(certificate, booking.period()));
    const bool is_checked = std::ranges::any_of(values, [&](const v1::ConfidentialValue* value) {
      return value->commitment() == booking.commitment() && !value->exporter_box().empty() &&
             !value->importer_box().empty();
    });
    all.push_back({.participant = is_export ? certificate.exporter() : certificate.importer(),
                   .flow = booking.flow(),
                   .commitment = booking.commitment(),
                   .quarter = booking.period(),
                   .reversed_quarter = booking.reversed_period(),
                   .goods_quarter = has_own_date ? booking.period() : dated_quarter,
                   .is_supplement = is_supplement,
                   .is_unchecked = !is_checked && !booking.omitted(),
                   .is_omitted = booking.omitted()});
    if (const v1::Delivery* delivery = delivery_with_value(certificate, booking.commitment());
        delivery != nullptr && is_supplement && !is_reversed) {
      all.back().goods_quarter = quarter_of(delivery->receipt_day());
      all.back().delivery = delivery->id();
      all.back().delivery_centicarats = delivery->weight_centicarats();
    }
  }
  return all;
}

std::vector<BookedValue> booked_values(const v1::CorrectionRecord& correction) {
  std::vector<BookedValue> before = booked_values(correction.before().certificate());
  std::vector<BookedValue> moved;
  for (const v1::Booking& booking : correction.bookings()) {
    // Both lists have the same order, in which a reversed booking precedes one that repeats its value.
    const auto match = std::ranges::find_if(before, [&](const BookedValue& value) {
      return value.flow == booking.flow() && value.quarter == booking.period() &&
             value.commitment == booking.commitment() && value.is_omitted == booking.omitted();
    });
    if (match == before.end()) continue;
    match->is_corrected = match->reversed_quarter.empty();
    match->reversed_quarter = booking.reversed_period();
    moved.push_back(std::move(*match));
    before.erase(match);
  }
  return moved;
}

}  // namespace kimberlite::ledger
