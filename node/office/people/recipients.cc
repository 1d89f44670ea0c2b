#include "node/office/people/recipients.h"

#include <absl/strings/match.h>

#include <algorithm>
#include <string>

namespace kimberlite::office {

Result<bool> is_mail_stopped(Store& store, const KeyStatusLookup& status_of, std::string_view trader,
                             std::string_view address) {
  if (address.empty()) return false;
  TRY_ASSIGN(const auto people, people_of(store, trader));
  bool is_removed = false;
  for (const Person& person : people) {
    if (!absl::EqualsIgnoreCase(person.email, std::string(address))) continue;
    TRY_ASSIGN(const auto statuses, statuses_of_keys(store, status_of, person.id));
    for (const KeyStatus status : statuses) {
      if (status == KeyStatus::kActive || status == KeyStatus::kNotYetValid) return false;
      is_removed = is_removed || status == KeyStatus::kRemoved;
    }
  }
  return is_removed;
}

Result<std::vector<Person>> reachable_people(Store& store, const KeyStatusLookup& status_of, std::string_view trader) {
  TRY_ASSIGN(const auto people, people_of(store, trader));
  std::vector<Person> reachable;
  for (const Person& person : people) {
    TRY_ASSIGN(const auto statuses, statuses_of_keys(store, status_of, person.id));
    if (!person.email.empty() && std::ranges::count(statuses, KeyStatus::kActive) > 0) reachable.push_back(person);
  }
  return reachable;
}

Result<std::vector<Person>> reachable_administrators(Store& store, const KeyStatusLookup& status_of,
                                                     std::string_view except) {
  TRY_ASSIGN(auto staff, reachable_people(store, status_of, ""));
  std::erase_if(staff,
                [&](const Person& one) { return one.kind != person_kind::kAdministrator || one.holder == except; });
  return staff;
}

Result<void> notify_administrators(Session& session, Notice::Kind kind) {
  TRY_ASSIGN(const auto others, reachable_administrators(session.store, key_statuses(session), session.user.code));
  for (const Person& person : others)
    session.notices.push_back(
        {.kind = kind, .company = {.trader = {}, .name = {}, .email = person.email}, .is_personal = true});
  if (others.empty()) session.notices.push_back({.kind = kind, .company = {}});
  return {};
}

}  // namespace kimberlite::office
