// Warns before the steps that cannot be taken back under the rules versions without corrections. Shipments and receipts
// are routine, and get no such warning.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"

namespace kimberlite::prepare {
namespace {

/// These steps are final too, although the schema asks for no extra confirmation of them.
constexpr auto kUnmarkedFinalSteps = std::to_array<std::string_view>({"tech.issue", "tech.close", "cert.close"});

bool is_final_step(const v1::Event& event) {
  const EventKind* kind = event_kind_named(event_name(event));
  return kind != nullptr &&
         (kind->option->reversible_since() != 0 || std::ranges::count(kUnmarkedFinalSteps, kind->name) > 0);
}

void warn_of_first_draws(const EventCheck& check, const v1::CertificateIssue& issue) {
  for (const v1::Source& source : issue.sources()) {
    if (!is_recorded_id(source.number())) continue;
    const auto record = check.records.find<v1::CertificateRecord>(source.number());
    if (!record || record->drawn_centicarats() != 0 || record->vouched_by() != v1::VOUCHER_IMPORTER_ONLY) continue;
    check.warn("first_draw",
               "Once this re-export is shipped, this network cannot correct the record {number}. Compare its weight "
               "({carats} ct) and origins ({origins}) with the printed certificate first.",
               {{"number", record->number()},
                {"carats", format_hundredths(record->weight_centicarats())},
                {"origins", ledger::origins_of(*record).to_string()}});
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

void add_finality_warnings(const EventCheck& check) {
  const bool is_final = is_final_step(check.event);
  if ((!is_final && check.event.certificate_issue().sources().empty()) || check.rules().has(RulesFeature::kCorrections))
    return;
  warn_of_first_draws(check, check.event.certificate_issue());
  const std::string id = event_certificate_number(check.event);
  if (!is_final || !is_certificate_id(id)) return;
  check.warn("final_step", "This network's rules cannot undo this step. Check that {number} is the right certificate.",
             {{"number", id}});
  if (!check.event.other().Is<v1::CertificateVoidRecord>()) return;
  const auto record = check.records.find<v1::CertificateRecord>(id);
  if (!record || !ledger::require_recorded(*record) || can_be_recorded_again(check.rules(), *record)) return;
  check.warn("not_recordable",
             "This certificate can no longer be recorded again, so you could never re-export its {carats} ct. If the "
             "goods exist, keep the record, and attach a note with the true details.",
             {{"carats", format_hundredths(record->weight_centicarats())}});
}

}  // namespace kimberlite::prepare
