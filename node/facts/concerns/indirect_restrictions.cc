#include "node/facts/concerns/indirect_restrictions.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "kimberlite/v1/motions.pb.h"
#include "node/facts/concerns/restriction_concerns.h"
#include "node/facts/phase.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/lookups/import_bans.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/state_key.h"
#include "proto/base/formats.h"
#include "proto/text/message_json.h"

namespace kimberlite::facts {
namespace {

constexpr std::string_view kEmbargoSubject = "embargo_origin:";
/// The subjects of the motions that would bar a country's trade, before its code.
constexpr auto kBarringSubjects = std::to_array<std::string_view>({kEmbargoSubject, "suspension:", "removal:"});

bool can_still_take_effect(const v1::MotionRecord& motion, TimeMs now) {
  return (motion.state() == v1::MOTION_STATE_OPEN || motion.state() == v1::MOTION_STATE_ADOPTED) &&
         !motion.in_words() && motion.used_for().empty() && now < ledger::motion_valid_until(motion);
}

bool names_target_of(const ProposedMeasure& proposal, const v1::CertificateRecord& certificate) {
  const std::string& target = proposal.target;
  return target == certificate.exporter() ||
         (target == certificate.importer() && is_in_phase(certificate, {kUnshipped})) ||
         (proposal.is_embargo && ledger::origins_of(certificate).known.contains(target));
}

}  // namespace

std::string presumed_origin(const v1::CertificateRecord& certificate) {
  if (certificate.printed_number().empty() || !is_participant_code(certificate.exporter())) return "";
  const ledger::OriginSet origins = ledger::origins_of(certificate);
  return origins.has_unknown && !origins.known.contains(certificate.exporter()) ? certificate.exporter() : "";
}

std::optional<Concern> find_unstated_origin(const ledger::Context& context, const v1::CertificateRecord& certificate,
                                            const std::string& paper, const std::string& origin) {
  std::optional<Concern> concern = origin.empty() ? std::nullopt : find_hidden_origin(context, certificate, origin);
  if (!concern) return std::nullopt;
  concern->values["record"] = paper;
  return make_concern("origin_unstated", concern->level, concern->party, concern->at.value, concern->values);
}

void find_unapplied_restrictions(const ledger::Context& context, const v1::CertificateRecord& certificate,
                                 Findings& findings) {
  if (has_finding(findings, "banned")) return;
  const std::string origin = presumed_origin(certificate);
  const auto names_origin = [&](const Finding& one) { return text_at(one.concern.values, "target") == origin; };
  if (auto concern = find_unstated_origin(context, certificate, certificate.number(), origin);
      concern && std::ranges::none_of(findings, names_origin))
    findings.push_back({*std::move(concern)});

  // The rules test the bans at the receipt, and not again after a correction.
  if (!ledger::is_confirmed(certificate) || certificate.last_correction().empty()) return;
  const auto found = ledger::find_import_ban(context.transaction, context.rules_version,
                                             ledger::acting_participant(context, certificate.importer()), certificate);
  if (!found) return;
  Concern concern = concern_of_ban("received_despite_ban", ConcernLevel::kCheck, found->ban);
  // A ban that was entered later would not have stopped the goods, even with the right details.
  if (concern.at.value <= certificate.received_ms()) findings.push_back({std::move(concern)});
}

std::optional<std::vector<ProposedMeasure>> proposed_measures(const ledger::Context& context,
                                                              const StateLister& lister) {
  const auto motions = lister.with_prefix(ledger::key_of<v1::MotionRecord>());
  if (!motions) return std::nullopt;
  std::vector<ProposedMeasure> proposals;
  for (const auto& [key, value] : *motions)
    for (const std::string_view subject : kBarringSubjects) {
      // Few motions are about measures, and parsing all of them would take longer than the rest of a check.
      if (!value.contains(subject)) continue;
      v1::MotionRecord motion;
      if (!motion.ParseFromString(value)) return std::nullopt;
      if (!motion.subject().starts_with(subject) || !can_still_take_effect(motion, context.now)) continue;
      const std::string target = motion.subject().substr(subject.size());
      // Any one participant can open a motion, which must not delay the trade of others.
      const ConcernLevel level = motion.state() == v1::MOTION_STATE_OPEN ? ConcernLevel::kNote : ConcernLevel::kCheck;
      proposals.push_back({target, subject == kEmbargoSubject,
                           make_concern("measure_proposed", level, motion.opened_by(), motion.opened_ms(),
                                        {{"motion", motion.id()}, {"target", target}})});
    }
  return proposals;
}

void find_proposed_measures(const std::vector<ProposedMeasure>& proposals, const v1::CertificateRecord& certificate,
                            Findings& findings) {
  for (const ProposedMeasure& proposal : proposals) {
    if (!names_target_of(proposal, certificate)) continue;
    findings.push_back({proposal.concern});
    // Unlike an embargo, the suspension will not restrict these goods once they are received.
    if (!proposal.is_embargo && !is_in_phase(certificate, {kUnshipped}))
      findings.back().concern.level = ConcernLevel::kNote;
  }
}

void find_proposed_embargoes(const std::vector<ProposedMeasure>& proposals, const v1::CertificateRecord& certificate,
                             const std::set<std::string>& origins, Findings& findings) {
  for (const ProposedMeasure& proposal : proposals)
    if (proposal.is_embargo && origins.contains(proposal.target) && !names_target_of(proposal, certificate))
      findings.push_back({proposal.concern});
}

}  // namespace kimberlite::facts
