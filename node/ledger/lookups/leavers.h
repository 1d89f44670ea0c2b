// Looks up participants that used the ledger and have returned to paper, which the rules call leavers. A leaver stays a
// member of the scheme. Before kReturnToPaper there are none, and these functions read no record. Thread-safe: no
// state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/messages/event.h"

namespace kimberlite::ledger {

/// Returns true if the participant has returned to paper, and has not connected again.
bool is_leaver(const v1::ParticipantRecord& participant);
bool is_leaver(const Context& context, std::string_view code);
/// Returns true if the participant is a leaver, or has been one.
bool has_returned_to_paper_before(const Context& context, std::string_view code);
/// Returns the NOT_CONNECTED error for a key or an event that a leaver cannot use.
Error suspension_error(const v1::ParticipantRecord& leaver);

/// Returns true if a leaver's root key signs the event that admits it.
bool is_own_readmission(const Context& context, const EventContent& event);

/// Returns the participant that the event would take off the ledger, or nullopt if it lists only participants that are
/// on paper already.
std::optional<std::string> leaver_named_in(const Context& context, const v1::ParticipantAddUnconnected& event);
std::optional<std::string> leaver_named_in(const Context& context, const v1::Event& event);

/// Returns true if the participant was not listed as not connected at `time`.
bool is_connected_at(const v1::ParticipantRecord& participant, TimeMs time);
/// Returns true if the participant has returned to paper at or after `time`.
bool precedes_return_to_paper(const Context& context, std::string_view code, TimeMs time);
/// Returns true if the participant used the ledger throughout `day` (in days since 1970), and returned to paper later.
bool was_connected_before_leaving(const Context& context, std::string_view code, std::int32_t day);

/// Returns true if `holder` had the lot or the receipt when it returned to paper. Nobody saw what became of those
/// goods, so nothing can be taken from them, even after it has connected again.
bool is_closed_stock(const v1::ParticipantRecord& holder, const v1::LotRecord& lot);
bool is_closed_stock(const v1::ParticipantRecord& holder, const v1::CertificateRecord& import);
bool is_closed_stock(const Context& context, const v1::LotRecord& lot);
bool is_closed_stock(const Context& context, const v1::CertificateRecord& import);
/// Fails with SOURCE_FROZEN if is_closed_stock(). Call it before an event enters a receipt afresh.
Result<void> require_open_receipt(const Context& context, const v1::CertificateRecord& import);

}  // namespace kimberlite::ledger
