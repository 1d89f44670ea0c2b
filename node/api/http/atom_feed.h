// Renders pending duties (actions that a participant must take, such as confirming a receipt) as an Atom feed (RFC
// 4287), for mail programs and feed readers. Pure; thread-safe.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "node/facts/concerns/concern.h"
#include "node/tables/query.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"

namespace kimberlite::api {

/// The most entries in one feed document. A longer feed is paged (RFC 5005, section 3).
inline constexpr std::size_t kFeedEntriesMax = 10'000;
/// The most duties that the query of a feed may select, because all of them are sorted in memory.
inline constexpr std::size_t kFeedDutiesMax = 100'000;

/// A row of the SQL view `today`. Empty text stands for NULL.
struct FeedDuty {
  std::string participant;
  std::string duty;
  std::string about;
  std::string due;
  std::string partner;
  std::string record;
  std::string page;
  std::string next;
  TimeMs updated;  ///< When the duty arose, or when its subject last changed.
};

/// Returns the concerns of the certificate with this id, as the feed's reader may see them.
using FeedConcerns = std::function<facts::Concerns(const std::string& id)>;

struct FeedNetwork {
  std::string name;
  Digest chain_id;
  TimeMs began;  ///< The feed's `updated` if it has no entries.
};

struct FeedPage {
  std::string xml;
  std::string next;  ///< The query of the next page, as in QueryResult::next. Empty if there is none.
};

/// Returns the page of the feed that `query` selects with its limit and offset. `duties` are all rows that match the
/// query's conditions. The entries are sorted newest first, unless the query has an order, which `duties` then have.
///
/// The feed's id depends only on the network and the conditions. An entry's id depends only on the network's name and
/// the duty's participant, name and subject. Rows with the same id, such as the steps of one plan, become one entry
/// with the earliest deadline. All links are relative, so that they also work through a proxy.
///
/// An entry about a certificate lists the concerns from `concerns_of`, and its title starts with "STOP" if one is a
/// stop.
FeedPage atom_feed(const FeedNetwork& network, const tables::Query& query, std::vector<FeedDuty> duties,
                   const FeedConcerns& concerns_of);

}  // namespace kimberlite::api
