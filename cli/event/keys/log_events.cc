#include "cli/event/keys/log_events.h"

#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/terminal/progress.h"
#include "cli/witness/tile_fetch.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/log.pb.h"
#include "proto/log/leaf_bundle.h"
#include "proto/log/tile_path.h"

namespace kimberlite::cli {
namespace {

/// Limits the envelopes that wait for their block's record. It is far above the size of any block.
constexpr std::size_t kUndatedBytesMax = 256UL * 1024 * 1024;
constexpr std::size_t kBundlesWithoutProgressMax = 40;

Result<void> entries_differ(const TileSource& source) {
  return fail(Reason::PROOF_INVALID, source.name(), "these log entries are not the ones that the validators signed",
              "Do not trust this node. Choose another one with --node and --http.");
}

/// Returns true if the bundle has the record of a block from before `time`.
bool has_block_before(std::string_view bundle, unsigned width, TimeMs time) {
  const LeafBundle split = split_bundle(bundle, width, false);
  for (const std::string_view leaf : split.leaves)
    if (v1::LogEntry entry; entry.ParseFromArray(leaf.data(), static_cast<int>(leaf.size())) && entry.has_block())
      return entry.block().time_ms() < time.value;
  return false;
}

}  // namespace

LogCursor::LogCursor(const GenesisDocument& genesis, TimeMs since)
    : has_replay_clock_(genesis.genesis->clock() == v1::CLOCK_REPLAY),
      since_(since),
      time_{genesis.genesis->genesis_time_ms()} {}

Result<void> LogCursor::skip_early_bundles(LogSize size, TileSource& source) {
  std::uint64_t early = 0;
  for (std::uint64_t late = tile_count(size, 0); early + 1 < late;) {
    const TileId middle = bundle_at(size, (early + late) / 2);
    TRY_ASSIGN(const auto bundle, fetch_tile(source, middle));
    (has_block_before(bundle, middle.width, since_) ? early : late) = middle.index;
  }
  const LogSize skipped{early * kTileWidth};
  TRY_ASSIGN(auto peaks, log_peaks(skipped, tile_nodes(source, size)));
  range_ = CompactRange(skipped, std::move(peaks));
  return {};
}

Result<void> LogCursor::read_to(const Checkpoint& checkpoint, TileSource& source, std::ostream& err,
                                const std::function<void(const LoggedEnvelope&)>& visit) {
  // The time of a replay network follows from its events, so none can be skipped.
  const bool may_skip = size().value == 0 && !has_replay_clock_ && since_.value > time_.value;
  if (may_skip) TRY(skip_early_bundles(checkpoint.size, source));
  const std::uint64_t first = size().value;
  std::vector<TileId> bundles;
  for (std::uint64_t index = first / kTileWidth; index < tile_count(checkpoint.size, 0); ++index)
    bundles.push_back(bundle_at(checkpoint.size, index));
  TileReader reader(source, bundles);
  Progress progress(err, "log entries", checkpoint.size.value - first,
                    bundles.size() > kBundlesWithoutProgressMax && Progress::stderr_is_terminal());
  std::vector<LoggedEnvelope> undated;
  std::size_t undated_bytes = 0;
  for (const TileId& id : bundles) {
    TRY_ASSIGN(const auto bytes, reader.next());
    // The search used unverified bundles, so a node could have made it skip too far.
    if (may_skip && first > 0 && size().value == first && !has_block_before(bytes, id.width, since_))
      return entries_differ(source);
    const LeafBundle bundle = split_bundle(bytes, id.width, false);
    if (!bundle.fault.empty()) return entries_differ(source);
    for (std::size_t at = size().value % kTileWidth; at < bundle.leaves.size(); ++at) {
      const std::string_view leaf = bundle.leaves[at];
      range_.append(leaf_hash(leaf));
      v1::LogEntry entry;
      undated_bytes += leaf.size();
      if (undated_bytes > kUndatedBytesMax || !entry.ParseFromArray(leaf.data(), static_cast<int>(leaf.size())))
        return entries_differ(source);
      if (!entry.has_block()) {
        undated.push_back({.log_index = size().value - 1, .signer = entry.accepted().public_key()});
        if (!undated.back().envelope.ParseFromString(entry.accepted().payload())) return entries_differ(source);
        continue;
      }
      height_ = Height{entry.block().height()};
      if (!has_replay_clock_) time_ = TimeMs{entry.block().time_ms()};
      for (LoggedEnvelope& logged : undated) {
        logged.time = time_;
        visit(logged);
        for (const v1::Event& event : logged.envelope.events())
          if (event.has_advance_clock()) time_ = TimeMs{event.advance_clock().to_ms()};
      }
      undated.clear();
      undated_bytes = 0;
    }
    progress.update(size().value - first);
  }
  return undated.empty() && range_.root() == checkpoint.root ? Result<void>() : entries_differ(source);
}

}  // namespace kimberlite::cli
