// Decides the fields of a `document.add` event from the user's options and the ledger's current records.
// Thread-safe: pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/documents.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

/// The signer's party and the ledger state for which an event is prepared.
struct AdditionContext {
  const StateReader& state;
  TimeMs now;
  std::string party;
};

/// Returns the party's document with this digest, or nullopt if there is none or it is withdrawn.
std::optional<v1::DocumentRecord> current_document(const AdditionContext& context, const Digest& digest);
/// Returns the review with this id, or nullopt.
std::optional<v1::ReviewRecord> review_with_id(const AdditionContext& context, const std::string& id);
/// Returns the readers of `record` that the ledger would still accept. An admitted applicant is no longer among them.
std::vector<std::string> remaining_readers(const AdditionContext& context, const v1::DocumentRecord& record);
/// Returns the observers of the review's team, and the reviewed party if it is an applicant, unless `event` already
/// lets them read the report.
std::vector<std::string> excluded_report_readers(const AdditionContext& context, const v1::ReviewRecord& review,
                                                 const v1::DocumentAdd& event);
/// Returns whether the review is published with this digest, and the party may add the file as its report.
bool may_name_review(const AdditionContext& context, const v1::ReviewRecord& review, const Digest& digest);
/// Returns whether `event` would leave `record` as it is.
bool leaves_unchanged(const AdditionContext& context, const v1::DocumentAdd& event, const v1::DocumentRecord& record);

}  // namespace kimberlite::cli
