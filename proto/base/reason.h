// The list of all reason codes. Errors, gRPC statuses, logs, metric labels and the documentation use these names. It is
// safe to add a code at the end of a group, but renaming one breaks users. Thread-safe.
#pragma once

#include <optional>
#include <string_view>

namespace kimberlite {

/// Calls X(name, remedy) for each reason. `name` is the code that programs see, and `remedy` is advice for the user.
/// It must fit every error with that code whose message has no fix of its own.
#define KIMBERLITE_REASONS(X)                                                                                          \
  /* protocol */                                                                                                       \
  X(MALFORMED, "The data is damaged or in the wrong format. Correct it, or get a new copy from its source.")           \
  X(UNKNOWN_FIELD, "Correct or remove the field. If it comes from a newer release, upgrade this program or the node.") \
  X(MISSING_FIELD, "Provide the missing value.")                                                                       \
  X(FIELD_OUT_OF_RANGE,                                                                                                \
    "Use a value that is allowed for this field. If you received the data from elsewhere, get a new copy.")            \
  X(NOT_UTF8, "Encode the text as UTF-8.")                                                                             \
  X(TEXT_TOO_LONG, "Shorten the text.")                                                                                \
  X(ENVELOPE_TOO_LARGE,                                                                                                \
    "Send fewer events at a time, or shorten their texts and lists. One envelope can have at most 60,000 bytes.")      \
  X(TOO_MANY_EVENTS, "Send between 1 and 256 events in each envelope.")                                                \
  X(MALFORMED_NUMBER,                                                                                                  \
    "Check the number. A certificate number looks like BW-0002601, and a technical certificate number like "           \
    "IN-T000017.")                                                                                                     \
  X(WRONG_NETWORK, "Check that the node, the genesis file and any signed data all belong to the same network.")        \
  X(ENVELOPE_EXPIRED, "Sign the transaction again, and submit it before it expires.")                                  \
  X(NOT_AFTER_TOO_FAR,                                                                                                 \
    "Check this computer's clock, and sign again with an expiry at most 7 days after the ledger's time.")              \
  X(ENVELOPE_REPLAYED, "The transaction is already on the ledger, so you do not need to send it again.")               \
  X(BAD_SIGNATURE,                                                                                                     \
    "The data was changed after signing, or was signed with a different key. Have it signed again with the correct "   \
    "key.")                                                                                                            \
  X(UNKNOWN_KEY,                                                                                                       \
    "Check that you are using the correct key. A new key must first be registered with the participant's root key.")   \
  X(KEY_REVOKED, "This key can no longer be used. Use another registered key, or have a new key registered.")          \
  X(KEY_NOT_YET_VALID, "Wait until the key becomes valid, or sign with another key.")                                  \
  X(KEY_EXPIRED, "Sign with another key, or ask your participant to register a new key for you.")                      \
  X(KEY_EXISTS, "Create a new key and use it instead. A key can be registered only once, even if it was revoked.")     \
  X(WRONG_PARTY, "Check the number, id or key. If it belongs to another party, that party must sign.")                 \
  X(CLOCK_NOT_ALLOWED,                                                                                                 \
    "The clock can be advanced only on a test network with a simulated clock, and only with that network's clock "     \
    "key.")                                                                                                            \
  X(CLOCK_GOES_BACK, "Choose a time later than the ledger's current time.")                                            \
  /* rules of the scheme */                                                                                            \
  X(NOT_A_PARTICIPANT,                                                                                                 \
    "This is allowed only for a current participant. Check the participant's code and the key that you are using.")    \
  X(EXPORTER_EMBARGOED, "Wait until the measure that bars the exporter from trade is lifted.")                         \
  X(PREFIX_MISMATCH, "Use a number with a prefix that is currently assigned to the issuing participant.")              \
  X(DUPLICATE_NUMBER, "Use a number that has never been used. The numbers of voided certificates cannot be reused.")   \
  X(INTRA_PARTICIPANT, "Check the importer's code. Goods that stay within one participant need no certificate.")       \
  X(IMPORTER_NOT_PARTICIPANT, "Check the importer's code. Goods can be exported only to a current participant.")       \
  X(IMPORTER_EMBARGOED, "Wait until the measure that bars the importer from trade is lifted.")                         \
  X(BAD_AMOUNT, "Correct the weight, value or count.")                                                                 \
  X(HS_NOT_ROUGH, "Use only the HS codes for rough diamonds (710210, 710221 and 710231), each at most once.")          \
  X(HS_SUM_MISMATCH, "Correct the HS lines so that they add up to the certificate's total weight and total value.")    \
  X(BAD_DATES, "Correct the date, time or period.")                                                                    \
  X(VALIDITY_TOO_LONG, "Choose an earlier expiry date.")                                                               \
  X(ORIGIN_EMBARGOED, "Diamonds of this origin cannot be certified or shipped until the embargo is lifted.")           \
  X(ORIGIN_NOT_PROVEN,                                                                                                 \
    "For diamonds that the exporter mined, give one of its territories as the origin, and list no sources. For a "     \
    "re-export, give the origin that all sources share, or no origin if they differ.")                                 \
  X(SOURCE_UNKNOWN,                                                                                                    \
    "Check the source's number. A source must be a certificate on the ledger, or recorded opening stock (diamonds "    \
    "that a participant held when it joined).")                                                                        \
  X(SOURCE_NOT_CONFIRMED, "Confirm the receipt of that import first, or use another source.")                          \
  X(SOURCE_NOT_HELD, "Use only the exporter's own imports or opening stock as sources.")                               \
  X(SOURCE_OVERDRAWN, "Use a weight that is above zero and does not exceed the carats that remain in the source.")     \
  X(SOURCE_FROZEN, "Use another source. These goods can be re-exported only after their exporter attests them.")       \
  X(NOT_CONNECTED, "Name a participant that uses this ledger.")                                                        \
  X(ALREADY_CONNECTED, "This participant uses the ledger, so it must sign its own events.")                            \
  X(SOURCES_NOT_EQUAL, "Correct the sources so that their carats add up to the certificate's weight.")                 \
  X(UNKNOWN_CERTIFICATE,                                                                                               \
    "Check the number. If it appears on a printed certificate, report that certificate as an incident.")               \
  X(KNOWN_CERTIFICATE,                                                                                                 \
    "An incident report is only for a number that was never issued. Report a duplicate, or hold, refuse or seize the " \
    "goods instead.")                                                                                                  \
  X(SIGNER_NOT_AUTHORISED,                                                                                             \
    "Have the responsible office or party sign, with a key that is authorized for this action.")                       \
  X(NOT_IMPORTING_AUTHORITY, "Only an importing office of the destination participant can do this.")                   \
  X(WRONG_STATE, "Check that you named the correct certificate or record, and review its history.")                    \
  X(NOT_SHIPPED, "The exporting office must record the shipment first.")                                               \
  X(NOT_THE_IMPORTER, "Only the importing trader named on the certificate can acknowledge receipt.")                   \
  X(ALREADY_ACKNOWLEDGED, "You do not need to acknowledge it again.")                                                  \
  X(ACKNOWLEDGEMENT_MISSING,                                                                                           \
    "Ask the importing trader to acknowledge receipt first, or give a reason (cause) for confirming without the "      \
    "acknowledgement.")                                                                                                \
  X(ALREADY_CONFIRMED,                                                                                                 \
    "You do not need to confirm it again. If other goods arrive with the same number, report a duplicate "             \
    "certificate.")                                                                                                    \
  X(EXCESS_OVER_TOLERANCE, "Check the weight. If it is correct, hold the goods instead of confirming receipt.")        \
  X(CO_APPROVAL_MISSING, "Wait until an expert named in the measure has co-approved the export.")                      \
  X(CERT_EXPIRED, "Record the certificate as expired, and issue a new one.")                                           \
  X(NOT_EXPIRED, "Wait until the day after the expiry date.")                                                          \
  X(CORRECTION_NOT_ALLOWED, "The importing office must refuse the goods and return them instead.")                     \
  X(CORRECTION_TOO_LARGE,                                                                                              \
    "Only small clerical errors can be corrected. For a larger difference, the importing office must refuse the "      \
    "goods.")                                                                                                          \
  X(REPLACEMENT_DIFFERS, "Use the same weight, value and importer as on the lost certificate.")                        \
  X(NOT_CHAIR, "Ask the Chair to sign this with its root key.")                                                        \
  X(NO_ADOPTED_MOTION, "Give the id of an adopted motion that authorizes this action and has not been used yet.")      \
  X(PARTICIPANT_EXISTS,                                                                                                \
    "Check the code. Each participant and observer needs its own code, and cannot be admitted while it is a member.")  \
  X(NO_VOTING_NODE, "There is no node to retire. Check that you are signing for the correct participant.")             \
  X(TOO_MANY_CHANGES, "The network limits how often validators can change. Try again later.")                          \
  X(TOO_FEW_VALIDATORS, "Have another participant add a validator first.")                                             \
  X(TOO_MANY_VALIDATORS, "Have another participant retire its node first.")                                            \
  X(NO_SUCH_MEASURE, "Give the id of a measure that is in force.")                                                     \
  X(DUPLICATE_MEASURE, "Check whether this measure was already imposed. A new measure needs an unused id.")            \
  X(RECORD_FULL, "The ledger cannot store more in this record. Handle the matter outside the ledger.")                 \
  X(TOO_COSTLY, "Send fewer events at a time, or list fewer sources on the certificate.")                              \
  X(KNOWN_EVIDENCE,                                                                                                    \
    "You do not need to report it. The ledger keeps only one proof of misbehaviour for each node key.")                \
  X(NOT_YET_IN_FORCE,                                                                                                  \
    "This needs a newer rules version or release. `kimberlite status` shows the network's current rules version.")     \
  X(EXISTS_ALREADY, "You do not need to send it again. If you meant to record something new, check the id or number.") \
  X(DUPLICATE_MOTION, "Give the motion an unused id.")                                                                 \
  X(UNKNOWN_MOTION, "Check the id. `kimberlite list motions` shows all motions.")                                      \
  X(PERIOD_TOO_SHORT, "Choose a later time, so that the other participants get enough notice.")                        \
  X(MOTION_STILL_OPEN, "Wait until the objection period has ended.")                                                   \
  X(MOTION_CLOSED, "It is too late to act on this motion. Open a new motion if the matter still needs a decision.")    \
  X(NO_OBJECTION, "There is no objection to withdraw. Check the motion's id.")                                         \
  X(WRONG_RESULT, "Close the motion with the result that matches its recorded supporters and objections.")             \
  X(NOT_ELIGIBLE, "A different participant or observer must do this.")                                                 \
  X(NOT_VICE_CHAIR,                                                                                                    \
    "Hand over to the Vice-Chair. To choose a different Chair, the participants must adopt a motion with the subject " \
    "chair:CODE, where CODE is the new Chair's code.")                                                                 \
  X(TERM_NOT_ENDED,                                                                                                    \
    "Wait until the Chair's term has ended. To replace the Chair earlier, the participants must adopt a motion with "  \
    "the subject chair:CODE, where CODE is the new Chair's code.")                                                     \
  X(PERIOD_NOT_ENDED, "Wait until the period has ended.")                                                              \
  X(ALREADY_REPORTED,                                                                                                  \
    "To replace an earlier report for the same period or meeting, give a reason (cause) for the replacement.")         \
  X(ALREADY_ON_ROLL, "A current participant does not need to apply again. Check the code.")                            \
  X(CANDIDATE_EMBARGOED, "Wait until the measure on the applicant is lifted.")                                         \
  X(PREFIX_TAKEN, "Choose a prefix that is not assigned to another participant.")                                      \
  X(UNKNOWN_TRADER, "Correct the trader's pseudonym, or ask the trader's participant to register the trader.")         \
  X(IMPORTER_RULE, "Refuse the goods, or wait until the importing participant lifts its ban.")                         \
  X(ZONE_NOT_ALLOWED,                                                                                                  \
    "Give the mining zone of the goods. Production can be exported only from a zone that is open and permitted.")      \
  X(TOO_LATE, "The deadline has passed. Handle the matter outside the ledger.")                                        \
  X(BALANCE_SPENT,                                                                                                     \
    "Wait until your write quota (the bytes that you may add to the log each day) has refilled, or open a motion to "  \
    "raise the network parameter daily_kilobytes.")                                                                    \
  X(VALUE_NOT_ENCRYPTED, "This network keeps prices confidential. Use a client that encrypts the value.")              \
  X(VIEWING_KEY, "Encrypt the value again, to the current viewing keys of the exporter and the importer.")             \
  X(TOTAL_DIFFERS, "Let your own node compute the total and its proof again.")                                         \
  X(TEXT_IS_CONFIDENTIAL, "Give only the digest of the text until the report is published.")                           \
  X(NOT_CONFIDENTIAL, "This is possible only on a network that was founded with confidential values.")                 \
  X(DOCUMENT_QUOTA_SPENT,                                                                                              \
    "Add a smaller file, wait until your document quota has refilled, or open a motion to raise the network "          \
    "parameter document_megabytes.")                                                                                   \
  /* documents */                                                                                                      \
  X(DOCUMENT_TOO_LARGE, "Compress the file or split it into parts, and add each part as its own document.")            \
  X(WRONG_DIGEST, "The file differs from the one that the digest names. Get the original file, and try again.")        \
  X(KEY_FILE_REFUSED, "Choose the document instead, and never send a secret key to anyone.")                           \
  X(NO_SPACE, "Try again later, or use another node.")                                                                 \
  X(DOCUMENT_MISSING,                                                                                                  \
    "Try again later, or use another node. If no node has the file, ask its party to upload it again.")                \
  X(DOCUMENT_WITHDRAWN, "Ask the party that added the document whether another document replaces it.")                 \
  X(DOCUMENT_REFUSED, "Use another node, or contact this node's operator.")                                            \
  /* service */                                                                                                        \
  X(OVERLOADED, "The node is busy. Try again in a moment.")                                                            \
  X(UNAVAILABLE, "Try again later, or use another node.")                                                              \
  X(NOT_FOUND, "Check the name, number or path that you gave.")                                                        \
  X(BAD_REQUEST, "Correct the input and try again.")                                                                   \
  X(BAD_CONFIGURATION, "Correct the configuration and try again.")                                                     \
  X(WRONG_CLOCK, "Check this machine's clock, and synchronize it with a time server.")                                 \
  X(NODES_NOT_READY, "Ask the operators of those nodes to upgrade them and bring them online, then try again.")        \
  X(RULES_TOO_NEW, "Install a release that supports the network's rules version. No data is lost.")                    \
  X(PASS_REFUSED, "Sign a new access token for this node with a valid key, and check this computer's clock.")          \
  /* storage */                                                                                                        \
  X(STORE_OTHER_NETWORK, "Configure the node with the data folder and genesis file of the same network.")              \
  X(STORE_NEWER_FORMAT, "Run the release that wrote this data folder, or a newer one.")                                \
  X(STORE_LOCKED, "Stop the other process that is using this data folder.")                                            \
  X(STORE_CORRUPT,                                                                                                     \
    "Keep a copy of the damaged data, then rebuild it from other nodes. For a node, see "                              \
    "manual/operations/recover.md.")                                                                                   \
  X(STORE_IO, "Check the path, the file permissions, the free disk space and the disk itself.")                        \
  X(JOURNAL_MISSING,                                                                                                   \
    "This node key may have voted before, so it must not vote again. Replace the node key; see "                       \
    "manual/operations/recover.md.")                                                                                   \
  X(JOURNAL_CORRUPT,                                                                                                   \
    "The node may have lost votes that it cast, so its key must not vote again. Replace the node key; see "            \
    "manual/operations/recover.md.")                                                                                   \
  X(JOURNAL_ROLLED_BACK, "This node key must not vote again. Replace the node key; see manual/operations/recover.md.") \
  X(JOURNAL_OTHER_KEY,                                                                                                 \
    "Start the node with the key that wrote this vote journal (the file that records the node's votes).")              \
  /* verification */                                                                                                   \
  X(PROOF_TRUNCATED, "The data is incomplete or damaged. Fetch it again.")                                             \
  X(PROOF_INVALID, "Do not trust this data. Get a new copy from its signer or from another node.")                     \
  X(NOTE_MALFORMED, "The checkpoint or verifier key is damaged or in the wrong format. Fetch it again.")               \
  X(NOT_ENOUGH_SIGNATURES, "Collect signatures from more participants, or fetch a copy that has more signatures.")     \
  X(LOG_INCONSISTENT,                                                                                                  \
    "Keep the checkpoints and log copies as evidence that conflicting logs were signed, and notify the other "         \
    "participants.")                                                                                                   \
  X(LEAF_ALTERED, "Do not trust this copy of the log, because an entry was altered. Get a copy from another node.")    \
  X(STATE_ROOT_DIFFERS,                                                                                                \
    "Do not trust this copy of the ledger, because its records do not match the signed state. Compare it with "        \
    "another node's copy.")                                                                                            \
  /* disaster recovery */                                                                                              \
  X(RECOVERY_LOSES_BLOCKS,                                                                                             \
    "This recovery would discard final blocks. Make a new proposal with a recovery statement from a node that has "    \
    "those blocks.")                                                                                                   \
  X(RECOVERY_ALREADY_SIGNED,                                                                                           \
    "Agree with the other signers on one proposal before you sign. Two signed proposals for the same epoch can fork "  \
    "the log.")

/// Stable reason codes.
enum class Reason {
#define KIMBERLITE_REASON_ENUM(name, remedy) name,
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
