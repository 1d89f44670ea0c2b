#include <optional>
#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/measures/events.h"
#include "node/ledger/measures/lift_checks.h"
#include "node/ledger/membership/departure.h"
#include "node/ledger/membership/key_recovery.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/motions/record_ids.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

Result<void> check_imposer(const v1::MeasureImpose& event, std::string_view signer) {
  if (event.imposed_by() != signer)
    return fail(Reason::SIGNER_NOT_AUTHORISED, "imposed_by",
                concat({"the measure is signed by ", signer, ", but names ", event.imposed_by(), " as its author"}),
                concat({"Set imposed_by to ", signer, "."}));
  return {};
}

/// Returns true if the participant suspends itself on its own initiative, not through a motion.
bool is_voluntary_suspension(const Context& context, const v1::MeasureImpose& event) {
  return event.kind() == v1::MEASURE_KIND_SELF_SUSPENSION && context.decision == nullptr &&
         signed_by_root_of(context, event.target());
}

/// Checks that the signer may impose this kind of measure.
Result<void> check_may_impose(const Context& context, const v1::MeasureImpose& event) {
  if (event.kind() == v1::MEASURE_KIND_EMBARGO_ORIGIN) {
    const bool motion_suffices = context.has(RulesFeature::kEmbargoByMotion);
    if (motion_suffices && context.decision != nullptr) {
      if (!event.resolution().empty()) return {};
      return fail(Reason::MISSING_FIELD, "resolution",
                  "an embargo by motion must cite the resolution that it carries out",
                  "Give its number (resolution), such as S/RES/1643 (2005).");
    }
    if (!signed_by_security_council(context))
      return fail(Reason::SIGNER_NOT_AUTHORISED, "kind",
                  concat({"an embargo on an origin must be signed by the UN Security Council's sanctions key, not by ",
                          describe_signer(context.signer)}),
                  motion_suffices ? kProposeInstead : "");
    return check_imposer(event, kSecurityCouncil);
  }
  if (is_voluntary_suspension(context, event)) return check_imposer(event, event.target());
  return require_chair(context);
}

bool needs_motion(const Context& context, const v1::MeasureImpose& event) {
  if (event.kind() == v1::MEASURE_KIND_EMBARGO_ORIGIN) return !signed_by_security_council(context);
  return !is_voluntary_suspension(context, event);
}

/// Checks that a measure adopted by motion names the Plenary or the Chair as its author, because `imposed_by`
/// determines who can lift it.
Result<void> check_adopted(const v1::MeasureImpose& event) {
  if (event.imposed_by() == "PLENARY" || event.imposed_by() == "CHAIR") return {};
  return fail(Reason::SIGNER_NOT_AUTHORISED, "imposed_by",
              concat({"a measure that is adopted by motion cannot name ", event.imposed_by(), " as its author"}),
              "Set imposed_by to PLENARY or CHAIR.");
}

/// Allows a self-suspension only for a member that has no active one. This keeps the list of measures on the
/// participant short, because every trade in its stones reads that list.
Result<void> check_voluntary_suspension(const Context& context, const v1::MeasureImpose& event) {
  if (!is_voluntary_suspension(context, event)) return {};
  TRY(require_key_not_being_replaced(context));
  if (!is_member(context, event.target()))
    return fail(Reason::NOT_A_PARTICIPANT, "target", concat({event.target(), " is not currently a participant"}));
  if (const auto existing = self_suspension(context, event.target()))
    return fail(Reason::DUPLICATE_MEASURE, "target",
                concat({event.target(), " has already suspended itself with the measure ", existing->id()}),
                "No action is needed.");
  return {};
}

Result<void> check_term(const Context& context, const v1::MeasureImpose& event) {
  if (!context.has(RulesFeature::kMotionsLapse) || event.until_ms() == 0 || event.until_ms() > context.now.value)
    return {};
  return fail(Reason::BAD_DATES, "until_ms",
              concat({"the measure's term ends at ", format_time(TimeMs{event.until_ms()}),
                      ", which is not after its start, ", format_time(context.now)}),
              "Propose the measure with a later end of term.");
}

void store_measure(Context& context, const std::string& id, const v1::MeasureImpose& event) {
  v1::MeasureRecord record;
  record.set_id(id);
  record.set_target(event.target());
  record.set_kind(event.kind());
  record.set_imposed_by(event.imposed_by());
  *record.mutable_approvers() = event.approvers();
  record.set_from_ms(context.now.value);
  *record.mutable_zones() = event.zones();
  record.set_until_ms(event.until_ms());
  record.set_resolution(event.resolution());
  context.transaction.store(key_of<v1::MeasureRecord>(id), record);

  std::string index_key = key_of<v1::MeasureIndex>(event.target());
  auto index = context.transaction.load<v1::MeasureIndex>(index_key).value_or(v1::MeasureIndex{});
  index.add_measures(id);
  context.transaction.store(std::move(index_key), index);
}

}  // namespace

Result<void> apply(Context& context, const v1::MeasureImpose& event) {
  if (event.kind() > v1::MEASURE_KIND_MONITORED_EXPORT && !context.has(RulesFeature::kPartialExportMeasure))
    return fail(Reason::NOT_YET_IN_FORCE, "kind", "this kind of measure requires rules version 2",
                "Choose another kind, or wait until the network has upgraded its rules.");
  TRY(check_may_impose(context, event));
  const std::optional<std::string> id = unused_id(context, key_of<v1::MeasureRecord>(), event.id());
  if (!id)
    return fail(Reason::DUPLICATE_MEASURE, "id", concat({"the measure ", event.id(), " is already on the ledger"}));
  TRY(check_voluntary_suspension(context, event));
  if (needs_motion(context, event)) {
    TRY(use_adopted_motion(context, event));
    TRY(check_adopted(event));
  }
  TRY(check_term(context, event));
  store_measure(context, *id, event);
  const bool leaves = context.has(RulesFeature::kRemovalEndsMembership) && event.kind() == v1::MEASURE_KIND_REMOVAL &&
                      is_member(context, event.target());
  return leaves ? end_membership(context, event.target(), v1::ROLL_EXIT_REMOVAL, *id) : Result<void>();
}

}  // namespace kimberlite::ledger
