// The list of the Kimberley Process's participants that ships with the program (participants-2026.toml). Templates and
// motions use it to list the participants that are not connected. Thread-safe: constant data.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/types.h"

namespace kimberlite::cli {

/// The year that the list describes. A template names it, so that it gives the same document with every release.
inline constexpr std::string_view kParticipantListYear = "2026";

/// The content of participants-2026.toml, embedded by the build.
extern const std::string_view kParticipantListFile;

struct ShippedParticipant {
  std::string code;
  std::string other_code;  ///< another code under which a network may know it; usually empty
  std::string prefix;
  std::string name;
  std::string role;
  std::uint32_t member_states = 1;
  std::int32_t admitted_day = 0;         ///< days since 1970-01-01
  std::vector<std::string> territories;  ///< without its own code
  std::string caution;                   ///< whole sentences about a restriction on its trade; usually empty
};

/// Returns the list, ordered by code.
const std::vector<ShippedParticipant>& shipped_participants();

/// Returns the list's entry with this code or other code, or null.
const ShippedParticipant* find_shipped_participant(std::string_view code);

/// Returns the participants that had been admitted by `time` and whose codes are not `taken`. Their territories omit
/// the codes that are taken.
std::vector<ShippedParticipant> shipped_participants_except(const std::set<std::string>& taken, TimeMs time);

/// Returns the warning to print when a participant with this code is listed, or "" if there is none.
std::string listing_caution(std::string_view code);

}  // namespace kimberlite::cli
