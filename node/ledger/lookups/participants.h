// The roll of participants. To be on it does not mean to be allowed to trade: measures/ decides that. Thread-safe: no
// state.
#pragma once

#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// True if the participant is admitted at the ledger's time and has not withdrawn.
bool on_roll(const Context& context, std::string_view code);

/// How many participants are on the roll.
int participants_on_roll(const Context& context);

/// NOT_A_PARTICIPANT unless the signer's party is on the roll now, SIGNER_NOT_AUTHORISED unless its root key signs.
Result<void> require_participant(const Context& context);

/// The same where all decide together: the participant's delegate may speak for it.
Result<void> require_speaker(const Context& context);
/// True if the participant's root key or its delegate signs.
bool speaks_for(const Context& context, std::string_view participant);

/// True if a participant's root key signs, or an observer.
bool speaks_for_its_party(const Context& context);

/// Since when the participant's acts stand on this ledger: its admission, or the ledger's own beginning. What was
/// before is history. From number 3 of the rules on.
TimeMs first_day(const Context& context, std::string_view participant);

/// Who acts for the participant now: itself, or the one into which it merged.
std::string standing_for(const Context& context, std::string_view code);
/// True if `party` is the participant, or acts for it since a merger.
bool stands_for(const Context& context, std::string_view party, std::string_view participant);

/// The receipt policy of an importing participant at this time of the rules' clock. Policies are dated: the latest one
/// that has begun counts, and of equal beginnings the last listed. Without one it is importer_then_authority: the
/// importer acknowledges first, then the authority confirms.
v1::ReceiptPolicy receipt_policy(const Transaction& transaction, std::string_view importer, TimeMs now);

/// Whether the applicant has a key to answer with.
bool applied_with_key(const Context& context, const std::string& code);

}  // namespace kimberlite::ledger
