// Access declarations for the tables of state records. A new record or field in the schema needs an entry here.
// Each entry has the name, the audience, the ordinary columns and the dollar columns (see table_policy.h).
#include "node/tables/audiences.h"
#include "node/tables/table_policy.h"

namespace kimberlite::tables {
namespace audiences {
namespace {

constexpr TablePolicy kRecordTablePolicies[] = {
    {"annual_reports", kMembersAndObservers,
     "key participant year version reported digest infringements cause envelope_id"},
    {"annual_reports_commented_by", kMembersAndObservers, "key entry value"},
    {"annual_reports_comments", kMembersAndObservers, "key entry by text digest at"},
    {"applications", kPublic,
     "key code name authorities laws_digest specimen_digest received recommendation admitted root_key"},
    {"applications_assessments", kPublic, "key entry by recommendation text digest at"},
    {"balance", kMembersAndObservers, "key bytes at reserve_bytes reserve_at"},
    {"bans", kPublic, "key importer origin instrument from to covers_exports covers_unknown allows_exceptions entered"},
    {"bans_hs_codes", kPublic, "key entry value"},
    {"candidates", kPublic, "key"},
    {"candidates_nodes", kPublic, "key entry participant node_key node_address"},
    {"certificates", kCertificates,
     "key number state exporter importer issuing_body basis origin weight_centicarats parcels issue_date "
     "expiry_date exporter_trader importer_trader private_digest coapproved_by issued shipped arrived received "
     "received_centicarats received_parcels drawn_centicarats receiving_body acknowledgement_trader "
     "acknowledgement_weight_centicarats acknowledgement_parcels acknowledgement_seals_intact acknowledgement_at "
     "unchecked tech replaces replaced_by zone late_cause first_weight_centicarats second_papers ship_date "
     "receipt_date dispute_cause dispute_at dispute_closed_by dispute_decision dispute_closed unknown_origin "
     "vouched_by receipt_vouched_by receipt_digest presented_twice printed_number recording_body scan_digest revision "
     "contest_cause contest_at contest_response contest_responded corrections last_correction proposals_count "
     "revision_envelope_id receipt_corrections unattested_centicarats replaces_corrected "
     "acknowledgement_seals_unreported written_off_centicarats allocated ban_exception receipt_changed "
     "mined_centicarats mined_origin overdue_entry",
     "value_cents received_value_cents acknowledgement_value_cents"},
    {"certificates_approvers", kCertificates, "key entry value"},
    {"certificates_bookings", kCertificates, "key entry flow period commitment omitted reversed_period"},
    {"certificates_closing", kCertificates, "key entry value"},
    {"certificates_deliveries", kCertificates, "key entry id receipt_date weight_centicarats parcels entered",
     "value_cents"},
    {"certificates_earlier_acknowledgements", kCertificates,
     "key entry trader weight_centicarats parcels seals_intact at seals_unreported", "value_cents"},
    {"certificates_excepted_bans", kCertificates, "key entry value"},
    {"certificates_former_importers", kCertificates, "key entry value"},
    {"certificates_history", kCertificates,
     "key entry event by holder at cause envelope_id on_behalf_of correction measured_centicarats counted_parcels "
     "seal_condition"},
    {"certificates_hs", kCertificates, "key entry hs weight_centicarats", "value_cents"},
    {"certificates_measures", kCertificates, "key entry value"},
    {"certificates_origins", kCertificates, "key entry value"},
    {"certificates_removed_origins", kCertificates, "key entry value"},
    {"certificates_seals", kCertificates, "key entry value"},
    {"certificates_sources", kCertificates, "key entry number weight_centicarats"},
    {"certificates_supplements", kCertificates, "key entry value"},
    {"chair", kPublic, "key chair vice_chair term next_vice_chair"},
    {"chair_past", kPublic, "key entry participant term until"},
    {"clock", kPublic, "key now"},
    {"closed_areas", kMembersAndObservers, "key participant"},
    {"closed_areas_closures", kMembersAndObservers, "key entry zone cause from to opened_because"},
    {"comparisons", kMembersAndObservers,
     "key number footprint verdict text distance_percent chance_percent expert second_expert compared"},
    {"comparisons_classes", kMembersAndObservers, "key entry name stones"},
    {"contacts", kPublic, "key"},
    {"contacts_offices", kPublic, "key entry participant office name phone email website published_by published"},
    {"controls", kMembersAndObservers, "key participant from buyers_sign"},
    {"convictions", kMembersAndObservers,
     "key id participant name_digest trader offence judged_date sentence quashed cause"},
    {"corrections", kCorrections,
     "key id about action state participant cause envelope_id entered proposed until ended rejected_by rejection step "
     "supplement late widens previous before_state before_exporter before_importer before_exporter_trader "
     "before_importer_trader "
     "before_weight_centicarats before_shipped before_ship_date before_received before_receipt_date "
     "before_received_centicarats before_zone before_licence_area before_note_licence "
     "before_licence_holder before_note_holder before_note_weight_centicarats after_state "
     "after_exporter after_importer after_exporter_trader after_importer_trader after_weight_centicarats after_shipped "
     "after_ship_date after_received after_receipt_date after_received_centicarats "
     "after_zone after_licence_area after_note_licence after_licence_holder "
     "before_origin before_origins before_unknown_origin before_licence_kind before_licence_until_date "
     "before_licence_cancelled before_note_cancelled before_licence_revoked before_note_mined_date "
     "after_origin after_origins after_unknown_origin after_licence_kind after_licence_until_date "
     "after_licence_cancelled after_note_cancelled after_licence_revoked after_note_mined_date "
     "after_note_holder after_note_weight_centicarats before_allocated before_write_off_trader "
     "before_write_off_weight_centicarats before_write_off_cancelled after_allocated after_write_off_trader "
     "after_write_off_weight_centicarats after_write_off_cancelled",
     "before_value_cents before_received_value_cents after_value_cents after_received_value_cents"},
    {"corrections_bookings", kCorrections, "key entry flow period commitment omitted reversed_period"},
    {"corrections_missing", kCorrections, "key entry role party"},
    {"corrections_removed_origins", kCorrections, "key entry value"},
    {"corrections_signatures", kCorrections, "key entry party holder public_key motion at envelope_id"},
    {"corrections_undone", kCorrections,
     "key entry event by holder at cause envelope_id on_behalf_of correction measured_centicarats counted_parcels "
     "seal_condition"},
    {"document_balance", kMembersAndObservers, "key bytes at"},
    {"documents", kDocuments,
     "key party digest bytes type audience added withdrawn cause review reviewed review_leader review_team_size "
     "review_published"},
    {"documents_readers", kDocuments, "key entry value"},
    {"documents_review_signers", kDocuments, "key entry value"},
    {"encrypted_totals", kMembersAndObservers,
     "key participant flow period commitment entries recorded_entries omitted_entries proven"},
    {"evidence", kMembersAndObservers, "key participant node_key epoch view log_size reported_by at envelope_id"},
    {"export_notes", kMembersAndObservers, "key number noted released"},
    {"export_notes_sources", kMembersAndObservers, "key entry note weight_centicarats"},
    {"footprints", kMembersAndObservers,
     "key id territory area sieve_set treatment method sampled_date published_by approved_by"},
    {"footprints_classes", kMembersAndObservers, "key entry name stones"},
    {"groups", kPublic, "key group name chair appointed"},
    {"groups_members", kPublic, "key entry value"},
    {"groups_observers", kPublic, "key entry value"},
    {"incidents", kMembersAndObservers, "key number closed"},
    {"incidents_answered_reporters", kMembersAndObservers, "key entry value"},
    {"incidents_answers", kMembersAndObservers, "key entry by text digest at"},
    {"incidents_reports", kMembersAndObservers,
     "key entry reporter kind claimed_exporter weight_centicarats goods at closed", "value_cents"},
    {"indications", kMembersAndObservers, "key id about state source text evidence_digest raised_by raised cause"},
    {"indications_dialogue", kMembersAndObservers, "key entry by text evidence_digest at"},
    {"inspections", kMembersAndObservers, "key number plan by photos photos_digest finding at"},
    {"keys", kKeys,
     "key public_key kind party holder exporting importing from to revoked private_digest next_digest replaces "
     "successor proven later_digest later_from registered_by registered awaits_approval approved_by root_replacements "
     "last_revocation previous_revocation"},
    {"licences", kLicences,
     "key id participant kind holder area until_date revoked cause corrections last_correction proposals_count "
     "cancelled granted"},
    {"licences_inspections", kLicences, "key entry by finding at"},
    {"lots", kMembersAndObservers,
     "key lot holder origin weight_centicarats drawn_centicarats unknown_origin written_off_centicarats added motion "
     "cause"},
    {"lots_origins", kMembersAndObservers, "key entry value"},
    {"measures", kPublic, "key id target kind imposed_by from to decision until resolution"},
    {"measures_approvers", kPublic, "key entry value"},
    {"measures_on", kPublic, "key"},
    {"measures_on_measures", kPublic, "key entry value"},
    {"measures_zones", kPublic, "key entry value"},
    {"meetings", kPublic,
     "key id kind place from_date to_date agenda_digest communique_digest recorded_by recorded begins ends version "
     "cause"},
    {"meetings_attendance", kPublic, "key entry value"},
    {"meetings_decisions", kPublic, "key entry value"},
    {"meetings_signed_in", kPublic, "key entry value"},
    {"meetings_stock", kPublic, "key entry recommendation state due_date"},
    {"mergers", kPublic, "key code into done"},
    {"mergers_agreed", kPublic, "key entry value"},
    {"motions", kMembersAndObservers,
     "key id subject text_digest follows state opened_by opened closes closed used_for meeting supports_needed "
     "in_words reserved_matter valid_until created_id"},
    {"motions_objections", kMembersAndObservers, "key entry participant cause at withdrawn concerned"},
    {"motions_objectors", kMembersAndObservers, "key entry value"},
    {"motions_supporters", kMembersAndObservers, "key entry value"},
    {"needs", kMembersAndObservers, "key id participant kind state text recommendation raised donor evaluation"},
    {"needs_milestones", kMembersAndObservers, "key entry by text evidence_digest at"},
    {"needs_offers", kMembersAndObservers, "key entry donor text until_date", "value_cents"},
    {"network", kPublic,
     "key network_name clock log_readers parameters_validity_days parameters_tolerance_basis_points "
     "parameters_confirmation_clock_days parameters_correction_percent parameters_issue_date_slack_days "
     "parameters_node_change_rest_hours parameters_objection_days parameters_written_quorum "
     "parameters_self_objection parameters_key_delay_days parameters_receipt_withdrawal_hours "
     "parameters_late_entry_days parameters_rule_notice_days parameters_daily_kilobytes development rules_number "
     "rules_before rules_block rules_release lists_traders began parameters_meeting_notice_days "
     "parameters_motion_valid_days parameters_confidential_values parameters_document_megabytes"},
    {"network_departures", kPublic, "key entry participant at"},
    {"network_parameter_changes", kPublic, "key entry parameter value from motion"},
    {"node_change", kMembersAndObservers, "key at"},
    {"notes", kMembersAndObservers, "key number"},
    {"notes_notes", kMembersAndObservers, "key entry by text digest at"},
    {"observers", kPublic, "key code name kind admitted left decision"},
    {"participants", kPublic,
     "key code name member_states role admitted decision withdrawn left_by successor previous_decision "
     "root_replacements root_replaced unconnected connected disconnected"},
    {"participants_paper_periods", kPublic, "key entry from to"},
    {"participants_past", kPublic, "key entry from to left_by"},
    {"participants_receipt_policies", kPublic, "key entry policy from"},
    {"plans", kMembersAndObservers, "key id participant state cause measure chair_agrees group_agrees"},
    {"plans_monitors", kMembersAndObservers, "key entry value"},
    {"plans_steps", kMembersAndObservers, "key entry text due_date state by remark evidence_digest at"},
    {"prefix_requests", kPublic, "key prefix participant done digits"},
    {"prefix_requests_agreed", kPublic, "key entry value"},
    {"prefixes", kPublic, "key"},
    {"prefixes_holders", kPublic, "key entry participant from to digits"},
    {"proposal", kMembersAndObservers, "key event hindrance"},
    {"proven_totals", kMembersAndObservers,
     "key participant flow from_period period entries recorded_entries omitted_entries proven envelope_id",
     "value_cents"},
    {"recognitions", kPublic, "key importer participant from cause"},
    {"recommendations", kMembersAndObservers, "key id review text owner state due_date made_by"},
    {"recommendations_progress", kMembersAndObservers, "key entry state by text evidence_digest at"},
    {"recordings", kMembersAndObservers, "key proposals_count"},
    {"recordings_entries", kMembersAndObservers, "key entry id importer voided"},
    {"review_round", kPublic, "key round opened"},
    {"reviews", kReviews,
     "key id participant kind round state from_date to_date indication cause leader digest reported commented "
     "published terms findings_digest history confirmed_by"},
    {"reviews_comments", kReviewReports, "key entry text digest at"},
    {"reviews_findings", kReviewReports, "key entry section grade text"},
    {"reviews_governments", kReviews, "key entry value"},
    {"reviews_observers", kReviews, "key entry value"},
    {"reviews_recused", kReviews, "key entry party cause"},
    {"reviews_signatures", kReviewReports, "key entry party dissent at dissent_digest"},
    {"sealed_key", kMembersAndObservers, "key public_key"},
    {"specimens", kMembersAndObservers, "key participant"},
    {"specimens_papers", kMembersAndObservers, "key entry digest features from_date to_date"},
    {"statistics", kMembersAndObservers,
     "key participant period version reported exported_certificates exported_centicarats imported_certificates "
     "imported_centicarats produced_centicarats cause envelope_id noticed unable source",
     "exported_value_cents imported_value_cents produced_value_cents"},
    {"statistics_queries", kMembersAndObservers,
     "key id asked_by addressee period text digest at answered answer answer_digest"},
    {"technical", kMembersAndObservers, "key tech number issued_by cause closed cancelled"},
    {"territories", kPublic, "key"},
    {"territories_holders", kPublic, "key entry participant from to digits"},
    {"trade_notes", kTradeNotes,
     "key id participant kind licence weight_centicarats drawn_centicarats mined_date warranty_digest noted holder "
     "signed corrections last_correction proposals_count cancelled first_weight_centicarats"},
    {"trade_notes_sources", kTradeNotes, "key entry note weight_centicarats"},
    {"traders", kMembersAndObservers, "key participant trader keys"},
    {"added_origins", kPublic, "key unknown_origin"},
    {"added_origins_origins", kPublic, "key entry value"},
    {"unknown_origin_bans", kPublic, "key"},
    {"unknown_origin_bans_origins", kPublic, "key entry value"},
    {"validators", kPublic, "key epoch changes_left"},
    {"validators_validators", kPublic, "key entry participant node_key node_address"},
    {"viewing_keys", kPublic, "key participant serial public_key from"},
    {"viewing_keys_earlier", kPublic, "key entry serial public_key from"},
    {"write_offs", kWriteOffs,
     "key id participant body trader kind weight_centicarats write_off_date allocated unknown_origin cause entered "
     "envelope_id cancelled corrections last_correction proposals_count"},
    {"write_offs_origins", kWriteOffs, "key entry value"},
    {"write_offs_sources", kWriteOffSources, "key entry number weight_centicarats"},
};

}  // namespace
}  // namespace audiences

std::span<const TablePolicy> record_table_policies() {
  return audiences::kRecordTablePolicies;
}

}  // namespace kimberlite::tables
