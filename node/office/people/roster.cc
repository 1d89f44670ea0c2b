#include "node/office/people/roster.h"

#include <algorithm>
#include <set>
#include <utility>

#include "node/ledger/state_key.h"
#include "proto/base/encoding.h"

namespace kimberlite::office {
namespace {

Result<void> add_held_key(Store& store, const Person& holder, HeldKey key, std::vector<RosterEntry>& entries) {
  TRY_ASSIGN(const auto id, person_of_key(store, key.public_key));
  // A submitted key that was registered for another office or company does not get the invited person's name.
  const auto named = std::ranges::find_if(entries, [&](const RosterEntry& entry) {
    return id != 0 && entry.person.id == id && entry.person.has_post_of(holder);
  });
  std::vector<HeldKey>& keys = named != entries.end() ? named->keys : entries.emplace_back(RosterEntry{holder}).keys;
  const auto position = std::ranges::upper_bound(keys, key.status, {}, &HeldKey::status);
  keys.insert(position, std::move(key));
  return {};
}

}  // namespace

Result<Roster> read_roster(Session& session, const std::string& trader) {
  if (session.user.is_trader() && trader != session.user.code)
    TRY(require_officer(session, "see or change people outside your company"));
  Roster roster;
  TRY_ASSIGN(const auto people, people_of(session.store, trader));
  for (const Person& person : people) {
    TRY_ASSIGN(auto invitation, newest_invitation_of(session, person.id));
    roster.entries.push_back({.person = person, .invitation = std::move(invitation)});
  }
  const KeyStatusLookup status_of = key_statuses(session);
  std::set<std::string> administrators;
  v1::KeyRecord key;
  TRY(session.visit_all_records(ledger::key_of<v1::KeyRecord>(), [&](const std::string& value) -> Result<void> {
    const auto holder = key.ParseFromString(value) ? unnamed_holder(session, key) : std::nullopt;
    if (!holder) return {};
    const std::string public_key = to_hex(key.public_key());
    if (holder->kind == person_kind::kAdministrator && status_of(public_key) == KeyStatus::kActive)
      administrators.insert(holder->holder);
    if (holder->trader() != trader) return {};
    return add_held_key(session.store, *holder, {public_key, status_of(public_key), key}, roster.entries);
  }));
  roster.has_two_administrators = administrators.size() > 1;
  return roster;
}

void add_noted_names(Session& session, Roster& roster) {
  if (session.user.is_trader()) return;
  static_cast<void>(session.use_notes(/*is_write=*/false, [&](Store& notes) -> Result<void> {
    for (RosterEntry& entry : roster.entries) {
      if (entry.person.id != 0) continue;
      TRY(notes.for_each_row("SELECT text FROM notes WHERE about = 'key/' || ? ORDER BY id DESC LIMIT 1",
                             {entry.keys.front().public_key}, [&](const tables::Statement& row) {
                               const std::string text = row.text(0);
                               entry.person.name = text.substr(0, text.find('\n'));
                             }));
    }
    return {};
  }));
}

}  // namespace kimberlite::office
