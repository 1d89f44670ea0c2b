#include "cli/signing/certificate_signer.h"

#include <algorithm>
#include <functional>

#include "cli/signing/certificate_records.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/facts/rules_view.h"
#include "node/guidance/actions.h"
#include "proto/base/formats.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {
namespace {

using CertificateRecords = std::vector<v1::CertificateRecord>;

/// Removes the records that do not match, unless that would remove all.
void prefer_records(CertificateRecords& records, const std::function<bool(const v1::CertificateRecord&)>& matches) {
  if (std::ranges::any_of(records, matches)) std::erase_if(records, std::not_fn(matches));
}

bool is_only_for_recorded(const EventKind& event) {
  return event.type->file() == v1::ReceiptRecordPrinted::descriptor()->file() &&
         event.type != v1::ReceiptRecordPrinted::descriptor();
}

/// Returns what to do instead of an event of a side that is not connected, or "" if the other side can sign it.
std::string_view advice_for_absent_side(const EventKind& event, bool is_recorded, bool has_corrections) {
  const v1::EventOption::Signer role = event.option->signed_by();
  if (event.name == "receipt.confirm" || role == v1::EventOption::TRADER)
    return "When its import confirmation comes back on paper, run `kimberlite receipt record`.";
  if (event.name == "correct.trader") return "The exporter changes the trader with `kimberlite correct certificate`.";
  if (role == v1::EventOption::IMPORTING_BODY || event.name == "tech.close") return "";
  if (!is_recorded)
    return "If the goods have arrived, enter the printed certificate with `kimberlite record`. To undo its last step, "
           "run `kimberlite correct undo`, which a motion must sign.";
  if (has_corrections && !is_only_for_recorded(event))
    return "To change the importer's record, run `kimberlite correct certificate` or `kimberlite correct cancel`.";
  return is_only_for_recorded(event)
             ? "It can attest or contest the record after it has connected."
             : "To change the importer's record, run `kimberlite cert amend-record` or `kimberlite cert void-record`.";
}

std::unexpected<Error> number_without_record(const StateReader& state, const std::string& number) {
  const std::string exporter = prefix_holder_now(state, number);
  if (is_recorded_id(number) || !is_listed_as_unconnected(state, exporter))
    return fail(Reason::UNKNOWN_CERTIFICATE, number, unknown_number_message(number));
  return fail(Reason::UNKNOWN_CERTIFICATE, number,
              exporter + " does not use this ledger, and no importer has recorded this certificate",
              "Check the number, or enter the printed certificate with `kimberlite record`.");
}

/// Returns the signer of `event` on `certificate`. `party` is the value of --as, or empty. Fails with NOT_CONNECTED,
/// and names the command to use instead, if the event belongs to a side that is not connected and the other side cannot
/// sign it.
Result<CertificateSigner> signer_on(const StateReader& state, const EventKind& event,
                                    const v1::CertificateRecord& certificate, const std::string& party = {}) {
  const guidance::UnconnectedSides sides{.exporter = is_listed_as_unconnected(state, certificate.exporter()),
                                         .importer = is_listed_as_unconnected(state, certificate.importer())};
  CertificateSigner signer{party.empty() ? guidance::signing_party(event, certificate, sides) : party,
                           certificate.number()};
  const v1::EventOption::Signer role = event.option->signed_by();
  if (role == v1::EventOption::ANY_BODY) {
    // Either side can sign. The default is the side that entered the certificate.
    if (party.empty() && is_recorded_id(signer.id)) signer.party = certificate.importer();
    return signer;
  }
  const bool is_exporters = role == v1::EventOption::EXPORTING_BODY;
  if (!(is_exporters ? sides.exporter : sides.importer)) return signer;
  signer.acts_for = is_exporters ? certificate.exporter() : certificate.importer();
  const std::string_view advice =
      advice_for_absent_side(event, is_recorded_id(signer.id), facts::is_in_force(state, RulesFeature::kCorrections));
  if (advice.empty()) return signer;
  return fail(Reason::NOT_CONNECTED, signer.id,
              signer.acts_for + " does not use this ledger, so it cannot sign this event", advice);
}

}  // namespace

Result<CertificateSigner> find_certificate_signer(const StateReader& state, const EventKind& event,
                                                  const SignerRequest& request) {
  CertificateRecords records = certificates_named(state, request.number);
  if (records.empty()) return number_without_record(state, request.number);
  const auto is_recorded = [](const v1::CertificateRecord& record) { return is_recorded_id(record.number()); };
  if (is_only_for_recorded(event)) prefer_records(records, is_recorded);
  const std::vector<std::string> parties = request.party.empty() ? request.held : std::vector{request.party};
  const auto is_ours = [&parties](const std::string& code) { return std::ranges::count(parties, code) > 0; };
  prefer_records(records, [&](const auto& record) {
    const auto signer = signer_on(state, event, record);
    return signer && is_ours(signer->party);
  });
  prefer_records(records, [&](const auto& record) { return is_ours(record.exporter()) || is_ours(record.importer()); });
  prefer_records(records, [](const auto& record) { return record.state() != v1::CERTIFICATE_STATE_VOIDED; });
  // An issued certificate has no other name than its number.
  prefer_records(records, std::not_fn(is_recorded));
  if (records.size() > 1) return std::unexpected(ambiguous_number(request.number, records));
  const v1::CertificateRecord& record = records.front();
  auto signer = signer_on(state, event, record, request.party);
  if (signer || parties.empty() || is_recorded(record) || is_ours(record.exporter())) return signer;
  // Only the exporter can follow the usual advice.
  return fail(signer.error().reason, record.number(),
              "this certificate is addressed to " + record.importer() + ", which does not use this ledger",
              "If the goods came to you, ask " + record.exporter() + " to correct the importer.");
}

Result<CertificateSigner> find_offline_signer(const StateReader& genesis, const EventKind& event,
                                              const SignerRequest& request) {
  v1::CertificateRecord certificate;
  certificate.set_number(request.number);
  certificate.set_exporter(prefix_holder_now(genesis, request.number));
  const bool is_id = is_recorded_id(request.number);
  const v1::EventOption::Signer role = event.option->signed_by();
  const bool is_exporter = request.party == certificate.exporter();
  if (!is_id && !is_exporter && is_listed_as_unconnected(genesis, certificate.exporter()))
    return std::unexpected(id_needed_offline(request.number, request.party));
  if (is_id) certificate.set_importer(request.number.substr(request.number.rfind('-') + 1, 2));
  // The exporter may have connected since the genesis document was written.
  if (is_id && role == v1::EventOption::EXPORTING_BODY && (is_exporter || event.name != "tech.close"))
    return CertificateSigner{request.party.empty() ? certificate.exporter() : request.party, request.number};
  if (!is_id && is_exporter)
    return CertificateSigner{request.party, request.number,
                             role == v1::EventOption::IMPORTING_BODY ? "the importer" : ""};
  TRY_ASSIGN(CertificateSigner signer, signer_on(genesis, event, certificate, request.party));
  if (signer.party.empty())
    return fail(Reason::BAD_REQUEST, "--as", "no node responded, so the signing party cannot be looked up",
                "Name it with --as.");
  return signer;
}

}  // namespace kimberlite::cli
