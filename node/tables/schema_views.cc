#include "node/tables/schema_views.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <google/protobuf/descriptor.h>

#include <initializer_list>
#include <string_view>
#include <utility>

#include "kimberlite/v1/certificate_state.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/access/reader.h"
#include "node/ledger/reviews/reviews.h"
#include "node/ledger/values/booked_values.h"
#include "proto/base/assert.h"
#include "proto/base/formats.h"
#include "proto/genesis/parameter_defaults.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"

namespace kimberlite::tables {
namespace {

using google::protobuf::EnumDescriptor;

/// The ids of the duties that do not follow from a certificate's state alone, each with the event that ends it. An id
/// never changes.
constexpr std::pair<std::string_view, std::string_view> kOtherDuties[] = {
    {"waits_for_an_expert", "cert.coapprove"},
    {"to_void", "cert.void"},
    {"to_expire", "cert.expire"},
    {"to_close", "cert.close"},
    {"report_of_trade", "stats.trade"},
    {"report_of_production", "stats.production"},
    {"report_of_year", "report.annual"},
    {"motion", "motion.support"},
    {"motion_to_close", "motion.close"},
    {"recommendation", "recommendation.progress"},
    {"recommendation_to_verify", "recommendation.progress"},
    {"mission_to_answer", "review.answer"},
    {"team_to_name", "review.team"},
    {"review_report", "review.report"},
    {"report_to_sign", "review.sign"},
    {"report_to_comment_on", "review.comment"},
    {"report_to_publish", "review.publish"},
    {"indication_to_weigh", "indication.weigh"},
    {"indication_to_answer", "indication.note"},
    {"plan_to_agree", "plan.agree"},
    {"plan_step", "plan.progress"},
    {"step_to_verify", "plan.progress"},
    {"question_on_statistics", "stats.answer"},
    {"incident_to_answer", "cert.close_incident"},
    {"incident_to_close", "cert.close_incident"},
    {"measure", "measure.renew"},
    {"application_to_assess", "roll.assess"},
    {"offer_to_accept", "assistance.accept"},
    {"merger_to_agree", "participant.merge"},
    {"key_to_renew", "key.register"},
    {"key_to_approve", "key.approve"},
    {"office_key_to_approve", "key.approve"},
    {"meeting", "meeting.sign_in"},
    {"handover", "chair.handover"},
    {"review_to_confirm", "review.confirm"},
    {"export_note_to_add", "export.note"},
    {"to_replace", "cert.replace"},
    {"discrepancy", "receipt.confirm"},
    {"stock_to_compare", "receipt.confirm"},
    {"dispute", "receipt.close_dispute"},
    {"confirmation_to_request", "receipt.record"},
    {"contest_to_answer", "cert.answer_contest"},
    {"to_attest", "cert.attest"},
    {"viewing_key_to_register", "key.viewing"},
    {"viewing_key_to_renew", "key.viewing"},
    {"exports_to_prove", "stats.prove"},
    {"imports_to_prove", "stats.prove"},
    {"report_to_restate", "stats.trade"},
    {"correction_to_sign", "correct.sign"},
    {"origin_to_add", "correct.certificate"},
};

/// The duties and notices that no fixed event ends, each with advice on what to do.
constexpr std::pair<std::string_view, std::string_view> kDutiesWithoutEvent[] = {
    {"decision_to_carry_out", "Send the event that the motion allows"},
    {"motion_about_you", "Read the motion. If you disagree, object or ask another participant to object"},
    {"decision_about_you", "Read the adopted motion, which can now be carried out"},
    {"key_assigned", "If the new key is not yours, revoke it with your recovery key before it takes effect"},
    {"withdrawal", "If you did not sign the withdrawal, replace your root key with your recovery key"},
    {"recovery_key_change", "If you did not sign this change, have your root key replaced before it takes effect"},
    {"duplicate_reported", "Check the certificate before you release any goods with this number"},
    {"presented_twice", "Ask the exporter which certificate is genuine"},
    {"value_does_not_open", "Hold the goods and ask for a correction, or confirm the value on the printed certificate"},
    {"correction_needs_motion", "Open a motion that signs the correction, because no party can"},
    {"correction_applied", "Read what has changed, and update your own files"},
    {"correction_refused", "Read the reason, and propose another correction if the entry is still wrong"},
    {"correction_lapsed", "Propose the correction again if the entry is still wrong"},
    {"revision_to_print", "Print the new revision, and send it to the importer"},
    {"shipment_corrected", "Read what the exporter changed, and check the ledger before you release these goods"},
    {"stock_to_settle",
     "If the lot lacks these goods, sign a cert note with the exact text \"not in opening stock\". If a write-off "
     "already covers them, do not repeat it, but sign the note \"written off as ID\" with its id. Otherwise write "
     "them off the lot as never_there, with only this number as the cause"},
    {"write_quota", "Check which keys are writing, or propose a higher daily_kilobytes"},
};

/// Returns `text` as an SQL string literal, or NULL if it is empty.
std::string sql_text(std::string_view text) {
  if (text.empty()) return "NULL";
  std::string all = "'";
  for (const char c : text) all += c == '\'' ? "''" : std::string(1, c);
  return all + "'";
}

const EventKind& event_named(std::string_view name) {
  const EventKind* kind = event_kind_named(name);
  KIMBERLITE_ASSERT(kind != nullptr, std::string(name));
  return *kind;
}

/// Returns who signs this certificate event: "exporter", "importer" or "expert". Among certificate duties, only an
/// expert signs with a party's own key rather than an office key.
std::string_view side_of(const EventKind& kind) {
  switch (kind.option->signed_by()) {
    case v1::EventOption::EXPORTING_BODY:
      return "exporter";
    case v1::EventOption::IMPORTING_BODY:
      return "importer";
    default:
      KIMBERLITE_ASSERT(kind.option->signed_by() == v1::EventOption::OWN_KEY, std::string(kind.name));
      return "expert";
  }
}

std::string duties() {
  std::string rows;
  const auto add_row = [&rows](std::initializer_list<std::string_view> cells) {
    std::string_view separator = rows.empty() ? "\n  (" : ",\n  (";
    for (const std::string_view cell : cells) rows.append(std::exchange(separator, ", ")).append(sql_text(cell));
    rows += ")";
  };
  const auto add = [&](std::string_view duty, std::string_view event, std::string_view state, std::string_view side) {
    add_row({duty, event, event_named(event).option->help(), state, side});
  };
  const EnumDescriptor& states = *v1::CertificateState_descriptor();
  for (int index = 0; index < states.value_count(); ++index)
    for (const v1::NextStep& next : states.value(index)->options().GetExtension(v1::means).next())
      if (!next.duty().empty())
        add(absl::StrReplaceAll(next.duty(), {{" ", "_"}}), next.event(), value_name(*states.value(index)),
            side_of(event_named(next.event())));
  for (const auto& [duty, event] : kOtherDuties) add(duty, event, "", "");
  for (const auto& [duty, advice] : kDutiesWithoutEvent) add_row({duty, "", advice, "", ""});
  return "CREATE VIEW duties(duty, event, next, state, side, duty_id) AS\n"
         "SELECT replace(column1, '_', ' '), column2, column3, column4, column5, column1 FROM (VALUES" +
         rows + ");";
}

std::string review_terms() {
  std::string rows;
  for (int kind = v1::REVIEW_KIND_VISIT; kind <= v1::ReviewKind_MAX; ++kind)
    rows.append(rows.empty() ? "\n  (" : ",\n  (")
        .append(sql_text(value_name(*v1::ReviewKind_descriptor()->FindValueByNumber(kind))))
        .append(", ")
        .append(std::to_string(ledger::report_days(static_cast<v1::ReviewKind>(kind))))
        .append(", ")
        .append(std::to_string(ledger::kReviewCommentDays))
        .append(")");
  return "CREATE VIEW review_terms(kind, report_days, comment_days) AS VALUES" + rows + ";";
}

/// Returns the view `parameters_now`. Parameter changes are stored in the order of their adoption. As in the ledger
/// rules, the change that took effect last applies. On equal dates, and under old rules versions, the last stored
/// change that has taken effect applies. That is the one with the highest `rank`, also in the view `tolerances`, which
/// serves for earlier times.
std::string parameters_now() {
  std::vector<std::string> columns;
  const google::protobuf::Descriptor& parameters = *v1::Parameters::descriptor();
  for (int index = 0; index < parameters.field_count(); ++index) {
    const std::string& name = parameters.field(index)->name();
    columns.push_back(
        absl::StrCat("  coalesce(max(iif(parameter = '", name, "', value, NULL)), parameters_", name, ") AS ", name));
  }
  return "CREATE VIEW ranked_parameter_changes AS SELECT parameter, value, julianday(\"from\") AS since,\n"
         "  row_number() OVER (ORDER BY iif(parameter_changes_by_date, julianday(\"from\"), 0), entry) AS rank\n"
         "FROM network_parameter_changes, rules_features;"
         "CREATE VIEW tolerances AS SELECT parameters_tolerance_basis_points AS value, 0 AS since, 0 AS rank FROM "
         "network\n"
         "UNION ALL SELECT value, since, rank FROM ranked_parameter_changes WHERE parameter = 'tolerance_basis_points';"
         "CREATE VIEW parameters_now AS SELECT\n" +
         absl::StrJoin(columns, ",\n") +
         "\nFROM network LEFT JOIN (SELECT parameter, value, max(rank) FROM ranked_parameter_changes, tables\n"
         "  WHERE since <= julianday(clock) GROUP BY parameter) GROUP BY key;";
}

/// Returns the view `rules_features`: one row, with a column for each feature that is true if the network's rules
/// version has the feature.
std::string rules_features_view() {
  std::vector<std::string> columns;
  columns.reserve(kRulesFeatures.size() + 1);
  columns.push_back(
      absl::StrCat("  version >= ", event_named("stock.write_off").option->since(), " AS has_write_offs"));
  for (const RulesFeatureRow& row : kRulesFeatures)
    columns.push_back(absl::StrCat("  version >= ", row.since, " AS ", std::string(row.name)));
  return absl::StrCat("CREATE VIEW rules_features AS SELECT\n", absl::StrJoin(columns, ",\n"),
                      "\nFROM (SELECT max(rules_number, ", kFirstRulesVersion, ") AS version FROM network);");
}

std::string rule_constants() {
  return absl::StrCat("CREATE VIEW rule_constants AS SELECT ", kMotionValidDaysDefault,
                      " AS default_motion_valid_days, ", kDailyKilobytesDefault, " AS default_daily_kilobytes, ",
                      kLateEntryDaysDefault, " AS default_late_entry_days, ", access::kProvenTotalDelayQuarters,
                      " AS proven_total_delay_quarters, ", ledger::kTotalCertificatesMin,
                      " AS total_certificates_min;");
}

}  // namespace

std::string schema_views() {
  return parameters_now() + duties() + review_terms() + rules_features_view() + rule_constants();
}

bool is_duty_about_certificate(std::string_view record, std::string_view about) {
  return (record.empty() || record == "incident") && is_certificate_id(about);
}

}  // namespace kimberlite::tables
