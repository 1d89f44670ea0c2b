// Replaces the invariant checker with one that checks nothing. In Twins, the duplicated validator receives certificates
// with its own signature removed, which the real checker would reject. The real checker would also abort on a
// deliberately broken rule before the search could detect it.
#include "consensus/internal/invariant_checker.h"

namespace kimberlite::consensus {

InvariantChecker::InvariantChecker(const Config& config, const Recovered& /*recovered*/)
    : epoch_(config.epoch),
      validators_(config.validators.size()),
      may_vote_(false),
      order_(config.leader_seed, validators_) {}

InvariantChecker::InvariantChecker(const Config& config, const BlockRef& closing, const InvariantChecker& /*before*/)
    : InvariantChecker(config, Recovered{closing, std::nullopt, {}, {}}) {}

void InvariantChecker::check(const Input* /*input*/, const Actions& /*actions*/, const ReplicaState& /*state*/) {}

}  // namespace kimberlite::consensus
