// Looks up the national import bans that cover a certificate's goods. Thread-safe: no state.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/measures.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/transaction.h"
#include "proto/base/types.h"

namespace kimberlite::ledger {

/// A ban that covers a certificate.
struct ApplicableBan {
  v1::BanRecord ban;
  /// A stored sentence, such as "EC bans imports of diamonds from RU (legal basis: Regulation 833/2014)".
  std::string description;
};

/// Returns true if a shipment was entered on a later day than it states, and the stated day starts before the ban.
bool may_predate_ban(const v1::CertificateRecord& certificate, const v1::BanRecord& ban, std::uint32_t rules_version);
/// Returns true if an importing office can accept the goods despite the ban, because the ban allows exceptions or the
/// goods may predate it. The stated date alone exempts nothing, because it is only the exporter's word.
bool can_be_excepted(const v1::CertificateRecord& certificate, const v1::BanRecord& ban, std::uint32_t rules_version);

/// Returns a ban of `importer` that is in force and covers the certificate's origins, its exporter or its unknown part.
/// Goods whose shipment was entered before the ban began are exempt, and unshipped goods are not. A ban does not cover
/// a receipt that states an exception for it, while can_be_excepted() holds.
/// With `begun_after`, it ignores the bans that had begun by then.
std::optional<ApplicableBan> find_import_ban(const Transaction& transaction, std::uint32_t rules_version,
                                             std::string_view importer, const v1::CertificateRecord& certificate,
                                             std::optional<TimeMs> begun_after = {});

/// Returns the start of a ban that is imposed at `now` without a stated start, after the `lifted` ban on the same
/// origin. Before bans could be amended, their scope was changed by lifting and imposing them. Under
/// RulesFeature::kBansStateTheirStart, doing so within 24 hours therefore keeps the start.
TimeMs start_after_lifting(const v1::BanRecord& lifted, TimeMs now, std::uint32_t rules_version);

}  // namespace kimberlite::ledger
