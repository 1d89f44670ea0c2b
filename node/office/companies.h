// The office's directory: its own traders' companies, and the foreign party of each certificate. Functions that take a
// Store do not check who reads. Not thread-safe, like the store.
#pragma once

#include <cstdint>
#include <map>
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
Result<std::optional<ForeignParty>> find_foreign_party(Store& store, std::string_view number);
/// Calls `visit` with the number and the foreign party of every certificate that has one, ordered by number.
Result<void> for_each_foreign_party(Store& store,
                                    const std::function<void(const std::string&, const ForeignParty&)>& visit);
/// Stores a certificate's foreign party, or removes it if it has neither a name nor an address.
Result<void> put_foreign_party(Store& store, std::string_view number, const ForeignParty& party);

/// Returns all companies to an officer, and its own company to a trader.
Result<std::vector<Company>> visible_companies(Session& session);
/// Adds or changes a company. Fails with EXISTS_ALREADY if `is_new` and the pseudonym has a company, with RECORD_FULL
/// at kCompaniesMax, and with NOT_A_PARTICIPANT if a trader changes more than its own contact details. If it
/// changes or removes an e-mail address, it cancels the company's invitations whose keys are not on the ledger, because
/// their links may have reached the wrong person. Returns the number of those invitations.
Result<std::int64_t> save_company(Session& session, const Company& company, bool is_new);

/// Returns the known foreign parties of these certificates. A trader gets only those of certificates that name it.
Result<std::map<std::string, ForeignParty>> visible_foreign_parties(Session& session,
                                                                    const std::vector<std::string>& numbers);
/// Fails with NOT_A_PARTICIPANT unless the user is an officer, and with UNKNOWN_CERTIFICATE unless the ledger has the
/// certificate as an export or import of the node's participant.
Result<void> may_save_foreign_party(const Session& session, const std::string& number);
/// Like put_foreign_party(), but fails as may_save_foreign_party() does.
Result<void> save_foreign_party(Session& session, const std::string& number, const ForeignParty& party);

}  // namespace kimberlite::office
