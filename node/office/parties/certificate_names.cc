#include "node/office/parties/certificate_names.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/rules.h"
#include "node/office/parties/known_parties.h"

namespace kimberlite::office {
namespace {

ForeignParty name_and_address_of_row(const tables::Statement& row) {
  return {row.text(0), row.text(1)};
}

std::optional<v1::CertificateRecord> replaced_certificate(const Session& session,
                                                          const v1::CertificateRecord& certificate) {
  return certificate.replaces().empty() ? std::nullopt : find_certificate(session, certificate.replaces());
}

/// A simulated clock stands still for many blocks, so the height orders an issue and a renaming of the same time.
std::int64_t height_of_issue(const Session& session, const v1::CertificateRecord& certificate) {
  return certificate.history().empty() ? 0 : session.position.height_of(certificate.history(0).envelope_id());
}

/// Returns a blank party if it was withdrawn, and nullopt if the certificate merely has none.
Result<std::optional<ForeignParty>> stored_or_inherited_party(const Session& session,
                                                              v1::CertificateRecord certificate) {
  while (true) {
    TRY_ASSIGN(auto party, find_foreign_party(session.store, certificate.number()));
    if (party) return party;
    TRY_ASSIGN(const auto is_settled,
               session.store.number("SELECT 1 FROM settled_parties WHERE number = ?", {certificate.number()}));
    if (is_settled != 0) return ForeignParty{};
    auto lost = replaced_certificate(session, certificate);
    if (!lost || names_other_party(session, *lost, certificate)) return std::nullopt;
    certificate = *std::move(lost);
  }
}

}  // namespace

const std::string& own_trader(const Session& session, const v1::CertificateRecord& certificate) {
  return certificate.exporter() == session.participant ? certificate.exporter_trader() : certificate.importer_trader();
}

bool names_other_party(const Session& session, const v1::CertificateRecord& before,
                       const v1::CertificateRecord& after) {
  const std::string earlier = foreign_trader_on(session, before).trader;
  return before.importer() != after.importer() ||
         (!earlier.empty() && earlier != foreign_trader_on(session, after).trader);
}

bool is_blank(const ForeignParty& party) {
  return party.name.empty() && party.address.empty();
}

Result<ForeignParty> own_company_on(const Session& session, v1::CertificateRecord certificate) {
  Store& store = session.store;
  const std::string trader = own_trader(session, certificate);
  while (true) {
    TRY_ASSIGN(const auto amended,
               store.first_row(name_and_address_of_row,
                               "SELECT name, address FROM certificate_companies WHERE trader = ? AND number = ?",
                               {trader, certificate.number()}));
    if (amended) return *amended;
    auto lost = replaced_certificate(session, certificate);
    if (!lost) break;
    certificate = *std::move(lost);
  }
  TRY_ASSIGN(const auto former,
             store.first_row(name_and_address_of_row,
                             "SELECT name, address FROM former_companies WHERE trader = ? "
                             "AND (until_ms, until_height) >= (?, ?) ORDER BY rowid LIMIT 1",
                             {trader, certificate.issued_ms(), height_of_issue(session, certificate)}));
  if (former) return *former;
  TRY_ASSIGN(const auto current, store.first_row(name_and_address_of_row,
                                                 "SELECT name, address FROM companies WHERE trader = ?", {trader}));
  return current.value_or(ForeignParty{});
}

Result<ForeignParty> foreign_party_on(const Session& session, const v1::CertificateRecord& certificate) {
  TRY_ASSIGN(const auto party, stored_or_inherited_party(session, certificate));
  return party.value_or(ForeignParty{});
}

Result<bool> is_foreign_party_withdrawn(const Session& session, const v1::CertificateRecord& certificate) {
  TRY_ASSIGN(const auto party, stored_or_inherited_party(session, certificate));
  return party && is_blank(*party);
}

Result<void> keep_former_name(Session& session, const Company& earlier, const Company& next) {
  if (earlier.name == next.name && (earlier.address.empty() || earlier.address == next.address)) return {};
  const LedgerPosition& tip = session.position;
  // A node that is catching up has not yet seen all the certificates that were issued under the former name.
  const TimeMs block_time = session.is_ledger_current ? tip.block_time : std::max(tip.block_time, session.now);
  // If no block has come since the last renaming, no certificate has the name in between.
  return session.store.execute("INSERT OR IGNORE INTO former_companies VALUES (?, ?, ?, ?, ?)",
                               {earlier.trader, ledger::ledger_time(session.ledger, block_time).value, tip.height,
                                earlier.name, earlier.address});
}

Result<std::set<std::string>> traders_with_other_names(Store& store) {
  std::set<std::string> traders;
  TRY(store.for_each_row("SELECT trader FROM former_companies UNION SELECT trader FROM certificate_companies", {},
                         [&](const tables::Statement& row) { traders.insert(row.text(0)); }));
  return traders;
}

Result<std::optional<ForeignParty>> find_foreign_party(Store& store, std::string_view number) {
  return store.first_row(name_and_address_of_row, "SELECT name, address FROM foreign_parties WHERE number = ?",
                         {number});
}

Result<void> for_each_company_name(Store& store, const VisitName& visit) {
  return store.for_each_row("SELECT trader, name FROM companies UNION SELECT trader, name FROM former_companies", {},
                            [&](const tables::Statement& row) { visit(row.text(0), row.text(1)); });
}

Result<void> for_each_certificate_name(Store& store, const VisitName& visit) {
  return store.for_each_row(
      "SELECT number, name FROM certificate_companies UNION ALL SELECT number, name FROM foreign_parties", {},
      [&](const tables::Statement& row) { visit(row.text(0), row.text(1)); });
}

}  // namespace kimberlite::office
