#include "cli/documents/document_addition.h"

#include <algorithm>
#include <iterator>

#include "kimberlite/v1/roll.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/transaction.h"
#include "proto/messages/document.h"

namespace kimberlite::cli {
namespace {

bool is_applicant_now(const AdditionContext& context, const std::string& code) {
  const ledger::Transaction records(context.state);
  return records.find<v1::ApplicationRecord>(code) && !ledger::is_member_at(records, code, context.now);
}

bool is_observer_now(const AdditionContext& context, const std::string& code) {
  const auto observer = ledger::Transaction(context.state).find<v1::ObserverRecord>(code);
  return observer && observer->left_ms() == 0;
}

bool acts_as_chair(const AdditionContext& context) {
  return context.party == ledger::acting_chair(facts::RulesView(context.state, context.now).context());
}

}  // namespace

std::optional<v1::DocumentRecord> current_document(const AdditionContext& context, const Digest& digest) {
  auto record = ledger::Transaction(context.state).find<v1::DocumentRecord>(DocumentId{context.party, digest}.text());
  return record && record->withdrawn_ms() == 0 ? record : std::nullopt;
}

std::optional<v1::ReviewRecord> review_with_id(const AdditionContext& context, const std::string& id) {
  return ledger::Transaction(context.state).find<v1::ReviewRecord>(id);
}

std::vector<std::string> remaining_readers(const AdditionContext& context, const v1::DocumentRecord& record) {
  std::vector<std::string> readers;
  std::ranges::copy_if(record.readers(), std::back_inserter(readers), [&](const std::string& code) {
    return is_observer_now(context, code) || is_applicant_now(context, code);
  });
  return readers;
}

std::vector<std::string> excluded_report_readers(const AdditionContext& context, const v1::ReviewRecord& review,
                                                 const v1::DocumentAdd& event) {
  std::vector<std::string> readers;
  if (event.audience() == v1::DOCUMENT_AUDIENCE_PARTICIPANTS)
    std::ranges::copy_if(review.observers(), std::back_inserter(readers),
                         [&](const std::string& code) { return is_observer_now(context, code); });
  if (event.audience() != v1::DOCUMENT_AUDIENCE_PUBLIC && is_applicant_now(context, review.participant()))
    readers.push_back(review.participant());
  std::erase_if(readers, [&](const std::string& code) { return std::ranges::count(event.readers(), code) > 0; });
  return readers;
}

bool may_name_review(const AdditionContext& context, const v1::ReviewRecord& review, const Digest& digest) {
  return review.state() == v1::REVIEW_STATE_PUBLISHED && review.digest() == digest.view() &&
         (context.party == review.leader() || context.party == review.participant() || acts_as_chair(context));
}

bool leaves_unchanged(const AdditionContext& context, const v1::DocumentAdd& event, const v1::DocumentRecord& record) {
  if (event.audience() != record.audience() || event.bytes() != record.bytes() ||
      !std::ranges::is_permutation(event.readers(), record.readers()))
    return false;
  if (event.review().empty()) return true;
  const auto review = review_with_id(context, event.review());
  if (!review || event.review() != record.review()) return false;
  // Team members can sign or dissent after the publication, and naming the review again copies their signatures.
  return std::ranges::all_of(review->signatures(), [&](const v1::ReviewSignature& signature) {
    const bool agrees = signature.dissent().empty() && signature.dissent_digest().empty();
    return agrees == (std::ranges::count(record.review_signers(), signature.party()) > 0);
  });
}

}  // namespace kimberlite::cli
