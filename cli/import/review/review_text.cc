#include "cli/import/review/review_text.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/terminal/message_fields.h"
#include "cli/terminal/table.h"
#include "node/registers/value_marks.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

using registers::ValueMark;

/// The width of a table without its line numbers. Further columns go into another table.
constexpr std::size_t kReviewTableWidthMax = 104;
constexpr std::string_view kEncryptedValueField = "encrypted_value";
constexpr std::string_view kEmptyCellText = "-";

constexpr std::array<std::pair<std::string_view, std::string_view>, 8> kMarkLegend{{
    {mark_name(ValueMark::kDefault), "the default value of this column layout"},
    {mark_name(ValueMark::kAbove), "repeated from a row above"},
    {mark_name(ValueMark::kAnswer), "changed by your answer to a question"},
    {mark_name(ValueMark::kCompany), "the pseudonym that your office's records have for the name in the cell"},
    {mark_name(ValueMark::kDerived), "follows from other cells"},
    {kAddedMark, "set by the import, such as the id of a record or a new key"},
    {kTodayMark, "the row has no date, so the event counts on the day on which you send it"},
    {kFilledMark, "not stated in the row, and filled in as follows:"},
}};

struct ReviewCell {
  std::string text;  ///< empty if the field is not set
  std::string_view mark;
  bool operator==(const ReviewCell&) const = default;
};

struct ReviewColumn {
  std::string name;
  std::vector<ReviewCell> cells;  ///< one for each line of the section
};

/// The events of one kind.
struct ReviewSection {
  std::string action;
  bool is_added{};
  std::vector<std::uint64_t> lines = {};
  std::vector<ReviewColumn> columns = {};

  /// Sets a cell of the last line.
  void set(const std::string& name, ReviewCell cell) {
    auto column = std::ranges::find(columns, name, &ReviewColumn::name);
    if (column == columns.end()) column = columns.insert(column, {name, std::vector<ReviewCell>(lines.size())});
    column->cells.back() = std::move(cell);
  }
};

/// Returns a goods line as "710231 8.00 ct 90.00 USD", and names the fields of other messages.
std::string nested_text(const boost::json::object& message) {
  std::string text;
  for (const FlatField& field : flatten_fields(message))
    if (field.path == "carats" || field.path == "usd")
      absl::StrAppend(&text, text.empty() ? "" : " ", field.value, field.path == "usd" ? " USD" : " ct");
    else if (text.empty() && (field.path == "hs" || field.path == "number"))
      text = field.value;
    else
      absl::StrAppend(&text, text.empty() ? "" : ", ", field.path, "=", field.value);
  return text;
}

std::string reviewed_text(const boost::json::value& value) {
  if (value.is_null()) return "";
  if (value.is_bool()) return value.get_bool() ? "yes" : "no";
  if (value.is_object()) return nested_text(value.get_object());
  if (!value.is_array()) return json_text(value);
  std::vector<std::string> entries;
  for (const boost::json::value& entry : value.get_array()) entries.push_back(reviewed_text(entry));
  return absl::StrJoin(entries, "; ");
}

void add_to_section(std::uint64_t line, const ReviewedEvent& event, ReviewSection& section) {
  section.lines.push_back(line);
  for (ReviewColumn& column : section.columns) column.cells.emplace_back();
  section.set("signed by", {event.signer, {}});
  for (const auto& [key, value] : event.fields) {
    const std::string name(key);
    ReviewCell cell{reviewed_text(value), event.marks.contains(name) ? event.marks.at(name) : std::string_view()};
    if (name == kEncryptedValueField) cell.text = "the US dollars, which go on the ledger only in encrypted form";
    if (name == "first_value") cell.text = "the rest of the receipt's US dollars, in encrypted form";
    if (value.is_null() && cell.mark == kFilledMark) cell.text = "(not known yet)";
    if (cell.mark == kTodayMark) cell.text = event.today;
    if (cell.text == kEmptyCellText) cell.text = "\"" + cell.text + "\" (as text)";
    section.set(name, std::move(cell));
  }
}

std::vector<ReviewSection> sections_of(const SigningReview& review) {
  std::vector<ReviewSection> sections;
  for (const auto& [line, events] : review.rows())
    for (const ReviewedEvent& event : events) {
      auto section = std::ranges::find_if(sections, [&](const ReviewSection& one) {
        return one.action == event.action && one.is_added == event.is_added;
      });
      if (section == sections.end()) section = sections.insert(section, {event.action, event.is_added});
      add_to_section(line, event, *section);
    }
  return sections;
}

std::string with_mark(const std::string& text, std::string_view mark) {
  return (text.empty() ? std::string(kEmptyCellText) : text) + (mark.empty() ? "" : " [" + std::string(mark) + "]");
}

/// Returns the heading for a Table, and then the cells. A mark that all cells have goes into the heading.
std::vector<std::string> column_texts(const ReviewColumn& column) {
  const std::string_view first = column.cells.front().mark;
  const bool shares_mark = std::ranges::all_of(column.cells, [&](const ReviewCell& one) { return one.mark == first; });
  const bool is_figure = column.name.ends_with("carats") || column.name.ends_with("usd") || column.name == "parcels";
  std::vector texts{(is_figure ? ">" : "") + with_mark(column.name, shares_mark ? first : "")};
  for (const ReviewCell& cell : column.cells) texts.push_back(with_mark(cell.text, shares_mark ? "" : cell.mark));
  return texts;
}

void print_review_table(const std::vector<std::uint64_t>& lines, std::span<const std::vector<std::string>> columns,
                        std::ostream& out) {
  const auto row = [&](std::string first, std::size_t at) {
    std::vector cells{std::move(first)};
    for (const std::vector<std::string>& column : columns) cells.push_back(column[at]);
    return cells;
  };
  Table table(row(">  line", 0));
  for (std::size_t at = 0; at < lines.size(); ++at) table.add(row(std::to_string(lines[at]), at + 1));
  out << '\n';
  table.print(out);
}

void print_review_section(const ReviewSection& section, std::ostream& out) {
  FieldList shared;
  std::vector<std::string> unset;
  std::vector<std::vector<std::vector<std::string>>> tables;
  std::size_t width = 0;
  for (const ReviewColumn& column : section.columns) {
    const ReviewCell& first = column.cells.front();
    if (std::ranges::any_of(column.cells, [&](const ReviewCell& one) { return one != first; })) {
      std::vector<std::string> texts = column_texts(column);
      const std::size_t needed = display_width(std::ranges::max(texts, {}, display_width)) + 2;
      if (tables.empty() || width + needed > kReviewTableWidthMax) {
        tables.emplace_back();
        width = 0;
      }
      width += needed;
      tables.back().push_back(std::move(texts));
    } else if (first == ReviewCell()) {
      unset.push_back(column.name);
    } else {
      shared.add("  " + column.name, with_mark(first.text, first.mark));
    }
  }
  shared.add("  left empty", absl::StrJoin(unset, ", "));
  out << "\nTo be signed: " << section.action << (section.is_added ? ", which the import adds" : "");
  if (tables.empty())
    out << (section.lines.size() == 1 ? " for line " : " for lines ") << absl::StrJoin(section.lines, ", ") << ":\n";
  else
    out << " for these " << format_count(section.lines.size()) << " rows. Each has:\n";
  shared.print(out);
  for (const auto& columns : tables) print_review_table(section.lines, columns, out);
}

void print_mark_legend(const SigningReview& review, std::ostream& out) {
  std::set<std::string_view> used;
  // The events in which a field was filled in, by its name and the description of its default.
  std::map<std::string, std::map<std::string, std::set<std::string>>> filled;
  for (const auto& [line, events] : review.rows())
    for (const ReviewedEvent& event : events)
      for (const auto& [name, mark] : event.marks) {
        used.insert(mark);
        if (mark != kFilledMark) continue;
        const auto& type = *event_kind_named(event.action)->type;
        const bool is_single_origin = event.action == "cert.issue" && name == "origin";
        const std::string source(describe_default(*field_named(type, is_single_origin ? "origins" : name)));
        // The date of a step has no default in the schema.
        filled[name][source.empty() ? "today at your office" : source].insert(event.action);
      }
  if (used.empty()) return;
  FieldList legend;
  for (const auto& [mark, meaning] : kMarkLegend)
    if (used.contains(mark)) legend.add("  [" + std::string(mark) + "]", meaning);
  for (const auto& [name, sources] : filled)
    for (const auto& [source, actions] : sources)
      legend.add(
          "", absl::StrCat("  ", name, sources.size() > 1 ? " in " + absl::StrJoin(actions, ", ") : "", ": ", source));
  out << "\nA marked value does not come from the row's own cells:\n";
  legend.print(out);
}

}  // namespace

void print_signing_review(const SigningReview& review, std::ostream& out) {
  for (const ReviewSection& section : sections_of(review)) print_review_section(section, out);
  print_mark_legend(review, out);
  if (review.next_line() != 0)
    out << "\nThe rows from line " << review.next_line() << " on are not shown. Use `--check --lines "
        << review.next_line() << "..` to see up to " << format_count(kReviewedRowsMax) << " of them.\n";
  if (!review.rows().empty() || review.next_line() != 0) out << '\n';
}

}  // namespace kimberlite::cli
