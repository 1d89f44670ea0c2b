// Compares a node's folder of viewing keys with the keys that its participant has registered, for `kimberlited doctor`.
// Changes no file. Thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/confidential.pb.h"
#include "node/runtime/daemon/configuration.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::runtime {

/// The age after which a viewing key should have been rotated.
inline constexpr int kViewingKeyAgeDaysMax = 366;

struct ViewingKeyFinding {
  enum class Kind : std::uint8_t { kOk, kNote, kProblem };
  Kind kind{};
  std::string text;  ///< includes the fix
};

/// Returns true if the network has confidential values.
bool uses_viewing_keys(const GenesisDocument& genesis);

/// Returns the participant's record in the store of a stopped node, or in the genesis state if there is no store. Its
/// serial number is 0 if no key is registered. Fails with the errors of storage::open_read_only().
Result<v1::ViewingKeyRecord> stored_viewing_key(const Configuration& configuration, const GenesisDocument& genesis);

/// Checks that the files are usable and private, that the folder has the keys in `record`, and that the current key is
/// not too old. A missing earlier key is only a note, because it may have been erased on purpose. `now` is nullopt if
/// the network has a simulated clock.
std::vector<ViewingKeyFinding> check_viewing_keys(const Configuration& configuration, const Digest& chain_id,
                                                  const v1::ViewingKeyRecord& record, std::optional<TimeMs> now);

}  // namespace kimberlite::runtime
