#include "node/ledger/dispatch.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>

#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/corrections/advice.h"
#include "node/ledger/legacy/handlers.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/lookups/key_proofs.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/membership/paper_return.h"
#include "node/ledger/motions/proposals.h"
#include "node/ledger/motions/record_ids.h"
#include "node/ledger/subjects.h"
#include "proto/base/assert.h"
#include "proto/messages/schema.h"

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
    case Signer::ADMINISTRATOR:
      return kind == v1::KEY_KIND_ADMINISTRATOR;
    default:
      return false;
  }
}

/// Fails with SIGNER_NOT_AUTHORISED unless the event's schema lists the signer's kind of key. The handler then checks
/// which party must sign.
Result<void> check_signer(const Context& context, const EventKind& event) {
  const v1::KeyKind kind = context.signer.kind();
  const auto may_sign = [&](int signer) { return matches_key_kind(static_cast<Signer::Signer>(signer), kind); };
  if (may_sign(event.option->signed_by()) || std::ranges::any_of(signers_of(event, context.rules_version), may_sign))
    return {};
  return fail(Reason::SIGNER_NOT_AUTHORISED, "",
              concat({describe_signer(context.signer), " is not a kind of key that may sign the event ", event.name}),
              "Run `kimberlite help events` to see which key must sign.");
}

}  // namespace

Result<void> apply_event(Context& context, const EventContent& event) {
  context.delegate_acts_as_root = false;
  TRY(check_suspension(context, event));
  TRY_ASSIGN(const std::optional<Decision> decision, find_decision(context, event));
  // Any participant may submit an event that a motion authorizes, so the checks of the signer do not apply to it. Its
  // keys were proven when the motion was opened.
  if (decision) return run_handler(context, event, &*decision);
  if (context.has(RulesFeature::kSchemaSignerCheck)) TRY(check_signer(context, *event.kind));
  if (context.has(RulesFeature::kPartyOwnedIds)) TRY(check_new_id(context, event));
  // A delegate passes check_signer() only if the schema lists delegates.
  context.delegate_acts_as_root =
      context.has(RulesFeature::kDelegatesDoClericalWork) && context.signer.kind() == v1::KEY_KIND_DELEGATE;
  if (Result<void> applied = run_handler(context, event, nullptr); !applied) {
    if (context.has(RulesFeature::kCorrections)) advise_correction(context, event, applied.error());
    return applied;
  }
  return context.has(RulesFeature::kEveryKeyProvesPossession) ? check_key_proofs(context, *event.message)
                                                              : Result<void>();
}

Result<void> run_handler(Context& context, const EventContent& event, const Decision* decision) {
  TRY(check_confidentiality(context, event));
  context.decision = decision;
  Result<void> applied = find_handler(context, *event.kind->type).apply(context, *event.message);
  context.decision = nullptr;
  return applied;
}

}  // namespace kimberlite::ledger
