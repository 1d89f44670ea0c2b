// Opens a store and runs every consistency check that does not require reading all data. Each entry of
// kConsistencyChecks has a test in tests/unit/storage/open_test.cc.
#include <fcntl.h>
#include <rocksdb/env.h>
#include <unistd.h>

#include <array>
#include <utility>

#include "proto/base/assert.h"
#include "proto/log/tile_path.h"
#include "storage/internal/database_store.h"
#include "storage/internal/genesis_batch.h"
#include "storage/internal/private_folder.h"
#include "storage/read_only_store.h"

namespace kimberlite::storage {
namespace {

// The input of the consistency checks.
struct OpenedStore {
  const StoreOptions& options;
  const Database& database;
  const TipRecord& record;
  const DatabaseSnapshot& snapshot;

  [[nodiscard]] const Tip& tip() const { return record.tip; }
  [[nodiscard]] std::uint64_t size() const { return record.tip.log_size.value; }
  [[nodiscard]] bool at_genesis() const { return record.tip.height.value == 0; }
};

// One consistency check of a store. If the function `holds` returns false, opening fails with the message `problem`.
struct ConsistencyCheck {
  Family family;
  std::string_view problem;
  Result<bool> (*holds)(const OpenedStore& opened);
};

Result<bool> has_key(const OpenedStore& opened, Family family, std::string_view key) {
  TRY_ASSIGN(const std::optional<std::string> value, opened.snapshot.read(family, key));
  return value.has_value();
}

// Returns the record leaf at `height` through the block index, or an empty string if the index entry or the leaf is
// missing.
Result<std::string> record_at(const OpenedStore& opened, Height height) {
  TRY_ASSIGN(const std::optional<LogIndex> index, opened.snapshot.record_index(height));
  if (!index) return std::string();
  TRY_ASSIGN(const std::optional<std::string> leaf, opened.snapshot.read(Family::kLeaves, encode_number(index->value)));
  return leaf.value_or("");
}

Result<bool> genesis_is_empty(const OpenedStore& opened) {
  const Tip& tip = opened.tip();
  if (!opened.at_genesis()) return tip.log_size.value > 0;
  return tip.log_size.value == 0 && tip.block == opened.options.chain_id && tip.view.value == 0 &&
         tip.state_root == genesis_overlay(opened.options.genesis_state)->state_root();
}

Result<bool> last_leaf_is_there(const OpenedStore& opened) {
  if (opened.at_genesis()) return true;
  return has_key(opened, Family::kLeaves, encode_number(opened.size() - 1));
}

Result<bool> no_leaf_after_the_tip(const OpenedStore& opened) {
  const Result<bool> found = has_key(opened, Family::kLeaves, encode_number(opened.size()));
  if (!found) return found;
  return !*found;
}

Result<bool> last_leaf_is_the_tips_record(const OpenedStore& opened) {
  if (opened.at_genesis()) return true;
  TRY_ASSIGN(const std::optional<std::string> leaf,
             opened.snapshot.read(Family::kLeaves, encode_number(opened.size() - 1)));
  const Result<BlockHeader> header = decode_block_leaf(leaf.value_or(""));
  const Tip& tip = opened.tip();
  return header && block_digest(*leaf) == tip.block && header->chain_id == opened.options.chain_id &&
         header->height == tip.height && header->view == tip.view && header->time_ms == tip.block_time_ms &&
         header->log_size() == tip.log_size && header->state_root == tip.state_root;
}

Result<bool> tiles_have_the_tips_root(const OpenedStore& opened) {
  const Result<Digest> root = log_root(opened.tip().log_size, [&opened](unsigned level, std::uint64_t index) {
    return opened.snapshot.log_node(level, index);
  });
  TRY(root);
  return *root == opened.tip().log_root;
}

Result<bool> record_names_the_log_before_it(const OpenedStore& opened) {
  if (opened.at_genesis()) return true;
  TRY_ASSIGN(const std::string leaf, record_at(opened, opened.tip().height));
  const Result<BlockHeader> header = decode_block_leaf(leaf);
  const Result<Digest> root = log_root(LogSize{opened.size() - 1}, [&opened](unsigned level, std::uint64_t index) {
    return opened.snapshot.log_node(level, index);
  });
  TRY(root);
  return header && header->events_root == *root;
}

Result<bool> no_hash_after_the_tip(const OpenedStore& opened) {
  for (unsigned level = 0; level < 64 / kTileHeight; ++level) {
    const Result<bool> found = has_key(opened, Family::kTiles, tile_key(level, opened.size() >> (kTileHeight * level)));
    if (!found) return found;
    if (*found) return false;
  }
  return true;
}

Result<bool> block_index_has_the_tip(const OpenedStore& opened) {
  if (opened.at_genesis()) return true;
  TRY_ASSIGN(const std::optional<std::string> index,
             opened.snapshot.read(Family::kBlocks, height_key(opened.tip().height)));
  TRY_ASSIGN(const std::optional<std::string> height,
             opened.snapshot.read(Family::kBlocks, digest_key(opened.tip().block)));
  return index == encode_number(opened.size() - 1) && height == encode_number(opened.tip().height.value);
}

Result<bool> no_block_after_the_tip(const OpenedStore& opened) {
  const Result<bool> found = has_key(opened, Family::kBlocks, height_key(Height{opened.tip().height.value + 1}));
  if (!found) return found;
  return !*found;
}

Result<bool> parent_is_there(const OpenedStore& opened) {
  if (opened.at_genesis()) return true;
  TRY_ASSIGN(const std::string leaf, record_at(opened, opened.tip().height));
  const Result<BlockHeader> header = decode_block_leaf(leaf);
  if (!header) return false;
  if (opened.tip().height.value == 1) return header->parent == opened.options.chain_id;
  TRY_ASSIGN(const std::string parent, record_at(opened, Height{opened.tip().height.value - 1}));
  return !parent.empty() && block_digest(parent) == header->parent;
}

Result<bool> map_has_the_tips_root(const OpenedStore& opened) {
  TRY_ASSIGN(const MapPagePtr page, opened.snapshot.read_page(MapPageId{}));
  return (page ? page->hash() : Digest{}) == opened.tip().state_root;
}

Result<bool> finalization_is_there(const OpenedStore& opened) {
  const Result<bool> found = has_key(opened, Family::kCertificates, kFinalizationKey);
  if (!found) return found;
  return *found != opened.at_genesis();
}

Result<bool> body_keys_are_valid(const OpenedStore& opened) {
  bool sound = true;
  const Result<void> scanned = opened.database.scan({}, Family::kBodies, {}, [&sound](std::string_view key, auto) {
    return sound = decode_body_key(key).has_value();
  });
  TRY(scanned);
  return sound;
}

constexpr std::array kConsistencyChecks = {
    ConsistencyCheck{Family::kMeta,
                     "the stored height does not match the log: height 0 requires an empty log and the genesis state, "
                     "and any other height requires log entries",
                     genesis_is_empty},
    ConsistencyCheck{Family::kLeaves, "the last log entry is missing", last_leaf_is_there},
    ConsistencyCheck{Family::kLeaves, "there is a log entry after the last block", no_leaf_after_the_tip},
    ConsistencyCheck{Family::kLeaves, "the last log entry is not the record of the last block",
                     last_leaf_is_the_tips_record},
    ConsistencyCheck{Family::kBlocks, "the block index does not match the last block", block_index_has_the_tip},
    ConsistencyCheck{Family::kBlocks, "the block index has an entry after the last block", no_block_after_the_tip},
    ConsistencyCheck{Family::kBlocks, "the parent of the last block is missing or has the wrong digest",
                     parent_is_there},
    ConsistencyCheck{Family::kTiles, "the stored hashes do not match the log root of the last block",
                     tiles_have_the_tips_root},
    ConsistencyCheck{Family::kTiles, "the stored hashes do not match the events root of the last block",
                     record_names_the_log_before_it},
    ConsistencyCheck{Family::kTiles, "there is a stored hash beyond the end of the log", no_hash_after_the_tip},
    ConsistencyCheck{Family::kMap, "the state map does not match the state root of the last block",
                     map_has_the_tips_root},
    ConsistencyCheck{Family::kCertificates,
                     "the finalization of the last block is missing, or one is stored although the log is empty",
                     finalization_is_there},
    ConsistencyCheck{Family::kBodies, "a block body is stored under an invalid key", body_keys_are_valid},
};

std::string name_of(Family family) {
  return std::string(kFamilyNames[static_cast<std::size_t>(family)]);
}

Result<void> check_content(const OpenedStore& opened) {
  for (const ConsistencyCheck& row : kConsistencyChecks) {
    TRY_ASSIGN(const bool holds, row.holds(opened));
    if (!holds) return fail(Reason::STORE_CORRUPT, name_of(row.family), std::string(row.problem));
  }
  return {};
}

// Returns the format version of an existing store, or nullopt if the format record is missing.
Result<std::optional<std::uint32_t>> read_format(const Database& database) {
  TRY_ASSIGN(const std::optional<std::string> bytes, database.get({}, Family::kMeta, kFormatKey));
  if (!bytes) return std::optional<std::uint32_t>();
  const std::optional<std::uint32_t> format = decode_format(*bytes);
  if (!format || *format == 0)
    return fail(Reason::STORE_CORRUPT, "default", "the record of the store's format version is damaged");
  if (*format > kStoreFormat) {
    return fail(Reason::STORE_NEWER_FORMAT, "default",
                "the store has format version " + std::to_string(*format) +
                    ", but this release supports only versions up to " + std::to_string(kStoreFormat));
  }
  return format;
}

// A store without a format record must be empty, because it can only result from an interrupted creation.
Result<void> check_holds_nothing(const Database& database) {
  for (std::size_t index = 0; index < kFamilies; ++index) {
    const auto family = static_cast<Family>(index);
    if (!database.has(family)) continue;
    TRY_ASSIGN(const bool empty, database.is_empty(family));
    if (!empty) return fail(Reason::STORE_CORRUPT, name_of(family), "the store has data, but no format version");
  }
  return {};
}

Result<TipRecord> read_tip(const Database& database, const std::filesystem::path& directory, const Digest& chain_id) {
  TRY_ASSIGN(const std::optional<std::string> chain, database.get({}, Family::kMeta, kChainIdKey));
  const std::optional<Digest> stored = Digest::from_bytes(chain.value_or(""));
  if (!stored)
    return fail(Reason::STORE_CORRUPT, "default",
                "the store's record of its network (the chain id) is missing or damaged");
  if (*stored != chain_id) {
    return fail(
        Reason::STORE_OTHER_NETWORK, directory.string(),
        "the store belongs to the network " + stored->hex() + ", but the genesis document is for " + chain_id.hex(),
        "Check the paths of the genesis document and the data folder. If both are correct, move this store folder "
        "away, keep the vote journal, and start the node, which then fetches the log from its peers.");
  }
  TRY_ASSIGN(const std::optional<std::string> tip, database.get({}, Family::kMeta, kTipKey));
  std::optional<TipRecord> record = decode_tip(tip.value_or(""));
  if (!record) return fail(Reason::STORE_CORRUPT, "default", "the record of the last block is missing or damaged");
  return std::move(*record);
}

Result<void> check_current_file(const Database::Contents& contents, const std::filesystem::path& directory) {
  if (!contents.files_without_current) return {};
  return fail(Reason::STORE_CORRUPT, directory.string(), "the folder has RocksDB data files, but no CURRENT file");
}

Result<void> check_families(const Database::Contents& contents, const std::filesystem::path& directory) {
  if (contents.unknown_family)
    return fail(Reason::STORE_CORRUPT, directory.string(), "the store has an unknown RocksDB column family");
  if (contents.family_missing)
    return fail(Reason::STORE_CORRUPT, directory.string(), "a RocksDB column family is missing from the store");
  return {};
}

Result<std::shared_ptr<Database>> open_or_create(const StoreOptions& options, rocksdb::Env& env) {
  TRY(Database::truncate_torn_tails(options.directory, env, LogWrites::kSynced));
  TRY_ASSIGN(const Database::Contents contents, Database::inspect(options.directory, env));
  TRY(check_current_file(contents, options.directory));
  if (contents.exists) {
    Result<std::shared_ptr<Database>> database = Database::open(options.directory, env, false);
    if (!database) return database;
    TRY_ASSIGN(const std::optional<std::uint32_t> format, read_format(**database));
    if (format) {
      TRY(check_families(contents, options.directory));
      return database;
    }
    TRY(check_holds_nothing(**database));
  }
  Result<std::shared_ptr<Database>> database = Database::open(options.directory, env, true);
  if (!database) return database;
  TRY(write_genesis(**database, options));
  return database;
}

Result<PublishedState> open_for_reading(const std::filesystem::path& directory, const Digest& chain_id,
                                        decltype(&Database::open_read_only) open_database) {
  rocksdb::Env& env = *rocksdb::Env::Default();
  TRY_ASSIGN(const Database::Contents contents, Database::inspect(directory, env));
  TRY(check_current_file(contents, directory));
  if (!contents.exists) return PublishedState{};
  TRY_ASSIGN(const std::shared_ptr<Database> database, open_database(directory, env));
  TRY_ASSIGN(const std::optional<std::uint32_t> format, read_format(*database));
  if (!format) {
    TRY(check_holds_nothing(*database));
    return PublishedState{};
  }
  TRY(check_families(contents, directory));
  TRY_ASSIGN(const TipRecord record, read_tip(*database, directory, chain_id));
  TRY_ASSIGN(const std::optional<std::string> checkpoint, database->get({}, Family::kCertificates, kCheckpointKey));
  TRY_ASSIGN(const std::optional<std::string> finalization, database->get({}, Family::kCertificates, kFinalizationKey));
  return PublishedState{
      std::make_shared<const DatabaseSnapshot>(database, std::make_shared<PageCache>(record.tip.height), record),
      checkpoint.value_or(""), finalization.value_or("")};
}

}  // namespace

Result<std::unique_ptr<Store>> open_store(const StoreOptions& options, rocksdb::Env& env) {
  TRY(make_private_folder(options.directory));
  TRY(check_free_space(options.directory, env));
  TRY_ASSIGN(const std::shared_ptr<Database> database, open_or_create(options, env));
  TRY_ASSIGN(TipRecord record, read_tip(*database, options.directory, options.chain_id));
  const DatabaseSnapshot snapshot(database, std::make_shared<PageCache>(record.tip.height), record);
  TRY(check_content({options, *database, record, snapshot}));
  TRY_ASSIGN(HeightMark mark, HeightMark::open(options.directory, env));
  TRY(mark.note(record.tip.height));
  return std::make_unique<DatabaseStore>(options.directory, options.chain_id, database, std::move(record),
                                         std::move(mark));
}

Result<std::shared_ptr<const Snapshot>> open_read_only(const std::filesystem::path& directory, const Digest& chain_id) {
  TRY_ASSIGN(auto state, open_for_reading(directory, chain_id, Database::open_read_only));
  return std::move(state.snapshot);
}

Result<PublishedState> open_while_running(const std::filesystem::path& directory, const Digest& chain_id) {
  return open_for_reading(directory, chain_id, Database::open_secondary);
}

Result<KeyHistory> read_key_history(const std::filesystem::path& directory, const PublicKey& node_key) {
  TRY_ASSIGN(const auto database, Database::open_secondary(directory, *rocksdb::Env::Default()));
  TRY_ASSIGN(const auto journal, database->get({}, Family::kMeta, journal_key(node_key)));
  TRY_ASSIGN(const auto retired, database->get({}, Family::kMeta, retired_key(node_key)));
  return KeyHistory{journal.has_value(), retired.has_value()};
}

bool is_in_use(const std::filesystem::path& directory) {
  const int file = ::open((directory / "LOCK").c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return false;
  struct flock lock{};
  lock.l_type = F_WRLCK;
  const bool locked = ::fcntl(file, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
  ::close(file);
  return locked;
}

std::optional<Digest> stored_chain_id(const std::filesystem::path& directory) {
  rocksdb::Env& env = *rocksdb::Env::Default();
  const auto contents = Database::inspect(directory, env);
  if (!contents || !contents->exists) return std::nullopt;
  const auto database = Database::open_read_only(directory, env);
  if (!database) return std::nullopt;
  const auto chain = (*database)->get({}, Family::kMeta, kChainIdKey);
  return chain ? Digest::from_bytes(chain->value_or("")) : std::nullopt;
}

Result<std::unique_ptr<Store>> Store::open(const StoreOptions& options) {
  return open_store(options, *rocksdb::Env::Default());
}

}  // namespace kimberlite::storage
