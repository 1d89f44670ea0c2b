#include "node/office/notes.h"

#include <utility>

namespace kimberlite::office {
namespace {

Note note_of_row(const tables::Statement& row) {
  return {row.number(0), row.text(1), row.text(2), row.text(3), row.text(4), row.text(5)};
}

}  // namespace

Result<std::int64_t> add_note(Store& store, const Note& note) {
  std::int64_t id = 0;
  TRY(store.transact([&]() -> Result<void> {
    TRY_ASSIGN(const auto count, store.number("SELECT count(*) FROM notes WHERE about = ?", {note.about}));
    if (std::cmp_greater_equal(count, kNotesPerSubjectMax))
      return fail(Reason::OVERLOADED, "about",
                  "the certificate, key or draft that this note is about already has the maximum of " +
                      std::to_string(kNotesPerSubjectMax) + " notes",
                  "Remove a note first.");
    TRY_ASSIGN(id, store.number("INSERT INTO notes (about, at, public_key, text, picture) VALUES (?, ?, ?, ?, ?) "
                                "RETURNING id",
                                {note.about, note.at, note.public_key, note.text, note.picture}));
    return {};
  }));
  return id;
}

Result<std::vector<Note>> notes_about(Store& store, const std::string& about) {
  return store.rows(note_of_row,
                    "SELECT id, about, at, public_key, text, picture FROM notes WHERE about = ? ORDER BY id", {about});
}

Result<Note> remove_note(Store& store, std::int64_t id) {
  std::optional<Note> removed;
  TRY(store.transact([&]() -> Result<void> {
    TRY_ASSIGN(removed,
               store.first_row(note_of_row,
                               "DELETE FROM notes WHERE id = ? RETURNING id, about, at, public_key, text, ''", {id}));
    return {};
  }));
  if (removed) return *std::move(removed);
  return fail(Reason::NOT_FOUND, "remove", "the note does not exist",
              "Check the note's id. The note may already have been removed.");
}

}  // namespace kimberlite::office
