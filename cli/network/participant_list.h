// The lists of the Kimberley Process's participants that ship with the program (participants-*.toml). Templates and
// motions use them to list the participants that are not connected. Thread-safe: constant data.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/types.h"

namespace kimberlite::cli {

/// The year that the newest list describes.
inline constexpr std::string_view kParticipantListYear = "2026";

/// The contents of the files, embedded by the build.
extern const std::string_view kParticipants2026File;
extern const std::string_view kParticipants2026bFile;

struct ShippedParticipant {
  std::string code;
  std::string other_code;  ///< another code under which a network may know it; usually empty
  std::string prefix;
  std::uint32_t digits = 0;  ///< in its certificate numbers; 0 for the ledger's default
  std::string name;
  std::string role;
  std::uint32_t member_states = 1;
  std::int32_t admitted_day = 0;         ///< days since 1970-01-01
  std::vector<std::string> territories;  ///< without its own code
  std::string caution;                   ///< whole sentences about its status; usually empty
};

struct ParticipantList {
  std::string name;    ///< A template states it, so that it gives the same document with every release.
  std::string faults;  ///< what a later list corrects, as the predicate of a sentence; empty for the newest list
  bool completes_named = false;  ///< whether founders also get their prefix, digits and territories from the list
  std::vector<ShippedParticipant> participants = {};  ///< ordered by code

  /// Returns the entry with this code or other code, or null.
  [[nodiscard]] const ShippedParticipant* find(std::string_view code) const;

  /// Returns the participants that had been admitted by `time` and whose codes are not `taken`. Their territories omit
  /// the codes that are taken.
  [[nodiscard]] std::vector<ShippedParticipant> except(const std::set<std::string>& taken, TimeMs time) const;
};

/// Returns the list that applies unless a template names one.
const ParticipantList& newest_participant_list();

/// Returns the list with this name, or null.
const ParticipantList* find_participant_list(std::string_view name);

/// Returns the warning to print when a participant with this code is listed, or "" if there is none.
std::string listing_caution(std::string_view code);

}  // namespace kimberlite::cli
