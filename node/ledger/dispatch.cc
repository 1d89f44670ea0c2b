#include "node/ledger/dispatch.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>

#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/legacy/handlers.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/motions/proposals.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"
#include "proto/base/assert.h"
#include "proto/base/formats.h"
#include "proto/schema.h"

namespace kimberlite::ledger {
namespace {

using google::protobuf::Descriptor;

/// Returns the handler that the rules version in force uses for this type of event.
const Handler& find_handler(const Context& context, const Descriptor& event) {
  if (const Handler* legacy = find_legacy_handler(context, event)) return *legacy;
  static const std::map<const Descriptor*, const Handler*> kHandlers = [] {
    std::map<const Descriptor*, const Handler*> rules;
#define KIMBERLITE_SUBJECT_RULES(subject) \
  for (const Handler& rule : (subject)) rules.emplace(rule.event(), &rule);
    KIMBERLITE_SUBJECTS(KIMBERLITE_SUBJECT_RULES)
#undef KIMBERLITE_SUBJECT_RULES
    return rules;
  }();
  const auto found = kHandlers.find(&event);
  KIMBERLITE_ASSERT(found != kHandlers.end(), "every event in the schema has a handler");
  return *found->second;
}

using Signer = v1::EventOption;

bool matches_key_kind(Signer::Signer signer, v1::KeyKind kind) {
  switch (signer) {
    case Signer::OWN_KEY:
      return kind == v1::KEY_KIND_ROOT || kind == v1::KEY_KIND_OBSERVER || kind == v1::KEY_KIND_SANCTIONS ||
             kind == v1::KEY_KIND_CLOCK;
    case Signer::CHAIR:
      return kind == v1::KEY_KIND_ROOT;
    case Signer::CLOCK:
      return kind == v1::KEY_KIND_CLOCK;
    case Signer::EXPORTING_BODY:
    case Signer::IMPORTING_BODY:
    case Signer::ANY_BODY:
      return kind == v1::KEY_KIND_BODY;
    case Signer::TRADER:
      return kind == v1::KEY_KIND_TRADER;
    case Signer::SEALED_KEY:
      return kind == v1::KEY_KIND_SEALED;
    case Signer::NODE:
      return kind == v1::KEY_KIND_NODE;
    case Signer::DELEGATE:
      return kind == v1::KEY_KIND_DELEGATE;
    default:
      return false;
  }
}

/// Fails with SIGNER_NOT_AUTHORISED unless the event's schema lists the signer's kind of key. The handler then checks
/// which party must sign.
Result<void> check_signer(const Context& context, const EventKind& event) {
  const Signer& option = *event.option;
  const v1::KeyKind kind = context.signer.kind();
  const auto may_sign = [&](int signer) { return matches_key_kind(static_cast<Signer::Signer>(signer), kind); };
  if (may_sign(option.signed_by()) || std::ranges::any_of(option.also_signed_by(), may_sign)) return {};
  return fail(Reason::SIGNER_NOT_AUTHORISED, "",
              concat({describe_signer(context.signer), " is not a kind of key that may sign the event ", event.name,
                      ". Run `kimberlite help events` to see which key must sign."}));
}

/// Fails with WRONG_PARTY if the event creates a record whose id starts with another party's code.
Result<void> check_id_owner(const Context& context, const EventContent& event) {
  const auto* id = event.kind->type->FindFieldByName("id");
  const bool creates_record =
      id != nullptr && event.kind->option->on().empty() && field_option(*id).form() == v1::FieldOption::RECORD_ID;
  if (!creates_record) return {};
  const std::string text = event.message->GetReflection()->GetString(*event.message, id);
  const std::string owner = text.substr(0, text.find('-'));
  if (owner == text || owner == context.signer.party() || !is_party_code(owner)) return {};
  const bool known = owner == kSecurityCouncil || context.transaction.contains(key_of<v1::ParticipantRecord>(owner)) ||
                     context.transaction.contains(key_of<v1::ObserverRecord>(owner));
  if (!known) return {};
  return fail(Reason::WRONG_PARTY, "id",
              concat({"ids that begin with ", owner, "- are reserved for ", owner,
                      ". Use another id, such as one that begins with your own code."}));
}

}  // namespace

Result<void> apply_event(Context& context, const EventContent& event) {
  TRY_ASSIGN(const std::optional<Decision> decision, find_decision(context, event));
  // Any participant may submit an event that a motion authorizes, so the checks of the signer do not apply to it.
  if (!decision) {
    if (context.has(RulesFeature::kSchemaSignerCheck)) TRY(check_signer(context, *event.kind));
    if (context.has(RulesFeature::kPartyOwnedIds)) TRY(check_id_owner(context, event));
  }
  return run_handler(context, event, decision ? &*decision : nullptr);
}

Result<void> run_handler(Context& context, const EventContent& event, const Decision* decision) {
  context.decision = decision;
  Result<void> applied = find_handler(context, *event.kind->type).apply(context, *event.message);
  context.decision = nullptr;
  return applied;
}

}  // namespace kimberlite::ledger
