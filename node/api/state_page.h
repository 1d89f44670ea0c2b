// Page size limits for ListState. Pure; thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "storage/store.h"

namespace kimberlite::api {

/// Default and maximum number of items per page.
inline constexpr std::uint32_t kPageDefault = 100;
inline constexpr std::uint32_t kPageMax = 1'000;
/// Maximum bytes per page. Most gRPC clients accept responses of at most 4 MiB.
inline constexpr std::size_t kPageBytesMax = 2 * 1024 * 1024;

/// Returns the leading items that fit in a page: at most `count` items and kPageBytesMax bytes. The first item is
/// included even if it exceeds the byte limit.
std::span<storage::StateItem> next_page(std::span<storage::StateItem> items, std::size_t count);

}  // namespace kimberlite::api
