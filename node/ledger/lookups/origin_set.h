// The set of territories where the diamonds of a lot or certificate were mined. Mixing unites the sets, and only a
// correction removes a member. Shares by weight are not part of the rules, so rounding cannot drop an origin.
// Thread-safe: a value type.
#pragma once

#include <set>
#include <string>

namespace kimberlite::ledger {

struct OriginSet {
  std::set<std::string> known;  ///< The codes of the territories.
  bool has_unknown{};           ///< True if some of the diamonds are of unknown origin.

  /// Adds the origins of `other`.
  void add(const OriginSet& other);
  /// Returns the origins that `other` lacks.
  [[nodiscard]] OriginSet without(const OriginSet& other) const;
  /// Returns true if the set has no origin, not even an unknown one.
  [[nodiscard]] bool empty() const { return known.empty() && !has_unknown; }
  /// Returns the only origin, or "" if the diamonds are of mixed or unknown origin.
  [[nodiscard]] std::string single() const;
  /// Returns the set as text for messages, such as "BW, RU, unknown".
  [[nodiscard]] std::string to_string() const;

  bool operator==(const OriginSet&) const = default;
};

/// Returns the set that a message states in its fields `origins` and `unknown_origin`. It can be empty.
template <typename Message>
OriginSet listed_origins(const Message& message) {
  return {{message.origins().begin(), message.origins().end()}, message.unknown_origin()};
}

/// Returns the origins of a lot or certificate of any rules version. The set is never empty: a mixed record without a
/// list is of unknown origin.
template <typename Record>
OriginSet origins_of(const Record& record) {
  OriginSet origins = listed_origins(record);
  if (!record.origin().empty()) origins.known.insert(record.origin());
  if (origins.empty()) origins.has_unknown = true;
  return origins;
}

/// Writes the set to a lot or certificate. REQUIRES: the rules version has RulesFeature::kOriginSets.
template <typename Record>
void set_origins(Record& record, const OriginSet& origins) {
  record.set_origin(origins.single());
  record.mutable_origins()->Assign(origins.known.begin(), origins.known.end());
  record.set_unknown_origin(origins.has_unknown);
}

}  // namespace kimberlite::ledger
