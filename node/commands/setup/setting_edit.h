// Changes one setting in the text of a configuration, and keeps the operator's comments and layout. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::setup {

/// Returns `text` with the setting `key`, such as "listen.http", set to the string `value`. Fails with
/// BAD_CONFIGURATION if the text is not TOML, or has a layout in which the change would alter anything else.
Result<std::string> with_setting(const std::string& text, std::string_view key, const std::string& value);

}  // namespace kimberlite::setup
