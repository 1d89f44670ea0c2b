#include "cli/monitor/source_check.h"

#include <cstddef>
#include <exception>
#include <map>
#include <set>

#include "cli/witness/fork_file.h"
#include "cli/witness/tile_fetch.h"
#include "proto/base/printable.h"
#include "proto/log/tile_path.h"
#include "proto/text/error_json.h"

namespace kimberlite::cli {
namespace {

constexpr std::size_t kProblemBytesMax = 600;
/// The most hash tiles, of 8 KiB each, that are downloaded between two attempts at a comparison.
constexpr std::size_t kStagedTilesMax = 1024;
/// A comparison that announces this many tiles is copying the log, and will need the following tiles too.
constexpr std::size_t kTilesOfLongCopyMin = 64;
/// Enough for a first download of 250 million hashes. The next check continues a longer one.
constexpr std::size_t kComparisonAttemptsMax = 1024;

/// Reports each wait for a source. A node chooses the reason of its error responses, so this also keeps them from being
/// mistaken for a fork, or for a fault of the monitor's disk.
class ObservedTiles final : public TileSource {
 public:
  ObservedTiles(TileSource& source, const std::function<void(bool)>& on_waiting)
      : source_(source), on_waiting_(on_waiting) {}
  Result<std::string> get(const std::string& path) override {
    on_waiting_(true);
    auto bytes = source_.get(path);
    on_waiting_(false);
    if (!bytes && bytes.error().reason != Reason::NOT_FOUND) bytes.error().reason = Reason::UNAVAILABLE;
    return bytes;
  }
  void prefetch(const std::string& path) override { source_.prefetch(path); }
  [[nodiscard]] std::string name() const override { return source_.name(); }

 private:
  TileSource& source_;
  const std::function<void(bool)>& on_waiting_;
};

/// Interrupts a comparison, which a LogMemory tolerates at any point. It would take an error for the source's response.
struct TileNotStaged : std::exception {};

/// Serves hash tiles without waiting. It throws TileNotStaged for any tile that download() has yet to fetch.
class StagedTiles final : public TileSource {
 public:
  StagedTiles(TileSource& source, LogSize size) : source_(source), size_(size) {}
  Result<std::string> get(const std::string& path) override {
    prefetch(path);
    if (const auto found = tiles_.find(path); found != tiles_.end()) return found->second;
    if (failure_) return std::unexpected(*failure_);
    throw TileNotStaged();
  }
  void prefetch(const std::string& path) override {
    const auto tile = parse_tile_path("/" + path);
    if (used_.insert(path).second && tile && !tiles_.contains(path)) wanted_.push_back(*tile);
  }
  [[nodiscard]] std::string name() const override { return source_.name(); }

  /// Fetches the tiles that the last attempt lacked, and drops those that it did not use.
  void download() {
    std::erase_if(tiles_, [this](const auto& tile) { return !used_.contains(tile.first); });
    used_.clear();
    while (wanted_.size() >= kTilesOfLongCopyMin && wanted_.size() < kStagedTilesMax &&
           wanted_.back().index + 1 < tile_count(size_, wanted_.back().level))
      wanted_.push_back(tile_at(size_, wanted_.back().level, wanted_.back().index + 1));
    TileReader reader(source_, wanted_);
    for (const TileId& tile : std::exchange(wanted_, {})) {
      auto bytes = reader.next();
      if (bytes && bytes->size() > kTileWidth * Digest::kSize)
        bytes = fail(Reason::PROOF_INVALID, tile.path(), "the tile is too long");
      if (!bytes) {
        failure_ = std::move(bytes.error());
        return;
      }
      tiles_[tile.path()] = *std::move(bytes);
    }
  }

 private:
  TileSource& source_;
  LogSize size_;
  std::map<std::string, std::string> tiles_;
  std::set<std::string> used_;
  std::vector<TileId> wanted_;
  std::optional<Error> failure_;
};

SourceObservation failed_observation(const Error& error) {
  using enum SourceObservation::Outcome;
  switch (error.reason) {
    case Reason::LOG_INCONSISTENT:
      return {.outcome = kForked, .problem = problem_text(error)};
    case Reason::UNAVAILABLE:
    case Reason::NOT_FOUND:
    case Reason::BAD_REQUEST:
    case Reason::STORE_CORRUPT:
    case Reason::STORE_IO:
      return {.outcome = kSilent, .problem = problem_text(error)};
    default:
      return {.outcome = kInvalid, .problem = problem_text(error)};
  }
}

}  // namespace

SourceCheck SharedLogMemory::check(const MonitoredSource& source, const std::function<void(bool)>& on_waiting) {
  on_waiting(true);
  const auto opened = source.open(false);
  on_waiting(false);
  if (!opened) return {.observation = failed_observation(opened.error())};
  ObservedTiles tiles(**opened, on_waiting);
  auto log = read_signed_log(tiles, genesis_);
  if (!log) return {.observation = failed_observation(log.error())};
  StagedTiles staged(tiles, log->checkpoint.size);
  log->tiles = &staged;
  SourceCheck check{.observation = {SourceObservation::Outcome::kCompared, log->checkpoint.size},
                    .recoveries = log->epochs.recoveries};
  Result<CopiedTiles> observed = fail(Reason::UNAVAILABLE, source.name, "the download of the hashes is incomplete");
  for (std::size_t attempt = 0; attempt < kComparisonAttemptsMax; ++attempt) {
    try {
      const std::lock_guard lock(mutex_);
      observed = memory_->observe(*log);
      // The fork may be that of another source's checkpoint, which had waited for these hashes.
      if (!observed && observed.error().reason == Reason::LOG_INCONSISTENT) observed = memory_->observe(*log);
      check.longest = memory_->longest();
      break;
    } catch (const TileNotStaged&) {
      staged.download();
    }
  }
  if (const auto clear = check_no_known_fork(source.name); !clear)
    check.observation = failed_observation(clear.error());
  if (observed) return check;
  check.observation = failed_observation(observed.error());
  if (observed.error().reason == Reason::STORE_IO) check.disk_error = observed.error();
  return check;
}

Explanation problem_text(const Error& error) {
  const Explanation problem = error.message.prefixed(error.field.empty() ? "" : error.field + ": ");
  const std::string text = problem.text();
  if (text.size() > kProblemBytesMax) return printable(utf8_prefix(text, kProblemBytesMax));
  return printable_explanation(problem);
}

}  // namespace kimberlite::cli
