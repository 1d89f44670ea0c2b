// Follows production and purchase notes back to the mines, and checks that their areas are open. Thread-safe: no state.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "node/ledger/controls/notes.h"
#include "node/ledger/transaction.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::ledger {

/// A production note, with the current facts of its licence.
struct MinedGoods {
  std::string note;
  std::int32_t mined_day{};
  std::string licence;
  std::string area;  ///< Empty if the licence names none.
  bool is_revoked{};
  TimeMs noted_at;
};

/// Returns each production note that `draws` reach, directly or through purchases, breadth first. Skips unknown notes.
/// Fails with TOO_COSTLY at the work limit of `records`.
Result<std::vector<MinedGoods>> mines_behind(const Transaction& records, const NoteDraws& draws);

/// Fails with ZONE_NOT_ALLOWED if `participant` has closed the area of one of the mines.
Result<void> require_mines_open(const Context& context, std::string_view participant,
                                const std::vector<MinedGoods>& mines);

/// Checks the mines behind the signer's notes, if the rules require that and an area is closed. Fails with
/// ZONE_NOT_ALLOWED or TOO_COSTLY.
Result<void> require_from_open_areas(const Context& context, const NoteDraws& draws);
/// Does the same for the certificate's export note, if it has one.
Result<void> require_from_open_areas(const Context& context, const v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger
