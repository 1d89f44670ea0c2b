// Reads everything that a certificate's goods came from, and divides the certificate's weight among it. Each record
// passes its share on to its sources, in proportion to the carats that it drew from each. The time is linear in the
// number of records and draws, however many paths lead through them. Thread-safe, except for the database argument.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "node/tables/custody/fine_weight.h"
#include "node/tables/sqlite.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// How much of an ancestry is read. The nearest records come first, and the notes after all certificates.
struct AncestryLimits {
  std::size_t records = 50'000;
  std::size_t draws = 200'000;
};

/// Stands in for the voucher of a source that the reader may not see, or that lies beyond the limits.
inline constexpr std::string_view kNotTraced = "not_traced";

/// A certificate, a lot, or a production or purchase note.
struct Ancestor {
  struct Draw {
    std::size_t source{};  ///< An index into Ancestry::records.
    std::int64_t centicarats{};
    FineWeight share = 0;  ///< The part of the traced certificate's weight that came through this draw.
  };
  struct Note {
    std::string kind;  ///< "production" or "purchase".
    std::string licence;
    std::string licence_kind;
    std::string holder;
    std::string mined;            ///< The last day of mining.
    std::string licence_revoked;  ///< The time of revocation.
    int depth{};                  ///< The fewest draws that lead here from a certificate.
  };

  std::string name;
  /// True if carats entered international trade here: for production, a recorded certificate, a lot, and a source that
  /// is not traced. Such a source has the origins of the certificate that drew on it, which include its own.
  bool is_entry{};
  /// Such as "BW; NA; unknown". It may be empty unless this is an entry or the traced certificate.
  std::string origins = {};
  std::string vouched_by = {};
  std::string zone = {};  ///< The zone on a certificate, or the area of a note's licence.
  Note note = {};         ///< Empty for a certificate or lot.
  /// The sources of a re-export or purchase, the export note of production, or the successor of a replaced certificate.
  std::vector<Draw> draws = {};
  FineWeight share = 0;  ///< The part of the traced certificate's weight that came through this record.
};

struct Ancestry {
  std::int64_t weight_centicarats{};  ///< The traced certificate's weight, after any correction.
  std::vector<Ancestor> records;      ///< The traced certificate is the first.
};

/// Reads the ancestry of the certificate `id`, which must exist. Fails like Statement::step(), and with BAD_REQUEST if
/// the tables hold records that the rules cannot have written, such as a cycle.
Result<Ancestry> read_ancestry(Database& database, const std::string& id, const AncestryLimits& limits = {});

}  // namespace kimberlite::tables
