// Enters and changes the names on a certificate. Each step is an entry of the activity log, from which the
// certificate's history is read. Every function also fails like Store. Not thread-safe, like the session.
#pragma once

#include <boost/json/array.hpp>
#include <cstdint>
#include <optional>
#include <string>

#include "node/office/records.h"
#include "node/office/session.h"

namespace kimberlite::office {

/// Officers can change one certificate's names this often, so that its history can always be shown in full.
inline constexpr std::int64_t kNameChangesMax = 50;

enum class NamedCompany : std::uint8_t { kOwn, kForeign };

/// Returns the certificate. Fails with NOT_A_PARTICIPANT unless the user is an officer, and with UNKNOWN_CERTIFICATE
/// unless the ledger has it as an export or import of the node's participant.
Result<v1::CertificateRecord> certificate_to_name(const Session& session, const std::string& number);

/// Stores an officer's entry for one certificate. Empty texts remove a foreign party. Fails like certificate_to_name(),
/// with MISSING_FIELD if `reason` is empty and a fixed text would change, and with RECORD_FULL.
/// Clients of release 0.4.0 state no reason, which is nullopt.
Result<void> save_name(Session& session, const std::string& number, NamedCompany which, const ForeignParty& party,
                       const std::optional<std::string>& reason);

/// Stores the consignee of a new certificate, unless it has one or its consignee was erased.
Result<void> fix_consignee(Session& session, const std::string& number, const ForeignParty& consignee);
/// Stores or removes the foreign party of a certificate, given as it was before a correction with this `cause`.
Result<void> correct_foreign_party(Session& session, const v1::CertificateRecord& certificate,
                                   const ForeignParty& party, const std::string& cause);

/// Returns the steps as the API shows them, oldest first. A trader gets no officer's name, and only the steps from the
/// time in which the certificate named it.
Result<boost::json::array> name_changes(Session& session, const v1::CertificateRecord& certificate);

}  // namespace kimberlite::office
