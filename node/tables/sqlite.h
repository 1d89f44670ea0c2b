// A thin wrapper around SQLite that returns errors as values. Pass text as bound parameters, never inside the SQL. Not
// thread-safe: use each connection from one thread at a time.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"

struct sqlite3;
struct sqlite3_module;
struct sqlite3_stmt;

namespace kimberlite::tables {

/// The limits of one connection's cache of compiled statements. The least recently used statement is dropped first.
inline constexpr std::size_t kCachedStatementsMax = 32;
inline constexpr std::size_t kCachedStatementBytesMax = 4UL * 1024 * 1024;

/// How long a query may spend waiting for a processor or the disk, beyond its limit of processor time.
inline constexpr std::chrono::seconds kQueryWaitingTimeMax{50};

/// The work that a connection saves for later queries. It is valid for one version of the schema.
struct SchemaCache;

/// A prepared statement. Parameters and columns are numbered from 0.
class Statement {
 public:
  /// If `cache` still exists when this object is destroyed, it receives the compiled statement.
  explicit Statement(sqlite3_stmt* statement, std::weak_ptr<SchemaCache> cache = {});

  Statement& bind(int parameter, std::int64_t number);
  /// Binds a copy of `text`.
  Statement& bind(int parameter, std::string_view text);
  /// Binds a pointer that only a virtual table can read, and only if it asks for `type`, which must be a constant.
  /// The statement passes it to `release`, if given, when it no longer needs it.
  Statement& bind_pointer(int parameter, void* pointer, const char* type, void (*release)(void*) = nullptr);
  /// Advances to the next row, and returns false if there is none. Fails with OVERLOADED if cancelled, with BAD_REQUEST
  /// for an SQL error, or with STORE_CORRUPT or STORE_IO.
  Result<bool> step();
  /// Runs the statement to completion, then resets it and clears its parameters.
  Result<void> run();
  void reset();

  [[nodiscard]] int columns() const;
  [[nodiscard]] std::string name(int column) const;
  /// Returns the "table.column" from which a result column is taken, or an empty string for a computed column.
  [[nodiscard]] std::string source(int column) const;
  [[nodiscard]] bool is_null(int column) const;
  [[nodiscard]] bool is_number(int column) const;
  [[nodiscard]] std::int64_t number(int column) const;
  [[nodiscard]] std::string text(int column) const;
  /// Like text(), but valid only until the next step.
  [[nodiscard]] std::string_view text_view(int column) const;

 private:
  struct Finalize {
    std::weak_ptr<SchemaCache> cache;
    void operator()(sqlite3_stmt* statement) const;
  };
  std::unique_ptr<sqlite3_stmt, Finalize> statement_;
};

/// A column of a table or view, as SQLite describes it.
struct ColumnDefinition {
  std::string name;
  std::string type;    ///< The declared type, or an empty string if there is none.
  std::string source;  ///< See Statement::source().
  int key_position{};  ///< The position in the primary key, starting at 1, or 0 if the column is not in the key.
};

class Database {
 public:
  enum class Mode { kRead, kWrite, kWriteAllowEmpty, kReadUnused };
  /// Opens a database. Fails with STORE_CORRUPT if the file is not a database, and with STORE_IO if it cannot be opened
  /// or, in `kRead` mode, has no tables yet. `kWrite` creates a missing file, but rejects an empty one as
  /// STORE_CORRUPT. `kWriteAllowEmpty` treats an empty file as a new database. `kReadUnused` is for a database that
  /// no program is using. It creates no journal and needs no writable disk, unless a crash has left a journal to apply.
  static Result<Database> open(const std::filesystem::path& file, Mode mode);

  /// Attaches another database file as `name`, which is embedded in SQL and must not be user input. Fails with
  /// STORE_IO.
  Result<void> attach(const std::filesystem::path& file, const std::string& name);

  /// Registers a virtual table. `callbacks` must outlive the connection. Fails with STORE_IO.
  Result<void> add_module(const char* name, const sqlite3_module& callbacks);

  /// Makes running statements fail with OVERLOADED whenever `should_cancel` returns true. Replaces the previous
  /// callback.
  void cancel_when(std::function<bool()> should_cancel);
  /// Makes running statements fail with OVERLOADED once the calling thread has used `time` of the processor, counted
  /// from this call, so that a busy machine does not make a cheap query fail. They also fail when `time` and
  /// kQueryWaitingTimeMax have passed. Call this again before another thread uses the connection.
  void cancel_after(std::chrono::milliseconds time);

  /// Runs statements that have no parameters and are separated by semicolons.
  Result<void> run(const std::string& statements);
  Result<Statement> prepare(std::string_view statement);
  /// Like prepare(), but reuses a compiled statement with the same text, unless it is in use or the schema has changed.
  /// Compiling a query on a large view takes longer than running it. Pass one statement, without trailing text.
  Result<Statement> prepare_cached(std::string_view statement);

  /// Returns the columns of the table or view with exactly this name, or an empty list if there is none. A temporary
  /// view that shadows a table has that table's primary key. Describing a view compiles it, so the connection caches
  /// the result until its schema changes. Fails like Statement::step().
  Result<std::vector<ColumnDefinition>> describe(const std::string& table);

 private:
  struct Close {
    void operator()(sqlite3* database) const;
  };
  explicit Database(sqlite3* database) : database_(database) {}
  /// Replaces the cache with an empty one if the schema has changed.
  Result<void> validate_cache();
  Result<Statement> compile(std::string_view statement, std::weak_ptr<SchemaCache> cache);

  std::unique_ptr<std::function<bool()>>
      should_cancel_;  // On the heap, so that SQLite's pointer to it survives a move.
  std::unique_ptr<sqlite3, Close> database_;
  std::shared_ptr<SchemaCache> cache_;
};

/// Returns true if the database file, or its WAL or shared-memory file, exists but is unusable: it is not a regular
/// file, or this process lacks read or write permission.
bool is_inaccessible(const std::filesystem::path& file);

/// Returns true if the database is corrupt or inaccessible, and so must be rebuilt. Reads the whole file. Returns false
/// if the check is inconclusive, such as for a locked file, or if `cancel` interrupts it.
bool is_damaged(const std::filesystem::path& file, std::function<bool()> cancel,
                Database::Mode mode = Database::Mode::kRead);

/// Returns true if another connection's lock keeps readers out of the database for all of `wait`.
bool is_locked(const std::filesystem::path& file, std::chrono::milliseconds wait);

/// Deletes the database with its WAL and shared-memory files. REQUIRES: this process has closed it.
void remove_database(const std::filesystem::path& file);

}  // namespace kimberlite::tables
