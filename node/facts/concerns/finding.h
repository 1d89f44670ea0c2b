// The result of the functions that each look for concerns in one group of facts. Only the assessor calls them.
// Thread-safe: value types and pure functions.
#pragma once

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/concern.h"
#include "proto/base/assert.h"

namespace kimberlite::facts {

struct Finding {
  Concern concern;
  /// The state key of the record with the details, if the reader of the assessed record may be unable to read it.
  std::string private_key = {};
};

using Findings = std::vector<Finding>;

inline bool has_finding(const Findings& findings, std::string_view code) {
  return std::ranges::any_of(findings, [&](const Finding& one) { return one.concern.code() == code; });
}

/// Returns a concern of the kind `code`, which `party` caused at `at_ms`. REQUIRES: concern_kinds() has the code.
inline Concern make_concern(std::string_view code, ConcernLevel level, std::string party, std::int64_t at_ms,
                            boost::json::object values = {}) {
  const ConcernKind* kind = concern_kind(code);
  KIMBERLITE_ASSERT(kind != nullptr, "every code that the assessment uses is listed");
  return {.kind = kind, .level = level, .party = std::move(party), .at = TimeMs{at_ms}, .values = std::move(values)};
}

/// Returns a concern that the event of a history entry caused.
inline Concern concern_of_step(std::string_view code, ConcernLevel level, const v1::HistoryLine* step) {
  const v1::HistoryLine& line = step != nullptr ? *step : v1::HistoryLine::default_instance();
  return make_concern(code, level, line.by(), line.at_ms(),
                      {{"office", line.holder().empty() ? line.by() : line.holder()}, {"cause", line.cause()}});
}

}  // namespace kimberlite::facts
