// Provides empty query tables. Creating the schema takes longer than most tests, so each process does it once.
#pragma once

#include <filesystem>

#include "node/tables/ledger_tables.h"
#include "proto/base/assert.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::tables {

/// Writes the file that LedgerTables::open() would create for the network `chain_id`. REQUIRES: it does not exist.
inline void write_empty_tables(const std::filesystem::path& file, const Digest& chain_id = Digest()) {
  static const test::TemporaryFolder kFolder;
  static const std::filesystem::path kOriginal = [] {
    std::filesystem::path original = kFolder.path() / "empty.sqlite";
    const Result<void> written = LedgerTables::open(original, Digest()).value().finish_writing();
    KIMBERLITE_ASSERT(written, "empty tables can be written");
    return original;
  }();
  std::filesystem::copy_file(kOriginal, file);
  if (chain_id == Digest()) return;
  Database database = Database::open(file, Database::Mode::kWrite).value();
  const Result<void> named =
      database.run("PRAGMA synchronous = OFF; UPDATE tables SET chain_id = '" + chain_id.hex() + "'");
  KIMBERLITE_ASSERT(named, "the chain id of empty tables can be changed");
}

/// Writes empty tables and opens them.
inline LedgerTables open_empty_tables(const std::filesystem::path& file, const Digest& chain_id = Digest()) {
  write_empty_tables(file, chain_id);
  return LedgerTables::open(file, chain_id).value();
}

}  // namespace kimberlite::tables
