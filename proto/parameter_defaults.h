// The values that the rules use for optional parameters that a genesis document does not set. Old logs replay with
// them, so they never change. Thread-safe: constants.
#pragma once

#include <cstdint>

namespace kimberlite {

inline constexpr std::int32_t kObjectionDaysDefault = 10;
inline constexpr std::int32_t kKeyDelayDaysDefault = 14;
inline constexpr std::int32_t kReceiptWithdrawalHoursDefault = 24;
inline constexpr std::int32_t kLateEntryDaysDefault = 30;
inline constexpr std::int32_t kRuleNoticeDaysDefault = 90;

}  // namespace kimberlite
