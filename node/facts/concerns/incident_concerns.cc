#include "node/facts/concerns/incident_concerns.h"

#include <algorithm>
#include <optional>
#include <ranges>

#include "node/facts/concerns/lost_certificates.h"
#include "node/facts/rules_view.h"
#include "node/ledger/certificate/incident.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"

namespace kimberlite::facts {
namespace {

std::optional<v1::IncidentRecord> open_incident(const StateReader& state, const std::string& number) {
  auto incident = ledger::Transaction(state).find<v1::IncidentRecord>(number);
  return incident && incident->closed_ms() == 0 ? incident : std::nullopt;
}

Finding finding_of_report(std::string_view code, ConcernLevel level, const v1::IncidentRecord& incident,
                          const v1::IncidentEntry& report) {
  return {make_concern(code, level, report.reporter(), report.at_ms(),
                       {{"reporter", report.reporter()}, {"found", report.goods()}}),
          ledger::key_of<v1::IncidentRecord>(incident.number())};
}

void find_own_duplicate(const StateReader& state, const v1::CertificateRecord& certificate, Findings& findings) {
  const auto incident = open_incident(state, certificate.number());
  if (!incident || incident->reports().empty()) return;
  const bool is_answered = !ledger::has_unanswered_report(*incident, certificate.exporter()) &&
                           is_in_force(state, RulesFeature::kAnsweredDuplicateIsWarning);
  // The report to show is one that still needs the exporter's answer, if there is such a report.
  const v1::IncidentEntry* shown = &*incident->reports().rbegin();
  for (const v1::IncidentEntry& report : incident->reports())
    if (report.closed_ms() == 0 &&
        (is_answered || std::ranges::count(incident->answered_reporters(), report.reporter()) == 0))
      shown = &report;
  findings.push_back(is_answered ? finding_of_report("duplicate_answered", ConcernLevel::kCheck, *incident, *shown)
                                 : finding_of_report("duplicate_reported", ConcernLevel::kStop, *incident, *shown));
}

/// A replacement inherits the count of reports, but the reports stay under the lost certificate's number.
void find_lost_duplicates(const StateReader& state, const v1::CertificateRecord& certificate, Findings& findings) {
  visit_lost_certificates(ledger::Transaction(state), certificate, [&](const v1::CertificateRecord& lost) {
    if (lost.second_papers() == 0) return false;
    if (open_incident(state, lost.number()))
      findings.push_back(
          {make_concern("duplicate_before_loss", ConcernLevel::kCheck, "", 0, {{"record", lost.number()}})});
    return true;
  });
}

}  // namespace

void find_duplicate_reports(const StateReader& state, const v1::CertificateRecord& certificate, Findings& findings) {
  if (certificate.second_papers() == 0) return;
  find_own_duplicate(state, certificate, findings);
  find_lost_duplicates(state, certificate, findings);
}

void find_number_reports(const StateReader& state, const std::string& number, Findings& findings) {
  const auto incident = open_incident(state, number);
  if (!incident) return;
  const auto newest_first = std::views::reverse(incident->reports());
  const auto report = std::ranges::find(newest_first, 0, &v1::IncidentEntry::closed_ms);
  if (report != newest_first.end())
    findings.push_back(finding_of_report("number_reported", ConcernLevel::kCheck, *incident, *report));
}

}  // namespace kimberlite::facts
