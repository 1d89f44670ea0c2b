// Updates many leaves of the sparse Merkle map in one recursive pass, reading and hashing each page on the changed
// paths once. Has no side effects other than reading pages. Not thread-safe.
#pragma once

#include <span>

#include "storage/map_page.h"
#include "storage/state_overlay.h"

namespace kimberlite::storage {

/// Computes the Merkle map that results from setting `leaves` in the state `source`, and returns its root and its
/// changed pages. REQUIRES: `leaves` is not empty, is sorted by path and has no duplicates.
MapUpdate update_map(const StateSource& source, std::span<const MapLeaf> leaves);
/// Builds the pages of the subtree at `id` that contains exactly `leaves`. The returned `root` is the hash of the page
/// at `id`. REQUIRES: as for update_map, and all leaves are below `id`.
MapUpdate build_subtree(const MapPageId& id, std::span<const MapLeaf> leaves);

}  // namespace kimberlite::storage
