// A test ledger that writes its accepted events into real tables, so that tests can query the views after running the
// real rules.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "node/ledger/genesis_state.h"
#include "node/tables/ledger_tables.h"
#include "node/tables/row_filter.h"
#include "tests/unit/tables/empty_tables.h"
#include "tests/world/genesis.h"
#include "tests/world/ledger.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::tables {

/// The tables use the time of `world`. Records that a test writes directly into the state do not reach the tables.
class LedgerWithTables {
 public:
  /// The tables have the confidential values that `keyring` opens.
  explicit LedgerWithTables(const v1::Genesis& genesis, std::shared_ptr<const Keyring> keyring = nullptr)
      : world(genesis),
        tables_(open_empty_tables(file())),
        reader_(Database::open(file(), Database::Mode::kRead).value()) {
    tables_.use_keyring(std::move(keyring));
    EXPECT_TRUE(tables_.add_genesis(ledger::genesis_state(test::document_of(genesis)), world.now()));
    world.applied = [this](const EnvelopePtr& envelope, const StateChanges& changes) {
      add({envelope}, std::make_shared<const StateChanges>(changes));
    };
  }
  LedgerWithTables(const LedgerWithTables&) = delete;
  LedgerWithTables& operator=(const LedgerWithTables&) = delete;

  /// Advances the clock and adds an empty block, as an idle network does.
  void advance_days(int days) {
    world.advance_days(days);
    add({}, nullptr);
  }

  /// Runs an SQL query and returns its rows, with the cells separated by spaces.
  [[nodiscard]] std::vector<std::string> rows(const std::string& query) {
    auto statement = reader_.prepare_cached(query);
    if (!statement) return {statement.error().to_string()};
    std::vector<std::string> all;
    auto more = statement->step();
    for (; more && *more; more = statement->step()) {
      std::string& row = all.emplace_back(statement->text(0));
      for (int column = 1; column < statement->columns(); ++column) row += " " + statement->text(column);
    }
    if (!more) all.push_back(more.error().to_string());
    return all;
  }

  /// Returns one column of a query's result, as a node would serve it to `reader`.
  [[nodiscard]] std::vector<std::string> served_column(const access::Reader& reader, const std::string& target,
                                                       const std::string& column) const {
    Database database = Database::open(file(), Database::Mode::kRead).value();
    EXPECT_TRUE(apply_row_filter(database, reader));
    auto found = open_rows_as(database, reader, parse_query(target).value());
    if (!found) return {found.error().to_string()};
    const QueryResult result = found->page().value();
    const auto place = std::ranges::find(result.columns, column) - result.columns.begin();
    std::vector<std::string> cells;
    cells.reserve(result.rows.size());
    for (const auto& row : result.rows) cells.push_back(row.at(place).text);
    return cells;
  }

  [[nodiscard]] std::filesystem::path file() const { return folder_.path() / "tables.sqlite"; }

  test::World world;

 private:
  void add(std::vector<EnvelopePtr> envelopes, std::shared_ptr<const StateChanges> changes) {
    const Position& end = tables_.position();
    const Result<void> added = tables_.add({{Height{end.height.value + 1}, world.now(), LogIndex{end.log_size.value},
                                             std::move(envelopes), std::move(changes)}});
    ASSERT_TRUE(added) << added.error().to_string();
  }

  test::TemporaryFolder folder_;
  LedgerTables tables_;
  Database reader_;
};

}  // namespace kimberlite::tables
