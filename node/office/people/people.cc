#include "node/office/people/people.h"

#include "kimberlite/v1/state.pb.h"

namespace kimberlite::office {
namespace {

std::string select_people(std::string_view conditions) {
  return "SELECT id, kind, holder, name, email FROM people WHERE " + std::string(conditions);
}

Person person_of_row(const tables::Statement& row) {
  return {row.number(0), row.text(1), row.text(2), row.text(3), row.text(4)};
}

std::string_view person_kind_of(v1::KeyKind kind) {
  if (kind == v1::KEY_KIND_BODY) return person_kind::kOfficer;
  if (kind == v1::KEY_KIND_ADMINISTRATOR) return person_kind::kAdministrator;
  return kind == v1::KEY_KIND_TRADER ? person_kind::kTrader : "";
}

}  // namespace

std::optional<Person> unnamed_holder(const Session& session, const v1::KeyRecord& key) {
  const std::string_view kind = person_kind_of(key.kind());
  if (kind.empty() || key.party() != session.participant) return std::nullopt;
  return Person{.kind = std::string(kind), .holder = key.holder()};
}

KeyStatusLookup key_statuses(const Session& session) {
  return [&session](std::string_view key) { return key_status(session.ledger, session.participant, session.now, key); };
}

Result<std::optional<Person>> find_person(Store& store, std::int64_t id) {
  return store.first_row(person_of_row, select_people("id = ?"), {id});
}

Result<std::int64_t> person_of_key(Store& store, std::string_view public_key) {
  return store.number("SELECT person FROM person_keys WHERE public_key = ?", {public_key});
}

Result<std::vector<Person>> people_of(Store& store, std::string_view trader) {
  if (trader.empty()) return store.rows(person_of_row, select_people("kind != 'trader' ORDER BY name, id"));
  return store.rows(person_of_row, select_people("kind = 'trader' AND holder = ? ORDER BY name, id"), {trader});
}

Result<std::int64_t> find_same_person(Store& store, const Person& person) {
  return store.number(
      "SELECT id FROM people WHERE kind = ? AND holder = ? AND name = ? AND email = ? COLLATE NOCASE ORDER BY id LIMIT "
      "1",
      {person.kind, person.holder, person.name, person.email});
}

Result<std::int64_t> find_or_add_person(Store& store, const Person& person) {
  TRY_ASSIGN(const auto same, find_same_person(store, person));
  if (same != 0) return same;
  return store.number("INSERT INTO people (kind, holder, name, email) VALUES (?, ?, ?, ?) RETURNING id",
                      {person.kind, person.holder, person.name, person.email});
}

Result<void> link_key(Store& store, std::string_view public_key, std::int64_t person) {
  return store.execute("REPLACE INTO person_keys (public_key, person) VALUES (?, ?)", {public_key, person});
}

Result<std::vector<KeyStatus>> statuses_of_keys(Store& store, const KeyStatusLookup& status_of, std::int64_t person) {
  std::vector<KeyStatus> statuses;
  TRY(store.for_each_row("SELECT public_key FROM person_keys WHERE person = ?", {person},
                         [&](const tables::Statement& row) { statuses.push_back(status_of(row.text(0))); }));
  return statuses;
}

}  // namespace kimberlite::office
