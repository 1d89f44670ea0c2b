#include "node/office/erasure/purge.h"

#include <absl/strings/str_join.h>

#include <set>
#include <system_error>

#include "node/office/applications/attachments.h"
#include "node/office/erasure/mentions.h"

namespace kimberlite::office {
namespace {

constexpr std::int64_t kListedErasuresMax = 50;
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

/// Applies the erasures up to the entry `latest` to both files, unless that has been done.
Result<void> purge_stores(Session& session, std::int64_t latest) {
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
    return notes.rewrite(session.data_dir);
  }));
  return store.rewrite(session.data_dir);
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

Result<std::vector<Erasure>> finish_erasures(Session& session, const HasWaitingMail& has_waiting_mail) {
  Store& store = session.store;
  // An erasure that is committed during the purge waits for the next one.
  TRY_ASSIGN(const auto latest, store.number("SELECT max(entry) FROM erasures"));
  if (latest == 0) return std::vector<Erasure>();
  TRY(purge_stores(session, latest));
  TRY_ASSIGN(
      auto erasures,
      store.rows(erasure_of_row, std::string(kSelectErasures) + "WHERE state != 'complete' AND entry <= ?", {latest}));
  TRY_ASSIGN(const auto files, copies_in_folder(session.data_dir));
  for (Erasure& erasure : erasures) {
    std::string reached = "complete";
    if (!files.empty())
      reached = "copies";
    else if (has_waiting_mail && has_waiting_mail(erasure.trader, erasure.at))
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
