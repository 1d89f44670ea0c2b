#include "node/facts/concerns/correction_concerns.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <ranges>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "node/facts/concerns/assessor.h"
#include "node/facts/concerns/certificate_steps.h"
#include "node/facts/concerns/lost_certificates.h"
#include "node/facts/concerns/record_concerns.h"
#include "node/facts/corrected_fields.h"
#include "node/facts/phase.h"
#include "node/facts/rules_view.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/certificate/steps.h"
#include "node/ledger/corrections/signatures.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "proto/base/decimal.h"

namespace kimberlite::facts {
namespace {

using AppliedCorrections = std::vector<v1::CorrectionRecord>;

/// The steps that can warn against the goods. One key can undo them, so the receiving officer should ask why.
constexpr std::array kWarningSteps{v1::STEP_KIND_ACKNOWLEDGEMENT, v1::STEP_KIND_HOLD, v1::STEP_KIND_REFUSAL,
                                   v1::STEP_KIND_SEIZURE, v1::STEP_KIND_LOSS};

Finding finding_of_correction(std::string_view code, ConcernLevel level, const v1::CorrectionRecord& correction,
                              boost::json::object values = {}) {
  values["office"] = correction.signatures().empty() ? correction.participant() : correction.signatures(0).holder();
  values["correction"] = correction.id();
  values["cause"] = correction.cause();
  return {make_concern(code, level, correction.participant(), correction.ended_ms(), std::move(values)),
          ledger::key_of<v1::CorrectionRecord>(correction.id())};
}

void find_lasting_effects(const v1::CertificateRecord& certificate, Findings& findings) {
  for (const std::string& origin : certificate.removed_origins())
    findings.push_back({make_concern("origin_removed", ConcernLevel::kNote, "", 0, {{"origin", origin}})});
  for (const std::string& former : certificate.former_importers())
    if (former != certificate.importer())
      findings.push_back({make_concern("redirected", check_until_confirmed(certificate), certificate.exporter(), 0,
                                       {{"former", former}, {"importer", certificate.importer()}})});
  const std::int64_t frozen = is_in_phase(certificate, {kUnderWay}) ? certificate.unattested_centicarats()
                                                                    : ledger::frozen_centicarats(certificate);
  if (frozen > 0)
    findings.push_back({make_concern("carats_frozen", ConcernLevel::kCheck, certificate.importer(), 0,
                                     {{"frozen", format_hundredths(frozen)}, {"exporter", certificate.exporter()}})});
}

/// Before there were records of corrections, an amendment left only a line in the history.
void find_amendment_line(const v1::CertificateRecord& certificate, Findings& findings) {
  for (const v1::HistoryLine& line : std::views::reverse(certificate.history())) {
    if (line.event() != "cert.correct" && line.event() != "cert.amend_record") continue;
    findings.push_back({concern_of_step("corrected", ConcernLevel::kNote, &line)});
    return;
  }
}

void find_amendments(const v1::CertificateRecord& certificate, const AppliedCorrections& applied, Findings& findings) {
  const auto add_latest = [&](std::string_view code, std::uint32_t (v1::CertificateRecord::*counter)() const) {
    const auto latest = std::ranges::find_if(applied, [&](const v1::CorrectionRecord& one) {
      return (one.after().certificate().*counter)() != (one.before().certificate().*counter)();
    });
    const Concern without_details{.kind = concern_kind(code), .level = ConcernLevel::kNote, .is_withheld = true};
    findings.push_back(latest == applied.end() ? Finding{without_details}
                                               : finding_of_correction(code, ConcernLevel::kNote, *latest));
  };
  if (certificate.revision_envelope_id().empty())
    find_amendment_line(certificate, findings);
  else
    add_latest("corrected", &v1::CertificateRecord::revision);
  if (certificate.receipt_corrections() != 0 && ledger::is_confirmed(certificate))
    add_latest("receipt_corrected", &v1::CertificateRecord::receipt_corrections);
}

void find_undone_steps(const v1::CertificateRecord& certificate, const AppliedCorrections& applied,
                       Findings& findings) {
  std::set<v1::StepKind> listed{v1::STEP_KIND_UNSPECIFIED};
  const auto add = [&](v1::StepKind step, const v1::CorrectionRecord& correction) {
    if (!listed.insert(step).second) return;
    const bool warned = std::ranges::count(kWarningSteps, step) > 0;
    findings.push_back(finding_of_correction("step_undone",
                                             warned ? check_until_confirmed(certificate) : ConcernLevel::kNote,
                                             correction, {{"step", ledger::step_label(step)}}));
  };
  for (const v1::CorrectionRecord& correction : applied) {
    add(correction.step(), correction);
    // Naming another trader also removes the report of the first one.
    if (correction.before().certificate().has_acknowledgement() &&
        !correction.after().certificate().has_acknowledgement())
      add(v1::STEP_KIND_ACKNOWLEDGEMENT, correction);
  }
}

void require_all_corrections(const v1::CertificateRecord& certificate, const AppliedCorrections& applied) {
  if (!(applied.empty() ? certificate.last_correction() : applied.back().previous()).empty()) throw RecordUnavailable{};
}

v1::CorrectionRecord load_named_correction(const StateReader& state, const std::string& id) {
  auto correction = ledger::Transaction(state).find<v1::CorrectionRecord>(id);
  return correction ? *std::move(correction) : throw RecordUnavailable{};
}

}  // namespace

void find_applied_corrections(const StateReader& state, const v1::CertificateRecord& certificate, Findings& findings) {
  if (!ledger::is_in_use(certificate)) return;
  find_lasting_effects(certificate, findings);
  AppliedCorrections applied;
  try {
    applied = applied_corrections(state, certificate.last_correction());
  } catch (const RecordUnavailable&) {
    find_amendments(certificate, {}, findings);
    throw;
  }
  find_amendments(certificate, applied, findings);
  find_undone_steps(certificate, applied, findings);
  require_all_corrections(certificate, applied);
}

void find_steps_undone_before_loss(const StateReader& state, const v1::CertificateRecord& certificate,
                                   Findings& findings) {
  if (!ledger::is_in_use(certificate)) return;
  visit_lost_certificates(ledger::Transaction(state), certificate, [&](const v1::CertificateRecord& lost) {
    const AppliedCorrections applied = applied_corrections(state, lost.last_correction());
    find_undone_steps(certificate, applied, findings);
    require_all_corrections(lost, applied);
    return true;
  });
}

void find_pending_corrections(const StateReader& state, TimeMs now, const v1::CertificateRecord& certificate,
                              Findings& findings) {
  std::size_t next = findings.size();
  for (const v1::PendingCorrection& entry : certificate.proposals().pending())
    if (now.value < entry.until_ms())
      findings.push_back({make_concern("correction_pending", ConcernLevel::kCheck, entry.participant(), 0,
                                       {{"participant", entry.participant()}, {"correction", entry.id()}})});
  // The certificate does not show that a proposal has lapsed with its proposer's key.
  while (next < findings.size()) {
    Concern& concern = findings[next].concern;
    const auto correction = load_named_correction(state, std::string(concern.values.at("correction").as_string()));
    if (ledger::correction_state(RulesView(state, now).context(), correction) != v1::CORRECTION_STATE_PENDING) {
      findings.erase(findings.begin() + static_cast<std::ptrdiff_t>(next));
      continue;
    }
    concern.at = TimeMs{correction.proposed_ms()};
    ++next;
  }
}

void find_mine_correction(const StateReader& state, const std::string& last_correction, Findings& findings) {
  if (last_correction.empty()) return;
  const v1::CorrectionRecord correction = load_named_correction(state, last_correction);
  findings.push_back(finding_of_correction("mine_record_corrected", ConcernLevel::kNote, correction,
                                           {{"record", correction.about()}}));
}

ledger::OriginSet added_origins(const StateReader& state) {
  const auto added = ledger::Transaction(state).find<v1::AddedOriginsRecord>();
  return added ? ledger::listed_origins(*added) : ledger::OriginSet();
}

}  // namespace kimberlite::facts
