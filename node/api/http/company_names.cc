#include "node/api/http/company_names.h"

#include <algorithm>
#include <atomic>
#include <chrono>

#include "node/api/http/http_office.h"
#include "node/office/companies.h"
#include "node/tables/sqlite.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::api {
namespace {

/// The minimum size of the search key for a part of a name. One Chinese character is enough, but one letter is not.
constexpr std::size_t kNamePartBytesMin = 2;

/// Far longer than one of the node's own transactions locks the office's file.
constexpr std::chrono::milliseconds kOfficeLockWait{1'000};

/// A column that names a trader.
struct TraderColumn {
  std::string_view trader;
  std::string_view party;    ///< the column with the trader's participant
  std::string_view company;  ///< the column to add
};
constexpr TraderColumn kTraderColumns[] = {{"exporter_trader", "exporter", "exporter_company"},
                                           {"importer_trader", "importer", "importer_company"},
                                           {"owner", "participant", "owner_company"},
                                           {"trader", "participant", "company"}};

Result<NamesOfCompanies> names_in(office::Store& store) {
  TRY_ASSIGN(auto companies, office::all_companies(store));
  NamesOfCompanies names;
  for (office::Company& company : companies) names.emplace(std::move(company.trader), std::move(company.name));
  return names;
}

/// The column `owner` names a trader only in the view `stock`.
bool has_trader_column(const tables::Query& query, const tables::QueryResult& result, const TraderColumn& column) {
  return std::ranges::find(result.columns, column.trader) != result.columns.end() &&
         (column.trader != "owner" || query.table == "stock");
}

}  // namespace

Result<office::Store> open_office_unless_locked(const HttpBackend& backend) {
  static std::atomic<bool> was_locked;
  const bool is_locked =
      tables::is_locked(backend.office(), was_locked ? std::chrono::milliseconds() : kOfficeLockWait);
  was_locked = is_locked;
  if (is_locked) return fail(Reason::STORE_IO, "office", "another program has locked the office's records");
  return backend.open_office();
}

Result<tables::NameMatches> match_company_names(const HttpBackend& backend, const access::Reader& reader,
                                                const tables::Query& query) {
  const std::string* text = tables::search_text(query);
  const std::string key = text == nullptr ? "" : search_key(*text);
  if (key.size() < kNamePartBytesMin) return tables::NameMatches{};
  const office::User user = office_user(backend, reader);
  if (!user.is_officer() && !user.is_trader()) return tables::NameMatches{};
  tables::NameMatches matches{.participant = backend.participant, .only_trader = user.is_trader() ? user.code : ""};
  TRY_ASSIGN(auto store, open_office_unless_locked(backend));
  TRY_ASSIGN(const auto names, names_in(store));
  for (const auto& [trader, name] : names)
    if ((user.is_officer() || trader == user.code) && search_key(name).contains(key)) matches.traders.push_back(trader);
  TRY(office::for_each_foreign_party(store, [&](const std::string& number, const office::ForeignParty& party) {
    if (matches.numbers.size() < tables::kSearchCandidatesMax && search_key(party.name).contains(key))
      matches.numbers.push_back(number);
  }));
  return matches;
}

Result<NamesOfCompanies> company_names_for(const HttpBackend& backend, const access::Reader& reader) {
  if (!office_user(backend, reader).is_officer()) return NamesOfCompanies{};
  TRY_ASSIGN(auto store, open_office_unless_locked(backend));
  return names_in(store);
}

Result<std::optional<CompanyColumns>> CompanyColumns::open(const HttpBackend& backend, const access::Reader& reader,
                                                           const tables::Query& query) {
  const bool is_for_people = query.format == tables::Format::kSheet || query.format == tables::Format::kHtml ||
                             query.format == tables::Format::kXlsx;
  if (!is_for_people || !office_user(backend, reader).is_officer()) return std::nullopt;
  TRY_ASSIGN(auto store, open_office_unless_locked(backend));
  TRY_ASSIGN(auto names, names_in(store));
  TRY_ASSIGN(const auto has_foreign_party, store.number("SELECT 1 FROM foreign_parties LIMIT 1"));
  if (names.empty() && has_foreign_party == 0) return std::nullopt;
  return CompanyColumns(std::move(store), std::move(names), backend.participant, query);
}

// A sum has only the columns that it is grouped by, but a condition can still tell the participant.
std::string CompanyColumns::cell_or_condition(const tables::QueryResult& result, std::size_t row,
                                              std::string_view column) const {
  if (const auto at = std::ranges::find(result.columns, column); at != result.columns.end())
    return result.rows[row][static_cast<std::size_t>(at - result.columns.begin())].text;
  for (const tables::Condition& condition : query_.conditions)
    if (condition.column == column && condition.kind == tables::Condition::Kind::kEquals) return condition.value;
  return {};
}

Result<void> CompanyColumns::add_to(tables::QueryResult& result) {
  for (const TraderColumn& column : kTraderColumns) {
    if (!has_trader_column(query_, result, column)) continue;
    for (std::size_t row = 0; row < result.rows.size(); ++row) {
      // Another participant may use the same pseudonym for another company.
      const std::string party = cell_or_condition(result, row, column.party);
      std::string name;
      if (party == participant_) {
        const auto known = names_.find(cell_or_condition(result, row, column.trader));
        if (known != names_.end()) name = known->second;
      } else if (!party.empty() && column.party != "participant") {
        TRY_ASSIGN(const auto foreign, office::find_foreign_party(store_, cell_or_condition(result, row, "number")));
        if (foreign) name = foreign->name;
      }
      result.rows[row].push_back({name, name.empty(), false});
    }
    result.columns.emplace_back(column.company);
  }
  return {};
}

}  // namespace kimberlite::api
