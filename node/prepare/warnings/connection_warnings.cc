// Warns about events that would count goods twice, because the ledger already has them from before a participant
// joined: an import that is part of its opening stock, and an export that the importer recorded from paper.
#include <absl/strings/str_join.h>

#include <cstddef>
#include <cstdint>
#include <string>

#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/certificate/adoption.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/participants.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"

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

void warn_of_opening_stock(const EventCheck& check, DeclaredLots& lots) {
  const auto certificate = check.certificate();
  if (!certificate || !ledger::acts_for(check.rules(), check.party, certificate->importer()) ||
      !leads_into_stock(check.rules(), *certificate, check.event))
    return;
  // Today's date may be only that of the entry, so it does not show when the goods arrived.
  const std::int32_t stated = check.event.receipt_confirm().receipt_day();
  auto names = lots.that_may_hold(check.rules(), *certificate, stated < day_of(check.now) ? stated : 0);
  if (names && names->empty()) return;
  if (names && names->size() > kWarnedLotsMax) {
    names->resize(kWarnedLotsMax);
    names->emplace_back("...");
  }
  const std::string listed = names ? absl::StrJoin(*names, ", ") : "";
  const ConnectionRemedy remedy = remedy_for_stock(check.rules(), *certificate, check.event);
  check.warn(kOpeningStock,
             concat({"These goods were shipped before ", certificate->importer(),
                     " joined the ledger on {date}, so they may already be in ",
                     names ? concat({"its opening stock (", listed, ")"}) : "any opening stock that it declared",
                     ". A receipt would then count them twice. ", remedy.text}),
             {{"date", format_date(opening_day(check.rules(), certificate->importer()))},
              {"lots", listed},
              {"remedy", remedy.name}});
}

bool may_be_opening_stock(const ledger::Context& context, const std::string& source, bool is_allocated,
                          DeclaredLots& lots) {
  if (!is_holder_code(source)) return false;
  if (const auto lot = context.transaction.find<v1::LotRecord>(source))
    return is_opening_lot(context.transaction, *lot);
  // A confirmed import can have taken the place of its carats in an opening lot.
  const auto received = is_allocated ? context.transaction.find<v1::CertificateRecord>(source) : std::nullopt;
  if (!received) return false;
  const auto names = lots.that_may_hold(context, *received, received->receipt_day());
  return !names || !names->empty();
}

void warn_of_opening_lot(const EventCheck& check, const v1::CertificateIssue& issue, DeclaredLots& lots) {
  if (issue.sources().empty() || issue.issue_day() == 0) return;
  const std::int32_t joined = opening_day(check.rules(), check.party);
  if (issue.issue_day() >= joined) return;
  std::vector<std::string> names;
  for (const v1::Source& source : issue.sources())
    if (names.size() < kWarnedLotsMax && may_be_opening_stock(check.rules(), source.number(), issue.allocated(), lots))
      names.push_back(source.number());
  if (names.empty()) return;
  check.warn(kOpeningLot,
             concat({"This re-export of {date} is from before you joined the ledger, and takes carats from {lots}. If "
                     "the goods left before your opening stock was counted, that deducts them twice. Then leave the "
                     "certificate out, and ask its importer, if connected, to record it from paper.",
                     issue.allocated() ? " If they left after the count, name the lot as their source." : ""}),
             {{"date", format_date(issue.issue_day())},
              {"lots", absl::StrJoin(names, ", ")},
              {"remedy", issue.allocated() ? "name_lot" : ""}});
}

void warn_of_recorded_number(const EventCheck& check, const v1::CertificateIssue& issue) {
  // Only an exporter that connected later can find one of its numbers recorded.
  const auto exporter = check.records.find<v1::ParticipantRecord>(check.party);
  if (!exporter || exporter->connected_ms() == 0 || !ledger::require_unissued(check.rules(), issue.number())) return;
  for (const v1::CertificateRecord& record : ledger::certificates_in_use(check.rules(), issue.number())) {
    if (record.has_contest() || record.exporter() != check.party) continue;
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
    check.warnings.push_back({is_same ? kRecordedExport : "recorded_number", {{"id", id}}, parts.text(), parts});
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

void warn_of_second_issue(const EventCheck& check) {
  const auto record = check.certificate();
  if (!record || record->printed_number().empty()) return;
  for (const v1::CertificateRecord& issued : ledger::certificates_in_use(check.rules(), record->printed_number())) {
    if (!issued.printed_number().empty()) continue;
    const ConnectionRemedy remedy = remedy_for_second_issue(check.rules(), issued);
    check.warn("issued_again",
               concat({"You have also issued {id} on the ledger. If both are the same shipment, attesting does not "
                       "remove the duplicate. ",
                       remedy.text}),
               {{"id", issued.number()}, {"remedy", remedy.name}});
  }
}

}  // namespace

void add_connection_warnings(const EventCheck& check, DeclaredLots& lots) {
  const bool receives = check.event.has_certificate_arrive() || check.event.has_receipt_acknowledge() ||
                        check.event.has_receipt_confirm() || check.event.has_receipt_supplement();
  if (!receives && !check.event.has_certificate_issue() && !check.event.other().Is<v1::CertificateAttest>()) return;
  if (!check.rules().has(RulesFeature::kUnconnectedParticipants)) return;
  if (check.event.has_certificate_issue()) warn_of_opening_lot(check, check.event.certificate_issue(), lots);
  if (receives)
    warn_of_opening_stock(check, lots);
  else if (check.event.has_certificate_issue())
    warn_of_recorded_number(check, check.event.certificate_issue());
  else
    warn_of_second_issue(check);
}

}  // namespace kimberlite::prepare
