// Converts a log leaf, which is a block record or an envelope with its events, to JSON. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <string_view>

namespace kimberlite {

/// Returns the leaf as JSON, including its log `index`.
boost::json::object leaf_to_json(std::uint64_t index, std::string_view leaf);

}  // namespace kimberlite
