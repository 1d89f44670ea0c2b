// The validator set of an epoch, and every threshold that depends on its size. Code elsewhere uses these names and
// never derives a threshold itself. Thread-safe: a plain value.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite {

/// Returns f, the maximum number of Byzantine validators that a set of `n` tolerates.
constexpr std::size_t max_faulty(std::size_t n) {
  return n == 0 ? 0 : (n - 1) / 3;
}
/// Returns the number of votes that a quorum certificate needs. Any two quorums share an honest validator.
constexpr std::size_t quorum(std::size_t n) {
  return (n + max_faulty(n)) / 2 + 1;
}
/// Returns f + 1, the fewest validators that certainly include an honest one. A reader accepts a checkpoint with this
/// many signatures.
constexpr std::size_t weak_quorum(std::size_t n) {
  return max_faulty(n) + 1;
}
/// Returns 2f + 1, the number of signatures that a node collects before it publishes a checkpoint. At least f + 1 of
/// those signers are honest, which is enough for a reader to accept the checkpoint.
constexpr std::size_t checkpoint_quorum(std::size_t n) {
  return max_faulty(n) + weak_quorum(n);
}
/// Returns the smallest number of validators that is certain to overlap every quorum. Disaster recovery needs
/// statements from this many, so that it cannot miss a final block. It exceeds f + 1 when `n` is a multiple of three.
/// REQUIRES: n > 0.
constexpr std::size_t recovery_threshold(std::size_t n) {
  return n - quorum(n) + 1;
}

static_assert(max_faulty(4) == 1 && quorum(4) == 3 && max_faulty(46) == 15 && quorum(46) == 31);
static_assert(max_faulty(60) == 19 && quorum(60) == 40 && max_faulty(85) == 28 && quorum(85) == 57);
static_assert(recovery_threshold(4) == 2 && recovery_threshold(6) == 3 && recovery_threshold(60) == 21);

/// One voting node: its participant and its node key.
struct Validator {
  std::string participant;
  PublicKey key;
  friend bool operator==(const Validator&, const Validator&) = default;
};

/// The validators of an epoch, sorted by participant code. Votes identify a validator by its index in this set.
class ValidatorSet {
 public:
  ValidatorSet() = default;
  /// Sorts the validators by participant. REQUIRES: participants and keys are distinct.
  explicit ValidatorSet(std::vector<Validator> validators);

  [[nodiscard]] std::size_t size() const { return validators_.size(); }
  [[nodiscard]] const Validator& operator[](std::size_t index) const { return validators_[index]; }
  [[nodiscard]] const std::vector<Validator>& all() const { return validators_; }
  [[nodiscard]] std::optional<std::size_t> index_of(const PublicKey& key) const;
  [[nodiscard]] std::size_t faulty() const { return max_faulty(size()); }
  [[nodiscard]] std::size_t quorum_size() const { return quorum(size()); }
  [[nodiscard]] std::size_t weak_quorum_size() const { return weak_quorum(size()); }
  /// Returns the tagged digest ("kimberlite/v1/validators") of the set. Each validator is encoded as the length of its
  /// code (4 bytes, big-endian), the code and the key.
  [[nodiscard]] Digest digest() const;

 private:
  std::vector<Validator> validators_;
};

}  // namespace kimberlite
