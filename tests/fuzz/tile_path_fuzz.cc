// Fuzzes tile paths and entry bundles. Every tile must have exactly one path, and a valid bundle exactly one encoding.
#include "proto/log/tile_path.h"

#include "edits.h"
#include "proto/base/assert.h"
#include "proto/log/leaf_bundle.h"

namespace {

using namespace kimberlite;

void check_path(const std::string& path) {
  const auto tile = parse_tile_path(path);
  if (!tile) return;
  KIMBERLITE_ASSERT(tile->width >= 1 && tile->width <= kTileWidth, "a tile has 1 to 256 entries");
  KIMBERLITE_ASSERT(tile->level <= kTileLevelMax, "the level is within the range of the specification");
  KIMBERLITE_ASSERT("/" + tile->path() == path, "a tile has one path");
}

void check_bundle(const std::string& bytes, std::uint64_t width) {
  const LeafBundle bundle = split_bundle(bytes, width, false);
  if (!bundle.fault.empty()) return;
  KIMBERLITE_ASSERT(bundle.leaves.size() == width, "a valid bundle has the requested number of leaves");
  std::string again;
  for (const std::string_view leaf : bundle.leaves) {
    again += static_cast<char>(leaf.size() >> 8);
    again += static_cast<char>(leaf.size() & 0xff);
    again += leaf;
  }
  KIMBERLITE_ASSERT(again == bytes, "a valid bundle has no other bytes");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text = fuzz::text_of(data, size);
  check_path(text);
  check_path(fuzz::apply_edits("/tile/entries/x001/x234/067.p/8", data, size));
  check_path(fuzz::apply_edits("/tile/2/x001/067", data, size));
  if (size > 0) check_bundle(text.substr(1), data[0]);
  return 0;
}
