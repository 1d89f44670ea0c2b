#include "node/facts/verdicts/printed_certificate.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include "node/facts/concerns/certificate_steps.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/facts/verdicts/import_receipt.h"
#include "node/facts/verdicts/published_contacts.h"
#include "node/facts/verdicts/revisions.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/rules.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/messages/schema.h"

namespace kimberlite::facts {
namespace {

const v1::StateOption& meaning_of(v1::CertificateState state) {
  return v1::CertificateState_descriptor()->FindValueByNumber(state)->options().GetExtension(v1::means);
}

CertificateAssessment make_assessment(v1::PaperVerdict verdict, const v1::HistoryLine* step = nullptr,
                                      std::string text = {}) {
  CertificateAssessment result{.verdict = verdict, .text = std::move(text), .party = {}, .signer = {}, .at = {}};
  if (result.text.empty()) result.text = verdict_texts(verdict).text();
  if (step == nullptr) return result;
  result.party = step->by();
  result.signer = step->holder().empty() ? step->by() : step->holder();
  result.at = TimeMs{step->at_ms()};
  // The importer's policy can put goods on hold after a trader's report, and only the importer's offices can end that.
  if (verdict == v1::PAPER_VERDICT_HELD && step->event() == "receipt.acknowledge") result.signer = result.party;
  // `cert.record` reports the exporter's issue, but the arrival or hold that it leads to is the importer's own act.
  // `cert.close` needs no word from the side that is not connected.
  if (!step->on_behalf_of().empty() && step->event() != "cert.record" && step->event() != "cert.close") {
    result.recorded_by = std::exchange(result.signer, step->on_behalf_of());
    result.party = step->on_behalf_of();
  }
  return result;
}

/// Returns the step that the text of the certificate's state describes, or null. That is the issue and not its
/// approval, the receipt and not a later delivery, and the first record of the goods at the importer and not their
/// release from seizure.
const v1::HistoryLine* described_step(const v1::CertificateRecord& certificate) {
  const v1::HistoryLine* step = step_into_state(certificate);
  if (step == nullptr) return nullptr;
  if (step->event() == "cert.coapprove") return &certificate.history(0);
  if (step->event() == "receipt.supplement")
    for (const v1::HistoryLine& line : std::views::reverse(certificate.history()))
      if (line.event() == "receipt.confirm" || line.event() == "receipt.record" ||
          line.event() == "receipt.acknowledge")
        return &line;
  if (step->event() != "seizure.release") return step;
  for (const v1::HistoryLine& line : certificate.history()) {
    const std::string& event = line.event();
    const bool shows_arrival = event == "cert.arrive" || event == "receipt.hold" || event == "cert.seize";
    if (event == "cert.record" || (shows_arrival && line.correction().empty())) return &line;
  }
  return step;
}

/// Returns the day that the certificate states for a step, which may have been entered later, or 0 if it states none.
std::int32_t stated_day_of(const v1::CertificateRecord& certificate, const v1::HistoryLine& step) {
  if (step.event() == "cert.issue")
    return certificate.state() == v1::CERTIFICATE_STATE_ISSUED ? certificate.issue_day() : 0;
  if (step.event() == "cert.ship") return certificate.ship_day();
  // The goods left with the lost certificate.
  if (step.event() == "cert.replace" && certificate.state() == v1::CERTIFICATE_STATE_SHIPPED)
    return ledger::day_of_shipment(certificate);
  const bool is_receipt = step.event() == "receipt.confirm" || step.event() == "receipt.record";
  return is_receipt && ledger::is_confirmed(certificate) ? certificate.receipt_day() : 0;
}

int severity_of(v1::PaperVerdict verdict) {
  return v1::PaperVerdict_descriptor()->FindValueByNumber(verdict)->index();
}

/// Replaces the verdict and its text, and keeps what was found out besides.
void replace_verdict(CertificateAssessment& assessment, CertificateAssessment other) {
  other.receipt = std::move(assessment.receipt);
  other.concerns = std::move(assessment.concerns);
  other.revision = assessment.revision;
  other.issuer_contact = std::move(assessment.issuer_contact);
  other.of_weight = assessment.of_weight;
  other.of_revision = assessment.of_revision;
  assessment = std::move(other);
}

void keep_worse(CertificateAssessment& worst, CertificateAssessment other) {
  if (severity_of(other.verdict) > severity_of(worst.verdict)) replace_verdict(worst, std::move(other));
}

/// The verdicts of the concerns. Every other stop belongs to a state whose own verdict stops the goods.
constexpr auto kConcernVerdicts = std::to_array<std::pair<std::string_view, v1::PaperVerdict>>({
    {"contested", v1::PAPER_VERDICT_CONTESTED},
    {"presented_twice", v1::PAPER_VERDICT_PRESENTED_TWICE},
    {"duplicate_reported", v1::PAPER_VERDICT_SECOND_PAPER},
    {"duplicate_answered", v1::PAPER_VERDICT_DUPLICATE_ANSWERED},
    {"expired", v1::PAPER_VERDICT_EXPIRED},
    {"trade_barred", v1::PAPER_VERDICT_NOT_CLEARED},
    {"restricted", v1::PAPER_VERDICT_RESTRICTED},
    {"banned", v1::PAPER_VERDICT_BANNED},
});

/// Returns the verdict of a concern, with the party and the date that its text names.
CertificateAssessment assessment_of_concern(v1::PaperVerdict verdict, const v1::CertificateRecord& certificate) {
  CertificateAssessment result = make_assessment(verdict);
  if (verdict == v1::PAPER_VERDICT_EXPIRED) result.at = TimeMs{certificate.expiry_day() * kDayMs};
  // The ledger cannot tell whether a certificate from paper is genuine.
  if (verdict == v1::PAPER_VERDICT_RESTRICTED && !certificate.printed_number().empty())
    result.text = verdict_texts(v1::PAPER_VERDICT_NOT_CLEARED).text();
  if (verdict == v1::PAPER_VERDICT_BANNED) result.party = certificate.importer();
  if (verdict == v1::PAPER_VERDICT_CONTESTED) {
    result.party = certificate.exporter();
    result.at = TimeMs{certificate.contest().at_ms()};
  }
  result.signer = result.party;
  return result;
}

/// Assesses a number that no certificate on the ledger has. It may still be genuine if its exporter issues, or recently
/// issued, certificates only on paper.
CertificateAssessment assess_unknown_number(const StateReader& state, TimeMs now, std::string_view number) {
  RulesView rules(state, now);
  ledger::Context& context = rules.context();
  // Before the first block, the ledger has no time, so nobody would hold a prefix yet.
  if (now.value == 0) context.now = TimeMs{context.network.began_ms()};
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

/// Returns the verdict on a print that agrees with the ledger.
CertificateAssessment assess_current_print(const StateReader& state, TimeMs now,
                                           const v1::CertificateRecord& certificate, Audience audience) {
  CertificateAssessment worst = describe_state(certificate);
  worst.revision = printed_revision(certificate);
  if (ledger::is_confirmed(certificate)) worst.receipt = describe_receipt(certificate);
  worst.concerns = Assessor(state, now, std::move(audience)).of(certificate);
  derive_verdict_from_concerns(certificate, worst);
  return worst;
}

/// An earlier revision can have the same number and weight, but another importer. The text about the state stays.
void ask_for_revision(CertificateAssessment& worst) {
  if (worst.revision > 1 && severity_of(worst.verdict) < severity_of(v1::PAPER_VERDICT_AMENDED))
    worst.verdict = v1::PAPER_VERDICT_AMENDED;
}

// Printed copies with an earlier weight stay in circulation after a correction, and are not forgeries.
std::optional<v1::PaperVerdict> compare_weight(const Revisions& revisions, const PrintedCertificate& printed) {
  if (!printed.stated_centicarats) return std::nullopt;
  const std::int64_t stated = *printed.stated_centicarats;
  if (stated == revisions.certificate().weight_centicarats()) return v1::PAPER_VERDICT_VALID;
  const auto had_weight = [stated](const v1::CorrectionRecord& correction) {
    return correction.before().has_certificate() && correction.before().certificate().weight_centicarats() == stated;
  };
  const bool is_earlier = std::ranges::count(printed.earlier_centicarats, stated) > 0 ||
                          std::ranges::any_of(revisions.corrections(), had_weight);
  return is_earlier ? v1::PAPER_VERDICT_CORRECTED : v1::PAPER_VERDICT_ALTERED;
}

std::optional<v1::PaperVerdict> compare_revision(const Revisions& revisions, const PrintedCertificate& printed) {
  if (!printed.revision) return std::nullopt;
  const std::uint32_t current = printed_revision(revisions.certificate());
  // A node that is behind may have missed the amendment.
  if (!printed.is_state_current && current != 0 && *printed.revision > current) return v1::PAPER_VERDICT_CANNOT_TELL;
  return revisions.compare(*printed.revision, printed.envelope_id);
}

CertificateAssessment assessment_of_difference(v1::PaperVerdict verdict, const Revisions& revisions) {
  if (verdict != v1::PAPER_VERDICT_CORRECTED) return make_assessment(verdict);
  const v1::HistoryLine* line = revisions.latest_amendment();
  return make_assessment(verdict, line,
                         line == nullptr ? "The certificate was corrected after this copy was printed." : "");
}

void compare_with_print(const Revisions& revisions, const PrintedCertificate& printed, CertificateAssessment& worst) {
  const auto of_revision = compare_revision(revisions, printed);
  auto of_weight = compare_weight(revisions, printed);
  if (of_weight && of_revision == v1::PAPER_VERDICT_CANNOT_TELL) of_weight = of_revision;
  if (of_revision == v1::PAPER_VERDICT_ALTERED)
    keep_worse(worst, make_assessment(v1::PAPER_VERDICT_ALTERED, nullptr, "The certificate has no such revision."));
  for (const auto& verdict : {of_revision, of_weight})
    if (verdict) keep_worse(worst, assessment_of_difference(*verdict, revisions));
  worst.of_revision = of_revision;
  worst.of_weight = of_weight;
}

/// Returns the verdict of a node that may be behind. `known` is what its state says at the ledger time `now`.
CertificateAssessment cannot_tell(TimeMs now, v1::PaperVerdict known) {
  CertificateAssessment result = make_assessment(v1::PAPER_VERDICT_CANNOT_TELL);
  result.at = now;
  // Before the first block, the ledger has no date.
  if (now.value == 0)
    result.text = "This node has received no updates yet.";
  else if (known != v1::PAPER_VERDICT_CANNOT_TELL)
    result.last_known = known;
  return result;
}

/// Returns the verdict without contacts. `found` is the result of find_checked_certificate().
CertificateAssessment assess_found(const StateReader& state, TimeMs block_time, const PrintedCertificate& printed,
                                   const std::optional<v1::CertificateRecord>& found) {
  const TimeMs now = ledger::ledger_time(state, block_time);
  if (!found) {
    CertificateAssessment result = assess_unknown_number(state, now, printed.number);
    if (!printed.is_state_current) result = cannot_tell(now, result.verdict);
    for (const std::string& spelling : spellings_of_id(state, printed.number))
      if (result.concerns.list.empty()) result.concerns = Assessor(state, now, printed.audience).of_id(spelling);
    return result;
  }
  CertificateAssessment worst = assess_current_print(state, now, *found, printed.audience);
  if (!printed.revision) ask_for_revision(worst);
  if (printed.revision || printed.stated_centicarats) compare_with_print(Revisions(state, *found), printed, worst);
  if (!printed.is_state_current && severity_of(worst.verdict) <= severity_of(v1::PAPER_VERDICT_CANNOT_TELL))
    replace_verdict(worst, cannot_tell(now, worst.headline()));
  return worst;
}

}  // namespace

const v1::VerdictOption& verdict_texts(v1::PaperVerdict verdict) {
  return v1::PaperVerdict_descriptor()->FindValueByNumber(verdict)->options().GetExtension(v1::says);
}

CertificateAssessment assessment_with(v1::PaperVerdict verdict) {
  return make_assessment(verdict);
}

v1::PaperVerdict CertificateAssessment::headline() const {
  if (verdict != v1::PAPER_VERDICT_VALID) return verdict;
  if (concerns.level() >= ConcernLevel::kCheck) return v1::PAPER_VERDICT_CONCERNS;
  if (!concerns.missing.empty()) return v1::PAPER_VERDICT_PARTLY_CHECKED;
  return concerns.hidden.empty() && !concerns.hides_findings ? verdict : v1::PAPER_VERDICT_GENUINE;
}

CertificateAssessment describe_state(const v1::CertificateRecord& certificate) {
  const v1::StateOption& meaning = meaning_of(certificate.state());
  const v1::HistoryLine* step = described_step(certificate);
  CertificateAssessment result = make_assessment(meaning.verdict(), step, meaning.text());
  if (const std::int32_t day = step == nullptr ? 0 : stated_day_of(certificate, *step); day != 0)
    result.at = TimeMs{day * kDayMs};
  return result;
}

void derive_verdict_from_concerns(const v1::CertificateRecord& certificate, CertificateAssessment& assessment) {
  for (const auto& [code, verdict] : kConcernVerdicts)
    if (assessment.concerns.find(code) != nullptr) keep_worse(assessment, assessment_of_concern(verdict, certificate));
}

CertificateAssessment assess_certificate(const StateReader& state, TimeMs now, const v1::CertificateRecord& certificate,
                                         Audience audience) {
  CertificateAssessment worst = assess_current_print(state, now, certificate, std::move(audience));
  ask_for_revision(worst);
  return worst;
}

std::optional<v1::CertificateRecord> find_checked_certificate(const StateReader& state, std::string_view number,
                                                              std::optional<std::int64_t> stated_centicarats) {
  const ledger::Transaction records(state);
  if (is_recorded_id(number))
    if (auto record = records.find<v1::CertificateRecord>(stored_spelling(state, number))) return record;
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

std::string explanation_of(const CertificateAssessment& assessment) {
  std::string text = fill_placeholders(assessment.text, assessment);
  if (!assessment.last_known) return text;
  const std::string time = format_time(assessment.at);
  // The certificate may have been issued on paper since, so the words for a forgery would mislead.
  if (assessment.last_known == v1::PAPER_VERDICT_NOT_ISSUED)
    return text + " At " + time + ", the ledger had no certificate with this number.";
  return text + " Last known result, at " + time + ": " + verdict_texts(*assessment.last_known).title() + ".";
}

}  // namespace kimberlite::facts
