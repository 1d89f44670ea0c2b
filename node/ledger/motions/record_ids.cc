#include "node/ledger/motions/record_ids.h"

#include <algorithm>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/motions/proposals.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"
#include "proto/base/formats.h"
#include "proto/crypto/digest.h"

namespace kimberlite::ledger {
namespace {

/// The start of every id that derives from a motion's id. No event may choose such an id.
constexpr std::string_view kDerivedIdPrefix = "DECIDED-";

/// Returns the prefix followed by the motion's id or, if that would be too long for an id, by the start of its digest.
std::string derived_id(const std::string& motion) {
  constexpr std::size_t kRestBytesMax = kHolderCodeBytesMax - kDerivedIdPrefix.size();
  return concat(
      {kDerivedIdPrefix, motion.size() <= kRestBytesMax ? motion : sha256(motion).hex().substr(0, kRestBytesMax)});
}

bool is_known_party(const Context& context, std::string_view code) {
  return is_party_code(code) &&
         (code == kSecurityCouncil || context.transaction.contains(key_of<v1::ParticipantRecord>(code)) ||
          context.transaction.contains(key_of<v1::ObserverRecord>(code)));
}

/// Returns the party that the event's new record is about, or "" if it names none.
std::string subject_of_record(const Context& context, const EventContent& event) {
  if (event.kind->type == v1::MotionOpen::descriptor()) {
    const auto& motion = static_cast<const v1::MotionOpen&>(*event.message);
    if (motion.event().empty()) return "";
    return party_concerned(context, subject_for(context, proposed_event(motion)));
  }
  for (int index = 0; index < event.kind->type->field_count(); ++index)
    if (const auto* field = event.kind->type->field(index); field_option(*field).concerned())
      return event.message->GetReflection()->GetString(*event.message, field);
  return "";
}

/// Checks the parts of `id` between its hyphens, except the first.
Result<void> check_parties_in_id(const Context& context, const EventContent& event, std::string_view id) {
  for (std::size_t hyphen = id.find('-'); hyphen != std::string_view::npos; hyphen = id.find('-')) {
    id.remove_prefix(hyphen + 1);
    const std::string_view code = id.substr(0, id.find('-'));
    if (code == context.signer.party() || !is_known_party(context, code) || code == subject_of_record(context, event))
      continue;
    return fail(Reason::WRONG_PARTY, "id",
                concat({"an id that contains the code ", code, " is reserved for records of or about ", code}),
                concat({"Use another id, such as one that begins with ", context.signer.party(), "-."}));
  }
  return {};
}

}  // namespace

Result<void> check_new_id(const Context& context, const EventContent& event) {
  const auto* field = event.kind->type->FindFieldByName("id");
  if (field == nullptr || field_option(*field).form() != v1::FieldOption::RECORD_ID) return {};
  const bool is_contested = context.has(RulesFeature::kIdsNameOnlyTheirParty) && field_option(*field).contested();
  if (!is_contested && !event.kind->option->on().empty()) return {};
  const std::string id = event.message->GetReflection()->GetString(*event.message, field);
  if (is_contested && id.starts_with(kDerivedIdPrefix))
    return fail(
        Reason::FIELD_OUT_OF_RANGE, "id",
        concat({"ids that begin with ", kDerivedIdPrefix, " are reserved for the records that adopted motions create"}),
        "Use another id.");
  const std::string owner = id.substr(0, id.find('-'));
  // No other party can use an id that begins with the signer's code, so the rest of such an id is free.
  if (owner == id || owner == context.signer.party()) return {};
  if (is_known_party(context, owner))
    return fail(Reason::WRONG_PARTY, "id", concat({"ids that begin with ", owner, "- are reserved for ", owner}),
                "Use another id, such as one that begins with your own code.");
  return is_contested ? check_parties_in_id(context, event, id) : Result<void>();
}

std::optional<std::string> unused_id(Context& context, std::string_view key_prefix, const std::string& id) {
  if (!context.transaction.contains(concat({key_prefix, id}))) return id;
  if (!context.carries_out_protected_motion()) return std::nullopt;
  std::string derived = derived_id(context.decision->motion);
  if (context.transaction.contains(concat({key_prefix, derived}))) return std::nullopt;
  auto motion = context.transaction.find<v1::MotionRecord>(context.decision->motion);
  KIMBERLITE_ASSERT(motion, "the motion that is being carried out exists");
  motion->set_created_id(derived);
  context.transaction.store(key_of<v1::MotionRecord>(motion->id()), *motion);
  return derived;
}

}  // namespace kimberlite::ledger
