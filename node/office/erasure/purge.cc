#include "node/office/erasure/purge.h"

#include <absl/strings/str_join.h>
#include <unistd.h>

#include <cstdlib>
#include <set>
#include <system_error>

#include "node/office/applications/attachments.h"
#include "node/office/erasure/mentions.h"

namespace kimberlite::office {
namespace {

constexpr std::int64_t kListedErasuresMax = 50;
/// Rewriting a file needs a temporary copy and a journal. The node must still be able to write its votes.
constexpr std::uintmax_t kRewriteSpaceFactor = 3;
constexpr std::string_view kSelectErasures = "SELECT entry, at_ms, kind, subject, trader, state, files FROM erasures ";

Erasure erasure_of_row(const tables::Statement& row) {
  return {row.number(0), TimeMs{row.number(1)}, row.text(2), row.text(3), row.text(4), row.text(5), row.text(6)};
}

struct ErasedNote {
  std::int64_t id{};
  std::string written;  ///< A new notes file uses the ids again.
  TextSpan span;
};

ErasedNote erased_note_of_row(const tables::Statement& row) {
  return {
      row.number(0), row.text(1), {static_cast<std::size_t>(row.number(2)), static_cast<std::size_t>(row.number(3))}};
}

Result<void> erase_in_note(Store& notes, const ErasedNote& note) {
  if (note.span.bytes == 0) return notes.execute("DELETE FROM notes WHERE id = ? AND at = ?", {note.id, note.written});
  TRY_ASSIGN(auto text, notes.first_row(+[](const tables::Statement& row) { return row.text(0); },
                                        "SELECT text FROM notes WHERE id = ? AND at = ?", {note.id, note.written}));
  if (!text) return {};
  mask(*text, note.span);
  return notes.execute("UPDATE notes SET text = ? WHERE id = ?", {*text, note.id});
}

Result<void> empty_write_ahead_log(Store& store) {
  TRY_ASSIGN(const auto is_blocked, store.number("PRAGMA wal_checkpoint(TRUNCATE)"));
  if (is_blocked == 0) return {};
  return fail(Reason::STORE_IO, std::string(file_name(store.kind())),
              "another program, such as a backup, is reading the file", "Let it finish.");
}

/// Chooses as SQLite does: https://sqlite.org/tempfiles.html#temporary_file_storage_locations
std::filesystem::path sqlite_temporary_folder() {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): the node never changes its environment
  const char* const folders[] = {std::getenv("SQLITE_TMPDIR"), std::getenv("TMPDIR"), "/var/tmp", "/usr/tmp", "/tmp"};
  std::error_code ignored;
  for (const char* folder : folders)
    if (folder != nullptr && std::filesystem::is_directory(folder, ignored) && ::access(folder, W_OK | X_OK) == 0)
      return folder;
  return ".";
}

Result<void> check_room_for_rewrite(const Store& store, const std::filesystem::path& folder, std::uintmax_t needed) {
  if (std::error_code ignored; std::filesystem::space(folder, ignored).available >= needed) return {};
  return fail(Reason::STORE_IO, std::string(file_name(store.kind())),
              "rewriting the file needs " + std::to_string(needed) + " free bytes in " + folder.string(),
              "Free some disk space.");
}

// Overwriting deleted rows is not enough: earlier releases did not, and SQLite leaves copies when it moves rows.
Result<void> rewrite_store(Store& store, const std::filesystem::path& data_dir) {
  // While a reader blocks the checkpoint, each attempt would add a copy of the file to the write-ahead log.
  TRY(empty_write_ahead_log(store));
  TRY_ASSIGN(const auto bytes, store.number("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size"));
  TRY(check_room_for_rewrite(store, data_dir, static_cast<std::uintmax_t>(bytes) * kRewriteSpaceFactor));
  TRY(check_room_for_rewrite(store, sqlite_temporary_folder(), static_cast<std::uintmax_t>(bytes)));
  TRY(store.execute("VACUUM"));
  return empty_write_ahead_log(store);
}

/// Applies the erasures up to the entry `latest` to both files, unless that has been done.
Result<void> purge_stores(Session& session, std::int64_t latest, const std::filesystem::path& data_dir) {
  Store& store = session.store;
  std::int64_t applied = 0;
  TRY(session.use_notes(false, [&](Store& notes) -> Result<void> {
    TRY_ASSIGN(applied, notes.number("SELECT max(entry) FROM applied_erasures WHERE entry <= ?", {latest}));
    return {};
  }));
  TRY_ASSIGN(const auto pending, store.number("SELECT count(*) FROM erasures WHERE state = 'pending'"));
  if (applied == latest && pending == 0) return {};
  TRY(store.transact([&]() -> Result<void> {
    TRY(store.execute("UPDATE erasures SET state = 'pending' WHERE entry > ? AND state != 'pending'", {applied}));
    return remove_unused_attachments(session);
  }));
  TRY_ASSIGN(const auto erased, store.rows(erased_note_of_row,
                                           "SELECT note, written, start, bytes FROM erased_notes JOIN erasures "
                                           "USING (entry) WHERE state = 'pending'"));
  TRY(session.use_notes(true, [&](Store& notes) -> Result<void> {
    TRY(notes.transact([&]() -> Result<void> {
      for (const ErasedNote& note : erased) TRY(erase_in_note(notes, note));
      return notes.execute("REPLACE INTO applied_erasures VALUES (?)", {latest});
    }));
    return rewrite_store(notes, data_dir);
  }));
  return rewrite_store(store, data_dir);
}

/// Finds what a restore or an accepted loss has set aside, and the copy that a backup makes. The node never deletes a
/// file that was set aside, because it may be the only copy of other records.
Result<std::string> copies_in_folder(const std::filesystem::path& data_dir) {
  std::set<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator at(data_dir, error), end; !error && at != end; at.increment(error)) {
    const std::string name = at->path().filename();
    std::error_code ignored;
    if (name.contains(".sqlite.") || (name == "backup-scratch" && !std::filesystem::is_empty(at->path(), ignored)))
      names.insert(name);
  }
  if (error) return fail(Reason::STORE_IO, data_dir.string(), error.message());
  return absl::StrJoin(names, ", ");
}

}  // namespace

Result<std::vector<Erasure>> list_erasures(Store& store) {
  return store.rows(
      erasure_of_row,
      std::string(kSelectErasures) +
          "WHERE (kind != 'retention' AND state != 'complete') "
          "OR entry IN (SELECT entry FROM erasures WHERE kind != 'retention' ORDER BY entry DESC LIMIT ?) "
          "OR entry = (SELECT max(entry) FROM erasures WHERE kind = 'retention') ORDER BY entry DESC",
      {kListedErasuresMax});
}

Result<std::vector<Erasure>> finish_erasures(Session& session, const OtherCopies& copies) {
  Store& store = session.store;
  // An erasure that is committed during the purge waits for the next one.
  TRY_ASSIGN(const auto latest, store.number("SELECT max(entry) FROM erasures"));
  if (latest == 0) return std::vector<Erasure>();
  TRY(purge_stores(session, latest, copies.data_dir));
  TRY_ASSIGN(
      auto erasures,
      store.rows(erasure_of_row, std::string(kSelectErasures) + "WHERE state != 'complete' AND entry <= ?", {latest}));
  TRY_ASSIGN(const auto files, copies_in_folder(copies.data_dir));
  for (Erasure& erasure : erasures) {
    std::string reached = "complete";
    if (!files.empty())
      reached = "copies";
    else if (copies.has_waiting_mail && copies.has_waiting_mail(erasure.trader, erasure.at))
      reached = "mail";
    if (erasure.state == reached && erasure.files == files) continue;
    erasure.state = reached;
    erasure.files = files;
    TRY(store.transact([&] {
      return store.execute("UPDATE erasures SET state = ?, files = ? WHERE entry = ?", {reached, files, erasure.entry});
    }));
  }
  return erasures;
}

}  // namespace kimberlite::office
