#include "node/guidance/totals/booked_shipment.h"

#include <absl/strings/str_cat.h>

#include <cstdint>
#include <optional>
#include <utility>

#include "node/ledger/transaction.h"

namespace kimberlite::guidance {

Result<BookedShipment> read_booked_shipment(const StateReader& state, const v1::CertificateRecord& certificate,
                                            const std::function<void(const v1::CorrectionRecord&)>& visit) {
  const auto missing = [](const std::string& id) {
    return fail(Reason::UNAVAILABLE, id, "the totals need this record, but the node does not have it yet",
                "Try again.");
  };
  BookedShipment shipment{{}, {certificate.exporter(), certificate.importer()}};
  const auto add_values = [&](const auto& holder) {
    for (ledger::BookedValue& value : ledger::booked_values(holder)) {
      auto& list = value.is_omitted ? shipment.omitted : shipment.values;
      list.push_back(std::move(value));
    }
  };
  add_values(certificate);
  std::set<std::string> numbers;
  std::optional<v1::CertificateRecord> lost;
  for (const v1::CertificateRecord* record = &certificate; numbers.insert(record->number()).second; record = &*lost) {
    for (std::uint32_t serial = record->proposals().count(); serial > 0; --serial) {
      const std::string id = absl::StrCat(record->number(), "-C", serial);
      const auto correction = ledger::Transaction(state).find<v1::CorrectionRecord>(id);
      if (!correction) return missing(id);
      const v1::CertificateRecord& after = correction->after().certificate();
      shipment.parties.insert({correction->before().certificate().importer(), after.importer()});
      // If it was applied after the certificate was read, the certificate still has its bookings.
      if (correction->state() != v1::CORRECTION_STATE_APPLIED || after.corrections() > record->corrections()) continue;
      add_values(*correction);
      visit(*correction);
    }
    if (record->replaces().empty()) break;
    auto replaced = ledger::Transaction(state).find<v1::CertificateRecord>(record->replaces());
    if (!replaced) return missing(record->replaces());
    lost = std::move(replaced);
  }
  return shipment;
}

}  // namespace kimberlite::guidance
