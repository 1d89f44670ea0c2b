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

/// Returns `corrections` with every participant and key of `base` that it does not replace.
toml::table corrected_list_file(const toml::table& base, toml::table corrections) {
  toml::table& entries = *corrections["participants"].as_table();
  for (const auto& [code, entry] : *base["participants"].as_table()) {
    entries.insert(code, toml::table());
    for (const auto& [key, value] : *entry.as_table()) entries[code].as_table()->insert(key, value);
  }
  return corrections;
}

ParticipantList parse_participant_list(std::string name, const toml::table& file, std::string faults) {
  ParticipantList list{std::move(name), std::move(faults), file["completes_named"].value_or(false)};
  for (const auto& [code, value] : *file["participants"].as_table()) {
    const toml::table& entry = *value.as_table();
    ShippedParticipant& participant = list.participants.emplace_back();
    participant.code = code.str();
    participant.other_code = entry["other_code"].value_or("");
    participant.prefix = entry["prefix"].value_or(participant.code);
    participant.digits = entry["digits"].value_or(0U);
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

/// Returns all lists, the oldest first.
const std::vector<ParticipantList>& participant_lists() {
  static const std::vector<ParticipantList> kLists = [] {
    const toml::table first = toml::parse(kParticipants2026File);
    return std::vector{
        parse_participant_list(
            "2026", first,
            "gives the European Union's numbers 7 digits instead of 8, and lacks Greenland and Chinese Taipei"),
        parse_participant_list("2026b", corrected_list_file(first, toml::parse(kParticipants2026bFile)), "")};
  }();
  return kLists;
}

}  // namespace

const ParticipantList& newest_participant_list() {
  return participant_lists().back();
}

const ParticipantList* find_participant_list(std::string_view name) {
  const auto found = std::ranges::find(participant_lists(), name, &ParticipantList::name);
  return found == participant_lists().end() ? nullptr : &*found;
}

const ShippedParticipant* ParticipantList::find(std::string_view code) const {
  const auto found = std::ranges::find_if(participants, [&](const ShippedParticipant& one) {
    return one.code == code || (!code.empty() && one.other_code == code);
  });
  return found == participants.end() ? nullptr : &*found;
}

std::vector<ShippedParticipant> ParticipantList::except(const std::set<std::string>& taken, TimeMs time) const {
  std::vector<ShippedParticipant> others;
  for (const ShippedParticipant& one : participants) {
    if (taken.contains(one.code) || (!one.other_code.empty() && taken.contains(one.other_code)) ||
        one.admitted_day > day_of(time))
      continue;
    std::erase_if(others.emplace_back(one).territories, [&](const std::string& code) { return taken.contains(code); });
  }
  return others;
}

std::string listing_caution(std::string_view code) {
  const ShippedParticipant* shipped = newest_participant_list().find(code);
  if (shipped == nullptr || shipped->caution.empty()) return "";
  return absl::StrCat("listing ", shipped->code, " does not restrict its trade. ", shipped->caution);
}

}  // namespace kimberlite::cli
