// Fills in an event's default values before it is signed, as the schema specifies (FieldOption.default). The command
// line, imports, the web console and external clients all use this code, so they get the same defaults. The ledger
// rules fill in nothing. Thread-safe if the state reader is.
#pragma once

#include <google/protobuf/descriptor.h>

#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// The signer of an event, and its local date.
struct Office {
  std::string holder;                             ///< The name of the office or trader. Empty for a party's own key.
  std::int32_t day{};                             ///< The signer's local date, in days since 1970-01-01.
  std::optional<std::int32_t> recorded_day = {};  ///< The date given in an imported file. It overrides `day`.
  /// The signer's party. If it is empty, printed numbers and the origins of a re-export stay as they were typed.
  std::string party = {};
  /// True if `day` is known and the event is sent at once, so that a step without a date happened on that day.
  bool happens_today = false;
};

struct Completed {
  v1::Event event;
  boost::json::object filled;             ///< The values that were filled in or replaced, by JSON name.
  std::vector<std::string> notices = {};  ///< Sentences that tell the user how typed values were read.

  /// Returns the event without the date that Office::happens_today added. It is the same on the next day.
  [[nodiscard]] v1::Event undated() const;
};

/// Returns true for the date of a shipment, a receipt or a supplement, which Office::happens_today can fill in.
bool is_day_of_step(const google::protobuf::FieldDescriptor& field);

/// Fills in the empty fields of `event` with their defaults. The object `typed` is the user's JSON input, from which
/// the event was parsed. A field that the user set there is left alone, even if its value is 0 and so looks empty in
/// protobuf. The printed number of a recorded certificate is replaced with its id (certificate_ids.h). A re-export that
/// states no origin gets `origin` if its sources have one known origin, and otherwise `origins` and `unknown_origin`.
/// A correction is completed as corrections/defaults.h describes. Sources are allocated afterwards (stock/allocator.h).
///
/// Countries become participants' codes. Only `participants` can find a participant whose name is no country's. A step
/// gets the office's date only if the rules accept it, and would otherwise take another one.
///
/// A field stays empty if the ledger lacks the data, such as the figures of an unknown certificate. The rules then
/// report the problem. An event that has an encrypted value gets no plaintext price. REQUIRES: the genesis state is
/// applied.
Completed complete(const StateReader& state, TimeMs ledger_time, const Office& office, const v1::Event& event,
                   const boost::json::object& typed, const StateLister* participants = nullptr);

}  // namespace kimberlite::prepare
