#include "node/tables/writing/row_batch.h"

#include <variant>

#include "proto/base/assert.h"

namespace kimberlite::tables {

RowBatch::RowBatch(std::size_t columns) : columns_(columns) {
  KIMBERLITE_ASSERT(columns > 0 && columns <= kRowSourceColumnsMax, "a table's columns fit into a batch");
}

RowSource::Value RowBatch::value(std::size_t row, std::size_t column) const {
  if (column >= columns_) return {};
  const Cell& cell = cells_[row * columns_ + column];
  if (cell.kind == Cell::Kind::kNull) return {};
  if (cell.kind == Cell::Kind::kNumber) return cell.value;
  return std::string_view(texts_.data() + cell.value, cell.text_bytes);
}

std::string RowBatch::select() const {
  return "SELECT " + column_names(columns_) + " FROM " + kRowSourceName + "(?) WHERE true";
}

RowBatch& RowBatch::add(std::int64_t number) {
  cells_.push_back({.kind = Cell::Kind::kNumber, .value = number});
  return *this;
}

RowBatch& RowBatch::add(std::string_view text) {
  cells_.push_back(
      {Cell::Kind::kText, static_cast<std::uint32_t>(text.size()), static_cast<std::int64_t>(texts_.size())});
  texts_.append(text);
  return *this;
}

RowBatch& RowBatch::add_null() {
  cells_.emplace_back();
  return *this;
}

RowBatch& RowBatch::add_value(const Value& value) {
  if (const auto* number = std::get_if<std::int64_t>(&value)) return add(*number);
  const auto* text = std::get_if<std::string_view>(&value);
  return text == nullptr ? add_null() : add(*text);
}

Result<void> RowBatch::run(Statement& statement) {
  KIMBERLITE_ASSERT(cells_.size() % columns_ == 0, "the last row of a batch is complete");
  Result<void> done = statement.bind_pointer(0, static_cast<RowSource*>(this), kRowSourceName).run();
  clear();
  return done;
}

void RowBatch::clear() {
  cells_ = std::vector<Cell>();
  std::string().swap(texts_);
}

}  // namespace kimberlite::tables
