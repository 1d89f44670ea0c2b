// Reads a chain of custody from the query tables, with the row filter of the connection's reader.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/custody/record_source.h"
#include "node/tables/sqlite.h"

namespace kimberlite::tables {

/// Its functions fail like Statement::step(). The database must outlive it. Not thread-safe.
class TableRecords final : public custody::RecordSource {
 public:
  explicit TableRecords(Database& database) : database_(database) {}

  Result<void> read_goods(const std::vector<std::string>& names, bool needs_origins,
                          const std::function<bool(custody::Goods)>& visit) override;
  Result<std::vector<std::string>> find_reexports(const std::vector<std::string>& names,
                                                  std::size_t count_max) override;
  Result<std::optional<custody::NamedDraws>> read_export_note(const std::string& number) override;
  Result<std::string> read_replaced(const std::string& number) override;
  Result<std::optional<custody::Note>> read_note(const std::string& id) override;
  Result<std::vector<custody::Correction>> read_corrections(const std::vector<custody::RecordName>& records,
                                                            std::size_t count_max) override;

 private:
  /// Prepares `sql` into `statement` on first use, and otherwise resets it. Then binds its first parameter.
  Result<void> start(std::optional<Statement>& statement, std::string_view sql, std::string_view parameter);
  Result<custody::NamedDraws> read_draws(std::optional<Statement>& statement, std::string_view sql,
                                         const std::string& name);

  Database& database_;
  std::optional<Statement> goods_, reexports_, released_, export_note_, replaced_, note_, cancelled_, purchase_;
};

}  // namespace kimberlite::tables
