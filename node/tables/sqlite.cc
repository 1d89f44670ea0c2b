#include "node/tables/sqlite.h"

#include <fcntl.h>
#include <sqlite3.h>
#include <unistd.h>

#include <cerrno>
#include <shared_mutex>
#include <system_error>
#include <utility>

namespace kimberlite::tables {
namespace {

/// How long a connection waits for a lock that another connection holds.
constexpr int kBusyMs = 5'000;
/// The number of SQLite virtual machine steps between cancellation checks. They take well under a millisecond.
constexpr int kStepsBetweenCancelChecks = 10'000;
/// The suffixes of the files that make up a database.
constexpr const char* kFiles[] = {"", "-wal", "-shm"};

int call_should_cancel(void* should_cancel) {
  return (*static_cast<std::function<bool()>*>(should_cancel))() ? 1 : 0;
}

Error error_of(sqlite3* database, std::string_view where) {
  const int code = sqlite3_errcode(database) & 0xff;
  if (code == SQLITE_INTERRUPT)
    return {Reason::OVERLOADED, std::string(where),
            "the query took too long. Narrow it, for example to one participant."};
  // SQLITE_ERROR means that the statement failed, for example by an integer overflow, and that the file is intact.
  if (code == SQLITE_ERROR) return {Reason::BAD_REQUEST, std::string(where), sqlite3_errmsg(database)};
  const bool corrupt = code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
  return {corrupt ? Reason::STORE_CORRUPT : Reason::STORE_IO, std::string(where), sqlite3_errmsg(database)};
}

}  // namespace

void Statement::Finalize::operator()(sqlite3_stmt* statement) const {
  sqlite3_finalize(statement);
}

Statement::Statement(sqlite3_stmt* statement) : statement_(statement) {}

Statement& Statement::bind(int parameter, std::int64_t number) {
  sqlite3_bind_int64(statement_.get(), parameter + 1, number);
  return *this;
}

Statement& Statement::bind(int parameter, std::string_view text) {
  sqlite3_bind_text64(statement_.get(), parameter + 1, text.data() == nullptr ? "" : text.data(), text.size(),
                      SQLITE_TRANSIENT, SQLITE_UTF8);
  return *this;
}

Statement& Statement::bind_null(int parameter) {
  sqlite3_bind_null(statement_.get(), parameter + 1);
  return *this;
}

Result<bool> Statement::step() {
  const int code = sqlite3_step(statement_.get());
  if (code == SQLITE_ROW) return true;
  if (code == SQLITE_DONE) return false;
  return std::unexpected(error_of(sqlite3_db_handle(statement_.get()), "sqlite"));
}

Result<void> Statement::run() {
  Result<bool> more = true;
  while (more && *more) more = step();
  reset();
  return more ? Result<void>() : std::unexpected(more.error());
}

void Statement::reset() {
  sqlite3_reset(statement_.get());
  sqlite3_clear_bindings(statement_.get());
}

int Statement::columns() const {
  return sqlite3_column_count(statement_.get());
}

std::string Statement::name(int column) const {
  return sqlite3_column_name(statement_.get(), column);
}

std::string Statement::source(int column) const {
  const char* table = sqlite3_column_table_name(statement_.get(), column);
  const char* origin = sqlite3_column_origin_name(statement_.get(), column);
  return table == nullptr || origin == nullptr ? "" : std::string(table) + "." + origin;
}

bool Statement::is_null(int column) const {
  return sqlite3_column_type(statement_.get(), column) == SQLITE_NULL;
}

bool Statement::is_number(int column) const {
  const int type = sqlite3_column_type(statement_.get(), column);
  return type == SQLITE_INTEGER || type == SQLITE_FLOAT;
}

std::int64_t Statement::number(int column) const {
  return sqlite3_column_int64(statement_.get(), column);
}

std::string Statement::text(int column) const {
  const auto* text = reinterpret_cast<const char*>(sqlite3_column_text(statement_.get(), column));
  return text == nullptr ? ""
                         : std::string(text, static_cast<std::size_t>(sqlite3_column_bytes(statement_.get(), column)));
}

void Database::Close::operator()(sqlite3* database) const {
  sqlite3_close_v2(database);
}

namespace {

/// Returns the mutex that keeps a database from being deleted between the opening of a connection and its first read.
/// Without it, the connection could map the shared-memory file of a newly created database, consider it abandoned, and
/// truncate it while the writer uses it. SQLite cannot detect this, because it identifies other connections in the
/// process only by the database file.
std::shared_mutex& removal_mutex() {
  static std::shared_mutex mutex;
  return mutex;
}

}  // namespace

Result<void> Database::attach(const std::filesystem::path& file, const std::string& name) {
  TRY_ASSIGN(auto attached, prepare("ATTACH ? AS " + name));
  attached.bind(0, std::string_view(file.native()));
  const std::shared_lock lock(removal_mutex());
  return attached.run();
}

Result<Database> Database::open(const std::filesystem::path& file, Mode mode) {
  const std::shared_lock lock(removal_mutex());
  // Memory statistics cost a lock for each allocation. They can be disabled only before SQLite is first used.
  static const int without_statistics = sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
  static_cast<void>(without_statistics);
  // SQLite would treat a file that was truncated to zero bytes as a new database, which would hide the data loss.
  std::error_code none;
  if (mode == Mode::kWrite && std::filesystem::file_size(file, none) == 0 && !none)
    return fail(Reason::STORE_CORRUPT, file.string(), "the file is empty");
  sqlite3* opened = nullptr;
  const int flags = mode == Mode::kRead ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE;
  const int code = sqlite3_open_v2(file.c_str(), &opened, flags | SQLITE_OPEN_NOMUTEX, nullptr);
  Database database(opened);
  if (code != SQLITE_OK) return std::unexpected(error_of(opened, file.string()));
  sqlite3_busy_timeout(opened, kBusyMs);
  // SQLite detects an invalid file only on the first read.
  auto version = database.prepare("PRAGMA schema_version");
  TRY(version ? version->step() : std::unexpected(version.error()));
  // A starting node creates the file before it creates the tables.
  if (mode == Mode::kRead && version->number(0) == 0)
    return fail(Reason::STORE_IO, file.string(),
                "the file has no tables yet. Try again after the node has built them.");
  return database;
}

void Database::cancel_when(std::function<bool()> should_cancel) {
  should_cancel_ = std::make_unique<std::function<bool()>>(std::move(should_cancel));
  sqlite3_progress_handler(database_.get(), kStepsBetweenCancelChecks, call_should_cancel, should_cancel_.get());
}

void Database::cancel_after(std::chrono::milliseconds time) {
  cancel_when([end = std::chrono::steady_clock::now() + time] { return std::chrono::steady_clock::now() > end; });
}

Result<void> Database::run(const std::string& statements) {
  if (sqlite3_exec(database_.get(), statements.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK) return {};
  return std::unexpected(error_of(database_.get(), "sqlite"));
}

Result<Statement> Database::prepare(std::string_view statement) {
  sqlite3_stmt* prepared = nullptr;
  const int code = sqlite3_prepare_v3(database_.get(), statement.data(), static_cast<int>(statement.size()),
                                      SQLITE_PREPARE_PERSISTENT, &prepared, nullptr);
  if (code == SQLITE_OK) return Statement(prepared);
  return std::unexpected(error_of(database_.get(), "sqlite"));
}

bool is_inaccessible(const std::filesystem::path& file) {
  for (const char* part : kFiles) {
    const std::string name = file.string() + part;
    std::error_code ignored;
    const auto status = std::filesystem::status(name, ignored);
    if (!std::filesystem::exists(status)) continue;
    if (!std::filesystem::is_regular_file(status)) return true;
    if (::faccessat(AT_FDCWD, name.c_str(), R_OK | W_OK, AT_EACCESS) != 0 && errno == EACCES) return true;
  }
  return false;
}

bool is_damaged(const std::filesystem::path& file, std::function<bool()> cancel) {
  if (is_inaccessible(file)) return true;
  std::error_code none;
  const auto bytes = std::filesystem::file_size(file, none);
  if (none) return false;
  if (bytes == 0) return true;
  auto database = Database::open(file, Database::Mode::kRead);
  if (!database) return database.error().reason == Reason::STORE_CORRUPT;
  database->cancel_when(std::move(cancel));
  auto check = database->prepare("PRAGMA integrity_check(1)");
  const Result<bool> found = check ? check->step() : std::unexpected(check.error());
  return found ? *found && check->text(0) != "ok" : found.error().reason == Reason::STORE_CORRUPT;
}

void remove_database(const std::filesystem::path& file) {
  const std::unique_lock lock(removal_mutex());
  std::error_code ignored;
  for (const char* part : kFiles) std::filesystem::remove_all(file.string() + part, ignored);
}

}  // namespace kimberlite::tables
