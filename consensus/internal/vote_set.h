// The votes of one view: the first vote of each kind from each validator. Detects equivocation and forms certificates.
// Holds at most three votes per validator. Not thread-safe.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "consensus/types.h"

namespace kimberlite::consensus {

class VoteSet {
 public:
  explicit VoteSet(std::size_t validators);

  struct Added {
    bool fresh{};                     ///< the vote was not counted before
    std::optional<Vote> contradicts;  ///< an earlier, conflicting vote by the same validator
  };
  /// Counts a verified vote. Only a validator's first vote of each kind counts. Reports at most one conflict per
  /// validator: two notarize or finalize votes (in any combination) for different blocks, or both a finalize and a
  /// nullify vote.
  /// REQUIRES: vote.validator is in the validator set.
  Added add(const Vote& vote);

  [[nodiscard]] std::size_t count(VoteKind kind, const Digest& block) const;
  /// Returns a certificate if a quorum cast a vote of this kind for `block`. It contains the signatures of the voters
  /// with the lowest indices. Its `height` field is left at zero.
  [[nodiscard]] std::optional<QuorumCertificate> certificate(VoteKind kind, const Digest& block) const;
  [[nodiscard]] bool has(VoteKind kind, ValidatorIndex validator) const { return slot(kind, validator).has_value(); }
  /// Returns the votes of a validator (at most three).
  [[nodiscard]] std::vector<Vote> cast_by(ValidatorIndex validator) const;
  [[nodiscard]] bool has_voted(ValidatorIndex validator) const;
  /// Returns whether any validator other than `self` has voted.
  [[nodiscard]] bool has_vote_from_others(std::optional<ValidatorIndex> self) const;
  [[nodiscard]] bool contradicted(ValidatorIndex validator) const { return contradicted_[validator]; }

 private:
  [[nodiscard]] const std::optional<Vote>& slot(VoteKind kind, ValidatorIndex validator) const;
  [[nodiscard]] std::optional<Vote> contradiction(const Vote& vote) const;

  std::size_t validators_;
  std::vector<std::optional<Vote>> votes_;  ///< grouped by vote kind, with one slot per validator
  std::vector<bool> contradicted_;
};

}  // namespace kimberlite::consensus
