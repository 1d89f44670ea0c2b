// Finds the events in the query tables about which a participant's traders and office are notified. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/office/people/key_status.h"
#include "node/office/store.h"
#include "node/runtime/mail/notifications.h"
#include "node/tables/sqlite.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::runtime::mail {

/// One call of read_news() covers at most this many log entries.
inline constexpr std::uint64_t kNewsEntriesMax = 1'000;

/// Returns the final record of the certificate with this id, which must be at least as new as the tables.
using CertificateLookup = std::function<std::optional<v1::CertificateRecord>(const std::string& id)>;

struct NewsSources {
  tables::Database& ledger;
  office::Store& store;
  std::string participant;  ///< the participant's code
  CertificateLookup certificate;
  office::KeyStatusLookup key_status;
};

struct NewsBatch {
  std::vector<LedgerNews> news;  ///< in the order of the log, except that the office's tasks come last
  std::uint64_t next_index{};    ///< the first log entry that the batch does not cover
};

/// Returns the news from log entry `first_index` to before `end_index`, for the office and for the companies that
/// the store knows. It stops at the end of the tables, and skips the blocks for which `is_recent` returns false. Fails
/// like tables::Statement::step() and office::Store.
Result<NewsBatch> read_news(const NewsSources& sources, std::uint64_t first_index, std::uint64_t end_index,
                            const std::function<bool(Height)>& is_recent);

}  // namespace kimberlite::runtime::mail
