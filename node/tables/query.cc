#include "node/tables/query.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <limits>
#include <utility>

#include "node/tables/columns.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/base/whole_number.h"
#include "proto/text/countries.h"

namespace kimberlite::tables {
namespace {

constexpr std::string_view kFrom = ".from";
constexpr std::string_view kTo = ".to";
/// The maximum number of conditions in a query. It keeps the SQL well within SQLite's limit on expression depth.
constexpr std::size_t kConditionsMax = 100;
constexpr std::pair<std::string_view, Format> kFormats[] = {{"json", Format::kJson},   {"csv", Format::kCsv},
                                                            {"sheet", Format::kSheet}, {"xlsx", Format::kXlsx},
                                                            {"html", Format::kHtml},   {"atom", Format::kAtom}};

/// Decodes URL escapes, such as "%2D" to "-" and "+" to a space. Fails with BAD_REQUEST if a % lacks two hex digits.
Result<std::string> decoded(std::string_view text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] != '%') {
      plain += text[at] == '+' ? ' ' : text[at];
      continue;
    }
    const auto byte = from_hex(text.substr(at + 1, 2));
    if (!byte || byte->size() != 1)
      return fail(Reason::BAD_REQUEST, "query", "a % in the query must be followed by two hexadecimal digits",
                  "Write a literal % as %25.");
    plain += *byte;
    at += 2;
  }
  return plain;
}

Result<std::size_t> count_of(const std::string& name, const std::string& text, std::size_t most) {
  if (const auto count = parse_whole_number<std::size_t>(text); count && *count <= most) return *count;
  return fail(Reason::BAD_REQUEST, name, "the value must be a whole number from 0 to " + std::to_string(most));
}

/// Replaces a country's name with its code. A member state keeps its own, because its trade is not that of all members.
void resolve_country(Condition& condition) {
  const bool has_codes = has_parties(condition.column) || condition.column == "party" || condition.column == "origin";
  if (!has_codes || is_party_code(condition.value)) return;
  if (const auto country = country_of(condition.value, {})) condition.value = country->code;
}

}  // namespace

Result<Query> parse_query(std::string_view target) {
  Query query;
  bool pages = false;
  const std::size_t mark = target.find('?');
  query.table = target.substr(0, mark);
  std::string_view rest = mark == std::string_view::npos ? "" : target.substr(mark + 1);
  while (!rest.empty()) {
    const std::string_view part = rest.substr(0, rest.find('&'));
    rest.remove_prefix(std::min(rest.size(), part.size() + 1));
    const std::size_t equals = part.find('=');
    if (equals == std::string_view::npos)
      return fail(Reason::BAD_REQUEST, "query", "each condition must have the form column=value");
    auto name = decoded(part.substr(0, equals));
    auto value = decoded(part.substr(equals + 1));
    if (!name || !value) return std::unexpected(name ? value.error() : name.error());
    if (*name == "order") {
      query.order = *std::move(value);
    } else if (*name == "sums") {
      query.sums = *std::move(value);
    } else if (*name == "after") {
      query.after = *std::move(value);
    } else if (*name == "wait_for") {
      TRY_ASSIGN(const auto height, count_of(*name, *value, std::numeric_limits<std::int64_t>::max()));
      query.wait_for = height;
    } else if (*name == "format") {
      const auto known = std::ranges::find(kFormats, *value, &std::pair<std::string_view, Format>::first);
      if (known == std::end(kFormats))
        return fail(Reason::BAD_REQUEST, "format", "the format must be json, csv, sheet, xlsx, html or atom");
      query.format = known->second;
    } else if (*name == "limit" || *name == "offset") {
      constexpr std::size_t kOffsetMax = 100'000'000;
      TRY_ASSIGN(const auto count, count_of(*name, *value, *name == "limit" ? kRowsMax : kOffsetMax));
      (*name == "limit" ? query.limit : query.offset) = count;
      pages = true;
    } else {
      Condition condition{*std::move(name), *std::move(value)};
      resolve_country(condition);
      for (const auto& [suffix, kind] :
           {std::pair(kFrom, Condition::Kind::kFrom), std::pair(kTo, Condition::Kind::kTo)}) {
        if (!condition.column.ends_with(suffix)) continue;
        condition.column.resize(condition.column.size() - suffix.size());
        condition.kind = kind;
      }
      if (query.conditions.size() == kConditionsMax)
        return fail(Reason::BAD_REQUEST, "query",
                    "a query can have at most " + std::to_string(kConditionsMax) + " conditions");
      query.conditions.push_back(std::move(condition));
    }
  }
  if (!pages) query.limit = default_limit(query.format);
  return query;
}

std::string to_target(const Query& query) {
  std::string target = query.table;
  char separator = '?';
  const auto add = [&](std::string_view name, std::string_view value) {
    target.append(1, std::exchange(separator, '&')).append(name).append("=");
    for (const char c : value) {
      const bool plain =
          (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '-' || c == '_';
      target += plain ? std::string(1, c) : "%" + to_hex(std::string_view(&c, 1));
    }
  };
  for (const Condition& condition : query.conditions) {
    const bool exact = condition.kind == Condition::Kind::kEquals;
    const std::string_view suffix = exact ? "" : condition.kind == Condition::Kind::kFrom ? kFrom : kTo;
    add(condition.column + std::string(suffix), condition.value);
  }
  if (!query.order.empty()) add("order", query.order);
  if (query.sums) add("sums", *query.sums);
  if (!query.after.empty()) add("after", query.after);
  if (query.wait_for != 0) add("wait_for", std::to_string(query.wait_for));
  const bool all = query.limit == kAllRows;
  if (!all && (query.limit != kRowsDefault || default_limit(query.format) == kAllRows))
    add("limit", std::to_string(query.limit));
  if (query.offset != 0) add("offset", std::to_string(query.offset));
  for (const auto& [name, format] : kFormats)
    if (format == query.format && format != Format::kJson) add("format", name);
  return target;
}

}  // namespace kimberlite::tables
