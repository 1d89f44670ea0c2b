// Event handlers for a participant's own import ban on the stones of one origin.
#include <algorithm>
#include <string>
#include <utility>

#include "kimberlite/v1/measures.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/measures/events.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

std::string ban_key(const Context& context, const std::string& origin) {
  return key_of<v1::BanRecord>(concat({context.signer.party(), "-", origin}));
}

/// Adds the ban to the signer's list of bans that cover unknown origins, or removes it if it has been lifted.
void update_unknown_origin_bans(Context& context, const v1::BanRecord& ban) {
  if (!ban.covers_unknown()) return;
  std::string key = key_of<v1::UnknownOriginBans>(ban.importer());
  auto bans = context.transaction.load<v1::UnknownOriginBans>(key).value_or(v1::UnknownOriginBans());
  auto& origins = *bans.mutable_origins();
  origins.erase(std::remove(origins.begin(), origins.end(), ban.origin()), origins.end());
  if (ban.to_ms() == 0) bans.add_origins(ban.origin());
  context.transaction.store(std::move(key), bans);
}

}  // namespace

Result<void> apply(Context& context, const v1::BanImpose& event) {
  TRY(require_participant(context));
  const std::string key = ban_key(context, event.origin());
  if (const auto existing = context.transaction.load<v1::BanRecord>(key); existing && existing->to_ms() == 0)
    return fail(Reason::EXISTS_ALREADY, "origin",
                concat({context.signer.party(), " already bans imports of diamonds from ", event.origin(),
                        ". No action is needed. To ban another origin, give its code."}));
  for (const std::string& code : event.hs_codes()) TRY(require_rough_code(code, "hs_codes"));
  v1::BanRecord record;
  record.set_importer(context.signer.party());
  record.set_origin(event.origin());
  record.set_instrument(event.instrument());
  record.set_from_ms(context.now.value);
  *record.mutable_hs_codes() = event.hs_codes();
  record.set_covers_exports(event.covers_exports());
  record.set_covers_unknown(event.covers_unknown());
  context.transaction.store(key, record);
  update_unknown_origin_bans(context, record);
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
  update_unknown_origin_bans(context, *existing);
  return {};
}

}  // namespace kimberlite::ledger
