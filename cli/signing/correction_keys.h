// Chooses the key in the home folder that proposes, signs or rejects a correction. Not thread-safe.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/home/wallet.h"
#include "kimberlite/v1/corrections.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

struct CorrectionKeys {
  const StateReader& state;
  TimeMs ledger_time;
  const Wallet& wallet;
  std::string party;   ///< the value of --as, or empty
  std::string office;  ///< the value of --office, or empty

  /// Returns the ledger's records of the valid keys that the home folder has for `code`, with its top-level key last.
  /// Each `holder` is the name in the key's file name. Omits the keys that --as or --office rule out.
  [[nodiscard]] std::vector<v1::KeyRecord> of(const std::string& code) const;
  /// Returns the keys that can sign `event`, which is correct.sign or correct.reject, while the correction is pending.
  [[nodiscard]] std::vector<v1::KeyRecord> that_can(std::string_view event,
                                                    const v1::CorrectionRecord& correction) const;
  /// Returns the key for an event correct.*. If none fits, returns the nearest, so
  /// that the ledger explains why. Fails with UNKNOWN_CERTIFICATE or NOT_FOUND, or with BAD_REQUEST if the choice needs
  /// --as or another home.
  [[nodiscard]] Result<v1::KeyRecord> choose(const v1::Event& event) const;
};

}  // namespace kimberlite::cli
