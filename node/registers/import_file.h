// The entry point for reading an import file. It accepts registers (one row per certificate), event sheets (one row per
// event) and NDJSON (one JSON object per line, as in scenario files). Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/registers/import_line.h"
#include "node/registers/question.h"
#include "node/registers/register_map.h"
#include "node/registers/register_rows.h"
#include "node/registers/table.h"
#include "proto/base/error.h"
#include "proto/digest.h"
#include "proto/text/countries.h"

namespace kimberlite::registers {

enum class ImportFormat { kNdjson, kSheet };

/// Guesses the format from the file name, or from the first bytes if the extension is unknown.
ImportFormat format_of(std::string_view file_name, std::string_view bytes = {});

/// A callback that returns the saved column mapping for a register with these column labels, or an empty map if there
/// is none.
using KnownColumns = std::function<Result<RegisterMap>(const std::vector<std::string>& labels)>;

struct ReadingOptions {
  ImportFormat format = ImportFormat::kSheet;
  TableSource source;             ///< the file name and encoding in it also apply to NDJSON
  std::string event;              ///< the event that each register row becomes; empty: inferred from the columns
  std::string party;              ///< code of the participant whose office keeps the register; empty if unknown
  ParticipantNames participants;  ///< empty if unknown
  KnownColumns known;
};

/// Details of how a register was interpreted, for the user to review.
struct RegisterReading {
  RegisterMap map;
  std::vector<std::string> examples;  ///< a sample cell for each column of `map`
  std::vector<Question> questions;
  std::vector<SkippedRow> skipped;
  Totals totals;

  /// Returns true if the user must answer a question before anything may be signed.
  [[nodiscard]] bool has_blocking_questions() const;
};

struct ImportFile {
  /// SHA-256 of the file and, for a register, of its column mapping. Envelope nonces derive from this digest and the
  /// line number.
  Digest digest;
  std::vector<ImportLine> lines;
  std::vector<std::string> unread;               ///< event sheets only: headings that match no field
  std::set<std::string> notices;                 ///< notes for the user, such as the detected encoding
  std::optional<RegisterReading> register_read;  ///< set only if the file is a register
  std::string sheet;                             ///< workbooks only: name of the sheet that was read
  std::vector<std::string> sheets;               ///< workbooks only: names of all visible sheets
  bool has_expectations = false;                 ///< whether the file itself gives any line an `expect` value
};

/// Parses an import file. An error in a single line is stored in that line's `fault`. Fails with BAD_REQUEST or
/// NOT_UTF8 only if the whole file is unreadable. Errors from `options.known` are passed on.
Result<ImportFile> read_import(std::string_view bytes, const ReadingOptions& options);

inline constexpr std::size_t kImportLinesMax = 1'000'000;

}  // namespace kimberlite::registers
