#include "node/registers/rows/company_cells.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <utility>

#include "node/registers/mapping/map_proposal.h"
#include "proto/base/digits.h"
#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"
#include "proto/base/utf8.h"

namespace kimberlite::registers {
namespace {

/// The maximum number of open questions about company names.
constexpr std::size_t kCompanyQuestionsMax = 50;

/// Returns true if the trader belongs to the participant that signs the event. Only an export names a foreign trader.
bool is_own_trader(std::string_view event, std::string_view key) {
  return event != kIssueEvent || key == "exporter_trader";
}

}  // namespace

bool is_trader_key(std::string_view key) {
  return key == "exporter_trader" || key == "importer_trader";
}

CompanyCells::CompanyCells(const CompanyNames& companies, SheetReading& reading)
    : companies_(companies), reading_(reading) {
  for (const auto& [trader, name] : companies)
    if (const std::string key = search_key(name); !key.empty()) pseudonyms_[key].push_back(trader);
}

Result<std::string> CompanyCells::resolve(std::string_view event, const std::string& key, const std::string& cell) {
  if (companies_.empty() || !is_trader_key(key) || !is_utf8(cell)) return cell;
  std::string code = to_upper_ascii(normalize_characters(cell));
  if (companies_.contains(code)) return code;
  const auto named = pseudonyms_.find(search_key(cell));
  const bool is_name = named != pseudonyms_.end();
  const bool is_own = is_own_trader(event, key);
  if (is_name && is_own && named->second.size() == 1) return named->second.front();
  if (is_name && is_own) return ask(key, cell, "ambiguous_company", "is the name of several companies", named->second);
  // A name of one word has the form of a pseudonym, and some networks accept any pseudonym.
  if (!is_name && is_holder_code(code) && (std::ranges::any_of(code, is_decimal_digit) || is_answer(cell))) return code;
  if (is_own) return ask(key, cell, "unknown_company", "is not the name of a company that your office has enrolled");
  return ask(key, cell, "foreign_company", "is a foreign trader, whose pseudonym your office's records do not have");
}

bool CompanyCells::is_answer(const std::string& cell) const {
  return std::ranges::any_of(reading_.map.values, [&](const auto& answer) { return answer.second == cell; });
}

std::unexpected<Error> CompanyCells::ask(const std::string& key, const std::string& cell, std::string_view why,
                                         const std::string& problem, std::vector<std::string> choices) {
  const std::string statement = absl::StrCat(quoted_excerpt(cell), " ", problem, ". ");
  reading_.ask({"values",
                cell,
                why,
                {{"field", key}},
                statement + "Which pseudonym does it stand for?",
                std::move(choices),
                false},
               kCompanyQuestionsMax);
  return fail(Reason::UNKNOWN_TRADER, key, statement + "Enter the trader's pseudonym, such as BW-TRADER-01.");
}

}  // namespace kimberlite::registers
