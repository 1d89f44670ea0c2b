// Encrypts and opens one confidential value (kimberlite/v1/confidential.proto). All secrets derive from its seed:
//
//   K(t)       = SHA-512("kimberlite/v1/value-" || t || 0x0a || seed || chain id || number)
//   commitment = commit_to(sum of the lines, reduce_to_blind(K("blind")))
//   amounts    = each line as 8 bytes, little-endian, XOR K("pad")
//
// A value that is copied to another certificate or network therefore does not open. Amounts are in cents, and a chain
// id has 32 bytes. Thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/confidential.pb.h"

namespace kimberlite {

/// The size of one encrypted amount.
inline constexpr std::size_t kEncryptedAmountBytes = 8;
/// The most amounts in one value, which is the number that K("pad") can encrypt.
inline constexpr std::size_t kEncryptedAmountsMax = 8;

/// The viewing key of one side of a certificate. Both members are empty if that side cannot open the value.
struct Recipient {
  std::string public_key = {};
  std::uint32_t serial{};
};

struct Recipients {
  Recipient exporter = {};
  Recipient importer = {};
};

/// The content of a value that opens.
struct OpenedValue {
  std::string seed;
  std::string blind;
  std::vector<std::int64_t> line_cents;
  std::int64_t cents{};  ///< The sum of the lines.
};

/// Returns the content of a value, or nullopt if the caller cannot open it or it does not open.
using ValueOpener = std::function<std::optional<OpenedValue>(const v1::ConfidentialValue&)>;

/// Returns a random seed. Never use one seed for two values.
std::string new_value_seed();

/// Encrypts the amounts without checking their range. REQUIRES: there are 1 to kEncryptedAmountsMax amounts, the seed
/// has 32 bytes, and each public key is empty or passes is_viewing_public_key().
v1::ConfidentialValue encrypt_value(std::string_view chain_id, std::string_view number,
                                    std::span<const std::int64_t> line_cents, std::string_view seed,
                                    const Recipients& recipients);

/// Returns the content of a value if each line and their sum are from 1 to kValueMaxCents, and the commitment matches.
/// Otherwise returns nullopt; the caller must then disclose neither the seed nor an amount.
std::optional<OpenedValue> open_value(const v1::ConfidentialValue& value, std::string_view chain_id,
                                      std::string_view seed);

/// Returns true if two values are equal in every field.
bool is_same_value(const v1::ConfidentialValue& a, const v1::ConfidentialValue& b);

}  // namespace kimberlite
