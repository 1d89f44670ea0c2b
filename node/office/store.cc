#include "node/office/store.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <system_error>

#include "node/office/schema.h"
#include "node/office/write_turn.h"
#include "proto/base/disk_reserve.h"
#include "proto/base/files.h"

namespace kimberlite::office {
namespace {

/// A restored file cannot know which ids were assigned after its backup, but the clock bounds them: no office creates
/// a record in each interval, on average, from this time on.
constexpr TimeMs kIdClockStart{1'767'225'600'000};  // 2026-01-01T00:00:00Z
constexpr std::int64_t kIdClockIntervalMs = 100;
/// Rewriting a file needs a temporary copy, and another in the write-ahead log.
constexpr std::uint64_t kRewriteCopies = 2;
/// Writers wait while the write-ahead log is emptied, so that gives up on a reader long before they do.
constexpr std::int64_t kReaderWaitMs = 1'000;

/// A node has one file of each kind.
WriteTurn& write_turn_of(StoreKind kind) {
  static std::array<WriteTurn, 2> turns;
  return turns.at(static_cast<std::size_t>(kind));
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

/// SQLite reports a missing table or column as an error of the statement. The statements here are fixed, so it means
/// that the file is not the office's store.
template <typename Value>
Result<Value> with_store_error(Result<Value> result) {
  if (!result && result.error().reason == Reason::BAD_REQUEST) result.error().reason = Reason::STORE_CORRUPT;
  return result;
}

std::unexpected<Error> other_kind_of_database() {
  return fail(Reason::STORE_CORRUPT, "sqlite", "the file is a database of another kind");
}

}  // namespace

Result<Store> Store::connect(const std::filesystem::path& file, StoreKind kind, tables::Database::Mode mode) {
  TRY_ASSIGN(auto database, with_store_error(tables::Database::open(file, mode)));
  Store store(std::move(database), kind);
  // With a rollback journal, a commit is durable only if the journal's removal is synced too.
  TRY(store.execute("PRAGMA synchronous = EXTRA"));
  TRY(store.execute("PRAGMA secure_delete = ON"));
  TRY_ASSIGN(const auto format, store.number("PRAGMA user_version"));
  if (format <= newest_format(kind)) return store;
  return fail(Reason::STORE_NEWER_FORMAT, file.string(),
              "the file has format " + std::to_string(format) + ", but this release reads only format " +
                  std::to_string(newest_format(kind)));
}

Result<Store> Store::open(const std::filesystem::path& file, StoreKind kind, tables::Database::Mode mode) {
  if (std::error_code status; !std::filesystem::exists(file, status) && !status)
    return fail(Reason::STORE_CORRUPT, file.string(), "the file is missing");
  TRY_ASSIGN(auto store, connect(file, kind, mode));
  TRY_ASSIGN(const bool is_complete, store.has_tables());
  if (!is_complete) return other_kind_of_database();
  return store;
}

Result<Store> Store::create(const std::filesystem::path& file, StoreKind kind) {
  // SQLite would let the umask decide who reads a new file. It gives its journals the mode of the file.
  if (std::error_code ignored; !file.empty() && !std::filesystem::exists(file, ignored))
    TRY(write_new_file(file, "", kSecretMode));
  TRY_ASSIGN(auto store, connect(file, kind, tables::Database::Mode::kWriteAllowEmpty));
  TRY(store.read([&] { return store.create_tables(); }));
  TRY(store.add_missing_tables());
  TRY(store.set_journal_mode());
  return store;
}

Result<void> Store::add_missing_tables() {
  return read([&] {
    return with_store_error(database_.run(kind_ == StoreKind::kOffice ? kAddedOfficeTables : kAddedNotesTables));
  });
}

Result<void> Store::raise_format() {
  TRY_ASSIGN(const auto format, number("PRAGMA user_version"));
  if (format == newest_format(kind_)) return {};
  return transact([this] { return execute("PRAGMA user_version = " + std::to_string(newest_format(kind_))); });
}

Result<void> Store::set_journal_mode() {
  return execute("PRAGMA journal_mode = WAL");
}

Result<bool> Store::has_tables() {
  const std::string_view table = kind_ == StoreKind::kOffice ? "companies" : "notes";
  TRY_ASSIGN(const auto found, number("SELECT count(*) FROM sqlite_schema WHERE name = ?", {table}));
  return found != 0;
}

Result<void> Store::create_tables() {
  TRY_ASSIGN(const bool is_complete, has_tables());
  if (is_complete) return {};
  TRY_ASSIGN(const auto objects, number("SELECT count(*) FROM sqlite_schema"));
  if (objects != 0) return other_kind_of_database();
  if (kind_ == StoreKind::kNotes) return with_store_error(database_.run(kNotesTables));
  TRY(with_store_error(database_.run(kOfficeTables)));
  return execute("PRAGMA user_version = " + std::to_string(newest_format(kind_)));
}

Result<void> Store::transact(const Work& work) {
  return write_turn_of(kind_).run([&] { return run_transaction("BEGIN IMMEDIATE", work); });
}

Result<void> Store::read(const Work& work) {
  // This makes the first write fail with STORE_IO, because it needs the turn.
  TRY(execute("PRAGMA query_only = ON"));
  const auto result = run_transaction("BEGIN", work);
  TRY(execute("PRAGMA query_only = OFF"));
  return result || result.error().reason != Reason::STORE_IO ? result : transact(work);
}

Result<void> Store::run_transaction(std::string_view begin, const Work& work) {
  TRY(execute(begin));
  Result<void> result = run_and_count(work);
  if (result) result = execute("COMMIT");
  // The rollback fails only if SQLite has already undone the transaction.
  if (!result) static_cast<void>(execute("ROLLBACK"));
  return result;
}

// The count has its own table, which earlier releases ignore, so it needs no new format.
Result<void> Store::run_and_count(const Work& work) {
  TRY_ASSIGN(const auto before, number("SELECT total_changes()"));
  TRY(work());
  TRY_ASSIGN(const auto after, number("SELECT total_changes()"));
  if (after == before) return {};
  TRY(execute("CREATE TABLE IF NOT EXISTS write_count (id INTEGER PRIMARY KEY, count INTEGER NOT NULL)"));
  return execute("INSERT INTO write_count VALUES (1, 1) ON CONFLICT DO UPDATE SET count = count + 1");
}

Result<std::int64_t> Store::write_count() {
  TRY_ASSIGN(const auto has_count, number("SELECT count(*) FROM sqlite_schema WHERE name = 'write_count'"));
  return has_count == 0 ? 0 : number("SELECT count FROM write_count");
}

Result<void> Store::check_integrity() {
  TRY_ASSIGN(const auto is_intact, number("SELECT integrity_check = 'ok' FROM pragma_integrity_check LIMIT 1"));
  return is_intact != 0 ? Result<void>() : fail(Reason::STORE_CORRUPT, "sqlite", "the file is damaged");
}

Result<void> Store::check_write_lock() {
  return transact([] { return Result<void>(); });
}

// Overwriting deleted rows is not enough: earlier releases did not, and SQLite leaves copies when it moves rows.
Result<void> Store::rewrite(const std::filesystem::path& folder) {
  // While a reader blocks the checkpoint, each attempt would add a copy of the file to the write-ahead log.
  TRY(empty_write_ahead_log());
  TRY_ASSIGN(const auto used_bytes, number("SELECT (page_count - freelist_count) * page_size "
                                           "FROM pragma_page_count, pragma_freelist_count, pragma_page_size"));
  TRY(check_disk_reserve(folder, static_cast<std::uint64_t>(used_bytes) * kRewriteCopies));
  TRY(check_disk_reserve(sqlite_temporary_folder(), static_cast<std::uint64_t>(used_bytes)));
  TRY(write_turn_of(kind_).run([this] { return execute("VACUUM"); }));
  return empty_write_ahead_log();
}

Result<void> Store::empty_write_ahead_log() {
  return write_turn_of(kind_).run([this]() -> Result<void> {
    TRY_ASSIGN(const auto usual_wait_ms, number("PRAGMA busy_timeout"));
    TRY(execute("PRAGMA busy_timeout = " + std::to_string(kReaderWaitMs)));
    const auto is_blocked = number("PRAGMA wal_checkpoint(TRUNCATE)");
    TRY(execute("PRAGMA busy_timeout = " + std::to_string(usual_wait_ms)));
    TRY(is_blocked);
    if (*is_blocked == 0) return {};
    return fail(Reason::STORE_IO, std::string(file_name(kind_)),
                "another program, such as a backup, is reading " + std::string(file_name(kind_)), "Let it finish.");
  });
}

Result<void> Store::skip_ids(TimeMs now) {
  const std::int64_t last_id = std::max<std::int64_t>(now.value - kIdClockStart.value, 0) / kIdClockIntervalMs;
  return transact([&]() -> Result<void> {
    TRY(
        execute("INSERT INTO sqlite_sequence SELECT name, 0 FROM sqlite_schema WHERE sql LIKE '%AUTOINCREMENT%' "
                "AND name NOT IN (SELECT name FROM sqlite_sequence)"));
    return execute("UPDATE sqlite_sequence SET seq = max(seq, ?)", {last_id});
  });
}

Result<void> Store::execute(std::string_view sql, Parameters parameters) {
  return for_each_row(sql, parameters, [](const tables::Statement&) {});
}

Result<std::int64_t> Store::number(std::string_view sql, Parameters parameters) {
  std::int64_t found = 0;
  TRY(for_each_row(sql, parameters, [&](const tables::Statement& row) { found = row.number(0); }));
  return found;
}

Result<void> Store::for_each_row(std::string_view sql, Parameters parameters,
                                 const std::function<void(const tables::Statement&)>& visit) {
  TRY_ASSIGN(auto statement, with_store_error(database_.prepare(sql)));
  int index = 0;
  for (const auto& parameter : parameters) std::visit([&](auto value) { statement.bind(index++, value); }, parameter);
  auto more = statement.step();
  for (; more && *more; more = statement.step()) visit(statement);
  TRY(with_store_error(std::move(more)));
  return {};
}

Error error_for_user(const Error& error, StoreKind kind) {
  if (error.reason != Reason::STORE_IO && error.reason != Reason::STORE_CORRUPT &&
      error.reason != Reason::STORE_NEWER_FORMAT)
    return error;
  const bool is_office = kind == StoreKind::kOffice;
  return {Reason::UNAVAILABLE, is_office ? "office" : "notes",
          std::string("this node cannot read or write ") +
              (is_office ? "the office's records of companies and applications" : "its notes file"),
          "Ask its operator to run `kimberlited doctor`."};
}

}  // namespace kimberlite::office
