#include "node/prepare/rows/paper_history.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <tuple>
#include <utility>

#include "kimberlite/v1/recording.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/certificate/adoption.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/transaction.h"
#include "node/prepare/rows/comparison.h"
#include "node/prepare/rows/recorded_lines.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"

namespace kimberlite::prepare {
namespace {

/// A record that a row of exports may stand for.
struct ComparedExport {
  v1::CertificateRecord record;
  Comparison comparison;

  [[nodiscard]] bool is_attested() const { return record.vouched_by() == v1::VOUCHER_EXPORTER; }
  [[nodiscard]] bool has_other_importer() const {
    return std::ranges::count(comparison.differences, "importer", &Difference::field) > 0;
  }
  /// The row stands for the lowest. An attested record comes first, so that no number is attested twice.
  [[nodiscard]] auto rank() const {
    return std::tuple(!is_attested(), has_other_importer(), record.has_contest(), comparison.differences.size());
  }
};

Comparison compare_recorded_issue(const v1::Event& event, const v1::CertificateRecord& record) {
  const v1::CertificateIssue& issue = event.certificate_issue();
  v1::CertificateRecord stated;
  stated.set_importer(issue.importer());
  stated.set_weight_centicarats(issue.weight_centicarats());
  stated.set_value_cents(issue.value_cents());
  stated.set_parcels(issue.parcels());
  stated.set_issue_day(issue.issue_day());
  stated.set_expiry_day(issue.expiry_day());
  stated.set_importer_trader(issue.importer_trader());
  // The amounts of a single line would only repeat the totals.
  if (issue.hs_lines_size() == 1)
    stated.add_hs_lines()->set_code(issue.hs_lines(0).code());
  else
    *stated.mutable_hs_lines() = issue.hs_lines();
  ledger::set_origins(stated, ledger::origins_of(issue));
  Comparison result = compare_stated(std::move(stated), event, record, false);
  // An attestation vouches for these, so a row that omits one does not match.
  if (issue.importer().empty()) result.compare("importer", "", record.importer());
  if (issue.weight_centicarats() == 0) result.compare("carats", "", format_hundredths(record.weight_centicarats()));
  if (issue.parcels() == 0) result.compare("parcels", "", std::to_string(record.parcels()));
  if (record.value_cents() == 0)
    result.uncompared.insert("usd");
  else if (issue.value_cents() == 0)
    result.compare("usd", "", format_hundredths(record.value_cents()));
  return result;
}

Comparison compare_recorded_shipment(const v1::Event& event, const RowFacts& row, const v1::CertificateRecord& record) {
  v1::CertificateRecord stated = row.stated.value_or(v1::CertificateRecord());
  *stated.mutable_seals() = event.certificate_ship().seals();
  Comparison result = compare_stated(std::move(stated), event, record, false);
  if (event.certificate_ship().ship_day() != 0) result.uncompared.insert("ship_date");
  return result;
}

RowPlan history_rejection(std::string_view why, const std::string& id, Explanation message,
                          Comparison comparison = {}) {
  const std::string field = comparison.differences.empty() ? "number" : comparison.differences.front().field;
  return {.step = RowPlan::Step::kReject,
          .cause = {Reason::DUPLICATE_NUMBER, field, std::move(message)},
          .why = why,
          .values = {{"id", id}},
          .comparison = std::move(comparison),
          .history = RowPlan::History::kDiffering};
}

RowPlan plan_issued_again(const StateReader& state, const v1::CertificateRecord& issued, const std::string& id) {
  const std::string& number = issued.number();
  const std::string remedy =
      issued.shipped_ms() == 0 ? absl::StrCat("run `kimberlite void ", number, " --cause REASON`")
      : facts::is_in_force(state, RulesFeature::kCorrections)
          ? absl::StrCat("run `kimberlite correct cancel ", number, " --cause REASON`")
          : absl::StrCat("ask ", issued.importer(), " to run `kimberlite cert void-record ", id, " --cause REASON`");
  return history_rejection(
      "issued_again", id,
      Explanation(absl::StrCat("the ledger has both your certificate ", number, " and the record ", id),
                  absl::StrCat("If they are one export, ", remedy,
                               ", and import the row again. Otherwise contest the record.")));
}

RowPlan plan_disputed_export(const StateReader& state, const ComparedExport& found) {
  const auto& [record, comparison] = found;
  const std::string& id = record.number();
  if (comparison.differences.empty())
    return history_rejection(
        "contested", id,
        Explanation(absl::StrCat("the row agrees with the record ", id, ", but you contest that record"),
                    absl::StrCat("If it is right now, withdraw your contest with `kimberlite cert attest ", id, "`.")));
  Explanation message(absl::StrCat("the row differs from the record ", id, " in ", comparison.describe()),
                      absl::StrCat(note_on_corrections(record), "If the row is wrong, correct it."));
  // No correction gives a record another importer.
  if (!found.has_other_importer())
    message.add_remedy(absl::StrCat(
        "If ", record.importer(), " mistyped the certificate, ask it to run `kimberlite ",
        facts::is_in_force(state, RulesFeature::kCorrections) ? "correct certificate " : "cert amend-record ", id,
        "`, and import the row again."));
  if (record.has_contest())
    message.add_remedy(
        "You already contest the record. If it is of other goods, enter your own certificate with `kimberlite issue`.");
  else
    message.add_remedy(absl::StrCat("If you did not issue what ", record.importer(),
                                    " recorded, run `kimberlite cert contest ", id, " --cause REASON`."));
  return history_rejection(record.has_contest() ? "contested" : "contradicts_recorded", id, std::move(message),
                           comparison);
}

void compare_received_figures(const v1::ReceiptConfirm& receipt, const v1::CertificateRecord& certificate,
                              Comparison& result) {
  const auto compare = [&](const char* field, auto row, auto recorded, const auto& format) {
    if (row == 0) return;
    if (recorded == 0)
      result.uncompared.insert(field);
    else
      result.compare(field, format(row), format(recorded));
  };
  const auto amount = [](std::int64_t hundredths) { return format_hundredths(hundredths); };
  compare("carats", receipt.weight_centicarats(), certificate.received_centicarats(), amount);
  compare("usd", receipt.value_cents(), certificate.received_value_cents(), amount);
  compare("parcels", receipt.parcels(), certificate.received_parcels(),
          [](std::uint32_t count) { return std::to_string(count); });
  compare("receipt_date", receipt.receipt_day(), certificate.receipt_day(),
          [](std::int32_t day) { return format_date(day); });
}

}  // namespace

std::optional<TimeMs> end_of_paper_history(const StateReader& state, const std::string& party, const v1::Event& event) {
  if (party.empty() || !(event.has_certificate_issue() || event.has_certificate_ship() || event.has_receipt_confirm()))
    return std::nullopt;
  const auto participant = ledger::Transaction(state).find<v1::ParticipantRecord>(party);
  if (!participant || participant->connected_ms() == 0) return std::nullopt;
  return TimeMs{participant->connected_ms()};
}

std::vector<v1::CertificateRecord> recorded_exports(const StateReader& state, const std::string& exporter,
                                                    const std::string& number) {
  std::vector<v1::CertificateRecord> records;
  const v1::RecordingsRecord recordings = recordings_of_row(state, number);
  for (const v1::Recording& entry : recordings.entries()) {
    auto record = entry.voided() ? std::nullopt : ledger::Transaction(state).find<v1::CertificateRecord>(entry.id());
    if (record && record->exporter() == exporter) records.push_back(*std::move(record));
  }
  return records;
}

std::optional<RowPlan> plan_recorded_export(const StateReader& state, const std::string& party, const v1::Event& event,
                                            const RowFacts& row) {
  const std::string number = event_certificate_number(event);
  if (!is_certificate_number(number)) return std::nullopt;
  const std::vector<v1::CertificateRecord> records = recorded_exports(state, party, number);
  if (records.empty()) return std::nullopt;
  const auto issued = ledger::Transaction(state).find<v1::CertificateRecord>(facts::stored_spelling(state, number));
  if (issued && ledger::is_in_use(*issued)) {
    for (const v1::CertificateRecord& record : records)
      if (record.importer() == issued->importer() && !record.has_contest())
        return plan_issued_again(state, *issued, record.number());
    return std::nullopt;
  }

  const bool issues = event.has_certificate_issue();
  std::vector<ComparedExport> found;
  for (const v1::CertificateRecord& record : records) {
    ComparedExport one{record,
                       issues ? compare_recorded_issue(event, record) : compare_recorded_shipment(event, row, record)};
    // A forgery that was presented elsewhere must not keep the genuine certificate off the ledger.
    if (!record.has_contest() || !one.has_other_importer()) found.push_back(std::move(one));
  }
  if (found.empty()) return std::nullopt;
  const ComparedExport& best = *std::ranges::min_element(found, {}, &ComparedExport::rank);
  const std::string& id = best.record.number();
  if (!issues && best.record.has_contest())
    return history_rejection("contested", id,
                             Explanation(absl::StrCat("you contest the record ", id),
                                         "Settle that, or enter your own certificate, before its shipment."));
  if (best.record.has_contest() || !best.comparison.differences.empty()) return plan_disputed_export(state, best);
  RowPlan plan{.step = RowPlan::Step::kSkip,
               .why = "recorded",
               .values = {{"id", id}},
               .comparison = best.comparison,
               .history = RowPlan::History::kMatching};
  if (!issues || best.is_attested()) return plan;
  if (std::ranges::count(found, best.rank(), &ComparedExport::rank) > 1)
    return history_rejection(
        "recorded_twice", id,
        Explanation(absl::StrCat("the row fits several records by ", best.record.importer(), ", such as ", id),
                    "Ask that office which is of the genuine certificate. Attest that one with `kimberlite cert "
                    "attest`, and contest the others."));
  v1::CertificateAttest attestation;
  attestation.set_number(id);
  attestation.set_weight_centicarats(best.record.weight_centicarats());
  attestation.set_revision(best.record.revision());
  plan.step = RowPlan::Step::kAttest;
  plan.event = make_event(attestation);
  return plan;
}

RowPlan plan_earlier_import(const StateReader& state, const v1::CertificateRecord& certificate,
                            const v1::ReceiptConfirm& receipt, RowPlan plan) {
  const std::string& id = certificate.number();
  plan.values["id"] = id;
  plan.history = RowPlan::History::kDiffering;
  if (plan.step != RowPlan::Step::kSend) return plan;
  // The cause of an adoption is about the stock, so the register's row does not repeat it.
  const bool is_adopted = ledger::is_adopted(certificate);
  if (certificate.receipt_vouched_by() != v1::VOUCHER_EXPORTER_ONLY && !is_adopted) {
    // The rules decide on a receipt of another weight.
    const std::int64_t expected =
        certificate.received_ms() != 0 ? certificate.received_centicarats() : certificate.weight_centicarats();
    if (receipt.weight_centicarats() == 0 || receipt.weight_centicarats() == expected)
      plan.history = RowPlan::History::kMatching;
    return plan;
  }
  compare_received_figures(receipt, certificate, plan.comparison);
  if (plan.comparison.differences.empty()) {
    plan.step = RowPlan::Step::kSkip;
    if (!is_adopted) plan.why = "receipt_recorded";
    plan.history = RowPlan::History::kMatching;
    return plan;
  }
  if (is_adopted) {
    plan.comparison = {};  // The refusal of the signer's own receipt will name the differences.
    return plan;
  }
  RowPlan rejection = history_rejection(
      "contradicts_receipt", id,
      Explanation(absl::StrCat("the row differs from the receipt that ", certificate.exporter(), " recorded for ", id,
                               " in ", plan.comparison.describe()),
                  absl::StrCat(
                      note_on_corrections(certificate),
                      facts::is_in_force(state, RulesFeature::kCorrections)
                          ? absl::StrCat("Correct the row. If the ledger is wrong, ask ", certificate.exporter(),
                                         " to run `kimberlite correct receipt ", id, "`.")
                          : absl::StrCat("Correct the row. If the ledger is wrong, state your figures with `kimberlite "
                                         "cert note ",
                                         id, " --text TEXT`."))),
      plan.comparison);
  rejection.cause.reason = Reason::ALREADY_CONFIRMED;
  return rejection;
}

}  // namespace kimberlite::prepare
