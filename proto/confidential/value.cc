#include "proto/confidential/value.h"

#include "proto/base/decimal.h"
#include "proto/confidential/commitment.h"
#include "proto/confidential/sodium_bytes.h"
#include "proto/confidential/viewing_key.h"

namespace kimberlite {
namespace {

static_assert(kEncryptedAmountsMax * kEncryptedAmountBytes == crypto_hash_sha512_BYTES);

/// Computes K(purpose).
std::string derive_secret(std::string_view purpose, std::string_view seed, std::string_view chain_id,
                          std::string_view number) {
  std::string input = "kimberlite/v1/value-";
  return sodium_bytes::sha512(input.append(purpose).append("\n").append(seed).append(chain_id).append(number));
}

/// Encrypts or decrypts the amounts.
std::string apply_pad(std::string bytes, std::string_view pad) {
  for (std::size_t index = 0; index < bytes.size(); ++index)
    bytes[index] = static_cast<char>(bytes[index] ^ pad[index]);
  return bytes;
}

}  // namespace

std::string new_value_seed() {
  sodium_bytes::initialize();
  std::string seed(kValueSeedBytes, '\0');
  randombytes_buf(seed.data(), seed.size());
  return seed;
}

v1::ConfidentialValue encrypt_value(std::string_view chain_id, std::string_view number,
                                    std::span<const std::int64_t> line_cents, std::string_view seed,
                                    const Recipients& recipients) {
  KIMBERLITE_ASSERT(!line_cents.empty() && line_cents.size() <= kEncryptedAmountsMax && seed.size() == kValueSeedBytes,
                    "a value has 1 to 8 amounts and a seed of 32 bytes");
  std::string amounts;
  std::uint64_t sum = 0;
  for (const std::int64_t cents : line_cents) {
    const auto bits = static_cast<std::uint64_t>(cents);
    sum += bits;
    for (std::size_t index = 0; index < kEncryptedAmountBytes; ++index)
      amounts += static_cast<char>(bits >> (8 * index));
  }
  v1::ConfidentialValue value;
  value.set_number(std::string(number));
  value.set_commitment(
      commit_to(static_cast<std::int64_t>(sum), reduce_to_blind(derive_secret("blind", seed, chain_id, number))));
  value.set_amounts(apply_pad(amounts, derive_secret("pad", seed, chain_id, number)));
  if (!recipients.exporter.public_key.empty())
    value.set_exporter_box(encrypt_seed(seed, recipients.exporter.public_key));
  if (!recipients.importer.public_key.empty())
    value.set_importer_box(encrypt_seed(seed, recipients.importer.public_key));
  value.set_exporter_serial(recipients.exporter.serial);
  value.set_importer_serial(recipients.importer.serial);
  return value;
}

std::optional<OpenedValue> open_value(const v1::ConfidentialValue& value, std::string_view chain_id,
                                      std::string_view seed) {
  const std::size_t lines = value.amounts().size() / kEncryptedAmountBytes;
  if (seed.size() != kValueSeedBytes || lines == 0 || lines > kEncryptedAmountsMax ||
      value.amounts().size() % kEncryptedAmountBytes != 0)
    return std::nullopt;
  const std::string amounts = apply_pad(value.amounts(), derive_secret("pad", seed, chain_id, value.number()));
  OpenedValue opened{std::string(seed), reduce_to_blind(derive_secret("blind", seed, chain_id, value.number())), {}, 0};
  for (std::size_t line = 0; line < lines; ++line) {
    std::uint64_t bits = 0;
    for (std::size_t index = 0; index < kEncryptedAmountBytes; ++index)
      bits |= std::uint64_t{static_cast<unsigned char>(amounts[line * kEncryptedAmountBytes + index])} << (8 * index);
    const auto cents = static_cast<std::int64_t>(bits);
    if (cents < 1 || cents > kValueMaxCents - opened.cents) return std::nullopt;
    opened.line_cents.push_back(cents);
    opened.cents += cents;
  }
  if (commit_to(opened.cents, opened.blind) != value.commitment()) return std::nullopt;
  return opened;
}

bool is_same_value(const v1::ConfidentialValue& a, const v1::ConfidentialValue& b) {
  return a.commitment() == b.commitment() && a.number() == b.number() && a.amounts() == b.amounts() &&
         a.exporter_box() == b.exporter_box() && a.importer_box() == b.importer_box() &&
         a.exporter_serial() == b.exporter_serial() && a.importer_serial() == b.importer_serial();
}

}  // namespace kimberlite
