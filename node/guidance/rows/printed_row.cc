#include "node/guidance/rows/printed_row.h"

#include <absl/strings/str_cat.h>

#include <optional>
#include <utility>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/guidance/completion.h"
#include "node/guidance/concerns/certificate_steps.h"
#include "node/guidance/parameters.h"
#include "node/guidance/rows/recorded_lines.h"
#include "node/guidance/verdicts/certificate_ids.h"
#include "node/ledger/lookups/recordings.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"

namespace kimberlite::guidance {
namespace {

using RowStep = PrintedRowPlan::Step;
using PrintedEvent = std::optional<v1::CertificateRecordPrinted>;

/// Returns the row's exporter, or else the holder of its number's prefix.
std::string exporter_of_row(const StateReader& state, TimeMs ledger_time, const v1::ReceiptConfirm& receipt) {
  v1::CertificateRecordPrinted bare;
  bare.set_number(receipt.number());
  bare.set_exporter(receipt.exporter());
  const v1::Event completed = complete(state, ledger_time, {}, make_event(bare), {}).event;
  return completed.other().UnpackTo(&bare) ? bare.exporter() : std::string();
}

/// Returns true if the exporter is not connected, or may have issued the certificate before it connected.
bool is_paper_export(const StateReader& state, TimeMs ledger_time, const v1::ReceiptConfirm& receipt,
                     const PrintedEvent& printed) {
  const std::string code = exporter_of_row(state, ledger_time, receipt);
  const auto exporter = code.empty() ? std::nullopt : ledger::Transaction(state).find<v1::ParticipantRecord>(code);
  if (!exporter || exporter->connected_ms() == 0) return exporter && exporter->unconnected();
  const std::int32_t connected = day_of(TimeMs{exporter->connected_ms()});
  return printed ? printed->issue_day() <= connected
                 : day_of(ledger_time) <= connected + parameters_in_force(state, ledger_time).validity_days();
}

/// Returns the field in which the row contradicts the record, or "". Figures that may be the received ones, and details
/// that an office may add later, are not compared.
std::string contradicting_field(const v1::CertificateRecordPrinted& printed, const v1::CertificateRecord& record,
                                bool has_declared_weight) {
  v1::CertificateRecordPrinted stated;
  stated.set_issue_day(printed.issue_day());
  *stated.mutable_origins() = printed.origins();
  stated.set_unknown_origin(printed.unknown_origin());
  if (has_declared_weight) stated.set_weight_centicarats(printed.weight_centicarats());
  const std::string field = differing_field(stated, record);
  return field == "carats" ? "declared_carats" : field;
}

PrintedRowPlan plan_for_held_goods(const v1::CertificateRecord& record) {
  const v1::HistoryLine* step = step_into_state(record);
  std::string cause = step != nullptr ? step->cause() : "";
  if (cause.ends_with('.')) cause.pop_back();
  return {RowStep::kHold,
          {Reason::WRONG_STATE, "",
           absl::StrCat("the record ", record.number(), " is on hold", cause.empty() ? "" : " (" + cause + ")",
                        ", so the import does not confirm its receipt. Investigate, then confirm or refuse the goods "
                        "yourself. `kimberlite show ",
                        record.number(), "` lists the next steps.")},
          "held",
          {{"id", record.number()}, {"cause", cause}}};
}

PrintedRowPlan plan_for_record(const v1::CertificateRecord& record, const PrintedEvent& printed,
                               bool has_declared_weight) {
  const std::string field = printed ? contradicting_field(*printed, record, has_declared_weight) : "";
  if (!field.empty())
    return {RowStep::kReject,
            {Reason::DUPLICATE_NUMBER, field,
             absl::StrCat("the row differs in this field from the record ", record.number(),
                          ". Correct the row, or correct the record with `kimberlite cert amend-record`. If this is a "
                          "second document with the same number, enter it with `kimberlite record "
                          "--duplicate-cause`.")},
            "contradicts",
            {{"id", record.number()}}};
  if (record.state() == v1::CERTIFICATE_STATE_HELD) return plan_for_held_goods(record);
  return {RowStep::kConfirm};
}

}  // namespace

PrintedRowPlan plan_printed_row(const StateReader& state, TimeMs ledger_time, const std::string& party,
                                const v1::ReceiptConfirm& receipt, const PrintedRow& row) {
  const ledger::Transaction records(state);
  const std::string& number = receipt.number();
  PrintedEvent printed;
  if (row.record && !row.record->other().UnpackTo(&printed.emplace())) printed.reset();

  const auto named = records.find<v1::CertificateRecord>(number);
  if (is_recorded_id(number))
    return named ? plan_for_record(*named, printed, row.has_declared_weight) : PrintedRowPlan{RowStep::kConfirm};
  const v1::RecordingsRecord recordings = ledger::recordings_of(records, number);
  if (ledger::own_recording(recordings, party)) {
    const std::vector<std::string> ids = resolve_number(state, number, party);
    if (ids.size() > 1)
      return {RowStep::kReject, {Reason::DUPLICATE_NUMBER, "number", ambiguous_number_message(number, ids)}};
    const auto record = is_recorded_id(ids.front()) ? records.find<v1::CertificateRecord>(ids.front()) : std::nullopt;
    return record ? plan_for_record(*record, printed, row.has_declared_weight) : PrintedRowPlan{RowStep::kConfirm};
  }
  if ((named && named->importer() == party) || !is_paper_export(state, ledger_time, receipt, printed))
    return {RowStep::kConfirm};
  if (!printed) return {RowStep::kReject, row.record ? Error() : row.record.error()};
  for (const v1::Recording& entry : recordings.entries()) {
    const auto voided = entry.importer() == party ? records.find<v1::CertificateRecord>(entry.id()) : std::nullopt;
    if (voided && differing_field(*printed, *voided).empty())
      return {RowStep::kReject,
              {Reason::WRONG_STATE, "number",
               absl::StrCat("the record ", entry.id(),
                            " had the same details and was voided. Correct or remove the row. If the row is right, "
                            "enter the certificate with `kimberlite record`.")},
              "voided",
              {{"id", entry.id()}}};
  }
  return {RowStep::kRecord};
}

}  // namespace kimberlite::guidance
