#include "node/ledger/parameters/parameters.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/genesis/parameter_defaults.h"
#include "proto/genesis/parameters.h"

namespace kimberlite::ledger {

namespace {

/// Returns true if another change of `parameter` has taken effect after `from_ms` and by `now`.
bool is_superseded(const v1::NetworkRecord& network, const std::string& parameter, std::int64_t from_ms, TimeMs now) {
  return std::ranges::any_of(network.parameter_changes(), [&](const v1::ParameterChange& other) {
    return other.from_ms() > from_ms && other.from_ms() <= now.value && other.parameter() == parameter;
  });
}

}  // namespace

void apply_due_parameter_changes(v1::NetworkRecord& network, TimeMs now, std::uint32_t rules_version) {
  const bool by_date = has_feature(rules_version, RulesFeature::kParameterChangesByDate);
  for (const v1::ParameterChange& change : network.parameter_changes()) {
    if (change.from_ms() > now.value) continue;
    if (by_date && is_superseded(network, change.parameter(), change.from_ms(), now)) continue;
    const Result<void> set = set_parameter(*network.mutable_parameters(), change.parameter(), change.value());
    KIMBERLITE_ASSERT(set, "a recorded parameter change is valid");
  }
}

Result<void> apply(Context& context, const v1::RuleChange& event) {
  TRY(require_chair(context));
  if (const std::uint32_t since = parameter_since(event.parameter()); since > context.rules_version)
    return fail(Reason::FIELD_OUT_OF_RANGE, "parameter",
                concat({"the parameter ", event.parameter(), " requires rules version ", std::to_string(since)}),
                "Change it after the network has upgraded to that version.");
  v1::Parameters changed = context.network.parameters();
  TRY(set_parameter(changed, event.parameter(), event.value()));
  const v1::Parameters& parameters = context.network.parameters();
  const std::int32_t days = parameters.has_rule_notice_days() ? parameters.rule_notice_days() : kRuleNoticeDaysDefault;
  const TimeMs announced = context.decision == nullptr ? context.now : context.decision->opened;
  const TimeMs earliest{announced.value + days * kDayMs};
  if (event.from_ms() < earliest.value)
    return fail(Reason::PERIOD_TOO_SHORT, "from_ms",
                concat({"a parameter change must be announced at least ", std::to_string(days), " days in advance"}),
                concat({"Set its start to ", format_time(earliest), " or later."}));
  TRY(use_adopted_motion(context, event));

  // Reload the stored record instead of using `context.network`. An earlier event of this envelope may have changed the
  // record. Also, the copy in the context has the scheduled changes applied to its parameters, which must not be
  // stored.
  v1::NetworkRecord network = load_network(context.transaction);
  // A change that is carried out after its date starts at once. It must not override one that was decided for later.
  if (context.has(RulesFeature::kParameterChangesByDate) &&
      is_superseded(network, event.parameter(), event.from_ms(), context.now))
    return fail(Reason::BAD_DATES, "from_ms",
                concat({"a later change of ", event.parameter(), " has already taken effect"}),
                "To change the parameter again, open a new motion.");
  v1::ParameterChange& change = *network.add_parameter_changes();
  change.set_parameter(event.parameter());
  change.set_value(event.value());
  change.set_from_ms(std::max(event.from_ms(), context.decision == nullptr ? 0 : context.now.value));
  change.set_motion(event.motion());
  context.transaction.store(key_of<v1::NetworkRecord>(), network);
  return {};
}

const Subject kParameters = handlers_of<v1::RuleChange>;

}  // namespace kimberlite::ledger
