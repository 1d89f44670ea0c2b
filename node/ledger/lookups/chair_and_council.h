// Checks whether the Chair, the Security Council or a given participant's root key signed the current event.
// Thread-safe: no state.
#pragma once

#include <string>
#include <string_view>

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The Security Council's party code, which also appears in `imposed_by` of its measures.
inline constexpr std::string_view kSecurityCouncil = "UNSC";

/// Returns true if the Security Council's sanctions key signs.
bool signed_by_security_council(const Context& context);
/// Returns the participant that acts as Chair: the Chair, or the Vice-Chair if the Chair is no longer a member. Returns
/// "" if both have left.
std::string acting_chair(const Context& context);
/// Returns true if the root key of the acting Chair signs.
bool signed_by_chair(const Context& context);
/// Fails with NOT_CHAIR unless the root key of the acting Chair signs, or an adopted motion contains the event.
Result<void> require_chair(const Context& context);
/// Like require_chair(), for a decision about `party`. If `party` is the Chair, the Vice-Chair may sign as well.
Result<void> require_chair_on(const Context& context, std::string_view party);
/// Like require_chair_on(), but fails with NOT_ELIGIBLE if `party` itself signs. The Vice-Chair must therefore sign
/// decisions about the Chair.
Result<void> require_impartial_chair(const Context& context, std::string_view party);
/// Returns true if the root key of `participant` signs, or a delegate that the event accepts in its place.
bool signed_by_root_of(const Context& context, std::string_view participant);

}  // namespace kimberlite::ledger
