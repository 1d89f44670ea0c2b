// Decides what follows from each warning and concern about an event. Thread-safe: pure functions.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/advice.h"
#include "proto/base/error.h"

namespace kimberlite::prepare {

/// How an event reaches its signer.
enum class Way : std::uint8_t {
  kCommand,       ///< a single command
  kRequest,       ///< a single event of /v1/complete, such as that of a form
  kBatch,         ///< a line of `kimberlite import`, or an event of a batch in /v1/complete
  kRequestedRow,  ///< a register's row in /v1/complete
};

/// Returns true if a person sees the event by itself, and decides by signing it.
inline bool is_single(Way way) {
  return way == Way::kCommand || way == Way::kRequest;
}

/// What the consequences depend on, besides the findings.
struct Circumstances {
  Way way;
  const v1::Event& event;            ///< The completed event.
  const boost::json::object& typed;  ///< The user's own fields.
  /// The codes of the findings about which the user has already decided.
  std::span<const std::string> despite = {};
  bool has_paper_history = false;  ///< True if partners may have recorded such an event before its signer connected.
  bool is_held_by_batch = false;   ///< True if the batch itself has the event that put the goods on hold.
  bool shares_reason = false;      ///< True if one reason may cover many events, as in a register's column.
};

/// Sets the stops and questions of `advice`. Returns the refusal if a finding forbids signing the event.
std::optional<Error> draw_consequences(const Circumstances& circumstances, Advice& advice);

/// Returns true if an acknowledgement that says nothing about the seals leaves them unreported.
bool leaves_seals_unreported(Way way);

/// Returns the codes of all findings that can keep an event out of a batch, besides the concerns of the level stop.
std::vector<std::string_view> stopping_findings();

/// Returns a sentence for each finding whose code is among the stops.
std::vector<std::string> describe_stops(const Advice& advice);

}  // namespace kimberlite::prepare
