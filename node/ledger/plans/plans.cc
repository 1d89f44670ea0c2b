#include "node/ledger/plans/plans.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "kimberlite/v1/meetings.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/working_groups.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/messages/schema.h"

namespace kimberlite::ledger {
namespace {

Result<v1::PlanRecord> find_plan(const Context& context, const std::string& id) {
  if (auto record = context.transaction.find<v1::PlanRecord>(id)) return *std::move(record);
  return fail(Reason::NOT_FOUND, "id", concat({"the plan ", id, " is not on the ledger"}), "Check the plan's id.");
}

Result<void> check_state(const v1::PlanRecord& plan, v1::PlanState wanted, std::string_view meaning,
                         const Remedy& remedy) {
  if (plan.state() == wanted) return {};
  return fail(
      Reason::WRONG_STATE, "id",
      concat({"the plan ", plan.id(), " is ", value_name(*v1::PlanState_descriptor()->FindValueByNumber(plan.state())),
              ", so it is not ", meaning}),
      remedy);
}

Result<void> check_monitors(const Context& context, const v1::PlanPropose& event) {
  for (const std::string& party : event.monitors()) {
    if (party == context.signer.party())
      return fail(Reason::NOT_ELIGIBLE, "monitors", "a participant cannot monitor its own plan",
                  "Name other participants or observers as monitors.");
    TRY(require_connected(context, party, "monitors"));
    if (!is_member(context, party) && !context.transaction.contains(key_of<v1::ObserverRecord>(party)))
      return fail(Reason::NOT_FOUND, "monitors", concat({party, " is neither a current participant nor an observer"}),
                  "Check the codes of the plan's monitors.");
  }
  return {};
}

Result<void> check_content(const Context& context, const v1::PlanPropose& event) {
  TRY(check_monitors(context, event));
  if (!event.measure().empty()) {
    const auto measure = context.transaction.find<v1::MeasureRecord>(event.measure());
    if (!measure || measure->target() != context.signer.party())
      return fail(Reason::NO_SUCH_MEASURE, "measure",
                  concat({event.measure(), " is not a measure imposed on ", context.signer.party()}),
                  "Give the id of a measure against your own participant, such as its suspension.");
  }
  const std::int32_t today = day_of(context.now);
  for (const v1::PlannedStep& step : event.steps())
    if (step.due_day() < today)
      return fail(Reason::BAD_DATES, "steps",
                  concat({"the due date of a step must not be before today, ", format_date(today)}));
  return {};
}

/// Returns true if one of the plan's monitors signs with its root key or observer key.
bool signed_by_monitor(const Context& context, const v1::PlanRecord& plan) {
  const std::string& party = context.signer.party();
  return signed_by_root_or_observer(context) && std::ranges::contains(plan.monitors(), party);
}

void store(Context& context, const v1::PlanRecord& plan) {
  context.transaction.store(key_of<v1::PlanRecord>(plan.id()), plan);
}

/// Checks a step's state change and its signer. The participant marks an open step as done; a monitor then verifies or
/// reopens it.
Result<void> check_step(const Context& context, const v1::PlanRecord& plan, v1::StepState from, v1::StepState to) {
  if (from == v1::STEP_STATE_OPEN && to == v1::STEP_STATE_DONE)
    return signed_by_root_of(context, plan.participant())
               ? Result<void>()
               : refuse_signer(context.signer, concat({"the root key of ", plan.participant()}));
  if (from != v1::STEP_STATE_DONE || to == v1::STEP_STATE_DONE)
    return fail(Reason::WRONG_STATE, "state", "this step of the plan cannot change to the state that you gave",
                "Check the step's current state. The participant can mark an open step as done, and one of the plan's "
                "monitors can then verify or reopen it.");
  return signed_by_monitor(context, plan) ? Result<void>() : refuse_signer(context.signer, "a monitor of the plan");
}

}  // namespace

Result<void> apply(Context& context, const v1::PlanPropose& event) {
  TRY(require_participant(context));
  if (const auto before = context.transaction.find<v1::PlanRecord>(event.id())) {
    if (before->participant() != context.signer.party())
      return fail(Reason::EXISTS_ALREADY, "id", concat({"the plan ", event.id(), " belongs to another participant"}),
                  "Use another id.");
    TRY(check_state(*before, v1::PLAN_STATE_PROPOSED, "open to changes",
                    "To propose different steps, create a new plan with another id."));
  }
  TRY(check_content(context, event));
  v1::PlanRecord plan;
  plan.set_id(event.id());
  plan.set_participant(context.signer.party());
  plan.set_state(v1::PLAN_STATE_PROPOSED);
  plan.set_cause(event.cause());
  for (const v1::PlannedStep& step : event.steps()) {
    v1::StepLine& line = *plan.add_steps();
    line.set_text(step.text());
    line.set_due_day(step.due_day());
    line.set_state(v1::STEP_STATE_OPEN);
  }
  *plan.mutable_monitors() = event.monitors();
  plan.set_measure(event.measure());
  store(context, plan);
  return {};
}

Result<void> apply(Context& context, const v1::PlanAgree& event) {
  TRY_ASSIGN(auto plan, find_plan(context, event.id()));
  TRY(check_state(plan, v1::PLAN_STATE_PROPOSED, "waiting for agreement", "No action is needed."));
  const auto group = context.transaction.find<v1::GroupRecord>(kMonitoringGroup);
  const bool group_decides = group && group->chair() != plan.participant();
  const bool chair = require_impartial_chair(context, plan.participant()).has_value();
  const bool monitors = group_decides && signed_by_group_chair(context, kMonitoringGroup);
  if (!chair && !monitors) return refuse_signer(context.signer, "the Chair or the monitoring group's chair");
  plan.set_chair_agrees(plan.chair_agrees() || chair);
  plan.set_group_agrees(plan.group_agrees() || monitors);
  if (plan.chair_agrees() && (plan.group_agrees() || !group_decides)) plan.set_state(v1::PLAN_STATE_AGREED);
  store(context, plan);
  return {};
}

Result<void> apply(Context& context, const v1::PlanProgress& event) {
  TRY_ASSIGN(auto plan, find_plan(context, event.id()));
  TRY(check_state(
      plan, v1::PLAN_STATE_AGREED, "in progress",
      "Check the plan's id. This event is accepted only after a plan is agreed, and before it is fulfilled."));
  if (event.step() > static_cast<std::uint32_t>(plan.steps_size()))
    return fail(Reason::NOT_FOUND, "step", "the plan has no such step",
                concat({"Give a step number from 1 to ", std::to_string(plan.steps_size()), "."}));
  v1::StepLine& step = *plan.mutable_steps(static_cast<int>(event.step()) - 1);
  TRY(check_step(context, plan, step.state(), event.state()));
  step.set_state(event.state());
  step.set_by(context.signer.party());
  step.set_remark(event.text());
  step.set_evidence_digest(event.evidence_digest());
  step.set_at_ms(context.now.value);
  if (std::ranges::all_of(plan.steps(),
                          [](const v1::StepLine& line) { return line.state() == v1::STEP_STATE_VERIFIED; }))
    plan.set_state(v1::PLAN_STATE_FULFILLED);
  store(context, plan);
  return {};
}

Result<void> apply(Context& context, const v1::PlanInspect& event) {
  TRY_ASSIGN(const auto plan, find_plan(context, event.id()));
  if (!signed_by_monitor(context, plan)) return refuse_signer(context.signer, "a monitor of the plan");
  TRY(check_state(
      plan, v1::PLAN_STATE_AGREED, "in progress",
      "Check the plan's id. This event is accepted only after a plan is agreed, and before it is fulfilled."));
  const auto certificate = context.transaction.find<v1::CertificateRecord>(event.number());
  if (!certificate) return fail(Reason::UNKNOWN_CERTIFICATE, "number", unknown_number_message(event.number()));
  if (certificate->exporter() != plan.participant())
    return fail(Reason::WRONG_PARTY, "number",
                concat({event.number(), " is not an export of ", plan.participant(),
                        ", the participant that this plan is for"}),
                "Check the certificate number and the plan's id.");
  if (certificate->state() != v1::CERTIFICATE_STATE_PENDING_COAPPROVAL &&
      certificate->state() != v1::CERTIFICATE_STATE_ISSUED)
    return fail(Reason::WRONG_STATE, "number", "goods can be inspected only while they are waiting to be shipped",
                "Check the certificate's number and its current state.");
  if (context.transaction.contains(key_of<v1::InspectionRecord>(event.number())))
    return fail(Reason::EXISTS_ALREADY, "number",
                concat({"the goods of ", event.number(), " have already been inspected"}),
                "Only one inspection can be recorded for each certificate. If you inspected other goods, check the "
                "certificate's number.");
  v1::InspectionRecord inspection;
  inspection.set_number(event.number());
  inspection.set_plan(event.id());
  inspection.set_by(context.signer.party());
  inspection.set_photos(event.photos());
  inspection.set_photos_digest(event.photos_digest());
  inspection.set_finding(event.finding());
  inspection.set_at_ms(context.now.value);
  context.transaction.store(key_of<v1::InspectionRecord>(event.number()), inspection);
  return {};
}

const Subject kPlans = handlers_of<v1::PlanPropose, v1::PlanAgree, v1::PlanProgress, v1::PlanInspect>;

}  // namespace kimberlite::ledger
