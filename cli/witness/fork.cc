#include "cli/witness/fork.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "cli/witness/tile_fetch.h"
#include "kimberlite/v1/proof.pb.h"
#include "proto/base/assert.h"
#include "proto/log/merkle_log.h"

namespace kimberlite::cli {

namespace {

bool has_proven_prefix(const Fork& fork) {
  const Checkpoint& longer = fork.longer.checkpoint;
  return verify_consistency(fork.shorter.checkpoint.size, fork.prefix_root, longer.size, longer.root, fork.consistency)
      .has_value();
}

bool is_contradiction(const Fork& fork) {
  return fork.prefix_root != fork.shorter.checkpoint.root || disputed_epoch(fork.shorter, fork.longer).has_value();
}

Result<void> read_prefix(TileSource& tiles, Fork& fork) {
  const LogSize prefix = fork.shorter.checkpoint.size;
  const LogSize size = fork.longer.checkpoint.size;
  prefetch_proof_tiles(tiles, size, prefix);
  const NodeReader nodes = tile_nodes(tiles, size);
  TRY_ASSIGN(fork.prefix_root, log_root(prefix, nodes));
  TRY_ASSIGN(fork.consistency, consistency_proof(prefix, size, nodes));
  // Without this check, a server could frame the signers with a forged tile.
  if (has_proven_prefix(fork)) return {};
  return fail(Reason::PROOF_INVALID, tiles.name(),
              "the hash tiles (the files with the log's hashes) do not match the signed checkpoint",
              "Get the log from another node or mirror.");
}

}  // namespace

std::optional<Epoch> disputed_epoch(const SignedLog& one, const SignedLog& other) {
  v1::EpochChain first;
  v1::EpochChain second;
  const bool parsed = first.ParseFromString(one.epoch_chain) && second.ParseFromString(other.epoch_chain);
  KIMBERLITE_ASSERT(parsed, "a signed log's links were verified");
  // Honest nodes may keep different votes for the same block.
  for (int at = 0; at < std::min(first.links_size(), second.links_size()); ++at)
    if (first.links(at).record_leaf() != second.links(at).record_leaf())
      return Epoch{static_cast<std::uint64_t>(at) + 1};
  return std::nullopt;
}

Result<std::optional<Fork>> find_fork(const SignedLog& one, const SignedLog& other) {
  Fork fork{.shorter = one, .longer = other};
  if (one.checkpoint.size > other.checkpoint.size) std::swap(fork.shorter, fork.longer);
  fork.shorter.tiles = nullptr;
  TileSource* const tiles = std::exchange(fork.longer.tiles, nullptr);
  fork.prefix_root = fork.longer.checkpoint.root;
  if (one.checkpoint.size != other.checkpoint.size) {
    KIMBERLITE_ASSERT(tiles != nullptr, "the longer log has tiles");
    TRY(read_prefix(*tiles, fork));
  }
  if (!is_contradiction(fork)) return std::nullopt;
  return fork;
}

Result<void> check_fork(const Fork& fork) {
  if (!has_proven_prefix(fork))
    return fail(Reason::PROOF_INVALID, "consistency",
                "the hashes do not lead to the longer log's signed root, so this file proves no fork",
                "Ask its sender for the original.");
  if (is_contradiction(fork)) return {};
  return fail(Reason::PROOF_INVALID, "prefix_root",
              "both checkpoints belong to the same log, so this file proves no fork", Remedy::none());
}

}  // namespace kimberlite::cli
