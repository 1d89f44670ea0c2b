#include "cli/audit/mirror.h"

#include <string>
#include <system_error>

#include "cli/witness/log_memory.h"
#include "cli/witness/signed_log.h"
#include "cli/witness/tile_fetch.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/log/block.h"
#include "proto/log/leaf_bundle.h"
#include "proto/log/tile_path.h"
#include "proto/messages/envelope.h"

namespace kimberlite::cli {

namespace {

namespace fs = std::filesystem;

bool is_of_other_network(std::string_view signed_bytes, const GenesisDocument& genesis) {
  const auto opened = open_envelope(signed_bytes, genesis.chain_id);
  return !opened && opened.error().reason == Reason::WRONG_NETWORK;
}

/// Checks that the genesis document matches the log's first leaf. A mirror with the wrong genesis document would look
/// complete but fail every audit.
Result<void> check_genesis(TileSource& source, const GenesisDocument& genesis, LogSize size) {
  if (size.value == 0) return {};
  const TileId first = bundle_at(size, 0);
  source.prefetch(first.path());
  TRY_ASSIGN(const auto bundle, fetch_tile(source, first));
  const auto leaves = split_bundle(bundle, first.width, true).leaves;
  if (leaves.empty())
    return fail(Reason::PROOF_TRUNCATED, source.name() + "/" + first.path(),
                "the first entry bundle (a file of log entries) is empty",
                "Try again, or choose another source with --tiles.");
  const auto header = decode_block_leaf(leaves.front());
  const auto envelope = decode_accepted_leaf(leaves.front());
  const bool others =
      header ? header->chain_id != genesis.chain_id : envelope.has_value() && is_of_other_network(*envelope, genesis);
  if (!others) return {};  // The tile verification detects any other damage to the leaf.
  return fail(Reason::WRONG_NETWORK, source.name(), "this log and the genesis document belong to different networks",
              "Check --tiles and --genesis. " + std::string(kGenesisLayoutAdvice));
}

}  // namespace

Result<MirrorReport> mirror_log(TileSource& source, const GenesisDocument& genesis, const fs::path& folder,
                                const CopyProgress& progress) {
  TRY_ASSIGN(const auto presented, read_signed_log(source, genesis));
  const LogSize size = presented.checkpoint.size;
  prefetch_proof_tiles(source, size, size);
  if (std::error_code status; !fs::exists(folder / "genesis.json", status)) TRY(check_genesis(source, genesis, size));
  TRY_ASSIGN(const auto memory,
             LogMemory::open({.folder = folder, .evidence_beside = folder, .keeps_entries = true}, genesis));
  TRY_ASSIGN(const auto copied, memory->observe(presented, progress));
  if (const LogSize stored = memory->longest()->checkpoint.size; stored > size) {
    return fail(Reason::UNAVAILABLE, source.name(),
                "the source has only " + std::to_string(size.value) + " log entries, but the mirror already has " +
                    std::to_string(stored.value) + " entries of the same log",
                "Try again when the source has caught up, or choose another source with --tiles.");
  }
  return MirrorReport{copied, size};
}

}  // namespace kimberlite::cli
