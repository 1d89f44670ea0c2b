// Gives access to the network's parameters by name, and defines the range of each. The ranges apply both to the genesis
// document and to later changes. Thread-safe.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"

namespace kimberlite {

namespace v1 {
class Parameters;
}

struct ParameterRange {
  std::string_view name;  ///< the field name in genesis.proto, which includes the unit
  std::int32_t minimum{};
  std::int32_t maximum{};
};

/// Returns the ranges of all parameters that a motion can change. A boolean parameter has the range 0 to 1.
std::span<const ParameterRange> parameter_ranges();
/// Returns the first rules version that has this parameter, or 0 if the name is unknown.
std::uint32_t parameter_since(std::string_view name);

/// Sets a parameter by name. Fails with FIELD_OUT_OF_RANGE. The error's field is "parameter" if the name is unknown,
/// and "value" if the value is out of range.
Result<void> set_parameter(v1::Parameters& parameters, std::string_view name, std::int64_t value);

/// Returns the value of a parameter, or 0 if it is not set. REQUIRES: `name` is in parameter_ranges().
std::int64_t parameter(const v1::Parameters& parameters, std::string_view name);

}  // namespace kimberlite
