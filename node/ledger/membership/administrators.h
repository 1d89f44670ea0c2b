// The limits on administrators, who manage office keys so that the root key can stay offline. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Fails with SIGNER_NOT_AUTHORISED in `field` if an administrator signs, and `kind` is not that of an office key.
Result<void> require_administered_kind(const Context& context, v1::KeyKind kind, const char* field);

/// Checks the approval of an office key that an administrator registered. Fails with SIGNER_NOT_AUTHORISED unless the
/// root key or another administrator signs, and with KEY_REVOKED if the first administrator's key has ended.
Result<void> check_office_key_approval(const Context& context, const v1::KeyRecord& pending);

/// Counts the revocation of `revoked` against the signing administrator's limit of two in 24 hours, so that one stolen
/// key cannot stop every office. Fails with BALANCE_SPENT.
Result<void> count_revocation(Context& context, const v1::KeyRecord& revoked);

}  // namespace kimberlite::ledger
