// The entry point for reading an import file. It accepts registers (one row per certificate), tables of statistics,
// sheets of write-offs, event sheets (one row per event) and NDJSON (one JSON object per line, as in scenario files).
// Thread-safe: pure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/registers/import_line.h"
#include "node/registers/reading.h"
#include "node/registers/reading_options.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::registers {

/// Guesses the format from the file name, or from the first bytes if the extension is unknown.
ImportFormat format_of(std::string_view file_name, std::string_view bytes = {});

struct ImportFile {
  /// SHA-256 of the file and of the column mapping that determines its events. Envelope nonces derive from this digest
  /// and the line number.
  Digest digest;
  std::vector<ImportLine> lines;        ///< in file order, except as order_for_allocation() moves them
  std::set<std::string> notices;        ///< notes for the user, such as the detected encoding
  std::optional<SheetReading> reading;  ///< set unless the file is NDJSON
  std::string sheet;                    ///< workbooks only: name of the sheet that was read
  std::vector<std::string> sheets;      ///< workbooks only: names of all visible sheets
  bool has_expectations = false;        ///< whether the file itself gives any line an `expect` value
};

/// Parses an import file. An error in a single line is stored in that line's `fault`. Fails with BAD_REQUEST or
/// NOT_UTF8 only if the whole file is unreadable or has more than kRowsMax rows. Errors from `options.saved` are passed
/// on.
Result<ImportFile> read_import(std::string_view bytes, const ReadingOptions& options);

}  // namespace kimberlite::registers
