// The warnings of warnings.h that depend on the signer: unknown origins, recorded certificates and unproven
// totals.
#include <absl/strings/str_join.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/reports.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/source_origins.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/ledger/stock/balances.h"
#include "node/ledger/values/totals.h"
#include "node/prepare/warnings/amendment_draft.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/messages/forms.h"

namespace kimberlite::prepare {
namespace {

using ledger::concat;

/// Governments issue certificates for two or three months, so more than six suggests a mistyped date.
constexpr std::int32_t kUsualValidityDaysMax = 184;

void warn_of_long_validity(const EventCheck& check, const v1::CertificateRecord& record) {
  const std::int64_t days = std::int64_t{record.expiry_day()} - record.issue_day();
  if (record.printed_number().empty() ||
      days <= std::max(kUsualValidityDaysMax, check.rules().network.parameters().validity_days()))
    return;
  check.warn("long_validity",
             "The certificate is valid for {days} days, which is unusually long. Compare both dates with the printed "
             "certificate, and keep them if they match.",
             {{"days", days}});
}

void warn_of_unknown_origin(const EventCheck& check, const v1::CertificateRecord& certificate) {
  if (!certificate.unknown_origin()) return;
  check.warn("unknown_origin",
             "The goods include diamonds of unknown origin. Every re-export of them is marked so, and some importers "
             "ban such goods.");
}

void warn_of_duplicates(const EventCheck& check, const std::vector<v1::CertificateRecord>& others) {
  if (others.empty()) return;
  const std::string ids =
      absl::StrJoin(others, ", ", [](std::string* text, const auto& other) { *text += other.number(); });
  check.warn("presented",
             "This number has already been presented ({ids}). Check the number: all certificates that have it will be "
             "flagged.",
             {{"ids", ids}});
}

void warn_of_hold(const EventCheck& check, const v1::CertificateRecord& record) {
  const std::string cause = ledger::cause_of_hold(check.rules(), record);
  if (cause.empty()) return;
  check.warn("held", "The goods will be put on hold, because {cause}.", {{"cause", cause}});
}

/// `accepted` are the origins that need no warning even if no source has them.
void warn_of_further_origins(const EventCheck& check, const v1::CertificateRecord& certificate,
                             ledger::OriginSet accepted) {
  // The oldest lots seldom have all the origins that the trader declared.
  if (certificate.allocated()) return;
  const auto inherited = facts::origins_of_sources(check.state, certificate.sources());
  if (!inherited) return;
  accepted.add(*inherited);
  accepted.known.insert(certificate.mined_origin());
  const ledger::OriginSet further = ledger::listed_origins(certificate).without(accepted);
  if (further.empty()) return;
  check.warn("further_origins",
             "You declare origins that none of the sources has: {origins}. Check the origins and the sources, because "
             "every later re-export keeps them.",
             {{"origins", further.to_string()}});
}

void warn_before_issue(const EventCheck& check, const v1::CertificateIssue& issue) {
  v1::CertificateRecord certificate;
  certificate.set_exporter(check.party);
  certificate.set_origin(issue.origin());
  if (check.rules().has(RulesFeature::kOriginSets) && issue.origin().empty())
    ledger::set_origins(
        certificate, facts::origins_of_sources(check.state, issue.sources()).value_or(ledger::listed_origins(issue)));
  if (check.rules().has(RulesFeature::kFurtherOrigins) && !ledger::listed_origins(issue).empty()) {
    ledger::set_origins(certificate, ledger::listed_origins(issue));
    *certificate.mutable_sources() = issue.sources();
    certificate.set_allocated(issue.allocated());
    certificate.set_mined_origin(issue.mined_origin());
    warn_of_further_origins(check, certificate, {});
  }
  warn_of_unknown_origin(check, certificate);
  // Only an exporter that connected later can find one of its numbers recorded.
  const auto exporter = check.records.find<v1::ParticipantRecord>(certificate.exporter());
  if (!exporter || exporter->connected_ms() == 0) return;
  auto others = ledger::certificates_in_use(check.rules(), issue.number());
  std::erase_if(others, [&](const v1::CertificateRecord& other) { return other.number() == issue.number(); });
  warn_of_duplicates(check, others);
}

/// Applies the event to a private copy of the state. A refused event causes no warning.
void warn_before_record(const EventCheck& check, v1::CertificateRecordPrinted event) {
  v1::KeyRecord office;
  office.set_party(check.party);
  office.set_kind(v1::KEY_KIND_BODY);
  office.set_holder(event.body());
  office.set_importing(true);
  facts::RulesView rules(check.state, check.now, office);
  ledger::Context& context = rules.context();
  context.event_name = event_name(check.event);
  // The handler would refuse a price that is not encrypted yet, and none of these warnings depends on it.
  if (ledger::has_confidential_values(context)) {
    rules.assume_plaintext_values();
    event.clear_encrypted_value();
    event.set_value_cents(event.hs_lines_size());
    for (v1::HsLine& line : *event.mutable_hs_lines()) line.set_value_cents(1);
  }
  const auto others = ledger::certificates_in_use(context, event.number());
  const auto record = ledger::record_printed(
      context, event, event.correction_cause().empty() ? ledger::Deadline::kEnforced : ledger::Deadline::kWaived);
  if (!record) return;
  warn_of_duplicates(check, others);
  warn_of_hold(check, *record);
  warn_of_unknown_origin(check, *record);
  warn_of_long_validity(check, *record);
}

void warn_of_removed_receipt(const EventCheck& check, const v1::CertificateRecord& record) {
  if (record.received_ms() == 0) return;
  check.warn("receipt_removed",
             "The amendment removes the receipt of {day}, so you must confirm it again. If that date is too old for a "
             "late entry, the new receipt needs a later one, and the goods can count in two quarters.",
             {{"day", format_date(record.receipt_day())}});
}

/// Warns only about what the correction changes, because the certificate's concerns report the rest.
void warn_before_correction(const EventCheck& check, const AmendmentDraft& draft) {
  const ledger::OriginSet earlier = ledger::origins_of(draft.before);
  if (!earlier.has_unknown) warn_of_unknown_origin(check, draft.after);
  if (draft.after.issue_day() != draft.before.issue_day() || draft.after.expiry_day() != draft.before.expiry_day())
    warn_of_long_validity(check, draft.after);
  const bool keeps_sources =
      std::ranges::equal(draft.before.sources(), draft.after.sources(), {}, &v1::Source::number, &v1::Source::number);
  warn_of_further_origins(check, draft.after, keeps_sources ? earlier : ledger::OriginSet());
  if (!is_participant_code(draft.after.importer())) return;
  const auto passes_bans = [](const ledger::Context& rules, const v1::CertificateRecord& goods) {
    return ledger::require_no_ban(rules, goods);
  };
  for (const auto rule : {&ledger::require_may_trade, +passes_bans}) {
    const Result<void> allowed = rule(check.rules(), draft.after);
    if (allowed || !rule(check.rules(), draft.before)) continue;
    std::string cause = allowed.error().message.sentences();
    cause.pop_back();  // Each translation of the warning adds its own full stop.
    check.warn("restricted", "After this correction, a restriction covers the goods: {cause}.", {{"cause", cause}});
  }
}

void warn_before_amendment(const EventCheck& check, const v1::CertificateAmendRecord& event) {
  const auto before = check.records.find<v1::CertificateRecord>(event.number());
  if (!before || !ledger::require_recorded(*before) || before->importer() != check.party) return;
  AmendmentDraft draft{*before, *before};
  ledger::copy_printed_fields(event, draft.after);
  // A receipt that re-exports or write-offs draw from stays, and its goods cannot be put on hold.
  if (ledger::used_centicarats(*before) != 0) return warn_before_correction(check, draft);
  warn_of_removed_receipt(check, *before);
  warn_of_hold(check, draft.after);
  warn_of_long_validity(check, draft.after);
}

/// Only a drafted report holds back a total that could reveal a price, and its dollars always equal a proven total.
void warn_before_report(const EventCheck& check, const v1::StatsTrade& report) {
  if (!ledger::has_confidential_values(check.rules())) return;
  const auto is_unproven = [&](v1::TradeFlow flow, std::int64_t cents) {
    if (cents == 0) return false;
    const auto proven = check.records.find<v1::ProvenTotalRecord>(ledger::total_id(check.party, flow, report.period()));
    return !proven || proven->value_cents() != cents;
  };
  const auto filed = check.records.find<v1::StatisticsRecord>(concat({check.party, "-", report.period()}));
  const auto differs = [&](v1::TradeFlow flow, std::int64_t cents, std::int64_t filed_cents) {
    if (cents == 0 || cents == filed_cents) return false;
    const auto total = check.records.find<v1::TotalRecord>(ledger::total_id(check.party, flow, report.period()));
    return filed_cents != 0 || (total && total->proven() && is_unproven(flow, cents));
  };
  if (differs(v1::TRADE_FLOW_EXPORT, report.exports().value_cents(), filed ? filed->exported_value_cents() : 0) ||
      differs(v1::TRADE_FLOW_IMPORT, report.imports().value_cents(), filed ? filed->imported_value_cents() : 0))
    check.warn("dollars_differ",
               "These US dollars differ from those already reported or proven for this quarter. All members and "
               "observers can subtract the two, which permanently reveals the price of a corrected shipment. To "
               "restate the report without dollars, run `kimberlite stats publish {period}`.",
               {{"period", report.period()}});
  if (is_unproven(v1::TRADE_FLOW_EXPORT, report.exports().value_cents()) ||
      is_unproven(v1::TRADE_FLOW_IMPORT, report.imports().value_cents()))
    check.warn("unproven",
               "All members and observers will permanently see these US dollars, which can reveal a single price if "
               "there are few certificates. `kimberlite stats publish` holds back such totals.");
}

}  // namespace

void add_trade_warnings(const EventCheck& check) {
  const facts::ResolvedEvent resolved = facts::resolve_numbers_in(check.state, check.event, check.party);
  for (const auto& [number, ids] : resolved.ambiguous)
    check.warn("ambiguous", facts::ambiguous_number_message(number, ids).text(),
               {{"number", number}, {"ids", absl::StrJoin(ids, ", ")}});

  if (v1::StatsTrade report; check.unpack(report)) warn_before_report(check, report);

  if (check.draft) warn_before_correction(check, *check.draft);
  if (check.event.has_certificate_issue()) warn_before_issue(check, check.event.certificate_issue());

  // The rules assume that the fields have their declared formats.
  const auto can_try = [&](auto& message) {
    return check.unpack(message) && check.rules().has(RulesFeature::kUnconnectedParticipants) && check_forms(message);
  };
  if (v1::CertificateRecordPrinted record; can_try(record)) warn_before_record(check, std::move(record));
  if (v1::CertificateAmendRecord amendment; can_try(amendment)) warn_before_amendment(check, amendment);
}

}  // namespace kimberlite::prepare
