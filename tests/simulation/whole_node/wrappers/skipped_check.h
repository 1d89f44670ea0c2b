// Selects the check that a deliberately broken node skips. The wrappers in signatures.cc, ranges.cc and rules.cc
// consult it. Not thread-safe.
#pragma once

#include <cstdint>
#include <utility>

namespace kimberlite::whole_node {

enum class SkippedCheck : std::uint8_t {
  kNothing,
  kSignatures,  ///< Accept every signature.
  kRanges,      ///< Accept every log range.
  kEnvelopes,   ///< Accept every envelope.
};

/// Skips a check for the lifetime of this object, and then restores the previous setting.
class ScopedSkip {
 public:
  explicit ScopedSkip(SkippedCheck what) : before_(std::exchange(now_, what)) {}
  ~ScopedSkip() { now_ = before_; }
  ScopedSkip(const ScopedSkip&) = delete;
  ScopedSkip& operator=(const ScopedSkip&) = delete;

  [[nodiscard]] static bool is_active(SkippedCheck what) { return now_ == what; }

 private:
  inline static SkippedCheck now_{SkippedCheck::kNothing};
  SkippedCheck before_;
};

}  // namespace kimberlite::whole_node
