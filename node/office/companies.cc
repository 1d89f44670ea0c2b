#include "node/office/companies.h"

#include <utility>

#include "node/office/activity/activity.h"
#include "node/office/invitations.h"
#include "node/office/parties/certificate_names.h"

namespace kimberlite::office {
namespace {

constexpr std::string_view kSelectCompanies = "SELECT trader, name, address, email, phone, wants_mail FROM companies ";

Company company_of_row(const tables::Statement& row) {
  return {row.text(0), row.text(1), row.text(2), row.text(3), row.text(4), row.number(5) != 0};
}

Result<void> check_change_by_trader(Session& session, const Company& company) {
  if (company.trader != session.user.code) return require_officer(session, "change another trader's company");
  TRY_ASSIGN(const auto saved, find_company(session.store, company.trader));
  if (!saved) return require_officer(session, "add a company");
  if (saved->name == company.name && saved->address == company.address) return {};
  return fail(Reason::NOT_A_PARTICIPANT, saved->name == company.name ? "address" : "name",
              "only an officer can change a company's name or address",
              "Reload the page to see the current ones, or ask your office to change them.");
}

Result<void> check_change_by_officer(Session& session, const Company& company, bool is_new) {
  TRY_ASSIGN(const auto saved, find_company(session.store, company.trader));
  if (saved && is_new)
    return fail(Reason::EXISTS_ALREADY, "trader", "the pseudonym " + company.trader + " already belongs to a company",
                "Choose another pseudonym.");
  TRY_ASSIGN(const auto count, session.store.number("SELECT count(*) FROM companies"));
  if (saved || count < kCompaniesMax) return {};
  return fail(Reason::RECORD_FULL, "trader", "a node can store at most " + std::to_string(kCompaniesMax) + " companies",
              "Register this trader with the command line instead.");
}

boost::json::object logged_company(const Company& company) {
  return {{"name", company.name},
          {"address", company.address},
          {"email", company.email},
          {"phone", company.phone},
          {"wants_mail", company.wants_mail}};
}

Result<void> log_company(Session& session, const std::optional<Company>& earlier, const Company& company) {
  Activity step = earlier ? Activity{.action = "company.change", .before = logged_company(*earlier)}
                          : Activity{.action = "company.add"};
  step.subject = company.trader;
  step.trader = company.trader;
  step.after = logged_company(company);
  return log_change(session, std::move(step));
}

}  // namespace

Result<std::vector<Company>> all_companies(Store& store) {
  return store.rows(company_of_row, std::string(kSelectCompanies) + "ORDER BY trader");
}

Result<std::optional<Company>> find_company(Store& store, std::string_view trader) {
  return store.first_row(company_of_row, std::string(kSelectCompanies) + "WHERE trader = ?", {trader});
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
  if (earlier) TRY(keep_former_name(session, *earlier, company));
  TRY(session.store.execute(
      "REPLACE INTO companies VALUES (?, ?, ?, ?, ?, ?)",
      {company.trader, company.name, company.address, company.email, company.phone, std::int64_t{company.wants_mail}}));
  TRY(log_company(session, earlier, company));
  if (!earlier || earlier->email.empty()) return 0;
  if (earlier->email != company.email || (earlier->wants_mail && !company.wants_mail))
    session.notices.push_back({.kind = Notice::Kind::kAddressRetired,
                               .company = *earlier,
                               .new_address = company.wants_mail ? company.email : ""});
  // An officer may have sent the link by hand, so it does not matter whether the company wants mail.
  return earlier->email == company.email ? 0 : cancel_invitations_to(session, *earlier);
}

}  // namespace kimberlite::office
