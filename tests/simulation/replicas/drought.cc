#include "tests/simulation/replicas/drought.h"

#include <vector>

#include "tests/simulation/replicas/deployment.h"

namespace kimberlite::simulation {

namespace {

constexpr std::size_t kDryReplicas = 4;
constexpr std::int64_t kDryDeltaMs = 500;
constexpr std::size_t kJournalRecords = 128;
/// Enough views to overflow the journal, since each view has at least one vote.
constexpr std::uint64_t kDryViews = 2 * kJournalRecords;
constexpr std::int64_t kDryRecoveryMsMax = 300'000;

void require_finality(Deployment& deployment) {
  const std::int64_t end_ms = deployment.world.now_ms() + kDryRecoveryMsMax;
  while (!deployment.everything_final()) {
    if (deployment.world.now_ms() >= end_ms)
      throw Violation("L1", "not everything is final;" + deployment.describe_nodes());
    deployment.run_for(kDryDeltaMs / 4);
  }
}

View view_of(Deployment& deployment) {
  return deployment.node(0).replica().status().view;
}

}  // namespace

DroughtResult run_drought(std::uint64_t seed, bool keeps_certificates) {
  DroughtResult result;
  Deployment deployment(seed, std::vector<Role>(kDryReplicas, Role::kHonest), {});
  deployment.cluster.delta_ms = kDryDeltaMs;
  deployment.cluster.journal_capacity = kJournalRecords;
  deployment.cluster.forgets_kept = !keeps_certificates;
  deployment.cluster.pool_survives = true;
  deployment.world.network_conditions = NetworkConditions{.delay_ms_max = kDryDeltaMs / 10};
  try {
    for (NodeId id = 0; id < kDryReplicas; ++id) deployment.start(id);
    deployment.submit_somewhere();
    require_finality(deployment);
    const View begun = view_of(deployment);
    deployment.cluster.loses_proposals = true;
    deployment.submit_somewhere();
    while (view_of(deployment).value < begun.value + kDryViews) deployment.run_for(kDryDeltaMs);
    result.views = view_of(deployment).value - begun.value;
    for (NodeId id = 0; id < kDryReplicas; ++id) deployment.node(id).crash();
    deployment.cluster.loses_proposals = false;
    for (NodeId id = 0; id < kDryReplicas; ++id) deployment.start(id);
    deployment.connect_all();
    deployment.submit_somewhere();
    require_finality(deployment);
  } catch (const Violation& violation) {
    result.violation = violation.what();
  }
  return result;
}

}  // namespace kimberlite::simulation
