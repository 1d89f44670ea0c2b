#include "node/ledger/lookups/chair_and_council.h"

#include <optional>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

bool signed_by_security_council(const Context& context) {
  return context.signer.kind() == v1::KEY_KIND_SANCTIONS;
}

std::string acting_chair(const Context& context) {
  const auto record = context.transaction.find<v1::ChairRecord>();
  if (!record) return "";
  if (!context.has(RulesFeature::kViceChairPresidesAfterChairLeaves) || is_connected_member(context, record->chair()))
    return record->chair();
  return is_connected_member(context, record->vice_chair()) ? record->vice_chair() : "";
}

bool signed_by_chair(const Context& context) {
  const std::string chair = acting_chair(context);
  return !chair.empty() && signed_by_root_of(context, chair);
}

Result<void> require_chair(const Context& context) {
  if (context.decision != nullptr) return {};
  const std::string chair = acting_chair(context);
  if (!chair.empty() && signed_by_root_of(context, chair)) return {};
  return fail(
      Reason::NOT_CHAIR, "",
      concat({"this event must be signed by the root key of the Chair (",
              chair.empty() ? "currently vacant, so the participants must first choose a new Chair by motion" : chair,
              "), not by ", describe_signer(context.signer)}));
}

Result<void> require_chair_on(const Context& context, std::string_view party) {
  const auto record = context.transaction.find<v1::ChairRecord>();
  const bool own_case = record && record->chair() == party && !record->vice_chair().empty();
  if (own_case && signed_by_root_of(context, record->vice_chair())) return {};
  return require_chair(context);
}

Result<void> require_impartial_chair(const Context& context, std::string_view party) {
  if (context.decision != nullptr || context.signer.party() != party) return require_chair_on(context, party);
  return fail(Reason::NOT_ELIGIBLE, "", concat({party, " cannot decide a case about itself"}),
              "The Chair must sign, or the Vice-Chair if the case is about the Chair.");
}

bool signed_by_root_of(const Context& context, std::string_view participant) {
  if (context.signer.party() != participant) return false;
  return is_root_key(context.signer) || (context.delegate_acts_as_root && is_member(context, participant));
}

}  // namespace kimberlite::ledger
