// The contents of the SQL files in views/, which the build embeds in the program in alphabetical order.
#pragma once

#include <span>
#include <string_view>

namespace kimberlite::tables {

extern const std::span<const std::string_view> kViews;

}  // namespace kimberlite::tables
