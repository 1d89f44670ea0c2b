#include "node/ledger/documents/documents.h"

#include <algorithm>
#include <optional>
#include <string>

#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/documents/document_quota.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/reviews/review_record.h"
#include "node/ledger/subjects.h"
#include "proto/base/encoding.h"
#include "proto/messages/document.h"

namespace kimberlite::ledger {
namespace {

std::string own_document_key(const Context& context, std::string_view digest) {
  return key_of<v1::DocumentRecord>(concat({context.signer.party(), "-", to_hex(digest)}));
}

bool is_current_observer(const Context& context, std::string_view code) {
  const auto observer = context.transaction.find<v1::ObserverRecord>(code);
  return observer && observer->left_ms() == 0;
}

Result<void> check_document_readers(const Context& context, const v1::DocumentAdd& event) {
  for (const std::string& reader : event.readers()) {
    if (std::ranges::count(event.readers(), reader) > 1)
      return fail(Reason::FIELD_OUT_OF_RANGE, "readers", concat({reader, " is listed twice"}),
                  "List each reader once.");
    const bool is_applicant =
        context.transaction.contains(key_of<v1::ApplicationRecord>(reader)) && !is_member(context, reader);
    if (!is_applicant && !is_current_observer(context, reader))
      return fail(Reason::NOT_A_PARTICIPANT, "readers", concat({reader, " is neither an observer nor an applicant"}),
                  "List only those, because participants can read every document.");
  }
  return {};
}

/// Copies the facts about the report's signatures from the review that `event` names.
Result<void> name_review(const Context& context, const v1::DocumentAdd& event, v1::DocumentRecord& document) {
  auto review = find_review(context, event.review());
  if (!review) return fail(review.error().reason, "review", review.error().message);
  const std::string& party = context.signer.party();
  if (party != review->leader() && party != review->participant() && party != acting_chair(context))
    return fail(
        Reason::SIGNER_NOT_AUTHORISED, "review",
        "only the team's leader, the reviewed participant or the Chair can add a file as the report of a review",
        "Omit the review.");
  if (review->state() != v1::REVIEW_STATE_PUBLISHED)
    return fail(Reason::WRONG_STATE, "review", concat({"the report of ", event.review(), " is not published yet"}),
                "Omit the review, and name it when you publish the report.");
  if (review->digest() != event.digest())
    return fail(Reason::WRONG_DIGEST, "review", concat({"this file is not the published report of ", event.review()}));

  document.set_review(review->id());
  document.set_reviewed(review->participant());
  document.set_review_leader(review->leader());
  document.clear_review_signers();
  if (!review->history()) document.add_review_signers(review->leader());
  for (const v1::ReviewSignature& signature : review->signatures())
    if (signature.dissent().empty() && signature.dissent_digest().empty())
      document.add_review_signers(signature.party());
  document.set_review_team_size(static_cast<std::uint32_t>(1 + review->governments_size() + review->observers_size()));
  document.set_review_published_ms(review->published_ms());
  return {};
}

}  // namespace

Result<void> apply(Context& context, const v1::DocumentAdd& event) {
  if (!is_current_observer(context, context.signer.party())) TRY(require_member(context));
  TRY(check_document_size(event.bytes()));
  TRY(check_document_readers(context, event));

  std::string key = own_document_key(context, event.digest());
  std::optional<v1::DocumentRecord> record = context.transaction.load<v1::DocumentRecord>(key);
  if (!record || record->withdrawn_ms() != 0) {
    TRY(charge_document_quota(context, event.bytes()));
    record.emplace();
    record->set_party(context.signer.party());
    record->set_digest(event.digest());
    record->set_bytes(event.bytes());
    record->set_type(event.type());
    record->set_added_ms(context.now.value);
  } else if (record->bytes() != event.bytes() || record->type() != event.type()) {
    return fail(Reason::EXISTS_ALREADY, record->bytes() != event.bytes() ? "bytes" : "type",
                concat({context.signer.party(), " has already added this file with another size or type"}),
                "Repeat the earlier values, or withdraw the document first.");
  }
  record->set_audience(event.audience());
  *record->mutable_readers() = event.readers();
  if (!event.review().empty()) TRY(name_review(context, event, *record));
  context.transaction.store(std::move(key), *record);
  return {};
}

Result<void> apply(Context& context, const v1::DocumentWithdraw& event) {
  std::string key = own_document_key(context, event.digest());
  std::optional<v1::DocumentRecord> record = context.transaction.load<v1::DocumentRecord>(key);
  if (!record)
    return fail(Reason::NOT_FOUND, "digest",
                concat({context.signer.party(), " has not added a document with this digest"}),
                "Only the party that added a document can withdraw it, so check the digest and the signing key.");
  if (record->withdrawn_ms() != 0)
    return fail(Reason::WRONG_STATE, "digest", "the document is already withdrawn", "No further action is needed.");
  record->set_withdrawn_ms(context.now.value);
  record->set_cause(event.cause());
  context.transaction.store(std::move(key), *record);
  return {};
}

const Subject kDocuments = handlers_of<v1::DocumentAdd, v1::DocumentWithdraw>;

}  // namespace kimberlite::ledger
