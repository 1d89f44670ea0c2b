// Collects the events that an import would sign, with every field and with the source of each value that the row itself
// does not state. The fields come from the schema, so none can be omitted. Not thread-safe.
#pragma once

#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/registers/import_line.h"

namespace kimberlite::cli {

/// The number of rows that a review shows, and the most that it shows for --lines or --json.
inline constexpr std::size_t kReviewedRowsDefault = 50;
inline constexpr std::size_t kReviewedRowsMax = 1'000;

/// The marks that a review has besides those of registers::mark_name(): a default from the schema, and anything else
/// that the import adds or replaces.
inline constexpr std::string_view kFilledMark = "filled";
inline constexpr std::string_view kAddedMark = "added";
/// Marks an empty date of shipment or receipt, for which the rules use the ledger's date.
inline constexpr std::string_view kTodayMark = "today";

struct ReviewedEvent {
  std::string action;
  std::string signer;          ///< the party, followed by "/" and the office or trader if one signs
  boost::json::object fields;  ///< as from all_fields(); encrypted prices appear in plaintext
  std::map<std::string, std::string_view, std::less<>> marks = {};  ///< by JSON name
  bool is_added = false;   ///< true if no row states the event, as for a trader's acknowledgement
  std::string today = {};  ///< the ledger's date, or empty if no node was asked
};

/// Describes the event `signed_event` of an envelope. `plaintext` is the same event before its prices were encrypted.
/// `line` is the row that states it, or null. REQUIRES: this release knows the event, and `line` has one of its kind.
ReviewedEvent review_signed(const v1::Event& signed_event, const v1::Event& plaintext,
                            const registers::ImportLine* line, std::string signer);
/// Describes a row's event without the ledger. A field that may be filled in later is null, and has kFilledMark.
/// REQUIRES: `line.event` is set.
ReviewedEvent review_uncompleted(const registers::ImportLine& line, std::string signer);

/// Keeps the events of the first rows that sign anything.
class SigningReview {
 public:
  using Rows = std::map<std::uint64_t, std::vector<ReviewedEvent>>;  ///< by line number

  explicit SigningReview(std::size_t rows_max = 0) : rows_max_(rows_max) {}

  /// Returns true if an event of this line would be kept. Lines may come in any order.
  [[nodiscard]] bool has_room_for(std::uint64_t line) const;
  /// Adds an event, and omits the last row if there are too many.
  void add(std::uint64_t line, ReviewedEvent event);
  /// Notes that a line is not shown.
  void omit(std::uint64_t line);

  [[nodiscard]] const Rows& rows() const { return rows_; }
  /// Returns the first line that is not shown, or 0 if all are.
  [[nodiscard]] std::uint64_t next_line() const { return next_line_; }
  /// Returns {"events": [{"line", "action", "signer", "added", "fields", "marks"}]}, with "next_line" unless it is 0.
  [[nodiscard]] boost::json::object to_json() const;

 private:
  std::size_t rows_max_;
  Rows rows_;
  std::uint64_t next_line_ = 0;
};

}  // namespace kimberlite::cli
