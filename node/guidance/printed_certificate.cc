#include "node/guidance/printed_certificate.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "node/guidance/certificate_ids.h"
#include "node/guidance/import_receipt.h"
#include "node/guidance/published_contacts.h"
#include "node/guidance/rules_view.h"
#include "node/guidance/weight_history.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/incident.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/rules.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/schema.h"

namespace kimberlite::guidance {
namespace {

const v1::StateOption& meaning_of(v1::CertificateState state) {
  return v1::CertificateState_descriptor()->FindValueByNumber(state)->options().GetExtension(v1::means);
}

bool is_among(const google::protobuf::RepeatedField<int>& states, v1::CertificateState state) {
  return std::ranges::find(states, static_cast<int>(state)) != states.end();
}

/// Returns true if the schema allows the named event on a certificate in `state`.
bool may_follow(std::string_view event, v1::CertificateState state) {
  return is_among(event_kind_named(event)->option->from(), state);
}

/// Returns the history entry that moved the certificate into its current state, or null. Some events can also occur
/// without changing that state. Such an entry is chosen only if it recorded the current receipt, or if no other entry
/// leads to the state.
const v1::HistoryLine* step_into_state(const v1::CertificateRecord& certificate) {
  const v1::HistoryLine* within = nullptr;
  for (const v1::HistoryLine& line : std::views::reverse(certificate.history())) {
    const EventKind* kind = event_kind_named(line.event());
    if (kind == nullptr || !is_among(kind->option->to(), certificate.state())) continue;
    const bool is_receipt = certificate.received_ms() != 0 && line.at_ms() == certificate.received_ms();
    if (is_receipt || !may_follow(line.event(), certificate.state())) return &line;
    if (within == nullptr) within = &line;
  }
  return within;
}

CertificateAssessment make_assessment(v1::PaperVerdict verdict, const v1::HistoryLine* step = nullptr,
                                      std::string text = {}) {
  CertificateAssessment result{.verdict = verdict, .text = std::move(text), .party = {}, .signer = {}, .at = {}};
  if (result.text.empty()) result.text = verdict_texts(verdict).text();
  if (step == nullptr) return result;
  result.party = step->by();
  result.signer = step->holder().empty() ? step->by() : step->holder();
  result.at = TimeMs{step->at_ms()};
  // `cert.record` reports the exporter's issue, but the arrival or hold that it leads to is the importer's own act.
  if (!step->on_behalf_of().empty() && step->event() != "cert.record") {
    result.recorded_by = std::exchange(result.signer, step->on_behalf_of());
    result.party = step->on_behalf_of();
  }
  return result;
}

void keep_worse(CertificateAssessment& worst, CertificateAssessment other) {
  if (other.verdict <= worst.verdict) return;
  other.receipt = std::move(worst.receipt);
  worst = std::move(other);
}

/// Returns the verdict that reports of a duplicate cause, which is VALID if none is open.
v1::PaperVerdict verdict_on_duplicates(const StateReader& state, const v1::CertificateRecord& certificate) {
  if (certificate.second_papers() == 0) return v1::PAPER_VERDICT_VALID;
  const auto incident = ledger::Transaction(state).find<v1::IncidentRecord>(certificate.number());
  if (!incident || incident->closed_ms() != 0) return v1::PAPER_VERDICT_VALID;
  const bool is_warning =
      has_feature(ledger::newest_rules(state).number(), RulesFeature::kAnsweredDuplicateIsWarning) &&
      !ledger::has_unanswered_report(*incident, certificate.exporter());
  return is_warning ? v1::PAPER_VERDICT_DUPLICATE_ANSWERED : v1::PAPER_VERDICT_SECOND_PAPER;
}

/// Assesses a number that no certificate on the ledger has. It may still be genuine if its exporter issues, or recently
/// issued, certificates only on paper.
CertificateAssessment assess_unknown_number(const StateReader& state, TimeMs now, std::string_view number) {
  RulesView rules(state, now);
  const ledger::Context& context = rules.context();
  if (!context.has(RulesFeature::kUnconnectedParticipants)) return make_assessment(v1::PAPER_VERDICT_NOT_ISSUED);
  const std::string code = ledger::prefix_holder(context, number);
  const auto exporter = context.transaction.find<v1::ParticipantRecord>(code);
  if (!exporter || !ledger::has_recordable_certificates(context, *exporter))
    return make_assessment(v1::PAPER_VERDICT_NOT_ISSUED);
  const bool may_trade = ledger::is_member(context, code) && !ledger::trade_bar(context, code);
  CertificateAssessment result =
      make_assessment(may_trade ? v1::PAPER_VERDICT_NOT_CONNECTED : v1::PAPER_VERDICT_NOT_CLEARED);
  result.party = code;
  result.signer = code;
  return result;
}

/// Returns the verdict without contacts. `found` is the result of find_checked_certificate().
CertificateAssessment assess_found(const StateReader& state, TimeMs block_time, const PrintedCertificate& printed,
                                   const std::optional<v1::CertificateRecord>& found) {
  const TimeMs now = ledger::ledger_time(state, block_time);
  CertificateAssessment inconclusive = make_assessment(v1::PAPER_VERDICT_CANNOT_TELL);
  inconclusive.at = now;
  if (!found) return printed.is_state_current ? assess_unknown_number(state, now, printed.number) : inconclusive;

  const v1::CertificateRecord& certificate = *found;
  CertificateAssessment worst = assess_record(certificate, now);
  if (!printed.is_state_current) keep_worse(worst, std::move(inconclusive));
  if (may_follow("cert.ship", certificate.state()) && !ledger::check_may_trade(state, block_time, certificate))
    keep_worse(worst, make_assessment(v1::PAPER_VERDICT_NOT_CLEARED));
  const v1::PaperVerdict duplicates = verdict_on_duplicates(state, certificate);
  if (duplicates == v1::PAPER_VERDICT_SECOND_PAPER) keep_worse(worst, make_assessment(duplicates));
  if (printed.stated_centicarats)
    keep_worse(worst, assess_weight(certificate, *printed.stated_centicarats, printed.earlier_centicarats));
  if (duplicates == v1::PAPER_VERDICT_DUPLICATE_ANSWERED && worst.verdict == v1::PAPER_VERDICT_VALID)
    return make_assessment(duplicates);
  return worst;
}

}  // namespace

const v1::VerdictOption& verdict_texts(v1::PaperVerdict verdict) {
  return v1::PaperVerdict_descriptor()->FindValueByNumber(verdict)->options().GetExtension(v1::says);
}

// Printed copies with an earlier weight stay in circulation after a correction, and are not forgeries.
CertificateAssessment assess_weight(const v1::CertificateRecord& certificate, std::int64_t stated_centicarats,
                                    const std::vector<std::int64_t>& earlier_centicarats) {
  if (stated_centicarats == certificate.weight_centicarats()) return make_assessment(v1::PAPER_VERDICT_VALID);
  if (std::ranges::find(earlier_centicarats, stated_centicarats) != earlier_centicarats.end())
    for (const v1::HistoryLine& line : std::views::reverse(certificate.history()))
      if (is_correction(line)) return make_assessment(v1::PAPER_VERDICT_CORRECTED, &line);
  return make_assessment(v1::PAPER_VERDICT_ALTERED);
}

CertificateAssessment assessment_with(v1::PaperVerdict verdict) {
  return make_assessment(verdict);
}

CertificateAssessment assess_record(const v1::CertificateRecord& certificate, TimeMs now) {
  const v1::StateOption& meaning = meaning_of(certificate.state());
  CertificateAssessment worst = make_assessment(meaning.verdict(), step_into_state(certificate), meaning.text());
  if (ledger::is_confirmed(certificate)) worst.receipt = describe_receipt(certificate);
  // Only unshipped certificates expire. Goods that were shipped in time may arrive after the expiry date.
  if (may_follow("cert.expire", certificate.state()) && day_of(now) > certificate.expiry_day()) {
    CertificateAssessment expired = make_assessment(v1::PAPER_VERDICT_EXPIRED);
    expired.at = TimeMs{certificate.expiry_day() * kDayMs};
    keep_worse(worst, std::move(expired));
  }
  if (certificate.presented_twice() && ledger::is_in_use(certificate))
    keep_worse(worst, make_assessment(v1::PAPER_VERDICT_PRESENTED_TWICE));
  if (certificate.has_contest()) {
    CertificateAssessment contested = make_assessment(v1::PAPER_VERDICT_CONTESTED);
    contested.party = certificate.exporter();
    contested.signer = certificate.exporter();
    contested.at = TimeMs{certificate.contest().at_ms()};
    keep_worse(worst, std::move(contested));
  }
  return worst;
}

std::optional<v1::CertificateRecord> find_checked_certificate(const StateReader& state, std::string_view number,
                                                              std::optional<std::int64_t> stated_centicarats) {
  const ledger::Transaction records(state);
  if (is_recorded_id(number))
    if (auto record = records.find<v1::CertificateRecord>(number)) return record;
  const auto rank = [&](const v1::CertificateRecord& certificate) {
    return std::pair(certificate.weight_centicarats() == stated_centicarats, !certificate.has_contest());
  };
  std::optional<v1::CertificateRecord> found;
  for (const std::string& id : resolve_number(state, printed_number_of(number), "")) {
    auto certificate = records.find<v1::CertificateRecord>(id);
    if (!certificate) continue;
    // A contest outlasts the voiding of the record, so that the importer cannot hide it.
    if (is_recorded_id(id) && !ledger::is_in_use(*certificate) && !certificate->has_contest()) continue;
    if (!found || rank(*certificate) > rank(*found)) found = std::move(certificate);
  }
  return found;
}

CertificateAssessment assess_printed_certificate(const StateReader& state, TimeMs block_time,
                                                 const PrintedCertificate& printed) {
  const auto found = find_checked_certificate(state, printed.number, printed.stated_centicarats);
  CertificateAssessment result = assess_found(state, block_time, printed, found);
  RulesView rules(state, ledger::ledger_time(state, block_time));
  const ledger::Context& context = rules.context();
  result.issuer_contact = found ? find_contact(context, found->exporter(), found->issuing_body())
                                : find_contact(context, ledger::prefix_holder(context, printed.number), "");
  if (verdict_texts(result.verdict).order().contains("{who}"))
    result.contact_to_call = find_contact(context, result.party, result.signer);
  return result;
}

std::string fill_placeholders(std::string_view text, const CertificateAssessment& assessment) {
  std::string sentence(text);
  const auto fill = [&sentence](std::string_view place, const std::string& value) {
    if (const std::size_t at = sentence.find(place); at != std::string::npos) sentence.replace(at, place.size(), value);
  };
  fill("{who}", assessment.signer);
  fill("{day}", assessment.at.value == 0 ? "" : format_date(day_of(assessment.at)));
  return sentence;
}

}  // namespace kimberlite::guidance
