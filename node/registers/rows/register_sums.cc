#include "node/registers/rows/register_sums.h"

#include <absl/strings/str_cat.h>

#include <algorithm>

#include "kimberlite/v1/options.pb.h"
#include "node/registers/mapping/column_fields.h"
#include "node/registers/rows/cell_values.h"
#include "proto/base/decimal.h"
#include "proto/messages/event.h"

namespace kimberlite::registers {

RegisterSums::RegisterSums(const RegisterColumns& columns) : columns_(columns) {
  for (std::size_t at = 0; at < columns.size(); ++at)
    if (can_sum(columns[at].field)) sums_.push_back({.column = at});
}

void RegisterSums::add(const Row& row, bool is_sent) {
  for (Sums& sums : sums_) {
    if (!sums.readable || !is_filled(row, sums.column)) continue;
    const auto read = columns_.amount(row, sums.column);
    sums.readable = read && checked_add(sums.all.written, *read);
    if (!sums.readable) continue;
    for (Sum* sum : {&sums.all, &sums.since_last}) {
      sum->written += *read;
      sum->sent += is_sent ? *read : 0;
    }
  }
}

bool RegisterSums::is_sum(const Row& row) const {
  bool any = false;
  for (const Sums& sums : sums_) {
    if (!sums.readable || !is_filled(row, sums.column)) continue;
    const auto read = columns_.amount(row, sums.column);
    if (!read || !sums.include(*read)) return false;
    any = true;
  }
  return any;
}

void RegisterSums::compare(const Row& row, SheetReading& reading) {
  for (Sums& sums : sums_) {
    const auto read = columns_.amount(row, sums.column);
    if (read && sums.readable && sums.include(*read))
      ++reading.totals.matching_totals;
    else if (read && sums.readable)
      ask_about_total(row.line, columns_[sums.column].key, cell_text(row, sums.column), sums.all.sent, reading);
    sums.since_last = {};
  }
}

void ask_about_total(std::uint64_t line, const std::string& key, const std::string& total, std::int64_t sum,
                     SheetReading& reading) {
  if (reading.map.totals.contains(total)) return;
  const std::string shown = format_figure(key, sum);
  reading.ask_blocking(
      "totals", total, "total_differs", {{"line", line}, {"field", key}, {"total", total}, {"sum", shown}},
      absl::StrCat("The total of ", key, " on line ", line, " is ", total, ", but its rows add up to ", shown,
                   ". Look for a missing or wrong row, or answer \"differs\" to import anyway."),
      {"differs"});
}

void add_to_totals(const ImportLine& line, Totals& totals) {
  if (!line.event) return;
  const auto content = open_event(*line.event);
  const auto& message = *content->message;
  const auto& reflection = *message.GetReflection();
  ++totals.events;
  bool dated = false;
  for (const auto* field : fields_in(*content->kind->type)) {
    if (can_sum(field)) {
      // Few certificates have the parts of mixed production.
      if (field_option(*field).since() > content->kind->since && !reflection.HasField(message, field)) continue;
      std::int64_t& sum = totals.sums[json_name(*field)];
      sum = checked_add(sum, figure_in(message, *field)).value_or(sum);
    } else if (!dated && is_date_field(field) && reflection.HasField(message, field)) {
      const std::int32_t day = reflection.GetInt32(message, field);
      const auto [first, last] = totals.days.value_or(std::pair(day, day));
      totals.days = {std::min(first, day), std::max(last, day)};
      dated = true;
    }
  }
}

}  // namespace kimberlite::registers
