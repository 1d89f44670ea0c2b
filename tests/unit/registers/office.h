// An office that imports sheets, and keeps its answers as the command line does. Not thread-safe.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "node/registers/import_file.h"

namespace kimberlite::registers::test {

class Office {
 public:
  /// The office signs for BW, in a network of AO, BW, EC and IN.
  Office();

  /// Reads a file, and saves its map. Returns one line for each event, error ("!"), question ("?", or "??" if it blocks
  /// signing), group of joined rows ("+") and skipped row ("-"). If the file is refused, returns the error.
  std::string read(std::string_view bytes);
  /// Stores an answer in the map of the file that was read last.
  void answer(const std::string& part, const std::string& name, const std::string& value);
  /// Replaces the map of the file that was read last with this TOML text.
  void replace_map(std::string toml) { layouts_.at(file_.reading->layout) = std::move(toml); }
  /// Returns the file of failed rows for the lines with a fault in the file that was read last, and for `also`.
  [[nodiscard]] std::string failed(const std::vector<std::uint64_t>& also = {}) const;
  [[nodiscard]] const ImportFile& file() const { return file_; }

  ReadingOptions options;
  bool lists_missing_fields = false;  ///< most tests leave out columns that they do not need

 private:
  std::map<std::string, std::string> layouts_;  ///< TOML text by layout id
  std::string bytes_;
  ImportFile file_;
};

/// Returns an .xlsx workbook. Each line of `text` is a row with cells separated by commas. Numbers and dates such as
/// 2026-12-01 are stored as numbers, with a format that hides decimals. A row that begins with "~" is struck through,
/// and one that begins with "^" is hidden.
/// The line "#NAME" begins a sheet, "#hidden NAME" a hidden one, and "#merge A1:B2" merges cells.
std::string workbook_of(const std::string& text);

}  // namespace kimberlite::registers::test
