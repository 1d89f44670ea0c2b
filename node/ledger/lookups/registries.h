// Looks up which participant holds a certificate number prefix or a territory. Each assignment in the two registries is
// valid for a period of time. Assignments are never derived from ISO 3166-1: in 2007 the prefix EC belonged to the
// European Community, not to Ecuador. Thread-safe: no state.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns the participant that now holds the prefix of a certificate number, or "" if there is none.
std::string prefix_holder(const Context& context, std::string_view number);

/// Checks that the signer's participant may use this certificate number now. Fails with PREFIX_MISMATCH or
/// MALFORMED_NUMBER (the wrong number of digits for the prefix).
Result<void> require_own_number(const Context& context, std::string_view number);
/// Like require_own_number(), for the paper of `exporter`. Under RulesFeature::kDigitsAsPrinted, it accepts every
/// number in its ledger_spelling().
Result<void> require_printed_number(const Context& context, const std::string& exporter, std::string_view number);

/// Returns a number such as AO-123 with as many leading zeros as its prefix now requires. Each number thus has one
/// state key, so that one proof can show its absence.
std::string ledger_spelling(const Context& context, std::string_view number);
/// Returns the same number with other leading zeros, if its prefix requires or once required that form. Returns nullopt
/// without RulesFeature::kDigitsAsPrinted.
std::optional<std::string> other_spelling(const Context& context, std::string_view number);
/// Returns `number`, and then its other_spelling() if it has one.
std::vector<std::string> spellings_of(const Context& context, const std::string& number);

/// Returns the participant that now holds the territory. If the registry has no entry, returns the territory's own
/// code.
std::string territory_holder(const Context& context, std::string_view territory);

/// Returns the current or future holder of the prefix. The result has no participant if there is none.
v1::DatedHolder last_prefix_holder(const Context& context, std::string_view prefix);

}  // namespace kimberlite::ledger
