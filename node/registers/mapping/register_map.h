// A register map records how to read an office's spreadsheet: the field of each column, and the user's answers to
// questions. The command line stores it as an editable TOML file in the home folder, and the web console stores it in
// the browser. Thread-safe: plain values.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/registers/question.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// The key of the column of certificate numbers, which every register must have.
inline constexpr std::string_view kNumberKey = "number";
/// The key of a column whose meaning the user has not decided yet.
inline constexpr std::string_view kUndecidedKey = "?";
/// The key of a status column. A row that this column marks as cancelled is skipped.
inline constexpr std::string_view kCancelledKey = "cancelled";
/// The key of a column of currencies or units. A row in other units than carats and US dollars is rejected.
inline constexpr std::string_view kUnitKey = "unit";

/// Returns true if a column with this key supplies a value for the events.
bool is_value_key(std::string_view key);

/// Answers that several sections share.
inline constexpr std::string_view kIgnore = "ignore";
inline constexpr std::string_view kSkipBelow = "skip_below";
inline constexpr std::string_view kSkip = "skip";
inline constexpr std::string_view kImport = "import";
inline constexpr std::string_view kJoin = "join";
inline constexpr std::string_view kReject = "reject";
inline constexpr std::string_view kAllocate = "allocate";
inline constexpr std::string_view kNoValue = "none";
/// The answer in RegisterMap::empty that an empty received figure equals the certificate's.
inline constexpr std::string_view kAsDeclared = "declared";
/// The answer in RegisterMap::empty that an empty date is the day of the import.
inline constexpr std::string_view kToday = "today";
/// The key in RegisterMap::notes that stands for every note.
inline constexpr std::string_view kEveryName = "*";
/// The keys of RegisterMap::rows.
inline constexpr std::string_view kStruckRows = "struck through";
inline constexpr std::string_view kHiddenRows = "hidden";
inline constexpr std::string_view kRowsWithoutNumber = "without a number";
inline constexpr std::string_view kRowsWithoutSources = "without sources";
inline constexpr std::string_view kRepeatedPeriods = "repeated periods";
/// The value in RegisterMap::ignored for a column that may hold anything but cancellations, units and found weights.
inline constexpr std::string_view kAnyText = "any text";

struct RegisterMap {
  /// The user's answers, by column label, field key or cell text.
  using Answers = std::map<std::string, std::string, std::less<>>;

  std::string event;  ///< the event of each row, such as "cert.issue"; empty if each row names its own event
  /// Pairs of a column label and the JSON key of its field. An empty key means that the column is ignored.
  std::vector<std::pair<std::string, std::string>> columns;
  Answers defaults;  ///< by field key: the value for rows that omit the field
  Answers values;    ///< translations of the office's own codes: "ANTW" -> "EC"
  Answers notation;  ///< by column: an example of its format, such as "1234,56" or "31/12/2026"
  Answers empty;     ///< by column: whether empty cells repeat the value above ("above") or have none ("none")
  Answers totals;    ///< totals that the user allows to differ from the rows; each value is "differs"
  /// By column: the condition on which it is ignored, such as "empty" or "always Issued". An ignored column that is
  /// not listed here was dismissed by the user.
  Answers ignored;
  Answers rounding;  ///< by column: how to round amounts with more than two decimals
  Answers swapped;   ///< by column and a hash of its dates: whether the spreadsheet swapped day and month
  Answers prefix;    ///< by column: the prefix of certificate numbers that lack one
  Answers status;    ///< by "column: text": whether rows with this status or remark are skipped or imported
  Answers rows;      ///< how to treat kinds of rows, such as kStruckRows
  Answers notes;     ///< by the text of a title or note: kIgnore, kSkipBelow or kJoin
  Answers sheets;    ///< the other sheets that the user dismissed; each value is kIgnore

  /// Returns the required fields of a register's event that have neither a column nor a default.
  [[nodiscard]] std::vector<std::string> missing() const;
  /// Returns the field key of a column, or an empty string if the column is ignored or unknown.
  [[nodiscard]] std::string key_of(std::string_view column) const;
  /// Returns the index of the first of a table's `labels` that has this key, or their number.
  [[nodiscard]] std::size_t find(const std::vector<std::string>& labels, std::string_view key) const;
  [[nodiscard]] bool has_column(std::string_view column) const;
  /// Returns true if a column has this key.
  [[nodiscard]] bool has_key(std::string_view key) const;
  /// Returns true if a column or a default has this key, or if the field follows from columns with part keys.
  [[nodiscard]] bool supplies(std::string_view key) const;
  /// Returns true if the user chose to ignore this column.
  [[nodiscard]] bool is_dismissed(std::string_view column) const;
  friend bool operator==(const RegisterMap&, const RegisterMap&) = default;
};

/// Returns the answer with this name, or "" if there is none.
std::string_view answer_in(const RegisterMap::Answers& answers, std::string_view name);
/// Returns the map's answer to a question that is not about a column's key, or "" if there is none.
std::string_view answer_to(const Question& question, const RegisterMap& map);

/// Returns the keys that a column can have in a sheet of this event. `event` is empty for an event sheet. REQUIRES:
/// any other `event` is a known event.
std::vector<std::string> column_keys(std::string_view event, std::uint32_t rules_version);

/// Formats the map as TOML, with comments on missing fields and open questions.
std::string format_register_map(const RegisterMap& map, std::span<const Question> questions = {});
/// Returns the bytes that represent the map in the digest of an imported sheet.
std::string register_map_digest_input(const RegisterMap& map);
/// Parses a map from TOML. Fails with BAD_CONFIGURATION, which lists every error with its key.
///
/// Files without a `version` do not record which columns and notes the user dismissed. So that their imports
/// keep working, the result ignores all of them, unless they mention a cancellation, another unit or a second weight.
Result<RegisterMap> parse_register_map(std::string_view toml, const std::string& file);

/// Converts the map to the JSON form that the web console stores: {"event": ..., "columns": {...}, "default": {...}}.
boost::json::object register_map_to_json(const RegisterMap& map);
/// Parses a map from JSON. Every section is optional. Fails with BAD_REQUEST, which names the invalid section.
Result<RegisterMap> register_map_from_json(const boost::json::object& object);

}  // namespace kimberlite::registers
