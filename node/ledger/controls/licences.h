// Checks of signers and licences that the handlers for internal controls share. Thread-safe: no state.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

#include "kimberlite/v1/controls.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Fails with NOT_A_PARTICIPANT unless the signer's party is a member, and with SIGNER_NOT_AUTHORISED unless an
/// exporting office signs.
Result<void> require_member_exporting_office(const Context& context);
/// Loads a licence of the signer's participant. Fails with NOT_FOUND or WRONG_PARTY, and reports the error on `field`.
Result<v1::LicenceRecord> load_own_licence(const Context& context, const std::string& id, std::string_view field);
/// Loads a licence of the signer's participant for a note of `day`. Fails with NOT_FOUND, WRONG_PARTY, WRONG_STATE
/// (revoked by now, expired by that day, or not one of `kinds`) or ZONE_NOT_ALLOWED (its area is closed).
Result<v1::LicenceRecord> load_valid_licence(const Context& context, const std::string& id,
                                             std::initializer_list<std::string_view> kinds, std::int32_t day);
/// Fails with FIELD_OUT_OF_RANGE if a licence's new area is not written like a certificate's zone, as the rules
/// require.
Result<void> require_area_code(const Context& context, std::string_view area);

}  // namespace kimberlite::ledger
