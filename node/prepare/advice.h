// Collects everything that a signer should see before signing an event: the warnings about the event, and the concerns
// of the goods. Thread-safe if the state readers and the
// callbacks are, and if no RepeatFinder is shared.
#pragma once

#include <boost/json.hpp>
#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/facts/concerns/assessor.h"
#include "node/prepare/stock/declared_lots.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

struct AdviceContext {
  const StateReader& state;  ///< The state before the event, with the prices that the signer may read.
  SigningParty signer;
  UsualLookup usual;
  facts::Audience audience = {};
  /// The same state without redaction, if `state` hides records. The concerns are assessed on it.
  const StateReader* whole_state = nullptr;
  /// True if the user stated no weight, so that completion copied any weight in the event from the certificate.
  bool is_weight_copied = false;
  /// Finds repeated certificates, if it is set. It remembers the events, so use one for a whole request or file.
  RepeatFinder* repeats = nullptr;
  /// Tells which traders are registered, if it is set. It also remembers the events.
  TraderDirectory* traders = nullptr;
  /// Knows the declared stock. Without it, every receipt of goods from before the importer joined causes a warning.
  DeclaredLots* lots = nullptr;
  /// The event before its sources were allocated. If it is null, the user named them all.
  const v1::Event* unallocated = nullptr;
};

struct Advice {
  std::vector<EventWarning> warnings;
  facts::Concerns concerns;  ///< Those of the certificate that the event creates or acts on. Empty for other events.
  /// True if the event issues, approves, ships or receives the goods, unlike one that holds them, for example.
  bool releases_goods = false;
  /// The codes of the stops that keep the event out of a batch or an import, unless the user decides otherwise.
  std::vector<std::string_view> stops = {};
  /// The codes of the warnings about which a batch asks, if an officer attends it.
  std::vector<std::string_view> questions = {};
};

/// Returns the advice about a completed event, without its consequences (consequences.h). REQUIRES: the genesis state
/// is applied.
Advice advise(const AdviceContext& context, const v1::Event& event);

/// Sets the keys "doubts", "concerns", "unchecked" and "stops" of `object`. For programs that read only "doubts", that
/// list repeats the stops and checks if the event releases goods. Such an entry has the key "level".
void add_to_json(const Advice& advice, boost::json::object& object);

}  // namespace kimberlite::prepare
