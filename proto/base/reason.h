// The list of all reason codes. Errors, gRPC statuses, logs, metric labels and the documentation use these names. It is
// safe to add a code at the end of a group, but renaming one breaks users. Thread-safe.
#pragma once

#include <optional>
#include <string_view>

namespace kimberlite {

/// Calls X(name) for each reason. Its advice is in reason_remedy.cc, so that rewording it rebuilds only one file.
#define KIMBERLITE_REASONS(X) \
  /* protocol */              \
  X(MALFORMED)                \
  X(UNKNOWN_FIELD)            \
  X(MISSING_FIELD)            \
  X(FIELD_OUT_OF_RANGE)       \
  X(NOT_UTF8)                 \
  X(TEXT_TOO_LONG)            \
  X(ENVELOPE_TOO_LARGE)       \
  X(TOO_MANY_EVENTS)          \
  X(MALFORMED_NUMBER)         \
  X(WRONG_NETWORK)            \
  X(ENVELOPE_EXPIRED)         \
  X(NOT_AFTER_TOO_FAR)        \
  X(ENVELOPE_REPLAYED)        \
  X(BAD_SIGNATURE)            \
  X(UNKNOWN_KEY)              \
  X(KEY_REVOKED)              \
  X(KEY_NOT_YET_VALID)        \
  X(KEY_EXPIRED)              \
  X(KEY_EXISTS)               \
  X(WRONG_PARTY)              \
  X(CLOCK_NOT_ALLOWED)        \
  X(CLOCK_GOES_BACK)          \
  /* rules of the scheme */   \
  X(NOT_A_PARTICIPANT)        \
  X(EXPORTER_EMBARGOED)       \
  X(PREFIX_MISMATCH)          \
  X(DUPLICATE_NUMBER)         \
  X(INTRA_PARTICIPANT)        \
  X(IMPORTER_NOT_PARTICIPANT) \
  X(IMPORTER_EMBARGOED)       \
  X(BAD_AMOUNT)               \
  X(HS_NOT_ROUGH)             \
  X(HS_SUM_MISMATCH)          \
  X(BAD_DATES)                \
  X(VALIDITY_TOO_LONG)        \
  X(ORIGIN_EMBARGOED)         \
  X(ORIGIN_NOT_PROVEN)        \
  X(SOURCE_UNKNOWN)           \
  X(SOURCE_NOT_CONFIRMED)     \
  X(SOURCE_NOT_HELD)          \
  X(SOURCE_OVERDRAWN)         \
  X(SOURCE_FROZEN)            \
  X(NOT_CONNECTED)            \
  X(ALREADY_CONNECTED)        \
  X(SOURCES_NOT_EQUAL)        \
  X(UNKNOWN_CERTIFICATE)      \
  X(KNOWN_CERTIFICATE)        \
  X(SIGNER_NOT_AUTHORISED)    \
  X(NOT_IMPORTING_AUTHORITY)  \
  X(WRONG_STATE)              \
  X(NOT_SHIPPED)              \
  X(NOT_THE_IMPORTER)         \
  X(ALREADY_ACKNOWLEDGED)     \
  X(ACKNOWLEDGEMENT_MISSING)  \
  X(ALREADY_CONFIRMED)        \
  X(EXCESS_OVER_TOLERANCE)    \
  X(CO_APPROVAL_MISSING)      \
  X(CERT_EXPIRED)             \
  X(NOT_EXPIRED)              \
  X(CORRECTION_NOT_ALLOWED)   \
  X(CORRECTION_TOO_LARGE)     \
  X(REPLACEMENT_DIFFERS)      \
  X(NOT_CHAIR)                \
  X(NO_ADOPTED_MOTION)        \
  X(PARTICIPANT_EXISTS)       \
  X(NO_VOTING_NODE)           \
  X(TOO_MANY_CHANGES)         \
  X(TOO_FEW_VALIDATORS)       \
  X(TOO_MANY_VALIDATORS)      \
  X(NO_SUCH_MEASURE)          \
  X(DUPLICATE_MEASURE)        \
  X(RECORD_FULL)              \
  X(TOO_COSTLY)               \
  X(KNOWN_EVIDENCE)           \
  X(NOT_YET_IN_FORCE)         \
  X(EXISTS_ALREADY)           \
  X(DUPLICATE_MOTION)         \
  X(UNKNOWN_MOTION)           \
  X(PERIOD_TOO_SHORT)         \
  X(MOTION_STILL_OPEN)        \
  X(MOTION_CLOSED)            \
  X(NO_OBJECTION)             \
  X(WRONG_RESULT)             \
  X(NOT_ELIGIBLE)             \
  X(NOT_VICE_CHAIR)           \
  X(TERM_NOT_ENDED)           \
  X(PERIOD_NOT_ENDED)         \
  X(ALREADY_REPORTED)         \
  X(ALREADY_ON_ROLL)          \
  X(CANDIDATE_EMBARGOED)      \
  X(PREFIX_TAKEN)             \
  X(UNKNOWN_TRADER)           \
  X(IMPORTER_RULE)            \
  X(ZONE_NOT_ALLOWED)         \
  X(TOO_LATE)                 \
  X(BALANCE_SPENT)            \
  X(VALUE_NOT_ENCRYPTED)      \
  X(VIEWING_KEY)              \
  X(TOTAL_DIFFERS)            \
  X(TEXT_IS_CONFIDENTIAL)     \
  X(NOT_CONFIDENTIAL)         \
  X(DOCUMENT_QUOTA_SPENT)     \
  /* documents */             \
  X(DOCUMENT_TOO_LARGE)       \
  X(WRONG_DIGEST)             \
  X(KEY_FILE_REFUSED)         \
  X(NO_SPACE)                 \
  X(DOCUMENT_MISSING)         \
  X(DOCUMENT_WITHDRAWN)       \
  X(DOCUMENT_REFUSED)         \
  /* service */               \
  X(OVERLOADED)               \
  X(UNAVAILABLE)              \
  X(NOT_FOUND)                \
  X(BAD_REQUEST)              \
  X(BAD_CONFIGURATION)        \
  X(WRONG_CLOCK)              \
  X(NODES_NOT_READY)          \
  X(RULES_TOO_NEW)            \
  X(PASS_REFUSED)             \
  X(RELEASE_TOO_OLD)          \
  /* storage */               \
  X(STORE_OTHER_NETWORK)      \
  X(STORE_NEWER_FORMAT)       \
  X(STORE_LOCKED)             \
  X(STORE_CORRUPT)            \
  X(STORE_IO)                 \
  X(JOURNAL_MISSING)          \
  X(JOURNAL_CORRUPT)          \
  X(JOURNAL_ROLLED_BACK)      \
  X(JOURNAL_OTHER_KEY)        \
  /* verification */          \
  X(PROOF_TRUNCATED)          \
  X(PROOF_INVALID)            \
  X(NOTE_MALFORMED)           \
  X(NOT_ENOUGH_SIGNATURES)    \
  X(LOG_INCONSISTENT)         \
  X(LEAF_ALTERED)             \
  X(STATE_ROOT_DIFFERS)       \
  /* disaster recovery */     \
  X(RECOVERY_LOSES_BLOCKS)    \
  X(RECOVERY_ALREADY_SIGNED)

/// Stable reason codes.
enum class Reason {
#define KIMBERLITE_REASON_ENUM(name) name,
  KIMBERLITE_REASONS(KIMBERLITE_REASON_ENUM)
#undef KIMBERLITE_REASON_ENUM
};

/// Returns the stable name of a reason, such as "DUPLICATE_NUMBER".
std::string_view reason_name(Reason reason);
/// Returns general advice on how to fix the error.
std::string_view reason_remedy(Reason reason);
/// Returns the reason with this name, or nullopt.
std::optional<Reason> reason_from_name(std::string_view name);

}  // namespace kimberlite
