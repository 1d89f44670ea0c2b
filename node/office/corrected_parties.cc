#include "node/office/corrected_parties.h"

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/office/companies.h"

namespace kimberlite::office {
namespace {

struct CorrectedParty {
  ForeignParty party;
  bool is_applied{};
};

/// Naming a trader where none was named leaves the company the same.
bool names_other_party(const Session& session, const v1::CertificateRecord& before,
                       const v1::CertificateRecord& after) {
  const auto foreign_trader = [&](const v1::CertificateRecord& copy) {
    return copy.exporter() == session.participant ? copy.importer_trader() : copy.exporter_trader();
  };
  return before.importer() != after.importer() ||
         (!foreign_trader(before).empty() && foreign_trader(before) != foreign_trader(after));
}

Result<std::optional<CorrectedParty>> find_corrected_party(Store& store, const std::string& id) {
  TRY_ASSIGN(const auto has_table, store.number("SELECT count(*) FROM sqlite_schema WHERE name = 'corrected_parties'"));
  if (has_table == 0) return std::nullopt;
  return store.first_row(
      +[](const tables::Statement& row) { return CorrectedParty{{row.text(0), row.text(1)}, row.number(2) != 0}; },
      "SELECT name, address, is_applied FROM corrected_parties WHERE correction = ?", {id});
}

// Earlier releases ignore this table, so it needs no new format. It has at most one row for each correction.
Result<void> put_corrected_party(Store& store, const std::string& id, const CorrectedParty& entry) {
  TRY(
      store.execute("CREATE TABLE IF NOT EXISTS corrected_parties (correction TEXT PRIMARY KEY, name TEXT NOT NULL, "
                    "address TEXT NOT NULL, is_applied INTEGER NOT NULL)"));
  return store.execute("REPLACE INTO corrected_parties VALUES (?, ?, ?, ?)",
                       {id, entry.party.name, entry.party.address, std::int64_t{entry.is_applied}});
}

}  // namespace

Result<void> save_corrected_party(Session& session, const std::string& number, const std::string& id,
                                  const ForeignParty& party) {
  TRY(may_save_foreign_party(session, number));
  const auto correction = ledger::Transaction(session.ledger).find<v1::CorrectionRecord>(id);
  const auto certificate = find_certificate(session, number);
  if (!correction || !certificate || correction->after().certificate().number() != number)
    return fail(Reason::NOT_FOUND, "correction",
                number + " has no correction with this id. Give an id such as " + number + "-C1, or omit it.");
  if (correction->state() != v1::CORRECTION_STATE_APPLIED)
    return put_corrected_party(session.store, id, {party, false});
  if (names_other_party(session, correction->after().certificate(), *certificate)) return {};
  return put_foreign_party(session.store, number, party);
}

Result<void> update_corrected_parties(Session& session) {
  // The ids and parties by certificate, in the order in which the corrections took effect. Their keys have another.
  std::map<std::pair<std::string, std::uint32_t>, std::pair<std::string, ForeignParty>> due;
  v1::CorrectionRecord correction;
  const auto collect = [&](const std::string& value) -> Result<void> {
    if (!correction.ParseFromString(value) || correction.state() != v1::CORRECTION_STATE_APPLIED) return {};
    const v1::CertificateRecord& before = correction.before().certificate();
    if (before.exporter() != session.participant && before.importer() != session.participant) return {};
    TRY_ASSIGN(const auto saved, find_corrected_party(session.store, correction.id()));
    if (saved ? !saved->is_applied : names_other_party(session, before, correction.after().certificate()))
      due[{before.number(), before.corrections()}] = {correction.id(), saved ? saved->party : ForeignParty{}};
    return {};
  };
  TRY(session.visit_new_records(ledger::key_of<v1::CorrectionRecord>(), collect));
  for (const auto& [place, change] : due) {
    TRY(put_foreign_party(session.store, place.first, change.second));
    TRY(put_corrected_party(session.store, change.first, {{}, true}));
  }
  return {};
}

}  // namespace kimberlite::office
