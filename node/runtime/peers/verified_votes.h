// Verifies the votes of one epoch, and remembers each validator's newest valid ones. A vote arrives once from its
// voter, and again inside every certificate that a peer forwards. With this cache, each signature is verified once.
// Thread-safe.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <mutex>
#include <vector>

#include "consensus/types.h"

namespace kimberlite::runtime {

/// Maximum number of votes remembered per validator. A validator's own oldest vote is evicted first, so it cannot
/// displace the votes of others.
inline constexpr std::size_t kVerifiedVotesPerValidatorMax = 64;

class VerifiedVotes final : public consensus::VoteVerifier {
 public:
  /// `on_verification` is called, on the verifying thread, for each signature that is not in the cache.
  VerifiedVotes(const Digest& chain_id, const ValidatorSet& validators, std::function<void()> on_verification);

  [[nodiscard]] std::size_t validators() const { return by_validator_.size(); }
  [[nodiscard]] bool verify(const consensus::Vote& vote) const override;

  /// How the votes in a certificate relate to the remembered ones.
  enum class Match {
    kAllVerified,    ///< verifying the certificate needs no signature check
    kSomeUnknown,    ///< some votes are not remembered, or the certificate is malformed
    kContradiction,  ///< a signer cast a vote for something else in that view, so the certificate may be evidence
  };
  /// Compares an unverified certificate with the cache, without checking any signature.
  [[nodiscard]] Match match(const consensus::QuorumCertificate& certificate) const;

 private:
  consensus::Ed25519VoteVerifier verifier_;
  std::function<void()> on_verification_;
  mutable std::mutex mutex_;
  mutable std::vector<std::deque<consensus::Vote>> by_validator_;  // newest first
};

}  // namespace kimberlite::runtime
