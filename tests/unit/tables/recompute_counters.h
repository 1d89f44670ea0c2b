// Recomputes the tables that triggers maintain. Tests call it after changing rows in ways that no event can.
#pragma once

#include <string>

#include "node/tables/sqlite.h"

namespace kimberlite::tables {

inline Result<void> recompute_counters(Database& database) {
  TRY_ASSIGN(auto kept, database.prepare("SELECT replace(name, '_counted', '') FROM sqlite_schema WHERE type = 'view' "
                                         "AND name LIKE '%~_counted' ESCAPE "
                                         "'~'"));
  std::string statements;
  auto more = kept.step();
  for (; more && *more; more = kept.step())
    statements += "DELETE FROM " + kept.text(0) + "; INSERT INTO " + kept.text(0) + " SELECT * FROM " + kept.text(0) +
                  "_counted;";
  return more ? database.run(statements) : std::unexpected(more.error());
}

}  // namespace kimberlite::tables
