// Finds the rows that no longer state an entry which the ledger still counts, because a clerk has cancelled or blanked
// them. Thread-safe if the state reader is.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// The code with which a user accepts such rows.
inline constexpr std::string_view kWithdrawn = "withdrawn";

/// A row that the reader of a file has skipped.
struct UnstatedRow {
  std::string_view action;  ///< The event of the file's rows.
  std::string_view why;     ///< As in registers::SkippedRow.
  const std::string& id;    ///< Its certificate's number, or its write-off's id.
};

/// Returns a clause that says how to remove the entry of the certificate with this id from the ledger.
std::string advice_to_remove(const StateReader& state, const std::string& id);

/// Returns a warning if the ledger counts the row's entry. For a cancelled export it is "cancelled_valid" or
/// "cancelled_shipped", and otherwise kWithdrawn. `state` must show only what the signer may read.
std::optional<EventWarning> withdrawn_row_warning(const StateReader& state, const SigningParty& signer,
                                                  const UnstatedRow& row);

}  // namespace kimberlite::prepare
