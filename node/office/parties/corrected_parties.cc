#include "node/office/parties/corrected_parties.h"

#include <boost/json.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/office/activity/activity.h"
#include "node/office/parties/certificate_names.h"
#include "node/office/parties/name_changes.h"

namespace kimberlite::office {
namespace {

struct CorrectedParty {
  ForeignParty party;
  bool is_applied{};
};

/// Returns the new certificate if the correction creates one.
const v1::CertificateRecord& certificate_before(const v1::CorrectionRecord& correction) {
  const v1::CertificateRecord& before = correction.before().certificate();
  return before.number().empty() ? correction.after().certificate() : before;
}

Result<std::optional<CorrectedParty>> find_corrected_party(Store& store, const std::string& id) {
  return store.first_row(
      +[](const tables::Statement& row) { return CorrectedParty{{row.text(0), row.text(1)}, row.number(2) != 0}; },
      "SELECT name, address, is_applied FROM corrected_parties WHERE correction = ?", {id});
}

Result<void> put_corrected_party(Store& store, const std::string& id, const CorrectedParty& entry) {
  return store.execute("REPLACE INTO corrected_parties VALUES (?, ?, ?, ?)",
                       {id, entry.party.name, entry.party.address, std::int64_t{entry.is_applied}});
}

}  // namespace

Result<void> save_corrected_party(Session& session, const std::string& number, const std::string& id,
                                  const ForeignParty& party) {
  const auto correction = ledger::Transaction(session.ledger).find<v1::CorrectionRecord>(id);
  // A late record of a printed certificate exists only once its correction is applied.
  const bool is_late_record = correction && session.user.is_officer() && !find_certificate(session, number) &&
                              correction->after().certificate().importer() == session.participant;
  TRY_ASSIGN(const auto certificate, is_late_record ? Result<v1::CertificateRecord>(correction->after().certificate())
                                                    : certificate_to_name(session, number));
  if (!correction || correction->after().certificate().number() != number)
    return fail(Reason::NOT_FOUND, "correction", number + " has no correction with this id",
                "Give an id such as " + number + "-C1, or omit it.");
  if (correction->state() == v1::CORRECTION_STATE_APPLIED) {
    if (names_other_party(session, correction->after().certificate(), certificate)) return {};
    return save_name(session, number, NamedCompany::kForeign, party, correction->cause());
  }
  TRY_ASSIGN(const auto saved, find_corrected_party(session.store, id));
  if (saved && saved->party.name == party.name && saved->party.address == party.address) return {};
  TRY(log_activity(session, {.action = "party.propose",
                             .subject = number,
                             .trader = own_trader(session, certificate),
                             .after = {{"name", party.name}, {"address", party.address}},
                             .reason = correction->cause()}));
  return put_corrected_party(session.store, id, {party, false});
}

Result<void> update_corrected_parties(Session& session) {
  // The corrections and their parties by certificate, in the order in which they took effect. Their keys have another.
  std::map<std::pair<std::string, std::uint32_t>, std::pair<v1::CorrectionRecord, ForeignParty>> due;
  v1::CorrectionRecord correction;
  const auto collect = [&](const std::string& value) -> Result<void> {
    if (!correction.ParseFromString(value) || correction.state() != v1::CORRECTION_STATE_APPLIED) return {};
    const v1::CertificateRecord& before = certificate_before(correction);
    if (before.exporter() != session.participant && before.importer() != session.participant) return {};
    TRY_ASSIGN(const auto saved, find_corrected_party(session.store, correction.id()));
    if (saved ? !saved->is_applied : names_other_party(session, before, correction.after().certificate()))
      due[{before.number(), before.corrections()}] = {correction, saved ? saved->party : ForeignParty{}};
    return {};
  };
  TRY(session.visit_new_records(ledger::key_of<v1::CorrectionRecord>(), collect));
  for (const auto& [place, change] : due) {
    const auto& [applied, party] = change;
    TRY(correct_foreign_party(session, certificate_before(applied), party, applied.cause()));
    TRY(put_corrected_party(session.store, applied.id(), {{}, true}));
  }
  return {};
}

}  // namespace kimberlite::office
