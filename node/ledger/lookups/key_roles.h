// Checks the kind and roles of a key. A participant's root key delegates to the keys of its offices (`body` in the
// schema), which sign events in the roles that they were given. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::v1 {
class KeyRecord;
}

namespace kimberlite::ledger {

/// Returns true for a participant's root key.
bool is_root_key(const v1::KeyRecord& key);
/// Returns true for an office that may sign export events, such as issuing, voiding and shipping.
bool is_exporting_office(const v1::KeyRecord& key);
/// Returns true for an office that may sign import events, such as confirming, holding and seizing.
bool is_importing_office(const v1::KeyRecord& key);

/// Returns true for the keys that a root key registers and revokes: those of offices, traders, delegates and
/// administrators.
bool is_registered_by_event(const v1::KeyRecord& key);
/// Returns true for a key that manages office keys.
bool is_administrator(const v1::KeyRecord& key);
/// Returns true for the keys that a replacement of the root key revokes: those of delegates and administrators, and
/// office keys that await a second administrator.
bool ends_with_root_key(const v1::KeyRecord& key);

/// Fails with SIGNER_NOT_AUTHORISED unless the key belongs to an exporting office.
Result<void> require_exporting_office(const v1::KeyRecord& key);
/// Fails with SIGNER_NOT_AUTHORISED unless the key belongs to an importing office.
Result<void> require_importing_office(const v1::KeyRecord& key);
/// Fails with SIGNER_NOT_AUTHORISED unless the key is a participant's root key.
Result<void> require_root(const v1::KeyRecord& key);
/// Fails with SIGNER_NOT_AUTHORISED unless the key belongs to `office`, the office that the event names.
Result<void> require_named_office(const v1::KeyRecord& key, std::string_view office);

/// Returns a SIGNER_NOT_AUTHORISED error that names `who` as the required signer and `key` as the actual one.
Result<void> refuse_signer(const v1::KeyRecord& key, std::string_view who);

/// Describes a key for error messages, such as "the office key of EC (EC-BE-ANTWERP)".
std::string describe_signer(const v1::KeyRecord& key);

/// Returns true for the kinds of key that a participant can still use for a few events after it has returned to paper.
bool outlasts_return_to_paper(const v1::KeyRecord& key);

}  // namespace kimberlite::ledger
