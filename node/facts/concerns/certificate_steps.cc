#include "node/facts/concerns/certificate_steps.h"

#include <algorithm>
#include <ranges>

#include "node/ledger/certificate/steps.h"
#include "proto/messages/schema.h"

namespace kimberlite::facts {
namespace {

template <typename States>
bool is_among(const States& states, v1::CertificateState state) {
  return std::ranges::contains(states, static_cast<int>(state));
}

}  // namespace

bool may_follow(std::string_view event, v1::CertificateState state) {
  const EventKind& kind = *event_kind_named(event);
  return is_among(states_before(kind, kind.since), state);
}

const v1::HistoryLine* step_into_state(const v1::CertificateRecord& certificate) {
  const v1::HistoryLine* within = nullptr;
  for (const v1::HistoryLine& line : std::views::reverse(certificate.history())) {
    if (!line.correction().empty() && &line != &certificate.history(0)) {
      if (ledger::step_entered_by(line.event()) == v1::STEP_KIND_VOIDING) return &line;
      continue;
    }
    const EventKind* kind = event_kind_named(line.event());
    if (kind == nullptr || !is_among(kind->option->to(), certificate.state())) continue;
    const bool is_receipt = certificate.received_ms() != 0 && line.at_ms() == certificate.received_ms();
    if (is_receipt || !may_follow(line.event(), certificate.state())) return &line;
    if (within == nullptr) within = &line;
  }
  return within;
}

}  // namespace kimberlite::facts
