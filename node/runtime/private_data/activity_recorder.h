// Writes sign-ins, downloads, notes and signatures to the office's activity log. It has its own thread, so that reading
// the ledger never waits for the office's records, and keeps its entries while those are locked or lost. Thread-safe.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "node/office/activity/outside_steps.h"
#include "storage/store.h"

namespace kimberlite::runtime::private_data {

/// Every request carries its own signature, so the node has no sessions. A key's first request after this long counts
/// as a sign-in.
inline constexpr std::int64_t kSignInPauseMs = 30LL * 60 * 1000;
/// The web console also reports its sign-ins. Within this time, the report and the first request are one sign-in.
inline constexpr std::int64_t kSameSignInMs = 5'000;
/// One entry marks that a key has exceeded this number on a day, so that no user can fill the disk.
inline constexpr std::int64_t kDownloadsPerDayMax = 1'000;
inline constexpr std::size_t kVisitorsMax = 50'000;
/// Further entries go to the node's own log instead, as do those that still wait when the node stops.
inline constexpr std::size_t kWaitingStepsMax = 10'000;
inline constexpr std::chrono::seconds kRecordingInterval{2};

class ActivityRecorder {
 public:
  using Work = std::function<Result<void>(office::Session&)>;
  /// The callbacks must be thread-safe.
  struct Parts {
    std::string participant;
    std::function<std::shared_ptr<const storage::Snapshot>()> snapshot;
    std::function<Result<void>(const Work&)> use_office;  ///< like Keeper::use_office()
  };
  explicit ActivityRecorder(Parts parts);
  ~ActivityRecorder();
  ActivityRecorder(const ActivityRecorder&) = delete;
  ActivityRecorder& operator=(const ActivityRecorder&) = delete;

  /// These do not wait for the disk. `key` is an authenticated key of the participant, in hex.
  void record_request(const std::string& key, TimeMs now);
  void record_sign_in(const std::string& key, TimeMs now);
  void record_download(const std::string& key, TimeMs now, const std::string& what);
  void record(office::OutsideStep step);

  /// Writes the waiting entries, and the signatures of the next blocks. Returns false if further blocks remain. Fails
  /// like Keeper::use_office(), and then loses nothing.
  Result<bool> flush();

 private:
  struct Visitor {
    TimeMs last_request;
    TimeMs last_sign_in;
    std::int64_t day{};
    std::int64_t downloads{};  ///< on that day
  };
  Visitor& visitor_of(const std::string& key);
  Result<void> in_transaction(const Work& work) const;
  void run();

  const Parts parts_;
  std::mutex flush_mutex_;
  std::optional<std::uint64_t> next_leaf_;  // guarded by flush_mutex_
  std::mutex mutex_;                        // guards the next three members
  std::map<std::string, Visitor> visitors_;
  std::vector<office::OutsideStep> waiting_;
  bool is_stopping_{};
  std::condition_variable changed_;
  std::thread thread_;
};

}  // namespace kimberlite::runtime::private_data
