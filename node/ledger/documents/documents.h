// Event handlers for documents. The rules record a file's digest, size and audience, and never read the file.
// Thread-safe: no state.
#pragma once

#include "kimberlite/v1/documents.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Handles `document.add`. Fails with:
/// - NOT_A_PARTICIPANT unless the signer's party is a participant or an observer, or if a reader is neither an observer
///   nor an applicant;
/// - DOCUMENT_TOO_LARGE or DOCUMENT_QUOTA_SPENT;
/// - EXISTS_ALREADY if the party has added the digest with another size or type;
/// - NOT_FOUND, WRONG_STATE, WRONG_DIGEST or SIGNER_NOT_AUTHORISED if the file cannot be the report of `review`.
Result<void> apply(Context& context, const v1::DocumentAdd& event);
/// Handles `document.withdraw`, which a former participant may send too. Fails with NOT_FOUND or WRONG_STATE.
Result<void> apply(Context& context, const v1::DocumentWithdraw& event);

}  // namespace kimberlite::ledger
