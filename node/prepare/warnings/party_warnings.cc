// Decides which companies a certificate needs, for every client. The scheme requires a certificate to identify its
// exporter and its importer, although the ledger's rules do not.
//
// - "no_exporter" and "no_importer" mean that a company is not identified. A form should not continue without it.
// - "importer_not_enrolled" means that the importer cannot use the ledger for this shipment, which is allowed.
#include <optional>
#include <string>

#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/parameters.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/participants.h"
#include "node/prepare/warnings/event_check.h"

namespace kimberlite::prepare {
namespace {

using ledger::concat;

/// What an event says about the two companies of its certificate.
struct Companies {
  bool identifies_exporter{};
  bool identifies_importer{};
  std::string importer;  ///< The importing participant. It is empty in a form that is still being filled in.
  std::string importer_trader;
};

template <typename Certificate>
Companies companies_of_export(const Certificate& certificate, const SigningParty& signer) {
  return {.identifies_exporter = !certificate.exporter_trader().empty(),
          .identifies_importer = !certificate.importer_trader().empty() || signer.keeps_consignee_name,
          .importer = certificate.importer(),
          .importer_trader = certificate.importer_trader()};
}

/// The printed certificate, which the recording office keeps, identifies both companies.
template <typename Record>
Companies companies_of_record(const Record& record, const SigningParty& signer) {
  return {true, true, signer.party, record.importer_trader()};
}

std::optional<Companies> companies_in(const EventCheck& check) {
  const v1::Event& event = check.event;
  const SigningParty& signer = check.signer;
  if (event.has_certificate_issue()) return companies_of_export(event.certificate_issue(), signer);
  if (event.has_certificate_replace())
    if (const auto lost = check.records.find<v1::CertificateRecord>(event.certificate_replace().replaces()))
      return companies_of_export(*lost, signer);
  if (v1::CertificateRecordPrinted record; check.unpack(record)) return companies_of_record(record, signer);
  if (v1::CertificateAmendRecord amended; check.unpack(amended)) return companies_of_record(amended, signer);
  const auto& draft = check.draft;
  if (!draft || (!draft->changes_consignee() && draft->after.exporter_trader() == draft->before.exporter_trader()))
    return std::nullopt;
  return draft->before.importer() == signer.party ? companies_of_record(draft->after, signer)
                                                  : companies_of_export(draft->after, signer);
}

void warn_of_unenrolled_importer(const EventCheck& check, const std::string& importer) {
  // Nobody in a participant that is not connected can enrol, and its receipt comes back on paper.
  if (importer.empty() || ledger::is_unconnected(check.rules(), importer)) return;
  const bool needs_reason =
      facts::receipt_policy_in_force(check.state, importer, check.now) == v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY;
  check.warn("importer_not_enrolled",
             concat({"The certificate names no enrolled importing trader, so the importer cannot see, acknowledge or "
                     "dispute the shipment. An office of {importer} must confirm the receipt",
                     needs_reason ? ", and give a reason for doing so without an acknowledgement." : "."}),
             {{"importer", importer}, {"needs_reason", needs_reason}});
}

}  // namespace

void add_party_warnings(const EventCheck& check) {
  const std::optional<Companies> companies = companies_in(check);
  if (!companies) return;
  if (!companies->identifies_exporter)
    check.warn("no_exporter", "The certificate names no exporting trader, but the scheme requires it to identify one.");
  if (!companies->identifies_importer)
    check.warn("no_importer",
               "The certificate does not identify the importing company, but the scheme requires that. Enter the "
               "company's name in the web console before you print the certificate.");
  if (companies->importer_trader.empty()) warn_of_unenrolled_importer(check, companies->importer);
}

}  // namespace kimberlite::prepare
