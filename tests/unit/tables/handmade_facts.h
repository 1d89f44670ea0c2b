// Supplies the fact columns of rows that a test or benchmark writes with SQL, and so without the table writer.
#pragma once

#include <absl/strings/str_cat.h>

#include <array>
#include <string>

#include "node/tables/sql_shorthands.h"
#include "node/tables/sqlite.h"
#include "proto/base/assert.h"

namespace kimberlite::tables {

/// While this object exists, the file's schema declares the fact columns as generated ones, which SQLite stores in the
/// same way. The table writer cannot use the file meanwhile. A trader's report gets no findings.
class HandmadeFacts {
 public:
  /// REQUIRES: `database` outlives this object.
  explicit HandmadeFacts(Database& database) : database_(database) { declare(true); }
  HandmadeFacts(const HandmadeFacts&) = delete;
  HandmadeFacts& operator=(const HandmadeFacts&) = delete;
  ~HandmadeFacts() { declare(false); }

 private:
  /// The table, the declaration and the formula of each column.
  static constexpr std::array<const char*, 3> kFormulas[] = {
      {"certificates", R"("phase" TEXT)",
       "CASE WHEN state IN states_in(unshipped) THEN 'unshipped' WHEN state IN states_in(under_way) THEN 'under_way' "
       "WHEN state IN states_in(received) THEN 'received' WHEN state IN states_in(stopped) THEN 'stopped' "
       "WHEN state IN states_in(unused) THEN 'unused' ELSE state END"},
      {"certificates", R"("export_date" TEXT)", "coalesce(ship_date, date(shipped))"},
      {"certificates", R"("export_quarter" TEXT)", "quarter_of(export_date)"},
      {"certificates", R"("import_date" TEXT)", "coalesce(receipt_date, date(received))"},
      {"certificates", R"("import_quarter" TEXT)", "quarter_of(import_date)"},
      {"certificates", R"("left_centicarats" INTEGER)",
       "received_centicarats - drawn_centicarats - coalesce(written_off_centicarats, 0)"},
      {"certificates", R"("frozen_centicarats" INTEGER)",
       "iif(state IN states_in(received) AND receipt_vouched_by IS NOT 'exporter_only', "
       "iif(contest_at IS NULL, 0, left_centicarats), NULL)"},
      {"corrections", R"("before_export_date" TEXT)", "coalesce(before_ship_date, date(before_shipped))"},
      {"corrections", R"("before_import_date" TEXT)", "coalesce(before_receipt_date, date(before_received))"},
      {"corrections", R"("after_export_date" TEXT)", "coalesce(after_ship_date, date(after_shipped))"},
      {"corrections", R"("after_import_date" TEXT)", "coalesce(after_receipt_date, date(after_received))"},
      {"lots", R"("left_centicarats" INTEGER)",
       "weight_centicarats - drawn_centicarats - coalesce(written_off_centicarats, 0)"},
  };

  void declare(bool as_generated) {
    Result<void> done = database_.run("PRAGMA writable_schema = ON");
    for (const auto& [table, declaration, formula] : kFormulas) {
      const std::string name = table;
      const std::string plain = declaration;
      const std::string generated = absl::StrCat(plain, " AS (", expand_shorthands(formula), ") STORED");
      Statement change =
          database_.prepare("UPDATE main.sqlite_schema SET sql = replace(sql, ?, ?) WHERE name = ?").value();
      change.bind(0, as_generated ? plain : generated).bind(1, as_generated ? generated : plain).bind(2, name);
      if (done) done = change.run();
    }
    if (done) done = database_.run("PRAGMA writable_schema = RESET");
    KIMBERLITE_ASSERT(done, "the schema of handmade tables can be changed");
  }

  Database& database_;
};

}  // namespace kimberlite::tables
