// Decides who may name a key or change a person, and makes those changes. The rules keep one administrator from
// misleading or silencing the other. Not thread-safe, like the session.
#pragma once

#include <cstdint>
#include <string>

#include "node/office/people/roster.h"

namespace kimberlite::office {

/// The number of changes that one office, administrator or company can make in 24 hours.
inline constexpr std::int64_t kPersonChangesPerDayMax = 500;

enum class PersonField : std::uint8_t { kName, kEmail };

/// Returns true if the user invites and removes people of this kind.
bool manages(const User& user, const Person& person);
/// Fails with NOT_A_PARTICIPANT if the user may not change the field, and with WRONG_STATE if it is fixed at present.
Result<void> may_change(const User& user, const RosterEntry& entry, PersonField field);

/// Fails with EXISTS_ALREADY for `field` if another current member of staff of the same kind has the person's name.
/// Returns true if one of the other kind has it, which is allowed because an officer may also be an administrator.
Result<bool> check_namesakes(Session& session, const Person& person, const std::string& field);

/// Gives the person `details.id` the name and address in `details`. Fails like may_change(), or with NOT_FOUND,
/// EXISTS_ALREADY or RECORD_FULL.
Result<void> change_person(Session& session, const Person& details);
/// Gives a key's holder the name and address in `details`. Repeating it changes nothing. Fails like may_change(), or
/// with UNKNOWN_KEY, EXISTS_ALREADY or RECORD_FULL.
Result<void> name_key(Session& session, const std::string& public_key, const Person& details);

}  // namespace kimberlite::office
