#include "node/ledger/certificate/deliveries.h"

#include <algorithm>
#include <ranges>

#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/receipt.h"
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
  const std::int32_t first = day_of_receipt(certificate);
  if (day != 0 && day < first)
    return fail(Reason::BAD_DATES, "receipt_day",
                concat({"the date ", format_date(day), " is before the first delivery, on ", format_date(first)}),
                "Check the date, or first change that of the receipt" + by_correction("correct.receipt") + ".");
  return local_day(context, {day, has_cause, "receipt_day", true}, first);
}

v1::Delivery first_delivery(const v1::CertificateRecord& certificate) {
  v1::Delivery first;
  first.set_weight_centicarats(certificate.received_centicarats());
  first.set_value_cents(certificate.received_value_cents());
  for (const v1::Delivery& later : certificate.deliveries()) {
    first.set_weight_centicarats(first.weight_centicarats() - later.weight_centicarats());
    first.set_value_cents(first.value_cents() - later.value_cents());
  }
  return first;
}

Result<void> require_first_delivery(const v1::CertificateRecord& before, const v1::CertificateRecord& after) {
  const v1::Delivery first = first_delivery(after);
  const bool has_weight = first.weight_centicarats() > 0;
  // A confidential value is 0 here, and a receipt of an early rules version may have none.
  if (has_weight && first.value_cents() >= std::min<std::int64_t>(first_delivery(before).value_cents(), 1)) return {};
  return fail(Reason::BAD_AMOUNT, has_weight ? "value_cents" : "weight_centicarats",
              "the later deliveries would leave nothing of the total for the first one",
              "Give the total of all deliveries, or first correct the one that is wrong.");
}

}  // namespace kimberlite::ledger
