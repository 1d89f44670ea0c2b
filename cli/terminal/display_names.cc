#include "cli/terminal/display_names.h"

#include <absl/strings/str_replace.h>

namespace kimberlite::cli {
namespace {

struct DisplayName {
  std::string_view table;  ///< empty if the name applies to all tables and records
  std::string_view name;
  std::string_view shown;
};

constexpr DisplayName kDisplayNames[] = {
    {"", "concerned", "motion is about this party"},
    {"", "hindrance", "dry run error"},
    {"", "in words", "free text only"},
    {"", "issuing body", "issuing office"},
    {"", "receiving body", "receiving office"},
    {"", "recording body", "recording office"},
    {"", "reexported ct", "re-exported ct"},
    {"check", "genuine", "number was issued"},
    {"check", "order", "instruction"},
    {"check", "text", "explanation"},
    {"check", "title", "result"},
    {"check", "weight", "weight check"},
    {"holdings", "left ct", "remaining ct"},
    {"holdings", "participant", "held by"},
    {"holdings", "possible left ct", "possible remaining ct"},
    {"holdings", "weight ct", "whole record ct"},
    {"indicators", "ask", "ask from"},
    {"indicators", "minimum", "minimum sample"},
    {"indicators", "not here", "why not listed"},
    {"indicators", "urgent", "urgent from"},
    {"indicators", "watch", "watch from"},
    {"mining_trace", "drawn ct", "transferred ct"},
    {"mining_trace", "drawn by", "transferred to"},
    {"stock_balances", "left ct", "remaining ct"},
    {"stock_balances", "lots", "open lots"},
    {"stock_balances", "owner", "trader"},
    {"trace", "drawn ct", "transferred ct"},
    {"trace", "drawn since ct", "re-exported ct"},
    {"trace", "way", "relation"},
    {"written_off", "body", "office"},
    {"written_off", "cancelled", "undone"},
};

}  // namespace

std::string display_label(std::string_view label) {
  const std::size_t colon = label.rfind(": ");
  const std::size_t begin = colon == std::string_view::npos ? 0 : colon + 2;
  return std::string(label.substr(0, begin)) + display_heading("", label.substr(begin));
}

std::string display_heading(std::string_view table, std::string_view name) {
  for (const DisplayName& each : kDisplayNames)
    if (each.name == name && (each.table.empty() || each.table == table)) return std::string(each.shown);
  return std::string(name);
}

std::string display_cell(std::string_view table, std::string_view column, std::string text) {
  if (table == "trace" && column == "way")
    return absl::StrReplaceAll(text, {{"came from", "source"},
                                      {"this one", "this certificate"},
                                      {"replaced by", "replacement"},
                                      {"went to", "re-export"}});
  if (table == "today" && column == "remarks" && text.ends_with(" supports"))
    return absl::StrReplaceAll(text, {{" supports", " required supporters"}});
  if (column.ends_with("status") && text == "held_back") return "held back";
  if (column == "quantity" && text == "broken_seals") return "seals_not_confirmed";
  if (table != "anomalies") return text;
  if (column == "level" && text == "ask") return "ask for an explanation";
  if (column != "detail") return text;
  if (text == "1 certificates") return "1 certificate";
  if (text.starts_with("USD a carat "))
    return absl::StrReplaceAll(
        text, {{"USD a carat ", "USD per carat: "}, {" in,", " at import,"}, {" out", " at re-export"}});
  return absl::StrReplaceAll(text, {{"the middle of ", "the median of "}, {"; before ", "; previously "}});
}

}  // namespace kimberlite::cli
