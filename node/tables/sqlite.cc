#include "node/tables/sqlite.h"

#include <absl/strings/str_replace.h>
#include <fcntl.h>
#include <sqlite3.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <map>
#include <mutex>
#include <shared_mutex>
#include <system_error>
#include <utility>

#include "node/ledger/lookups/closed_areas.h"
#include "proto/base/processor_time.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::tables {

struct SchemaCache {
  struct IdleStatement {
    std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)> compiled;
    std::size_t bytes{};
  };

  void put(sqlite3_stmt* statement) {
    sqlite3_reset(statement);
    sqlite3_clear_bindings(statement);
    IdleStatement idle{{statement, sqlite3_finalize},
                       static_cast<std::size_t>(sqlite3_stmt_status(statement, SQLITE_STMTSTATUS_MEMUSED, 0))};
    if (idle.bytes > kCachedStatementBytesMax) return;
    statement_bytes += idle.bytes;
    statements.push_back(std::move(idle));
    while (statements.size() > kCachedStatementsMax || statement_bytes > kCachedStatementBytesMax) {
      statement_bytes -= statements.front().bytes;
      statements.erase(statements.begin());
    }
  }

  /// Removes the statement with this text from the cache and returns it. Returns null if there is none.
  sqlite3_stmt* take(std::string_view text) {
    const auto found = std::ranges::find_if(
        statements, [&](const IdleStatement& idle) { return sqlite3_sql(idle.compiled.get()) == text; });
    if (found == statements.end()) return nullptr;
    sqlite3_stmt* const taken = found->compiled.release();
    statement_bytes -= found->bytes;
    statements.erase(found);
    return taken;
  }

  std::pair<std::int64_t, std::int64_t> versions;  ///< The versions of the main and the temporary schema.
  /// The results of describe(). Unknown names are left out, so there is at most one entry for each table or view.
  std::map<std::string, std::vector<ColumnDefinition>> columns;
  std::vector<IdleStatement> statements;  ///< Ordered by idle time, longest first.
  std::size_t statement_bytes{};
};

namespace {

/// How long a connection waits for a lock that another connection holds.
constexpr int kBusyMs = 5'000;
/// The number of SQLite virtual machine steps between cancellation checks. They take well under a millisecond.
constexpr int kStepsBetweenCancelChecks = 10'000;
/// The suffixes of the files that make up a database.
constexpr const char* kFiles[] = {"", "-wal", "-shm"};

/// Memory statistics cost a lock for each allocation. They can be disabled only before SQLite is first used.
void disable_memory_statistics() {
  static const int result = sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
  static_cast<void>(result);
}

int call_should_cancel(void* should_cancel) {
  return (*static_cast<std::function<bool()>*>(should_cancel))() ? 1 : 0;
}

/// The SQL function search_key(text). Its result for NULL is NULL.
void sql_search_key(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
  const void* bytes = sqlite3_value_text(*arguments);
  if (bytes == nullptr) return;
  const std::string key =
      search_key({static_cast<const char*>(bytes), static_cast<std::size_t>(sqlite3_value_bytes(*arguments))});
  sqlite3_result_text64(context, key.data(), key.size(), SQLITE_TRANSIENT, SQLITE_UTF8);
}

/// The SQL function same_area(participant, one, other). It is NULL if an argument is.
void sql_same_area(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
  const auto text = [&](int index) {
    const void* bytes = sqlite3_value_text(arguments[index]);
    return static_cast<const char*>(bytes);
  };
  if (text(0) == nullptr || text(1) == nullptr || text(2) == nullptr) return;
  sqlite3_result_int(context, ledger::is_same_area(text(0), text(1), text(2)) ? 1 : 0);
}

/// Returns the errno that describes SQLite's result `code`, or 0 if neither the disk nor a lock is the cause.
int system_code_of(sqlite3* database, int code) {
  if (code == SQLITE_BUSY) return EBUSY;
  if (code == SQLITE_FULL) return ENOSPC;
  if (code == SQLITE_READONLY) return EACCES;
  if (code != SQLITE_CANTOPEN && code != SQLITE_IOERR) return 0;
  return sqlite3_system_errno(database) != 0 ? sqlite3_system_errno(database) : EIO;
}

Error error_of(sqlite3* database, std::string_view where) {
  const int code = sqlite3_errcode(database) & 0xff;
  if (code == SQLITE_INTERRUPT)
    return {Reason::OVERLOADED, std::string(where), "the query took too long",
            "Narrow it with a further condition, or ask for fewer rows."};
  // SQLITE_ERROR means that the statement failed, for example by an integer overflow, and that the file is intact.
  if (code == SQLITE_ERROR) return {Reason::BAD_REQUEST, std::string(where), sqlite3_errmsg(database)};
  const bool corrupt = code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
  Error error(corrupt ? Reason::STORE_CORRUPT : Reason::STORE_IO, where, sqlite3_errmsg(database));
  error.system_code = system_code_of(database, code);
  return error;
}

/// Returns the counter that SQLite increments with each change to the schema of the database `name`.
Result<std::int64_t> schema_version(Database& database, const std::string& name) {
  TRY_ASSIGN(auto version, database.prepare("PRAGMA " + name + ".schema_version"));
  TRY(version.step());
  return version.number(0);
}

Result<std::vector<ColumnDefinition>> read_column_definitions(Database& database, std::string_view table) {
  std::vector<ColumnDefinition> columns;
  TRY_ASSIGN(auto kind, database.prepare("SELECT type FROM main.sqlite_schema WHERE name = ?1 "
                                         "AND type IN ('table', 'view') AND name NOT LIKE 'sqlite%' "
                                         "UNION ALL SELECT 'temporary' FROM temp.sqlite_schema WHERE name = ?1"));
  TRY_ASSIGN(const bool exists, kind.bind(0, table).step());
  if (!exists) return columns;
  // The name is safe to embed in SQL, because it is the name of an existing table.
  TRY_ASSIGN(const auto rows, database.prepare("SELECT * FROM \"" + std::string(table) + "\""));
  TRY_ASSIGN(auto types, database.prepare("SELECT type FROM pragma_table_info(?)"));
  auto more = types.bind(0, table).step();
  for (int at = 0; more && *more; more = types.step(), ++at)
    columns.push_back({.name = rows.name(at), .type = types.text(0), .source = rows.source(at)});
  TRY(more);
  if (kind.text(0) != "table") return columns;
  TRY_ASSIGN(auto keys, database.prepare("SELECT name, pk FROM pragma_table_info(?, 'main') WHERE pk > 0"));
  for (more = keys.bind(0, table).step(); more && *more; more = keys.step()) {
    const auto column = std::ranges::find(columns, keys.text(0), &ColumnDefinition::name);
    if (column != columns.end()) column->key_position = static_cast<int>(keys.number(1));
  }
  TRY(more);
  return columns;
}

}  // namespace

void Statement::Finalize::operator()(sqlite3_stmt* statement) const {
  if (const auto keeper = cache.lock())
    keeper->put(statement);
  else
    sqlite3_finalize(statement);
}

Statement::Statement(sqlite3_stmt* statement, std::weak_ptr<SchemaCache> cache)
    : statement_(statement, Finalize{std::move(cache)}) {}

Statement& Statement::bind(int parameter, std::int64_t number) {
  sqlite3_bind_int64(statement_.get(), parameter + 1, number);
  return *this;
}

Statement& Statement::bind(int parameter, std::string_view text) {
  sqlite3_bind_text64(statement_.get(), parameter + 1, text.data() == nullptr ? "" : text.data(), text.size(),
                      SQLITE_TRANSIENT, SQLITE_UTF8);
  return *this;
}

Statement& Statement::bind_pointer(int parameter, void* pointer, const char* type, void (*release)(void*)) {
  sqlite3_bind_pointer(statement_.get(), parameter + 1, pointer, type, release);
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
  return std::string(text_view(column));
}

std::string_view Statement::text_view(int column) const {
  // One lookup serves both calls. It needs no mutex, because only one thread uses a connection.
  sqlite3_value* value = sqlite3_column_value(statement_.get(), column);
  const auto* text = reinterpret_cast<const char*>(sqlite3_value_text(value));
  return text == nullptr ? "" : std::string_view(text, static_cast<std::size_t>(sqlite3_value_bytes(value)));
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

/// Returns the arguments with which SQLite opens the file in that mode.
std::pair<std::string, int> name_and_flags(const std::filesystem::path& file, Database::Mode mode) {
  if (mode == Database::Mode::kRead) return {file, SQLITE_OPEN_READONLY};
  if (mode != Database::Mode::kReadUnused) return {file, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE};
  std::error_code status;
  for (const char* journal : {"-wal", "-journal"})
    if (std::filesystem::file_size(file.string() + journal, status) > 0 && !status)
      return {file, SQLITE_OPEN_READWRITE};
  const std::string path =
      absl::StrReplaceAll(std::filesystem::absolute(file, status).string(), {{"%", "%25"}, {"?", "%3f"}, {"#", "%23"}});
  return {"file://" + path + "?immutable=1", SQLITE_OPEN_READONLY | SQLITE_OPEN_URI};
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
  disable_memory_statistics();
  // SQLite would treat a file that was truncated to zero bytes as a new database, which would hide the data loss.
  std::error_code none;
  if ((mode == Mode::kWrite || mode == Mode::kReadUnused) && std::filesystem::file_size(file, none) == 0 && !none)
    return fail(Reason::STORE_CORRUPT, file.string(), "the file is empty");
  sqlite3* opened = nullptr;
  const auto [name, flags] = name_and_flags(file, mode);
  const int code = sqlite3_open_v2(name.c_str(), &opened, flags | SQLITE_OPEN_NOMUTEX, nullptr);
  Database database(opened);
  if (code != SQLITE_OK) return std::unexpected(error_of(opened, file.string()));
  sqlite3_busy_timeout(opened, kBusyMs);
  if (sqlite3_create_function(opened, "search_key", 1, SQLITE_UTF8 | SQLITE_DETERMINISTIC, nullptr, sql_search_key,
                              nullptr, nullptr) != SQLITE_OK ||
      sqlite3_create_function(opened, "same_area", 3, SQLITE_UTF8 | SQLITE_DETERMINISTIC, nullptr, sql_same_area,
                              nullptr, nullptr) != SQLITE_OK)
    return std::unexpected(error_of(opened, file.string()));
  // SQLite detects an invalid file only on the first read.
  auto version = database.prepare("PRAGMA schema_version");
  TRY(version ? version->step() : std::unexpected(version.error()));
  // A starting node creates the file before it creates the tables.
  if (mode == Mode::kRead && version->number(0) == 0)
    return fail(Reason::STORE_IO, file.string(), "the file has no tables yet",
                "Try again after the node has built them.");
  return database;
}

Result<void> Database::add_module(const char* name, const sqlite3_module& callbacks) {
  if (sqlite3_create_module(database_.get(), name, &callbacks, nullptr) == SQLITE_OK) return {};
  return std::unexpected(error_of(database_.get(), "sqlite"));
}

void Database::cancel_when(std::function<bool()> should_cancel) {
  should_cancel_ = std::make_unique<std::function<bool()>>(std::move(should_cancel));
  sqlite3_progress_handler(database_.get(), kStepsBetweenCancelChecks, call_should_cancel, should_cancel_.get());
}

void Database::cancel_after(std::chrono::milliseconds time) {
  cancel_when([time, began = std::chrono::steady_clock::now(), used = thread_processor_time()] {
    // Reading the processor time costs a system call, so the cheaper clock decides as long as it can.
    const auto elapsed = std::chrono::steady_clock::now() - began;
    return elapsed > time && (elapsed > time + kQueryWaitingTimeMax || thread_processor_time() - used > time);
  });
}

Result<void> Database::run(const std::string& statements) {
  if (sqlite3_exec(database_.get(), statements.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK) return {};
  return std::unexpected(error_of(database_.get(), "sqlite"));
}

Result<Statement> Database::compile(std::string_view statement, std::weak_ptr<SchemaCache> cache) {
  sqlite3_stmt* prepared = nullptr;
  const int code = sqlite3_prepare_v3(database_.get(), statement.data(), static_cast<int>(statement.size()),
                                      SQLITE_PREPARE_PERSISTENT, &prepared, nullptr);
  if (code == SQLITE_OK) return Statement(prepared, std::move(cache));
  return std::unexpected(error_of(database_.get(), "sqlite"));
}

Result<Statement> Database::prepare(std::string_view statement) {
  return compile(statement, {});
}

Result<void> Database::validate_cache() {
  TRY_ASSIGN(const auto main_version, schema_version(*this, "main"));
  TRY_ASSIGN(const auto temporary_version, schema_version(*this, "temp"));
  const std::pair versions{main_version, temporary_version};
  if (cache_ && cache_->versions == versions) return {};
  // SQLite rereads a schema that another connection has changed only when a statement reads a table.
  TRY(run("SELECT 1 FROM main.sqlite_schema LIMIT 1"));
  cache_ = std::make_shared<SchemaCache>();
  cache_->versions = versions;
  return {};
}

Result<Statement> Database::prepare_cached(std::string_view statement) {
  TRY(validate_cache());
  if (sqlite3_stmt* const compiled = cache_->take(statement)) return Statement(compiled, cache_);
  return compile(statement, cache_);
}

Result<std::vector<ColumnDefinition>> Database::describe(const std::string& table) {
  TRY(validate_cache());
  if (const auto found = cache_->columns.find(table); found != cache_->columns.end()) return found->second;
  TRY_ASSIGN(auto columns, read_column_definitions(*this, table));
  if (!columns.empty()) cache_->columns.emplace(table, columns);
  return columns;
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

bool is_damaged(const std::filesystem::path& file, std::function<bool()> cancel, Database::Mode mode) {
  if (is_inaccessible(file)) return true;
  std::error_code none;
  const auto bytes = std::filesystem::file_size(file, none);
  if (none) return false;
  if (bytes == 0) return true;
  auto database = Database::open(file, mode);
  if (!database) return database.error().reason == Reason::STORE_CORRUPT;
  database->cancel_when(std::move(cancel));
  auto check = database->prepare("PRAGMA integrity_check(1)");
  const Result<bool> found = check ? check->step() : std::unexpected(check.error());
  return found ? *found && check->text(0) != "ok" : found.error().reason == Reason::STORE_CORRUPT;
}

bool is_locked(const std::filesystem::path& file, std::chrono::milliseconds wait) {
  disable_memory_statistics();
  sqlite3* opened = nullptr;
  int code = sqlite3_open_v2(file.c_str(), &opened, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, nullptr);
  if (code == SQLITE_OK) code = sqlite3_busy_timeout(opened, static_cast<int>(wait.count()));
  if (code == SQLITE_OK) code = sqlite3_exec(opened, "PRAGMA schema_version", nullptr, nullptr, nullptr);
  sqlite3_close(opened);
  return code == SQLITE_BUSY;
}

void remove_database(const std::filesystem::path& file) {
  const std::unique_lock lock(removal_mutex());
  std::error_code ignored;
  for (const char* part : kFiles) std::filesystem::remove_all(file.string() + part, ignored);
}

}  // namespace kimberlite::tables
