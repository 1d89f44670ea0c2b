// The state of a node's copies of the documents.
#pragma once

#include <cstdint>

namespace kimberlite::runtime::documents {

/// Each document that the ledger lists and that is not withdrawn counts in exactly one field.
struct Counts {
  std::uint64_t stored{};
  std::uint64_t missing{};
  std::uint64_t damaged{};
  std::uint64_t refused{};  ///< listed in the setting documents.refuse

  friend bool operator==(const Counts&, const Counts&) = default;
};

}  // namespace kimberlite::runtime::documents
