// Writes the finalized ledger into an SQLite file for queries. The ledger rules never read the file, and no state root
// covers it. Each kind of record has a table with its current state, each kind of event has a table with its fields,
// and `events` lists all events. A node and an auditor use this same code, so they get the same rows from the same log.
// README.md describes the tables. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/tables/schema_objects.h"
#include "node/tables/sqlite.h"
#include "node/tables/value_tables.h"
#include "node/tables/writing/message_writer.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"
#include "proto/messages/envelope.h"
#include "proto/state/state_reader.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite::tables {

/// The last block that the tables include, and the size of the log after it.
struct Position {
  Height height;
  LogSize log_size;
  friend bool operator==(const Position&, const Position&) = default;
};

/// A finalized block to add to the tables.
struct TableBlock {
  Height height;
  TimeMs time_ms;
  LogIndex first_index;  ///< The log index of the first envelope.
  std::vector<EnvelopePtr> envelopes;
  std::shared_ptr<const StateChanges> changes;  ///< The combined state changes of all envelopes. Null means none.
};

class LedgerTables {
 public:
  using Names = std::set<std::string, std::less<>>;

  /// Opens the tables of the network `chain_id`. Creates empty tables if the file is missing, is corrupt, belongs to
  /// another network or has a different schema. If the set `only` is not empty, the file holds just the tables named in
  /// it, and no views. Fails with STORE_IO.
  static Result<LedgerTables> open(const std::filesystem::path& file, const Digest& chain_id, Names only = {});
  /// Opens a file that any release wrote, and migrates it to this release's schema. If the existing rows can be kept,
  /// the migration runs immediately, and the callback `cancel` can interrupt it. Otherwise it waits for catch_up(), and
  /// outdated() lists the tables to refill. Fails with NOT_FOUND if the file has no tables of this network, or with
  /// STORE_CORRUPT or STORE_IO.
  static Result<LedgerTables> open_and_migrate(const std::filesystem::path& file, const Digest& chain_id,
                                               std::function<bool()> cancel);
  /// Creates a file for a bulk load, without journal, indexes, views or triggers. The caller must then call catch_up(),
  /// which completes the schema. Until then the file is unusable, and a crash corrupts it. REQUIRES: the file is empty
  /// or does not exist. Fails with STORE_IO.
  static Result<LedgerTables> create_for_bulk_load(const std::filesystem::path& file, const Digest& chain_id);
  /// Returns the tables whose layout has changed in this release, so that their rows must be rebuilt. Until catch_up()
  /// receives those rows, the file stays unchanged and no block can be added.
  [[nodiscard]] const Names& outdated() const { return outdated_; }

  /// Decrypts the confidential values that `keyring` opens as they are written. Every reader of the file then sees
  /// them. Null decrypts nothing. REQUIRES: the file holds all tables, and has been written only with the same keys and
  /// seeds.
  void use_keyring(std::shared_ptr<const Keyring> keyring) { values_.use_keyring(std::move(keyring)); }
  /// Makes every write fail with OVERLOADED, even inside a statement, once `cancel` returns true.
  void cancel_when(std::function<bool()> cancel) { database_.cancel_when(std::move(cancel)); }

  [[nodiscard]] const Position& position() const { return position_; }
  /// Return whether the file includes any event table or any record table. Event tables are filled from the log, and
  /// record tables from the state.
  [[nodiscard]] bool have_events() const { return only_.empty() || all_events_ || !events_.empty(); }
  [[nodiscard]] bool have_records() const { return only_.empty() || !records_.empty(); }

  /// Adds the genesis state. REQUIRES: the tables are empty.
  Result<void> add_genesis(const StateChanges& state, TimeMs genesis_time);
  /// Adds blocks in one transaction. Fails with MALFORMED unless they follow position() consecutively and their records
  /// can be parsed. No content of a block aborts the process, and a failure leaves the tables unchanged.
  Result<void> add(const std::vector<TableBlock>& blocks);
  /// Records the root keys that signed a disaster recovery. They must be added separately, because the signatures are
  /// not in the log but in the epoch link (the proof of a validator set change). Idempotent. REQUIRES: outdated() is
  /// empty.
  Result<void> add_recovery(const Recovery& recovery);
  using NextBlocks = std::function<Result<std::vector<TableBlock>>()>;
  using NextRecords = std::function<Result<StateChanges>()>;
  /// Whether catch_up() receives only the records that the missed blocks changed, or all records. With all records, the
  /// tables that triggers maintain are recomputed.
  enum class Records { kChanged, kAll };
  /// Brings the tables up to date in one transaction:
  /// 1. Copies the tables that outdated() lists from the database file `filled`. That file must include at least the
  ///    blocks that this one does.
  /// 2. Adds the events of the blocks from the callback `next_blocks`, until it returns none. The blocks need no state
  ///    changes.
  /// 3. Writes the records from the callback `next_records`, until it returns none. They must reflect the state after
  ///    the last block.
  Result<void> catch_up(const NextBlocks& next_blocks, const NextRecords& next_records, Records records_are,
                        const std::filesystem::path& filled = {});
  /// Stops writing, and merges the write-ahead log into the database, so that the single file can be moved.
  /// The file stays in write-ahead mode, so readers and a writer can open it in any order.
  Result<void> finish_writing();
  /// Stops writing, and leaves a single file that needs no write-ahead log. Also updates the statistics that SQLite's
  /// query planner uses.
  Result<void> close();

 private:
  static constexpr std::size_t kEventsColumns = 9;

  LedgerTables(Database database, const Digest& chain_id, Names only);
  static Result<LedgerTables> load(const std::filesystem::path& file, const Digest& chain_id, Names only);
  Result<void> read_metadata();
  Result<void> merge_write_ahead_log();
  Result<void> find_outdated_tables();
  Result<void> migrate_schema();
  Result<void> drop_triggers();
  Result<void> copy_refilled_tables();
  Result<void> prepare();
  Result<void> add_block(const TableBlock& block);
  Result<void> add_envelope(const TableBlock& block, std::uint64_t log_index, const OpenedEnvelope& envelope);
  Result<void> put_record(const std::string& key, const std::string& value);
  [[nodiscard]] ZeroPrice zero_price() const;
  Result<void> flush();
  Result<void> in_transaction(const std::function<Result<void>()>& work);
  Result<void> save_position();

  Database database_;
  Digest chain_id_;
  Names only_;
  SchemaObjects schema_;   ///< The schema objects that the file should have.
  bool schema_matches_{};  ///< True if the file had exactly the expected schema when it was opened.
  Names outdated_;
  std::map<std::string, MessageWriter, std::less<>> records_;  ///< Indexed by the prefix of the records' state keys.
  std::map<const google::protobuf::Descriptor*, MessageWriter> events_;
  std::unique_ptr<Statement> all_events_;  ///< Inserts `event_rows_` into the table `events`.
  RowBatch event_rows_{kEventsColumns};
  ValueTables values_;
  Position position_;
  TimeMs clock_;  ///< The ledger time. On a replay network, clock events set it.
  bool replay_{};
};

}  // namespace kimberlite::tables
