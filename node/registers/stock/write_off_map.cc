#include "node/registers/stock/write_off_map.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstddef>
#include <span>
#include <utility>

#include "node/registers/mapping/columns.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/mapping/map_proposal.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/sheet/row_content.h"
#include "node/registers/stock/allocated_rows.h"

namespace kimberlite::registers {
namespace {

/// The number of rows whose reasons show what a table is.
constexpr std::size_t kSampledReasonsMax = 200;

constexpr auto kWriteOffKinds =
    std::to_array<std::pair<WordList, std::string_view>>({{Word::kPolished, "polished"},
                                                          {Word::kIndustrialUse, "used_in_industry"},
                                                          {Word::kProcessingLoss, "lost_in_processing"},
                                                          {Word::kLostOrStolen, "lost_or_stolen"},
                                                          {Word::kSeized, "seized"},
                                                          {Word::kNeverThere, "never_there"}});

/// What a heading suggests. A column that says so explicitly, as "Rough weight" does, precedes one such as "Weight".
struct WriteOffHeading {
  std::string key = {};
  bool is_explicit = false;
};

WriteOffHeading write_off_heading(const std::string& name) {
  const HeadingMeaning meaning = meaning_of_heading(name);
  const std::string rest = without_words(Word::kConnective, without_words(Word::kWriteOff, name));
  const auto is = [&](WordList list) { return is_word(list, name) || is_word(list, rest); };
  const bool is_rough = contains_word(Word::kUnworked, name);
  const bool is_weight =
      without_words(Word::kWeight, without_ledger_units(without_words(Word::kUnworked, rest))).empty();
  if (names_polished_goods(name)) return {};
  if (is_weight && (is_rough || contains_word(Word::kWeight, name)) && !name.contains('$') &&
      !normalized_words(name).contains("usd"))
    return {"carats", is_rough};
  if (meaning.may_be("carats")) return {"carats", is_rough};
  if (is_bare_date_heading(name) || is_bare_date_heading(rest)) return {std::string(kWriteOffDateKey), true};
  const std::string period = statistics_key_of(statistics_key_of(name).empty() ? rest : name);
  if (period == "month" || period == "period") return {std::string(kWriteOffDateKey)};
  if (period == "year") return {period};
  if (is(Word::kReason)) return {"kind", true};
  if (is(Word::kCompany)) return {"trader", rest.ends_with(" id") || rest.ends_with(" code")};
  if (is(Word::kRemark)) return {"cause"};
  if (is(Word::kReference) || (rest != normalized_words(name) && is_word(Word::kRowNumber, rest)))
    return {std::string(kReferenceKey)};
  if (meaning.may_be(kOriginKey) || rest == "origins") return {std::string(kOriginKey)};
  if (meaning.may_be(kSourcesKey) || is(Word::kLot)) return {std::string(kSourcesKey), meaning.may_be(kSourcesKey)};
  return meaning.may_be(kNumberKey) && !is_word(Word::kRowNumber, name) ? WriteOffHeading{std::string(kSourcesKey)}
                                                                        : WriteOffHeading();
}

/// Returns true if a cell of the column states `kind`, or any kind if that is empty.
bool states_write_off_kind(const Table& table, std::size_t column, std::string_view kind = {}) {
  return std::ranges::any_of(std::span(table.rows).first(std::min(table.rows.size(), kSampledReasonsMax)),
                             [&](const Row& row) {
                               const std::string stated = write_off_kind_of(cell_text(row, column));
                               return kind.empty() ? !stated.empty() : stated == kind;
                             });
}

std::vector<WriteOffHeading> write_off_headings(const Table& table) {
  std::vector<WriteOffHeading> headings;
  for (std::size_t at = 0; at < table.names.size(); ++at) {
    WriteOffHeading& heading = headings.emplace_back(write_off_heading(table.names[at]));
    const std::string own = column_key(table.names[at]);
    if (own == "cause" && !states_write_off_kind(table, at)) heading = {own};
    if ((own == "kind" || own == "type") && states_write_off_kind(table, at)) heading = {"kind"};
  }
  return headings;
}

/// Gives `key` to the one column of `candidates`, or asks which it is.
void assign_write_off_key(const std::string& key, const std::vector<std::string>& candidates, SheetReading& reading) {
  for (auto& [label, assigned] : reading.map.columns) {
    if (std::ranges::count(candidates, label) == 0) continue;
    const std::string unit = key == "carats" ? meaning_of_heading(label).other_unit : "";
    assigned = kUndecidedKey;
    if (!unit.empty())
      reading.ask(other_unit_question(label, unit, key));
    else if (candidates.size() == 1)
      assigned = key;
    else
      reading.ask(two_columns_question(label, key, {key, ""}));
  }
}

}  // namespace

std::string write_off_kind_of(std::string_view cell) {
  const auto* const found =
      std::ranges::find_if(kWriteOffKinds, [&](const auto& kind) { return is_word(kind.first, cell); });
  return found == kWriteOffKinds.end() ? std::string() : std::string(found->second);
}

bool names_polished_goods(std::string_view heading) {
  return contains_word(Word::kYield, heading) ||
         (contains_word(Word::kPolished, heading) && !contains_word(Word::kUnworked, heading));
}

bool lists_write_offs(const Table& table) {
  const auto has_heading = [&](auto test) { return std::ranges::any_of(table.names, test); };
  const auto is_weight = [](const std::string& name) {
    return contains_word(Word::kWeight, name) || contains_word(Word::kUnworked, name);
  };
  const auto is_about_trade = [](const std::string& name) {
    const HeadingMeaning meaning = meaning_of_heading(name);
    return meaning.is("importer") || meaning.is("expiry_date") || !local_date_key_of(name).empty() ||
           is_word(Word::kExports, name) || is_word(Word::kImports, name);
  };
  if (!has_heading(is_weight) || has_heading(is_about_trade)) return false;
  const auto is_named = [](const std::string& text) { return contains_word(Word::kWriteOff, text); };
  if (is_named(table.sheet) || std::ranges::any_of(table.titles, is_named, text_of_row)) return true;

  const std::vector<WriteOffHeading> headings = write_off_headings(table);
  const auto has_key = [&](std::string_view key) {
    return std::ranges::count(headings, key, &WriteOffHeading::key) > 0;
  };
  // Certificates are lost and seized too, and statistics have a kind "industrial".
  const bool has_numbers = has_heading(is_number_heading);
  for (std::size_t at = 0; at < headings.size(); ++at)
    if (headings[at].key == "kind" && (headings[at].is_explicit || has_key("trader")) &&
        states_write_off_kind(table, at, has_numbers || !headings[at].is_explicit ? "polished" : ""))
      return true;
  return !has_numbers && has_key("trader") && (has_heading(is_named) || has_heading(names_polished_goods));
}

Result<void> map_write_offs(const Table& table, const RegisterMap& known, SheetReading& reading) {
  if (!can_allocate(reading.rules_version))
    return fail(Reason::BAD_REQUEST, "file",
                absl::StrCat("this sheet lists write-offs, which need rules version 5, but the network uses version ",
                             reading.rules_version, ", or its nodes are offline"),
                "Import the file once `kimberlite status` shows version 5.");
  std::vector<WriteOffHeading> headings = write_off_headings(table);
  std::vector<std::string> keys;
  for (std::size_t at = 0; at < table.labels.size(); ++at) {
    std::string& key = keys.emplace_back(known.key_of(table.labels[at]));
    if (key == kUndecidedKey || (is_value_key(key) && std::ranges::count(kWriteOffKeys, key) == 0) ||
        (key == "carats" && names_polished_goods(table.labels[at])))
      key.clear();
    if (!key.empty() || known.is_dismissed(table.labels[at])) headings[at] = {};
  }
  RegisterMap& map = reading.map = map_with_columns(known, kWriteOffEvent, table, keys);
  // A remembered date or weight would also apply to next month's sheet.
  std::erase_if(map.defaults, [](const auto& one) {
    return one.first != "kind" && one.first != "trader" && one.first != kOriginKey && one.first != "cause";
  });
  for (const std::string_view key : kWriteOffKeys) {
    std::vector<std::string> candidates;
    for (const bool is_explicit : {true, false}) {
      if (map.has_key(key) || !candidates.empty()) break;
      for (std::size_t at = 0; at < table.labels.size(); ++at)
        if (headings[at].key == key && headings[at].is_explicit == is_explicit) candidates.push_back(table.labels[at]);
    }
    assign_write_off_key(std::string(key), candidates, reading);
  }
  return {};
}

}  // namespace kimberlite::registers
