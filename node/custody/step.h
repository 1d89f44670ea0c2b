// One record in a chain of custody, with its links and its share of the traced certificate's weight. Thread-safe: value
// types.
#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "node/custody/fine_weight.h"
#include "node/custody/record_source.h"
#include "proto/base/error.h"

namespace kimberlite::custody {

/// How much of a chain is read in each direction. The nearest records come first, and the notes after all certificates.
struct ChainLimits {
  std::size_t records = 50'000;
  std::size_t draws = 200'000;
};

/// The most replacements in a row that are followed from a lost certificate to its successor, or back.
inline constexpr int kReplacementsMax = 100;
/// Stands in for the voucher of a source that the reader may not see, or that lies beyond the limits.
inline constexpr std::string_view kNotTraced = "not_traced";

/// A certificate, a lot, or a production or purchase note.
struct Step {
  struct Draw {
    std::size_t source{};  ///< An index into the list that holds this step.
    std::int64_t centicarats{};
    FineWeight share = 0;  ///< The part of the traced certificate's weight that moved through this draw.
    bool is_allocated{};   ///< True if this draw is an allocation, or a path from the traced certificate to it has one.
  };

  Goods goods;       ///< A note has only a name here and, if it is for production, the area of its licence as the zone.
  Note note = {};    ///< Empty for a certificate or lot.
  int note_depth{};  ///< The fewest draws that lead to this note from a certificate.
  /// True if carats entered international trade here: for production, a recorded certificate, a lot, and a source that
  /// is not traced. Such a source has the name and the origins of the certificate that drew on it.
  bool is_entry{};
  /// True for the entry that stands for the mined part of mixed production. It has the name of its certificate, which
  /// draws on it. That draw is never an allocation.
  bool is_mined_part{};
  /// The sources of a re-export or purchase, the export note of production, or the successor of a replaced certificate.
  std::vector<Draw> draws = {};
  FineWeight share = 0;         ///< The part of the traced certificate's weight that moved through this record.
  bool is_beyond_allocation{};  ///< True if a path from the traced certificate to this record has an allocation.
  FineWeight tracked = 0;       ///< In an ancestry, the part of `share` whose path has no allocation.
  /// The part of `tracked` that cannot be followed further: all of it if the draws are allocated or there are none, and
  /// otherwise the carats that a correction or a heavier receipt has added.
  FineWeight uncovered = 0;

  /// Returns true if the origin of carats rests on this record: an entry, an allocation, or a re-export with excess.
  [[nodiscard]] bool brings_goods() const { return is_entry || (note_depth == 0 && uncovered != 0); }
};

/// Returns the BAD_REQUEST error for records that the rules cannot have written, such as a cycle.
inline std::unexpected<Error> impossible_chain(const std::string& name) {
  return fail(Reason::BAD_REQUEST, "number",
              "the records hold a weight or a source for " + name + " that the rules do not allow",
              "If you queried tables, build them again from the log.");
}

}  // namespace kimberlite::custody
