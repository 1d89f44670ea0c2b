#include "node/guidance/printed_certificate.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "node/ledger/certificate/incident.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/rules.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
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
  return result;
}

void keep_worse(CertificateAssessment& worst, CertificateAssessment other) {
  if (other.verdict > worst.verdict) worst = std::move(other);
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
      if (line.event() == "cert.correct") return make_assessment(v1::PAPER_VERDICT_CORRECTED, &line);
  return make_assessment(v1::PAPER_VERDICT_ALTERED);
}

CertificateAssessment assessment_with(v1::PaperVerdict verdict) {
  return make_assessment(verdict);
}

CertificateAssessment assess_record(const v1::CertificateRecord& certificate, TimeMs now) {
  const v1::StateOption& meaning = meaning_of(certificate.state());
  CertificateAssessment worst = make_assessment(meaning.verdict(), step_into_state(certificate), meaning.text());
  // Only unshipped certificates expire. Goods that were shipped in time may arrive after the expiry date.
  if (may_follow("cert.expire", certificate.state()) && day_of(now) > certificate.expiry_day()) {
    CertificateAssessment expired = make_assessment(v1::PAPER_VERDICT_EXPIRED);
    expired.at = TimeMs{certificate.expiry_day() * kDayMs};
    keep_worse(worst, std::move(expired));
  }
  return worst;
}

CertificateAssessment assess_printed_certificate(const StateReader& state, TimeMs block_time,
                                                 const PrintedCertificate& printed) {
  const TimeMs now = ledger::ledger_time(state, block_time);
  CertificateAssessment inconclusive = make_assessment(v1::PAPER_VERDICT_CANNOT_TELL);
  inconclusive.at = now;
  v1::CertificateRecord certificate;
  const auto value = state.get(ledger::key_of<v1::CertificateRecord>(printed.number));
  if (!value || !certificate.ParseFromString(*value))
    return printed.is_state_current ? make_assessment(v1::PAPER_VERDICT_NOT_ISSUED) : inconclusive;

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
