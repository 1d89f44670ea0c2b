#include "node/prepare/warnings/trade_warnings.h"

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
#include "node/prepare/encryption.h"
#include "node/prepare/warnings/amendment_draft.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/messages/forms.h"

namespace kimberlite::prepare {
namespace {

using ledger::concat;

/// Governments issue certificates for two or three months, so more than six suggests a mistyped date.
constexpr std::int32_t kUsualValidityDaysMax = 184;

void warn_of_long_validity(const ledger::Context& context, const v1::CertificateRecord& record,
                           std::vector<EventWarning>& warnings) {
  const std::int64_t days = std::int64_t{record.expiry_day()} - record.issue_day();
  if (record.printed_number().empty() ||
      days <= std::max(kUsualValidityDaysMax, context.network.parameters().validity_days()))
    return;
  warnings.push_back({"long_validity",
                      {{"days", days}},
                      concat({"The certificate is valid for ", std::to_string(days),
                              " days, which is unusually long. Compare both dates with the printed certificate, and "
                              "keep them if they match."})});
}

void warn_of_unknown_origin(const v1::CertificateRecord& certificate, std::vector<EventWarning>& warnings) {
  if (!certificate.unknown_origin()) return;
  warnings.push_back({"unknown_origin",
                      {},
                      "The goods include diamonds of unknown origin. Every re-export of them is marked so, and some "
                      "importers ban such goods."});
}

void warn_of_duplicates(const std::vector<v1::CertificateRecord>& others, std::vector<EventWarning>& warnings) {
  if (others.empty()) return;
  const std::string ids =
      absl::StrJoin(others, ", ", [](std::string* text, const auto& other) { *text += other.number(); });
  warnings.push_back({"presented",
                      {{"ids", ids}},
                      concat({"This number has already been presented (", ids,
                              "). Check the number: all certificates that have it will be flagged."})});
}

void warn_of_hold(const ledger::Context& context, const v1::CertificateRecord& record,
                  std::vector<EventWarning>& warnings) {
  const std::string cause = ledger::cause_of_hold(context, record);
  if (cause.empty()) return;
  warnings.push_back({"held", {{"cause", cause}}, concat({"The goods will be put on hold, because ", cause, "."})});
}

/// `accepted` are the origins that need no warning even if no source has them.
void warn_of_further_origins(const StateReader& state, const v1::CertificateRecord& certificate,
                             ledger::OriginSet accepted, std::vector<EventWarning>& warnings) {
  // The oldest lots seldom have all the origins that the trader declared.
  if (certificate.allocated()) return;
  v1::CertificateIssue issue;
  *issue.mutable_sources() = certificate.sources();
  const auto inherited = facts::origins_of_sources(state, issue);
  if (!inherited) return;
  accepted.add(*inherited);
  const ledger::OriginSet further = ledger::listed_origins(certificate).without(accepted);
  if (further.empty()) return;
  warnings.push_back({"further_origins",
                      {{"origins", further.to_string()}},
                      concat({"You declare origins that none of the sources has: ", further.to_string(),
                              ". Check the origins and the sources, because every later re-export keeps them."})});
}

void warn_before_issue(const StateReader& state, const ledger::Context& context, const v1::CertificateIssue& issue,
                       std::vector<EventWarning>& warnings) {
  v1::CertificateRecord certificate;
  certificate.set_exporter(context.signer.party());
  certificate.set_origin(issue.origin());
  if (context.has(RulesFeature::kOriginSets) && issue.origin().empty())
    ledger::set_origins(certificate, facts::origins_of_sources(state, issue).value_or(ledger::listed_origins(issue)));
  if (context.has(RulesFeature::kFurtherOrigins) && !ledger::listed_origins(issue).empty()) {
    ledger::set_origins(certificate, ledger::listed_origins(issue));
    *certificate.mutable_sources() = issue.sources();
    certificate.set_allocated(issue.allocated());
    warn_of_further_origins(state, certificate, {}, warnings);
  }
  warn_of_unknown_origin(certificate, warnings);
  // Only an exporter that connected later can find one of its numbers recorded.
  const auto exporter = context.transaction.find<v1::ParticipantRecord>(certificate.exporter());
  if (!exporter || exporter->connected_ms() == 0) return;
  auto others = ledger::certificates_in_use(context, issue.number());
  std::erase_if(others, [&](const v1::CertificateRecord& other) { return other.number() == issue.number(); });
  warn_of_duplicates(others, warnings);
}

/// Applies the event to the context's private copy of the state. A refused event causes no warning.
void warn_before_record(ledger::Context& context, const v1::CertificateRecordPrinted& event,
                        std::vector<EventWarning>& warnings) {
  const auto others = ledger::certificates_in_use(context, event.number());
  const auto record = ledger::record_printed(
      context, event, event.correction_cause().empty() ? ledger::Deadline::kEnforced : ledger::Deadline::kWaived);
  if (!record) return;
  warn_of_duplicates(others, warnings);
  warn_of_hold(context, *record, warnings);
  warn_of_unknown_origin(*record, warnings);
  warn_of_long_validity(context, *record, warnings);
}

void warn_of_removed_receipt(const v1::CertificateRecord& record, std::vector<EventWarning>& warnings) {
  if (record.received_ms() == 0) return;
  const std::string day = format_date(record.receipt_day());
  warnings.push_back({"receipt_removed",
                      {{"day", day}},
                      concat({"The amendment removes the receipt of ", day,
                              ", so you must confirm it again. If that date is too old for a late entry, the new "
                              "receipt needs a later one, and the goods can count in two quarters."})});
}

/// Warns only about what the correction changes, because the certificate's concerns report the rest.
void warn_before_correction(const StateReader& state, const ledger::Context& context, const AmendmentDraft& draft,
                            std::vector<EventWarning>& warnings) {
  const ledger::OriginSet earlier = ledger::origins_of(draft.before);
  if (!earlier.has_unknown) warn_of_unknown_origin(draft.after, warnings);
  if (draft.after.issue_day() != draft.before.issue_day() || draft.after.expiry_day() != draft.before.expiry_day())
    warn_of_long_validity(context, draft.after, warnings);
  const bool keeps_sources =
      std::ranges::equal(draft.before.sources(), draft.after.sources(), {}, &v1::Source::number, &v1::Source::number);
  warn_of_further_origins(state, draft.after, keeps_sources ? earlier : ledger::OriginSet(), warnings);
  if (!is_participant_code(draft.after.importer())) return;
  const auto passes_bans = [](const ledger::Context& rules, const v1::CertificateRecord& goods) {
    return ledger::require_no_ban(rules, goods);
  };
  for (const auto check : {&ledger::require_may_trade, +passes_bans}) {
    const Result<void> allowed = check(context, draft.after);
    if (allowed || !check(context, draft.before)) continue;
    std::string cause = allowed.error().message.sentences();
    cause.pop_back();  // Each translation of the warning adds its own full stop.
    warnings.push_back({"restricted",
                        {{"cause", cause}},
                        concat({"After this correction, a restriction covers the goods: ", cause, "."})});
  }
}

void warn_before_amendment(const StateReader& state, const ledger::Context& context,
                           const v1::CertificateAmendRecord& event, std::vector<EventWarning>& warnings) {
  const auto before = context.transaction.find<v1::CertificateRecord>(event.number());
  if (!before || !ledger::require_recorded(*before) || before->importer() != context.signer.party()) return;
  AmendmentDraft draft{*before, *before};
  ledger::copy_printed_fields(event, draft.after);
  // A receipt that re-exports or write-offs draw from stays, and its goods cannot be put on hold.
  if (ledger::used_centicarats(*before) != 0) return warn_before_correction(state, context, draft, warnings);
  warn_of_removed_receipt(*before, warnings);
  warn_of_hold(context, draft.after, warnings);
  warn_of_long_validity(context, draft.after, warnings);
}

/// Only a drafted report holds back a total that could reveal a price, and its dollars always equal a proven total.
void warn_before_report(const StateReader& state, const v1::StatsTrade& report, const std::string& party,
                        std::vector<EventWarning>& warnings) {
  if (!has_confidential_values(state)) return;
  const auto is_unproven = [&](v1::TradeFlow flow, std::int64_t cents) {
    if (cents == 0) return false;
    const auto proven =
        ledger::Transaction(state).find<v1::ProvenTotalRecord>(ledger::total_id(party, flow, report.period()));
    return !proven || proven->value_cents() != cents;
  };
  const auto filed = ledger::Transaction(state).find<v1::StatisticsRecord>(concat({party, "-", report.period()}));
  const auto differs = [&](v1::TradeFlow flow, std::int64_t cents, std::int64_t filed_cents) {
    if (cents == 0 || cents == filed_cents) return false;
    const auto total = ledger::Transaction(state).find<v1::TotalRecord>(ledger::total_id(party, flow, report.period()));
    return filed_cents != 0 || (total && total->proven() && is_unproven(flow, cents));
  };
  if (differs(v1::TRADE_FLOW_EXPORT, report.exports().value_cents(), filed ? filed->exported_value_cents() : 0) ||
      differs(v1::TRADE_FLOW_IMPORT, report.imports().value_cents(), filed ? filed->imported_value_cents() : 0))
    warnings.push_back(
        {"dollars_differ",
         {{"period", report.period()}},
         concat({"These US dollars differ from those already reported or proven for this quarter. All members and "
                 "observers can subtract the two, which permanently reveals the price of a corrected shipment. "
                 "To restate the report without dollars, run `kimberlite stats publish ",
                 report.period(), "`."})});
  if (is_unproven(v1::TRADE_FLOW_EXPORT, report.exports().value_cents()) ||
      is_unproven(v1::TRADE_FLOW_IMPORT, report.imports().value_cents()))
    warnings.push_back({"unproven",
                        {},
                        "All members and observers will permanently see these US dollars, which can reveal a single "
                        "price if there are few certificates. `kimberlite stats publish` holds back such totals."});
}

/// Replaces the event's prices, which may be encrypted or unknown, with one cent for each goods line.
template <typename Event>
void set_placeholder_prices(Event& event) {
  event.clear_encrypted_value();
  event.set_value_cents(event.hs_lines_size());
  for (v1::HsLine& line : *event.mutable_hs_lines()) line.set_value_cents(1);
}

v1::KeyRecord importing_office(const std::string& party, const std::string& office) {
  v1::KeyRecord key;
  key.set_party(party);
  key.set_kind(v1::KEY_KIND_BODY);
  key.set_holder(office);
  key.set_importing(true);
  return key;
}

}  // namespace

void add_trade_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                        std::vector<EventWarning>& warnings) {
  const facts::ResolvedEvent resolved = facts::resolve_numbers_in(state, event, signer.party);
  for (const auto& [number, ids] : resolved.ambiguous)
    warnings.push_back({"ambiguous",
                        {{"number", number}, {"ids", absl::StrJoin(ids, ", ")}},
                        facts::ambiguous_number_message(number, ids).text()});

  if (v1::StatsTrade report; event.other().UnpackTo(&report)) warn_before_report(state, report, signer.party, warnings);

  if (const auto draft = amendment_draft(state, event))
    warn_before_correction(state, facts::RulesView(state, signer.ledger_time).context(), *draft, warnings);

  v1::CertificateRecordPrinted record;
  v1::CertificateAmendRecord amendment;
  const bool is_record = event.other().UnpackTo(&record);
  const bool is_amendment = event.other().UnpackTo(&amendment);
  if (!is_record && !is_amendment && !event.has_certificate_issue()) return;
  facts::RulesView rules(state, signer.ledger_time, importing_office(signer.party, record.body()));
  ledger::Context& context = rules.context();
  context.event_name = event_name(event);
  if (event.has_certificate_issue()) warn_before_issue(state, context, event.certificate_issue(), warnings);
  if (!context.has(RulesFeature::kUnconnectedParticipants)) return;
  // The handlers would refuse a price that is not encrypted yet, and none of these warnings depends on it.
  if (ledger::has_confidential_values(context)) {
    rules.assume_plaintext_values();
    set_placeholder_prices(record);
    set_placeholder_prices(amendment);
  }
  // The handlers assume that the fields have their declared formats.
  if (is_record && check_forms(record)) warn_before_record(context, record, warnings);
  if (is_amendment && check_forms(amendment)) warn_before_amendment(state, context, amendment, warnings);
}

}  // namespace kimberlite::prepare
