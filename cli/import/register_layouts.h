// Stores in the home folder how the columns of an office's registers are read, including the user's corrections. Each
// column layout has its own file. A column that one layout defines is reused in new layouts. Not thread-safe.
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

  /// Returns the stored mapping for these column labels, or one merged from other layouts. Fails if the layout's file
  /// is invalid.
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

/// Writes an empty register to a new file, or to standard output.
ExitCode write_template(const Context& context, const std::string& file);

}  // namespace kimberlite::cli
