// Reads the styles of an .ods workbook: the number formats of cells, which text is struck through, and which sheets and
// rows are hidden. Not thread-safe.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/registers/workbook/archive.h"
#include "node/registers/workbook/number.h"

namespace kimberlite::registers {

class OdsStyles : public PartReader {
 public:
  OdsStyles() : PartReader(Namespaces::kAll) {}

  bool on_open(const PartElement& element, const PartAttributes& attributes) override;
  void on_close(const PartElement& element) override;
  void on_text(std::string_view text) override;

  /// Returns the number format that a cell style applies to a stored number. A style without a format inherits it from
  /// its parent.
  [[nodiscard]] const NumberFormat& cell_format(std::string_view style, std::string_view number) const;
  [[nodiscard]] bool strikes_cell(std::string_view style) const { return strikes(cells_, style).value_or(false); }
  /// Returns whether the style of a paragraph or span strikes text through, or nullopt if it does not decide that.
  [[nodiscard]] std::optional<bool> strikes_text(std::string_view style) const { return strikes(texts_, style); }
  [[nodiscard]] bool hides_sheet(std::string_view style) const { return hidden_.contains(style); }
  [[nodiscard]] bool hides_row(std::string_view style) const { return flat_rows_.contains(style); }

 private:
  struct Style {
    std::string format;
    std::string parent;
    std::optional<bool> struck;
  };
  using Styles = std::map<std::string, Style, std::less<>>;
  struct Format {
    NumberFormat own;
    /// The names of other formats, each of which replaces this one if its condition is the first that holds.
    std::vector<std::pair<FormatCondition, std::string>> others;
  };

  static std::optional<bool> strikes(const Styles& styles, std::string_view style);
  void open_style(const PartAttributes& attributes);
  bool open_in_format(const PartElement& element, const PartAttributes& attributes);

  std::map<std::string, Format, std::less<>> formats_;
  Styles cells_;
  Styles texts_;
  std::set<std::string, std::less<>> hidden_;
  std::set<std::string, std::less<>> flat_rows_;  ///< row styles without height
  std::string style_name_;                        ///< name of the style that is being read
  Style* style_{};                                ///< the cell or text style that is being read, or null
  Format* format_{};                              ///< the number format that is being read, or null
  std::string literal_;                           ///< literal text in the current number format since its last digits
  bool in_literal_{};
  int digits_behind_{};  ///< number of digits after a literal that is embedded between digits
  bool has_digits_{};
  bool is_scaled_{};
};

}  // namespace kimberlite::registers
