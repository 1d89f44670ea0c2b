// Finds the names and addresses of the two companies on a certificate, as they were fixed at its issue. Nothing is
// copied at issue, so it does not matter how or where a certificate was issued: a company's former names are kept
// instead, and a replacement refers to the lost certificate. Nothing here checks who reads. Every function fails like
// Store, and is not thread-safe.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "node/office/records.h"
#include "node/office/session.h"

namespace kimberlite::office {

/// Returns the pseudonym on the side of the node's participant, which may be empty.
const std::string& own_trader(const Session& session, const v1::CertificateRecord& certificate);
/// Returns true if two versions of a certificate are for different foreign companies. Naming a trader where none was
/// named leaves the company the same.
bool names_other_party(const Session& session, const v1::CertificateRecord& before, const v1::CertificateRecord& after);
[[nodiscard]] bool is_blank(const ForeignParty& party);

/// Return a company of one of the participant's own exports or imports. Its texts are empty if it is unknown.
Result<ForeignParty> own_company_on(const Session& session, v1::CertificateRecord certificate);
Result<ForeignParty> foreign_party_on(const Session& session, const v1::CertificateRecord& certificate);
/// Returns true if the certificate's foreign party was taken away, and only an officer's own entry may bring one back.
Result<bool> is_foreign_party_withdrawn(const Session& session, const v1::CertificateRecord& certificate);

/// Keeps `earlier` for the certificates that have been issued so far, unless `next` has the same name and address, or
/// only adds a missing address. Call it whenever a company changes.
Result<void> keep_former_name(Session& session, const Company& earlier, const Company& next);
/// Returns the traders that a certificate may name differently than their company's record does.
Result<std::set<std::string>> traders_with_other_names(Store& store);

/// Returns the foreign party that is stored under this number, and none that a replacement inherits.
Result<std::optional<ForeignParty>> find_foreign_party(Store& store, std::string_view number);

using VisitName = std::function<void(const std::string& subject, const std::string& name)>;
/// Visits the current and former names of companies, each with its trader.
Result<void> for_each_company_name(Store& store, const VisitName& visit);
/// Visits the names that are stored for single certificates, each with its number.
Result<void> for_each_certificate_name(Store& store, const VisitName& visit);

}  // namespace kimberlite::office
