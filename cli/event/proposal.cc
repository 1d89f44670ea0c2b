#include "cli/event/proposal.h"

#include <algorithm>

#include "cli/event/current_parameters.h"
#include "cli/nodes/any_node.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "proto/base/civil_time.h"
#include "proto/event.h"
#include "proto/parameter_defaults.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {
namespace {

/// Margin added to a motion's default deadline. It covers the delay between signing the motion and its becoming final.
constexpr std::int64_t kSubmissionMarginMs = 3'600'000;
/// Default time for objections to a motion that a meeting decides: the minimum of ten minutes, plus a margin.
constexpr std::int64_t kMeetingObjectionMs = 11 * 60'000;

Result<std::string> earliest_close(const ProposalArguments& arguments, const Context& context,
                                   const ClientConfig& config, TimeMs ledger_time) {
  if (!arguments.meeting.empty()) return format_time(TimeMs{ledger_time.value + kMeetingObjectionMs});
  TRY_ASSIGN(const auto parameters, current_parameters(context, config, ledger_time));
  const std::int32_t days = parameters.has_objection_days() ? parameters.objection_days() : kObjectionDaysDefault;
  return format_time(TimeMs{ledger_time.value + days * kDayMs + kSubmissionMarginMs});
}

}  // namespace

Result<boost::json::object> make_motion_for(boost::json::object event, const ProposalArguments& arguments,
                                            const Context& context, const ClientConfig& config,
                                            std::uint32_t rules_version, TimeMs ledger_time) {
  event["motion"] = arguments.motion;
  TRY_ASSIGN(const auto read, event_from_json(event));
  Result<std::string> closes = arguments.closes;
  if (closes->empty()) closes = earliest_close(arguments, context, config, ledger_time);
  TRY(closes);
  boost::json::object motion{{"action", "motion.open"}, {"id", arguments.motion}, {"closes", *closes}};
  if (!arguments.meeting.empty()) motion["meeting"] = arguments.meeting;
  if (has_feature(rules_version, RulesFeature::kMotionCarriesEvent))
    motion["event"] = event_to_json(read);
  else if (const auto content = open_event(read))
    motion["subject"] = motion_subject(*content);
  return motion;
}

Result<boost::json::object> event_of_motion(const std::string& motion, const Context& context,
                                            const ClientConfig& config) {
  TRY_ASSIGN(const auto value, call_any_node(config, context.timeout_ms(),
                                             [&](NodeClient& node) { return node.state("proposal/" + motion); }));
  v1::ProposalRecord proposal;
  v1::Event event;
  if (!value.found() || !proposal.ParseFromString(value.value()) || !event.ParseFromString(proposal.event()))
    return fail(
        Reason::NOT_FOUND, motion,
        "there is no motion with this id, or the motion does not contain an event. Check the id with `kimberlite query "
        "motions`. For a motion from before rules version 3, run the event's own command with --motion.");
  return event_to_json(event);
}

}  // namespace kimberlite::cli
