#include "node/runtime/mail/outbox.h"

#include <algorithm>
#include <system_error>

namespace kimberlite::runtime::mail {
namespace {

/// The default rollback journal is deleted after each transaction. A write-ahead log would keep removed messages.
constexpr const char* kOutboxSchema = R"(
PRAGMA secure_delete = ON;
PRAGMA synchronous = EXTRA;
CREATE TABLE IF NOT EXISTS messages (
  id INTEGER PRIMARY KEY AUTOINCREMENT, recipient TEXT NOT NULL, message TEXT NOT NULL, created_ms INTEGER NOT NULL,
  due_ms INTEGER NOT NULL DEFAULT 0, failures INTEGER NOT NULL DEFAULT 0);
CREATE INDEX IF NOT EXISTS messages_by_due ON messages (due_ms);
CREATE INDEX IF NOT EXISTS messages_by_age ON messages (created_ms);
CREATE TABLE IF NOT EXISTS log_cursor (next_index INTEGER NOT NULL, enabled_ms INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS shipments (number TEXT PRIMARY KEY, news INTEGER NOT NULL, at_ms INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS shipments_by_age ON shipments (at_ms);
UPDATE messages SET due_ms = 0;
)";

}  // namespace

template <typename... Values>
Result<std::int64_t> Outbox::execute(std::string_view sql, const Values&... values) {
  TRY_ASSIGN(auto statement, database_.prepare(sql));
  int place = 0;
  (statement.bind(place++, values), ...);
  std::int64_t rows = 0;
  auto more = statement.step();
  for (; more && *more; more = statement.step()) ++rows;
  TRY(more);
  return rows;
}

Result<Outbox> Outbox::open(const std::filesystem::path& file, const LogCursor& start) {
  using std::filesystem::perms;
  TRY_ASSIGN(auto database, tables::Database::open(file, tables::Database::Mode::kWriteAllowEmpty));
  std::error_code error;
  std::filesystem::permissions(file, perms::owner_read | perms::owner_write, error);
  if (error) return fail(Reason::STORE_IO, file.string(), error.message());
  TRY(database.run(kOutboxSchema));
  Outbox outbox(std::move(database));
  TRY(outbox.execute("INSERT INTO log_cursor SELECT ?, ? WHERE NOT EXISTS (SELECT 1 FROM log_cursor)",
                     static_cast<std::int64_t>(start.next_index), start.enabled.value));
  return outbox;
}

Result<void> Outbox::transact(const std::function<Result<void>()>& work) {
  Result<void> done = database_.run("BEGIN IMMEDIATE");
  if (done) done = work();
  if (done) done = database_.run("COMMIT");
  if (!done) (void)database_.run("ROLLBACK");
  return done;
}

Result<void> Outbox::add(std::string_view to, std::string_view message, TimeMs now) {
  TRY_ASSIGN(const auto waiting, size());
  if (waiting >= kWaitingMailsMax)
    return fail(Reason::RECORD_FULL, "mail", "the outbox is full. Check that sendmail delivers the node's messages.");
  TRY(execute("INSERT INTO messages (recipient, message, created_ms) VALUES (?, ?, ?)", to, message, now.value));
  return {};
}

Result<std::optional<WaitingMail>> Outbox::next_due(TimeMs now) {
  TRY_ASSIGN(auto due, database_.prepare("SELECT id, recipient, message, failures FROM messages WHERE due_ms <= ? "
                                         "ORDER BY due_ms, id LIMIT 1"));
  TRY_ASSIGN(const bool found, due.bind(0, now.value).step());
  if (!found) return std::nullopt;
  return WaitingMail{due.number(0), due.text(1), due.text(2), due.number(3)};
}

Result<void> Outbox::remove(const WaitingMail& mail) {
  TRY(execute("DELETE FROM messages WHERE id = ?", mail.id));
  return {};
}

Result<void> Outbox::postpone(const WaitingMail& mail, TimeMs now) {
  std::int64_t delay_ms = kRetryFirstMs;
  for (std::int64_t failure = 0; failure < mail.failures && delay_ms < kRetryMaxMs; ++failure) delay_ms *= 2;
  TRY(execute("UPDATE messages SET failures = failures + 1, due_ms = ? WHERE id = ?",
              now.value + std::min(delay_ms, kRetryMaxMs), mail.id));
  return {};
}

Result<std::int64_t> Outbox::expire(TimeMs now) {
  TRY(execute("DELETE FROM shipments WHERE at_ms <= ?", now.value - kShipmentMemoryMs));
  return execute("DELETE FROM messages WHERE created_ms <= ? RETURNING id", now.value - kMailLifetimeMs);
}

Result<std::int64_t> Outbox::size() {
  TRY_ASSIGN(auto count, database_.prepare("SELECT count(*) FROM messages"));
  TRY(count.step());
  return count.number(0);
}

Result<LogCursor> Outbox::cursor() {
  TRY_ASSIGN(auto row, database_.prepare("SELECT next_index, enabled_ms FROM log_cursor"));
  TRY(row.step());
  return LogCursor{static_cast<std::uint64_t>(row.number(0)), TimeMs{row.number(1)}};
}

Result<void> Outbox::advance(std::uint64_t next_index) {
  TRY(execute("UPDATE log_cursor SET next_index = ?", static_cast<std::int64_t>(next_index)));
  return {};
}

Result<bool> Outbox::announce(std::string_view number, std::int64_t news, TimeMs now) {
  TRY_ASSIGN(const auto changed, execute("INSERT INTO shipments VALUES (?1, ?2, ?3) ON CONFLICT (number) "
                                         "DO UPDATE SET news = ?2, at_ms = ?3 WHERE news <> ?2 RETURNING number",
                                         number, news, now.value));
  return changed > 0;
}

}  // namespace kimberlite::runtime::mail
