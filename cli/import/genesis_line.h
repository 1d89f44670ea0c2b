// Handles import lines that describe the network's initial state, as in a file that replays a whole scenario. Such
// lines are compared with the genesis document instead of being submitted. Thread-safe: pure.
#pragma once

#include <optional>
#include <string>

#include "cli/import/import_file.h"

namespace kimberlite {
namespace v1 {
class Genesis;
}

namespace cli {

/// Returns whether the line describes the initial state: its actor is GENESIS, or it declares a lot of opening stock
/// (lot.open).
bool is_genesis_line(const registers::ImportLine& line);
/// Returns a description of how the genesis document differs from the line, or nullopt if they agree.
std::optional<std::string> genesis_difference(const registers::ImportLine& line, const v1::Genesis& genesis);

}  // namespace cli
}  // namespace kimberlite
