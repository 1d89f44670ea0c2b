// Reads corrections as their signers and readers review them. Thread-safe if the state readers are.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// How many of a record's latest proposals are searched for the one that an envelope made.
inline constexpr std::uint32_t kSearchedProposalsMax = 20;

/// Returns true for the events correct.*.
bool is_correct_event(std::string_view event_name);
/// Returns true for correct.sign and correct.reject.
bool answers_correction(std::string_view event_name);
/// Returns true if the event proposes, signs or rejects a correction under a rules version that has corrections.
bool involves_correction(const v1::Event& event);
/// Returns the state key of the record that lists the event's correction. REQUIRES: the event proposes one.
std::string key_of_proposals(const v1::Event& event);

/// The corrections of a certificate, licence or note.
struct CorrectionHistory {
  std::vector<v1::CorrectionRecord> pending;
  std::vector<v1::CorrectionRecord> applied;      ///< As from applied_corrections().
  std::optional<v1::CorrectionRecord> unapplied;  ///< The latest proposal, if it ended without effect.
};

/// Finds corrections for one reader. In each result, `state` is the state at `ledger_time`.
struct CorrectionReader {
  const StateReader& state;  ///< The real state.
  const StateReader& shown;  ///< The records as the reader may see them, with the prices that it may open.
  TimeMs ledger_time;

  [[nodiscard]] std::optional<v1::CorrectionRecord> find(const std::string& id) const;
  /// Returns the correction that an accepted event proposed, signed or rejected. `envelope_id` has 32 bytes.
  [[nodiscard]] std::optional<v1::CorrectionRecord> result_of(const v1::Event& event,
                                                              std::string_view envelope_id) const;
  /// Returns the corrections of the record with this state key, or nullopt if it is missing or cannot have any.
  [[nodiscard]] std::optional<CorrectionHistory> history_of(std::string_view key) const;
  /// Returns the correction that a completed plaintext event only repeats, as after a lost response. Sending it would
  /// discard the signatures of a pending correction, or undo a further step. `typed` is the user's input.
  [[nodiscard]] std::optional<v1::CorrectionRecord> repeated_by(const v1::Event& event, const v1::KeyRecord& signer,
                                                                const boost::json::object& typed) const;
};

/// Returns true if the correction raises the revision of a certificate that was issued on the ledger.
bool outdates_print(const v1::CorrectionRecord& correction);
/// Returns the review that the OpenAPI schema CorrectionReview describes. It has all prices of `correction`.
boost::json::object review_to_json(const v1::CorrectionRecord& correction);
/// Returns "pending", "applied", "more" and any "unapplied", as in the OpenAPI schema Corrections.
boost::json::object corrections_to_json(const CorrectionHistory& history);

}  // namespace kimberlite::prepare
