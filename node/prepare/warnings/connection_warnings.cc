#include "node/prepare/warnings/connection_warnings.h"

#include <absl/strings/str_join.h>

#include <cstddef>
#include <cstdint>
#include <string>

#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/certificate/adoption.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/participants.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"

namespace kimberlite::prepare {
namespace {

using ledger::concat;

/// A warning names at most this many lots.
constexpr std::size_t kWarnedLotsMax = 5;

/// The last part of a warning. The web console translates it by its name.
struct ConnectionRemedy {
  std::string_view name;
  std::string_view text;
};

/// Returns true if the event puts the goods into stock, or is an office's step towards that.
bool leads_into_stock(const ledger::Context& context, const v1::CertificateRecord& certificate,
                      const v1::Event& event) {
  if (certificate.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY)
    return event.has_receipt_confirm() && !event.receipt_confirm().cause().empty() &&
           ledger::is_adoptable(context, certificate);
  if (event.has_receipt_supplement()) return certificate.state() == v1::CERTIFICATE_STATE_CONFIRMED_SHORT;
  if (ledger::is_confirmed(certificate) && !certificate.unchecked()) return false;
  return !event.has_receipt_acknowledge() ||
         ledger::receipt_policy(context.transaction, certificate.importer(), context.now) ==
             v1::RECEIPT_POLICY_IMPORTER_SUFFICES;
}

ConnectionRemedy remedy_for_stock(const ledger::Context& context, const v1::CertificateRecord& certificate,
                                  const v1::Event& event) {
  if (event.has_receipt_acknowledge())
    return {"ask_office", "If you had the goods before that day, do not confirm them, and tell your importing office."};
  if (certificate.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY)
    return {"leave", "If they are part of it, do not confirm: the exporter's record has already closed the shipment."};
  if (context.has(RulesFeature::kCorrections))
    return {"write_off",
            "If they are part of it, confirm them with their true date of receipt. Then remove the same carats from "
            "the lot as never_there, with only this certificate's number as the reason (event stock.write_off)."};
  if (certificate.unchecked())
    return {"hold",
            "If they are part of it, put them on hold (event receipt.hold), which removes the trader's receipt."};
  return {"note",
          "If they are part of it, do not confirm, but sign a note with the exact text \"in opening stock\" "
          "(event cert.note). Closing the shipment without adding carats needs rules version 5."};
}

void warn_of_opening_stock(const ledger::Context& context, const v1::Event& event, const std::string& party,
                           DeclaredLots& lots, std::vector<EventWarning>& warnings) {
  const auto certificate = context.transaction.find<v1::CertificateRecord>(event_certificate_number(event));
  if (!certificate || !ledger::acts_for(context, party, certificate->importer()) ||
      !leads_into_stock(context, *certificate, event))
    return;
  // Today's date may be only that of the entry, so it does not show when the goods arrived.
  const std::int32_t stated = event.receipt_confirm().receipt_day();
  auto names = lots.that_may_hold(context, *certificate, stated < day_of(context.now) ? stated : 0);
  if (names && names->empty()) return;
  if (names && names->size() > kWarnedLotsMax) {
    names->resize(kWarnedLotsMax);
    names->emplace_back("...");
  }
  const std::string listed = names ? absl::StrJoin(*names, ", ") : "";
  const std::string date = format_date(opening_day(context, certificate->importer()));
  const ConnectionRemedy remedy = remedy_for_stock(context, *certificate, event);
  warnings.push_back(
      {kOpeningStock,
       {{"date", date}, {"lots", listed}, {"remedy", remedy.name}},
       concat({"These goods were shipped before ", certificate->importer(), " joined the ledger on ", date,
               ", so they may already be in ",
               names ? concat({"its opening stock (", listed, ")"}) : "any opening stock that it declared",
               ". A receipt would then count them twice. ", remedy.text})});
}

bool may_be_opening_stock(const ledger::Context& context, const std::string& source, bool is_allocated,
                          DeclaredLots& lots) {
  if (!is_holder_code(source)) return false;
  if (const auto lot = context.transaction.find<v1::LotRecord>(source)) return lot->added_ms() == 0;
  // A confirmed import can have taken the place of its carats in an opening lot.
  const auto received = is_allocated ? context.transaction.find<v1::CertificateRecord>(source) : std::nullopt;
  if (!received) return false;
  const auto names = lots.that_may_hold(context, *received, received->receipt_day());
  return !names || !names->empty();
}

void warn_of_opening_lot(const ledger::Context& context, const v1::CertificateIssue& issue, const std::string& party,
                         DeclaredLots& lots, std::vector<EventWarning>& warnings) {
  if (issue.sources().empty() || issue.issue_day() == 0) return;
  const std::int32_t joined = opening_day(context, party);
  if (issue.issue_day() >= joined) return;
  std::vector<std::string> names;
  for (const v1::Source& source : issue.sources())
    if (names.size() < kWarnedLotsMax && may_be_opening_stock(context, source.number(), issue.allocated(), lots))
      names.push_back(source.number());
  if (names.empty()) return;
  const std::string listed = absl::StrJoin(names, ", ");
  const std::string date = format_date(issue.issue_day());
  warnings.push_back(
      {kOpeningLot,
       {{"date", date}, {"lots", listed}, {"remedy", issue.allocated() ? "name_lot" : ""}},
       concat({"This re-export of ", date, " is from before you joined the ledger, and takes carats from ", listed,
               ". If the goods left before your opening stock was counted, that deducts them twice. Then leave the ",
               "certificate out, and ask its importer, if connected, to record it from paper.",
               issue.allocated() ? " If they left after the count, name the lot as their source." : ""})});
}

void warn_of_recorded_number(const ledger::Context& context, const v1::CertificateIssue& issue,
                             const std::string& party, std::vector<EventWarning>& warnings) {
  // Only an exporter that connected later can find one of its numbers recorded.
  const auto exporter = context.transaction.find<v1::ParticipantRecord>(party);
  if (!exporter || exporter->connected_ms() == 0 || !ledger::require_unissued(context, issue.number())) return;
  for (const v1::CertificateRecord& record : ledger::certificates_in_use(context, issue.number())) {
    if (record.has_contest() || record.exporter() != party) continue;
    const bool is_same =
        record.importer() == issue.importer() && record.weight_centicarats() == issue.weight_centicarats();
    const std::string& id = record.number();
    const Explanation parts(
        concat({record.importer(), " has already recorded this certificate from paper as ", id,
                is_same ? ", so issuing it would count the shipment twice" : ", with another weight or importer"}),
        concat({is_same
                    ? "Attest the record instead"
                    : "If it is the same shipment, do not issue it. Have any mistake corrected, and attest the record",
                " with `kimberlite cert attest ", id,
                "`. If the record is false, contest it first with `kimberlite cert contest ", id, "`."}));
    warnings.push_back({is_same ? kRecordedExport : "recorded_number", {{"id", id}}, parts.text(), parts});
  }
}

ConnectionRemedy remedy_for_second_issue(const ledger::Context& context, const v1::CertificateRecord& issued) {
  if (issued.shipped_ms() == 0) return {"void", "Void the certificate that you issued (event cert.void)."};
  if (context.has(RulesFeature::kCorrections))
    return {"cancel", "Cancel the shipment that you entered (event correct.cancel)."};
  return {"void_record",
          "Ask the importer to void its record (event cert.void_record), and to confirm your certificate instead. If "
          "it has re-exported the goods, the repair needs rules version 5."};
}

void warn_of_second_issue(const ledger::Context& context, const std::string& id, std::vector<EventWarning>& warnings) {
  const auto record = context.transaction.find<v1::CertificateRecord>(id);
  if (!record || record->printed_number().empty()) return;
  for (const v1::CertificateRecord& issued : ledger::certificates_in_use(context, record->printed_number())) {
    if (!issued.printed_number().empty()) continue;
    const ConnectionRemedy remedy = remedy_for_second_issue(context, issued);
    warnings.push_back(
        {"issued_again",
         {{"id", issued.number()}, {"remedy", remedy.name}},
         concat({"You have also issued ", issued.number(),
                 " on the ledger. If both are the same shipment, attesting does not remove the duplicate. ",
                 remedy.text})});
  }
}

}  // namespace

void add_connection_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                             DeclaredLots& lots, std::vector<EventWarning>& warnings) {
  const bool receives = event.has_certificate_arrive() || event.has_receipt_acknowledge() ||
                        event.has_receipt_confirm() || event.has_receipt_supplement();
  if (!receives && !event.has_certificate_issue() && !event.other().Is<v1::CertificateAttest>()) return;
  facts::RulesView rules(state, signer.ledger_time);
  if (!rules.context().has(RulesFeature::kUnconnectedParticipants)) return;
  if (event.has_certificate_issue())
    warn_of_opening_lot(rules.context(), event.certificate_issue(), signer.party, lots, warnings);
  if (receives)
    warn_of_opening_stock(rules.context(), event, signer.party, lots, warnings);
  else if (event.has_certificate_issue())
    warn_of_recorded_number(rules.context(), event.certificate_issue(), signer.party, warnings);
  else
    warn_of_second_issue(rules.context(), event_certificate_number(event), warnings);
}

}  // namespace kimberlite::prepare
