#include "node/office/companies.h"

#include <utility>

#include "node/office/invitations.h"

namespace kimberlite::office {
namespace {

constexpr std::string_view kSelectCompanies = "SELECT trader, name, address, email, phone, wants_mail FROM companies ";

Company company_of_row(const tables::Statement& row) {
  return {row.text(0), row.text(1), row.text(2), row.text(3), row.text(4), row.number(5) != 0};
}

ForeignParty foreign_party_of_row(const tables::Statement& row) {
  return {row.text(0), row.text(1)};
}

Result<void> check_change_by_trader(Session& session, const Company& company) {
  if (company.trader != session.user.code) return require_officer(session, "change another trader's company");
  TRY_ASSIGN(const auto saved, find_company(session.store, company.trader));
  if (!saved) return require_officer(session, "add a company");
  if (saved->name == company.name && saved->address == company.address) return {};
  return fail(Reason::NOT_A_PARTICIPANT, saved->name == company.name ? "address" : "name",
              "only an officer can change a company's name or address. Reload the page to see the current ones, or ask "
              "your office to change them.");
}

Result<void> check_change_by_officer(Session& session, const Company& company, bool is_new) {
  TRY_ASSIGN(const auto saved, find_company(session.store, company.trader));
  if (saved && is_new)
    return fail(Reason::EXISTS_ALREADY, "trader",
                "the pseudonym " + company.trader + " already belongs to a company. Choose another pseudonym.");
  TRY_ASSIGN(const auto count, session.store.number("SELECT count(*) FROM companies"));
  if (saved || count < kCompaniesMax) return {};
  return fail(Reason::RECORD_FULL, "trader",
              "a node can store at most " + std::to_string(kCompaniesMax) +
                  " companies. Register this trader with the command line instead.");
}

}  // namespace

Result<std::vector<Company>> all_companies(Store& store) {
  return store.rows(company_of_row, std::string(kSelectCompanies) + "ORDER BY trader");
}

Result<std::optional<Company>> find_company(Store& store, std::string_view trader) {
  return store.first_row(company_of_row, std::string(kSelectCompanies) + "WHERE trader = ?", {trader});
}

Result<std::optional<ForeignParty>> find_foreign_party(Store& store, std::string_view number) {
  return store.first_row(foreign_party_of_row, "SELECT name, address FROM foreign_parties WHERE number = ?", {number});
}

Result<void> for_each_foreign_party(Store& store,
                                    const std::function<void(const std::string&, const ForeignParty&)>& visit) {
  return store.for_each_row("SELECT name, address, number FROM foreign_parties ORDER BY number", {},
                            [&](const tables::Statement& row) { visit(row.text(2), foreign_party_of_row(row)); });
}

Result<void> put_foreign_party(Store& store, std::string_view number, const ForeignParty& party) {
  if (party.name.empty() && party.address.empty())
    return store.execute("DELETE FROM foreign_parties WHERE number = ?", {number});
  return store.execute("REPLACE INTO foreign_parties VALUES (?, ?, ?)", {number, party.name, party.address});
}

Result<std::vector<Company>> visible_companies(Session& session) {
  if (session.user.is_officer()) return all_companies(session.store);
  TRY_ASSIGN(const auto own, find_company(session.store, session.user.code));
  return own ? std::vector{*own} : std::vector<Company>();
}

Result<std::int64_t> save_company(Session& session, const Company& company, bool is_new) {
  TRY(session.user.is_officer() ? check_change_by_officer(session, company, is_new)
                                : check_change_by_trader(session, company));
  TRY_ASSIGN(const auto earlier, find_company(session.store, company.trader));
  TRY(session.store.execute(
      "REPLACE INTO companies VALUES (?, ?, ?, ?, ?, ?)",
      {company.trader, company.name, company.address, company.email, company.phone, std::int64_t{company.wants_mail}}));
  if (!earlier || earlier->email.empty()) return 0;
  if (earlier->email != company.email || (earlier->wants_mail && !company.wants_mail))
    session.notices.push_back({.kind = Notice::Kind::kAddressRetired,
                               .company = *earlier,
                               .new_address = company.wants_mail ? company.email : ""});
  // An officer may have sent the link by hand, so it does not matter whether the company wants mail.
  return earlier->email == company.email ? 0 : cancel_pending_invitations(session.store, company.trader);
}

Result<std::map<std::string, ForeignParty>> visible_foreign_parties(Session& session,
                                                                    const std::vector<std::string>& numbers) {
  std::map<std::string, ForeignParty> parties;
  for (const std::string& number : numbers) {
    if (!is_own_certificate(session, number)) continue;
    TRY_ASSIGN(auto party, find_foreign_party(session.store, number));
    if (party) parties.emplace(number, *std::move(party));
  }
  return parties;
}

Result<void> may_save_foreign_party(const Session& session, const std::string& number) {
  TRY(require_officer(session, "store a certificate's consignee or consignor"));
  if (!is_own_certificate(session, number))
    return fail(Reason::UNKNOWN_CERTIFICATE, "number",
                number + " is not on the ledger as an export or import of your participant. Check the number.");
  return {};
}

Result<void> save_foreign_party(Session& session, const std::string& number, const ForeignParty& party) {
  TRY(may_save_foreign_party(session, number));
  return put_foreign_party(session.store, number, party);
}

}  // namespace kimberlite::office
