#include "node/prepare/warnings/finality_warnings.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/ledger/transaction.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"

namespace kimberlite::prepare {
namespace {

using ledger::concat;

/// These steps are final too, although the schema asks for no extra confirmation of them.
constexpr auto kUnmarkedFinalSteps = std::to_array<std::string_view>({"tech.issue", "tech.close", "cert.close"});

bool is_final_step(const v1::Event& event) {
  const EventKind* kind = event_kind_named(event_name(event));
  return kind != nullptr &&
         (kind->option->reversible_since() != 0 || std::ranges::count(kUnmarkedFinalSteps, kind->name) > 0);
}

void warn_of_first_draws(const StateReader& state, const v1::CertificateIssue& issue,
                         std::vector<EventWarning>& warnings) {
  for (const v1::Source& source : issue.sources()) {
    if (!is_recorded_id(source.number())) continue;
    const auto record = ledger::Transaction(state).find<v1::CertificateRecord>(source.number());
    if (!record || record->drawn_centicarats() != 0 || record->vouched_by() != v1::VOUCHER_IMPORTER_ONLY) continue;
    const std::string carats = format_hundredths(record->weight_centicarats());
    const std::string origins = ledger::origins_of(*record).to_string();
    warnings.push_back({"first_draw",
                        {{"number", record->number()}, {"carats", carats}, {"origins", origins}},
                        concat({"Once this re-export is shipped, this network cannot correct the record ",
                                record->number(), ". Compare its weight (", carats, " ct) and origins (", origins,
                                ") with the printed certificate first."})});
  }
}

bool can_be_recorded_again(const ledger::Context& context, v1::CertificateRecord record) {
  const auto exporter = context.transaction.find<v1::ParticipantRecord>(record.exporter());
  if (!exporter) return true;
  record.set_issued_ms(context.now.value);
  record.set_late_cause("recorded again");
  const v1::RecordingsRecord recordings = ledger::recordings_of(context.transaction, record.printed_number());
  return ledger::has_recordable_certificates(context, *exporter) &&
         ledger::check_printed_dates(context, record, ledger::Deadline::kEnforced) &&
         ledger::next_recording_id(recordings, record.printed_number(), record.importer());
}

}  // namespace

void add_finality_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                           std::vector<EventWarning>& warnings) {
  const bool is_final = is_final_step(event);
  if ((!is_final && event.certificate_issue().sources().empty()) ||
      facts::is_in_force(state, RulesFeature::kCorrections))
    return;
  warn_of_first_draws(state, event.certificate_issue(), warnings);
  const std::string id = event_certificate_number(event);
  if (!is_final || !is_certificate_id(id)) return;
  warnings.push_back(
      {"final_step",
       {{"number", id}},
       concat({"This network's rules cannot undo this step. Check that ", id, " is the right certificate."})});
  if (!event.other().Is<v1::CertificateVoidRecord>()) return;
  const auto record = ledger::Transaction(state).find<v1::CertificateRecord>(id);
  if (!record || !ledger::require_recorded(*record) ||
      can_be_recorded_again(facts::RulesView(state, signer.ledger_time).context(), *record))
    return;
  const std::string carats = format_hundredths(record->weight_centicarats());
  warnings.push_back(
      {"not_recordable",
       {{"carats", carats}},
       concat({"This certificate can no longer be recorded again, so you could never re-export its ", carats,
               " ct. If the goods exist, keep the record, and attach a note with the true details."})});
}

}  // namespace kimberlite::prepare
