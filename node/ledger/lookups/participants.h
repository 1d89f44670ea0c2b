// Looks up the membership of participants, and checks which keys may act for them. A member may still be barred from
// trade; see active_measures.h. Thread-safe: no state.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns true if `time` lies in the participant's current period of membership or in an earlier one.
bool is_member_at(const Transaction& transaction, std::string_view code, TimeMs time);
/// Returns true if the participant is a member at the ledger's time. A pending withdrawal does not change that.
bool is_member(const Context& context, std::string_view code);

/// Returns true if `code` is listed as a participant of the scheme that does not use the ledger.
bool is_unconnected(const Context& context, std::string_view code);
/// Returns true if the participant is a member and uses the ledger, so that it can sign, vote and hold an office.
bool is_connected_member(const Context& context, std::string_view code);
/// Fails with NOT_CONNECTED in `field` if is_unconnected(). Call it before you give a participant a role or a duty.
Result<void> require_connected(const Context& context, std::string_view code, std::string_view field);

/// Returns the records of all present and former participants, ordered by code.
std::vector<v1::ParticipantRecord> all_participants(const Context& context);
/// Returns the number of connected participants that are members now. Quorums count only those.
int member_count(const Context& context);

/// Fails with NOT_A_PARTICIPANT unless the signer's party is a member.
Result<void> require_member(const Context& context);
/// Like require_member(), but also fails with SIGNER_NOT_AUTHORISED unless the root key signs, or a delegate that the
/// event accepts in its place.
Result<void> require_participant(const Context& context);

/// Like require_participant(), but also accepts a delegate key. Motions and meetings use this check.
Result<void> require_representative(const Context& context);
/// Returns true if the root key or a delegate of `participant` signs.
bool signed_by_representative_of(const Context& context, std::string_view participant);

/// Returns true if a participant's root key or an observer's key signs.
bool signed_by_root_or_observer(const Context& context);

/// Returns when the participant joined the ledger: the latest of its admission, its connection and the start of the
/// network.
TimeMs joined_ledger_at(const Context& context, std::string_view participant);

/// Returns the participant that now acts for `code`: itself, or the participant that it merged into.
std::string acting_participant(const Context& context, std::string_view code);
/// Returns true if `party` is `participant`, or acts for it after a merger.
bool acts_for(const Context& context, std::string_view party, std::string_view participant);

/// Returns the importing participant's receipt policy, which determines who confirms its imports. The policy that
/// started most recently before or at `now` applies; a tie goes to the last one listed. The default is
/// importer_then_authority, under which the trader acknowledges first and the office then confirms.
v1::ReceiptPolicy receipt_policy(const Transaction& transaction, std::string_view importer, TimeMs now);

/// Returns true if the application of `code` includes a root key that is registered.
bool applied_with_key(const Context& context, const std::string& code);

}  // namespace kimberlite::ledger
