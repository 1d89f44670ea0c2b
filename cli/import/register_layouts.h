// Remembers how to read the columns of registers, which are an office's spreadsheets of certificates. The mapping from
// columns to event fields, with the user's corrections, is stored in the home folder. Each set of column headings (a
// layout) has its own file. A new layout reuses the mappings of known columns. Not thread-safe.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "cli/import/import_file.h"
#include "cli/terminal/context.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// The file name that selects standard input or output.
inline constexpr std::string_view kStandardInput = "-";

/// Returns the folder for import journals and column layouts.
std::filesystem::path imports_folder(const Context& context);

class RegisterLayouts {
 public:
  /// `event` is the value of --event, and may be empty. REQUIRES: `context` outlives this object.
  RegisterLayouts(const Context& context, std::string event) : context_(context), event_(std::move(event)) {}

  /// Returns the stored column mapping for these headings. If there is none, assembles one from other stored layouts
  /// that have some of the same headings. Fails if the stored file is invalid.
  Result<registers::RegisterMap> load(const std::vector<std::string>& labels);
  /// Saves the register's column mapping, unless this layout already has a file. Fails with STORE_IO.
  Result<void> save_if_new(const registers::RegisterReading& reading);

  /// Returns whether the user has reviewed every column before, in this layout or in another.
  [[nodiscard]] bool all_columns_reviewed() const { return reviewed_; }
  /// Returns the path of this layout's file. It is empty if the home folder has no valid genesis document.
  [[nodiscard]] const std::filesystem::path& file() const { return file_; }

 private:
  const Context& context_;
  std::string event_;
  std::filesystem::path file_;
  bool is_saved_ = false;
  bool reviewed_ = false;
};

/// Writes an empty register, a CSV template with one row to fill in per certificate, to a new file or to standard
/// output.
ExitCode write_template(const Context& context, const std::string& file);

}  // namespace kimberlite::cli
