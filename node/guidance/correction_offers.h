// Finds the corrections that an office can make now, and why it cannot make the others, by dry-running the smallest
// change of each kind. Thread-safe if the state readers are.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "node/ledger/certificate/steps.h"
#include "node/ledger/context.h"
#include "node/ledger/rules.h"
#include "node/prepare/corrections/review.h"
#include "proto/base/error.h"

namespace kimberlite::guidance {

/// The offices that can propose a correction.
struct Proposer {
  std::string party;
  bool is_exporting = true;

  [[nodiscard]] bool has_role(const v1::KeyRecord& key) const;
};

/// Returns who proposes the event correct.* on the record with this state key, or nullopt if there is no such record.
std::optional<Proposer> proposer_of(const ledger::Context& rules, std::string_view event, const std::string& record);

struct CorrectionOffer {
  /// "undo", "details", "cancel", "receipt", "split", "merge", "supplement", "cancel_supplement", "trader" or "revive"
  std::string kind;
  std::string event;                     ///< such as "correct.undo"
  boost::json::object values = {};       ///< The event's fields with their present values, without a cause.
  std::vector<std::string> fields = {};  ///< The JSON names of the fields that can change.
  /// The result of the smallest change, which is not redacted. It is empty if the rules need other details.
  v1::CorrectionRecord forecast = {};
  std::optional<ledger::CertificateStep> step = {};  ///< The step that it undoes.
};

/// A correction that the rules refuse now. Without `later_step` and `refusal`, only `participant` can make it.
struct BlockedCorrection {
  std::string kind;  ///< As in CorrectionOffer, or "redirect".
  v1::StepKind undoes = {};
  std::string participant = {};
  std::optional<ledger::CertificateStep> later_step = {};  ///< The step that `participant` must undo first.
  std::optional<Error> refusal = {};
};

struct CorrectionOffers {
  std::vector<CorrectionOffer> offers;
  std::vector<BlockedCorrection> blocked;
};

/// Returns what `keys`, which belong to one party, can propose on the record with this state key in `block`. The result
/// is empty unless they include an office of a participant that the record belongs to.
/// An offer can depend on moving or undoing the party's own write-offs.
CorrectionOffers correction_offers(const prepare::CorrectionReader& reader, const ledger::BlockInfo& block,
                                   const std::string& record, const std::vector<v1::KeyRecord>& keys);
/// Returns "offers" and "blocked", as in the OpenAPI schema Corrections.
boost::json::object offers_to_json(const CorrectionOffers& found);

/// Returns true if the rules would accept `event`, which is correct.sign or correct.reject, from this key in `block`.
bool can_answer(const StateReader& state, const ledger::BlockInfo& block, const v1::KeyRecord& key,
                std::string_view event, const v1::CorrectionRecord& correction);

}  // namespace kimberlite::guidance
