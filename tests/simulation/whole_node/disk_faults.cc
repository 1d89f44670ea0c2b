#include "tests/simulation/whole_node/disk_faults.h"

namespace kimberlite::whole_node {
namespace {

constexpr std::uint64_t kDraw = 1725;
/// Store losses: their probability per run, their maximum number, and the period in which they occur.
constexpr std::uint64_t kStoresPerMille = 250;
constexpr std::uint64_t kStoresPerMilleWithSnapshots = 600;
constexpr std::int64_t kStoresMax = 4;
constexpr std::int64_t kStoresCertainly = 20;
constexpr std::int64_t kUntilDeltas = 120;
/// The probability that the same node is hit again, and the probability that a hit node is restarted soon.
constexpr std::uint64_t kAgainPerMille = 500;
constexpr std::uint64_t kSoonPerMille = 500;
constexpr std::int64_t kSoonDeltas = 5;
/// The probability that joining nodes are killed in a run, and the interval between attempts.
constexpr std::uint64_t kKillsPerMille = 500;
constexpr std::int64_t kKillMsMin = 500;
constexpr std::int64_t kKillMsMax = 10'000;
/// The probability that a store is lost just as all other faults end.
constexpr std::uint64_t kLastPerMille = 400;

/// Disk damage: the random stream's salt, its probability per run, its maximum number, and the share that hits stores.
constexpr std::uint64_t kDamageDraw = 2110;
constexpr std::uint64_t kDamagePerMille = 300;
constexpr std::int64_t kDamageMax = 20;
constexpr std::int64_t kDamageCertainly = 60;
constexpr std::uint64_t kStoreDamagePerMille = 400;

/// Wipes: the random stream's salt, their probability per run, and the longest pause between two attempts.
constexpr std::uint64_t kWipeDraw = 1873;
constexpr std::uint64_t kWipePerMille = 300;
constexpr std::int64_t kWipeDeltasMax = 30;

}  // namespace

DiskFaults::DiskFaults(Deployment& deployment, std::uint64_t seed)
    : deployment_(deployment),
      random_(simulation::mix(seed, kDraw)),
      damage_(simulation::mix(seed, kDamageDraw)),
      wipes_(simulation::mix(seed, kWipeDraw)) {}

void DiskFaults::begin() {
  active_ = true;
  const bool snapshots = deployment_.setting.snapshot_every > 0;
  if (random_.chance(snapshots ? kStoresPerMilleWithSnapshots : kStoresPerMille))
    lose_stores(random_.between(1, kStoresMax));
  if (snapshots && random_.chance(kKillsPerMille)) kill_joining();
  if (damage_.chance(kDamagePerMille)) damage_disks(damage_.between(1, kDamageMax));
  if (wipes_.chance(kWipePerMille)) wipe_in_later_epoch();
}

void DiskFaults::wipe_in_later_epoch() {
  if (!active_) return;
  const auto one = static_cast<NodeId>(wipes_.below(deployment_.size()));
  const auto& impaired = deployment_.impaired();
  if (deployment_.epochs_ended() > 0 && impaired.size() < deployment_.faulty_max() && !impaired.contains(one)) {
    deployment_.wipe_disk(one);
    return start_soon(one, wipes_);
  }
  deployment_.world.after(wipes_.between(1, kWipeDeltasMax * deployment_.delta_ms()),
                          [this] { wipe_in_later_epoch(); });
}

void DiskFaults::begin_damage() {
  active_ = true;
  damage_disks(kDamageCertainly);
}

void DiskFaults::begin_store_losses() {
  active_ = true;
  lose_stores(kStoresCertainly);
}

void DiskFaults::end() {
  if (active_ && deployment_.setting.snapshot_every > 0 && random_.chance(kLastPerMille)) lose_store();
  active_ = false;
}

void DiskFaults::lose_stores(std::int64_t times) {
  for (; times > 0; --times) {
    deployment_.world.after(random_.between(0, kUntilDeltas * deployment_.delta_ms()), [this] {
      if (active_) lose_store();
    });
  }
}

void DiskFaults::damage_disks(std::int64_t times) {
  for (; times > 0; --times) {
    deployment_.world.after(damage_.between(0, kUntilDeltas * deployment_.delta_ms()), [this] {
      if (active_) damage_disk();
    });
  }
}

void DiskFaults::damage_disk() {
  const auto one = static_cast<NodeId>(damage_.below(deployment_.size()));
  const auto& impaired = deployment_.impaired();
  if (!damage_.chance(kStoreDamagePerMille))
    deployment_.damage_journal(one, damage_);
  else if (impaired.size() < deployment_.faulty_max() && !impaired.contains(one))
    deployment_.rot_store(one, damage_);
  start_soon(one, damage_);
}

std::optional<NodeId> DiskFaults::victim() {
  if (last_ && random_.chance(kAgainPerMille)) return last_;
  const auto& impaired = deployment_.impaired();
  const auto one = static_cast<NodeId>(random_.below(deployment_.size()));
  if (impaired.size() >= deployment_.faulty_max() || impaired.contains(one)) return std::nullopt;
  return one;
}

void DiskFaults::lose_store() {
  const auto one = victim();
  if (!one) return;
  last_ = one;
  deployment_.lose_store(*one);
  start_soon(*one, random_);
}

void DiskFaults::start_soon(NodeId id, simulation::Random& random) {
  if (!random.chance(kSoonPerMille)) return;  // Otherwise the regular fault schedule restarts the node.
  deployment_.world.after(random.between(0, kSoonDeltas * deployment_.delta_ms()), [this, id] {
    if (active_) deployment_.start(id);
  });
}

void DiskFaults::kill_joining() {
  if (!active_) return;
  for (NodeId id = 0; id < deployment_.size(); ++id) {
    if (!deployment_.node(id).joining()) continue;
    deployment_.crash(id);
    if (random_.chance(kSoonPerMille)) deployment_.start(id);
  }
  deployment_.world.after(random_.between(kKillMsMin, kKillMsMax), [this] { kill_joining(); });
}

}  // namespace kimberlite::whole_node
