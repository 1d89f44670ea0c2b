#include "node/ledger/stock/lots.h"

#include <string>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/state_key.h"
#include "proto/base/formats.h"

namespace kimberlite::ledger {

Result<void> store_new_lot(Context& context, const v1::LotRecord& lot) {
  if (context.has(RulesFeature::kUnconnectedParticipants) ? is_certificate_id(lot.lot())
                                                          : is_certificate_number(lot.lot()))
    return fail(Reason::FIELD_OUT_OF_RANGE, "lot",
                concat({"the lot name ", lot.lot(), " has the form of a certificate number"}),
                "Choose another name for this lot.");
  const std::string key = key_of<v1::LotRecord>(lot.lot());
  if (context.transaction.contains(key))
    return fail(Reason::EXISTS_ALREADY, "lot", concat({"the lot ", lot.lot(), " is already on the ledger"}),
                "Choose another name for this lot.");
  TRY(require_weight(lot.weight_centicarats()));
  context.transaction.store(key, lot);
  return {};
}

}  // namespace kimberlite::ledger
