// Looks up which participant holds a certificate number prefix or a territory. Both registries are dated, and are never
// derived from ISO 3166-1: in 2007 the prefix EC belonged to the European Community, not to Ecuador. Thread-safe: no
// state.
#pragma once

#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The participant that holds the prefix of a certificate number now; "" if none does.
std::string prefix_holder(const Context& context, std::string_view number);

/// That the signer's participant may give a certificate this number now. PREFIX_MISMATCH, MALFORMED_NUMBER (it has more
/// or fewer digits than the register gives the prefix).
Result<void> require_own_number(const Context& context, std::string_view number);

/// The participant whose territory it is now. Where the register says nothing, the code itself.
std::string territory_holder(const Context& context, std::string_view territory);

/// To whom the register gives the prefix last, perhaps from a later day on; without a participant if to none.
v1::DatedHolder last_prefix_holder(const Context& context, std::string_view prefix);

}  // namespace kimberlite::ledger
