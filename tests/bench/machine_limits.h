// Measures the machine's raw limits. The benchmark reports its results as ratios to these limits, which compare better
// between machines than absolute numbers.
#pragma once

#include <cstdint>
#include <filesystem>

namespace kimberlite::bench {

struct MachineLimits {
  double verifications_per_second{};  ///< Strict Ed25519 verifications on all cores together.
  double synced_write_ms{};           ///< Median time of a synced 256-byte RocksDB write.
  double tls_round_trip_ms{};         ///< Median round trip of 128 bytes over TLS 1.3 on loopback.
};

/// Measures Ed25519 verifications per second on all cores, for 1.5 s. On a virtual machine the result varies from
/// minute to minute.
double verifications_per_second();

/// Measures all limits, which takes about four seconds. `folder` must be on the disk that the nodes use.
MachineLimits measure_limits(const std::filesystem::path& folder);

}  // namespace kimberlite::bench
