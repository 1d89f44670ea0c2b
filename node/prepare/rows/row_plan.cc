#include "node/prepare/rows/row_plan.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/certificate_steps.h"
#include "node/facts/parameters.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/corrections/draws.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/state_key.h"
#include "node/prepare/completion.h"
#include "node/prepare/rows/corrected_lines.h"
#include "node/prepare/rows/paper_history.h"
#include "node/prepare/rows/recorded_lines.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"

namespace kimberlite::prepare {
namespace {

using RowStep = RowPlan::Step;
using PrintedEvent = std::optional<v1::CertificateRecordPrinted>;

/// Returns true if the event itself states a detail of its certificate that the rules do not compare. Its row then
/// needs a plan even without RowFacts.
bool states_unchecked_detail(const v1::Event& event) {
  return !event.receipt_confirm().exporter().empty();
}

/// Returns true for a re-export that neither names sources nor asks for them. Its plan explains what it needs.
bool lacks_sources(const v1::Event& event) {
  const v1::CertificateIssue& issue = event.certificate_issue();
  return issue.basis() == v1::BASIS_REEXPORT && issue.sources().empty() && !issue.allocated();
}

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
                 : day_of(ledger_time) <= connected + facts::parameters_in_force(state, ledger_time).validity_days();
}

PrintedEvent printed_event_of(const RowFacts& row) {
  PrintedEvent printed;
  if (row.printed && row.printed->record && !row.printed->record->other().UnpackTo(&printed.emplace())) printed.reset();
  return printed;
}

/// Returns what a cert.record states about the certificate. A figure that equals the received one may come from the
/// same cell, so it says nothing about the declared figure.
v1::CertificateRecord stated_by_record(const v1::CertificateRecordPrinted& printed, const v1::ReceiptConfirm& receipt,
                                       bool has_declared_weight) {
  v1::CertificateRecord stated;
  if (has_declared_weight || printed.weight_centicarats() != receipt.weight_centicarats())
    stated.set_weight_centicarats(printed.weight_centicarats());
  if (printed.value_cents() != receipt.value_cents()) stated.set_value_cents(printed.value_cents());
  if (printed.parcels() != receipt.parcels()) stated.set_parcels(printed.parcels());
  if (printed.hs_lines_size() == 1)
    stated.add_hs_lines()->set_code(printed.hs_lines(0).code());
  else
    *stated.mutable_hs_lines() = printed.hs_lines();
  ledger::set_origins(stated, ledger::listed_origins(printed));
  stated.set_exporter(printed.exporter());
  stated.set_issue_day(printed.issue_day());
  stated.set_expiry_day(printed.expiry_day());
  *stated.mutable_seals() = printed.seals();
  stated.set_importer_trader(printed.importer_trader());
  stated.set_scan_digest(printed.scan_digest());
  return stated;
}

std::optional<v1::CertificateRecord> stated_by_row(const RowFacts& row, const v1::Event& event, bool is_own_record) {
  if (row.stated && !is_own_record) return row.stated;
  const PrintedEvent printed = printed_event_of(row);
  if (!row.printed || !printed) return row.stated;
  if (!row.stated) return stated_by_record(*printed, event.receipt_confirm(), row.printed->has_declared_weight);
  v1::CertificateRecord stated = *row.stated;
  // A layout's default origin is in no cell, but it is what the register says about the certificates that it records.
  if (stated.origin().empty() && ledger::listed_origins(stated).empty())
    ledger::set_origins(stated, ledger::listed_origins(*printed));
  return stated;
}

/// One cell can give both the printed and the received figure of the signer's own record. If the ledger has them alike
/// too, an edit of that cell concerns the certificate, whose correction also changes the receipt.
void state_shared_figures(const v1::ReceiptConfirm& receipt, const v1::CertificateRecord& record,
                          v1::CertificateRecord& stated) {
  if (record.received_ms() == 0 || !record.supplements().empty()) return;
  const auto is_shared = [](std::int64_t in_own_cell, std::int64_t declared, std::int64_t received) {
    return in_own_cell == 0 && declared != 0 && declared == received;
  };
  if (is_shared(stated.weight_centicarats(), record.weight_centicarats(), record.received_centicarats()))
    stated.set_weight_centicarats(receipt.weight_centicarats());
  if (is_shared(stated.value_cents(), record.value_cents(), record.received_value_cents()))
    stated.set_value_cents(receipt.value_cents());
  if (is_shared(stated.parcels(), record.parcels(), record.received_parcels())) stated.set_parcels(receipt.parcels());
}

const char* advice_on_difference(const v1::CertificateRecord& record, const std::string& party) {
  const bool is_recorded = !record.printed_number().empty();
  if (is_recorded && record.importer() == party)
    return "Correct the row, or correct the record with `kimberlite cert amend-record`. To remove an origin, use "
           "`kimberlite record --replaces`. If this is a second document with the same number, enter it with "
           "`kimberlite record --duplicate-cause`.";
  if (is_recorded && record.exporter() == party)
    return "Correct the row. If the importer's record is wrong, contest it with `kimberlite cert contest`.";
  if (record.importer() == party && record.received_ms() == 0)
    return "Correct the row. If the printed certificate differs from the ledger too, hold the goods and ask the "
           "exporter.";
  if (record.exporter() == party && record.state() == v1::CERTIFICATE_STATE_ISSUED)
    return "Correct the row. If the certificate is wrong, void it and issue a new one.";
  return "Check the number, and correct the row. If the printed certificate differs from the ledger too, report it "
         "with `kimberlite cert report-duplicate`.";
}

/// Returns the correction with which `party` can give the certificate the row's details, or "" if it has none.
std::string_view remedy_for_row(const v1::CertificateRecord& record, const std::string& party,
                                const Comparison& comparison) {
  const auto differs_in = [&](const char* field) {
    return std::ranges::count(comparison.differences, field, &Difference::field) > 0;
  };
  if (!ledger::holds_its_sources(record) || differs_in("exporter") || differs_in("basis")) return {};
  const bool is_recorded = !record.printed_number().empty();
  if (is_recorded ? record.importer() == party && !differs_in("importer") : record.exporter() == party)
    return "correct.certificate";
  const bool is_only_trader = comparison.differences.size() == 1 && differs_in("importer_trader");
  return record.importer() == party && record.shipped_ms() != 0 && is_only_trader ? "correct.trader" : "";
}

/// Like advice_on_difference(), for the rules versions with corrections.
std::string advice_with_corrections(const v1::CertificateRecord& record, const std::string& party,
                                    std::string_view remedy) {
  const bool is_recorded = !record.printed_number().empty();
  if (is_recorded && record.importer() == party)
    return absl::StrCat(
        advice_to_correct(remedy.empty() ? "correct.cancel" : remedy, record.number()),
        " If this is a second document with the same number, enter it with `kimberlite record --duplicate-cause`.");
  if (!remedy.empty()) return advice_to_correct(remedy, record.number());
  const bool can_ask = !is_recorded && record.importer() == party;
  return absl::StrCat(
      advice_on_difference(record, party),
      can_ask ? " If the exporter made a typing error, it can run `kimberlite correct certificate`." : "");
}

/// The message about a record that the row itself makes must also be true in a dry run.
RowPlan plan_for_held_goods(const v1::CertificateRecord& record, bool is_made_by_row) {
  const v1::HistoryLine* step = facts::step_into_state(record);
  std::string cause = step != nullptr ? step->cause() : "";
  if (cause.ends_with('.')) cause.pop_back();
  return {RowStep::kHold,
          {Reason::WRONG_STATE, "",
           absl::StrCat(is_made_by_row ? "the row records the certificate as " : "the record ", record.number(),
                        is_made_by_row ? ", which starts on hold" : " is on hold",
                        cause.empty() ? "" : " (" + cause + ")", ", so the import does not confirm its receipt"),
           absl::StrCat("Investigate, then confirm or refuse the goods yourself. `kimberlite show ", record.number(),
                        "` lists the next steps.")},
          "held",
          {{"id", record.number()}, {"cause", cause}}};
}

RowPlan plan_for_record(const StateReader& state, const v1::CertificateRecord& record, const std::string& party,
                        const v1::Event& event, const RowFacts& row) {
  const bool is_recorded = !record.printed_number().empty();
  const bool is_own_record = is_recorded && record.importer() == party;
  Comparison comparison;
  if (auto stated = row.has_made_record ? std::nullopt : stated_by_row(row, event, is_own_record)) {
    if (is_own_record && printed_event_of(row) && facts::is_in_force(state, RulesFeature::kCorrections))
      state_shared_figures(event.receipt_confirm(), record, *stated);
    comparison = compare_stated(*std::move(stated), event, record, is_own_record);
  }
  if (states_unchecked_detail(event) && std::ranges::count(comparison.differences, "exporter", &Difference::field) == 0)
    comparison.compare("exporter", event.receipt_confirm().exporter(), record.exporter());
  if (comparison.differences.empty()) {
    if (row.printed && is_recorded && record.state() == v1::CERTIFICATE_STATE_HELD)
      return plan_for_held_goods(record, row.has_made_record);
    return {.step = RowStep::kSend, .comparison = std::move(comparison)};
  }
  const bool is_corrected = !is_recorded && record.first_weight_centicarats() != 0;
  const bool has_corrections = facts::is_in_force(state, RulesFeature::kCorrections);
  const std::string_view remedy = has_corrections ? remedy_for_row(record, party, comparison) : "";
  boost::json::object values{{"id", record.number()}};
  if (!remedy.empty()) values["remedy"] = remedy;
  Error cause{
      is_own_record ? Reason::DUPLICATE_NUMBER : Reason::BAD_REQUEST, comparison.differences.front().field,
      absl::StrCat("the row differs from the ", is_recorded ? "record " : "certificate ", record.number(),
                   is_corrected ? ", whose figures the exporter has corrected," : "", " in ", comparison.describe()),
      absl::StrCat(note_on_corrections(record), has_corrections ? advice_with_corrections(record, party, remedy)
                                                                : advice_on_difference(record, party))};
  return {RowStep::kReject, std::move(cause), is_own_record ? "contradicts" : "contradicts_certificate",
          std::move(values), std::move(comparison)};
}

/// Returns the certificate that the event acts on. The rules report one that is missing.
std::optional<v1::CertificateRecord> certificate_of_row(const StateReader& state, const std::string& party,
                                                        const v1::Event& event) {
  const v1::Event resolved = facts::resolve_numbers_in(state, event, party).event;
  const auto content = open_event(resolved);
  const std::string key = content ? required_record_key(*content) : "";
  if (!key.starts_with(ledger::key_of<v1::CertificateRecord>())) return std::nullopt;
  return ledger::Transaction(state).load<v1::CertificateRecord>(key);
}

RowPlan plan_without_sources(const StateReader& state) {
  const bool can_allocate = facts::is_in_force(state, RulesFeature::kCorrections);
  return {RowStep::kReject,
          {Reason::SOURCES_NOT_EQUAL, "sources", "the re-export names no sources",
           absl::StrCat("List them with their weights, as in AO-0000123 (10.50 ct). ",
                        can_allocate ? "To take the oldest lots instead, answer \"allocate\" for a register's rows "
                                       "without sources, or set \"allocated\" in a list of events."
                                     : "Taking the oldest lots instead (allocation) needs rules version 5, which this "
                                       "network does not use yet.")},
          can_allocate ? "no_sources" : "no_allocation"};
}

/// Returns the id of the export whose receipt the row would record, if its importer has confirmed that on the ledger.
/// A register of exports lists the confirmations of connected partners too.
std::optional<std::string> export_confirmed_by_importer(const StateReader& state, const std::string& party,
                                                        const v1::Event& event, const RowFacts& row) {
  if (!row.is_of_register || !event.other().Is<v1::ReceiptRecordPrinted>()) return std::nullopt;
  const auto certificate = certificate_of_row(state, party, event);
  if (!certificate || certificate->exporter() != party || certificate->receipt_vouched_by() != v1::VOUCHER_IMPORTER)
    return std::nullopt;
  return certificate->number();
}

RowPlan plan_usual_row(const StateReader& state, TimeMs ledger_time, const std::string& party, const v1::Event& event,
                       const RowFacts& row) {
  const auto plan_for = [&](const std::optional<v1::CertificateRecord>& record) {
    return record ? plan_for_record(state, *record, party, event, row) : RowPlan();
  };
  if (lacks_sources(event) && !state.get(ledger::key_of<v1::CertificateRecord>(event.certificate_issue().number())))
    return plan_without_sources(state);
  if (const auto id = export_confirmed_by_importer(state, party, event, row))
    return {.step = RowStep::kSkip, .values = {{"id", *id}}};
  if (!row.printed)
    return row.stated || states_unchecked_detail(event) ? plan_for(certificate_of_row(state, party, event)) : RowPlan();
  const ledger::Transaction records(state);
  const v1::ReceiptConfirm& receipt = event.receipt_confirm();
  const std::string number = facts::stored_spelling(state, receipt.number());
  const auto named = records.find<v1::CertificateRecord>(number);
  if (is_recorded_id(number)) return plan_for(named);
  const v1::RecordingsRecord recordings = recordings_of_row(state, number);
  if (ledger::own_recording(recordings, party)) {
    const std::vector<std::string> ids = facts::resolve_number(state, number, party);
    if (ids.size() > 1)
      return {RowStep::kReject, {Reason::DUPLICATE_NUMBER, "number", facts::ambiguous_number_message(number, ids)}};
    return plan_for(records.find<v1::CertificateRecord>(ids.front()));
  }
  if (named && named->importer() == party) return plan_for(named);
  const PrintedEvent printed = printed_event_of(row);
  if (!is_paper_export(state, ledger_time, receipt, printed)) return {RowStep::kSend};
  if (!printed) return {RowStep::kReject, row.printed->record ? Error() : row.printed->record.error()};
  // The event has no field for the importer, which is the signer.
  if (row.stated && !row.stated->importer().empty() && row.stated->importer() != party)
    return {RowStep::kReject,
            {Reason::BAD_REQUEST, "importer",
             absl::StrCat("the row names ", row.stated->importer(), " as the importer, but ", party,
                          " can record only its own imports"),
             "Correct or remove the row."}};
  for (const v1::Recording& entry : recordings.entries()) {
    const auto voided = entry.importer() == party ? records.find<v1::CertificateRecord>(entry.id()) : std::nullopt;
    if (voided && differing_field(*printed, *voided).empty())
      return {RowStep::kReject,
              {Reason::WRONG_STATE, "number",
               absl::StrCat("the record ", entry.id(), " had the same details and was voided"),
               "Correct or remove the row. If the row is right, enter the certificate with `kimberlite record`."},
              "voided",
              {{"id", entry.id()}}};
  }
  // The record may have been amended before it was voided.
  return CorrectedLines().match(state, party, *row.printed->record, {}).rejection.value_or(RowPlan{RowStep::kRecord});
}

}  // namespace

std::string_view name_of(RowClass row_class) {
  constexpr std::array<std::string_view, 3> kClassNames{"unchanged", "new", "changed"};
  return kClassNames.at(std::to_underlying(row_class));
}

RowPlan plan_row(const StateReader& state, TimeMs ledger_time, const std::string& party, const v1::Event& event,
                 const RowFacts& row) {
  const std::optional<TimeMs> connected = end_of_paper_history(state, party, event);
  const bool receives = event.has_receipt_confirm();
  if (connected && !receives)
    if (auto recorded = plan_recorded_export(state, party, event, row)) return *std::move(recorded);
  RowPlan plan = plan_usual_row(state, ledger_time, party, event, row);
  if (!connected) return plan;
  const auto certificate = receives ? certificate_of_row(state, party, event) : std::nullopt;
  if (certificate && certificate->importer() == party &&
      (certificate->issued_ms() < connected->value || certificate->receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY))
    return plan_earlier_import(state, *certificate, event.receipt_confirm(), std::move(plan));
  const std::int32_t day = receives ? event.receipt_confirm().receipt_day() : event.certificate_issue().issue_day();
  if (day == 0 || day >= day_of(*connected)) return plan;
  const std::string& number = event.certificate_issue().number();
  const bool is_entered = receives ? certificate && certificate->received_ms() != 0
                                   : is_certificate_number(number) &&
                                         ledger::Transaction(state).contains(ledger::key_of<v1::CertificateRecord>(
                                             facts::stored_spelling(state, number)));
  if (!is_entered) plan.history = RowPlan::History::kOnlyInFile;
  return plan;
}

}  // namespace kimberlite::prepare
