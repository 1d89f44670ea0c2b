#include "node/registers/workbook/grid.h"

#include <algorithm>
#include <tuple>

#include "node/registers/workbook/archive.h"

namespace kimberlite::registers {
namespace {

std::unexpected<Error> budget_exceeded() {
  return workbook_fault("this workbook has too many cells or too much text", "Split it into smaller workbooks.");
}

std::uint64_t cell_position(std::uint64_t line, std::size_t column) {
  return line * kColumnsMax + column;
}

}  // namespace

std::unexpected<Error> too_many_workbook_rows() {
  return workbook_fault("this workbook has too many rows",
                        "The limit is " + std::to_string(kRowsMax) +
                            " rows in all sheets together, including hidden ones. Split it into smaller workbooks.");
}

void TextStrike::add_run(std::string_view text, std::optional<bool> struck) {
  if (is_blank_text(text)) return;
  if (!struck) follows_cell = true;
  if (struck.value_or(false)) has_struck_run = true;
}

Result<void> GridBuilder::set(Row& row, std::size_t column, CellValue value) {
  const std::size_t more = column < row.cells.size() ? 0 : column + 1 - row.cells.size();
  if (!spend_budget(budget_.cells, more) || !spend_budget(budget_.text_bytes, value.text.size()))
    return budget_exceeded();
  if (more > 0) row.cells.resize(column + 1);
  row.cells[column] = std::move(value.text);
  if (value.exact && row.exact.size() <= column) row.exact.resize(column + 1);
  if (column < row.exact.size()) row.exact[column] = value.exact;
  if (value.struck) row.struck = true;
  columns_ = std::max(columns_, row.cells.size());
  return {};
}

Result<void> GridBuilder::put(std::uint64_t line, std::size_t column, CellValue value) {
  if (is_blank_text(value.text)) return {};
  const std::uint64_t last = grid_.rows.empty() ? 0 : grid_.rows.back().line;
  if (line < std::max<std::uint64_t>(last, 1) || line > kLinesMax || column >= kColumnsMax)
    return damaged_workbook("a cell has an invalid position");
  if (line != last) {
    if (!spend_budget(budget_.rows, 1)) return too_many_workbook_rows();
    const std::size_t cells = grid_.rows.empty() ? 0 : grid_.rows.back().cells.size();
    grid_.rows.push_back({.line = line, .cells = {}, .hidden = rows_hidden_});
    // reserve the previous row's size, because automatic growth could double the memory use
    grid_.rows.back().cells.reserve(cells);
  }
  if (!value.other_dollar.empty()) grid_.other_dollars.try_emplace(column, value.other_dollar);
  if (value.struck) struck_cells_.push_back(cell_position(line, column));
  return set(grid_.rows.back(), column, std::move(value));
}

Result<void> GridBuilder::repeat_row(std::size_t times) {
  if (times == 0) return {};
  const Row& row = grid_.rows.back();
  std::size_t bytes = 0;
  for (const std::string& cell : row.cells) bytes += cell.size();
  if (!spend_budget(budget_.rows, times)) return too_many_workbook_rows();
  if (!spend_budget(budget_.cells, times * row.cells.size()) || !spend_budget(budget_.text_bytes, times * bytes))
    return budget_exceeded();
  repetitions_.push_back({.row = grid_.rows.size() - 1, .times = times});
  return {};
}

Result<void> GridBuilder::comment(std::uint64_t line, std::string text) {
  if (is_blank_text(text)) return {};
  if (!spend_budget(budget_.comments, 1))
    return workbook_fault("this workbook has more than " + std::to_string(kCommentsMax) + " comments",
                          "Split it into smaller workbooks.");
  if (!spend_budget(budget_.text_bytes, text.size())) return budget_exceeded();
  grid_.comments.push_back({.line = line, .text = std::move(text)});
  return {};
}

Result<void> GridBuilder::merge(const MergedArea& area) {
  if (!spend_budget(budget_.merged_areas, 1)) return budget_exceeded();
  merged_.push_back(area);
  return {};
}

Result<Grid> GridBuilder::finish() && {
  for (const auto& [row, times] : repetitions_)
    for (std::size_t time = 1; time <= times; ++time) grid_.rows.emplace_back(grid_.rows[row]).line += time;
  if (!repetitions_.empty()) std::ranges::sort(grid_.rows, {}, &Row::line);
  std::ranges::sort(grid_.comments, {}, [](const CellComment& note) { return std::tie(note.line, note.text); });
  std::ranges::sort(struck_cells_);
  // Users merge entire rows and columns, so clip each area to the rows and columns that hold data.
  for (const MergedArea& area : merged_) {
    const auto first = std::ranges::lower_bound(grid_.rows, area.first_line, {}, &Row::line);
    if (first == grid_.rows.end() || first->line != area.first_line) continue;
    if (first->cells.size() <= area.first_column || first->cells[area.first_column].empty()) continue;
    const CellValue value{
        .text = first->cells[area.first_column],
        .exact = first->is_exact(area.first_column),
        .struck = std::ranges::binary_search(struck_cells_, cell_position(area.first_line, area.first_column))};
    for (auto row = first; row != grid_.rows.end() && row->line <= area.last_line; ++row) {
      for (std::size_t column = area.first_column; column <= area.last_column && column < columns_; ++column) {
        if (row == first && column == area.first_column) continue;
        TRY(set(*row, column, value));
        if (row->merged.size() <= column) row->merged.resize(column + 1);
        row->merged[column] = row != first;
      }
    }
  }
  return std::move(grid_);
}

}  // namespace kimberlite::registers
