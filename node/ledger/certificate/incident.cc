#include "node/ledger/certificate/incident.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/exceptional_events.h"
#include "node/ledger/concat.h"
#include "node/ledger/entry_limit.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

/// The most reports that a record keeps from one party. This allows corrections and leaves space for other parties.
constexpr std::ptrdiff_t kReportsPerPartyMax = 4;

Result<void> check_incident(const Context& context, const v1::IncidentReport& event) {
  TRY(require_member(context));
  if (!is_root_key(context.signer) && !is_importing_office(context.signer))
    return fail(Reason::SIGNER_NOT_AUTHORISED, "",
                concat({"this event must be signed by a root key or an importing office, not by ",
                        describe_signer(context.signer)}));
  if (context.transaction.contains(key_of<v1::CertificateRecord>(event.number())))
    return fail(Reason::KNOWN_CERTIFICATE, "number",
                concat({"the certificate ", event.number(),
                        " exists, but an incident report is only for numbers that were never issued"}),
                "To report a second printed certificate with this number, run `kimberlite cert report-duplicate`. To "
                "stop the goods, the importing office can hold, refuse or seize them.");
  if (event.weight_centicarats() < 0 || event.weight_centicarats() > kWeightMaxCenticarats)
    return require_weight(event.weight_centicarats());
  return require_received_value(event.value_cents());
}

/// Returns true if `party` has to respond to the report, because it is the reporter or the claimed exporter.
bool concerns(const Context& context, const v1::IncidentRecord& record, const v1::IncidentEntry& report,
              const std::string& party) {
  return party == report.reporter() || party == claimed_exporter(context, record, report);
}

/// If the exporter of the genuine certificate signs, marks all reporters so far as answered. Returns true if that added
/// one. A reporter that reports again stays marked, so it cannot renew the order to hold the goods.
bool note_exporters_answer(const Context& context, v1::IncidentRecord& record) {
  const auto certificate = context.transaction.find<v1::CertificateRecord>(record.number());
  if (!certificate || !is_root_key(context.signer) ||
      !acts_for(context, context.signer.party(), certificate->exporter()))
    return false;
  const int before = record.answered_reporters_size();
  for (const v1::IncidentEntry& report : record.reports())
    if (std::ranges::count(record.answered_reporters(), report.reporter()) == 0)
      record.add_answered_reporters(report.reporter());
  return record.answered_reporters_size() > before;
}

Result<void> check_may_respond(const Context& context, const v1::IncidentRecord& record) {
  const std::string& party = context.signer.party();
  const auto is_open = [&](const v1::IncidentEntry& report) {
    return report.closed_ms() == 0 && concerns(context, record, report, party) &&
           !has_responded_since(record, party, report.at_ms());
  };
  if (!signed_by_root_or_observer(context) || std::ranges::none_of(record.reports(), is_open))
    return refuse_signer(context.signer,
                         "the root key or observer key of a reporter or claimed exporter that has not responded yet");
  return {};
}

/// Records the signer's response, and closes each report to which both the reporter and the claimed exporter have
/// responded. The incident is closed when all its reports are.
void close_reports(const Context& context, const v1::IncidentClose& event, v1::IncidentRecord& record) {
  const std::string& party = context.signer.party();
  drop_oldest_entries(*record.mutable_answers(), &v1::IncidentAnswer::by, party);
  add_incident_response(context, event, record);
  bool all_closed = true;
  for (v1::IncidentEntry& report : *record.mutable_reports()) {
    const std::string exporter = claimed_exporter(context, record, report);
    const bool exporter_responded = has_responded_since(record, exporter, report.at_ms()) ||
                                    !is_member(context, exporter) || is_unconnected(context, exporter);
    if (report.closed_ms() == 0 && has_responded_since(record, report.reporter(), report.at_ms()) && exporter_responded)
      report.set_closed_ms(context.now.value);
    all_closed = all_closed && report.closed_ms() != 0;
  }
  if (all_closed) record.set_closed_ms(context.now.value);
}

}  // namespace

bool has_unanswered_report(const v1::IncidentRecord& record, const std::string& exporter) {
  return std::ranges::any_of(record.reports(), [&](const v1::IncidentEntry& report) {
    if (report.closed_ms() != 0 || std::ranges::count(record.answered_reporters(), report.reporter()) > 0) return false;
    // An answer under an older rules version did not mark the reporter.
    return !record.answered_reporters().empty() || !has_responded_since(record, exporter, report.at_ms());
  });
}

Result<v1::IncidentRecord> find_incident(const Context& context, const std::string& number) {
  if (auto record = context.transaction.find<v1::IncidentRecord>(number)) return *std::move(record);
  return fail(Reason::NOT_FOUND, "number", concat({"no incident has been reported for the number ", number}));
}

std::string claimed_exporter(const Context& context, const v1::IncidentRecord& record,
                             const v1::IncidentEntry& report) {
  const std::string& named = report.claimed_exporter();
  return named.empty() ? prefix_holder(context, record.number()) : named;
}

bool has_responded_since(const v1::IncidentRecord& record, const std::string& party, std::int64_t since_ms) {
  return std::ranges::any_of(record.answers(), [&](const v1::IncidentAnswer& answer) {
    return answer.by() == party && answer.at_ms() >= since_ms;
  });
}

void add_incident_response(const Context& context, const v1::IncidentClose& event, v1::IncidentRecord& record) {
  v1::IncidentAnswer& answer = *record.add_answers();
  answer.set_by(context.signer.party());
  answer.set_text(event.text());
  answer.set_digest(event.digest());
  answer.set_at_ms(context.now.value);
}

Result<void> apply(Context& context, const v1::IncidentReport& event) {
  TRY(check_incident(context, event));

  std::string key = key_of<v1::IncidentRecord>(event.number());
  auto record = context.transaction.load<v1::IncidentRecord>(key).value_or(v1::IncidentRecord{});
  if (context.has(RulesFeature::kPerPartyEntryLimit))
    drop_oldest_entries(*record.mutable_reports(), &v1::IncidentEntry::reporter, context.signer.party(),
                        kReportsPerPartyMax);
  const auto is_ours = [&](const v1::IncidentEntry& entry) { return entry.reporter() == context.signer.party(); };
  if (std::ranges::count_if(record.reports(), is_ours) >= kReportsPerPartyMax)
    return fail(Reason::RECORD_FULL, "number",
                concat({context.signer.party(), " has already filed the maximum of ",
                        std::to_string(kReportsPerPartyMax), " incident reports about ", event.number()}));
  record.set_number(event.number());
  v1::IncidentEntry& entry = *record.add_reports();
  entry.set_reporter(context.signer.party());
  entry.set_kind(event.kind());
  entry.set_claimed_exporter(event.claimed_exporter());
  entry.set_weight_centicarats(event.weight_centicarats());
  entry.set_value_cents(event.value_cents());
  entry.set_goods(event.goods());
  entry.set_at_ms(context.now.value);
  if (!context.has(RulesFeature::kIncidentReportsClosedSeparately)) record.clear_answers();
  record.clear_closed_ms();
  context.transaction.store(std::move(key), record);
  return {};
}

Result<void> apply(Context& context, const v1::IncidentClose& event) {
  TRY_ASSIGN(v1::IncidentRecord record, find_incident(context, event.number()));
  const bool answers_new_reporter =
      context.has(RulesFeature::kAnsweredDuplicateIsWarning) && note_exporters_answer(context, record);
  if (!answers_new_reporter) TRY(check_may_respond(context, record));
  close_reports(context, event, record);
  context.transaction.store(key_of<v1::IncidentRecord>(event.number()), record);
  return {};
}

}  // namespace kimberlite::ledger
