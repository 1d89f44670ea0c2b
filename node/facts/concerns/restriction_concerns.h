// Finds the concerns that measures, import bans and closed areas cause. The lookups are those of the
// rules. Not thread-safe, like the context.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/measures.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/finding.h"
#include "node/ledger/context.h"
#include "node/ledger/controls/mines.h"

namespace kimberlite::facts {

/// Stands for goods of unknown origin in a concern, as in a list of removed origins.
inline constexpr std::string_view kUnknownOriginName = "unknown";

/// Returns true if goods can still leave, arrive or be re-exported under the certificate, or have been re-exported.
bool is_subject_to_restrictions(const v1::CertificateRecord& certificate);

/// Appends the restrictions on a certificate's goods, and makes a finding about a removed origin a check if that origin
/// is restricted. REQUIRES: is_subject_to_restrictions().
void find_restrictions(const ledger::Context& context, const v1::CertificateRecord& certificate, Findings& findings);
void find_restrictions(const ledger::Context& context, const v1::LotRecord& lot, Findings& findings);
void find_restrictions(const ledger::Context& context, const v1::LicenceRecord& licence, Findings& findings);

/// Appends a concern if the goods left while a measure barred their trade.
void find_shipment_under_measure(const ledger::Context& context, const v1::CertificateRecord& certificate,
                                 Findings& findings);

/// Appends a concern for each of the participant's `zones` that is closed.
void find_closure(const ledger::Context& context, const std::string& participant, std::set<std::string> zones,
                  Findings& findings);
/// Appends the closures that cover the certificate's mines, unless `findings` already has them for its zone.
void find_closed_mines(const ledger::Context& context, const v1::CertificateRecord& certificate,
                       const std::vector<ledger::MinedGoods>& mines, Findings& findings);

/// Returns a concern with the ban's importer, origin and legal basis.
Concern concern_of_ban(std::string_view code, ConcernLevel level, const v1::BanRecord& ban);
/// Appends a concern if the importer bans the goods, and no office has confirmed their receipt.
void find_ban(const ledger::Context& context, const v1::CertificateRecord& certificate, Findings& findings);
/// Adds a note for each ban from which the importing office has excepted the goods, even if it was lifted since.
void find_ban_exceptions(const v1::CertificateRecord& certificate, Findings& findings);

/// Returns a concern if an embargo or a ban would cover the certificate, had it listed `origin`, which may be
/// kUnknownOriginName.
std::optional<Concern> find_hidden_origin(const ledger::Context& context, const v1::CertificateRecord& certificate,
                                          const std::string& origin);

}  // namespace kimberlite::facts
