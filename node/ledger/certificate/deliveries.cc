#include "node/ledger/certificate/deliveries.h"

#include <algorithm>
#include <ranges>

#include "node/ledger/certificate/dates.h"
#include "node/ledger/concat.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {

std::vector<Supplement> standing_supplements(const v1::CertificateRecord& certificate) {
  std::vector<Supplement> supplements;
  for (int index = 0; index < certificate.history_size(); ++index) {
    const v1::HistoryLine& line = certificate.history(index);
    if (line.event() == "receipt.supplement") supplements.push_back({index});
    if (line.correction().empty() && (line.event() == "receipt.withdraw" || line.event() == "cert.amend_record"))
      supplements.clear();
  }
  int unmatched = certificate.deliveries_size();
  for (Supplement& supplement : std::views::reverse(supplements))
    if (unmatched > 0) supplement.delivery = &certificate.deliveries(--unmatched);
  return supplements;
}

const v1::Delivery* find_delivery(const v1::CertificateRecord& certificate, std::string_view id) {
  const auto found = std::ranges::find(certificate.deliveries(), id, &v1::Delivery::id);
  return found == certificate.deliveries().end() ? nullptr : &*found;
}

Result<std::int32_t> delivery_day(const Context& context, const v1::CertificateRecord& certificate, std::int32_t day,
                                  bool has_cause) {
  const std::int32_t first =
      certificate.receipt_day() != 0 ? certificate.receipt_day() : day_of(TimeMs{certificate.received_ms()});
  if (day != 0 && day < first)
    return fail(Reason::BAD_DATES, "receipt_day",
                concat({"the date ", format_date(day), " is before the first delivery, on ", format_date(first),
                        ". Check the date, or first change that of the receipt (event correct.receipt)."}));
  return local_day(context, {day, has_cause, "receipt_day", true}, first);
}

void fit_deliveries_to_totals(v1::CertificateRecord& certificate) {
  std::int64_t weight = certificate.received_centicarats();
  std::int64_t value = certificate.received_value_cents();
  int merged = certificate.deliveries_size();
  for (; merged > 0; --merged) {
    weight -= certificate.deliveries(merged - 1).weight_centicarats();
    value -= certificate.deliveries(merged - 1).value_cents();
    if (weight <= 0 || (value <= 0 && !certificate.has_declared_value())) break;
  }
  certificate.mutable_deliveries()->DeleteSubrange(0, merged);
}

}  // namespace kimberlite::ledger
