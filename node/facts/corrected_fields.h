// Lists what a correction changes, for reviews, histories, printed copies and e-mail. Thread-safe if the opener and the
// state reader are.
#pragma once

#include <boost/json/array.hpp>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "proto/confidential/value.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// Stands for an encrypted price that does not open.
inline constexpr std::string_view kUnopenedPrice = "confidential";
/// The maximum number of applied corrections that are read for one record.
inline constexpr std::size_t kAppliedCorrectionsMax = 50;

/// One changed detail. The values are written as in JSON, with lists joined by ", ". An empty value means none.
struct FieldChange {
  std::string field;  ///< A code such as "carats", "received_usd" or "source".
  std::string of;     ///< The HS code, source or note, if the detail is part of a list.
  std::string before;
  std::string after;

  [[nodiscard]] bool is_price() const { return field.ends_with("usd"); }
  bool operator==(const FieldChange&) const = default;
};

/// Returns the JSON names of the fields of a certificate that `correct.certificate` can change, and that are compared
/// simply as text. The list comes from the schema, in its order.
const std::vector<std::string>& plain_details();

/// Returns the details that differ, including the carats held from sources and notes, and the receipt. The result has
/// all plaintext prices of the copies, and the encrypted ones that `open` opens.
std::vector<FieldChange> changes_between(const v1::CorrectedRecord& before, const v1::CorrectedRecord& after,
                                         const ValueOpener& open = {});

/// Returns the English name of the detail in lower case, such as "carats from BW-0002601".
std::string change_label(const FieldChange& change);
/// Returns [{"field": ..., "of": ..., "before": ..., "after": ...}], without an empty "of".
boost::json::array changes_to_json(const std::vector<FieldChange>& changes);

/// Returns a record's applied corrections, newest first, from its `last_correction`. The list ends after
/// kAppliedCorrectionsMax entries, or before one that `state` hides. The last entry's `previous` is then not empty.
std::vector<v1::CorrectionRecord> applied_corrections(const StateReader& state, std::string last_correction);

}  // namespace kimberlite::facts
