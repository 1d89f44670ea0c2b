#include "node/office/printing/originals.h"

#include <algorithm>
#include <boost/json.hpp>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/phase.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "node/facts/verdicts/revisions.h"
#include "node/ledger/rules.h"
#include "node/office/activity/activity.h"
#include "node/office/parties/certificate_names.h"

namespace kimberlite::office {
namespace {

Result<v1::CertificateRecord> find_export_to_print(const Session& session, const std::string& number) {
  const auto found = find_certificate(session, number);
  if (found && found->exporter() == session.participant && is_own_certificate(session, number)) return *found;
  return fail(Reason::UNKNOWN_CERTIFICATE, "number", "none of your exports has this number", "Check the number.");
}

bool may_travel_on_original(const Session& session, const v1::CertificateRecord& certificate) {
  // Goods that wait at their destination may still need the original of an amendment.
  if (certificate.state() != v1::CERTIFICATE_STATE_ISSUED && !facts::is_in_phase(certificate, {facts::kUnderWay}))
    return false;
  const TimeMs now = ledger::ledger_time(session.ledger, session.now);
  return facts::assess_certificate(session.ledger, now, certificate).concerns.find("expired") == nullptr;
}

Result<void> check_original(const Session& session, const v1::CertificateRecord& certificate,
                            const PrintStatus& status) {
  if (!certificate.printed_number().empty())
    return fail(Reason::WRONG_STATE, "state", "this certificate was issued on paper", "Use that original.");
  if (!session.user.is_officer() || session.user.code != certificate.issuing_body())
    return fail(Reason::NOT_A_PARTICIPANT, "office",
                "only the issuing office, " + certificate.issuing_body() + ", can print the original", "Print a copy.");
  if (!may_travel_on_original(session, certificate))
    return fail(Reason::WRONG_STATE, "state", "no goods may travel on this certificate now", "Print a copy.");
  if (status.exporter.name.empty() || status.importer.name.empty())
    return fail(Reason::MISSING_FIELD, "companies", "an original must name the exporter and the consignee",
                "Enter both names first.");
  if (status.authority.name.empty())
    return fail(Reason::MISSING_FIELD, "authority", "an original must name the issuing authority",
                "Enter its name first.");
  return {};
}

Result<PrintStatus> status_of_original(Session& session, const v1::CertificateRecord& certificate,
                                       const std::string& request_id) {
  PrintStatus status;
  TRY(session.store.for_each_row(
      "SELECT print, at_ms, revision, request_id FROM original_prints WHERE number = ? ORDER BY print",
      {certificate.number()}, [&](const tables::Statement& row) {
        const bool is_current = row.number(2) == std::int64_t{facts::printed_revision(certificate)};
        status.count = row.number(0);
        status.printed_at.push_back(TimeMs{row.number(1)});
        status.is_retry = is_current && row.text(3) == request_id;
        status.needs_reason = is_current && !status.is_retry;
      }));
  TRY_ASSIGN(status.authority, letterhead_of(session, certificate.issuing_body()));
  TRY_ASSIGN(status.exporter, own_company_on(session, certificate));
  TRY_ASSIGN(status.importer, foreign_party_on(session, certificate));
  if (const auto allowed = check_original(session, certificate, status); !allowed) status.obstacle = allowed.error();
  return status;
}

}  // namespace

Result<PrintStatus> print_status(Session& session, const std::string& number, const std::string& request_id) {
  TRY_ASSIGN(const auto certificate, find_export_to_print(session, number));
  return status_of_original(session, certificate, request_id);
}

Result<PrintStatus> record_print(Session& session, const PrintRequest& request) {
  TRY_ASSIGN(const auto certificate, find_export_to_print(session, request.number));
  TRY_ASSIGN(PrintStatus status, status_of_original(session, certificate, request.request_id));
  if (status.obstacle) return std::unexpected(*status.obstacle);
  if (!session.is_ledger_current)
    return fail(Reason::UNAVAILABLE, "node",
                "this node may be behind the network, so it cannot tell whether the certificate is still valid",
                "Try again when the node is ready.");
  if (request.revision != std::int64_t{facts::printed_revision(certificate)})
    return fail(Reason::WRONG_STATE, "revision", "only the current revision can be printed", "Reload the page.");
  if (status.is_retry) return status;
  if (status.needs_reason && request.reason.empty())
    return fail(Reason::MISSING_FIELD, "reason", "the original of " + request.number + " has already been printed",
                "To print it again, reload the page and enter a reason.");
  if (status.count >= kOriginalsPerCertificateMax)
    return fail(Reason::RECORD_FULL, "number",
                "a certificate can have at most " + std::to_string(kOriginalsPerCertificateMax) + " originals",
                "Use the latest one, or print a copy.");
  ++status.count;
  TRY(session.store.execute("INSERT INTO original_prints VALUES (?, ?, ?, ?, ?)",
                            {request.number, status.count, request.revision, session.now.value, request.request_id}));
  Activity activity{.action = "print.original",
                    .subject = request.number,
                    .trader = certificate.exporter_trader(),
                    .after = {{"print", status.count}, {"printed_revision", request.revision}},
                    .reason = request.reason};
  if (status.needs_reason) activity.action = "print.again";
  TRY(log_activity(session, activity));
  return status;
}

}  // namespace kimberlite::office
