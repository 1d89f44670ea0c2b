#include "node/ledger/motions/proposals.h"

#include <algorithm>
#include <array>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/dispatch.h"
#include "node/ledger/lookups/key_proofs.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"
#include "proto/messages/forms.h"
#include "proto/messages/strict.h"

namespace kimberlite::ledger {
namespace {

/// Errors of the dry run that do not block a motion, because time or another decision can remove their cause before the
/// event is submitted.
constexpr std::array kTemporaryErrors{Reason::CANDIDATE_EMBARGOED, Reason::NOT_ELIGIBLE, Reason::TOO_MANY_CHANGES,
                                      Reason::TOO_FEW_VALIDATORS, Reason::TOO_MANY_VALIDATORS};

std::unexpected<Error> proposal_error(const EventContent& event, const Error& error) {
  return fail(error.reason, concat({"event.", event.kind->path, error.field.empty() ? "" : ".", error.field}),
              error.message);
}

Result<void> check_content(const Context& context, const v1::MotionOpen& motion, const EventContent& event) {
  if (const std::uint32_t needed = required_rules_version(event); needed > context.rules_version)
    return fail(Reason::NOT_YET_IN_FORCE, "event",
                concat({event.kind->name, ", or a value that you gave in this event, requires rules version ",
                        std::to_string(needed)}));
  if (const Result<void> seen = check_fully_visible(*event.message); !seen) return proposal_error(event, seen.error());
  if (event.kind->option->decides().empty())
    return fail(Reason::FIELD_OUT_OF_RANGE, "event", concat({event.kind->name, " cannot be authorized by a motion"}),
                "Submit the event directly.");
  if (authorizing_motion(event) != motion.id())
    return proposal_error(event,
                          {Reason::FIELD_OUT_OF_RANGE, "motion", "the event must name the motion that contains it",
                           concat({"Set its field motion to ", motion.id(), "."})});
  return {};
}

/// Applies the event to a copy of the transaction, with the clock set to the motion's deadline. Discards the
/// writes, but counts the work towards the envelope's limit.
Result<void> dry_run_proposal(Context& context, const EventContent& event, const v1::MotionOpen& motion) {
  const TimeMs closes{motion.closes_ms()};
  Transaction transaction = context.transaction;
  Context future_context{
      transaction,        context.network,       context.signer, context.envelope_id, context.chain_id, closes,
      context.block_time, context.rules_version, context.epoch,  context.is_recovery, event.kind->name};
  const Decision decision{.opened = context.now, .motion = motion.id(), .is_dry_run = true};
  Result<void> dry_run = run_handler(future_context, event, &decision);
  context.transaction.count_work_of(transaction);
  return dry_run;
}

}  // namespace

v1::Event proposed_event(const v1::MotionOpen& motion) {
  v1::Event event;
  KIMBERLITE_ASSERT(event.ParseFromString(motion.event()),
                    "the event in a motion was validated when the envelope was opened");
  return event;
}

std::string subject_for(const Context& context, const v1::Event& proposal) {
  const std::optional<std::string> leaver = leaver_named_in(context, proposal);
  return leaver ? concat({kReturnToPaperSubject, *leaver}) : motion_subject(open_event(proposal).value());
}

Result<std::string> put_proposal(Context& context, const v1::MotionOpen& motion) {
  const v1::Event event = proposed_event(motion);
  const Result<EventContent> content = open_event(event);
  KIMBERLITE_ASSERT(content, "the event in a motion was validated when the envelope was opened");
  if (Result<void> sound = check_content(context, motion, *content); !sound) return std::unexpected(sound.error());
  const Result<void> dry_run = dry_run_proposal(context, *content, motion);
  const bool passes = dry_run || std::ranges::contains(kTemporaryErrors, dry_run.error().reason);
  if (!passes) return proposal_error(*content, dry_run.error());
  if (context.has(RulesFeature::kEveryKeyProvesPossession))
    if (const Result<void> proven = check_key_proofs(context, *content->message); !proven)
      return proposal_error(*content, proven.error());

  v1::ProposalRecord proposal;
  proposal.set_event(motion.event());
  if (!dry_run) proposal.set_hindrance(std::string(reason_name(dry_run.error().reason)));
  context.transaction.store(key_of<v1::ProposalRecord>(motion.id()), proposal);
  return subject_for(context, event);
}

Result<std::optional<Decision>> find_decision(Context& context, const EventContent& event) {
  if (!context.has(RulesFeature::kMotionCarriesEvent)) return std::nullopt;
  const std::string id = authorizing_motion(event);
  if (id.empty()) return std::nullopt;
  const auto proposal = context.transaction.find<v1::ProposalRecord>(id);
  if (!proposal) return std::nullopt;
  // A leaver that was removed from the scheme is no member, but only it can carry out its readmission.
  if (!is_own_readmission(context, event)) TRY(require_representative(context));
  if (serialize_canonical(make_event(*event.message)) != proposal->event())
    return fail(Reason::NO_ADOPTED_MOTION, "motion", concat({"the motion ", id, " authorizes a different event"}),
                "Submit exactly the event that the motion contains, or open a new motion.");
  auto motion = context.transaction.find<v1::MotionRecord>(id);
  KIMBERLITE_ASSERT(motion, "a proposal is stored with its motion");
  TRY(mark_motion_used(context, *motion));
  return Decision{.opened = TimeMs{motion->opened_ms()}, .motion = id, .is_dry_run = false};
}

}  // namespace kimberlite::ledger
