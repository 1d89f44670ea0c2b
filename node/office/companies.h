// The office's directory: its own traders' companies. Functions that take a Store do not check who reads.
// Not thread-safe, like the store.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/office/records.h"
#include "node/office/session.h"

namespace kimberlite::office {

inline constexpr std::int64_t kCompaniesMax = 10'000;

/// Returns all companies, ordered by pseudonym.
Result<std::vector<Company>> all_companies(Store& store);
Result<std::optional<Company>> find_company(Store& store, std::string_view trader);

/// Returns all companies to an officer, and its own company to a trader.
Result<std::vector<Company>> visible_companies(Session& session);
/// Adds or changes a company. Fails with EXISTS_ALREADY if `is_new` and the pseudonym has a company, with RECORD_FULL
/// at kCompaniesMax, and with NOT_A_PARTICIPANT if a trader changes more than its own contact details. If it
/// changes or removes an e-mail address, it cancels the pending invitations that were sent to that address, because
/// their links may have reached the wrong person. Returns the number of those invitations.
Result<std::int64_t> save_company(Session& session, const Company& company, bool is_new);

}  // namespace kimberlite::office
