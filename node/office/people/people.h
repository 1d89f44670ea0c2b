// Stores the people who hold the keys of a participant's offices, administrators and companies. Officers and
// administrators are its staff. These functions do not check who asks, and fail as the store does. Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/office/people/key_status.h"
#include "node/office/session.h"

namespace kimberlite::office {

namespace person_kind {
inline constexpr std::string_view kOfficer = "officer";
inline constexpr std::string_view kAdministrator = "administrator";
inline constexpr std::string_view kTrader = "trader";
}  // namespace person_kind

struct Person {
  std::int64_t id{};  ///< 0 if the person is not stored. It stays the same when a key is replaced.
  std::string kind = {};
  std::string holder = {};  ///< the code of the office or administrator, or the company's pseudonym
  std::string name = {};
  std::string email = {};  ///< empty, or an address that passes is_email_address()

  /// Returns the pseudonym of the person's company, or an empty string for staff.
  [[nodiscard]] std::string trader() const { return kind == person_kind::kTrader ? holder : ""; }
  [[nodiscard]] bool is_erased() const { return id != 0 && name.empty(); }
  [[nodiscard]] bool has_post_of(const Person& other) const { return kind == other.kind && holder == other.holder; }
};

/// Returns the kind and holder of a key, or nullopt unless it is a person's key of the node's participant.
std::optional<Person> unnamed_holder(const Session& session, const v1::KeyRecord& key);
/// REQUIRES: `session` outlives the result.
KeyStatusLookup key_statuses(const Session& session);

Result<std::optional<Person>> find_person(Store& store, std::int64_t id);
/// Returns the id of the key's person, or 0.
Result<std::int64_t> person_of_key(Store& store, std::string_view public_key);
/// Returns a company's people, or the staff if `trader` is empty, ordered by name.
Result<std::vector<Person>> people_of(Store& store, std::string_view trader);
/// Returns the id of the stored person with the same kind, holder, name and address, or 0.
Result<std::int64_t> find_same_person(Store& store, const Person& person);
/// Returns the id of that same person, and first stores `person` if there is none.
Result<std::int64_t> find_or_add_person(Store& store, const Person& person);
Result<void> link_key(Store& store, std::string_view public_key, std::int64_t person);

/// Returns the status of each of the person's keys.
Result<std::vector<KeyStatus>> statuses_of_keys(Store& store, const KeyStatusLookup& status_of, std::int64_t person);

}  // namespace kimberlite::office
