// Rewrites the certificate numbers in an event. Thread-safe: pure.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "kimberlite/v1/event.pb.h"

namespace kimberlite::prepare {

/// Returns a text that is the same for a printed number with any leading zeros, and for the ids of its records.
std::string number_key(std::string_view id);

/// Returns a copy of the event in which `replace` has been applied to each reference to an existing certificate or lot,
/// including the sources of a re-export.
v1::Event with_references(const v1::Event& event, const std::function<std::string(const std::string&)>& replace);

}  // namespace kimberlite::prepare
