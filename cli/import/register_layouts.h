// Stores the column mappings of spreadsheets, with the user's answers, in the home folder. Each set of column headings
// (a layout) has its own file. Not thread-safe.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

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
  /// REQUIRES: `context` outlives this object.
  explicit RegisterLayouts(const Context& context) : context_(context) {}

  /// Loads the map of the layout with this id, if it has one, and those of the other layouts. Fails if the layout's own
  /// file is invalid.
  Result<registers::SavedMaps> load(const std::string& layout);
  /// Writes the map and its open questions to the file of the layout that was loaded last, if the file lacks any of
  /// them. Fails with STORE_IO.
  Result<void> save(const registers::SheetReading& reading);

  /// Returns the path of this layout's file. It is empty if the home folder has no valid genesis document.
  [[nodiscard]] const std::filesystem::path& file() const { return file_; }

 private:
  const Context& context_;
  std::filesystem::path file_;
  std::optional<registers::RegisterMap> saved_;
};

/// Writes an empty register, a CSV template with one row to fill in per certificate, to a new file or to standard
/// output.
ExitCode write_template(const Context& context, const std::string& file);

}  // namespace kimberlite::cli
