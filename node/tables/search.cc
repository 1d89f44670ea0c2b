#include "node/tables/search.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>

#include <algorithm>
#include <boost/json.hpp>
#include <initializer_list>
#include <map>
#include <set>
#include <string_view>

#include "kimberlite/v1/certificate_state.pb.h"
#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"
#include "proto/messages/schema.h"
#include "proto/text/countries.h"

namespace kimberlite::tables {
namespace {

using Texts = std::vector<std::string>;

constexpr std::string_view kTextCondition = "text";
/// The minimum size of the search key for a part of a seal or pseudonym. A shorter part would match almost everything.
constexpr std::size_t kPartBytesMin = 3;
/// The minimum size of the search key for the beginning of the name of a country or state.
constexpr std::size_t kBeginningBytesMin = 4;

std::string json_list(const Texts& texts) {
  return boost::json::serialize(boost::json::array(texts.begin(), texts.end()));
}

/// Returns the condition that `column` is in the JSON list that is bound to the first parameter.
std::string is_listed_in_parameter(const std::string& column) {
  return column + " IN (SELECT value FROM json_each(?1))";
}

/// Collects the matches of one search. The first match of a certificate counts, unless a later one is exact.
class CertificateSearch {
 public:
  /// `results_max` limits the certificates for each kind of match.
  CertificateSearch(Database& database, const std::string& text, std::size_t results_max)
      : database_(database), text_(text), key_(search_key(text)), results_max_(results_max) {}

  Result<void> run(const NameMatches& names) {
    TRY(find_numbers());
    TRY(find_seals());
    TRY(find_traders("exporter"));
    TRY(find_traders("importer"));
    TRY(find_names(names));
    TRY(find_countries());
    return find_states();
  }

  [[nodiscard]] Texts numbers() const {
    Texts all;
    all.reserve(found_.size());
    for (const auto& [number, match] : found_) all.push_back(number);
    return all;
  }

  [[nodiscard]] Result<Statement> rows() const {
    boost::json::object list;
    for (const auto& [number, match] : found_) list[number] = boost::json::array{match.kind, match.is_exact ? 1 : 0};
    // The columns are named, so that a new one of `parcels` does not move the released `is_exact` in a CSV file.
    constexpr const char* kSql = R"(
        SELECT json_extract(found.value, '$[0]') AS found_by, number, state, exporter, importer, exporter_trader,
          importer_trader, weight_centicarats, value_cents, parcels, seals, origin, basis, issuing_body, issued,
          expiry_date, shipped, receiving_body, received, received_centicarats, received_value_cents, received_parcels,
          origins, vouched_by, receipt_vouched_by, printed_number, arrived, acknowledgement_weight_centicarats,
          acknowledgement_parcels, acknowledgement_seals_intact, acknowledgement_at, dispute_at, dispute_closed,
          json_extract(found.value, '$[1]') AS is_exact, acknowledgement_seals_unreported, issue_date, receipt_date
        FROM json_each(?) found CROSS JOIN parcels p ON p.number = found.key
        ORDER BY is_exact DESC, issued DESC, p.number DESC)";
    TRY_ASSIGN(auto statement, database_.prepare(kSql));
    statement.bind(0, std::string_view(boost::json::serialize(list)));
    return statement;
  }

 private:
  struct Match {
    const char* kind;  ///< The value of the column `found_by`.
    bool is_exact;
  };

  Result<void> find_numbers() {
    const TypedNumber typed = parse_typed_id(text_);
    const std::string digits = is_numeric() && key_.size() <= kNumberDigitsMax ? key_ : "";
    return add({"number", true},
               "WITH lengths(digits) AS (VALUES (7), (8)), typed(id) AS (VALUES (?1), (?2)), numbers(key) AS ("
               "  SELECT id FROM typed UNION SELECT printf('%s-%0*d', key, digits, ?3) FROM prefixes, lengths"
               "  WHERE ?3 <> '' UNION SELECT printf('%.3s%0*d%s', id, digits, substr(id, 4),"
               "    ltrim(substr(id, 4), '0123456789')) FROM typed, lengths) "
               "SELECT key FROM numbers UNION SELECT c.key FROM numbers n CROSS JOIN certificates c"
               "  ON printed_number = n.key",
               {typed.number, typed.suggestion, digits});
  }

  Result<void> find_seals() {
    TRY(add({"seal", true},
            absl::StrCat("SELECT key FROM certificates_seals WHERE value COLLATE NOCASE IN (?1, ?2) LIMIT ",
                         kSearchCandidatesMax),
            {text_, key_}));
    if (key_.size() < kPartBytesMin) return {};
    Texts whole;
    Texts partial;
    TRY_ASSIGN(auto seals, database_.prepare("SELECT value, key FROM certificates_seals"));
    auto more = seals.step();
    for (; more && *more; more = seals.step()) {
      const std::string seal = search_key(seals.text(0));
      Texts& matches = seal == key_ ? whole : partial;
      if (seal.contains(key_) && matches.size() < kSearchCandidatesMax) matches.push_back(seals.text(1));
    }
    TRY(more);
    const std::string newest = newest_where(is_listed_in_parameter("key"));
    TRY(add({"seal", true}, newest, {json_list(whole)}));
    return add({"seal", false}, newest, {json_list(partial)});
  }

  /// `side` is "exporter" or "importer".
  Result<void> find_traders(const std::string& side) {
    if (key_.empty()) return {};
    const std::string column = side + "_trader";
    // This skips through the index from one pseudonym to the next. It reads the unfiltered table, where that is fast.
    // The certificates themselves are then read through the row filter.
    const std::string next = absl::StrCat("SELECT min(", column, ") FROM main.certificates");
    TRY_ASSIGN(const Texts all, texts_of(absl::StrCat("WITH RECURSIVE named(trader) AS (SELECT (", next,
                                                      ") UNION ALL SELECT (", next, " WHERE ", column,
                                                      " > trader) FROM named WHERE trader IS NOT NULL) "
                                                      "SELECT trader FROM named"),
                                         {}));
    Texts whole;
    Texts partial;
    for (const std::string& trader : all) {
      const std::string key = search_key(trader);
      if (key == key_)
        whole.push_back(trader);
      else if (key_.size() >= kPartBytesMin && key.contains(key_))
        partial.push_back(trader);
    }
    const std::string newest = newest_where(is_listed_in_parameter(column));
    TRY(add({"trader", true}, newest, {json_list(whole)}));
    return add({"trader", false}, newest, {json_list(partial)});
  }

  Result<void> find_names(const NameMatches& names) {
    for (const char* side : {"exporter", "importer"})
      TRY(add(
          {"company", false},
          newest_where(absl::StrCat(is_listed_in_parameter(absl::StrCat(side, "_trader")), " AND +", side, " = ?2")),
          {json_list(names.traders), names.participant}));
    return add(
        {"foreign_party", false},
        newest_where(is_listed_in_parameter("key") + " AND (?3 = '' OR (+exporter = ?2 AND +exporter_trader = ?3)"
                                                     " OR (+importer = ?2 AND +importer_trader = ?3))"),
        {json_list(names.numbers), names.participant, names.only_trader});
  }

  Result<void> find_countries() {
    ParticipantNames participants;
    TRY_ASSIGN(auto rows, database_.prepare("SELECT key, name FROM participants"));
    auto more = rows.step();
    for (; more && *more; more = rows.step()) participants[rows.text(0)] = rows.text(1);
    TRY(more);
    std::set<std::string> codes;
    // Digits are the end of a certificate number, even if they are also a country's numeric code.
    if (!is_numeric()) codes.insert(text_);
    for (const auto& [code, name] : participants)
      if (is_beginning_of(name)) codes.insert(code);
    for (const std::string& code : codes) {
      const auto country = country_of(code, participants);
      if (!country) continue;
      for (const char* condition : {"exporter = ?1", "importer = ?1"})
        TRY(add({"country", false}, newest_where(condition, "issued"), {country->code}));
    }
    return {};
  }

  Result<void> find_states() {
    const auto& states = *v1::CertificateState_descriptor();
    for (int index = 0; index < states.value_count(); ++index) {
      const std::string state = value_name(*states.value(index));
      if (!is_beginning_of(state)) continue;
      // No index has both the state and the date. Reading by date soon finds enough certificates of a common state.
      TRY_ASSIGN(
          const Texts common,
          texts_of(absl::StrCat("SELECT 1 FROM certificates WHERE state = ?1 LIMIT 1 OFFSET ", kSearchCandidatesMax),
                   {state}));
      TRY(add({"state", false}, common.empty() ? newest_where("state = ?1") : newest_where("+state = ?1", "issued"),
              {state}));
    }
    return {};
  }

  [[nodiscard]] bool is_numeric() const { return !key_.empty() && std::ranges::all_of(key_, absl::ascii_isdigit); }

  [[nodiscard]] bool is_beginning_of(std::string_view name) const {
    return key_.size() >= kBeginningBytesMin && search_key(name).starts_with(key_);
  }

  /// Returns a query for the keys of the newest certificates that satisfy `condition`. A unary plus stops SQLite from
  /// using an index for a column, so `order` decides whether it reads all matches or reads by date.
  [[nodiscard]] std::string newest_where(const std::string& condition, const char* order = "+issued") const {
    return absl::StrCat("SELECT key FROM certificates WHERE ", condition, " ORDER BY ", order, " DESC LIMIT ",
                        results_max_);
  }

  /// Returns the first column of a query's rows.
  Result<Texts> texts_of(const std::string& sql, std::initializer_list<std::string_view> parameters) {
    TRY_ASSIGN(auto statement, database_.prepare(sql));
    int place = 0;
    for (const std::string_view parameter : parameters) statement.bind(place++, parameter);
    Texts texts;
    auto more = statement.step();
    for (; more && *more; more = statement.step()) texts.push_back(statement.text(0));
    TRY(more);
    return texts;
  }

  /// Adds the certificates whose keys a query returns.
  Result<void> add(const Match& match, const std::string& sql, std::initializer_list<std::string_view> parameters) {
    TRY_ASSIGN(const Texts numbers, texts_of(sql, parameters));
    for (const std::string& number : numbers) {
      Match& known = found_.try_emplace(number, match).first->second;
      if (match.is_exact && !known.is_exact) known = match;
    }
    return {};
  }

  Database& database_;
  std::string text_;
  std::string key_;  ///< The search key of `text_`.
  std::size_t results_max_;
  std::map<std::string, Match> found_;
};

}  // namespace

const std::string* search_text(const Query& query) {
  const auto text = std::ranges::find(query.conditions, kTextCondition, &Condition::column);
  const bool can_search = query.table == kSearch || query.table == "parcels";
  return can_search && text != query.conditions.end() ? &text->value : nullptr;
}

Result<Statement> search_rows(Database& database, const Query& query, const NameMatches& names) {
  if (query.conditions.size() != 1 || search_text(query) == nullptr || !query.order.empty())
    return fail(Reason::BAD_REQUEST, std::string(kTextCondition),
                "the table search requires exactly one condition and cannot be sorted",
                "Set text to the text to search for. To filter or sort the results, use the condition text with the "
                "table parcels.");
  CertificateSearch search(database, *search_text(query), kSearchResultsMax);
  TRY(search.run(names));
  return search.rows();
}

Result<std::string> numbers_found(Database& database, const std::string& text, const NameMatches& names) {
  CertificateSearch search(database, text, kSearchCandidatesMax);
  TRY(search.run(names));
  return json_list(search.numbers());
}

}  // namespace kimberlite::tables
