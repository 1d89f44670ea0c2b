#include "tests/bench/distances.h"

#include <algorithm>
#include <random>

#include "proto/validators/validator_set.h"

namespace kimberlite::bench {

Distances Distances::random(std::size_t validators, std::uint64_t seed) {
  std::mt19937_64 generator(seed);
  std::uniform_int_distribution<std::int64_t> one_way(kRoundTripMinMs / 2, kRoundTripMaxMs / 2);
  std::vector delays(validators, std::vector<std::int64_t>(validators));
  for (std::size_t from = 0; from < validators; ++from)
    for (std::size_t to = 0; to < from; ++to) delays[from][to] = delays[to][from] = one_way(generator);
  return Distances(std::move(delays));
}

std::int64_t Distances::finality_min_ms(std::size_t entry, std::size_t leader,
                                        const std::vector<std::size_t>& online) const {
  // Returns when a quorum's votes have reached `receiver`, if each validator votes at `sent_ms`.
  const auto quorum_ms = [&](const std::vector<std::int64_t>& sent_ms, std::size_t receiver) {
    std::vector<std::int64_t> arrivals;
    arrivals.reserve(online.size());
    for (const std::size_t voter : online) arrivals.push_back(sent_ms[voter] + one_way_ms(voter, receiver));
    std::ranges::sort(arrivals);
    return arrivals[quorum(one_way_ms_.size()) - 1];
  };
  std::vector<std::int64_t> notarize_ms(one_way_ms_.size());
  for (const std::size_t voter : online) notarize_ms[voter] = one_way_ms(entry, leader) + one_way_ms(leader, voter);
  std::vector<std::int64_t> finalize_ms(one_way_ms_.size());
  for (const std::size_t voter : online)
    finalize_ms[voter] = std::max(notarize_ms[voter], quorum_ms(notarize_ms, voter));
  return quorum_ms(finalize_ms, entry);
}

}  // namespace kimberlite::bench
