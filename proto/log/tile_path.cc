#include "proto/log/tile_path.h"

#include <absl/strings/ascii.h>
#include <algorithm>
#include <limits>

#include "proto/base/assert.h"

namespace kimberlite {
namespace {

constexpr std::uint64_t kPathGroup = 1000;

std::uint64_t nodes_at(LogSize size, unsigned level) {
  const unsigned shift = level * kTileHeight;
  return shift >= 64 ? 0 : size.value >> shift;
}

std::string three_digits(std::uint64_t number) {
  std::string text = std::to_string(number);
  return std::string(3 - text.size(), '0') + text;
}

constexpr std::string_view kPrefix = "/tile/";
constexpr std::string_view kEntries = "entries/";
constexpr std::string_view kPartial = ".p/";

/// Parses a decimal number up to `max`, without leading zeros.
std::optional<unsigned> parse_small(std::string_view text, unsigned max) {
  if (text.empty() || text.size() > 3 || (text.size() > 1 && text.front() == '0')) return std::nullopt;
  unsigned value = 0;
  for (const char digit : text) {
    if (!absl::ascii_isdigit(digit)) return std::nullopt;
    value = value * 10 + static_cast<unsigned>(digit - '0');
  }
  if (value > max) return std::nullopt;
  return value;
}

/// Parses <N>: groups of three digits, each but the last prefixed with "x". A leading group must not be zero.
std::optional<std::uint64_t> parse_index(std::string_view text) {
  constexpr std::uint64_t kMax = std::numeric_limits<std::uint64_t>::max();
  std::uint64_t value = 0;
  for (bool first = true;; first = false) {
    const bool last = !text.starts_with('x');
    if (!last) text.remove_prefix(1);
    const std::string_view group = text.substr(0, 3);
    if (group.size() != 3 || !std::ranges::all_of(group, absl::ascii_isdigit)) return std::nullopt;
    std::uint64_t digits = 0;
    for (const char digit : group) digits = digits * 10 + static_cast<std::uint64_t>(digit - '0');
    if (first && !last && digits == 0) return std::nullopt;
    if (value > (kMax - digits) / 1000) return std::nullopt;
    value = value * 1000 + digits;
    text.remove_prefix(3);
    if (last) return text.empty() ? std::optional(value) : std::nullopt;
    if (!text.starts_with('/')) return std::nullopt;
    text.remove_prefix(1);
  }
}

}  // namespace

std::optional<TileId> parse_tile_path(std::string_view path) {
  if (!path.starts_with(kPrefix)) return std::nullopt;
  path.remove_prefix(kPrefix.size());
  TileId result;
  if (path.starts_with(kEntries)) {
    result.entries = true;
    path.remove_prefix(kEntries.size());
  } else {
    const std::size_t slash = path.find('/');
    if (slash == std::string_view::npos) return std::nullopt;
    const auto level = parse_small(path.substr(0, slash), kTileLevelMax);
    if (!level) return std::nullopt;
    result.level = *level;
    path.remove_prefix(slash + 1);
  }
  const std::size_t partial = path.find(kPartial);
  if (partial != std::string_view::npos) {
    const auto width = parse_small(path.substr(partial + kPartial.size()), kTileWidth - 1);
    if (!width || *width == 0) return std::nullopt;
    result.width = *width;
    path = path.substr(0, partial);
  }
  const auto index = parse_index(path);
  if (!index) return std::nullopt;
  result.index = *index;
  return result;
}

bool tile_exists(const TileId& tile, LogSize size) {
  const std::uint64_t hashes = nodes_at(size, tile.level);
  const std::uint64_t full_tiles = hashes / kTileWidth;
  if (tile.index != full_tiles) return tile.index < full_tiles;
  return tile.width <= hashes % kTileWidth;
}

std::string TileId::full_path() const {
  std::string number = three_digits(index % kPathGroup);
  for (std::uint64_t rest = index / kPathGroup; rest > 0; rest /= kPathGroup)
    number.insert(0, "x" + three_digits(rest % kPathGroup) + "/");
  return "tile/" + (entries ? std::string("entries") : std::to_string(level)) + "/" + number;
}

std::string TileId::path() const {
  return full_path() + (width < kTileWidth ? ".p/" + std::to_string(width) : "");
}

std::uint64_t tile_count(LogSize size, unsigned level) {
  return (nodes_at(size, level) + kTileWidth - 1) / kTileWidth;
}

TileId tile_at(LogSize size, unsigned level, std::uint64_t index) {
  KIMBERLITE_ASSERT(index < tile_count(size, level), "the tile is within the log");
  return {
      .entries = false,
      .level = level,
      .index = index,
      .width = static_cast<unsigned>(std::min<std::uint64_t>(kTileWidth, nodes_at(size, level) - index * kTileWidth))};
}

TileId bundle_at(LogSize size, std::uint64_t index) {
  TileId tile = tile_at(size, 0, index);
  tile.entries = true;
  return tile;
}

unsigned tile_levels(LogSize size) {
  unsigned levels = 0;
  while (tile_count(size, levels) > 0) ++levels;
  return levels;
}

std::vector<TileId> all_tiles(LogSize size) {
  std::vector<TileId> tiles;
  for (std::uint64_t index = 0; index < tile_count(size, 0); ++index) tiles.push_back(bundle_at(size, index));
  for (unsigned level = 0; level < tile_levels(size); ++level)
    for (std::uint64_t index = 0; index < tile_count(size, level); ++index)
      tiles.push_back(tile_at(size, level, index));
  return tiles;
}

}  // namespace kimberlite
