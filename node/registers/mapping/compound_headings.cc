#include "node/registers/mapping/compound_headings.h"

#include <absl/strings/str_cat.h>
#include <utility>

#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/headings.h"

namespace kimberlite::registers {
namespace {

/// Returns the HS code in a text, and the text's other words.
std::pair<std::string_view, std::string> split_rough_code(std::string_view text) {
  constexpr std::size_t kHeadingDigits = 4;
  std::string words = " " + normalized_words(text) + " ";
  for (const std::string_view code : kRoughCodes) {
    const std::string spaced = std::string(code).insert(kHeadingDigits, " ");
    // A spreadsheet stores 7102.10 as 7102.1.
    for (const std::string& form : {spaced + " 00", std::string(code) + "00", spaced, std::string(code),
                                    spaced.substr(0, spaced.find_last_not_of('0') + 1)})
      if (const std::size_t at = words.find(absl::StrCat(" ", form, " ")); at != std::string::npos)
        return {code, words.erase(at, form.size() + 1)};
  }
  return {};
}

std::string only_key_of(std::string_view heading) {
  const HeadingMeaning meaning = meaning_of_heading(heading);
  return meaning.keys.size() == 1 && meaning.other_unit.empty() ? meaning.keys.front() : std::string();
}

}  // namespace

std::string compound_key_of(std::string_view heading) {
  if (!other_unit_in(heading).empty()) return {};
  if (const auto [code, words] = split_rough_code(heading); !code.empty()) {
    const std::string rest = without_words(Word::kGoods, words);
    const std::string figure = rest == "usd" ? rest : only_key_of(rest);
    return figure == "carats" || figure == "usd" ? goods_key(figure, code) : std::string();
  }
  if (std::string key = only_key_of(heading); !key.empty()) return key == kDrawnKey || is_company_key(key) ? key : "";
  if (only_key_of(without_ledger_units(heading).append(" ct")) == kDrawnKey) return std::string(kDrawnKey);
  std::string key = only_key_of(without_words(Word::kFurther, heading));
  return is_repeatable_key(key) ? key : "";
}

std::string_view rough_code_in(std::string_view text) {
  return split_rough_code(text).first;
}

bool is_ledger_heading(std::string_view heading) {
  return heading.ends_with(" (ledger)");
}

}  // namespace kimberlite::registers
