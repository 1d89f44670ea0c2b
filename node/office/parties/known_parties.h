// Finds the name under which the office last knew a foreign trader. A trader's pseudonym decides who may read a price,
// so it must not silently pass to another company. Every function fails like Store. Not thread-safe, like the session.
#pragma once

#include <boost/json/object.hpp>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "node/office/records.h"
#include "node/office/request_fields.h"
#include "node/office/session.h"

namespace kimberlite::office {

/// A search reads this many of the foreign parties that were stored last.
inline constexpr std::int64_t kSearchedPartiesMax = 5'000;
/// The maximum number of entries in one comparison.
inline constexpr std::size_t kComparedNamesMax = 500;

struct ForeignTrader {
  std::string participant;
  std::string trader;

  auto operator<=>(const ForeignTrader&) const = default;
};

/// Returns the trader on the side that is not the node's participant. Its pseudonym may be empty.
ForeignTrader foreign_trader_on(const Session& session, const v1::CertificateRecord& certificate);

struct KnownParty {
  std::string number;  ///< the certificate that names it
  ForeignParty party;
};

/// For each trader, the ledger time in milliseconds of the latest certificate that counts.
using WantedParties = std::set<std::pair<ForeignTrader, std::int64_t>>;

/// Returns the party that was last stored for each of the wanted traders, if there is one. It ignores certificates that
/// were voided or that the user may not see.
Result<std::map<WantedParties::value_type, KnownParty>> known_parties(const Session& session,
                                                                      const WantedParties& wanted);

/// Answers a request that has the list `compare`, whose entries are the consignees of certificates that are about to
/// be signed. The result of an entry is empty, unless its trader was known under another name, or has another name in
/// an earlier entry. Stores nothing. Also fails with BAD_REQUEST for a malformed list.
Result<boost::json::object> compare_consignees(const Session& session, const RequestFields& fields);

}  // namespace kimberlite::office
