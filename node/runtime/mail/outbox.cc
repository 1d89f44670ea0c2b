#include "node/runtime/mail/outbox.h"

#include <algorithm>
#include <system_error>
#include <vector>

#include "node/runtime/mail/message.h"
#include "proto/base/files.h"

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
CREATE TABLE IF NOT EXISTS delivery (is_failing INTEGER NOT NULL, dropped_ms INTEGER, lost_ms INTEGER);
INSERT INTO delivery (is_failing) SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM delivery);
UPDATE messages SET due_ms = 0;
)";

/// Release 0.4.0 writes no such columns, so they are NULL in its messages.
constexpr const char* kRecipientColumns = R"(
ALTER TABLE messages ADD COLUMN trader TEXT;
ALTER TABLE messages ADD COLUMN topic TEXT;
CREATE INDEX messages_by_topic ON messages (topic);
CREATE INDEX failed_messages ON messages (trader) WHERE failures > 0;
)";

std::filesystem::path marker_of(std::filesystem::path outbox) {
  return outbox.replace_extension("waiting");
}

bool is_on_disk(const std::filesystem::path& file) {
  std::error_code ignored;
  return std::filesystem::exists(file, ignored);
}

Result<std::int64_t> count_failed_messages(const std::filesystem::path& file) {
  TRY_ASSIGN(auto database, tables::Database::open(file, tables::Database::Mode::kRead));
  TRY_ASSIGN(auto count, database.prepare("SELECT count(*) FROM messages WHERE failures > 0"));
  TRY(count.step());
  return count.number(0);
}

}  // namespace

template <typename... Values>
Result<std::int64_t> Outbox::execute(std::string_view sql, const Values&... values) {
  TRY_ASSIGN(auto statement, database_.prepare(sql));
  [[maybe_unused]] int place = 0;  // A statement may have no values.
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
  Outbox outbox(std::move(database), marker_of(file));
  TRY(outbox.transact([&] { return outbox.initialize(start); }));
  return outbox;
}

Result<void> Outbox::initialize(const LogCursor& start) {
  TRY_ASSIGN(const auto has_columns, execute("SELECT 1 FROM pragma_table_info('messages') WHERE name = 'trader'"));
  if (has_columns == 0) TRY(database_.run(kRecipientColumns));
  TRY_ASSIGN(const auto is_new,
             execute("INSERT INTO log_cursor SELECT ?, ? WHERE NOT EXISTS (SELECT 1 FROM log_cursor) RETURNING 1",
                     static_cast<std::int64_t>(start.next_index), start.enabled.value));
  if (is_new > 0 && is_on_disk(marker_)) TRY(execute("UPDATE delivery SET lost_ms = ?", start.enabled.value));
  return {};
}

Result<void> Outbox::adopt_restored(const std::filesystem::path& copy, TimeMs now) {
  TRY_ASSIGN(auto outbox, open(copy, {0, now}));
  TRY(outbox.execute("UPDATE log_cursor SET enabled_ms = ?", now.value));
  return {};
}

void Outbox::discard(const std::filesystem::path& file) {
  std::error_code ignored;
  std::filesystem::remove(marker_of(file), ignored);
  tables::remove_database(file);
}

Result<void> Outbox::transact(const std::function<Result<void>()>& work) {
  Result<void> done = database_.run("BEGIN IMMEDIATE");
  if (done) done = work();
  if (done) done = database_.run("COMMIT");
  if (!done) (void)database_.run("ROLLBACK");
  return done;
}

Result<void> Outbox::add(const WaitingMail& mail, TimeMs now) {
  TRY_ASSIGN(const auto waiting, size());
  if (waiting >= kWaitingMailsMax)
    return fail(Reason::RECORD_FULL, "mail", "the outbox is full", "Check that sendmail delivers the node's messages.");
  TRY(execute("INSERT INTO messages (recipient, message, trader, topic, created_ms) VALUES (?, ?, ?, nullif(?, ''), ?)",
              mail.to, mail.message, mail.trader, mail.topic, now.value));
  return {};
}

Result<std::optional<WaitingMail>> Outbox::next_due(TimeMs now) {
  TRY_ASSIGN(auto due, database_.prepare("SELECT recipient, message, trader, topic, id, failures FROM messages "
                                         "WHERE due_ms <= ? OR due_ms > ? ORDER BY due_ms, id LIMIT 1"));
  // Only a clock that was ahead can have postponed a message beyond the longest delay.
  TRY_ASSIGN(const bool found, due.bind(0, now.value).bind(1, now.value + kRetryMaxMs).step());
  if (!found) return std::nullopt;
  return WaitingMail{due.text(0), due.text(1), due.text(2), due.text(3), due.number(4), due.number(5)};
}

Result<void> Outbox::remove_sent(const WaitingMail& mail) {
  return transact([&]() -> Result<void> {
    // The id alone would not do, because the outbox may have been lost and replaced while sendmail ran.
    TRY_ASSIGN(const auto found,
               execute("DELETE FROM messages WHERE id = ? AND message = ? RETURNING id", mail.id, mail.message));
    if (found > 0) TRY(execute("DELETE FROM messages WHERE topic = ? AND id < ?", mail.topic, mail.id));
    TRY(execute("UPDATE delivery SET is_failing = 0"));
    return {};
  });
}

Result<void> Outbox::postpone(const WaitingMail& mail, bool blames_message, TimeMs now) {
  std::int64_t delay_ms = kRetryFirstMs;
  for (std::int64_t failure = 0; failure < mail.failures && delay_ms < kRetryMaxMs; ++failure) delay_ms *= 2;
  return transact([&]() -> Result<void> {
    TRY(execute("UPDATE messages SET failures = failures + 1, due_ms = ? WHERE id = ? AND message = ?",
                now.value + std::min(delay_ms, kRetryMaxMs), mail.id, mail.message));
    if (!blames_message || mail.failures == 0) TRY(execute("UPDATE delivery SET is_failing = 1"));
    return {};
  });
}

Result<void> Outbox::retire_address(std::string_view trader, std::string_view address, std::string_view new_address) {
  return transact([&]() -> Result<void> {
    TRY(
        execute("DELETE FROM messages WHERE recipient = ?2 AND "
                "(trader IS NULL OR (trader = ?1 AND coalesce(?3, '') = ''))",
                trader, address, new_address));
    TRY_ASSIGN(auto rows, database_.prepare("SELECT id, message FROM messages WHERE trader = ? AND recipient = ?"));
    std::vector<std::pair<std::int64_t, std::string>> kept;
    auto more = rows.bind(0, trader).bind(1, address).step();
    for (; more && *more; more = rows.step())
      kept.emplace_back(rows.number(0), readdressed(rows.text(1), address, new_address));
    TRY(more);
    for (const auto& [id, message] : kept)
      TRY(execute("UPDATE messages SET recipient = ?, message = ?, failures = 0, due_ms = 0 WHERE id = ?", new_address,
                  message, id));
    return {};
  });
}

Result<std::set<std::string>> Outbox::topics(std::string_view prefix) {
  const std::string pattern = std::string(prefix) + "*";
  TRY_ASSIGN(auto rows, database_.prepare("SELECT topic FROM messages WHERE topic GLOB ?"));
  std::set<std::string> found;
  auto more = rows.bind(0, std::string_view(pattern)).step();
  for (; more && *more; more = rows.step()) found.insert(rows.text(0));
  TRY(more);
  return found;
}

Result<void> Outbox::withdraw(std::string_view topic) {
  TRY(execute("DELETE FROM messages WHERE topic = ?", topic));
  return {};
}

Result<void> Outbox::record_drop(TimeMs now) {
  TRY(execute("UPDATE delivery SET dropped_ms = ?", now.value));
  return {};
}

Result<OutboxState> Outbox::update_state(TimeMs now) {
  TRY_ASSIGN(const auto waiting, size());
  OutboxState state{.waiting = waiting};
  TRY_ASSIGN(auto failed,
             database_.prepare("SELECT trader, count(*) FROM messages WHERE failures > 0 GROUP BY trader"));
  auto more = failed.step();
  for (; more && *more; more = failed.step()) {
    state.failed_traders.insert(failed.text(0));
    state.failed += failed.number(1);
  }
  TRY(more);
  TRY_ASSIGN(auto delivery, database_.prepare("SELECT is_failing, dropped_ms > ?1, lost_ms > ?1 FROM delivery"));
  TRY(delivery.bind(0, now.value - kLossMemoryMs).step());
  state.is_channel_failing = state.failed > 0 && delivery.number(0) != 0;
  state.has_dropped = delivery.number(1) != 0;
  state.was_lost = delivery.number(2) != 0;
  // The messages matter more than the marker, so a failure to write it stops nothing. The next call tries again.
  if (waiting > 0 && !is_on_disk(marker_)) (void)write_new_file(marker_, "", kSecretMode);
  if (std::error_code ignored; waiting == 0) std::filesystem::remove(marker_, ignored);
  return state;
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

Result<std::optional<std::int64_t>> Outbox::announce(std::string_view number, std::int64_t news, TimeMs now) {
  TRY_ASSIGN(auto row, database_.prepare("SELECT news FROM shipments WHERE number = ?"));
  TRY_ASSIGN(const bool is_known, row.bind(0, number).step());
  const auto earlier = is_known ? std::optional(row.number(0)) : std::nullopt;
  row.reset();
  TRY(execute("REPLACE INTO shipments VALUES (?, ?, ?)", number, news, now.value));
  return earlier;
}

std::string outbox_problem(const std::filesystem::path& file) {
  if (!is_on_disk(file))
    return is_on_disk(marker_of(file))
               ? file.string() +
                     " is missing, although messages were waiting in it. Ask your officers to send any "
                     "open invitations again."
               : "";
  const Result<std::int64_t> failed = count_failed_messages(file);
  if (!failed) return "cannot read " + file.string() + ": " + failed.error().message.text() + ". Check the disk.";
  if (*failed == 0) return {};
  return "sendmail has not accepted " + std::to_string(*failed) +
         " of the waiting messages. See mail_failed in the node's log for the reason.";
}

}  // namespace kimberlite::runtime::mail
