#include "node/runtime/peers/verified_votes.h"

#include <algorithm>
#include <utility>

namespace kimberlite::runtime {

VerifiedVotes::VerifiedVotes(const Digest& chain_id, const ValidatorSet& validators,
                             std::function<void()> on_verification)
    : verifier_(chain_id, validators), on_verification_(std::move(on_verification)), by_validator_(validators.size()) {}

// The comparison covers the signature and everything that it signs.
bool VerifiedVotes::verify(const consensus::Vote& vote) const {
  std::deque<consensus::Vote>& known = by_validator_[vote.validator];
  {
    const std::lock_guard lock(mutex_);
    if (std::ranges::contains(known, vote)) return true;
  }
  on_verification_();
  if (!verifier_.verify(vote)) return false;
  const std::lock_guard lock(mutex_);
  known.push_front(vote);
  if (known.size() > kVerifiedVotesPerValidatorMax) known.pop_back();
  return true;
}

VerifiedVotes::Match VerifiedVotes::match(const consensus::QuorumCertificate& certificate) const {
  const std::size_t signers = certificate.validators.size();
  if (signers != certificate.signatures.size() || signers > validators()) return Match::kSomeUnknown;
  Match result = Match::kAllVerified;
  const std::lock_guard lock(mutex_);
  for (std::size_t index = 0; index < signers; ++index) {
    const consensus::Vote vote = consensus::vote_in(certificate, index);
    if (vote.validator >= validators()) return Match::kSomeUnknown;
    const std::deque<consensus::Vote>& known = by_validator_[vote.validator];
    if (std::ranges::contains(known, vote)) continue;
    const auto differs = [&](const consensus::Vote& other) {
      return other.view == vote.view && other.block != vote.block;
    };
    if (std::ranges::any_of(known, differs)) return Match::kContradiction;
    result = Match::kSomeUnknown;
  }
  return result;
}

}  // namespace kimberlite::runtime
