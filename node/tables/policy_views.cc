// Access declarations for the views, and for the tables that are not generated from the schema.
// Each entry has the name, the audience, the ordinary columns and the dollar columns (see table_policy.h).
#include "node/tables/audiences.h"
#include "node/tables/table_policy.h"

namespace kimberlite::tables {
namespace audiences {
namespace {

constexpr TablePolicy kViewPolicies[] = {
    // Tables.
    {"certificates_values", kCertificates,
     "key entry role number commitment exporter_serial importer_serial invalid_for", "value_cents"},
    {"recovery_signatures", kGovernmentTable, "epoch participant public_key height log_index at block"},
    {"stock", kStock,
     "participant source partner origin since left_centicarats origins vouched_by frozen owner frozen_centicarats "
     "received_date motion"},
    {"stock_totals", kStockTotals, "participant origin owner lots left_centicarats frozen_centicarats"},
    {"sums", kTotals, "what participant partner period kind certificates centicarats",
     "cents unknown_values known_cents"},
    {"tables", kSchemeParties, "version chain_id height log_size clock clock_ms replay"},

    // Views.
    {"activity", kMembersAndObservers,
     "log_index position height at party action number public_key envelope_id licence area mined_in"},
    {"before_connecting", kDerivedView,
     "participant flow number partner issue_date weight_centicarats state status next"},
    {"certificate_duties", kDerivedView, "participant duty about due partner remarks duty_id"},
    {"citations", kCitations,
     "digest action field record participant year party at public_key envelope_id log_index position"},
    {"counted", kDerivedView, "number entry what participant partner period kind centicarats", "cents"},
    {"decisions", kPublic, "id subject decided proposed_by used_for"},
    {"decisions_to_carry_out", kGovernmentView,
     "key id subject text_digest follows state opened_by opened closes closed used_for meeting supports_needed "
     "in_words reserved_matter valid_until created_id"},
    {"diggings", kDerivedView, "number depth note kind centicarats mined licence holder area"},
    {"dollars", kDollarTotals, "participant flow quarter certificates cents first_quarter unchecked_entries"},
    {"draws", kDerivedView, "number source centicarats allocated"},
    {"duties", kPublic, "duty event next state side duty_id"},
    {"exports", kDerivedView,
     "number exporter importer origin basis at quarter weight_centicarats state unconfirmed days_since origins "
     "vouched_by days_awaited",
     "value_cents"},
    {"flows", kDerivedView, "participant flow year quarter partner certificates centicarats coverage",
     "cents price_cents"},
    {"goods", kDerivedView, "participant year hs partner certificates centicarats coverage", "cents"},
    {"history", kDerivedView,
     "number step at event by holder centicarats cause log_index public_key on_behalf_of correction "
     "measured_centicarats counted_parcels seal_condition",
     "cents"},
    {"imports", kDerivedView,
     "number exporter importer origin at quarter certificates weight_centicarats origins vouched_by receipt_vouched_by",
     "value_cents"},
    {"indicators", kPublic,
     "indicator name unit watch ask urgent minimum benign_cause not_here computed_by applies group_name"},
    {"issuing_keys", kPublic, "participant body public_key from to revoked"},
    {"key_status", kKeys, "public_key participant kind holder status revoked recovery_key recovery_from"},
    {"last_signatures", kKeys, "public_key participant holder at"},
    {"latest_totals", kAssessment,
     "year issued issued_centicarats in_transit in_transit_centicarats imports imported_centicarats"},
    {"library", kPublic,
     "key party digest bytes type added action field record participant year review removed removal cause"},
    {"matters", kGovernmentView, "record id participant state due text given needed"},
    {"papers", kDerivedView, "number exporter issued features digest used_from"},
    {"parameters_now", kPublic,
     "validity_days tolerance_basis_points confirmation_clock_days correction_percent issue_date_slack_days "
     "node_change_rest_hours objection_days written_quorum self_objection key_delay_days receipt_withdrawal_hours "
     "late_entry_days rule_notice_days daily_kilobytes meeting_notice_days motion_valid_days confidential_values "
     "document_megabytes"},
    {"parcels", kDerivedView,
     "number state exporter importer exporter_trader importer_trader weight_centicarats parcels seals origin basis "
     "issuing_body issued expiry_date shipped receiving_body received received_centicarats received_parcels "
     "origins vouched_by receipt_vouched_by printed_number arrived acknowledgement_weight_centicarats "
     "acknowledgement_parcels acknowledgement_seals_intact acknowledgement_at dispute_at dispute_closed "
     "last_correction acknowledgement_seals_unreported issue_date receipt_date",
     "value_cents received_value_cents"},
    {"periods", kDerivedView, "kind period ended due"},
    {"presidency", kPublic, "chair vice_chair presides"},
    {"public_recommendations", kPublic, "id review meeting owner state due_date updated"},
    {"public_reviews", kPublic, "id participant kind round state from_date to_date leader published"},
    {"published", kPublic,
     "year participant mined_centicarats mined_cents exports exported_centicarats exported_cents imports "
     "imported_centicarats imported_cents periods mined_status exported_status imported_status exported_part_cents "
     "imported_part_cents exported_periods imported_periods recorded_imports exported_unchecked_entries "
     "imported_unchecked_entries exported_part_centicarats imported_part_centicarats reported_exports "
     "reported_export_centicarats reported_imports reported_import_centicarats"},
    {"report_duties", kGovernmentView, "participant duty about due remarks duty_id"},
    {"reported", kDerivedView, "participant period what reported ledger version status unchecked_entries outdated"},
    {"review_terms", kPublic, "kind report_days comment_days"},
    {"root_key_uses", kDerivedView, "participant at action public_key envelope_id"},
    {"scheme_duties", kGovernmentView, "participant duty about due partner record remarks duty_id"},
    {"stock_balances", kDerivedView,
     "participant owner origins lots received_centicarats reexported_centicarats written_off_centicarats "
     "left_centicarats frozen_centicarats upper_bound"},
    {"summary", kDerivedView,
     "year participant mined_centicarats exports exported_centicarats imports imported_centicarats incomplete coverage",
     "mined_cents exported_cents imported_cents"},
    {"sums_counted", kDerivedView, "what participant partner period kind certificates centicarats",
     "cents unknown_values known_cents"},
    {"supplements", kDerivedView, "number at weight_centicarats id receipt_date quarter entry", "value_cents"},
    {"supports", kGovernmentView, "id given needed"},
    {"today", kToday, "participant duty about due partner record event days_late next remarks duty_id page"},
    {"totals", kGovernmentView,
     "participant flow year quarter certificates centicarats status from_quarter to_quarter recorded_entries "
     "omitted_entries coverage proven_certificates proven_centicarats unchecked_entries",
     "cents proven_cents ledger_cents"},
    {"trade", kDerivedView,
     "exporter importer quarter export_certs export_centicarats import_certs import_centicarats unconfirmed_certs "
     "unconfirmed_centicarats overdue_certs export_coverage import_coverage",
     "export_cents import_cents"},
    {"usual", kAssessment, "exporter weight_centicarats coverage", "carat_cents"},
    {"vintages", kDerivedView,
     "participant period version since until exported_certificates exported_centicarats imported_certificates "
     "imported_centicarats produced_centicarats cause log_index exported_status imported_status produced_status "
     "exported_unchecked_entries imported_unchecked_entries",
     "exported_cents imported_cents produced_cents"},
    {"visits", kPublic, "participant name visited planned round outstanding connected"},
    {"work_queue", kDerivedView,
     "participant duty about due partner record event days_late next remarks number state exporter importer "
     "exporter_trader importer_trader weight_centicarats parcels seals origin basis issuing_body issued expiry_date "
     "shipped receiving_body received received_centicarats received_parcels origins vouched_by receipt_vouched_by "
     "printed_number arrived acknowledgement_weight_centicarats duty_id page "
     "acknowledgement_parcels acknowledgement_seals_intact acknowledgement_at dispute_at dispute_closed "
     "last_correction acknowledgement_seals_unreported issue_date receipt_date",
     "value_cents received_value_cents"},
    {"written_off", kDerivedView,
     "id participant trader write_off_date kind weight_centicarats origins sources allocated cancelled cause body "
     "entered last_correction undone_centicarats"},
    {"yearbook", kDerivedView, "participant name year section item certificates centicarats note", "cents price_cents"},

    // Anomalies, and one view for each indicator.
    {"a01", kAssessment, "indicator subject period quantity value detail observed baseline"},
    {"a02", kAssessment, "indicator subject period quantity value detail", "observed baseline"},
    {"a03", kAssessment, "indicator subject period quantity value detail observed baseline"},
    {"a04", kAssessment, "indicator subject period quantity value detail"},
    {"a05", kAssessment, "indicator subject period quantity value detail observed baseline"},
    {"a07", kAssessment, "indicator subject period quantity value detail sample_size", "baseline"},
    {"a08", kAssessment, "indicator subject period quantity value detail observed baseline"},
    {"a09", kAssessment, "indicator subject period quantity value detail"},
    {"a10", kAssessment, "indicator subject period quantity value detail first_number last_number"},
    {"a13", kAssessment, "indicator subject period quantity value detail"},
    {"a14", kAssessment, "indicator subject period quantity value detail observed sample_size"},
    {"a15", kAssessment, "indicator subject period quantity value detail sample_size"},
    {"a16", kAssessment, "indicator subject period quantity value detail observed baseline"},
    {"a17", kAssessment, "indicator subject period quantity value detail observed sample_size missing_carats"},
    {"a18", kAssessment, "indicator subject period quantity value detail first_number"},
    {"a19", kAssessment, "indicator subject period quantity value detail observed sample_size"},
    {"a20", kAssessment, "indicator subject period quantity value detail first_number last_number"},
    {"a21", kAssessment, "indicator subject period quantity value detail sample_size"},
    {"a23", kAssessment, "indicator subject period quantity value detail observed baseline"},
    {"a24", kAssessment, "indicator subject period quantity value detail observed baseline"},
    {"a26", kAssessment, "indicator subject period quantity value detail"},
    {"a27", kAssessment, "indicator subject period quantity value detail observed sample_size"},
    {"a28", kAssessment, "indicator subject period quantity value detail", "observed baseline"},
    {"a29", kAssessment, "indicator subject period quantity value detail"},
    {"a30", kAssessment, "indicator subject period quantity value detail"},
    {"a31", kAssessment, "indicator subject period quantity value detail"},
    {"a32", kAssessment, "indicator subject period quantity value detail"},
    {"a33", kAssessment, "indicator subject period quantity value detail observed baseline"},
    {"a34", kAssessment, "indicator subject period quantity value detail observed baseline"},
    {"a35", kAssessment, "indicator subject period quantity value detail first_number last_number"},
    {"a36", kAssessment, "indicator subject period quantity value detail observed baseline first_number"},
    {"a37", kAssessment, "indicator subject period quantity value detail first_number"},
    {"a38", kAssessment, "indicator subject period quantity value detail observed sample_size"},
    {"a39", kAssessment, "indicator subject period quantity value detail first_number"},
    {"a40", kAssessment, "indicator subject period quantity value detail first_number"},
    {"a41", kAssessment, "indicator subject period quantity value detail first_number"},
    {"a42", kAssessment, "indicator subject period quantity value detail observed baseline"},
    {"a43", kAssessment, "indicator subject period quantity value detail observed baseline"},
    {"a44", kAssessment, "indicator subject period quantity value detail"},
    {"a45", kAssessment, "indicator subject period quantity value detail first_number"},
    {"a46", kAssessment, "indicator subject period quantity value detail first_number"},
    {"a47", kAssessment, "indicator subject period quantity value detail first_number"},
    {"anomalies", kAnomalies,
     "indicator subject period quantity value detail level observed baseline sample_size missing_carats "
     "first_number last_number"},
    {"anomalies_without_values", kAssessment,
     "indicator subject period quantity value detail level observed baseline sample_size missing_carats "
     "first_number last_number"},

    // Results that rows.cc and search.cc compute for one certificate number or search text.
    {"check", kPublic, "number genuine state issued changed as_of"},
    {"lookup", kPublic, "kind participant id is_exact"},
    {"search", kDerivedView,
     "found_by number state exporter importer exporter_trader importer_trader weight_centicarats parcels seals "
     "origin basis issuing_body issued expiry_date shipped receiving_body received received_centicarats "
     "received_parcels origins vouched_by receipt_vouched_by printed_number arrived acknowledgement_weight_centicarats "
     "acknowledgement_parcels acknowledgement_seals_intact acknowledgement_at dispute_at dispute_closed is_exact "
     "acknowledgement_seals_unreported issue_date receipt_date",
     "value_cents received_value_cents"},
    {"trace", kDerivedView,
     "way depth number drawn_centicarats state exporter importer origin weight_centicarats received_centicarats "
     "drawn_since_centicarats printed_number origins vouched_by receipt_vouched_by contested "
     "presented_twice replaces continues allocated sources_allocated written_off_centicarats left_centicarats added "
     "motion cause ban_exception"},
    {"shares", kDerivedView, "number kind name origins centicarats basis_points method allocated_centicarats"},
    {"custody_links", kDerivedView,
     "side kind record linked_kind linked_record drawn_centicarats share_centicarats record_share_centicarats "
     "weight_centicarats unlisted_centicarats origins vouched_by receipt_vouched_by state exporter importer issue_date "
     "printed_number contested presented_twice participant zone licence licence_kind holder mined licence_revoked "
     "buyer_signed allocated sources_allocated reexported_centicarats written_off_centicarats left_centicarats added "
     "motion cause ban_exception"},
    {"custody_corrections", kDerivedView,
     "kind record correction action step applied signed_by cause widens removed_origins before_state before_importer "
     "before_weight_centicarats before_received_centicarats before_zone before_licence "
     "before_origins before_licence_kind before_holder before_until_date before_cancelled before_allocated "
     "before_ship_date before_mined_date before_revoked after_state after_importer "
     "after_weight_centicarats after_received_centicarats after_zone after_licence "
     "after_origins after_licence_kind after_holder after_until_date after_cancelled after_allocated "
     "after_ship_date after_mined_date after_revoked"},
    {"mining_trace", kDerivedView,
     "depth kind record drawn_by drawn_centicarats share_centicarats licence licence_kind holder zone mined "
     "licence_revoked allocated"},
    {"origin_flows", kAssessment,
     "year quarter exporter importer origin centicarats grouped_centicarats allocated_centicarats "
     "confirmed_centicarats coverage"},
    {"holdings", kAssessment,
     "kind record state exporter importer quarter participant weight_centicarats centicarats allocated_centicarats "
     "passed_on_centicarats written_off_centicarats left_centicarats possible_centicarats "
     "possible_written_off_centicarats possible_left_centicarats allocated in_stock"},

    // Temporary views over the node's own refusals (refusals.cc).
    {"refusals", kLocalRefusals, "at party public_key action number reason envelope_id"},
    {"refusals_a24", kLocalRefusals, "indicator subject period quantity value detail observed baseline"},
    {"refusals_odd", kLocalRefusals, "indicator subject period quantity value detail"},

    // Internal tables and views.
    {"acting_participants", kInternalView},
    {"asked_indications", kInternalView},
    {"case_handlers", kInternalView},
    {"certificate_corrections", kInternalView},
    {"certificate_sides", kInternalTable, "number exporter importer"},
    {"checked_totals", kInternalView},
    {"cited_digests", kInternalView},
    {"closing_totals", kInternalView},
    {"corrected_dollars", kInternalView},
    {"corrected_shipments", kInternalView},
    {"corrected_supplements", kInternalTable, "key entry serial correction ends id at receipt_date centicarats",
     "cents"},
    {"correction_notice_start", kInternalView},
    {"duty_sign_correction", kInternalView},
    {"earlier_supplements", kInternalView},
    {"export_draws", kInternalView},
    {"confidentiality", kInternalSetting, "confidential_values"},
    {"connected_participants", kInternalView},
    {"contested_certificates", kInternalView},
    {"current_offices", kOfficeView},
    {"described_certificates", kInternalView},
    {"duplicate_certificates", kInternalView},
    {"duty_accept_offer", kInternalView},
    {"duty_act_on_recommendation", kInternalView},
    {"duty_agree_to_merger", kInternalView},
    {"duty_agree_to_plan", kInternalView},
    {"duty_answer_incident", kInternalView},
    {"duty_answer_indication", kInternalView},
    {"duty_answer_mission", kInternalView},
    {"duty_answer_statistics_query", kInternalView},
    {"duty_approve_office_key", kInternalView},
    {"duty_approve_key", kInternalView},
    {"duty_assess_application", kInternalView},
    {"duty_attend_meeting", kInternalView},
    {"duty_carry_out_decision", kInternalView},
    {"duty_causes", kInternalView},
    {"duty_close_incident", kInternalView},
    {"duty_close_motion", kInternalView},
    {"duty_comment_on_review_report", kInternalView},
    {"duty_complete_plan_step", kInternalView},
    {"duty_confirm_review", kInternalView},
    {"duty_hand_over_chair", kInternalView},
    {"duty_name_review_team", kInternalView},
    {"duty_prove_total", kInternalView},
    {"duty_publish_review_report", kInternalView},
    {"duty_register_viewing_key", kInternalView},
    {"duty_renew_key", kInternalView},
    {"duty_renew_measure", kInternalView},
    {"duty_restate_report", kInternalView},
    {"duty_sign_review_report", kInternalView},
    {"duty_verify_plan_step", kInternalView},
    {"duty_verify_recommendation", kInternalView},
    {"duty_vote_on_motion", kInternalView},
    {"duty_weigh_indication", kInternalView},
    {"duty_write_review_report", kInternalView},
    {"ended_supplements", kLookupView},
    {"former_publications", kInternalView},
    {"held_viewing_keys", kInternalTable, "participant serial"},
    {"importer_reports", kInternalView},
    {"named_subjects", kNamedSubjects},
    {"notice_of_applied_correction", kInternalView},
    {"notice_of_assigned_key", kInternalView},
    {"notice_of_corrected_shipment", kInternalView},
    {"notice_of_failed_correction", kInternalView},
    {"notice_of_motion", kInternalView},
    {"notice_of_recovery_key", kInternalView},
    {"notice_of_withdrawal", kInternalView},
    {"notice_of_write_quota", kInternalView},
    {"first_days", kInternalView},
    {"known_figures", kInternalView},
    {"late_bookings", kInternalTable,
     "key participant flow booked reversed is_supplement goods correction is_corrected delivery delivery_centicarats"},
    {"late_goods", kInternalView},
    {"moved_write_offs", kInternalView},
    {"odd_arrival", kInternalView},
    {"odd_arrivals", kInternalTable,
     "exporter importer quarter certificates short declared_centicarats missing_centicarats priced_centicarats "
     "received_centicarats unknown_prices unknown_centicarats",
     "priced_cents received_cents"},
    {"odd_arrivals_counted", kInternalView},
    {"odd_corrected_quarter", kInternalView},
    {"odd_corrected_quarters", kInternalTable, "participant flow period changed"},
    {"odd_corrected_quarters_counted", kInternalView},
    {"odd_corrections_due", kInternalTable, "number"},
    {"odd_corrections_due_counted", kInternalView},
    {"odd_departure", kInternalView},
    {"odd_departures", kInternalTable, "exporter importer month basis certificates centicarats mined"},
    {"odd_departures_counted", kInternalView},
    {"odd_digit", kInternalView},
    {"odd_digits", kInternalTable, "exporter year certificates", "first_of_cents"},
    {"odd_digits_counted", kInternalView},
    {"odd_gaps", kInternalTable, "number"},
    {"odd_gaps_counted", kInternalView},
    {"odd_issue", kInternalView},
    {"odd_issues", kInternalTable, "exporter issuing_body quarter certificates voided carats tens hundreds"},
    {"odd_issues_counted", kInternalView},
    {"odd_lacking_origins", kInternalTable, "number source origin"},
    {"odd_lacking_origins_counted", kInternalView},
    {"odd_middle_waits", kInternalView},
    {"odd_origin", kInternalView},
    {"odd_origins", kInternalTable, "exporter importer origin year first last"},
    {"odd_origins_counted", kInternalView},
    {"odd_outdated_waits", kInternalView},
    {"odd_price", kInternalView},
    {"odd_prices", kInternalTable, "exporter basis certificates", "carat_cents"},
    {"odd_prices_counted", kInternalView},
    {"odd_receipt", kInternalView},
    {"odd_resales", kInternalTable, "exporter quarter number centicarats drawn_centicarats", "cents bought_millicents"},
    {"odd_resales_counted", kInternalView},
    {"odd_resales_due", kInternalTable, "number"},
    {"odd_resales_due_counted", kInternalView},
    {"odd_returns", kInternalTable, "number home quarter at"},
    {"odd_returns_counted", kInternalView},
    {"odd_sale", kInternalView},
    {"odd_sales", kInternalTable, "exporter importer year exporter_trader importer_trader certificates centicarats"},
    {"odd_sales_counted", kInternalView},
    {"odd_states", kInternalView},
    {"odd_usual_waits", kInternalTable, "receiving_body year_to middle spread"},
    {"odd_usual_waits_counted", kInternalView},
    {"odd_wait", kInternalView},
    {"odd_waits", kInternalTable, "receiving_body month certificates days"},
    {"odd_waits_counted", kInternalView},
    {"odd_waits_due", kInternalTable, "receiving_body month"},
    {"odd_waits_due_counted", kInternalView},
    {"office_today", kOfficeView},
    {"office_work_queue", kOfficeView},
    {"one_sided_corrections", kInternalView},
    {"one_sided_draws", kInternalView},
    {"one_sided_origins", kInternalView},
    {"one_sided_write_offs", kInternalView},
    {"open_incident_reports", kInternalView},
    {"opening_days", kInternalView},
    {"opening_stock", kInternalView},
    {"outdated_reports", kInternalView},
    {"overwritten_imports", kInternalView},
    {"overwritten_versions", kInternalView},
    {"packed_certificates", kInternalTable, "issued number facts origins goods zone exporter"},
    {"packed_certificates_counted", kInternalView},
    {"partial_coverage", kInternalView},
    {"proven_quarters", kInternalView},
    {"proven_spans", kInternalView},
    {"public_citations", kInternalView},
    {"public_dollars", kInternalView},
    {"public_reports", kInternalView},
    {"ranked_parameter_changes", kInternalView},
    {"receipts_in_declared_stock", kInternalView},
    {"received_stock", kInternalView},
    {"recent_proposals", kLookupView},
    {"record_ids", kRecordIds},
    {"recording_events", kUnfilteredInternalView},
    {"redirections", kLookupView},
    {"reexports_lacking_origins", kInternalView},
    {"report_versions", kInternalView},
    {"restricted_origins", kInternalView},
    {"review_team_members", kInternalView},
    {"rule_constants", kInternalView},
    {"rules_features", kInternalView},
    {"shipments_in_declared_stock", kInternalView},
    {"stated_weights", kInternalView},
    {"stock_by_origin", kInternalView},
    {"stock_counted", kInternalView},
    {"stock_holder", kInternalView},
    {"stock_holders", kInternalSetting, "code acting"},
    {"stock_holders_counted", kInternalView},
    {"stock_lots", kStockLots,
     "participant source partner origin since left_centicarats origins vouched_by frozen owner frozen_centicarats "
     "received_date motion reexported_centicarats written_off_centicarats"},
    {"stock_lots_counted", kInternalView},
    {"stock_statements", kInternalView},
    {"stock_sums", kStockSums,
     "participant owner origins lots received_centicarats reexported_centicarats written_off_centicarats "
     "left_centicarats frozen_centicarats"},
    {"stock_sums_counted", kInternalView},
    {"stock_summands", kInternalView},
    {"stock_totals_counted", kInternalView},
    {"supplement_shifts", kInternalView},
    {"tolerances", kInternalView},
    {"unchecked_values", kInternalTable, "key entry participant flow booked reversed is_omitted"},
    {"usable_decisions", kInternalView},
    {"viewing_key_serials", kInternalTable, "participant serial"},
    {"value_privacy", kInternalView},
};

}  // namespace
}  // namespace audiences

std::span<const TablePolicy> view_policies() {
  return audiences::kViewPolicies;
}

}  // namespace kimberlite::tables
