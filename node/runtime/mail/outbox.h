// The SQLite file with the messages that wait for delivery, and with the position in the log up to which notifications
// have been written. A message is overwritten when it is removed, because it may hold an invitation's link. Not
// thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "node/tables/sqlite.h"
#include "proto/base/civil_time.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::runtime::mail {

/// The file's name in the node's data folder.
inline constexpr std::string_view kOutboxFileName = "mail.sqlite";
inline constexpr std::int64_t kWaitingMailsMax = 10'000;
/// A message that is this old is given up, and an event that is this old causes no message.
inline constexpr std::int64_t kMailLifetimeMs = 3 * kDayMs;
/// The delay before the first retry. It doubles with each further failure, up to the maximum.
inline constexpr std::int64_t kRetryFirstMs = 60'000;
inline constexpr std::int64_t kRetryMaxMs = 3'600'000;
/// The last notification about a shipment is remembered for this long.
inline constexpr std::int64_t kShipmentMemoryMs = 90 * kDayMs;

struct WaitingMail {
  std::int64_t id{};
  std::string to;
  std::string message;
  std::int64_t failures{};
};

/// The part of the log that has not caused notifications yet.
struct LogCursor {
  std::uint64_t next_index{};
  TimeMs enabled;  ///< when mail was turned on; earlier events cause no notifications
};

/// Every function fails with STORE_IO or STORE_CORRUPT, or with BAD_REQUEST if the file has other tables.
class Outbox {
 public:
  /// Opens the file, and makes all its messages due. A new file gets mode 0600 and the cursor `start`.
  static Result<Outbox> open(const std::filesystem::path& file, const LogCursor& start);

  /// Runs `work` so that either all or none of its changes are stored.
  Result<void> transact(const std::function<Result<void>()>& work);

  /// Also fails with RECORD_FULL if kWaitingMailsMax messages are waiting.
  Result<void> add(std::string_view to, std::string_view message, TimeMs now);
  /// Returns the message that has been due for longest, or nullopt if none is due. New messages come before retries.
  Result<std::optional<WaitingMail>> next_due(TimeMs now);
  Result<void> remove(const WaitingMail& mail);
  /// Counts a failure, and schedules the next attempt.
  Result<void> postpone(const WaitingMail& mail, TimeMs now);
  /// Removes the messages that have reached kMailLifetimeMs, and returns their number. Also forgets old shipments.
  Result<std::int64_t> expire(TimeMs now);
  Result<std::int64_t> size();

  Result<LogCursor> cursor();
  Result<void> advance(std::uint64_t next_index);
  /// Remembers what was last announced about a shipment. Returns false if that was `news` already.
  Result<bool> announce(std::string_view number, std::int64_t news, TimeMs now);

 private:
  explicit Outbox(tables::Database database) : database_(std::move(database)) {}
  /// Runs a statement to its end, and returns its number of rows.
  template <typename... Values>
  Result<std::int64_t> execute(std::string_view sql, const Values&... values);

  tables::Database database_;
};

}  // namespace kimberlite::runtime::mail
