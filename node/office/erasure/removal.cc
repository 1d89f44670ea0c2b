#include "node/office/erasure/removal.h"

#include <utility>

namespace kimberlite::office {
namespace {

constexpr RemovalStep kDependentRows[] = {
    {"attachments",
     "DELETE FROM attachments WHERE id IN (SELECT attachment FROM application_attachments "
     "GROUP BY attachment HAVING NOT max(application IN (SELECT id FROM applications)))"},
    {"",
     "DELETE FROM application_attachments WHERE application NOT IN (SELECT id FROM applications) "
     "OR attachment NOT IN (SELECT id FROM attachments)"},
    {"", "DELETE FROM application_references WHERE application NOT IN (SELECT id FROM applications)"},
    {"", "DELETE FROM inspections WHERE application NOT IN (SELECT id FROM applications)"},
    {"", "DELETE FROM reservations WHERE application NOT IN (SELECT id FROM applications)"},
    {"",
     "DELETE FROM invited_people WHERE invitation NOT IN "
     "(SELECT id FROM invitations UNION SELECT id FROM officer_invitations)"},
};

}  // namespace

void Removal::count(std::string_view kind, std::int64_t records) {
  if (!kind.empty() && records > 0) counts[std::string(kind)] += records;
}

Result<void> Removal::run(std::span<const RemovalStep> steps, Parameters parameters) {
  for (const RemovalStep& step : steps) {
    TRY(session.store.execute(step.sql, parameters));
    TRY_ASSIGN(const auto changed, session.store.number("SELECT changes()"));
    count(step.kind, changed);
  }
  return {};
}

Result<void> Removal::remove_dependent_rows() {
  return run(kDependentRows, {});
}

Result<void> Removal::mark_notes(const std::function<std::vector<TextSpan>(const Note&)>& choose) {
  std::vector<std::pair<Note, std::vector<TextSpan>>> chosen;
  TRY(session.use_notes(false, [&](Store& notes) {
    return notes.for_each_row("SELECT id, about, at, text FROM notes", {}, [&](const tables::Statement& row) {
      Note note{row.number(0), row.text(1), row.text(2), {}, row.text(3), {}};
      if (auto spans = choose(note); !spans.empty()) chosen.emplace_back(std::move(note), std::move(spans));
    });
  }));
  count("notes", std::ssize(chosen));
  for (const auto& [note, spans] : chosen)
    for (const TextSpan span : spans)
      TRY(session.store.execute(
          "INSERT INTO erased_notes VALUES (?, ?, ?, ?, ?)",
          {entry, note.id, note.at, static_cast<std::int64_t>(span.start), static_cast<std::int64_t>(span.bytes)}));
  return {};
}

}  // namespace kimberlite::office
