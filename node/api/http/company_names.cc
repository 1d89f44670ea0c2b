#include "node/api/http/company_names.h"

#include <atomic>
#include <chrono>

#include "kimberlite/v1/state.pb.h"
#include "node/api/http/http_office.h"
#include "node/office/companies.h"
#include "node/office/parties/certificate_names.h"
#include "node/runtime/private_data/ledger_position.h"
#include "node/tables/named_cells.h"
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
  std::string_view party;             ///< the column with the trader's participant
  std::string_view company;           ///< the column to add
  std::string_view other_party = {};  ///< the column with a certificate's other participant
};
constexpr TraderColumn kTraderColumns[] = {{"exporter_trader", "exporter", "exporter_company", "importer"},
                                           {"importer_trader", "importer", "importer_company", "exporter"},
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
  return tables::has_column(result, column.trader) && (column.trader != "owner" || query.table == "stock");
}

/// Returns a session that only reads names, and so needs no user and no time.
office::Session names_session(office::Store& store, const storage::Snapshot& state, const std::string& participant) {
  return {.store = store,
          .ledger = state,
          .participant = participant,
          .now = {},
          .position = runtime::private_data::position_of(state)};
}

Result<std::string> foreign_name_on(const office::Session& session, const std::string& number) {
  TRY_ASSIGN(const auto stored, office::find_foreign_party(session.store, number));
  if (stored) return stored->name;
  const auto certificate = office::find_certificate(session, number);
  if (!certificate || certificate->replaces().empty()) return std::string();
  TRY_ASSIGN(const auto inherited, office::foreign_party_on(session, *certificate));
  return inherited.name;
}

/// Adds the replacements of the certificates, which inherit their names.
void add_replacements(const office::Session& session, std::vector<std::string>& numbers) {
  for (std::size_t at = 0; at < numbers.size() && numbers.size() < tables::kSearchCandidatesMax; ++at) {
    const auto certificate = office::find_certificate(session, numbers[at]);
    if (certificate && !certificate->replaced_by().empty()) numbers.push_back(certificate->replaced_by());
  }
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
  TRY(office::for_each_company_name(store, [&](const std::string& trader, const std::string& name) {
    if ((user.is_officer() || trader == user.code) && search_key(name).contains(key)) matches.traders.push_back(trader);
  }));
  TRY(office::for_each_certificate_name(store, [&](const std::string& number, const std::string& name) {
    if (matches.numbers.size() < tables::kSearchCandidatesMax && search_key(name).contains(key))
      matches.numbers.push_back(number);
  }));
  add_replacements(names_session(store, *backend.snapshot(), backend.participant), matches.numbers);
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
  CompanyColumns columns(std::move(store), backend, query);
  TRY_ASSIGN(columns.names_, names_in(columns.store_));
  TRY_ASSIGN(columns.traders_with_other_names_, office::traders_with_other_names(columns.store_));
  TRY_ASSIGN(const auto has_foreign_party, columns.store_.number("SELECT 1 FROM foreign_parties LIMIT 1"));
  columns.has_foreign_parties_ = has_foreign_party != 0;
  if (columns.names_.empty() && columns.traders_with_other_names_.empty() && !columns.has_foreign_parties_)
    return std::nullopt;
  return columns;
}

Result<std::string> CompanyColumns::own_name(const office::Session& session, const std::string& number,
                                             const std::string& trader) const {
  const bool may_differ = !number.empty() && traders_with_other_names_.contains(trader);
  const auto certificate = may_differ ? office::find_certificate(session, number) : std::nullopt;
  if (certificate && office::own_trader(session, *certificate) == trader) {
    TRY_ASSIGN(const auto fixed, office::own_company_on(session, *certificate));
    return fixed.name;
  }
  const auto current = names_.find(trader);
  return current == names_.end() ? std::string() : current->second;
}

// A sum has only the columns that it is grouped by, but a condition can still tell the participant.
std::string CompanyColumns::cell_or_condition(const tables::QueryResult& result, std::size_t row,
                                              std::string_view column) const {
  if (const auto* cell = tables::find_cell(result, result.rows[row], column)) return cell->text;
  for (const tables::Condition& condition : query_.conditions)
    if (condition.column == column && condition.kind == tables::Condition::Kind::kEquals) return condition.value;
  return {};
}

Result<void> CompanyColumns::add_to(tables::QueryResult& result) {
  const auto state = snapshot_();
  const office::Session session = names_session(store_, *state, participant_);
  for (const TraderColumn& column : kTraderColumns) {
    if (!has_trader_column(query_, result, column)) continue;
    for (std::size_t row = 0; row < result.rows.size(); ++row) {
      // Another participant may use the same pseudonym for another company.
      const std::string party = cell_or_condition(result, row, column.party);
      const bool is_side = !column.other_party.empty();
      const std::string number = is_side ? cell_or_condition(result, row, "number") : "";
      std::string name;
      if (party == participant_) {
        TRY_ASSIGN(name, own_name(session, number, cell_or_condition(result, row, column.trader)));
      } else if (has_foreign_parties_ && !party.empty() && !number.empty()) {
        const std::string other = cell_or_condition(result, row, column.other_party);
        TRY_ASSIGN(name, other.empty() || other == participant_ ? foreign_name_on(session, number) : name);
      }
      result.rows[row].push_back({name, name.empty(), false});
    }
    result.columns.emplace_back(column.company);
  }
  return {};
}

}  // namespace kimberlite::api
