// Normalizes the countries in an event to participant codes. Thread-safe: pure.
#pragma once

#include <string>

#include "proto/text/countries.h"

namespace kimberlite {

namespace v1 {
class Event;
}

/// Replaces country names in the event, including participants' own names, with their codes. As an importer or
/// exporter, a member state is replaced with the participant that signs for it. Returns a note for the user in that
/// case, and "" otherwise.
std::string normalize_countries(const ParticipantNames& participants, v1::Event& event);

}  // namespace kimberlite
