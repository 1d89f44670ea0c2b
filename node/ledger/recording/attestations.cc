// Event handlers by which an exporter that has connected attests or contests the certificates that importers recorded
// in its name.
#include <algorithm>
#include <string>

#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"
#include "node/ledger/recording/events.h"
#include "proto/base/decimal.h"

namespace kimberlite::ledger {
namespace {

/// How often an exporter can contest one record. The limit leaves space in its history for the importer.
constexpr int kContestsMax = 3;

Result<v1::CertificateRecord> load_recorded_export(const Context& context, const std::string& id) {
  TRY_ASSIGN(v1::CertificateRecord record, load_as_exporter(context, id));
  TRY(require_recorded(record));
  return record;
}

}  // namespace

Result<void> apply(Context& context, const v1::CertificateAttest& event) {
  TRY_ASSIGN(v1::CertificateRecord record, load_recorded_export(context, event.number()));
  if (record.vouched_by() == v1::VOUCHER_EXPORTER)
    return fail(Reason::EXISTS_ALREADY, "number", "you have already attested this certificate", "No action is needed.");
  if (event.revision() != record.revision())
    return fail(Reason::WRONG_STATE, "revision",
                concat({"the record has the revision ", std::to_string(record.revision()), ", not ",
                        std::to_string(event.revision())}),
                "Check the record again, and attest that revision.");
  if (event.weight_centicarats() != record.weight_centicarats())
    return fail(Reason::BAD_AMOUNT, "weight_centicarats",
                concat({"the importer recorded ", format_hundredths(record.weight_centicarats()), " ct, not ",
                        format_hundredths(event.weight_centicarats()), " ct"}),
                "Check the weight. If the record is wrong, contest it (event cert.contest).");
  record.set_vouched_by(v1::VOUCHER_EXPORTER);
  record.clear_contest();
  record.clear_unattested_centicarats();
  store_certificate(context, record);
  update_duplicate_flags(context, record.printed_number());
  return {};
}

Result<void> apply(Context& context, const v1::CertificateContest& event) {
  TRY_ASSIGN(v1::CertificateRecord record, load_recorded_export(context, event.number()));
  if (record.has_contest())
    return fail(Reason::EXISTS_ALREADY, "number", "you already contest this certificate", "No action is needed.");
  if (std::ranges::count(record.history(), context.event_name, &v1::HistoryLine::event) >= kContestsMax)
    return fail(
        Reason::RECORD_FULL, "number",
        concat({"you have contested this certificate ", std::to_string(kContestsMax), " times, which is the maximum"}),
        "Attach a note instead (event cert.note).");
  record.set_vouched_by(v1::VOUCHER_IMPORTER_ONLY);
  record.mutable_contest()->set_cause(event.cause());
  record.mutable_contest()->set_at_ms(context.now.value);
  store_certificate(context, record, event.cause());
  update_duplicate_flags(context, record.printed_number());
  return {};
}

Result<void> apply(Context& context, const v1::CertificateAnswerContest& event) {
  TRY_ASSIGN(v1::CertificateRecord record, load_as_importer(context, event.number()));
  if (!record.has_contest() || record.contest().responded_ms() != 0)
    return fail(Reason::WRONG_STATE, "number", "no contest of this certificate awaits a response", "Check the number.");
  record.mutable_contest()->set_response(event.text());
  record.mutable_contest()->set_responded_ms(context.now.value);
  store_certificate(context, record, event.text());
  return {};
}

}  // namespace kimberlite::ledger
