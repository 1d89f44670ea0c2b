#include "node/office/activity/search.h"

#include <algorithm>
#include <utility>

#include "proto/base/text_normalization.h"

namespace kimberlite::office {
namespace {

/// An action has the kind of the first text that it contains.
constexpr std::pair<std::string_view, std::string_view> kKindsOfActions[] = {
    {".sign_in", "sign_ins"},
    {"download", "downloads"},
    {"erasure.", "erasures"},
    {"records.", "erasures"},
    {"person.", "people"},
    {"invitation.", "people"},
    {"key.", "people"},
    {"company.", "companies"},
    {"application.", "applications"},
    {"attachment.", "applications"},
    {"", "certificates"},
};

std::string_view kind_of_action(std::string_view action) {
  return std::ranges::find_if(kKindsOfActions, [&](const auto& kind) { return action.contains(kind.first); })->second;
}

constexpr std::string_view kSelectActivity =
    "SELECT id, at_ms, actor_key, actor_role, actor_code, actor_name, action, subject, subject_name, "
    "trader, old_values, new_values, reason, erased_by, (SELECT name FROM companies WHERE trader = activity.trader) "
    "FROM activity WHERE at_ms >= ? AND (at_ms, id) < (?, ?) ORDER BY at_ms DESC, id DESC LIMIT ?";
constexpr int kCompanyNameColumn = 14;

ActivityEntry activity_of_row(const tables::Statement& row) {
  return {row.number(0), TimeMs{row.number(1)}, row.text(2),  row.text(3),        row.text(4),
          row.text(5),   row.text(6),           row.text(7),  row.text(8),        row.text(9),
          row.text(10),  row.text(11),          row.text(12), row.number(13) != 0};
}

/// The user's key is compared only by its start, because its digits would match most short numbers.
bool has_words(const ActivityEntry& entry, std::string_view company, const std::string& words) {
  constexpr std::size_t kKeyDigitsMin = 8;
  if (words.size() >= kKeyDigitsMin && entry.actor_key.starts_with(words)) return true;
  const std::initializer_list<std::string_view> texts{entry.actor_code,   entry.actor_name, entry.action, entry.subject,
                                                      entry.subject_name, entry.trader,     company,      entry.before,
                                                      entry.after,        entry.reason};
  return std::ranges::any_of(texts, [&](std::string_view text) { return search_key(text).contains(words); });
}

}  // namespace

bool is_activity_kind(std::string_view text) {
  return std::ranges::any_of(kKindsOfActions, [&](const auto& kind) { return kind.second == text; });
}

Result<ActivityPage> search_activity(Session& session, const ActivityFilter& filter) {
  TRY(require_administrator(session, "read the activity log"));
  std::pair<std::int64_t, std::int64_t> end{filter.until.value, 0};
  if (filter.older_than != 0) {
    TRY_ASSIGN(const auto at, session.store.number("SELECT at_ms FROM activity WHERE id = ?", {filter.older_than}));
    if (at == 0)
      return fail(Reason::NOT_FOUND, "older_than", "the log has no entry with this id",
                  "Search again from the first page.");
    end = std::min(end, {at, filter.older_than});
  }
  const std::string words = search_key(filter.text);
  if (words.empty() && !filter.text.empty())
    return fail(Reason::BAD_REQUEST, "text", "the search needs a letter or a digit", "Enter a name or a number.");
  ActivityPage page;
  std::int64_t scanned = 0;
  std::int64_t last_id = 0;
  const auto visit = [&](const tables::Statement& row) {
    if (++scanned > kActivityScanMax || page.entries.size() == kActivityPageMax) {
      page.next = last_id;
      return;
    }
    ActivityEntry entry = activity_of_row(row);
    last_id = entry.id;
    if (!filter.kind.empty() && kind_of_action(entry.action) != filter.kind) return;
    if (words.empty() || has_words(entry, row.text_view(kCompanyNameColumn), words))
      page.entries.push_back(std::move(entry));
  };
  const auto rows = words.empty() && filter.kind.empty() ? std::int64_t{kActivityPageMax} : kActivityScanMax;
  TRY(session.store.for_each_row(kSelectActivity, {filter.from.value, end.first, end.second, rows + 1}, visit));
  return page;
}

}  // namespace kimberlite::office
