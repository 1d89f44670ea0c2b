#include "node/registers/rows/company_cells.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "kimberlite/v1/options.pb.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/sheet/ditto_marks.h"
#include "proto/base/digits.h"
#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"
#include "proto/base/utf8.h"
#include "proto/text/pseudonym.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

/// The maximum number of open questions about company names.
constexpr std::size_t kCompanyQuestionsMax = 50;

std::string code_of_text(const std::string& text) {
  return to_upper_ascii(normalize_characters(text));
}

/// Returns true for a text such as "C-1042", which is more likely a code than a name.
bool is_numbered_code(const std::string& text) {
  return is_holder_code(text) && std::ranges::count_if(text, is_decimal_digit) > 0;
}

}  // namespace

const CompanyNames& CompanyCells::companies() {
  if (companies_) return *companies_;
  companies_ = options_.companies ? options_.companies() : CompanyNames();
  for (const auto& [trader, name] : *companies_)
    if (const std::string key = search_key(name); !key.empty()) pseudonyms_[key].push_back(trader);
  return *companies_;
}

bool CompanyCells::is_pseudonym(const std::string& code) {
  if (!is_holder_code(code)) return false;
  if (has_pseudonym_form(code)) return true;
  const auto [known, is_new] = registered_.try_emplace(code);
  if (is_new) known->second = (options_.is_registered && options_.is_registered(code)) || companies().contains(code);
  return known->second;
}

bool CompanyCells::has_no_traders(const std::string& country) {
  const auto participant = country_of(country, options_.participants);
  if (!participant || !options_.is_unconnected) return false;
  const auto [known, is_new] = unconnected_.try_emplace(participant->code);
  if (is_new) known->second = options_.is_unconnected(participant->code);
  return known->second;
}

/// Returns the pseudonym that the user gave for the text, or "" for none. An answer that may be a name does not count.
std::optional<std::string> CompanyCells::answer_about(const std::string& text) {
  const std::string answer(answer_in(reading_.map.values, text));
  if (answer.empty() && !reading_.map.values.contains(text)) return std::nullopt;
  if (answer.empty() || answer == kNoValue) return "";
  std::string code = code_of_text(answer);
  const bool is_code = is_numbered_code(code) && (code == text || !search_key(code).contains(search_key(text)));
  if (is_code || is_pseudonym(code)) return code;
  refused_answers_[text] = answer;
  reading_.map.values.erase(text);
  return std::nullopt;
}

/// Returns the pseudonym of the company with this name, or "" if the row can do without it.
Result<std::string> CompanyCells::resolve_name(const CompanyCell& cell, const std::string& name, bool is_own) {
  const auto named = is_own && !companies().empty() ? pseudonyms_.find(search_key(name)) : pseudonyms_.end();
  const bool is_known = named != pseudonyms_.end();
  if (is_known && named->second.size() == 1) return named->second.front();
  if (cell.is_optional && !is_own) return "";
  if (cell.is_optional && companies().empty()) {
    reading_.notices.insert(
        "Company names are not compared with the certificates' traders, because your office's list of companies is "
        "empty or not available");
    return "";
  }
  boost::json::object values{{"field", cell.key}};
  const std::string_view refused = answer_in(refused_answers_, name);
  if (!refused.empty()) values["refused"] = refused;
  const auto [why, problem] =
      is_known ? std::pair{"ambiguous_company", " is the name of several companies"}
      : is_own
          ? std::pair{"unknown_company", " is not the name of a company that your office has enrolled"}
          : std::pair{"foreign_company", " is a foreign trader, whose pseudonym your office's records do not have"};
  const std::string statement = quoted_excerpt(name) + problem;
  reading_.ask_nonblocking(
      "values", name, why, std::move(values),
      statement + ". " +
          (refused.empty() ? "" : "The answer " + quoted_excerpt(refused) + " is not registered, and may be a name. ") +
          "Which registered pseudonym does it stand for? Answer \"none\" if it has none.",
      is_known ? named->second : std::vector<std::string>(), kCompanyQuestionsMax);
  return fail(Reason::UNKNOWN_TRADER, cell.key, statement,
              "Answer the question about it, or enter its registered pseudonym, such as BW-TRADER-01.");
}

std::optional<Error> CompanyCells::name_in_causes(const boost::json::object& fields) {
  // A shorter name would match parts of ordinary words.
  constexpr std::size_t kNameBytesMin = 6;
  const std::vector<std::string> names = std::exchange(names_of_row_, {});
  for (const auto& field : fields) {
    if ((!field.key().ends_with("cause") && field.key() != "ban_exception") || !field.value().is_string()) continue;
    const std::string text = search_key(field.value().get_string());
    const auto is_in_text = [&](const std::string& name) {
      return name.size() >= kNameBytesMin && text.contains(name);
    };
    const auto [known, is_new] = causes_with_names_.try_emplace(text);
    if (is_new) known->second = !companies().empty() && std::ranges::any_of(pseudonyms_ | std::views::keys, is_in_text);
    if (known->second || std::ranges::any_of(names, is_in_text, search_key))
      return Error{Reason::BAD_REQUEST, field.key(),
                   "the reason names a company, and it would stay on the ledger permanently",
                   "Write \"the importer\" or \"the exporter\" instead."};
  }
  return std::nullopt;
}

std::optional<Error> CompanyCells::resolve(const EventKind& event, CompanyCell& cell, const std::string& destination,
                                           boost::json::object& fields, ValueMarks& marks) {
  CompanyDetails details = std::exchange(cell.details, {});
  if (!is_utf8(cell.text) || !is_utf8(details.name) || !is_utf8(details.address)) return not_utf8_error(cell.key);
  if (is_ditto_mark(cell.text) || is_ditto_mark(details.name) || is_ditto_mark(details.address))
    return Error{Reason::BAD_REQUEST, cell.key, "a ditto mark has nothing above it to repeat", "Enter the company."};
  const bool is_own = cell.key == "trader" ||
                      (event.option->signed_by() == v1::EventOption::EXPORTING_BODY) == (cell.key == "exporter_trader");
  // The lines below a name are its address, as on a printed certificate.
  const std::size_t end = std::min(cell.text.find('\n'), cell.text.size());
  const std::string text(trimmed(std::string_view(cell.text).substr(0, end)));
  if (const std::string_view rest = trimmed(std::string_view(cell.text).substr(end)); !rest.empty())
    details.address.insert(0, std::string(rest).append(details.address.empty() ? "" : "\n"));

  const std::string code = code_of_text(text);
  const bool is_code = (reading_.is_download && is_holder_code(text)) || is_pseudonym(code);
  const bool is_name = !is_code && !text.empty() && text != "-" && code != "NONE" && !is_word(Word::kUnknown, text);
  if (!is_name && end < cell.text.size())
    return Error{Reason::UNKNOWN_TRADER, cell.key, "the cell has further lines below " + quoted_excerpt(text),
                 "Move names and addresses to columns of their own."};
  Result<std::string> pseudonym = is_code ? code : "";
  std::optional<ValueMark> mark;
  if (auto answer = answer_about(text)) {
    pseudonym = *std::move(answer);
    mark = ValueMark::kAnswer;
  } else if (is_name) {
    cell.is_optional = cell.is_optional || (!is_own && !is_numbered_code(text) && has_no_traders(destination));
    pseudonym = resolve_name(cell, text, is_own);
  }
  const bool has_pseudonym = pseudonym && !pseudonym->empty();
  if (has_pseudonym && is_name && !mark) mark = ValueMark::kCompany;
  if (has_pseudonym) fields[cell.key] = *pseudonym;
  if (mark) marks.emplace(cell.key, *mark);
  const bool is_own_code = has_pseudonym && is_numbered_code(text);
  if (is_name && !is_own_code && mark != ValueMark::kCompany && details.name.empty()) details.name = text;
  if (!details.name.empty()) names_of_row_.push_back(details.name);
  if (!is_own)
    cell.details = std::move(details);
  else if (has_pseudonym && details != CompanyDetails())
    reading_.companies.emplace(*pseudonym, std::move(details));
  return pseudonym ? std::nullopt : std::optional(pseudonym.error());
}

}  // namespace kimberlite::registers
