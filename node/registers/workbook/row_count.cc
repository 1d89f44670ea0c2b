#include "node/registers/workbook/row_count.h"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string_view>

#include "node/registers/workbook/grid.h"

namespace kimberlite::registers {
namespace {

/// The count gives up at a row that has more bytes of XML than this.
constexpr std::size_t kCountedRowBytesMax = std::size_t{1024} * 1024;

struct RawTag {
  std::string_view name;        ///< with its prefix; empty for an end tag
  std::string_view attributes;  ///< ends with a slash if the element is empty

  [[nodiscard]] bool is(std::string_view local_name) const { return without_prefix(name) == local_name; }
  [[nodiscard]] bool has_content() const { return !attributes.ends_with('/'); }
  /// Returns the bytes from the start of an attribute's value, or an empty string. `key` ends with an equals sign.
  [[nodiscard]] std::string_view value_after(std::string_view key) const {
    const std::size_t at = attributes.find(key);
    return at == std::string_view::npos ? "" : attributes.substr(std::min(at + key.size() + 1, attributes.size()));
  }
};

/// Returns the first complete tag, and removes the bytes up to its end from `xml`.
std::optional<RawTag> take_raw_tag(std::string_view& xml) {
  const std::size_t begin = xml.find('<');
  const std::size_t end = xml.find('>', begin);
  if (end == std::string_view::npos) return std::nullopt;
  const std::string_view inside = xml.substr(begin + 1, end - begin - 1);
  xml.remove_prefix(end + 1);
  const auto name_end =
      std::ranges::find_if(inside, [](char sign) { return sign == '/' || (sign > 0 && sign <= ' '); });
  return RawTag{.name = {inside.begin(), name_end}, .attributes = {name_end, inside.end()}};
}

/// Returns true if the bytes certainly begin with visible text. An entity or an escape could stand for white space.
bool begins_with_visible_text(std::string_view xml) {
  const std::size_t at = xml.find_first_not_of(" \t\r\n");
  return at != std::string_view::npos && !std::string_view("<&_\"'").contains(xml[at]);
}

struct RowSyntax {
  std::string_view element;
  std::size_t bytes_min{};                          ///< size of the shortest row with a value that programs write
  std::function<bool(std::string_view)> has_value;  ///< receives the XML inside a row
};

/// Adds the complete rows at the start of `xml` to `rows`. Returns the number of bytes that it has finished with.
std::size_t count_complete_rows(std::string_view xml, const RowSyntax& syntax, std::uint64_t& rows) {
  std::string end_tag;
  for (std::string_view rest = xml;;) {
    const std::size_t finished = xml.size() - rest.size();
    const auto tag = take_raw_tag(rest);
    if (!tag) return finished;
    if (!tag->is(syntax.element) || !tag->has_content()) continue;
    end_tag.assign("</").append(tag->name).append(">");
    // memmem() is several times faster than string_view::find(), which stops at every tag.
    const auto* end = static_cast<const char*>(::memmem(rest.data(), rest.size(), end_tag.data(), end_tag.size()));
    if (end == nullptr) return finished;
    const std::string_view row = rest.substr(0, static_cast<std::size_t>(end - rest.data()));
    if (syntax.has_value(row))
      rows += std::min<std::uint64_t>(number_in(tag->value_after("number-rows-repeated="), 1), kLinesMax);
    rest.remove_prefix(row.size() + end_tag.size());
  }
}

Result<void> check_row_count(WorkbookArchive& archive, const std::vector<std::string>& parts, const RowSyntax& syntax) {
  std::uint64_t bytes_left = 0;
  for (const std::string& part : parts) {
    if (archive.size_of(part) > kUnpackedBytesMax - bytes_left) return unpacked_too_large();
    bytes_left += archive.size_of(part);
  }
  std::uint64_t rows = 0;
  std::string pending;
  // The count ends as soon as the remaining bytes are too few to exceed the limit, so most workbooks skip it.
  const auto is_undecided = [&] {
    return rows <= kRowsMax && rows + (bytes_left + pending.size()) / syntax.bytes_min > kRowsMax && bytes_left > 0;
  };
  for (const std::string& part : parts) {
    if (!is_undecided()) break;
    pending.clear();
    TRY(archive.unpack(part, [&](std::string_view piece) {
      bytes_left -= std::min<std::uint64_t>(piece.size(), bytes_left);
      pending += piece;
      pending.erase(0, count_complete_rows(pending, syntax, rows));
      return pending.size() <= kCountedRowBytesMax && is_undecided();
    }));
  }
  if (rows > kRowsMax) return too_many_workbook_rows();
  return {};
}

}  // namespace

Result<void> check_xlsx_row_count(WorkbookArchive& archive, const std::vector<std::string>& parts,
                                  const std::function<bool(std::size_t)>& is_blank_string) {
  constexpr std::string_view kShortestRow = "<row><c><v>1</v></c></row>";
  const auto has_value = [&](std::string_view row) {
    RawTag cell;
    while (const auto tag = take_raw_tag(row)) {
      if (tag->is("c")) cell = *tag;
      if ((!tag->is("v") && !tag->is("t")) || !begins_with_visible_text(row)) continue;
      const std::string_view type = cell.value_after("t=");
      const bool is_shared = type.starts_with("s\"") || type.starts_with("s'");
      if (!is_shared || !is_blank_string(number_in(row, SIZE_MAX))) return true;
    }
    return false;
  };
  return check_row_count(archive, parts, {.element = "row", .bytes_min = kShortestRow.size(), .has_value = has_value});
}

Result<void> check_ods_row_count(WorkbookArchive& archive, const std::string& part) {
  constexpr std::string_view kShortestRow =
      "<table:table-row><table:table-cell><text:p>1</text:p></table:table-cell></table:table-row>";
  const auto has_value = [](std::string_view row) {
    while (const auto tag = take_raw_tag(row)) {
      if (tag->is("table-cell") && begins_with_visible_text(tag->value_after("value="))) return true;
      if ((tag->is("p") || tag->is("span") || tag->is("a")) && begins_with_visible_text(row)) return true;
    }
    return false;
  };
  return check_row_count(archive, {part},
                         {.element = "table-row", .bytes_min = kShortestRow.size(), .has_value = has_value});
}

}  // namespace kimberlite::registers
