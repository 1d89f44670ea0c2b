// Parses entry bundles, which are sequences of leaves with 16-bit big-endian length prefixes. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace kimberlite {

/// The leaves that could be parsed from an entry bundle.
struct LeafBundle {
  std::vector<std::string_view> leaves;  ///< views into the input
  std::string fault;                     ///< parse error; empty if the bundle has the expected leaves
};

/// Splits a bundle that should contain `width` leaves. If `may_be_longer` is set, trailing bytes are not an error.
LeafBundle split_bundle(std::string_view bytes, std::uint64_t width, bool may_be_longer);

}  // namespace kimberlite
