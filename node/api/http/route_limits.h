// The concurrency limits of the HTTP routes. Every route in http_handler.cc names one, and routes that name the same
// limit share it. The server has a thread for each request that the limits let run, so slow requests delay only the
// routes that share their limit. Give a route its own limit if it can wait for something that the others do not need.
#pragma once

#include <cstddef>

#include "node/api/http/http_server.h"
#include "node/registers/process/reader_process.h"

namespace kimberlite::api {

struct RouteLimit {
  std::size_t running_max;  ///< requests that are handled at once
  /// Further requests that wait for their turn, without a thread and for at most kHttpWaitMs. A request that finds no
  /// place, or that waits longer, fails with OVERLOADED.
  std::size_t waiting_max;
};

namespace limits {

/// The queue for requests that never wait for long. Only the number of connections bounds it.
inline constexpr std::size_t kLongQueue = kHttpConnectionsMax;
/// The queue for requests that can be stuck. It leaves most connections to other requests.
inline constexpr std::size_t kShortQueue = kHttpConnectionsMax / 4;

// These read only memory or the store.
inline constexpr RouteLimit kLiveness{1, kLongQueue};
inline constexpr RouteLimit kLogAndPages{3, kLongQueue};
inline constexpr RouteLimit kRecords{3, kLongQueue};
inline constexpr RouteLimit kChecks{2, kLongQueue};

// These wait for the core thread, for consensus or for a checkpoint.
inline constexpr RouteLimit kReadiness{1, kShortQueue};
inline constexpr RouteLimit kMetrics{1, kShortQueue};
inline constexpr RouteLimit kStatus{2, kLongQueue};
inline constexpr RouteLimit kGuidance{4, kShortQueue};
inline constexpr RouteLimit kSubmissions{8, kShortQueue};
inline constexpr RouteLimit kProofs{4, kShortQueue};

// These read the tables, which can take seconds of processor time, or wait until the tables include a block.
inline constexpr RouteLimit kTableQueries{6, kShortQueue};  ///< as many as one browser sends
inline constexpr RouteLimit kWaitingQueries{4, kShortQueue};
inline constexpr RouteLimit kWholeTrade{2, kShortQueue};  ///< their calculations take turns
inline constexpr RouteLimit kEvidenceFiles{2, kShortQueue};
inline constexpr RouteLimit kTradeDrafts{1, kShortQueue};

// These wait for a lock on a private database, for the disk or for the register parser.
inline constexpr RouteLimit kOfficeReads{2, 2 * kShortQueue};  ///< every trader's open page polls
inline constexpr RouteLimit kOfficeWrites{1, kShortQueue};     ///< SQLite has one writer at a time
inline constexpr RouteLimit kActivitySearches{1, kShortQueue};
inline constexpr RouteLimit kNotes{1, kShortQueue};
inline constexpr RouteLimit kDocuments{4, kShortQueue};
inline constexpr RouteLimit kRegisters{registers::kReadersMax, kShortQueue};

}  // namespace limits
}  // namespace kimberlite::api
