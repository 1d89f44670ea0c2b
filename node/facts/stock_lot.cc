#include "node/facts/stock_lot.h"

#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/stock/balances.h"
#include "node/ledger/transaction.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"

namespace kimberlite::facts {

bool is_stock(const v1::CertificateRecord& import) {
  return ledger::is_confirmed(import) && import.receipt_vouched_by() != v1::VOUCHER_EXPORTER_ONLY;
}

std::int64_t undrawable_centicarats(const v1::CertificateRecord& import) {
  return import.has_contest() ? ledger::remaining_centicarats(import) : ledger::frozen_centicarats(import);
}

StockLot stock_lot(const v1::CertificateRecord& import) {
  return {.id = import.number(),
          .holder = import.importer(),
          .owner = import.importer_trader(),
          .day = ledger::day_of_receipt(import),
          .origins = ledger::origins_of(import),
          .remaining = is_stock(import) ? ledger::remaining_centicarats(import) : 0,
          .frozen = is_stock(import) ? ledger::frozen_centicarats(import) : 0};
}

StockLot stock_lot(const v1::LotRecord& lot) {
  return {.id = lot.lot(),
          .holder = lot.holder(),
          .origins = ledger::origins_of(lot),
          .remaining = ledger::remaining_centicarats(lot)};
}

bool is_after_local_day(TimeMs time, std::int32_t day) {
  constexpr std::int64_t kZoneBehindUtcMaxMs = kDayMs / 2;
  return day_of(TimeMs{time.value - kZoneBehindUtcMaxMs}) > day;
}

std::vector<TimeMs> undated_supplements_after(const v1::CertificateRecord& import, std::int32_t day) {
  std::vector<TimeMs> times;
  for (const ledger::Supplement& supplement : ledger::standing_supplements(import))
    if (const TimeMs time{import.history(supplement.line).at_ms()};
        supplement.delivery == nullptr && time.value >= import.received_ms() && is_after_local_day(time, day))
      times.push_back(time);
  return times;
}

std::optional<StockLot> find_stock_lot(const StateReader& state, const std::string& id) {
  if (!is_holder_code(id)) return std::nullopt;
  const ledger::Transaction records(state);
  if (const auto import = records.find<v1::CertificateRecord>(id)) return stock_lot(*import);
  return records.find<v1::LotRecord>(id).transform([](const v1::LotRecord& lot) { return stock_lot(lot); });
}

}  // namespace kimberlite::facts
