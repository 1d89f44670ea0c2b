// Event handlers for the public contact details of participants and offices.
//
// A root key manages all contacts of its participant, so that it can remove those of a closed office or a stolen key.
// An office's key manages only that office's contact. A participant that is not connected has no key, so the Chair
// manages its general contact until it connects. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/contacts.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The most offices of one participant that can have a contact. The participant's general contact does not count.
inline constexpr int kOfficeContactsMax = 50;

/// Handles `contact.publish`. Fails with SIGNER_NOT_AUTHORISED, NOT_CHAIR, NOT_CONNECTED (an office of a participant
/// that is not connected), NOT_A_PARTICIPANT, MISSING_FIELD (no phone, e-mail or website), FIELD_OUT_OF_RANGE or
/// RECORD_FULL.
Result<void> apply(Context& context, const v1::ContactPublish& event);
/// Handles `contact.withdraw`, which a former participant or its successor may send too. Fails with
/// SIGNER_NOT_AUTHORISED, NOT_CHAIR, NOT_CONNECTED or NOT_FOUND.
Result<void> apply(Context& context, const v1::ContactWithdraw& event);

}  // namespace kimberlite::ledger
