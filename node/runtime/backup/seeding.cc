#include "node/runtime/backup/seeding.h"

#include <absl/cleanup/cleanup.h>

#include <utility>
#include <vector>

#include "node/ledger/genesis_state.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/daemon/restored_key.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/sync/catch_up.h"
#include "proto/log/tile_path.h"
#include "storage/store_import.h"

namespace kimberlite::runtime::backup {
namespace {

/// Executes a final log, leaf by leaf, and commits its blocks in batches as a catch-up does.
class LogExecutor {
 public:
  LogExecutor(const GenesisDocument& genesis, const LogCopy& copy, storage::Store& store)
      : chain_id_(genesis.chain_id),
        copy_(copy),
        store_(store),
        execution_(genesis.chain_id, genesis.validators.digest(), store.snapshot()) {}

  Result<void> add(std::string_view leaf) {
    if (const auto signed_bytes = decode_accepted_leaf(leaf); signed_bytes && !signed_bytes->empty()) {
      TRY_ASSIGN(auto envelope, open_envelope(*signed_bytes, chain_id_));
      envelopes_.push_back(std::move(envelope));
      return {};
    }
    TRY_ASSIGN(const auto header, decode_block_leaf(leaf));
    if (header.parent != execution_.newest())
      return fail(Reason::WRONG_NETWORK, copy_.files.folder.string(),
                  "block " + std::to_string(header.height.value) + " does not continue this node's network",
                  "Check that the log belongs to the node's genesis document.");
    TRY_ASSIGN(auto block, execution_.execute_final(std::string(leaf), std::exchange(envelopes_, {})));
    if (const auto rules = ledger::newest_rules(*block->state);
        rules.number() > ledger::newest_supported_rules_version())
      return std::unexpected(ledger::rules_too_new_error(rules));
    changes_ += block->state->changes().size();
    blocks_.push_back(std::move(block));
    const bool is_full = blocks_.size() >= kCatchUpBlocksPerCommit || changes_ >= kCatchUpChangesPerCommit;
    return is_full || blocks_.back()->ref().closes_epoch ? commit() : Result<void>();
  }

  /// Stores the blocks that have been executed since the last commit.
  Result<void> commit() {
    if (blocks_.empty()) return {};
    const ExecutedBlock& last = *blocks_.back();
    if (last.state->deferred()) TRY(Execution::complete(last, last.state->map_update()));
    std::vector<storage::FinalBlock> batch;
    for (const ExecutedPtr& block : blocks_) batch.push_back(to_final(*block));
    // A mirror has finalizations only for the last blocks of epochs. The node then gets the newest one from a peer.
    std::string finalization = copy_.newest && copy_.newest->block == last.digest ? copy_.newest->certificate : "";
    if (last.ref().closes_epoch) {
      TRY_ASSIGN(auto link, link_of(last));
      finalization = encode_certificate(finalization_of_link(link));
      batch.back().epoch_link = std::move(link);
    }
    TRY(store_.commit(batch, finalization));
    execution_.advance(store_.snapshot());
    blocks_.clear();
    changes_ = 0;
    return {};
  }

 private:
  [[nodiscard]] Result<std::string> link_of(const ExecutedBlock& block) const {
    const std::uint64_t epoch = block.header.epoch.value;
    if (epoch <= copy_.epoch_links.size() && finalization_of_link(copy_.epoch_links[epoch - 1]).block == block.digest)
      return copy_.epoch_links[epoch - 1];
    return fail(Reason::PROOF_INVALID, (copy_.files.folder / kEpochsFile).string(),
                "the file does not prove how epoch " + std::to_string(epoch) + " of this log ended",
                "Use another copy, or repair a mirror by running `kimberlite mirror` again.");
  }

  Digest chain_id_;
  const LogCopy& copy_;
  storage::Store& store_;
  Execution execution_;
  std::vector<EnvelopePtr> envelopes_;  ///< the envelopes since the last block record
  std::vector<ExecutedPtr> blocks_;     ///< the blocks for the next commit
  std::size_t changes_{};
};

Result<void> retire_keys_without_journal(const Configuration& configuration, const GenesisDocument& genesis,
                                         const PublicKey& node_key, storage::Store& store) {
  for (const PublicKey& key : validator_keys_of(genesis, *store.snapshot(), configuration.participant)) {
    std::error_code ignored;
    if (std::filesystem::exists(journal_path(configuration.data_dir, key), ignored)) continue;
    if (key == node_key)
      return fail(Reason::JOURNAL_MISSING, configuration.key_file.string(),
                  "this key is or was a validator's key in the log, but the data folder has no vote journal for it",
                  "It may have voted on another machine, so no store was created. Create a new key with `kimberlite "
                  "keys new`, run this command, and register the key afterwards.");
    TRY(store.retire_key(key));
  }
  return {};
}

Result<storage::Tip> fill_store(const std::filesystem::path& directory, const Configuration& configuration,
                                const GenesisDocument& genesis, const LogCopy& copy, const PublicKey& node_key) {
  TRY_ASSIGN(const auto store, storage::Store::open({directory, genesis.chain_id, ledger::genesis_state(genesis)}));
  LogExecutor executor(genesis, copy, *store);
  TRY(read_entries(copy, [&executor](std::string_view leaf) { return executor.add(leaf); }));
  TRY(executor.commit());
  TRY(store->put_checkpoint(copy.note));
  TRY(retire_keys_without_journal(configuration, genesis, node_key, *store));
  return store->snapshot()->tip();
}

Result<void> check_no_store(const Configuration& configuration) {
  const auto directory = configuration.data_dir / "store";
  if (!storage::store_exists(directory)) return {};
  return fail(Reason::BAD_REQUEST, directory.string(),
              "the node already has a store, which this command never replaces",
              "If the store is damaged, stop the node and rename that folder first.");
}

}  // namespace

Result<storage::Tip> seed_store(const Configuration& configuration, const GenesisDocument& genesis, const LogCopy& copy,
                                const PublicKey& node_key, const NodeFiles& files) {
  TRY(check_no_store(configuration));
  TRY(files.make_private_folder(configuration.data_dir));
  const auto unfinished = configuration.data_dir / "store.seeding";
  LogCopy readable = copy;
  readable.files.read = [&](std::string_view path) -> Result<std::string> {
    std::string content;
    TRY(files.outside([&]() -> Result<void> {
      TRY_ASSIGN(content, copy.files.read(path));
      return {};
    }));
    return content;
  };
  storage::Tip tip;
  TRY(files.at(unfinished, [&]() -> Result<void> {
    const auto discard = [&unfinished] {
      std::error_code ignored;
      std::filesystem::remove_all(unfinished, ignored);
    };
    discard();  // An interrupted command may have left it.
    const absl::Cleanup discard_after_failure = discard;
    TRY_ASSIGN(tip, fill_store(unfinished, configuration, genesis, readable, node_key));
    return files.publish(unfinished, configuration.data_dir / "store");
  }));
  return tip;
}

}  // namespace kimberlite::runtime::backup
