// Cheap stand-in signatures for simulated runs: a hash of the validator and the vote. They are trivial to forge, but
// the simulated Byzantine nodes do not exploit that. Thread-safe.
#pragma once

#include "consensus/types.h"

namespace kimberlite::simulation {

/// Returns the signature that `validator` would produce for this vote.
Signature fake_signature(consensus::ValidatorIndex validator, const consensus::Vote& vote);

class FakeSigner final : public consensus::VoteSigner {
 public:
  explicit FakeSigner(consensus::ValidatorIndex self) : self_(self) {}
  [[nodiscard]] Signature sign(const consensus::Vote& vote) const override { return fake_signature(self_, vote); }

 private:
  consensus::ValidatorIndex self_;
};

class FakeVerifier final : public consensus::VoteVerifier {
 public:
  [[nodiscard]] bool verify(const consensus::Vote& vote) const override {
    return vote.signature == fake_signature(vote.validator, vote);
  }
};

}  // namespace kimberlite::simulation
