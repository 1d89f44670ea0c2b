#include "node/prepare/reconcile/withdrawn_rows.h"

#include <absl/strings/str_cat.h>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/phase.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/transaction.h"
#include "node/prepare/reconcile/entries.h"
#include "node/prepare/rows/paper_history.h"
#include "node/prepare/rows/write_off_rows.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"

namespace kimberlite::prepare {
namespace {

std::optional<EventWarning> cancelled_export_warning(const StateReader& state, const SigningParty& signer,
                                                     const std::string& number) {
  if (!is_certificate_number(number)) return std::nullopt;
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(number);
  if (!certificate)
    for (const v1::CertificateRecord& record : recorded_exports(state, signer.party, number))
      if (!record.has_contest())
        return EventWarning{
            "cancelled_shipped",
            {{"number", record.number()}},
            absl::StrCat(
                number, " is cancelled in your file, but ", record.importer(),
                " recorded goods that arrived with it. Check the number. If it is right, run `kimberlite cert contest ",
                record.number(), " --cause REASON`.")};
  if (!certificate || certificate->exporter() != signer.party) return std::nullopt;
  if (facts::is_in_phase(*certificate, {facts::kUnshipped})) {
    if (certificate->expiry_day() < day_of(signer.ledger_time)) return std::nullopt;
    return EventWarning{
        "cancelled_valid",
        {{"number", number}},
        absl::StrCat(number,
                     " is cancelled in your file, but still valid on the ledger. Void it with `kimberlite void ",
                     number, " --cause REASON`.")};
  }
  if (!facts::is_in_phase(*certificate, {facts::kUnderWay, facts::kReceived})) return std::nullopt;
  const std::string remedy = facts::is_in_force(state, RulesFeature::kCorrections)
                                 ? "If they never left, run `kimberlite correct cancel " + number + " --cause REASON`."
                                 : "If it is right, contact the importer.";
  return EventWarning{
      "cancelled_shipped",
      {{"number", number}},
      number + " is cancelled in your file, but the ledger shows that its goods were shipped. Check the number. " +
          remedy};
}

EventWarning still_counts(const std::string& id, std::int64_t centicarats, std::string_view remedy,
                          const std::string& advice, std::string_view what = "your entry") {
  const std::string carats = format_hundredths(centicarats);
  return {kWithdrawn,
          {{"number", id}, {"carats", carats}, {"remedy", remedy}},
          absl::StrCat("The row no longer states ", std::string(what), " ", id, ", but the ledger still counts its ",
                       carats, " ct. Restore the row. If the ledger is wrong, ", advice, ".")};
}

/// Returns the correction that removes the signer's entry of this kind, or nullopt if the certificate has none.
std::optional<std::string_view> removal_of_entry(const v1::CertificateRecord& certificate, const std::string& party,
                                                 std::string_view action) {
  const bool is_recorded = !certificate.printed_number().empty();
  const bool is_own_export = certificate.exporter() == party && !is_recorded;
  const bool is_own_import = certificate.importer() == party;
  if (facts::is_in_phase(certificate, {facts::kUnused})) return std::nullopt;
  if ((action == "cert.issue" && is_own_export) || (action == "cert.record" && is_own_import && is_recorded))
    return "correct.cancel";
  if (action == "receipt.confirm" && is_own_import && !certificate.receiving_body().empty())
    return is_recorded ? "correct.cancel" : "correct.undo";
  const bool is_shipped = action == "cert.ship" && certificate.shipped_ms() != 0;
  const bool is_received = action == "receipt.record" && certificate.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY;
  return is_own_export && (is_shipped || is_received) ? std::optional("correct.undo") : std::nullopt;
}

}  // namespace

std::string advice_to_remove(const StateReader& state, const std::string& id) {
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(id);
  if (certificate && facts::is_in_phase(*certificate, {facts::kUnshipped}))
    return "run `kimberlite void " + id + " --cause REASON`";
  const std::string command = facts::is_in_force(state, RulesFeature::kCorrections) ? "correct" : "show";
  return "`kimberlite " + command + " " + id + "` lists what you can do";
}

std::optional<EventWarning> withdrawn_row_warning(const StateReader& state, const SigningParty& signer,
                                                  const UnstatedRow& row) {
  const bool is_blank = row.why == "number" || row.why == "no_receipt" || row.why == "no_shipment";
  if (!is_blank && row.why != "cancelled") return std::nullopt;
  if (row.action == kWriteOffAction) {
    const auto record = current_write_off(state, row.id);
    if (!record || record->cancelled() || record->participant() != signer.party) return std::nullopt;
    return still_counts(record->id(), record->weight_centicarats(), "correct.write_off",
                        advice_to_undo(*record, signer.ledger_time));
  }
  if (row.action == "cert.issue" && !is_blank) return cancelled_export_warning(state, signer, row.id);
  for (const std::string& id : facts::resolve_number(state, row.id, signer.party)) {
    const auto certificate =
        is_certificate_id(id) ? ledger::Transaction(state).find<v1::CertificateRecord>(id) : std::nullopt;
    const std::string_view action = row.why == "no_shipment" ? "cert.ship" : row.action;
    const auto removal = certificate ? removal_of_entry(*certificate, signer.party, action) : std::nullopt;
    if (!removal) continue;
    const std::int64_t centicarats =
        action.starts_with("receipt.") ? certificate->received_centicarats() : certificate->weight_centicarats();
    const bool can_correct =
        facts::is_in_force(state, RulesFeature::kCorrections) && !facts::is_in_phase(*certificate, {facts::kUnshipped});
    return still_counts(id, centicarats, can_correct ? *removal : "", advice_to_remove(state, id),
                        action == "cert.ship" ? "the shipment of" : "your entry");
  }
  return std::nullopt;
}

}  // namespace kimberlite::prepare
