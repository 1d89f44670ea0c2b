#include "proto/base/reason.h"

#include <array>
#include <cstddef>

#include "proto/base/assert.h"

namespace kimberlite {
namespace {

constexpr auto kReasonNames = std::to_array<std::string_view>({
#define KIMBERLITE_REASON_NAME(name) #name,
    KIMBERLITE_REASONS(KIMBERLITE_REASON_NAME)
#undef KIMBERLITE_REASON_NAME
});

}  // namespace

std::string_view reason_name(Reason reason) {
  const auto index = static_cast<std::size_t>(reason);
  KIMBERLITE_ASSERT(index < kReasonNames.size(), "the reason code is listed in proto/base/reason.h");
  return kReasonNames[index];
}

std::optional<Reason> reason_from_name(std::string_view name) {
  for (std::size_t index = 0; index < kReasonNames.size(); ++index)
    if (kReasonNames[index] == name) return static_cast<Reason>(index);
  return std::nullopt;
}

}  // namespace kimberlite
