#include "proto/confidential/commitment.h"

#include <array>

#include "proto/confidential/sodium_bytes.h"

namespace kimberlite {
namespace {

static_assert(kCommitmentBytes == crypto_core_ristretto255_BYTES &&
              kBlindBytes == crypto_core_ristretto255_SCALARBYTES);

constexpr std::string_view kValueBaseTag = "kimberlite/v1/value-base\n";
/// The encoding of both the identity and the scalar zero.
constexpr std::array<char, kCommitmentBytes> kZeroElement{};

std::string_view or_zero(std::string_view operand) {
  KIMBERLITE_ASSERT(operand.empty() || operand.size() == kZeroElement.size(), "an operand has 32 bytes");
  return operand.empty() ? std::string_view(kZeroElement.data(), kZeroElement.size()) : operand;
}

const std::string& blinding_base() {
  static const std::string kBase = [] {
    std::string point(kCommitmentBytes, '\0');
    crypto_core_ristretto255_from_hash(sodium_bytes::out(point), sodium_bytes::in(sodium_bytes::sha512(kValueBaseTag)));
    return point;
  }();
  return kBase;
}

std::string scalar_of(std::int64_t cents) {
  // The conversion is modular, so the magnitude of the most negative number is right too.
  const std::uint64_t magnitude = cents < 0 ? 0 - static_cast<std::uint64_t>(cents) : static_cast<std::uint64_t>(cents);
  std::string scalar(kBlindBytes, '\0');
  for (std::size_t index = 0; index < sizeof magnitude; ++index)
    scalar[index] = static_cast<char>(magnitude >> (8 * index));
  return cents < 0 ? subtract_blinds({}, scalar) : scalar;
}

}  // namespace

bool is_commitment(std::string_view bytes) {
  // libsodium 1.0.18 ignores bit 255, but the standard and other libraries reject it.
  return bytes.size() == kCommitmentBytes && (static_cast<unsigned char>(bytes.back()) & 0x80U) == 0 &&
         crypto_core_ristretto255_is_valid_point(sodium_bytes::in(bytes)) == 1;
}

bool is_blind(std::string_view bytes) {
  return bytes.size() == kBlindBytes && reduce_to_blind(std::string(bytes) + std::string(kBlindBytes, '\0')) == bytes;
}

std::string commit_to(std::int64_t cents, std::string_view blind) {
  KIMBERLITE_ASSERT(is_blind(blind), "the blinding factor is reduced");
  std::string amount(kCommitmentBytes, '\0');
  std::string blinding(kCommitmentBytes, '\0');
  // Both multiplications report a failure if the product is the identity.
  if (crypto_scalarmult_ristretto255_base(sodium_bytes::out(amount), sodium_bytes::in(scalar_of(cents))) != 0)
    amount.clear();
  if (crypto_scalarmult_ristretto255(sodium_bytes::out(blinding), sodium_bytes::in(blind),
                                     sodium_bytes::in(blinding_base())) != 0)
    blinding.clear();
  return add_commitments(amount, blinding);
}

std::string add_commitments(std::string_view a, std::string_view b) {
  if (a.empty() || b.empty()) return std::string(or_zero(a.empty() ? b : a));
  std::string sum(kCommitmentBytes, '\0');
  const int status =
      crypto_core_ristretto255_add(sodium_bytes::out(sum), sodium_bytes::in(or_zero(a)), sodium_bytes::in(or_zero(b)));
  KIMBERLITE_ASSERT(status == 0, "both commitments are valid points");
  return sum;
}

std::string subtract_commitments(std::string_view a, std::string_view b) {
  std::string difference(kCommitmentBytes, '\0');
  const int status = crypto_core_ristretto255_sub(sodium_bytes::out(difference), sodium_bytes::in(or_zero(a)),
                                                  sodium_bytes::in(or_zero(b)));
  KIMBERLITE_ASSERT(status == 0, "both commitments are valid points");
  return difference;
}

std::string reduce_to_blind(std::string_view bytes) {
  KIMBERLITE_ASSERT(bytes.size() == crypto_core_ristretto255_NONREDUCEDSCALARBYTES, "the input has 64 bytes");
  std::string blind(kBlindBytes, '\0');
  crypto_core_ristretto255_scalar_reduce(sodium_bytes::out(blind), sodium_bytes::in(bytes));
  return blind;
}

std::string add_blinds(std::string_view a, std::string_view b) {
  std::string sum(kBlindBytes, '\0');
  crypto_core_ristretto255_scalar_add(sodium_bytes::out(sum), sodium_bytes::in(or_zero(a)),
                                      sodium_bytes::in(or_zero(b)));
  return sum;
}

std::string subtract_blinds(std::string_view a, std::string_view b) {
  std::string difference(kBlindBytes, '\0');
  crypto_core_ristretto255_scalar_sub(sodium_bytes::out(difference), sodium_bytes::in(or_zero(a)),
                                      sodium_bytes::in(or_zero(b)));
  return difference;
}

}  // namespace kimberlite
