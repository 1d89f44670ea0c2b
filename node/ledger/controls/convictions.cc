// Event handlers that report convictions for offences against the scheme. The ledger stores only a digest of the
// person's name.
#include <string>

#include "node/ledger/concat.h"
#include "node/ledger/controls/controls.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/traders.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::ConvictionNotice& event) {
  TRY(require_participant(context));
  if (context.transaction.contains(key_of<v1::ConvictionRecord>(event.id())))
    return fail(Reason::EXISTS_ALREADY, "id", concat({"the conviction ", event.id(), " is already on the ledger"}),
                "For a new conviction, use another id.");
  if (!event.trader().empty() && !is_registered_trader(context, context.signer.party(), event.trader()))
    return fail(Reason::UNKNOWN_TRADER, "trader",
                concat({context.signer.party(), " has not registered the trader ", event.trader()}));
  if (event.judged_day() > day_of(context.now))
    return fail(Reason::BAD_DATES, "judged_day", "the date of the judgment must not be in the future");
  v1::ConvictionRecord record;
  record.set_id(event.id());
  record.set_participant(context.signer.party());
  record.set_name_digest(event.name_digest());
  record.set_trader(event.trader());
  record.set_offence(event.offence());
  record.set_judged_day(event.judged_day());
  record.set_sentence(event.sentence());
  context.transaction.store(key_of<v1::ConvictionRecord>(event.id()), record);
  return {};
}

Result<void> apply(Context& context, const v1::ConvictionQuash& event) {
  TRY(require_participant(context));
  auto record = context.transaction.find<v1::ConvictionRecord>(event.id());
  if (!record)
    return fail(Reason::NOT_FOUND, "id", concat({"the conviction ", event.id(), " is not on the ledger"}),
                "Check the id under which the conviction was reported.");
  if (record->participant() != context.signer.party())
    return fail(Reason::WRONG_PARTY, "id", concat({"the conviction was reported by ", record->participant()}),
                "Only that participant can report it as overturned.");
  if (record->quashed_ms() != 0)
    return fail(Reason::WRONG_STATE, "id",
                concat({"the conviction ", event.id(), " was already reported as overturned"}), "No action is needed.");
  record->set_quashed_ms(context.now.value);
  record->set_cause(event.cause());
  context.transaction.store(key_of<v1::ConvictionRecord>(event.id()), *record);
  return {};
}

}  // namespace kimberlite::ledger
