// Event handlers for a participant's own import ban on the stones of one origin.
#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/measures.pb.h"
#include "node/ledger/certificate/dates.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/import_bans.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/measures/events.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/messages/strict.h"

namespace kimberlite::ledger {
namespace {

std::string ban_key(const Context& context, const std::string& origin) {
  return key_of<v1::BanRecord>(concat({context.signer.party(), "-", origin}));
}

/// Stores the ban, and keeps the importer's list of the bans in force that cover unknown origins.
void store_ban(Context& context, const v1::BanRecord& ban, bool was_listed) {
  context.transaction.store(ban_key(context, ban.origin()), ban);
  const bool is_listed = ban.covers_unknown() && ban.to_ms() == 0;
  if (is_listed == was_listed) return;
  std::string key = key_of<v1::UnknownOriginBans>(ban.importer());
  auto bans = context.transaction.load<v1::UnknownOriginBans>(key).value_or(v1::UnknownOriginBans());
  auto& origins = *bans.mutable_origins();
  origins.erase(std::remove(origins.begin(), origins.end(), ban.origin()), origins.end());
  if (is_listed) bans.add_origins(ban.origin());
  context.transaction.store(std::move(key), bans);
}

Result<v1::BanRecord> load_own_ban(const Context& context, const std::string& origin, std::string_view verb) {
  TRY(require_participant(context));
  auto ban = context.transaction.load<v1::BanRecord>(ban_key(context, origin));
  if (ban && ban->to_ms() == 0) return *std::move(ban);
  return fail(Reason::NOT_FOUND, "origin",
              concat({context.signer.party(), " has no import ban on diamonds from ", origin}),
              concat({"Check the code of the origin whose ban you want to ", verb, "."}));
}

template <typename Event>
Result<void> set_ban_scope(const Context& context, const Event& event, v1::BanRecord& ban) {
  for (const std::string& code : event.hs_codes()) TRY(require_rough_code(code, "hs_codes"));
  if (event.start_day() != 0) {
    TRY(require_past_day(context, event.start_day(), "start_day"));
    ban.set_from_ms(std::min(event.start_day() * kDayMs, context.now.value));
  }
  ban.set_instrument(event.instrument());
  *ban.mutable_hs_codes() = event.hs_codes();
  ban.set_covers_exports(event.covers_exports());
  ban.set_covers_unknown(event.covers_unknown());
  ban.set_allows_exceptions(event.allows_exceptions());
  return {};
}

}  // namespace

Result<void> apply(Context& context, const v1::BanImpose& event) {
  TRY(require_participant(context));
  const bool states_start = context.has(RulesFeature::kBansStateTheirStart);
  const auto existing = context.transaction.load<v1::BanRecord>(ban_key(context, event.origin()));
  if (existing && existing->to_ms() == 0)
    return fail(Reason::EXISTS_ALREADY, "origin",
                concat({context.signer.party(), " already bans imports of diamonds from ", event.origin()}),
                concat({states_start ? "To change the ban's scope or start, amend it (event ban.amend)."
                                     : "No action is needed.",
                        " To ban another origin, give its code."}));
  v1::BanRecord ban;
  ban.set_importer(context.signer.party());
  ban.set_origin(event.origin());
  ban.set_from_ms((existing ? start_after_lifting(*existing, context.now, context.rules_version) : context.now).value);
  TRY(set_ban_scope(context, event, ban));
  if (states_start) ban.set_entered_ms(context.now.value);
  store_ban(context, ban, false);
  return {};
}

Result<void> apply(Context& context, const v1::BanAmend& event) {
  TRY_ASSIGN(const v1::BanRecord before, load_own_ban(context, event.origin(), "change"));
  v1::BanRecord ban = before;
  TRY(set_ban_scope(context, event, ban));
  if (serialize_canonical(ban) == serialize_canonical(before))
    return fail(Reason::EXISTS_ALREADY, "", "the ban already has this scope and start", "Give what should change.");
  ban.set_entered_ms(context.now.value);
  store_ban(context, ban, before.covers_unknown());
  return {};
}

Result<void> apply(Context& context, const v1::BanLift& event) {
  TRY_ASSIGN(v1::BanRecord ban, load_own_ban(context, event.origin(), "lift"));
  ban.set_to_ms(context.now.value);
  store_ban(context, ban, ban.covers_unknown());
  return {};
}

}  // namespace kimberlite::ledger
