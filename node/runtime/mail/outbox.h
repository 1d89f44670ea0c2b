// The SQLite file with the messages that wait for delivery, and with the position in the log up to which notifications
// have been written. A message is overwritten when it is removed, because it may hold an invitation's link. While
// messages wait, an empty marker file stands beside the outbox, so that its loss is noticed. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <set>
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
/// Messages that were given up or lost are reported for this long.
inline constexpr std::int64_t kLossMemoryMs = kDayMs;

struct WaitingMail {
  std::string to;
  std::string message;
  std::string trader = {};  ///< the company that gets it; empty for the office
  std::string topic = {};   ///< If not empty, sending this message discards the earlier ones with the same topic.
  std::int64_t id{};        ///< set by the outbox, like `failures`
  std::int64_t failures{};
};

struct OutboxState {
  std::int64_t waiting{};
  std::int64_t failed{};  ///< the waiting messages that sendmail has not accepted at least once
  std::set<std::string, std::less<>> failed_traders = {};  ///< their companies
  bool is_channel_failing{};  ///< true if such messages wait, and none was sent after the last failure
  bool has_dropped{};         ///< true if messages were given up within kLossMemoryMs
  bool was_lost{};            ///< true if an outbox with waiting messages was lost within that time
};

/// The part of the log that has not caused notifications yet.
struct LogCursor {
  std::uint64_t next_index{};
  TimeMs enabled;  ///< when mail was turned on or the outbox was restored; earlier events cause no notifications
};

/// Every function fails with STORE_IO or STORE_CORRUPT, or with BAD_REQUEST if the file has other tables.
class Outbox {
 public:
  /// Opens the file, and makes all its messages due. A new file gets mode 0600 and the cursor `start`.
  static Result<Outbox> open(const std::filesystem::path& file, const LogCursor& start);

  /// Prepares a copy from a backup, so that only events from `now` on cause notifications. The node that was backed up
  /// may have run on, and announced the earlier ones.
  static Result<void> adopt_restored(const std::filesystem::path& copy, TimeMs now);
  /// Deletes the file and its marker, so that no loss is reported. REQUIRES: it is not open.
  static void discard(const std::filesystem::path& file);

  /// Runs `work` so that either all or none of its changes are stored.
  Result<void> transact(const std::function<Result<void>()>& work);

  /// Also fails with RECORD_FULL if kWaitingMailsMax messages are waiting.
  Result<void> add(const WaitingMail& mail, TimeMs now);
  /// Returns the message that has been due for longest, or nullopt if none is due. New messages come before retries.
  Result<std::optional<WaitingMail>> next_due(TimeMs now);
  /// Removes a message that sendmail has accepted, and the earlier ones with its topic.
  Result<void> remove_sent(const WaitingMail& mail);
  /// Counts a failure, and schedules the next attempt. If `blames_message`, only its first failure counts against the
  /// channel, so that the retries of one wrong address do not hide that other messages are sent.
  Result<void> postpone(const WaitingMail& mail, bool blames_message, TimeMs now);
  /// Redirects a company's messages from `address` to `new_address`, and makes them due. Removes them if `new_address`
  /// is empty. Also removes the messages that release 0.4.0 wrote to `address`, whose company and topic are unknown.
  Result<void> retire_address(std::string_view trader, std::string_view address, std::string_view new_address);
  /// Returns the topics of the waiting messages that start with `prefix`, which has no wildcard of SQLite's GLOB.
  Result<std::set<std::string>> topics(std::string_view prefix);
  /// Removes the messages with this topic.
  Result<void> withdraw(std::string_view topic);
  /// Removes the messages that have reached kMailLifetimeMs, and returns their number. Also forgets old shipments.
  Result<std::int64_t> expire(TimeMs now);
  /// Remembers that messages were given up.
  Result<void> record_drop(TimeMs now);
  /// Returns the state, and creates or removes the marker to match it. Call it after each change.
  Result<OutboxState> update_state(TimeMs now);

  Result<LogCursor> cursor();
  Result<void> advance(std::uint64_t next_index);
  /// Remembers what was last announced about a shipment. Returns what was announced before, if anything.
  Result<std::optional<std::int64_t>> announce(std::string_view number, std::int64_t news, TimeMs now);

 private:
  Outbox(tables::Database database, std::filesystem::path marker)
      : database_(std::move(database)), marker_(std::move(marker)) {}
  Result<void> initialize(const LogCursor& start);
  Result<std::int64_t> size();
  /// Runs a statement to its end, and returns its number of rows.
  template <typename... Values>
  Result<std::int64_t> execute(std::string_view sql, const Values&... values);

  tables::Database database_;
  std::filesystem::path marker_;
};

/// Returns what is wrong with the outbox of a running or stopped node: that it has messages that failed, or is lost or
/// unreadable. Returns an empty string if nothing is. Changes nothing. Thread-safe.
std::string outbox_problem(const std::filesystem::path& file);

}  // namespace kimberlite::runtime::mail
