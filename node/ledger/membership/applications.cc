#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/entry_limit.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/working_groups.h"
#include "node/ledger/membership/new_key.h"
#include "node/ledger/membership/participant_events.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

constexpr std::string_view kParticipationCommittee = "PC";

/// Registers the root key with which an applicant responds to reviews before its admission. A former participant must
/// use its existing key. Where keys need a proof, the application only names a key that has none: that key cannot sign
/// or read, and stays free for its holder.
Result<void> register_applicant(Context& context, const v1::RollApply& event) {
  const auto known = context.transaction.load<v1::KeyRecord>(signing_key_key(event.root_key()));
  const bool own = known && known->kind() == v1::KEY_KIND_ROOT && known->party() == event.code();
  // A revoked key can sign nothing, and naming it would leave the applicant's current key out of the application.
  if (own && (known->revoked_ms() == 0 || !context.has(RulesFeature::kMotionsCannotBePreempted))) return {};
  if (known || context.transaction.contains(key_of<v1::ParticipantRecord>(event.code())))
    return fail(Reason::KEY_EXISTS, "root_key",
                concat({"either this key is already registered, or ", event.code(),
                        " is a former participant with another root key"}),
                "A new applicant needs a new key, and a former participant must use its existing root key.");
  end_application_key(context, event.code(), event.root_key());
  if (event.proof().empty() && context.has(RulesFeature::kEveryKeyProvesPossession)) return {};
  register_key(context, event.root_key(), v1::KEY_KIND_ROOT, event.code(), "");
  return {};
}

/// Returns the root key for the new application. A first-time applicant keeps its earlier key if the event names none,
/// because its admission must find that key to revoke it.
std::string application_key(const Context& context, const v1::RollApply& event) {
  if (!event.root_key().empty() || !context.has(RulesFeature::kMotionsCannotBePreempted) ||
      context.transaction.contains(key_of<v1::ParticipantRecord>(event.code())))
    return event.root_key();
  return context.transaction.find<v1::ApplicationRecord>(event.code()).value_or(v1::ApplicationRecord()).root_key();
}

}  // namespace

void end_application_key(Context& context, const std::string& code, const std::string& next) {
  const auto application = context.transaction.find<v1::ApplicationRecord>(code);
  if (!application || application->root_key().empty() || application->root_key() == next) return;
  const std::string key = signing_key_key(application->root_key());
  auto record = context.transaction.load<v1::KeyRecord>(key);
  // A key that the application named without a proof is not registered, or has since been registered for another use.
  if (context.has(RulesFeature::kEveryKeyProvesPossession) &&
      (!record || record->party() != code || record->kind() != v1::KEY_KIND_ROOT))
    return;
  record->set_revoked_ms(context.now.value);
  context.transaction.store(key, *record);
}

Result<void> apply(Context& context, const v1::RollApply& event) {
  TRY(require_chair(context));
  if (is_member(context, event.code()))
    return fail(Reason::ALREADY_ON_ROLL, "code", concat({event.code(), " is already a participant"}));
  // The applicant's key would otherwise sign in the observer's name.
  if (context.has(RulesFeature::kMotionsCannotBePreempted) &&
      context.transaction.contains(key_of<v1::ObserverRecord>(event.code())))
    return fail(Reason::PARTICIPANT_EXISTS, "code", concat({event.code(), " is already the code of an observer"}),
                "Choose another code.");
  if (!event.root_key().empty()) TRY(register_applicant(context, event));
  v1::ApplicationRecord record;
  record.set_code(event.code());
  record.set_name(event.name());
  record.set_authorities(event.authorities());
  record.set_laws_digest(event.laws_digest());
  record.set_specimen_digest(event.specimen_digest());
  record.set_received_ms(context.now.value);
  record.set_root_key(application_key(context, event));
  context.transaction.store(key_of<v1::ApplicationRecord>(event.code()), record);
  return {};
}

Result<void> apply(Context& context, const v1::RollAssess& event) {
  TRY(require_group_chair(context, kParticipationCommittee));
  auto record = context.transaction.find<v1::ApplicationRecord>(event.code());
  if (!record || record->admitted_ms() != 0)
    return fail(Reason::NOT_FOUND, "code", concat({event.code(), " has no pending application for membership"}),
                "Check the applicant's code.");
  record->set_recommendation(event.recommendation());
  if (context.has(RulesFeature::kPerPartyEntryLimit))
    drop_oldest_entries(*record->mutable_assessments(), &v1::Assessment::by, context.signer.party());
  v1::Assessment& assessment = *record->add_assessments();
  assessment.set_by(context.signer.party());
  assessment.set_recommendation(event.recommendation());
  assessment.set_text(event.text());
  assessment.set_digest(event.digest());
  assessment.set_at_ms(context.now.value);
  context.transaction.store(key_of<v1::ApplicationRecord>(event.code()), *record);
  return {};
}

}  // namespace kimberlite::ledger
