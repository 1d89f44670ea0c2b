#include "cli/event/proposal.h"

#include "cli/nodes/any_node.h"
#include "cli/nodes/remote_state.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "node/prepare/motion_deadline.h"
#include "proto/base/civil_time.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {
namespace {

std::unexpected<Error> motion_cannot_contain(const EventSession& session, const v1::Event& event) {
  const std::string& id = session.arguments.proposal.motion;
  const std::string needed = std::to_string(first_version_with(RulesFeature::kMotionCarriesEvent));
  Explanation message(
      "under rules version " + std::to_string(session.rules_version) +
          ", a motion cannot contain an event, so the values that you gave would be lost",
      "Ask the Chair to upgrade the network to version " + needed + " or later (`kimberlite rules begin`).");
  const auto content = open_event(event);
  if (content && session.rules_version >= event_kind_named("motion.open")->since)
    message.add_remedy(
        "Until then, run `kimberlite motion open " + id + " --subject " + motion_subject(*content) +
        " --closes TIME --as CODE`, and after the motion is adopted, repeat this command with --motion " + id +
        " in place of --propose.");
  if (session.assumes_rules())
    message.add_remedy("If the network has already been upgraded, give its version with --rules.");
  return fail(Reason::NOT_YET_IN_FORCE, "--propose", std::move(message));
}

}  // namespace

Result<void> wrap_in_motion(const EventSession& session, EventDraft& draft) {
  if (!has_feature(session.rules_version, RulesFeature::kMotionCarriesEvent))
    return motion_cannot_contain(session, draft.event);
  const ProposalArguments& given = session.arguments.proposal;
  draft.typed = {
      {"action", "motion.open"}, {"id", given.motion}, {"closes", given.closes}, {"event", event_to_json(draft.event)}};
  if (!given.meeting.empty()) draft.typed["meeting"] = given.meeting;
  if (given.closes.empty()) {
    RemoteState state = state_of_any_node(session.config, session.context.timeout_ms());
    TRY_ASSIGN(const TimeMs closes, state.read([&](const StateReader& records) {
      return prepare::default_motion_deadline(records, draft.event, given.meeting, draft.party, session.ledger_time);
    }));
    draft.typed["closes"] = format_time(closes);
  }
  TRY_ASSIGN(draft.event, event_from_json(draft.typed));
  return {};
}

Result<boost::json::object> event_of_motion(const EventSession& session, const std::string& motion) {
  TRY_ASSIGN(const auto value, call_any_node(session.config, session.context.timeout_ms(),
                                             [&](NodeClient& node) { return node.state("proposal/" + motion); }));
  v1::ProposalRecord proposal;
  v1::Event event;
  if (!value.found() || !proposal.ParseFromString(value.value()) || !event.ParseFromString(proposal.event()))
    return fail(Reason::NOT_FOUND, motion, "there is no motion with this id, or the motion does not contain an event",
                "Check the id with `kimberlite query motions`. For a motion from before rules version 3, run the "
                "event's own command with --motion.");
  return event_to_json(event);
}

}  // namespace kimberlite::cli
