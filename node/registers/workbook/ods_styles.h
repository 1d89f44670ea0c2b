// Reads the styles of an .ods workbook: the number formats of cells, and which sheets are hidden. Not thread-safe.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "node/registers/workbook/archive.h"
#include "node/registers/workbook/number.h"

namespace kimberlite::registers {

class OdsStyles : public PartReader {
 public:
  void on_open(std::string_view element, const PartAttributes& attributes) override;
  void on_close(std::string_view element) override;
  void on_text(std::string_view text) override;

  /// Returns the number format of a cell style. A style without one inherits it from its parent.
  [[nodiscard]] const NumberFormat& cell_format(std::string_view style) const;
  [[nodiscard]] bool hides_sheet(std::string_view style) const { return hidden_.contains(style); }

 private:
  struct CellStyle {
    std::string format;
    std::string parent;
  };

  std::map<std::string, NumberFormat, std::less<>> formats_;
  std::map<std::string, CellStyle, std::less<>> cells_;
  std::set<std::string, std::less<>> hidden_;
  std::string style_;        ///< name of the style that is being read
  std::string format_name_;  ///< name of the number format that is being read; empty outside a format
  NumberFormat format_;
  std::string literal_;  ///< literal text in the current number format since its last digits
  bool in_literal_{};
  int digits_behind_{};  ///< number of digits after a literal that is embedded between digits
  bool has_digits_{};
  std::string positive_;  ///< name of the format that replaces the current one for positive numbers
};

}  // namespace kimberlite::registers
