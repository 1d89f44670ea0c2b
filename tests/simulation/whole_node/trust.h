// Selects the check that a deliberately broken node skips. The wrappers in signatures.cc, ranges.cc and rules.cc
// consult it. Not thread-safe.
#pragma once

#include <cstdint>
#include <utility>

namespace kimberlite::whole_node {

enum class Trust : std::uint8_t {
  kNothing,
  kSignatures,  ///< Accept every signature.
  kRanges,      ///< Accept every log range.
  kEnvelopes,   ///< Accept every envelope.
};

/// Skips a check for the lifetime of this object, and then restores the previous setting.
class Trusting {
 public:
  explicit Trusting(Trust what) : before_(std::exchange(now_, what)) {}
  ~Trusting() { now_ = before_; }
  Trusting(const Trusting&) = delete;
  Trusting& operator=(const Trusting&) = delete;

  [[nodiscard]] static bool in(Trust what) { return now_ == what; }

 private:
  inline static Trust now_{Trust::kNothing};
  Trust before_;
};

}  // namespace kimberlite::whole_node
