// Resolves country names and codes to the participant that represents the country. node/console/formats/countries.ts
// does the same in the web console. Thread-safe: pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace kimberlite {

/// The names of the participants by code: "BW" -> "Botswana".
using ParticipantNames = std::map<std::string, std::string>;

struct Country {
  std::string code;          ///< such as "IN"; for an EU member state, the code of the European Community
  std::string member_state;  ///< such as "BE" if the text named an EU member state; otherwise empty
  friend bool operator==(const Country&, const Country&) = default;
};

/// Resolves an ISO 3166-1 code (IN, IND or 356), a participant's name, or a name from countries.json, ignoring case.
/// Returns nullopt if the text is unknown. If `participants` is empty, member states are not mapped to the European
/// Community. Three-letter codes that are common words, such as PER and TON, are unknown.
std::optional<Country> country_of(std::string_view text, const ParticipantNames& participants);

/// Returns true for the two-letter codes of ISO 3166-1. That includes EC, but here it is the European Community, so
/// country_of() knows no name of Ecuador.
bool is_known_country(std::string_view code);
/// Returns the English name that countries.json has for a code, or else the code.
std::string country_name(std::string_view code);
/// Returns true if the code is that of a member state of the European Community.
bool is_member_state(std::string_view code);

/// Returns a note such as "Belgium is represented by the European Community, ...", or "" if the country signs for
/// itself.
std::string representation_notice(const Country& country, const ParticipantNames& participants);

/// The content of countries.json, embedded by the build.
extern const std::string_view kCountriesFile;

}  // namespace kimberlite
