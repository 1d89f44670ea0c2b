// The table of behaviours that differ between rules versions. Code checks for a feature with has_feature() and never
// compares a version with a number. The version that introduced an event or a field is in its schema (`since`).
//
// A released version is frozen, because old logs must replay with the same results. To change a rule, add a feature
// with the next version to the end of the enum and of the table. Thread-safe: constants.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace kimberlite {

/// The oldest rules version, which has no RulesFeature. It applies wherever a version is absent or 0.
inline constexpr std::uint32_t kFirstRulesVersion = 1;
/// The rules version of a network whose template names none, and of the networks that released commands create.
inline constexpr std::uint32_t kDefaultRulesVersion = 2;
/// The newest frozen version, which new networks get. A later one can still change, and is only for trials.
inline constexpr std::uint32_t kRecommendedRulesVersion = 6;
/// The newest version in this release. Call ledger::newest_supported_rules_version() to read it: tests replace that
/// function to simulate the next release.
inline constexpr std::uint32_t kNewestRulesVersion = 6;

/// A behaviour that one rules version introduced and all later versions keep.
enum class RulesFeature : std::uint8_t {
  // Version 2: certificates.

  /// The size limit of a correction (`cert.correct`) is measured against the weight that was first declared. Without
  /// this feature it is measured against the latest weight, so repeated corrections can exceed the limit.
  kCorrectionLimitFromFirstWeight,
  /// A certificate records the measures that apply to its exporter or origin when the goods arrive.
  kMeasuresNotedOnArrival,
  /// A participant that has banned stones of some origin cannot confirm their receipt (`receipt.confirm`).
  kImportBans,
  /// A receipt with fewer parcels than declared counts as a short delivery, even if the weight matches.
  kMissingParcelsMakeReceiptShort,
  /// `cert.replace` requires that exporter and importer may still trade the goods.
  kReplacementChecksTradeBars,
  /// The number of a technical certificate must have a prefix of the participant that issues it.
  kTechnicalNumberNeedsOwnPrefix,
  /// A participant can require that each shipment of its own production is first traced to its sources (`export.note`).
  kExportNotes,
  /// Production from a mining area that its participant has closed cannot be certified or shipped, and the
  /// licences for that area cannot be used.
  kClosedAreas,
  /// The ledger keeps a list of traders, and certificates may name only listed traders. This applies only if the
  /// network had the feature at genesis.
  kTraderRegistry,

  // Version 2: membership and measures.

  /// `participant.admit` needs an adopted motion, assigns a number prefix, and can readmit a former participant.
  kAdmissionByMotion,
  /// After a merger, the surviving participant acts for the participant that merged into it.
  kMergers,
  /// A participant's record states whether it left by withdrawal, removal or merger.
  kExitReasonRecorded,
  /// The measure `partial_export` limits a participant's exports of its own production to the zones that it names.
  kPartialExportMeasure,
  /// The measure `removal` ends the target's membership, and only a new admission lifts it. Without this feature a
  /// removal only bars trade.
  kRemovalEndsMembership,
  /// The Vice-Chair acts as Chair once the Chair is no longer a member.
  kViceChairPresidesAfterChairLeaves,

  // Version 2: keys, nodes and envelopes.

  /// A participant that has left the scheme cannot register keys.
  kKeyRegistrationNeedsMembership,
  /// `key.register` can carry a signature by the new key, which proves that the registrant holds it. Only
  /// clients check this feature; the ledger relies on `since` in the schema.
  kKeyOwnershipProof,
  /// A root key can name a recovery key that is able to replace it. Only clients check this feature; the ledger relies
  /// on `since` in the schema.
  kRecoveryKeys,
  /// A newly registered node votes only after it has sent `node.ready`.
  kCandidateNodes,
  /// An envelope from a participant that was never admitted fails with NOT_A_PARTICIPANT instead of UNKNOWN_KEY.
  kUnknownPartyIsNotAParticipant,
  /// Texts in events must not contain line breaks or escape sequences.
  kPrintableTextOnly,

  // Version 3: certificates.

  /// The prefix registry states whether certificate numbers have 7 or 8 digits. Without this feature they have 7.
  kPrefixDigits,
  /// A certificate that was issued before its participant joined the ledger can be entered at any later time.
  kCertificatesFromBeforeJoining,
  /// A receipt must state a value and a parcel count above zero.
  kReceiptNeedsValueAndParcels,
  /// `receipt.supplement` must have an id, so that a retry does not count twice.
  kSupplementNeedsId,
  /// An incident can have several reports. Each is closed separately, by its reporter and the exporter named on the
  /// reported document, and a new report keeps the earlier responses. Without this feature the parties of the newest
  /// report close the whole incident.
  kIncidentReportsClosedSeparately,

  // Version 3: motions, meetings and the Chair.

  /// A motion contains the exact event that it authorizes, and any participant may submit that event after adoption.
  /// Without this feature a motion names only a subject, such as "suspension:VE".
  kMotionCarriesEvent,
  /// Any participant may announce the result of a motion, not only the Chair and the Vice-Chair.
  kAnyParticipantClosesMotion,
  /// The number of supporters that a motion needs is fixed when it opens, instead of when it closes.
  kSupportsFixedAtOpening,
  /// A participant cannot object to a motion that replaces its own key. The Chair cannot object to a motion that
  /// chooses its successor.
  kNoObjectionInOwnCase,
  /// A participant can register temporary delegate keys, which act for it in motions and meetings.
  kDelegateKeys,
  /// `chair.select_vice` needs an adopted motion.
  kViceChairSelectionNeedsMotion,
  /// The Vice-Chair may sign `chair.handover` once the Chair's term has ended.
  kViceChairMayTakeOver,
  /// `meeting.record` can add minutes to a convened meeting, and can replace earlier minutes.
  kReplaceableMinutes,
  /// The minutes of a meeting may list only known participants and observers.
  kAttendanceChecked,
  /// A recommendation can be addressed to all participants, with the owner "ALL".
  kRecommendationsToAll,
  /// The Chair, the Vice-Chair or the monitoring group's chair may verify that a recommendation was carried out. The
  /// verifier must be neither the party responsible for the recommendation nor the party that reported it as done.
  kIndependentRecommendationVerifier,

  // Version 3: reports and reviews.

  /// The year of a report must be between the start of the scheme and the current year.
  kReportYearRange,
  /// Reported carats and dollars have an upper limit, so that sums cannot overflow.
  kReportAmountLimit,
  /// Production from before a participant joined the ledger can be reported for a whole year.
  kWholeYearProduction,
  /// A review visit can be rescheduled after its team has been named.
  kVisitPostponement,
  /// A team member's `review.sign` covers the findings as well as the report's digest. The team leader therefore cannot
  /// change the findings between the member's signing and the ledger's accepting the signature.
  kSignedFindings,
  /// The report on an applicant can be published without the applicant's comment, if the applicant has no key to sign
  /// one.
  kNoWaitForKeylessApplicant,
  /// An observer's kind comes from a fixed list, and a review team needs both "industry" and "civil_society". Without
  /// this feature any two different kinds suffice.
  kFixedObserverKinds,

  // Version 3: membership, keys and nodes.

  /// The genesis state records the time at which the network started.
  kNetworkStartRecorded,
  /// An applicant can have a root key before its admission. Admission keeps that key or revokes it.
  kApplicantKeys,
  /// `participant.admit` must state at least one member state.
  kAdmissionNeedsMemberStates,
  /// Each pair of participants has its own merger record, so that one proposed merger does not block another.
  kMergerRecordPerPair,
  /// A participant can leave even if the validator set cannot shrink at that time. Its node is removed later.
  kDeferredValidatorRemoval,
  /// A new recovery key replaces the previous one only after `key_delay_days`, so that the thief of a root key cannot
  /// lock out its owner.
  kDelayedRecoveryKeyChange,
  /// If a motion assigns a party a replacement key, the party's recovery key can revoke that replacement. Without this
  /// feature the old key can revoke it, even if the old key was stolen.
  kRecoveryKeyVetoesAssignedKey,

  // Version 3: all events.

  /// An event must be signed by a kind of key that its schema lists (`signed_by`, `also_signed_by`). This
  /// does not apply to an event that a motion carries.
  kSchemaSignerCheck,
  /// A record id that starts with a party's code, such as "BW-L-0017", can be created only by that party. This does
  /// not apply to an event that a motion carries.
  kPartyOwnedIds,
  /// A list in a record keeps only the newest entries of each party, so that one party cannot fill the record.
  kPerPartyEntryLimit,
  /// Texts in events must not contain invisible characters. This is stricter than kPrintableTextOnly.
  kVisibleTextOnly,
  /// Records with restricted access get a salt, so that their contents cannot be guessed from their digests.
  kSaltedRecords,
  /// Each party has a daily quota of envelope bytes (`daily_kilobytes`).
  kWriteQuota,

  // Version 4: motions and meetings.

  /// A meeting needs `meeting_notice_days` of notice, and is in session for at most seven days.
  kMeetingNotice,
  /// A motion on a reserved matter needs the written quorum and the full `objection_days`, even if a meeting decides
  /// it.
  /// Absent participants can support it and object to it.
  kReservedMatters,
  /// A motion stays open for at most 90 days, and its author cannot withdraw it after its deadline.
  kMotionDurationLimit,
  /// An adopted motion can be carried out only within `motion_valid_days` of its deadline, and only if it contains its
  /// event. The dates in that event are checked again when it is carried out.
  kMotionsLapse,
  /// Support and objections count only for those that are participants at the motion's deadline.
  kVotesOfMembersOnly,
  /// Changes of one parameter apply in the order of their dates, not in the order in which they were carried out.
  kParameterChangesByDate,
  /// Nobody can block an adopted motion by taking or ending something that its event names. If the event's id has been
  /// taken, the new record gets an id that derives from the motion's id.
  kMotionsCannotBePreempted,
  /// An id that contains a party's code, such as "RV-CA-2007", can name only a record of, or about, that party.
  kIdsNameOnlyTheirParty,
  /// Only the Chair opens a round of review visits. A past review names only parties that exist, and counts after its
  /// leader or the Chair has confirmed it.
  kReviewRounds,
  /// A delegate can sign in place of the root key wherever the event's schema lists delegates.
  kDelegatesDoClericalWork,

  // Version 4: keys and membership.

  /// Every new key must sign its own registration, and no registration replaces another.
  kEveryKeyProvesPossession,
  /// A recovery key ends with the key that it can replace, also if a motion replaced that key.
  kRecoveryKeyEndsWithItsKey,
  /// Recovery keys are indexed by party, so that one party cannot occupy another's. Applicants have none.
  kRecoveryKeysPerParty,
  /// A first recovery key also takes effect only after `key_delay_days`, so that a motion can act before a thief.
  kEveryRecoveryKeyIsDelayed,
  /// `participant.withdraw` takes effect after `key_delay_days`.
  kDelayedWithdrawal,
  /// Replacing a root key cancels a pending withdrawal, ends a recent self-suspension, and revokes the delegates and
  /// a candidate node. A key that a motion is replacing cannot repeat these acts or set a recovery key.
  kRecoveryUndoesRecentActs,
  /// Each event sees the changes that the envelope's earlier events made to the signing key.
  kSignerCheckedForEachEvent,
  /// The write quota does not apply to revocations, one key replacement a day and first objections. Each participant
  /// also has a reserve that its offices and traders cannot use.
  kQuotaSparesRemedies,
  /// An office can register and revoke the keys of traders. A key's record names the key that registered it.
  kOfficesManageTraders,

  // Version 4: certificates.

  /// Only a current participant can report a duplicate, and only a current participant or an observer can raise an
  /// indication.
  kOnlyMembersAccuse,
  /// Once the exporter has answered a party's report of a duplicate, that party's reports cause only a warning.
  kAnsweredDuplicateIsWarning,
  /// A certificate or shipment that is entered late must also have been allowed on its own date. The certificate may
  /// have expired since.
  kLateEntriesCheckedOnTheirDay,
  /// A certificate records the local dates of its shipment and its receipt.
  kShipAndReceiptDays,
  /// The importing trader can correct its acknowledgement until an office confirms the receipt.
  kRestatedAcknowledgements,
  /// The ledger accepts no envelope before the genesis time.
  kNothingBeforeGenesisTime,

  // Version 4: partial adoption and origins.

  /// A participant can be listed without keys. The others record their trade with it, and records state who vouches.
  kUnconnectedParticipants,
  /// Lots and certificates carry the set of their origins, which embargoes and bans test. Without this feature a mixed
  /// parcel has no origin.
  kOriginSets,
  /// A production or purchase note has the weight limit of a certificate, so that sums of notes cannot overflow.
  kNoteWeightLimit,

  // Version 5: corrections.
  /// A party can undo and amend its entries. The earlier events for corrections wait for the same signatures.
  /// It can also change its node several times in a row, and adopt a receipt that an exporter recorded for it.
  kCorrections,
  /// With a reason, these can state their date however early it is: a receipt, a re-export, and the shipment of a
  /// corrected certificate or of such a re-export.
  kTrueDatesAtAnyTime,
  /// A re-export can declare further origins besides those of its sources.
  kFurtherOrigins,
  /// `receipt.supplement` must pass the importer's bans.
  kSupplementPassesBans,
  /// A motion can impose an embargo, and lift or renew any measure of the Security Council.
  kEmbargoByMotion,
  /// A ban records when it was entered, because its start can be earlier.
  kBansStateTheirStart,
  /// The root key can register administrators, who manage office keys.
  kAdministrators,
  /// The network's limit on validity does not apply to a recorded certificate.
  kValidityAsPrinted,
  /// A recorded number can need more digits than its prefix has, and leading zeros do not make another number.
  kDigitsAsPrinted,
  /// A received weight can always differ by 0.01 carat.
  kMinimumTolerance,
  /// Goods that are dated before a participant's first provable quarter enter none of its totals.
  kHistoryIsNotBooked,
  /// Goods that the notes trace to a closed area cannot be bought, linked to an export or shipped. A licence's area is
  /// compared as a zone's code, however it was typed.
  kClosuresFollowNotes,
  /// A measure or closure that began after the shipment allows a replacement, if the importer is connected and the
  /// validity does not grow.
  kReplacementAfterRestriction,
  /// A production note needs a licence that had not expired on the day of mining, instead of on the day of entry.
  kLicenceValidWhenMined,

  // Version 6: a producer's exports.

  /// A certificate for production can have sources for a part of its weight.
  kMixedProduction,
  /// With a reason, production can be issued at any age. After `late_entry_days`, its dates need a second key.
  kProductionAtAnyAge,

  // Version 6: leaving the ledger.

  /// A motion can list a connected participant as not connected. That suspends its keys and closes its stock.
  kReturnToPaper,
  /// A validator that could not leave with its participant is removed in the first epoch that allows it.
  kDeparturesWaitForSeat,
};

/// One row of the feature table.
struct RulesFeatureRow {
  RulesFeature feature;
  std::string_view name;  ///< The feature's name outside C++, for example in SQL.
  std::uint32_t since;    ///< The first rules version that has the feature.
};

/// All features, in the order of the enum.
inline constexpr auto kRulesFeatures = std::to_array<RulesFeatureRow>({
    {RulesFeature::kCorrectionLimitFromFirstWeight, "correction_limit_from_first_weight", 2},
    {RulesFeature::kMeasuresNotedOnArrival, "measures_noted_on_arrival", 2},
    {RulesFeature::kImportBans, "import_bans", 2},
    {RulesFeature::kMissingParcelsMakeReceiptShort, "missing_parcels_make_receipt_short", 2},
    {RulesFeature::kReplacementChecksTradeBars, "replacement_checks_trade_bars", 2},
    {RulesFeature::kTechnicalNumberNeedsOwnPrefix, "technical_number_needs_own_prefix", 2},
    {RulesFeature::kExportNotes, "export_notes", 2},
    {RulesFeature::kClosedAreas, "closed_areas", 2},
    {RulesFeature::kTraderRegistry, "trader_registry", 2},
    {RulesFeature::kAdmissionByMotion, "admission_by_motion", 2},
    {RulesFeature::kMergers, "mergers", 2},
    {RulesFeature::kExitReasonRecorded, "exit_reason_recorded", 2},
    {RulesFeature::kPartialExportMeasure, "partial_export_measure", 2},
    {RulesFeature::kRemovalEndsMembership, "removal_ends_membership", 2},
    {RulesFeature::kViceChairPresidesAfterChairLeaves, "vice_chair_presides_after_chair_leaves", 2},
    {RulesFeature::kKeyRegistrationNeedsMembership, "key_registration_needs_membership", 2},
    {RulesFeature::kKeyOwnershipProof, "key_ownership_proof", 2},
    {RulesFeature::kRecoveryKeys, "recovery_keys", 2},
    {RulesFeature::kCandidateNodes, "candidate_nodes", 2},
    {RulesFeature::kUnknownPartyIsNotAParticipant, "unknown_party_is_not_a_participant", 2},
    {RulesFeature::kPrintableTextOnly, "printable_text_only", 2},
    {RulesFeature::kPrefixDigits, "prefix_digits", 3},
    {RulesFeature::kCertificatesFromBeforeJoining, "certificates_from_before_joining", 3},
    {RulesFeature::kReceiptNeedsValueAndParcels, "receipt_needs_value_and_parcels", 3},
    {RulesFeature::kSupplementNeedsId, "supplement_needs_id", 3},
    {RulesFeature::kIncidentReportsClosedSeparately, "incident_reports_closed_separately", 3},
    {RulesFeature::kMotionCarriesEvent, "motion_carries_event", 3},
    {RulesFeature::kAnyParticipantClosesMotion, "any_participant_closes_motion", 3},
    {RulesFeature::kSupportsFixedAtOpening, "supports_fixed_at_opening", 3},
    {RulesFeature::kNoObjectionInOwnCase, "no_objection_in_own_case", 3},
    {RulesFeature::kDelegateKeys, "delegate_keys", 3},
    {RulesFeature::kViceChairSelectionNeedsMotion, "vice_chair_selection_needs_motion", 3},
    {RulesFeature::kViceChairMayTakeOver, "vice_chair_may_take_over", 3},
    {RulesFeature::kReplaceableMinutes, "replaceable_minutes", 3},
    {RulesFeature::kAttendanceChecked, "attendance_checked", 3},
    {RulesFeature::kRecommendationsToAll, "recommendations_to_all", 3},
    {RulesFeature::kIndependentRecommendationVerifier, "independent_recommendation_verifier", 3},
    {RulesFeature::kReportYearRange, "report_year_range", 3},
    {RulesFeature::kReportAmountLimit, "report_amount_limit", 3},
    {RulesFeature::kWholeYearProduction, "whole_year_production", 3},
    {RulesFeature::kVisitPostponement, "visit_postponement", 3},
    {RulesFeature::kSignedFindings, "signed_findings", 3},
    {RulesFeature::kNoWaitForKeylessApplicant, "no_wait_for_keyless_applicant", 3},
    {RulesFeature::kFixedObserverKinds, "fixed_observer_kinds", 3},
    {RulesFeature::kNetworkStartRecorded, "network_start_recorded", 3},
    {RulesFeature::kApplicantKeys, "applicant_keys", 3},
    {RulesFeature::kAdmissionNeedsMemberStates, "admission_needs_member_states", 3},
    {RulesFeature::kMergerRecordPerPair, "merger_record_per_pair", 3},
    {RulesFeature::kDeferredValidatorRemoval, "deferred_validator_removal", 3},
    {RulesFeature::kDelayedRecoveryKeyChange, "delayed_recovery_key_change", 3},
    {RulesFeature::kRecoveryKeyVetoesAssignedKey, "recovery_key_vetoes_assigned_key", 3},
    {RulesFeature::kSchemaSignerCheck, "schema_signer_check", 3},
    {RulesFeature::kPartyOwnedIds, "party_owned_ids", 3},
    {RulesFeature::kPerPartyEntryLimit, "per_party_entry_limit", 3},
    {RulesFeature::kVisibleTextOnly, "visible_text_only", 3},
    {RulesFeature::kSaltedRecords, "salted_records", 3},
    {RulesFeature::kWriteQuota, "write_quota", 3},
    {RulesFeature::kMeetingNotice, "meeting_notice", 4},
    {RulesFeature::kReservedMatters, "reserved_matters", 4},
    {RulesFeature::kMotionDurationLimit, "motion_duration_limit", 4},
    {RulesFeature::kMotionsLapse, "motions_lapse", 4},
    {RulesFeature::kVotesOfMembersOnly, "votes_of_members_only", 4},
    {RulesFeature::kParameterChangesByDate, "parameter_changes_by_date", 4},
    {RulesFeature::kMotionsCannotBePreempted, "motions_cannot_be_preempted", 4},
    {RulesFeature::kIdsNameOnlyTheirParty, "ids_name_only_their_party", 4},
    {RulesFeature::kReviewRounds, "review_rounds", 4},
    {RulesFeature::kDelegatesDoClericalWork, "delegates_do_clerical_work", 4},
    {RulesFeature::kEveryKeyProvesPossession, "every_key_proves_possession", 4},
    {RulesFeature::kRecoveryKeyEndsWithItsKey, "recovery_key_ends_with_its_key", 4},
    {RulesFeature::kRecoveryKeysPerParty, "recovery_keys_per_party", 4},
    {RulesFeature::kEveryRecoveryKeyIsDelayed, "every_recovery_key_is_delayed", 4},
    {RulesFeature::kDelayedWithdrawal, "delayed_withdrawal", 4},
    {RulesFeature::kRecoveryUndoesRecentActs, "recovery_undoes_recent_acts", 4},
    {RulesFeature::kSignerCheckedForEachEvent, "signer_checked_for_each_event", 4},
    {RulesFeature::kQuotaSparesRemedies, "quota_spares_remedies", 4},
    {RulesFeature::kOfficesManageTraders, "offices_manage_traders", 4},
    {RulesFeature::kOnlyMembersAccuse, "only_members_accuse", 4},
    {RulesFeature::kAnsweredDuplicateIsWarning, "answered_duplicate_is_warning", 4},
    {RulesFeature::kLateEntriesCheckedOnTheirDay, "late_entries_checked_on_their_day", 4},
    {RulesFeature::kShipAndReceiptDays, "ship_and_receipt_days", 4},
    {RulesFeature::kRestatedAcknowledgements, "restated_acknowledgements", 4},
    {RulesFeature::kNothingBeforeGenesisTime, "nothing_before_genesis_time", 4},
    {RulesFeature::kUnconnectedParticipants, "unconnected_participants", 4},
    {RulesFeature::kOriginSets, "origin_sets", 4},
    {RulesFeature::kNoteWeightLimit, "note_weight_limit", 4},
    {RulesFeature::kCorrections, "corrections", 5},
    {RulesFeature::kTrueDatesAtAnyTime, "true_dates_at_any_time", 5},
    {RulesFeature::kFurtherOrigins, "further_origins", 5},
    {RulesFeature::kSupplementPassesBans, "supplement_passes_bans", 5},
    {RulesFeature::kEmbargoByMotion, "embargo_by_motion", 5},
    {RulesFeature::kBansStateTheirStart, "bans_state_their_start", 5},
    {RulesFeature::kAdministrators, "administrators", 5},
    {RulesFeature::kValidityAsPrinted, "validity_as_printed", 5},
    {RulesFeature::kDigitsAsPrinted, "digits_as_printed", 5},
    {RulesFeature::kMinimumTolerance, "minimum_tolerance", 5},
    {RulesFeature::kHistoryIsNotBooked, "history_is_not_booked", 5},
    {RulesFeature::kClosuresFollowNotes, "closures_follow_notes", 5},
    {RulesFeature::kReplacementAfterRestriction, "replacement_after_restriction", 5},
    {RulesFeature::kLicenceValidWhenMined, "licence_valid_when_mined", 5},
    {RulesFeature::kMixedProduction, "mixed_production", 6},
    {RulesFeature::kProductionAtAnyAge, "production_at_any_age", 6},
    {RulesFeature::kReturnToPaper, "return_to_paper", 6},
    {RulesFeature::kDeparturesWaitForSeat, "departures_wait_for_seat", 6},
});

static_assert(
    [] {
      for (std::size_t index = 0; index < kRulesFeatures.size(); ++index)
        if (static_cast<std::size_t>(kRulesFeatures.at(index).feature) != index) return false;
      return true;
    }(),
    "kRulesFeatures lists the features in the order of the enum");

/// Returns the first rules version that has `feature`.
constexpr std::uint32_t first_version_with(RulesFeature feature) {
  return kRulesFeatures.at(static_cast<std::size_t>(feature)).since;
}

/// Returns true if the rules version `version` has `feature`.
constexpr bool has_feature(std::uint32_t version, RulesFeature feature) {
  return version >= first_version_with(feature);
}

}  // namespace kimberlite
