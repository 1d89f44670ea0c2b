// SQLite with errors as values. Texts are bound, never put into a statement. Not thread-safe: one owner a database.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "proto/base/error.h"

struct sqlite3;
struct sqlite3_stmt;

namespace kimberlite::tables {

/// A prepared statement. Parameters and columns are counted from 0.
class Statement {
 public:
  explicit Statement(sqlite3_stmt* statement);

  Statement& bind(int parameter, std::int64_t number);
  /// Copies the text.
  Statement& bind(int parameter, std::string_view text);
  Statement& bind_null(int parameter);
  /// True if there is a row. Errors: STORE_IO.
  Result<bool> step();
  /// Runs it to its end and makes it ready for the next time, with all parameters null.
  Result<void> run();
  void reset();

  [[nodiscard]] int columns() const;
  [[nodiscard]] std::string name(int column) const;
  /// "table.column" whose values it shows as they are; empty for what is computed.
  [[nodiscard]] std::string source(int column) const;
  [[nodiscard]] bool is_null(int column) const;
  [[nodiscard]] bool is_number(int column) const;
  [[nodiscard]] std::int64_t number(int column) const;
  [[nodiscard]] std::string text(int column) const;

 private:
  struct Finalize {
    void operator()(sqlite3_stmt* statement) const;
  };
  std::unique_ptr<sqlite3_stmt, Finalize> statement_;
};

class Database {
 public:
  enum class Mode { kRead, kWrite, kWriteAllowEmpty };
  /// STORE_IO if it cannot be opened, or has no tables to read yet, STORE_CORRUPT if it is no database. `kWrite` makes
  /// the file if there is none, and refuses an empty one as STORE_CORRUPT. `kWriteAllowEmpty` treats an empty file
  /// as a new database.
  static Result<Database> open(const std::filesystem::path& file, Mode mode);

  /// Puts another database beside this one, under a name of this program's own. STORE_IO.
  Result<void> attach(const std::filesystem::path& file, const std::string& name);

  /// From now on, long statements end with OVERLOADED as soon as this says so.
  void give_up_when(std::function<bool()> late);
  /// The same once this time is over.
  void give_up_after(std::chrono::milliseconds time);

  /// Statements without parameters, separated by semicolons.
  Result<void> run(const std::string& statements);
  Result<Statement> prepare(std::string_view statement);

 private:
  struct Close {
    void operator()(sqlite3* database) const;
  };
  explicit Database(sqlite3* database) : database_(database) {}
  std::unique_ptr<std::function<bool()>> late_;  // where SQLite finds it after a move
  std::unique_ptr<sqlite3, Close> database_;
};

/// Whether something lies in the place of a database, or of what SQLite keeps beside it, that this process can neither
/// read nor write: a folder, or a file without rights.
bool is_barred(const std::filesystem::path& file);

/// Whether a database must be made anew: it is damaged or barred. Reads all of it. False where nobody can tell, as of a
/// file that is locked, and if `give_up` says so first.
bool is_damaged(const std::filesystem::path& file, std::function<bool()> give_up);

/// Removes whatever lies there. REQUIRES: this process has closed it.
void remove_database(const std::filesystem::path& file);

}  // namespace kimberlite::tables
