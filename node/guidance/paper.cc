#include "node/guidance/paper.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "node/ledger/certificate/parties.h"
#include "node/ledger/rules.h"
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

/// Returns the history entry that moved the certificate into its current state, or null. An event that is also allowed
/// within that state is chosen only if it is the current receipt, or if no other entry fits.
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

PaperJudgement judgement(v1::PaperVerdict verdict, const v1::HistoryLine* step = nullptr, std::string text = {}) {
  PaperJudgement result{.verdict = verdict, .text = std::move(text), .party = {}, .who = {}, .at = {}};
  if (result.text.empty()) result.text = words_of(verdict).text();
  if (step == nullptr) return result;
  result.party = step->by();
  result.who = step->holder().empty() ? step->by() : step->holder();
  result.at = TimeMs{step->at_ms()};
  return result;
}

void add(PaperJudgement& worst, PaperJudgement other) {
  if (other.verdict > worst.verdict) worst = std::move(other);
}

bool has_open_incident(const StateReader& state, std::string_view number) {
  v1::IncidentRecord incident;
  const auto value = state.get(ledger::key_of<v1::IncidentRecord>(number));
  return value && incident.ParseFromString(*value) && incident.closed_ms() == 0;
}

}  // namespace

const v1::VerdictOption& words_of(v1::PaperVerdict verdict) {
  return v1::PaperVerdict_descriptor()->FindValueByNumber(verdict)->options().GetExtension(v1::says);
}

// Printed copies with an earlier weight stay in circulation after a correction, and are not forgeries.
PaperJudgement judge_weight(const v1::CertificateRecord& certificate, std::int64_t stated_centicarats,
                            const std::vector<std::int64_t>& earlier_centicarats) {
  if (stated_centicarats == certificate.weight_centicarats()) return judgement(v1::PAPER_VERDICT_VALID);
  if (std::ranges::find(earlier_centicarats, stated_centicarats) != earlier_centicarats.end())
    for (const v1::HistoryLine& line : std::views::reverse(certificate.history()))
      if (line.event() == "cert.correct") return judgement(v1::PAPER_VERDICT_CORRECTED, &line);
  return judgement(v1::PAPER_VERDICT_ALTERED);
}

PaperJudgement judgement_on(v1::PaperVerdict verdict) {
  return judgement(verdict);
}

PaperJudgement judge_record(const v1::CertificateRecord& certificate, TimeMs now) {
  const v1::StateOption& meaning = meaning_of(certificate.state());
  PaperJudgement worst = judgement(meaning.verdict(), step_into_state(certificate), meaning.text());
  // Only unshipped certificates expire. Goods that were shipped in time may arrive after the expiry date.
  if (may_follow("cert.expire", certificate.state()) && day_of(now) > certificate.expiry_day()) {
    PaperJudgement expired = judgement(v1::PAPER_VERDICT_EXPIRED);
    expired.at = TimeMs{certificate.expiry_day() * kDayMs};
    add(worst, std::move(expired));
  }
  return worst;
}

PaperJudgement judge_paper(const StateReader& state, TimeMs block_time, const PaperQuestion& question) {
  const TimeMs now = ledger::ledger_time(state, block_time);
  PaperJudgement unheard = judgement(v1::PAPER_VERDICT_CANNOT_TELL);
  unheard.at = now;
  v1::CertificateRecord certificate;
  const auto value = state.get(ledger::key_of<v1::CertificateRecord>(question.number));
  if (!value || !certificate.ParseFromString(*value))
    return question.hears_all ? judgement(v1::PAPER_VERDICT_NOT_ISSUED) : unheard;

  PaperJudgement worst = judge_record(certificate, now);
  if (!question.hears_all) add(worst, std::move(unheard));
  if (may_follow("cert.ship", certificate.state()) && !ledger::check_may_trade(state, block_time, certificate))
    add(worst, judgement(v1::PAPER_VERDICT_NOT_CLEARED));
  if (certificate.second_papers() > 0 && has_open_incident(state, question.number))
    add(worst, judgement(v1::PAPER_VERDICT_SECOND_PAPER));
  if (question.stated_centicarats)
    add(worst, judge_weight(certificate, *question.stated_centicarats, question.earlier_centicarats));
  return worst;
}

std::string filled_in(std::string_view text, const PaperJudgement& judgement) {
  std::string sentence(text);
  const auto fill = [&sentence](std::string_view place, const std::string& value) {
    if (const std::size_t at = sentence.find(place); at != std::string::npos) sentence.replace(at, place.size(), value);
  };
  fill("{who}", judgement.who);
  fill("{day}", judgement.at.value == 0 ? "" : format_date(day_of(judgement.at)));
  return sentence;
}

}  // namespace kimberlite::guidance
