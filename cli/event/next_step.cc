#include "cli/event/next_step.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "cli/event/event_verbs.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/guidance/actions.h"
#include "node/guidance/printed_certificate.h"
#include "proto/base/decimal.h"

namespace kimberlite::cli {
namespace {

/// Returns the command that submits the event, such as "kimberlite arrive".
std::string command_of(const EventKind& event) {
  const auto& verb = *std::ranges::find(event_verbs(), &event, &EventVerb::event);
  return "kimberlite " + verb.group + (verb.group.empty() ? "" : " ") + verb.name;
}

/// The next step after each event that is not about a certificate.
constexpr std::pair<std::string_view, std::string_view> kAfterEvents[] = {
    {"review.invite", "the Chair appoints the review team (kimberlite review team)"},
    {"review.call", "the participant accepts or declines the review (kimberlite review answer)"},
    {"review.team", "after the review, the team leader submits the report (kimberlite review report)"},
    {"review.report",
     "the team members sign the report or dissent (kimberlite review sign), and the reviewed participant comments "
     "(kimberlite review comment)"},
    {"review.sign",
     "when the team and the participant have responded, or the deadline has passed, the team leader publishes the "
     "report (kimberlite review publish)"},
    {"plan.propose",
     "the Chair agrees to the plan, and so does the chair of the monitoring group, if there is one (kimberlite plan "
     "agree)"},
    {"plan.agree", "the participant reports its progress (kimberlite plan progress)"},
    {"stats.query", "the participant that was queried responds (kimberlite stats answer)"},
    {"motion.open",
     "participants support the motion or object to it (kimberlite motion support, kimberlite motion object)"},
    {"indication.raise", "the chair of the monitoring group assesses the indication (kimberlite indication assess)"},
};

}  // namespace

std::string next_step(std::string_view event) {
  const auto after = std::ranges::find(kAfterEvents, event, &std::pair<std::string_view, std::string_view>::first);
  return after == std::end(kAfterEvents) ? "" : "Next: " + std::string(after->second) + ".";
}

std::string next_step(const v1::CertificateRecord& certificate) {
  const guidance::CertificateAssessment assessment = guidance::assess_record(certificate, {});
  std::string text = certificate.number() + ": " + guidance::fill_placeholders(assessment.text, assessment);
  const std::int64_t less = certificate.weight_centicarats() - certificate.received_centicarats();
  if (certificate.received_ms() != 0 && less > 0)
    text += " The received weight is " + format_hundredths(less) + " ct less than declared.";
  for (const guidance::DueStep& step : guidance::next_steps(certificate))
    text += " Next for " + step.party + ": " + command_of(*step.event) + " (" + step.event->option->help() + ").";
  return text;
}

}  // namespace kimberlite::cli
