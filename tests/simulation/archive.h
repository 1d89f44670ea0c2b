// Reads the seed archive: seeds that once failed or that cover a rare case. Each line of the file has the form "SEED
// REPLICAS  # why". Thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <vector>

namespace kimberlite::simulation {

struct Archived {
  std::uint64_t seed{};
  std::size_t replicas{};  ///< may be kAnyReplicas
};

/// Reads an archive, ignoring empty lines and text after '#'. Throws std::runtime_error on an unreadable file or a
/// malformed line.
std::vector<Archived> read_archive(const std::filesystem::path& file);

}  // namespace kimberlite::simulation
