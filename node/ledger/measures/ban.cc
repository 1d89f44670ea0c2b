// Event handlers for a participant's own import ban on the stones of one origin.
#include <string>

#include "kimberlite/v1/measures.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/measures/events.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

std::string ban_key(const Context& context, const std::string& origin) {
  return key_of<v1::BanRecord>(concat({context.signer.party(), "-", origin}));
}

}  // namespace

Result<void> apply(Context& context, const v1::BanImpose& event) {
  TRY(require_participant(context));
  const std::string key = ban_key(context, event.origin());
  if (const auto existing = context.transaction.load<v1::BanRecord>(key); existing && existing->to_ms() == 0)
    return fail(Reason::EXISTS_ALREADY, "origin",
                concat({context.signer.party(), " already bans imports of diamonds from ", event.origin(),
                        ". No action is needed. To ban another origin, give its code."}));
  v1::BanRecord record;
  record.set_importer(context.signer.party());
  record.set_origin(event.origin());
  record.set_instrument(event.instrument());
  record.set_from_ms(context.now.value);
  context.transaction.store(key, record);
  return {};
}

Result<void> apply(Context& context, const v1::BanLift& event) {
  TRY(require_participant(context));
  const std::string key = ban_key(context, event.origin());
  auto existing = context.transaction.load<v1::BanRecord>(key);
  if (!existing || existing->to_ms() != 0)
    return fail(Reason::NOT_FOUND, "origin",
                concat({context.signer.party(), " has no import ban on diamonds from ", event.origin(),
                        ". Check the code of the origin whose ban you want to lift."}));
  existing->set_to_ms(context.now.value);
  context.transaction.store(key, *existing);
  return {};
}

}  // namespace kimberlite::ledger
