#include "cli/audit/kept_place.h"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <utility>
#include <vector>

#include "cli/audit/checkpoint_check.h"
#include "cli/audit/keep_file.h"
#include "cli/audit/tile_fetch.h"
#include "proto/merkle_log.h"
#include "proto/tile_path.h"

namespace kimberlite::cli {
namespace {

void put_digests(KeepWriter& keep, const std::vector<Digest>& digests) {
  keep.put(digests.size());
  for (const Digest& digest : digests) keep.put(digest.view());
}

std::vector<Digest> digests(KeepReader& keep) {
  std::vector<Digest> digests;
  for (std::uint64_t more = keep.number(); more > 0; --more) {
    const auto digest = Digest::from_bytes(keep.text());
    if (!digest) break;
    digests.push_back(*digest);
  }
  return digests;
}

/// Returns the hashes up to the end of the last full bundle, because the next audit reads whole bundles.
HashTrail up_to_bundle(LogSize size, std::vector<Digest> peaks, std::map<unsigned, std::vector<Digest>> levels) {
  const LogSize full{size.value / kTileWidth * kTileWidth};
  peaks.resize(static_cast<std::size_t>(std::popcount(full.value)));
  return {.range = CompactRange(full, std::move(peaks)), .levels = std::move(levels)};
}

/// Checks with an inclusion proof that `leaf` is at index `size` - 1 of the presented log.
Result<void> check_last_leaf(const std::string& leaf, LogSize size, const Sighting& shown) {
  const LogIndex last{size.value - 1};
  TRY_ASSIGN(const auto proof,
             inclusion_proof(last, shown.checkpoint.size, tile_nodes(*shown.log, shown.checkpoint.size)));
  return verify_inclusion(leaf_hash(leaf), last, shown.checkpoint.size, proof, shown.checkpoint.root);
}

}  // namespace

Result<void> keep_place(const std::filesystem::path& file, const std::string& note, const HashTrail& trail,
                        const Replay& replay) {
  KeepWriter keep(file);
  keep.put(replay.chain_id().view());
  keep.put(note);
  put_digests(keep, trail.range.peaks());
  keep.put(trail.levels.size());
  for (const auto& [level, hashes] : trail.levels) put_digests(keep, hashes);
  replay.save(keep);
  return keep.finish();
}

Result<KeptPlace> find_place(const std::filesystem::path& file, const GenesisDocument& genesis, const EpochSets& epochs,
                             const Sighting& shown) {
  TRY_ASSIGN(auto keep, KeepReader::open(file));
  const auto chain_id = Digest::from_bytes(keep.text());
  if (!chain_id) return fail(Reason::STORE_CORRUPT, file.string(), std::string(kDamaged));
  if (*chain_id != genesis.chain_id)
    return fail(Reason::WRONG_NETWORK, file.string(), "it is of the network with the chain id " + chain_id->hex());
  const std::string note = keep.text();
  const auto held = check_checkpoint(note, genesis, epochs);
  if (!held) return fail(held.error().reason, file.string(), "its checkpoint does not hold: " + held.error().found);
  const LogSize size = held->checkpoint.size;
  if (size > shown.checkpoint.size)
    return fail(Reason::PROOF_TRUNCATED, file.string(),
                "it has " + std::to_string(size.value) + " leaves, and the log that is shown only " +
                    std::to_string(shown.checkpoint.size.value));
  TRY(check_same_log({.note = note, .checkpoint = held->checkpoint}, shown, file.parent_path()));
  std::vector<Digest> peaks = digests(keep);
  if (peaks.size() != static_cast<std::size_t>(std::popcount(size.value)) ||
      CompactRange(size, peaks).root() != held->checkpoint.root)
    return fail(Reason::STORE_CORRUPT, file.string(), std::string(kDamaged));
  std::map<unsigned, std::vector<Digest>> levels;
  const std::uint64_t last_level = std::min<std::uint64_t>(keep.number(), kTileLevelMax);
  for (unsigned level = 1; level <= last_level; ++level) levels[level] = digests(keep);
  std::string last_leaf = keep.text();
  TRY(check_last_leaf(last_leaf, size, shown));
  auto replay = std::make_unique<Replay>(genesis, nullptr);
  TRY(replay->load(std::move(last_leaf), keep));
  return KeptPlace{size, up_to_bundle(size, std::move(peaks), std::move(levels)), std::move(replay)};
}

}  // namespace kimberlite::cli
