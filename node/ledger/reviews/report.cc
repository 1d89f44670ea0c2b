// Event handlers for a review team's report. The leader writes it, the members sign it or dissent, and the reviewed
// participant comments on it. It can be published once all of them have responded or the deadline has passed.
//
// Observers read the whole log of a network with confidential values. There the events carry only digests of the
// findings, dissents and comments until the report is published.
#include <algorithm>
#include <string>
#include <string_view>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/reviews/review_record.h"
#include "node/ledger/reviews/reviews.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

constexpr int kCommentsMax = 20;

bool is_team_member(const v1::ReviewRecord& record, const std::string& party) {
  return std::ranges::contains(record.governments(), party) || std::ranges::contains(record.observers(), party);
}

int team_size(const v1::ReviewRecord& record) {
  return record.governments_size() + record.observers_size();
}

/// Fails with PERIOD_NOT_ENDED if a signature or the reviewed participant's comment is missing and the deadline has not
/// passed.
Result<void> check_responses_complete(const Context& context, const v1::ReviewRecord& record) {
  const TimeMs end{record.reported_ms() + kReviewCommentDays * kDayMs};
  if (context.now.value >= end.value) return {};
  const bool all_signed = record.signatures_size() == team_size(record);
  // An applicant without a key cannot comment, so the report does not wait for it.
  const bool cannot_comment = context.has(RulesFeature::kNoWaitForKeylessApplicant) &&
                              !is_member(context, record.participant()) &&
                              !applied_with_key(context, record.participant());
  if (all_signed && (record.commented() || cannot_comment)) return {};
  return fail(Reason::PERIOD_NOT_ENDED, "id",
              concat({"the report cannot be published yet, because ", all_signed ? record.participant() : "the team",
                      " has until ", format_time(end), all_signed ? " to comment" : " to sign"}),
              all_signed ? "Publish it after the comment arrives, or after that time."
                         : "Wait until that time, or until all team members have signed and the "
                           "participant has commented.");
}

/// Fails with WRONG_STATE unless more than half of the team members have signed without dissent.
Result<void> check_team_majority(const v1::ReviewRecord& record) {
  const auto agree = std::ranges::count_if(record.signatures(), [](const v1::ReviewSignature& signature) {
    return signature.dissent().empty() && signature.dissent_digest().empty();
  });
  if (2 * agree > team_size(record)) return {};
  return fail(Reason::WRONG_STATE, "id",
              concat({"only ", std::to_string(agree), " of ", std::to_string(team_size(record)),
                      " team members have signed without dissent, but the report can be published only when more than ",
                      "half have done so"}),
              "Collect more signatures, or file a revised report.");
}

std::unexpected<Error> refuse_unpublished_text(std::string field, std::string_view digest_field) {
  return fail(Reason::TEXT_IS_CONFIDENTIAL, std::move(field),
              "observers read the whole log of this network, so this text must stay off the ledger until the report is "
              "published",
              concat({"Give its digest instead (", digest_field, ")."}));
}

/// Checks the findings that `review.publish` reveals against the digest that the team has signed.
Result<void> check_revealed_findings(const v1::ReviewRecord& record, const v1::ReviewPublish& event) {
  // Findings without a salt could be split differently between the salt and the first finding.
  const bool is_salted = event.findings().empty() || !event.findings_salt().empty();
  if (is_salted && digest_of_findings(event.findings(), event.findings_salt()) == record.findings_digest()) return {};
  return fail(Reason::WRONG_STATE, "findings",
              "the findings and their salt do not match the digest that the team has signed",
              "Get both from the team's leader, and publish them unchanged.");
}

/// Adds the text of a dissent after publication, for a member that gave its digest before.
Result<void> reveal_dissent(Context& context, v1::ReviewRecord& record, const v1::ReviewSign& event) {
  const auto own = std::ranges::find(*record.mutable_signatures(), context.signer.party(), &v1::ReviewSignature::party);
  if (own == record.mutable_signatures()->end() || own->dissent_digest().empty() || !own->dissent().empty() ||
      event.dissent().empty())
    return fail(Reason::WRONG_STATE, "id",
                "the report is published, so a member can only add the text of its earlier dissent, and only once",
                "No other action is needed.");
  own->set_dissent(event.dissent());
  store(context, record);
  return {};
}

}  // namespace

Result<void> apply(Context& context, const v1::ReviewReport& event) {
  TRY_ASSIGN(auto record, find_review(context, event.id()));
  if (record.state() != v1::REVIEW_STATE_REPORTED) TRY(check_state(record, v1::REVIEW_STATE_TEAM_NAMED));
  TRY(require_root_of(context, record.leader()));
  if (day_of(context.now) < record.to_day())
    return fail(
        Reason::PERIOD_NOT_ENDED, "id",
        concat({"the report cannot be filed before the last day of the review, ", format_date(record.to_day())}));
  if (has_confidential_values(context) && !event.findings().empty())
    return refuse_unpublished_text("findings", "findings_digest");
  record.set_digest(event.digest());
  *record.mutable_findings() = event.findings();
  if (context.has(RulesFeature::kSignedFindings))
    record.set_findings_digest(event.findings_digest().empty() ? digest_of_findings(event.findings(), "")
                                                               : event.findings_digest());
  record.set_reported_ms(context.now.value);
  record.set_state(v1::REVIEW_STATE_REPORTED);
  // Signatures and comments on an earlier text do not count for this one.
  record.clear_signatures();
  record.clear_commented();
  store(context, record);
  return {};
}

Result<void> apply(Context& context, const v1::ReviewSign& event) {
  TRY_ASSIGN(auto record, find_review(context, event.id()));
  const bool reveals = has_confidential_values(context) && record.state() == v1::REVIEW_STATE_PUBLISHED;
  if (!reveals) TRY(check_state(record, v1::REVIEW_STATE_REPORTED));
  const std::string& party = context.signer.party();
  if (!signed_by_root_or_observer(context) || !is_team_member(record, party))
    return refuse_signer(context.signer, "a member of the review team other than its leader");
  if (event.digest() != record.digest())
    return fail(Reason::WRONG_STATE, "digest",
                "the digest (the document's fingerprint) that you gave does not match the team leader's latest report",
                "Read the latest report, and sign again with its digest.");
  // Without this check, the leader could change the findings while a member's signature is in flight.
  if (context.has(RulesFeature::kSignedFindings) && event.findings_digest() != record.findings_digest())
    return fail(
        Reason::WRONG_STATE, "findings_digest",
        "the digest does not match the report's current findings, so you signed a different version of the findings",
        "Read the current findings, and sign again.");
  if (reveals) return reveal_dissent(context, record, event);
  if (has_confidential_values(context) && !event.dissent().empty())
    return refuse_unpublished_text("dissent", "dissent_digest");
  auto& signatures = *record.mutable_signatures();
  const auto earlier = std::ranges::find(signatures, party, &v1::ReviewSignature::party);
  v1::ReviewSignature& signature = earlier == signatures.end() ? *signatures.Add() : *earlier;
  signature.set_party(party);
  signature.set_dissent(event.dissent());
  signature.set_dissent_digest(event.dissent_digest());
  signature.set_at_ms(context.now.value);
  store(context, record);
  return {};
}

Result<void> apply(Context& context, const v1::ReviewComment& event) {
  TRY_ASSIGN(auto record, find_review(context, event.id()));
  TRY(require_root_of(context, record.participant()));
  if (record.state() != v1::REVIEW_STATE_PUBLISHED) TRY(check_state(record, v1::REVIEW_STATE_REPORTED));
  const bool needs_digest = has_confidential_values(context) && record.state() != v1::REVIEW_STATE_PUBLISHED;
  if (needs_digest && !event.text().empty()) return refuse_unpublished_text("text", "digest");
  if ((needs_digest ? event.digest() : event.text()).empty())
    return fail(Reason::MISSING_FIELD, needs_digest ? "digest" : "text", "this field is required");
  if (record.comments_size() >= kCommentsMax)
    return fail(Reason::RECORD_FULL, "id",
                concat({"the review already has the maximum of ", std::to_string(kCommentsMax), " comments"}));
  v1::ReviewRemark& comment = *record.add_comments();
  comment.set_text(event.text());
  comment.set_digest(event.digest());
  comment.set_at_ms(context.now.value);
  record.set_commented(true);
  store(context, record);
  return {};
}

Result<void> apply(Context& context, const v1::ReviewPublish& event) {
  TRY_ASSIGN(auto record, find_review(context, event.id()));
  TRY(check_state(record, v1::REVIEW_STATE_REPORTED));
  if (!signed_by_root_of(context, record.leader())) TRY(require_impartial_chair(context, record.participant()));
  TRY(check_responses_complete(context, record));
  TRY(check_team_majority(record));
  if (has_confidential_values(context)) {
    TRY(check_revealed_findings(record, event));
    *record.mutable_findings() = event.findings();
  }
  record.set_state(v1::REVIEW_STATE_PUBLISHED);
  record.set_published_ms(context.now.value);
  store(context, record);
  return {};
}

}  // namespace kimberlite::ledger
