#include "node/prepare/stock/declared_lots.h"

#include <algorithm>

#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"

namespace kimberlite::prepare {

bool may_share_origin(const v1::LotRecord& lot, const ledger::OriginSet& goods) {
  const ledger::OriginSet declared = ledger::origins_of(lot);
  return goods.has_unknown || declared.has_unknown || goods.without(declared) != goods;
}

bool is_opening_lot(const ledger::Transaction& records, const v1::LotRecord& lot) {
  const auto holder = records.find<v1::ParticipantRecord>(lot.holder()).value_or(v1::ParticipantRecord());
  return lot.added_ms() == (holder.disconnected_ms() == 0 ? 0 : holder.connected_ms()) &&
         !ledger::is_closed_stock(holder, lot);
}

std::int32_t opening_day(const ledger::Context& context, const std::string& participant) {
  // ledger::joined_ledger_at() would take an old network's latest upgrade for its start.
  const auto record = context.transaction.find<v1::ParticipantRecord>(participant).value_or(v1::ParticipantRecord());
  return day_of(TimeMs{std::max({context.network.began_ms(), record.admitted_ms(), record.connected_ms()})});
}

std::optional<std::vector<std::string>> DeclaredLots::that_may_hold(const ledger::Context& context,
                                                                    const v1::CertificateRecord& certificate,
                                                                    std::int32_t arrival_day) {
  std::vector<std::string> names;
  // A shipment without a date was entered under an older rules version, when both sides were already on the ledger.
  const std::int32_t day = arrival_day != 0 ? arrival_day : certificate.ship_day();
  if (certificate.ship_day() == 0 || day >= opening_day(context, certificate.importer())) return names;

  if (const RecordLister list = std::exchange(list_, nullptr)) {
    const Result<void> listed = list(ledger::key_of<v1::LotRecord>(), [this](const std::string& value) {
      if (v1::LotRecord lot; lot.ParseFromString(value)) lots_.push_back(std::move(lot));
      return lots_.size() <= kDeclaredLotsMax;
    });
    is_complete_ = listed && lots_.size() <= kDeclaredLotsMax;
  }
  if (!is_complete_) return std::nullopt;

  const ledger::OriginSet goods = ledger::origins_of(certificate);
  // A lot that is used up counts too, because the same carats could then be re-exported a second time.
  for (const v1::LotRecord& lot : lots_) {
    if (lot.holder() != certificate.importer() || ledger::is_closed_stock(context, lot)) continue;
    if (may_share_origin(lot, goods)) names.push_back(lot.lot());
  }
  return names;
}

}  // namespace kimberlite::prepare
