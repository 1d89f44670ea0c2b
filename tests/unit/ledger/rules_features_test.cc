// Pins the features of each released rules version. Old logs replay with them, so these lists never change. A new
// version gets a test of its own when it is released.
#include "proto/rules_features.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <set>
#include <string_view>
#include <vector>

#include "node/ledger/rules_version/rules_version.h"

namespace kimberlite::ledger {
namespace {

/// Returns the names of the features that `version` has and the version before it lacks.
std::vector<std::string_view> features_added_by(std::uint32_t version) {
  std::vector<std::string_view> names;
  for (const RulesFeatureRow& row : kRulesFeatures)
    if (has_feature(version, row.feature) && !has_feature(version - 1, row.feature)) names.push_back(row.name);
  return names;
}

TEST(RulesFeatures, Version1AndAnAbsentVersionHaveNone) {
  for (const RulesFeatureRow& row : kRulesFeatures) {
    EXPECT_FALSE(has_feature(0, row.feature)) << row.name;
    EXPECT_FALSE(has_feature(kFirstRulesVersion, row.feature)) << row.name;
  }
}

TEST(RulesFeatures, Version2IsFrozen) {
  const std::vector<std::string_view> released{"correction_limit_from_first_weight",
                                               "measures_noted_on_arrival",
                                               "import_bans",
                                               "missing_parcels_make_receipt_short",
                                               "replacement_checks_trade_bars",
                                               "technical_number_needs_own_prefix",
                                               "export_notes",
                                               "closed_areas",
                                               "trader_registry",
                                               "admission_by_motion",
                                               "mergers",
                                               "exit_reason_recorded",
                                               "partial_export_measure",
                                               "removal_ends_membership",
                                               "vice_chair_presides_after_chair_leaves",
                                               "key_registration_needs_membership",
                                               "key_ownership_proof",
                                               "recovery_keys",
                                               "candidate_nodes",
                                               "unknown_party_is_not_a_participant",
                                               "printable_text_only"};
  EXPECT_THAT(features_added_by(2), testing::UnorderedElementsAreArray(released));
}

TEST(RulesFeatures, Version3IsFrozen) {
  const std::vector<std::string_view> released{"prefix_digits",
                                               "certificates_from_before_joining",
                                               "receipt_needs_value_and_parcels",
                                               "supplement_needs_id",
                                               "incident_reports_closed_separately",
                                               "motion_carries_event",
                                               "any_participant_closes_motion",
                                               "supports_fixed_at_opening",
                                               "no_objection_in_own_case",
                                               "delegate_keys",
                                               "vice_chair_selection_needs_motion",
                                               "vice_chair_may_take_over",
                                               "replaceable_minutes",
                                               "attendance_checked",
                                               "recommendations_to_all",
                                               "independent_recommendation_verifier",
                                               "report_year_range",
                                               "report_amount_limit",
                                               "whole_year_production",
                                               "visit_postponement",
                                               "signed_findings",
                                               "no_wait_for_keyless_applicant",
                                               "fixed_observer_kinds",
                                               "network_start_recorded",
                                               "applicant_keys",
                                               "admission_needs_member_states",
                                               "merger_record_per_pair",
                                               "deferred_validator_removal",
                                               "delayed_recovery_key_change",
                                               "recovery_key_vetoes_assigned_key",
                                               "schema_signer_check",
                                               "party_owned_ids",
                                               "per_party_entry_limit",
                                               "visible_text_only",
                                               "salted_records",
                                               "write_quota"};
  EXPECT_THAT(features_added_by(3), testing::UnorderedElementsAreArray(released));
}

TEST(RulesFeatures, Version4IsFrozen) {
  const std::vector<std::string_view> released{"meeting_notice",
                                               "reserved_matters",
                                               "motion_duration_limit",
                                               "motions_lapse",
                                               "votes_of_members_only",
                                               "parameter_changes_by_date",
                                               "motions_cannot_be_preempted",
                                               "ids_name_only_their_party",
                                               "review_rounds",
                                               "delegates_do_clerical_work",
                                               "every_key_proves_possession",
                                               "recovery_key_ends_with_its_key",
                                               "recovery_keys_per_party",
                                               "every_recovery_key_is_delayed",
                                               "delayed_withdrawal",
                                               "recovery_undoes_recent_acts",
                                               "signer_checked_for_each_event",
                                               "quota_spares_remedies",
                                               "offices_manage_traders",
                                               "only_members_accuse",
                                               "answered_duplicate_is_warning",
                                               "late_entries_checked_on_their_day",
                                               "ship_and_receipt_days",
                                               "restated_acknowledgements",
                                               "nothing_before_genesis_time",
                                               "unconnected_participants",
                                               "origin_sets",
                                               "note_weight_limit"};
  EXPECT_THAT(features_added_by(4), testing::UnorderedElementsAreArray(released));
}

TEST(RulesFeatures, Version5IsFrozen) {
  const std::vector<std::string_view> released{"corrections",
                                               "true_dates_at_any_time",
                                               "further_origins",
                                               "supplement_passes_bans",
                                               "embargo_by_motion",
                                               "bans_state_their_start",
                                               "administrators",
                                               "validity_as_printed",
                                               "digits_as_printed",
                                               "minimum_tolerance",
                                               "history_is_not_booked",
                                               "closures_follow_notes",
                                               "replacement_after_restriction",
                                               "licence_valid_when_mined"};
  EXPECT_THAT(features_added_by(5), testing::UnorderedElementsAreArray(released));
}

TEST(RulesFeatures, Version6IsFrozen) {
  EXPECT_THAT(features_added_by(6), testing::UnorderedElementsAre("mixed_production", "production_at_any_age",
                                                                  "return_to_paper", "departures_wait_for_seat"));
}

TEST(RulesFeatures, NewestSupportedVersionHasAll) {
  for (const RulesFeatureRow& row : kRulesFeatures)
    EXPECT_TRUE(has_feature(newest_supported_rules_version(), row.feature)) << row.name;
}

TEST(RulesFeatures, NamesAreUnique) {
  std::set<std::string_view> names;
  for (const RulesFeatureRow& row : kRulesFeatures) EXPECT_TRUE(names.insert(row.name).second) << row.name;
}

}  // namespace
}  // namespace kimberlite::ledger
