#include "cli/network/participant_list.h"

#include <absl/strings/str_cat.h>
#include <toml++/toml.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "proto/base/civil_time.h"

namespace kimberlite::cli {
namespace {

std::int32_t days_since_1970(const toml::date& date) {
  const std::chrono::sys_days day =
      std::chrono::year(date.year) / std::chrono::month(date.month) / std::chrono::day(date.day);
  return static_cast<std::int32_t>(day.time_since_epoch().count());
}

std::vector<ShippedParticipant> parse_participant_list() {
  const toml::table file = toml::parse(kParticipantListFile);
  std::vector<ShippedParticipant> list;
  for (const auto& [code, value] : *file["participants"].as_table()) {
    const toml::table& entry = *value.as_table();
    ShippedParticipant& participant = list.emplace_back();
    participant.code = code.str();
    participant.other_code = entry["other_code"].value_or("");
    participant.prefix = entry["prefix"].value_or(participant.code);
    participant.name = entry["name"].value_or("");
    participant.role = entry["role"].value_or("");
    participant.member_states = entry["member_states"].value_or(1U);
    participant.admitted_day = days_since_1970(entry["admitted"].as_date()->get());
    participant.caution = entry["caution"].value_or("");
    if (const auto* territories = entry["territories"].as_array())
      for (const auto& territory : *territories) participant.territories.push_back(territory.as_string()->get());
  }
  return list;
}

}  // namespace

const std::vector<ShippedParticipant>& shipped_participants() {
  static const std::vector<ShippedParticipant> kList = parse_participant_list();
  return kList;
}

const ShippedParticipant* find_shipped_participant(std::string_view code) {
  const auto found = std::ranges::find_if(shipped_participants(), [&](const ShippedParticipant& one) {
    return one.code == code || (!code.empty() && one.other_code == code);
  });
  return found == shipped_participants().end() ? nullptr : &*found;
}

std::vector<ShippedParticipant> shipped_participants_except(const std::set<std::string>& taken, TimeMs time) {
  std::vector<ShippedParticipant> others;
  for (const ShippedParticipant& one : shipped_participants()) {
    if (taken.contains(one.code) || (!one.other_code.empty() && taken.contains(one.other_code)) ||
        one.admitted_day > day_of(time))
      continue;
    std::erase_if(others.emplace_back(one).territories, [&](const std::string& code) { return taken.contains(code); });
  }
  return others;
}

std::string listing_caution(std::string_view code) {
  const ShippedParticipant* shipped = find_shipped_participant(code);
  if (shipped == nullptr || shipped->caution.empty()) return "";
  return absl::StrCat("listing ", shipped->code, " does not restrict its trade. ", shipped->caution);
}

}  // namespace kimberlite::cli
