#include "proto/text/countries.h"

#include <algorithm>
#include <boost/json.hpp>
#include <set>

#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"

namespace kimberlite {
namespace {

constexpr std::string_view kCommunity = "EC";  // the European Community's participant code since 2003
constexpr std::string_view kUnion = "EU";      // the European Union, accepted as a synonym of "EC"

struct Countries {
  std::map<std::string, std::string> names;  ///< the primary name, by code
  std::map<std::string, std::string> codes;  ///< the country code for each name; the map's keys come from name_key()
  std::set<std::string> member_states;
};

const Countries& known_countries() {
  static const Countries kCountries = [] {
    const boost::json::value file = boost::json::parse(kCountriesFile);
    Countries countries;
    for (const auto& [code, names] : file.at("names").as_object()) {
      countries.names[code] = names.at(0).as_string();
      for (const auto& name : names.as_array()) countries.codes[name_key(name.as_string())] = code;
    }
    for (const auto& code : file.at("member_states").as_array()) countries.member_states.emplace(code.as_string());
    return countries;
  }();
  return kCountries;
}

/// Returns the code of the country that the text names, or "" if it is unknown. An EU member state keeps its own code.
std::string named_code(std::string_view text, const ParticipantNames& participants) {
  const std::string key = name_key(text);
  if (key.empty()) return "";
  if (const auto known = known_countries().codes.find(key); known != known_countries().codes.end())
    return known->second == kUnion ? std::string(kCommunity) : known->second;
  if (std::string code = to_upper_ascii(key); is_participant_code(code)) return code;
  const auto called =
      std::ranges::find_if(participants, [&](const auto& entry) { return name_key(entry.second) == key; });
  return called == participants.end() ? "" : called->first;
}

}  // namespace

std::optional<Country> country_of(std::string_view text, const ParticipantNames& participants) {
  const std::string code = named_code(text, participants);
  if (code.empty()) return std::nullopt;
  const std::string_view europe = participants.contains(std::string(kUnion)) ? kUnion : kCommunity;
  if (participants.contains(code) || !participants.contains(std::string(europe))) return Country{code, ""};
  if (code == kUnion || code == kCommunity) return Country{std::string(europe), ""};
  return known_countries().member_states.contains(code) ? Country{std::string(europe), code} : Country{code, ""};
}

bool is_known_country(std::string_view code) {
  return code == kCommunity || (code != kUnion && known_countries().names.contains(std::string(code)));
}

std::string country_name(std::string_view code) {
  const auto known = known_countries().names.find(std::string(code));
  return known == known_countries().names.end() ? std::string(code) : known->second;
}

bool is_member_state(std::string_view code) {
  return known_countries().member_states.contains(std::string(code));
}

std::string representation_notice(const Country& country, const ParticipantNames& participants) {
  const auto& names = known_countries().names;
  const auto state = names.find(country.member_state);
  const auto participant = participants.find(country.code);
  if (state == names.end() || participant == participants.end()) return "";
  return state->second + " is represented by the " + participant->second + ", so the code " + country.code +
         " is used instead of " + country.member_state;
}

}  // namespace kimberlite
