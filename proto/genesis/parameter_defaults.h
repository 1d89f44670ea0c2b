// The defaults of all network parameters that a genesis document may omit. Old logs replay with these values, so they
// never change. `written_quorum` has no constant: its default is more than half of the current participants.
// Thread-safe: constants.
#pragma once

#include <cstdint>

namespace kimberlite {

// parse_genesis() fills in the following defaults where the document has 0.

inline constexpr std::int64_t kHeartbeatMsDefault = 600'000;
inline constexpr std::int64_t kViewTimeoutMsDefault = 1'000;
inline constexpr std::int32_t kValidityDaysDefault = 60;
inline constexpr std::int32_t kToleranceBasisPointsDefault = 50;
inline constexpr std::int32_t kConfirmationClockDaysDefault = 30;
inline constexpr std::int32_t kCorrectionPercentDefault = 10;

// The following parameters are optional fields that stay unset in the state. The ledger applies the default each time
// it reads one.

inline constexpr std::int32_t kObjectionDaysDefault = 10;
inline constexpr bool kSelfObjectionDefault = true;
inline constexpr std::int32_t kKeyDelayDaysDefault = 14;
inline constexpr std::int32_t kReceiptWithdrawalHoursDefault = 24;
inline constexpr std::int32_t kLateEntryDaysDefault = 30;
inline constexpr std::int32_t kRuleNoticeDaysDefault = 90;
inline constexpr std::int32_t kMeetingNoticeDaysDefault = 14;
inline constexpr std::int32_t kMotionValidDaysDefault = 90;
inline constexpr std::int32_t kDocumentMegabytesDefault = 200;
/// The daily write quota: about ten times the traffic of the largest exporter. Development and replay networks have no
/// quota by default.
inline constexpr std::int64_t kDailyKilobytesDefault = 750;

}  // namespace kimberlite
