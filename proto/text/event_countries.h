// Normalizes the countries in an event to participant codes. Thread-safe: pure.
#pragma once

#include <string>

#include "proto/text/countries.h"

namespace kimberlite {

namespace v1 {
class Event;
}

/// Replaces the country and participant names in the event with their codes. An EU member state that appears as
/// importer or exporter is replaced with the European Community, which signs for it. Returns a note for the user in
/// that case, and "" otherwise.
std::string normalize_countries(const ParticipantNames& participants, v1::Event& event);

}  // namespace kimberlite
