// The event handler that lists participants of the scheme that do not use the ledger.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/membership/admission.h"
#include "node/ledger/membership/paper_return.h"
#include "node/ledger/membership/participant_events.h"
#include "node/ledger/membership/registry_updates.h"
#include "node/ledger/membership/removal.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"

namespace kimberlite::ledger {
namespace {

const std::string& listed_prefix(const v1::UnconnectedParticipant& listed) {
  return listed.prefix().empty() ? listed.code() : listed.prefix();
}

Result<void> check_listed(const Context& context, const v1::UnconnectedParticipant& listed) {
  const std::string& code = listed.code();
  if (context.transaction.contains(key_of<v1::ObserverRecord>(code)))
    return fail(Reason::PARTICIPANT_EXISTS, "code", concat({code, " is already the code of an observer"}),
                "Choose another code.");
  if (listed.digits() != 0 && (listed.digits() < kNumberDigits || listed.digits() > kNumberDigitsMax))
    return fail(Reason::FIELD_OUT_OF_RANGE, "digits", "certificate numbers must have 7 or 8 digits");
  if (listed.admitted_day() < 0 || listed.admitted_day() > day_of(context.now))
    return fail(Reason::BAD_DATES, "admitted_day",
                concat({"the admission of ", code, " must be dated between 1970 and the motion's deadline"}));
  const std::string holder = last_prefix_holder(context, listed_prefix(listed)).participant();
  if (holder.empty() || holder == code) return {};
  return fail(Reason::PREFIX_TAKEN, "prefix",
              concat({"the prefix ", listed_prefix(listed), " is already assigned to ", holder}));
}

Result<void> list_participant(Context& context, const v1::UnconnectedParticipant& listed, const std::string& decision) {
  const std::string& code = listed.code();
  const auto before = context.transaction.find<v1::ParticipantRecord>(code);
  if (before && !before->unconnected()) {
    // One participant that has connected since the motion was opened must not block the listing of the others.
    if (context.carries_out_protected_motion()) return {};
    return fail(Reason::ALREADY_CONNECTED, "code", concat({code, " already has a key on this ledger"}),
                context.has(RulesFeature::kReturnToPaper)
                    ? "Remove it from the list. If it has returned to paper, list it alone in a motion of its own."
                    : "Remove it from the list. From rules version 6, a motion can return it to paper.");
  }
  TRY(check_listed(context, listed));
  TRY(claim_territory(context, code, code));

  const bool returns = before && before->withdrawn_ms() != 0;
  v1::ParticipantRecord record;
  record.set_code(code);
  record.set_name(listed.name());
  record.set_member_states(listed.member_states());
  record.set_role(listed.role());
  record.set_admitted_ms(returns || listed.admitted_day() == 0 ? context.now.value : listed.admitted_day() * kDayMs);
  record.set_decision(decision);
  record.set_unconnected(true);
  if (before) continue_membership(record, *before);
  if (before && is_leaver(*before)) keep_ledger_history(record, *before);
  if (!is_member(context, code)) end_removal(context, code, decision);
  context.transaction.store(key_of<v1::ParticipantRecord>(code), record);
  assign_prefix(context, listed_prefix(listed), code,
                listed.digits() == 0 ? std::nullopt : std::optional(listed.digits()));

  // An applicant's key would otherwise sign as a member.
  if (!is_leaver(record)) end_application_key(context, code, "");
  if (auto application = context.transaction.find<v1::ApplicationRecord>(code);
      application && application->admitted_ms() == 0) {
    application->set_admitted_ms(context.now.value);
    context.transaction.store(key_of<v1::ApplicationRecord>(code), *application);
  }
  return {};
}

}  // namespace

Result<void> apply(Context& context, const v1::ParticipantAddUnconnected& event) {
  TRY(require_chair(context));
  TRY(use_adopted_motion(context, event));
  if (leaver_named_in(context, event)) return return_to_paper(context, event);
  for (int index = 0; index < event.participants_size(); ++index) {
    const Result<void> listed = list_participant(context, event.participants(index), event.decision());
    if (listed) continue;
    const Error& error = listed.error();
    const std::string_view field = error.field == "territories" ? "code" : std::string_view(error.field);
    return fail(error.reason, concat({"participants[", std::to_string(index), "].", field}), error.message);
  }
  for (const v1::HeldTerritory& held : event.territories()) {
    if (std::ranges::count(event.participants(), held.participant(), &v1::UnconnectedParticipant::code) == 0)
      return fail(Reason::NOT_FOUND, "territories",
                  concat({held.participant(), " is not among the participants of this event"}),
                  concat({"Add it, or remove ", held.territory(), " from the territories."}));
    TRY(claim_territory(context, held.territory(), held.participant()));
  }
  return {};
}

}  // namespace kimberlite::ledger
