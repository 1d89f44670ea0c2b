#include "node/ledger/measures/lift_checks.h"

#include <optional>
#include <utility>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

Result<v1::MeasureRecord> load_unlifted_measure(const Context& context, const std::string& id) {
  std::optional<v1::MeasureRecord> measure = context.transaction.find<v1::MeasureRecord>(id);
  if (measure && measure->to_ms() == 0) return *std::move(measure);
  return fail(Reason::NO_SUCH_MEASURE, "id",
              concat({"the measure ", id, measure ? " has already been lifted" : " is not on the ledger"}));
}

Result<void> require_imposing_authority(const Context& context, const v1::MeasureRecord& measure) {
  const bool motion_suffices = context.has(RulesFeature::kEmbargoByMotion);
  if (motion_suffices && context.decision != nullptr) return {};
  const bool is_council_measure = measure.imposed_by() == kSecurityCouncil;
  const bool own = measure.kind() == v1::MEASURE_KIND_SELF_SUSPENSION && signed_by_root_of(context, measure.target());
  if (is_council_measure ? signed_by_security_council(context) : own || require_chair(context).has_value()) return {};
  const char* advice = is_council_measure ? kProposeInstead : "To open a motion, run the command with `--propose`.";
  return fail(Reason::SIGNER_NOT_AUTHORISED, "id",
              concat({"a measure imposed by ", measure.imposed_by(), " must be lifted or renewed with ",
                      is_council_measure ? "the UN Security Council's sanctions key" : "the Chair's root key",
                      ", not with ", describe_signer(context.signer)}),
              motion_suffices ? advice : "");
}

}  // namespace kimberlite::ledger
