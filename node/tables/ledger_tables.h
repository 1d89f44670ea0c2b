// The final log once more as tables, for people and programs that ask questions: an SQLite file that no rule reads and
// no root covers. Each kind of record has a table with its newest state, each kind of event one with its fields, and
// `events` lists all. The node writes it beside its store, an auditor from a log that it has just verified: the same
// code gives the same rows. README.md describes the tables. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/tables/message_table.h"
#include "node/tables/parts.h"
#include "node/tables/sqlite.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/digest.h"
#include "proto/envelope.h"
#include "proto/epoch_chain.h"
#include "proto/state_reader.h"

namespace kimberlite::tables {

/// How far the tables are.
struct Position {
  Height height;
  LogSize log_size;
  friend bool operator==(const Position&, const Position&) = default;
};

/// A final block.
struct TableBlock {
  Height height;
  TimeMs time_ms;
  LogIndex first_index;  ///< of the first envelope
  std::vector<EnvelopePtr> envelopes;
  std::shared_ptr<const StateChanges> changes;  ///< of all its envelopes together; none if null
};

class LedgerTables {
 public:
  using Names = std::set<std::string, std::less<>>;

  /// Opens the network's tables, or makes empty ones where the file is missing, damaged, of another network, or not as
  /// this release makes it. `only`: a file of no more than these tables; empty: all, with their views. STORE_IO.
  static Result<LedgerTables> open(const std::filesystem::path& file, const Digest& chain_id, Names only = {});
  /// Opens the tables that some release left, and makes of them what this release has. What
  /// need not be filled anew is done at once, unless `give_up` says so meanwhile. NOT_FOUND if there are none of this
  /// network, STORE_CORRUPT, STORE_IO.
  static Result<LedgerTables> take_over(const std::filesystem::path& file, const Digest& chain_id,
                                        std::function<bool()> give_up);
  /// Makes a new file for catch_up() alone, which then leaves all that open() makes. Until it has, the file is no good
  /// to anybody, and nothing protects it. REQUIRES: there is none. STORE_IO.
  static Result<LedgerTables> make_at_once(const std::filesystem::path& file, const Digest& chain_id);
  /// Tables of this release whose rows the file lacks. Until catch_up() is given them, the file stays as it was, and
  /// nothing can be added.
  [[nodiscard]] const Names& outdated() const { return outdated_; }

  [[nodiscard]] const Position& position() const { return position_; }
  /// Whether the file has tables of events, which are filled from the log, or of records, which are not.
  [[nodiscard]] bool have_events() const { return only_.empty() || all_events_ || !events_.empty(); }
  [[nodiscard]] bool have_records() const { return only_.empty() || !records_.empty(); }

  /// What stands before the first block. REQUIRES: the tables are empty.
  Result<void> add_genesis(const StateChanges& state, TimeMs genesis_time);
  /// Adds blocks, in one transaction. REQUIRES: each follows on what was added before.
  Result<void> add(const std::vector<TableBlock>& blocks);
  /// Lists the root keys that signed a disaster recovery, which stand in an epoch link and not in the log. It can be
  /// repeated. REQUIRES: nothing is outdated.
  Result<void> add_recovery(const Recovery& recovery);
  using NextBlocks = std::function<Result<std::vector<TableBlock>>()>;
  using NextRecords = std::function<Result<StateChanges>()>;
  /// Which records come: those that the missed blocks changed, or all, so that what triggers keep is counted anew.
  enum class Records { kChanged, kAll };
  /// Adds what was missed, in one transaction: the outdated tables from the file in which they were filled, as far as
  /// this one or further; then blocks whose changes nobody knows any more, until there are none; then records as they
  /// are after the last of them, until there are none.
  Result<void> catch_up(const NextBlocks& next_blocks, const NextRecords& next_records, Records records_are,
                        const std::filesystem::path& filled = {});
  /// Ends the work, and leaves one file, which can be moved.
  Result<void> settle();
  /// The same for good: SQLite notes how many rows there are, by which others then plan their questions.
  Result<void> close();

 private:
  struct Table {
    MessageTable shape;
    Statement insert;
    Statement remove;
  };
  using Tables = std::vector<Table>;  ///< of a message and its repeated fields

  LedgerTables(Database database, const Digest& chain_id, Names only);
  static Result<LedgerTables> load(const std::filesystem::path& file, const Digest& chain_id, Names only);
  Result<void> read_row();
  Result<void> compare();
  Result<void> renew();
  Result<void> drop_triggers();
  Result<void> put_in_outdated();
  Result<void> prepare();
  Result<void> add_block(const TableBlock& block);
  Result<void> add_envelope(const TableBlock& block, std::uint64_t log_index, const OpenedEnvelope& envelope);
  Result<void> put_record(const std::string& key, const std::string& value);
  Result<void> write(Tables& tables, const std::vector<std::int64_t>& numbers, std::string_view key,
                     const google::protobuf::Message& message);
  Result<void> in_transaction(const std::function<Result<void>()>& work);
  Result<void> save_position();

  Database database_;
  Digest chain_id_;
  Names only_;
  Parts parts_;     ///< that the file should have
  bool as_made_{};  ///< it has them
  Names outdated_;
  std::map<std::string, Tables, std::less<>> records_;  ///< by the prefix of their keys
  std::map<const google::protobuf::Descriptor*, Tables> events_;
  std::unique_ptr<Statement> all_events_;
  Position position_;
  TimeMs clock_;  ///< of a replay network, as its events moved it
  bool replay_{};
};

}  // namespace kimberlite::tables
