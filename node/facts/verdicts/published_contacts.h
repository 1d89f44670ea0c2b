// Finds the published contact details that a verdict on a printed certificate gives. Thread-safe: pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/contacts.pb.h"
#include "node/ledger/context.h"

namespace kimberlite::facts {

/// Returns the contact of `office`, or else the general contact of `participant`, or nullopt if neither is published.
/// After a merger, it returns the successor's contact.
std::optional<v1::Contact> find_contact(const ledger::Context& context, std::string_view participant,
                                        std::string_view office);

/// Returns one line such as "Diamond Office, +267 555 0100, kp@example.org".
std::string describe_contact(const v1::Contact& contact);

}  // namespace kimberlite::facts
