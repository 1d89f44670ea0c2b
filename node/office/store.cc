#include "node/office/store.h"

#include <algorithm>

#include "node/office/schema.h"
#include "proto/base/files.h"

namespace kimberlite::office {
namespace {

/// A restored file cannot know which ids were assigned after its backup, but the clock bounds them: no office creates
/// a record in each interval, on average, from this time on.
constexpr TimeMs kIdClockStart{1'767'225'600'000};  // 2026-01-01T00:00:00Z
constexpr std::int64_t kIdClockIntervalMs = 100;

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
  if (format <= kStoreFormat) return store;
  return fail(Reason::STORE_NEWER_FORMAT, file.string(),
              "the file has format " + std::to_string(format) + ", but this release reads only format " +
                  std::to_string(kStoreFormat));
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

// The notes have photographs, so a backup reads them for a long time. With a write-ahead log, that blocks no writer.
Result<void> Store::set_journal_mode() {
  return kind_ == StoreKind::kNotes ? execute("PRAGMA journal_mode = WAL") : Result<void>();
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
  return execute("PRAGMA user_version = " + std::to_string(kStoreFormat));
}

Result<void> Store::transact(const Work& work) {
  return run_transaction("BEGIN IMMEDIATE", work);
}

Result<void> Store::read(const Work& work) {
  const auto result = run_transaction("BEGIN", work);
  // A reader that starts to write cannot wait for another writer, so SQLite fails it at once.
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
