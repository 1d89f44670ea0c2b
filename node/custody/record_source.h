// The records of a chain of custody, and the interface through which they are read. Texts have the form that the query
// tables use, and are empty if a field is unset.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "proto/base/error.h"

namespace kimberlite::custody {

/// The names of a record's sources, each with the centicarats drawn from it.
using NamedDraws = std::vector<std::pair<std::string, std::int64_t>>;

/// A certificate, or a lot of declared stock.
struct Goods {
  std::string name;
  std::string origins = {};  ///< Such as "BW; NA; unknown".
  std::string vouched_by = {};
  std::int64_t weight_centicarats{};
  std::int64_t drawn_centicarats{};  ///< What later re-exports have drawn from these goods.
  bool is_production{};
  std::string zone = {};
  std::string replaces = {};
  std::string replaced_by = {};
  NamedDraws sources = {};
  std::string holder = {};  ///< The participant that declared a lot. Empty for a certificate.
  std::string state = {};
  std::string exporter = {};
  std::string importer = {};
  std::string issue_date = {};
  std::string printed_number = {};
  std::string receipt_vouched_by = {};
  bool is_contested{};
  bool is_presented_twice{};
  /// True if the sources only balance the exporter's stock. False for a replaced certificate, which has no sources.
  bool has_allocated_sources{};
  std::int64_t written_off_centicarats{};
  std::int64_t stocked_centicarats{};  ///< What entered the holder's stock: the received weight, or a lot's weight.
  std::string added = {};              ///< The time at which `motion` added a lot, for the reason `cause`.
  std::string motion = {};
  std::string cause = {};
  std::string ban_exception = {};  ///< Why the importer accepted the goods despite its ban.
  /// Set only for production that is mixed with imported goods: the part that the exporter mined, and where.
  std::int64_t mined_centicarats{};
  std::string mined_origin = {};

  [[nodiscard]] std::int64_t used_centicarats() const { return drawn_centicarats + written_off_centicarats; }
  [[nodiscard]] std::int64_t left_centicarats() const { return stocked_centicarats - used_centicarats(); }
};

/// A production or purchase note, with its licence.
struct Note {
  std::string kind;  ///< "production" or "purchase".
  std::string participant = {};
  std::int64_t weight_centicarats{};
  std::string licence = {};
  std::string licence_kind = {};
  std::string holder = {};
  std::string area = {};
  std::string mined = {};            ///< The last day of mining.
  std::string licence_revoked = {};  ///< The time of revocation.
  std::string buyer_signed = {};     ///< The time at which the buyer signed a purchase note.
  bool is_licence_cancelled{};
  NamedDraws sources = {};
};

/// Names a record that can be corrected.
struct RecordName {
  std::string kind;  ///< "certificate", "licence" or "note".
  std::string name;

  auto operator<=>(const RecordName&) const = default;
};

/// The facts of a record before or after a correction. Those that its kind lacks are unset.
struct CorrectedFacts {
  std::string state;
  std::string importer;
  std::int64_t weight_centicarats{};
  std::int64_t received_centicarats{};
  std::string zone;     ///< A certificate's zone, or a licence's area.
  std::string licence;  ///< The licence of a note.
  std::string origins;  ///< A certificate's origins, as in "AO; RU; unknown".
  std::string licence_kind;
  std::string holder;      ///< The holder of a licence.
  std::string until_date;  ///< The last day of a licence.
  bool is_cancelled{};     ///< True for a cancelled licence or note.
  bool has_allocated_sources{};
  std::string ship_date;
  std::string mined_date;
  bool is_revoked{};
};

/// A correction that has taken effect.
struct Correction {
  RecordName record;
  std::string id;
  std::string action;
  std::string step;       ///< The step that it undid.
  std::string applied;    ///< The time at which it took effect.
  std::string signed_by;  ///< Each signature's office, or else its party or motion, as in "BW-AUTHORITY; IN".
  std::string cause;
  bool widens{};
  std::string removed_origins;
  CorrectedFacts before;
  CorrectedFacts after;
};

/// Reads records for one traversal. A source skips the records that its reader may not see. Not thread-safe.
class RecordSource {
 public:
  virtual ~RecordSource() = default;

  /// Passes the named certificates and lots to `visit`, in order, until it returns false. The origins of a re-export
  /// are a long list, and may be omitted unless `needs_origins` is true or its sources are allocated.
  virtual Result<void> read_goods(const std::vector<std::string>& names, bool needs_origins,
                                  const std::function<bool(Goods)>& visit) = 0;
  /// Returns the certificates that draw on any of the named records and have not returned their draws, in order of
  /// their names and without duplicates. Returns at most `count_max` names.
  virtual Result<std::vector<std::string>> find_reexports(const std::vector<std::string>& names,
                                                          std::size_t count_max) = 0;
  /// Returns the sources of a certificate's export note, or nullopt if it has none. A released note has no sources,
  /// because other exports may have drawn the same carats since.
  virtual Result<std::optional<NamedDraws>> read_export_note(const std::string& number) = 0;
  /// Returns the lost certificate that `number` replaces, or "" if it replaces none.
  virtual Result<std::string> read_replaced(const std::string& number) = 0;
  /// Like read_replaced(), but may return "" if no lost certificate before `number` was corrected.
  virtual Result<std::string> read_replaced_if_corrected(const std::string& number) { return read_replaced(number); }
  virtual Result<std::optional<Note>> read_note(const std::string& id) = 0;
  /// Returns the applied corrections of the records, in their order and each record's oldest first. It may end the list
  /// after `count_max` entries.
  virtual Result<std::vector<Correction>> read_corrections(const std::vector<RecordName>& records,
                                                           std::size_t count_max) = 0;
};

}  // namespace kimberlite::custody
