// Who may impose and lift: the Security Council by its sanctions key, the Chair by its root key, a participant for
// itself. Thread-safe: no state.
#pragma once

#include <string>
#include <string_view>

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// What `imposed_by` says of the Security Council's records.
inline constexpr std::string_view kSecurityCouncil = "UNSC";

/// True if the sanctions key signs.
bool signed_by_security_council(const Context& context);
/// The participant that presides: the Chair, or its Vice-Chair once the Chair has left the roll; "" if both have. Under
/// number 1 of the rules the Chair, whatever became of it.
std::string presiding(const Context& context);
/// True if the root key of the participant that presides signs.
bool signed_by_chair(const Context& context);
/// NOT_CHAIR unless it does; the sentence says who presides.
Result<void> require_chair(const Context& context);
/// The same for a decision on `party`: on the Chair itself the Vice-Chair may sign, too.
Result<void> require_chair_on(const Context& context, std::string_view party);
/// The same, but NOT_ELIGIBLE for the Chair in its own case: there the Vice-Chair signs.
Result<void> require_impartial_chair(const Context& context, std::string_view party);
/// True if the participant's own root key signs.
bool signed_by_root_of(const Context& context, std::string_view participant);

}  // namespace kimberlite::ledger
