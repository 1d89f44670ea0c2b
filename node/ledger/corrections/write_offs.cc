// Undoes a write-off.
#include <cstdint>
#include <map>
#include <string_view>

#include "node/ledger/certificate/sources.h"
#include "node/ledger/concat.h"
#include "node/ledger/corrections/change.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

Result<void> make_change(Context& context, const v1::CorrectWriteOff& event, Change& change) {
  auto record = context.transaction.find<v1::WriteOffRecord>(event.id());
  if (!record)
    return fail(Reason::NOT_FOUND, "id", concat({"the write-off ", event.id(), " is not on the ledger"}),
                "Check the id.");
  if (!acts_for(context, context.signer.party(), record->participant()))
    return fail(Reason::WRONG_PARTY, "id", concat({"only ", record->participant(), " can undo this write-off"}),
                "Ask one of its offices to do so.");
  if (record->cancelled())
    return fail(Reason::WRONG_STATE, "id", "the write-off has already been undone",
                "If it was right, enter it again (event stock.write_off).");
  *change.record.mutable_before()->mutable_write_off() = *record;
  // No work limit applies here, as in return_draws(), so a source that is listed many times is written only once.
  std::map<std::string_view, std::int64_t> taken;
  for (const v1::Source& source : record->sources()) taken[source.number()] += source.weight_centicarats();
  for (const auto& [number, weight] : taken) return_draw(context, number, weight, StockUse::kWriteOff);
  record->set_cancelled(true);
  count_correction(*record, change);
  context.transaction.store(key_of<v1::WriteOffRecord>(event.id()), *record);
  change.record.set_about(event.id());
  change.record.set_entered_ms(record->entered_ms());
  *change.record.mutable_after()->mutable_write_off() = *record;
  return {};
}

}  // namespace kimberlite::ledger
