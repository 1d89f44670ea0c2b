// Records what the rules decide in tests, so that later releases can be held to it however those tests change. Each
// line of a recording is a JSON object with an envelope, its block, its result, and those of the records that it read
// which earlier lines do not supply. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include <optional>
#include <string_view>
#include "node/ledger/rules.h"
#include "proto/messages/envelope.h"
#include "proto/state/state_reader.h"

namespace kimberlite::test {

/// Appends a line to the file that KIMBERLITE_RECORD_VERDICTS names, if that is set and the newest rules version is in
/// force. Omits an envelope that took much the same path through the rules as an earlier one of this process.
void record_verdict_if_requested(const StateReader& state, const ledger::BlockInfo& block,
                                 const OpenedEnvelope& envelope);

class VerdictReplay : private StateReader {
 public:
  /// Returns what today's rules give in place of the line's "result". Throws if the line is malformed.
  /// REQUIRES: all earlier lines of the recording have been replayed.
  std::string replay(const boost::json::object& line);

 private:
  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override;

  StateChanges records_;
};

}  // namespace kimberlite::test
