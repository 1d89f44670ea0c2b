// A register map records how to read an office's register: the field of each column, and the user's answers to
// questions. The command line stores it as an editable TOML file in the home folder, and the web console stores it in
// the browser. Thread-safe: plain values.
#pragma once

#include <array>
#include <boost/json.hpp>
#include <filesystem>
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
/// The key of a status column. A row with a word for "cancelled" in this column is skipped.
inline constexpr std::string_view kCancelledKey = "cancelled";

struct RegisterMap {
  /// The user's answers, by column label, field key or cell text.
  using Answers = std::map<std::string, std::string>;

  std::string event;  ///< the event of each row, such as "cert.issue"
  /// Pairs of a column label and the JSON key of its field. An empty key means that the column is ignored.
  std::vector<std::pair<std::string, std::string>> columns;
  Answers defaults;  ///< by field key: the value for rows that omit the field
  Answers values;    ///< translations of the office's own codes: "ANTW" -> "EC"
  Answers notation;  ///< by column: an example of its format, "1234.56", "1234,56", "31/12/2026" or "12/31/2026"
  Answers empty;     ///< by column: whether empty cells repeat the value above ("above") or have none ("none")
  Answers totals;    ///< totals that the user allows to differ from the rows; each value is "differs"

  /// Returns the required fields of the event that have neither a column nor a default.
  [[nodiscard]] std::vector<std::string> missing() const;
  /// Returns the field key of a column, or an empty string if the column is ignored or unknown.
  [[nodiscard]] std::string key_of(const std::string& column) const;
  friend bool operator==(const RegisterMap&, const RegisterMap&) = default;
};

/// The sections of a map that hold answers, with their names in TOML and JSON.
inline constexpr std::array<std::pair<std::string_view, RegisterMap::Answers RegisterMap::*>, 5> kAnswerParts{{
    {"default", &RegisterMap::defaults},
    {"values", &RegisterMap::values},
    {"notation", &RegisterMap::notation},
    {"empty", &RegisterMap::empty},
    {"totals", &RegisterMap::totals},
}};

/// Formats the map as TOML, with comments on missing fields and open questions.
std::string format_register_map(const RegisterMap& map, std::span<const Question> questions = {});
/// Returns the bytes that represent the map in the digest of an imported register.
std::string register_map_digest_input(const RegisterMap& map);
/// Parses a map from TOML. Fails with BAD_CONFIGURATION, which lists every error with its key.
Result<RegisterMap> parse_register_map(std::string_view toml, const std::string& file);

/// Converts the map to the JSON form that the web console stores: {"event": ..., "columns": {...}, "default": {...}}.
boost::json::object register_map_to_json(const RegisterMap& map);
/// Parses a map from JSON. Every section is optional. Fails with BAD_REQUEST, which names the invalid section.
Result<RegisterMap> register_map_from_json(const boost::json::object& object);

/// Returns the path of the file in `folder` that stores the map for registers with the headings `names`. `event` is the
/// event that the user chose, or empty.
std::filesystem::path register_map_path(const std::filesystem::path& folder, const std::vector<std::string>& names,
                                        const std::string& event);

}  // namespace kimberlite::registers
