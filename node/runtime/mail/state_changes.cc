#include "node/runtime/mail/state_changes.h"

#include <algorithm>
#include <ranges>

#include "node/facts/concerns/certificate_steps.h"
#include "proto/base/encoding.h"
#include "proto/messages/schema.h"

namespace kimberlite::runtime::mail {
namespace {

/// Returns true if the event can move a certificate into `state` from another state.
bool can_enter(const v1::EventOption& event, int state) {
  const auto is_other = [state](int from) { return from != state; };
  return std::ranges::contains(event.to(), state) &&
         (event.from().empty() || std::ranges::any_of(event.from(), is_other));
}

bool can_change_state(const v1::HistoryLine& line) {
  const v1::EventOption& event = *event_kind_named(line.event())->option;
  return std::ranges::any_of(event.to(), [&](int state) { return can_enter(event, state); });
}

}  // namespace

std::optional<StateChange> state_change_of(const v1::CertificateRecord& certificate, std::string_view action,
                                           std::string_view envelope_id) {
  using enum StateChange::Certainty;
  const auto newest_first = std::views::reverse(certificate.history());
  const auto line = std::ranges::find_if(newest_first, [&](const v1::HistoryLine& one) {
    return one.event() == action && to_hex(one.envelope_id()) == envelope_id;
  });
  if (line == newest_first.end() || !line->correction().empty() || !can_change_state(*line)) return std::nullopt;
  const v1::EventOption& event = *event_kind_named(action)->option;
  const bool is_step = &*line == facts::step_into_state(certificate);
  const bool is_latest = is_step || std::none_of(newest_first.begin(), line, can_change_state);
  if (!is_latest && event.to_size() != 1) return std::nullopt;
  const v1::CertificateState state = is_latest ? certificate.state() : event.to(0);
  if (!can_enter(event, state)) return std::nullopt;
  StateChange change{state, kCertain, !is_latest, line->holder()};
  if (facts::may_follow(action, state)) change.certainty = is_step ? kLikely : kUnlikely;
  return change;
}

bool is_news(const StateChange& change, std::optional<v1::CertificateState> announced) {
  using enum StateChange::Certainty;
  if (change.certainty == kCertain) return true;
  return announced ? *announced != change.state : change.certainty == kLikely;
}

}  // namespace kimberlite::runtime::mail
