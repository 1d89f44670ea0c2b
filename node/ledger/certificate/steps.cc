#include "node/ledger/certificate/steps.h"

#include <algorithm>
#include <array>
#include <utility>

#include "proto/messages/schema.h"

namespace kimberlite::ledger {
namespace {

constexpr auto kStepEvents = std::to_array<std::pair<std::string_view, v1::StepKind>>({
    {"cert.ship", v1::STEP_KIND_SHIPMENT},
    {"cert.arrive", v1::STEP_KIND_ARRIVAL},
    {"receipt.acknowledge", v1::STEP_KIND_ACKNOWLEDGEMENT},
    {"receipt.hold", v1::STEP_KIND_HOLD},
    {"receipt.confirm", v1::STEP_KIND_RECEIPT},
    {"receipt.record", v1::STEP_KIND_RECEIPT},
    {"receipt.supplement", v1::STEP_KIND_RECEIPT},
    {"receipt.refuse", v1::STEP_KIND_REFUSAL},
    {"cert.seize", v1::STEP_KIND_SEIZURE},
    {"seizure.release", v1::STEP_KIND_RELEASE},
    {"seizure.forfeit", v1::STEP_KIND_FORFEITURE},
    {"cert.lost", v1::STEP_KIND_LOSS},
    {"tech.issue", v1::STEP_KIND_RETURN},
    {"tech.close", v1::STEP_KIND_RETURN_RECEIPT},
    {"cert.close", v1::STEP_KIND_CLOSING},
    {"cert.void", v1::STEP_KIND_VOIDING},
    {"cert.void_record", v1::STEP_KIND_VOIDING},
    {"correct.cancel", v1::STEP_KIND_VOIDING},
    {"cert.expire", v1::STEP_KIND_EXPIRY},
});

/// Removes the step at `position`, and returns its lines.
std::vector<int> take_lines(std::vector<CertificateStep>& steps, std::vector<CertificateStep>::iterator position) {
  std::vector<int> lines = std::move(position->lines);
  steps.erase(position);
  return lines;
}

/// Removes the latest step if it is a receipt, and returns its lines.
std::vector<int> take_receipt(std::vector<CertificateStep>& steps) {
  if (steps.empty() || steps.back().kind != v1::STEP_KIND_RECEIPT) return {};
  return take_lines(steps, steps.end() - 1);
}

}  // namespace

v1::StepKind step_entered_by(std::string_view event_name) {
  for (const auto& [name, kind] : kStepEvents)
    if (name == event_name) return kind;
  return v1::STEP_KIND_UNSPECIFIED;
}

std::string step_label(v1::StepKind kind) {
  return value_name(*v1::StepKind_descriptor()->FindValueByNumber(kind));
}

std::vector<CertificateStep> steps_of(const v1::CertificateRecord& certificate) {
  std::vector<CertificateStep> steps;
  if (certificate.has_acknowledgement()) {
    // The acknowledgement's own lines replace this step, unless they are in the history of a replaced certificate.
    v1::HistoryLine inherited;
    inherited.set_event("receipt.acknowledge");
    inherited.set_by(certificate.importer());
    inherited.set_holder(certificate.acknowledgement().trader());
    inherited.set_at_ms(certificate.acknowledgement().at_ms());
    steps.push_back({v1::STEP_KIND_ACKNOWLEDGEMENT, std::move(inherited), {}});
  }
  for (int index = 0; index < certificate.history_size(); ++index) {
    const v1::HistoryLine& line = certificate.history(index);
    CertificateStep step{step_entered_by(line.event()), line, {}};
    // Before there were corrections, a receipt that had been cleared stayed in the history.
    const bool is_old = line.correction().empty();
    if (line.event() == "receipt.supplement") {
      if (!steps.empty()) steps.back().lines.push_back(index);
      continue;
    }
    if (step.kind == v1::STEP_KIND_ACKNOWLEDGEMENT) {
      const auto earlier = std::ranges::find(steps, step.kind, &CertificateStep::kind);
      if (earlier == steps.end()) continue;
      step.lines = take_lines(steps, earlier);
    } else if (is_old && line.event() == "receipt.withdraw") {
      // Such a withdrawal always left the goods as arrived.
      step.kind = v1::STEP_KIND_ARRIVAL;
      step.lines = take_receipt(steps);
    } else if (is_old && (line.event() == "cert.void_record" || line.event() == "cert.amend_record")) {
      step.lines = take_receipt(steps);
    }
    if (step.kind == v1::STEP_KIND_UNSPECIFIED) continue;
    step.lines.push_back(index);
    steps.push_back(std::move(step));
  }
  return steps;
}

bool has_measurement(const v1::HistoryLine& line) {
  return line.measured_centicarats() != 0 || line.counted_parcels() != 0 ||
         line.seal_condition() != v1::SEAL_CONDITION_UNSPECIFIED;
}

}  // namespace kimberlite::ledger
