// The general advice for each reason code. It must fit every error with that code whose message has no fix of its own.
#include <string_view>

#include "proto/base/assert.h"
#include "proto/base/reason.h"

namespace kimberlite {

// The switch has no default, so the compiler rejects a reason without advice.
// NOLINTNEXTLINE(readability-function-size): it is a table.
std::string_view reason_remedy(Reason reason) {
  switch (reason) {
    case Reason::MALFORMED:
      return "The data is damaged or in the wrong format. Correct it, or get a new copy from its source.";
    case Reason::UNKNOWN_FIELD:
      return "Correct or remove the field. If it comes from a newer release, upgrade this program or the node.";
    case Reason::MISSING_FIELD:
      return "Provide the missing value.";
    case Reason::FIELD_OUT_OF_RANGE:
      return "Use a value that is allowed for this field. If you received the data from elsewhere, get a new copy.";
    case Reason::NOT_UTF8:
      return "Encode the text as UTF-8.";
    case Reason::TEXT_TOO_LONG:
      return "Shorten the text.";
    case Reason::ENVELOPE_TOO_LARGE:
      return "Send fewer events at a time, or shorten their texts and lists. One envelope can have at most 60,000 "
             "bytes.";
    case Reason::TOO_MANY_EVENTS:
      return "Send between 1 and 256 events in each envelope.";
    case Reason::MALFORMED_NUMBER:
      return "Check the number. A certificate number looks like BW-0002601. "
             "If a printed number has only digits, put the exporter's code before it. If it has another "
             "form, do not change it or release the goods, and contact the exporting authority and the Chair.";
    case Reason::WRONG_NETWORK:
      return "Check that the node, the genesis file and any signed data all belong to the same network.";
    case Reason::ENVELOPE_EXPIRED:
      return "Sign the transaction again, and submit it before it expires.";
    case Reason::NOT_AFTER_TOO_FAR:
      return "Check this computer's clock, and sign again with an expiry at most 7 days after the ledger's time.";
    case Reason::ENVELOPE_REPLAYED:
      return "The transaction is already on the ledger, so you do not need to send it again.";
    case Reason::BAD_SIGNATURE:
      return "The data was changed after signing, or was signed with a different key. Have it signed again with the "
             "correct key.";
    case Reason::UNKNOWN_KEY:
      return "Check that you are using the correct key. A new key must first be registered with the participant's root "
             "key.";
    case Reason::KEY_REVOKED:
      return "This key can no longer be used. Use another registered key, or have a new key registered.";
    case Reason::KEY_NOT_YET_VALID:
      return "Wait until the key becomes valid, or sign with another key.";
    case Reason::KEY_EXPIRED:
      return "Sign with another key, or ask your participant to register a new key for you.";
    case Reason::KEY_EXISTS:
      return "Create a new key and use it instead. A key can be registered only once, even if it was revoked.";
    case Reason::WRONG_PARTY:
      return "Check the number, id or key. If it belongs to another party, that party must sign.";
    case Reason::CLOCK_NOT_ALLOWED:
      return "The clock can be advanced only on a test network with a simulated clock, and only with that network's "
             "clock key.";
    case Reason::CLOCK_GOES_BACK:
      return "Choose a time later than the ledger's current time.";
    case Reason::NOT_A_PARTICIPANT:
      return "This is allowed only for a current participant. Check the participant's code and the key that you are "
             "using.";
    case Reason::EXPORTER_EMBARGOED:
      return "Wait until the measure that bars the exporter from trade is lifted.";
    case Reason::PREFIX_MISMATCH:
      return "Use a number with a prefix that is currently assigned to the issuing participant.";
    case Reason::DUPLICATE_NUMBER:
      return "Use a number that has never been used. The numbers of voided certificates cannot be reused.";
    case Reason::INTRA_PARTICIPANT:
      return "Check the importer's code. Goods that stay within one participant need no certificate.";
    case Reason::IMPORTER_NOT_PARTICIPANT:
      return "Check the importer's code. Goods can be exported only to a current participant.";
    case Reason::IMPORTER_EMBARGOED:
      return "Wait until the measure that bars the importer from trade is lifted.";
    case Reason::BAD_AMOUNT:
      return "Check the weight, value or count for typing errors.";
    case Reason::HS_NOT_ROUGH:
      return "Use only the HS codes for rough diamonds (710210, 710221 and 710231), each at most once.";
    case Reason::HS_SUM_MISMATCH:
      return "Check the HS lines and the totals for typing errors. If a printed certificate does not add up, record "
             "its lines as printed with their sum as the total, and hold the goods.";
    case Reason::BAD_DATES:
      return "Check the date, time or period for typing errors.";
    case Reason::VALIDITY_TOO_LONG:
      return "If you issue the certificate, choose an earlier expiry date. If you record a printed one, keep its "
             "dates, and ask the Chair about raising the network's limit.";
    case Reason::ORIGIN_EMBARGOED:
      return "Diamonds of this origin cannot be certified or shipped until the embargo is lifted.";
    case Reason::ORIGIN_NOT_PROVEN:
      return "For diamonds that the exporter mined, give one of its territories as the origin, and list no sources. "
             "For a re-export, give every origin of its sources.";
    case Reason::SOURCE_UNKNOWN:
      return "Check the source's number. A source must be a certificate on the ledger, or a lot of declared stock.";
    case Reason::SOURCE_NOT_CONFIRMED:
      return "Confirm the receipt of that import first, or use another source.";
    case Reason::SOURCE_NOT_HELD:
      return "Use only your participant's own imports or declared stock as sources.";
    case Reason::SOURCE_OVERDRAWN:
      return "Use a weight that is above zero and does not exceed the carats that remain in the source.";
    case Reason::SOURCE_FROZEN:
      return "Use another source. These goods can be re-exported only after their exporter attests them.";
    case Reason::NOT_CONNECTED:
      return "Name a participant that uses this ledger.";
    case Reason::ALREADY_CONNECTED:
      return "This participant uses the ledger, so it must sign its own events.";
    case Reason::SOURCES_NOT_EQUAL:
      return "Correct the sources so that their carats add up to the total weight.";
    case Reason::UNKNOWN_CERTIFICATE:
      return "Check the number. If a printed certificate was issued before its exporter connected, record it first "
             "(event cert.record). Otherwise ask the exporting authority, and report the certificate as an incident if "
             "it did not issue it.";
    case Reason::KNOWN_CERTIFICATE:
      return "An incident report is only for a number that was never issued. Report a duplicate, or hold, refuse or "
             "seize the goods instead.";
    case Reason::SIGNER_NOT_AUTHORISED:
      return "Have the responsible office or party sign, with a key that is authorized for this action.";
    case Reason::NOT_IMPORTING_AUTHORITY:
      return "Only an importing office of the destination participant can do this.";
    case Reason::WRONG_STATE:
      return "Check that you named the correct certificate or record, and review its history.";
    case Reason::NOT_SHIPPED:
      return "The exporting office must record the shipment first.";
    case Reason::NOT_THE_IMPORTER:
      return "Only the importing trader named on the certificate can acknowledge receipt.";
    case Reason::ALREADY_ACKNOWLEDGED:
      return "You do not need to acknowledge it again.";
    case Reason::ACKNOWLEDGEMENT_MISSING:
      return "Ask the importing trader to acknowledge receipt first, or give a reason (cause) for confirming without "
             "the acknowledgement.";
    case Reason::ALREADY_CONFIRMED:
      return "You do not need to confirm it again. If other goods arrive with the same number, report a duplicate "
             "certificate.";
    case Reason::EXCESS_OVER_TOLERANCE:
      return "Check the weight. If it is correct, hold the goods instead of confirming receipt.";
    case Reason::CO_APPROVAL_MISSING:
      return "Wait until an expert named in the measure has co-approved the export.";
    case Reason::CERT_EXPIRED:
      return "If the goods left in time, give the date and the reason for the delay (ship_date and late_cause). "
             "Otherwise record the expiry, and issue a new "
             "certificate.";
    case Reason::NOT_EXPIRED:
      return "Wait until the day after the expiry date.";
    case Reason::CORRECTION_NOT_ALLOWED:
      return "Check which corrections the record allows now (`kimberlite correct NUMBER`).";
    case Reason::CORRECTION_TOO_LARGE:
      return "This event corrects only small clerical errors. From rules version 5, change the certificate's details "
             "instead. Before that, the importing office must refuse the goods.";
    case Reason::REPLACEMENT_DIFFERS:
      return "Use the same weight, value and importer as on the lost certificate.";
    case Reason::NOT_CHAIR:
      return "Ask the Chair to sign this with its root key.";
    case Reason::NO_ADOPTED_MOTION:
      return "Give the id of an adopted motion that authorizes this action and has not been used yet.";
    case Reason::PARTICIPANT_EXISTS:
      return "Check the code. Each participant and observer needs its own code, and cannot be admitted while it is a "
             "member.";
    case Reason::NO_VOTING_NODE:
      return "There is no node to retire. Check that you are signing for the correct participant.";
    case Reason::TOO_MANY_CHANGES:
      return "The network limits how often validators can change. Try again later.";
    case Reason::TOO_FEW_VALIDATORS:
      return "Have another participant add a validator first.";
    case Reason::TOO_MANY_VALIDATORS:
      return "Have another participant retire its node first.";
    case Reason::NO_SUCH_MEASURE:
      return "Give the id of a measure that is in force.";
    case Reason::DUPLICATE_MEASURE:
      return "Check whether this measure was already imposed. A new measure needs an unused id.";
    case Reason::RECORD_FULL:
      return "The ledger cannot store more in this record. Handle the matter outside the ledger.";
    case Reason::TOO_COSTLY:
      return "Send fewer events at a time, or list fewer sources on the certificate.";
    case Reason::KNOWN_EVIDENCE:
      return "You do not need to report it. The ledger keeps only one proof of misbehaviour for each node key.";
    case Reason::NOT_YET_IN_FORCE:
      return "This needs a newer rules version or release. `kimberlite status` shows the network's current rules "
             "version.";
    case Reason::EXISTS_ALREADY:
      return "You do not need to send it again. If you meant to record something new, check the id or number.";
    case Reason::DUPLICATE_MOTION:
      return "Give the motion an unused id.";
    case Reason::UNKNOWN_MOTION:
      return "Check the id. `kimberlite list motions` shows all motions.";
    case Reason::PERIOD_TOO_SHORT:
      return "Choose a later time, so that the other participants get enough notice.";
    case Reason::MOTION_STILL_OPEN:
      return "Wait until the objection period has ended.";
    case Reason::MOTION_CLOSED:
      return "It is too late to act on this motion. Open a new motion if the matter still needs a decision.";
    case Reason::NO_OBJECTION:
      return "There is no objection to withdraw. Check the motion's id.";
    case Reason::WRONG_RESULT:
      return "Close the motion with the result that matches its recorded supporters and objections.";
    case Reason::NOT_ELIGIBLE:
      return "A different participant or observer must do this.";
    case Reason::NOT_VICE_CHAIR:
      return "Hand over to the Vice-Chair. To choose a different Chair, the participants must adopt a motion with the "
             "subject chair:CODE, where CODE is the new Chair's code.";
    case Reason::TERM_NOT_ENDED:
      return "Wait until the Chair's term has ended. To replace the Chair earlier, the participants must adopt a "
             "motion with the subject chair:CODE, where CODE is the new Chair's code.";
    case Reason::PERIOD_NOT_ENDED:
      return "Wait until the period has ended, including any time for late entries or comments.";
    case Reason::ALREADY_REPORTED:
      return "To replace an earlier report for the same period or meeting, give a reason (cause) for the replacement.";
    case Reason::ALREADY_ON_ROLL:
      return "A current participant does not need to apply again. Check the code.";
    case Reason::CANDIDATE_EMBARGOED:
      return "Wait until the measure on the applicant is lifted.";
    case Reason::PREFIX_TAKEN:
      return "Choose a prefix that is not assigned to another participant.";
    case Reason::UNKNOWN_TRADER:
      return "Correct the trader's pseudonym, or ask the trader's participant to register the trader.";
    case Reason::IMPORTER_RULE:
      return "Hold or refuse the goods. Only the importing participant's root key can change or lift its ban.";
    case Reason::ZONE_NOT_ALLOWED:
      return "Give the mining zone of the goods. Production can be exported only from a zone that is open and "
             "permitted.";
    case Reason::TOO_LATE:
      return "The deadline has passed. Handle the matter outside the ledger.";
    case Reason::BALANCE_SPENT:
      return "Wait until your write quota (the bytes that you may add to the log each day) has refilled, or open a "
             "motion to raise the network parameter daily_kilobytes.";
    case Reason::VALUE_NOT_ENCRYPTED:
      return "This network keeps prices confidential. Use a client that encrypts the value.";
    case Reason::VIEWING_KEY:
      return "Encrypt the value again, to the current viewing keys of the exporter and the importer.";
    case Reason::TOTAL_DIFFERS:
      return "Let your own node compute the total and its proof again.";
    case Reason::TEXT_IS_CONFIDENTIAL:
      return "Give only the digest of the text until the report is published.";
    case Reason::NOT_CONFIDENTIAL:
      return "This is possible only on a network that was founded with confidential values.";
    case Reason::DOCUMENT_QUOTA_SPENT:
      return "To file a report now, cite only its digest (omit --audience), and add the file later. You can also add a "
             "smaller file, or open a motion to raise the network parameter document_megabytes.";
    case Reason::DOCUMENT_TOO_LARGE:
      return "Compress the file or split it into parts, and add each part as its own document.";
    case Reason::WRONG_DIGEST:
      return "The file differs from the one that the digest names. Get the original file, and try again.";
    case Reason::KEY_FILE_REFUSED:
      return "Choose the document instead, and never send a secret key to anyone.";
    case Reason::NO_SPACE:
      return "Try again later, or use another node.";
    case Reason::DOCUMENT_MISSING:
      return "Try again later, or use another node. If no node has the file, ask its party to upload it again.";
    case Reason::DOCUMENT_WITHDRAWN:
      return "Ask the party that added the document whether another document replaces it.";
    case Reason::DOCUMENT_REFUSED:
      return "Use another node, or contact this node's operator.";
    case Reason::OVERLOADED:
      return "The node is busy. Try again in a moment.";
    case Reason::UNAVAILABLE:
      return "Try again later, or use another node.";
    case Reason::NOT_FOUND:
      return "Check the name, number or path that you gave.";
    case Reason::BAD_REQUEST:
      return "Correct the input and try again.";
    case Reason::BAD_CONFIGURATION:
      return "Correct the configuration and try again.";
    case Reason::WRONG_CLOCK:
      return "Check this machine's clock, and synchronize it with a time server.";
    case Reason::NODES_NOT_READY:
      return "Ask the operators of those nodes to upgrade them and bring them online, then try again.";
    case Reason::RULES_TOO_NEW:
      return "Install a release that supports the network's rules version. No data is lost.";
    case Reason::PASS_REFUSED:
      return "Sign a new access token for this node with a valid key, and check this computer's clock.";
    case Reason::RELEASE_TOO_OLD:
      return "Ask the node's operator to upgrade it. Until then, use another node, or a client of that node's release.";
    case Reason::STORE_OTHER_NETWORK:
      return "Configure the node with the data folder and genesis file of the same network.";
    case Reason::STORE_NEWER_FORMAT:
      return "Run the release that wrote this data folder, or a newer one.";
    case Reason::STORE_LOCKED:
      return "Stop the other process that is using this data folder.";
    case Reason::STORE_CORRUPT:
      return "Keep a copy of the damaged data, then rebuild it from other nodes. For a node, see "
             "manual/operations/recover.md.";
    case Reason::STORE_IO:
      return "Check the path, the file permissions, the free disk space and the disk itself.";
    case Reason::JOURNAL_MISSING:
      return "This node key may have voted before, so it must not vote again. Replace the node key; see "
             "manual/operations/recover.md.";
    case Reason::JOURNAL_CORRUPT:
      return "The node may have lost votes that it cast, so its key must not vote again. Replace the node key; see "
             "manual/operations/recover.md.";
    case Reason::JOURNAL_ROLLED_BACK:
      return "This node key must not vote again. Replace the node key; see manual/operations/recover.md.";
    case Reason::JOURNAL_OTHER_KEY:
      return "Start the node with the key that wrote this vote journal (the file that records the node's votes).";
    case Reason::PROOF_TRUNCATED:
      return "The data is incomplete or damaged. Fetch it again.";
    case Reason::PROOF_INVALID:
      return "Do not trust this data. Get a new copy from its signer or from another node.";
    case Reason::NOTE_MALFORMED:
      return "The checkpoint or verifier key is damaged or in the wrong format. Fetch it again.";
    case Reason::NOT_ENOUGH_SIGNATURES:
      return "Collect signatures from more participants, or fetch a copy that has more signatures.";
    case Reason::LOG_INCONSISTENT:
      return "Keep the checkpoints and log copies as evidence that conflicting logs were signed, and notify the other "
             "participants.";
    case Reason::LEAF_ALTERED:
      return "Do not trust this copy of the log, because an entry was altered. Get a copy from another node.";
    case Reason::STATE_ROOT_DIFFERS:
      return "Do not trust this copy of the ledger, because its records do not match the signed state. Compare it with "
             "another node's copy.";
    case Reason::RECOVERY_LOSES_BLOCKS:
      return "This recovery would discard final blocks. Make a new proposal with a recovery statement from a node that "
             "has those blocks.";
    case Reason::RECOVERY_ALREADY_SIGNED:
      return "Agree with the other signers on one proposal before you sign. Two signed proposals for the same epoch "
             "can fork the log.";
  }
  KIMBERLITE_ASSERT(false, "the reason code is listed in proto/base/reason.h");
  return {};
}

}  // namespace kimberlite
