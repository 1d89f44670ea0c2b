#include "node/registers/rows/part_columns.h"

#include <string>

#include "node/registers/mapping/column_fields.h"
#include "node/registers/rows/cell_values.h"
#include "proto/base/decimal.h"
#include "proto/text/bare_entries.h"

namespace kimberlite::registers {

PartColumns::PartColumns(const RegisterColumns& columns) : columns_(columns), drawn_(columns.find(kDrawnKey)) {
  for (const std::string_view code : kRoughCodes)
    goods_.push_back({columns.find(goods_key("carats", code)), columns.find(goods_key("usd", code))});
}

Result<std::int64_t> PartColumns::amount_in(const Row& row, std::size_t column) const {
  const std::string cell = columns_.value(row, column);
  if (cell.empty() || cell == "-" || cell == "\u2013") return 0;
  auto amount = columns_.amount(row, column);
  if (!amount) amount.error().field = columns_[column].key;
  return amount;
}

Result<PartColumns::Goods> PartColumns::goods_of(const Row& row) const {
  Goods goods;
  for (std::size_t at = 0; at < goods_.size(); ++at) {
    const std::string_view code = kRoughCodes.at(at);
    TRY_ASSIGN(const std::int64_t weight, amount_in(row, goods_[at][0]));
    TRY_ASSIGN(const std::int64_t value, amount_in(row, goods_[at][1]));
    if (weight == 0 && value == 0) continue;
    if (weight == 0 || value == 0)
      return fail(Reason::BAD_AMOUNT, goods_key(weight == 0 ? "carats" : "usd", code),
                  "each HS code needs both a weight and a value", "Enter both figures, or neither.");
    goods.entries.push_back(
        boost::json::object{{"hs", code}, {"carats", format_hundredths(weight)}, {"usd", format_hundredths(value)}});
    // The ledger refuses totals that differ from their parts.
    goods.weight_centicarats = checked_add(goods.weight_centicarats, weight).value_or(0);
    goods.value_cents = checked_add(goods.value_cents, value).value_or(0);
  }
  return goods;
}

Result<std::int64_t> PartColumns::add_drawn_weight(const Row& row, boost::json::object& fields) const {
  if (drawn_ == columns_.size()) return 0;
  TRY_ASSIGN(const std::int64_t weight, amount_in(row, drawn_));
  boost::json::value* sources = fields.if_contains(kSourcesKey);
  const bool needs_weight = sources != nullptr && is_bare_entry(*sources);
  if (needs_weight && weight == 0)
    return fail(Reason::BAD_AMOUNT, std::string(kDrawnKey), "the source has no weight",
                "Enter the carats drawn from it.");
  if (!needs_weight && weight > 0)
    return fail(Reason::BAD_AMOUNT, std::string(kDrawnKey), "the carats drawn belong to exactly one source",
                "Give each source a row of its own, with its number and its carats drawn.");
  if (needs_weight) sources->get_array().front().get_object()["carats"] = format_hundredths(weight);
  return weight;
}

Result<void> PartColumns::settle_further_source(const Row& first, Row& row) const {
  const std::string source = columns_.value(row, kSourcesKey);
  if (source.empty() || row.cells.size() < columns_.size()) return {};
  const auto has = [&](std::size_t column) { return !columns_.value(row, column).empty(); };
  const auto repeats = [&](std::size_t column) {
    return has(column) && columns_.value(row, column) == columns_.value(first, column);
  };
  const std::size_t weight = columns_.find("carats");
  const std::size_t value = columns_.find("usd");
  const std::size_t code = columns_.find("hs");
  const bool draws_part = has(drawn_) ? amount_in(row, drawn_).value_or(0) != amount_in(row, weight).value_or(0)
                                      : source.find_first_of(":(=") != std::string::npos;
  if (repeats(weight) && draws_part) {
    for (std::size_t at = 0; at < columns_.size(); ++at)
      if (at != drawn_ && (at == code || can_sum(columns_[at].field)) && repeats(at)) row.cells[at].clear();
  } else if (repeats(value)) {
    return fail(Reason::BAD_AMOUNT, "usd",
                "line " + std::to_string(row.line) +
                    " repeats the value of the first row, which could be the total or the value of each source",
                "Enter the total in the first row, and leave the other cells empty.");
  } else if ((has(weight) ? !draws_part : has(value)) && !has(code) && code < columns_.size() &&
             !cell_text(first, code).contains(':')) {
    row.cells[code] = cell_text(first, code);
  }
  return {};
}

}  // namespace kimberlite::registers
