// Lets a node carry on without a lost part of its private data. Not thread-safe.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <string_view>

#include "node/runtime/private_data/inventory.h"

namespace kimberlite::runtime::private_data {

struct AcceptedLoss {
  std::string what;            ///< what was lost, and how the node carries on
  std::filesystem::path kept;  ///< the new name of a damaged file; empty if there was none
};

/// Logs that `user` accepts the loss of one of kParts, and then makes the part usable again. It keeps whatever is still
/// usable, and deletes nothing. Fails with WRONG_STATE if nothing is lost, or if the part has a problem other than a
/// loss, with STORE_LOCKED if the node is running, and with STORE_IO. It calls `before_change` once it has found the
/// loss, and changes nothing if that fails.
Result<AcceptedLoss> accept_loss(const Places& places, std::string_view part, std::string_view user, TimeMs now,
                                 const std::function<Result<void>()>& before_change);

}  // namespace kimberlite::runtime::private_data
