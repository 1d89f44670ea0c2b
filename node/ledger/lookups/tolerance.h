// By how much two weights of the same goods may differ. Weights are non-negative hundredths of a carat. Thread-safe: a
// value type.
#pragma once

#include <cstdint>

#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/decimal.h"
#include "proto/rules_features.h"

namespace kimberlite::ledger {

class WeightTolerance {
 public:
  WeightTolerance(std::int32_t basis_points, bool has_minimum)
      : basis_points_(basis_points), centicarats_min_(has_minimum ? 1 : 0) {}
  WeightTolerance(const v1::Parameters& parameters, std::uint32_t rules_version)
      : WeightTolerance(parameters.tolerance_basis_points(),
                        has_feature(rules_version, RulesFeature::kMinimumTolerance)) {}

  [[nodiscard]] bool is_above(std::int64_t weight, std::int64_t reference) const {
    return exceeds_tolerance(weight, reference, basis_points_) && weight - centicarats_min_ > reference;
  }
  [[nodiscard]] bool is_below(std::int64_t weight, std::int64_t reference) const {
    return below_tolerance(weight, reference, basis_points_) && weight + centicarats_min_ < reference;
  }
  [[nodiscard]] bool differs(std::int64_t weight, std::int64_t reference) const {
    return is_above(weight, reference) || is_below(weight, reference);
  }

 private:
  std::int32_t basis_points_;
  std::int64_t centicarats_min_;  ///< Two scales can round the weight of a small stone differently.
};

}  // namespace kimberlite::ledger
