// Ends a measurement that cannot go on. Both functions throw std::runtime_error. Thread-safe.
#pragma once

#include <stdexcept>
#include <string>
#include <utility>

#include "proto/base/error.h"

namespace kimberlite::bench {

inline void require(bool holds, const std::string& failure) {
  if (!holds) throw std::runtime_error(failure);
}

template <typename T>
T value_or_throw(Result<T> result) {
  if (!result) throw std::runtime_error(result.error().to_string());
  return *std::move(result);
}

}  // namespace kimberlite::bench
