#include "node/office/notes.h"

#include <string_view>

namespace kimberlite::office {
namespace {

constexpr const char* kTable =
    "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;"
    "CREATE TABLE IF NOT EXISTS notes (id INTEGER PRIMARY KEY AUTOINCREMENT, about TEXT, at TEXT, public_key TEXT, "
    "text TEXT, picture TEXT);"
    "CREATE INDEX IF NOT EXISTS notes_by_about ON notes (about)";

}  // namespace

Result<Notes> Notes::open(const std::filesystem::path& file) {
  // Accept an empty file, because the sqlite3 shell leaves one when it backs up a database that does not exist.
  TRY_ASSIGN(auto database, tables::Database::open(file, tables::Database::Mode::kWriteAllowEmpty));
  TRY(database.run(kTable));
  return Notes(std::move(database));
}

std::string notes_file_warning(const std::filesystem::path& file) {
  const std::string subject = "the offices' notes in " + file.string();
  if (tables::is_inaccessible(file))
    return subject + " cannot be opened: make sure that it is a regular file that the node's user can read and write";
  const auto notes = Notes::open(file);
  if (notes) return {};
  const bool is_corrupt = notes.error().reason == Reason::STORE_CORRUPT;
  return subject + " cannot be opened (" + notes.error().message + "): " +
         (is_corrupt ? "restore the file from a backup, or move it away to start without notes" : "check the disk");
}

Result<std::int64_t> Notes::add(const Note& note) {
  TRY_ASSIGN(const auto before, about(note.about));
  if (before.size() >= kNotesPerSubjectMax)
    return fail(Reason::OVERLOADED, "about",
                "the certificate, key or draft that this note is about already has the maximum of " +
                    std::to_string(kNotesPerSubjectMax) + " notes. Remove a note first.");
  TRY_ASSIGN(auto insert,
             database_.prepare(
                 "INSERT INTO notes (about, at, public_key, text, picture) VALUES (?, ?, ?, ?, ?) RETURNING id"));
  insert.bind(0, std::string_view(note.about)).bind(1, std::string_view(note.at));
  insert.bind(2, std::string_view(note.public_key)).bind(3, std::string_view(note.text));
  insert.bind(4, std::string_view(note.picture));
  TRY(insert.step());
  const std::int64_t id = insert.number(0);
  TRY(insert.run());
  return id;
}

Result<std::vector<Note>> Notes::about(const std::string& about) {
  TRY_ASSIGN(
      auto select,
      database_.prepare("SELECT id, about, at, public_key, text, picture FROM notes WHERE about = ? ORDER BY id"));
  std::vector<Note> notes;
  auto more = select.bind(0, std::string_view(about)).step();
  for (; more && *more; more = select.step())
    notes.push_back({select.number(0), select.text(1), select.text(2), select.text(3), select.text(4), select.text(5)});
  return more ? Result<std::vector<Note>>(std::move(notes)) : std::unexpected(more.error());
}

Result<void> Notes::remove(std::int64_t id) {
  TRY_ASSIGN(auto found, database_.prepare("DELETE FROM notes WHERE id = ? RETURNING id"));
  TRY_ASSIGN(const auto removed, found.bind(0, id).step());
  // SQLite commits, and reports a full disk, only when the statement has run to its end.
  if (removed) TRY(found.run());
  return removed ? Result<void>()
                 : fail(Reason::NOT_FOUND, "remove",
                        "the note does not exist. Check the note's id. The note may already have been removed.");
}

}  // namespace kimberlite::office
