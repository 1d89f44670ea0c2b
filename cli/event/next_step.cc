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
    {"review.invite", "the Chair names the team (kimberlite review team)"},
    {"review.call", "the participant consents or declines (kimberlite review answer)"},
    {"review.team", "after the review the team's leader reports (kimberlite review report)"},
    {"review.report",
     "the members sign or dissent (kimberlite review sign), and the participant comments (kimberlite review comment)"},
    {"review.sign", "once all have spoken, the leader publishes the report (kimberlite review publish)"},
    {"plan.propose", "the Chair agrees, and the chair of the monitoring group if there is one (kimberlite plan agree)"},
    {"plan.agree", "the participant says what is done (kimberlite plan progress)"},
    {"stats.query", "whoever was asked answers (kimberlite stats answer)"},
    {"motion.open", "participants support it or object (kimberlite motion support or object)"},
    {"indication.raise", "the chair of the monitoring group weighs it (kimberlite indication weigh)"},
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
  if (certificate.received_ms() != 0 && less > 0) text += " That was " + format_hundredths(less) + " ct short.";
  for (const guidance::DueStep& step : guidance::next_steps(certificate))
    text += " Next: " + step.party + ", " + command_of(*step.event) + " (" + step.event->option->help() + ").";
  return text;
}

}  // namespace kimberlite::cli
