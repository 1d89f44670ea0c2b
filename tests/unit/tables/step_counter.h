// Counts the work of queries in steps of SQLite's virtual machine, which do not depend on the machine's speed.
#pragma once

#include <sqlite3.h>

#include <cstdint>
#include <filesystem>
#include <utility>

#include "node/tables/sqlite.h"

namespace kimberlite::tables {

/// Not thread-safe: no other thread may open a database during open().
class StepCounter {
 public:
  /// Opens tables for reading, and counts the steps of their statements. This object must outlive the connection.
  Result<Database> open(const std::filesystem::path& file) {
    // Database hides its connection, but SQLite passes each new one to the automatic extensions.
    const auto extension = reinterpret_cast<void (*)()>(attach);
    opening_ = this;
    sqlite3_auto_extension(extension);
    Result<Database> database = Database::open(file, Database::Mode::kRead);
    sqlite3_cancel_auto_extension(extension);
    return database;
  }

  /// Returns the steps of the statements that have ended since the last call.
  std::int64_t take() { return std::exchange(steps_, 0); }

 private:
  // The progress handler is not available, because it enforces a query's time limit.
  static int attach(sqlite3* database, char** /*error*/, const sqlite3_api_routines* /*routines*/) {
    return sqlite3_trace_v2(database, SQLITE_TRACE_PROFILE, add_statement, opening_);
  }
  static int add_statement(unsigned /*kind*/, void* counter, void* statement, void* /*time*/) {
    static_cast<StepCounter*>(counter)->steps_ +=
        sqlite3_stmt_status(static_cast<sqlite3_stmt*>(statement), SQLITE_STMTSTATUS_VM_STEP, 1);
    return 0;
  }

  static inline StepCounter* opening_{};
  std::int64_t steps_{};
};

}  // namespace kimberlite::tables
