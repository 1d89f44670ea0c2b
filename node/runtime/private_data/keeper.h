// Looks after a running node's private data. It creates the stores on a new node, records what exists, and checks it on
// its own thread, so that a slow or locked file delays nothing else. Requests reach the stores through it, and it
// refuses those that would build on lost data. The thread also finishes erasures, and moves the attachments of release
// 0.5.0 into files. Thread-safe.
#pragma once

#include <array>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "node/office/erasure/purge.h"
#include "node/office/session.h"
#include "node/runtime/private_data/inventory.h"
#include "proto/crypto/ed25519.h"
#include "storage/store.h"

namespace kimberlite::runtime::private_data {

/// The shortest pause between two looks at the files. A file that has changed is then read whole.
inline constexpr std::chrono::seconds kLookInterval{2};
/// A file that has not changed is read again after this time, because a disk can damage it silently.
inline constexpr std::chrono::hours kRereadInterval{1};

class Keeper {
 public:
  /// The callbacks must be thread-safe.
  struct Parts {
    Places places;
    std::string participant;
    PublicKey node_key;
    /// The node's key file and vote journal. It has read them, but needs them again for its next start.
    std::vector<std::filesystem::path> startup_files;
    std::function<std::shared_ptr<const storage::Snapshot>()> snapshot;
    std::function<std::shared_ptr<const Keyring>()> keyring;
    /// Returns true if the key has cast votes that are missing from this machine's journal.
    std::function<bool()> is_key_retired;
    std::int64_t retention_years = 0;  ///< see office::Session
    office::HasWaitingMail has_waiting_mail = {};
  };
  /// Creates the stores that the node has never had, and starts the thread.
  explicit Keeper(Parts parts);
  ~Keeper();
  Keeper(const Keeper&) = delete;
  Keeper& operator=(const Keeper&) = delete;

  [[nodiscard]] const Places& places() const { return parts_.places; }
  /// Tells the keeper the state of consensus, as in CoreStatus. Does no I/O.
  void set_status(bool is_progressing, bool votes, bool is_key_refused);
  struct Report {
    std::vector<std::string> warnings;  ///< one for each part that is lost or unusable, and each job that is held up
    std::size_t losses{};               ///< how many of them are about neither a job nor a mere lock
  };
  /// Does no I/O.
  [[nodiscard]] Report report() const;

  /// Opens a store for reading. Fails as open_and_check() does, but with the result of the latest check.
  Result<office::Store> open_store(office::StoreKind kind);
  /// Runs `work` on a store. Fails with the error of `work`, with that of open_store(),
  /// and with UNAVAILABLE if `is_write` is set but this may not be the participant's current node.
  Result<void> use_store(office::StoreKind kind, bool is_write,
                         const std::function<Result<void>(office::Store&)>& work);
  /// Like use_store(), for the office's records. The session has an anonymous user. REQUIRES: `work` succeeds only if
  /// it has committed a transaction that calls office::follow_ledger().
  Result<void> use_office(bool is_write, const std::function<Result<void>(office::Session&)>& work);

 private:
  /// Tells when a file must be read again. Only the keeper's thread uses it.
  struct Reread {
    std::string stamp;
    std::chrono::steady_clock::time_point at;
    bool is_due(const std::filesystem::path& file);
  };
  struct StoreState {
    std::optional<Error> error;  // guarded by mutex_
    std::string warning;         // guarded by mutex_
    bool is_locked{};            // guarded by mutex_
    std::atomic<bool> is_suspect{};
    bool has_existed{};  // like `reread`, only for the constructor and the keeper's thread
    Reread reread;
    std::mutex record_mutex;
  };

  /// Work on both stores that is tried again after a failure.
  struct Job {
    const char* delay_event;  // for the log
    const char* delay_text;   // for the warning
    Reread reread = {};       // like the next two members, only for the keeper's thread
    std::chrono::steady_clock::time_point retry_at = {};
    int failures{};            // in a row
    std::string warning = {};  // guarded by mutex_
  };

  StoreState& state_of(office::StoreKind kind) { return stores_.at(static_cast<std::size_t>(kind)); }
  Result<void> check_ownership(office::StoreKind kind) const;
  bool knows_its_past() const;
  void record_readiness();
  void run();
  void look();
  Result<void> create_if_new(office::StoreKind kind);
  Result<void> check_store(office::StoreKind kind, bool is_suspect);
  void look_at_store(office::StoreKind kind);
  void look_for_emptied_folder();
  void look_at_refusals();
  void look_at_attachments();
  std::string look_at_viewing_keys() const;
  void follow_ledger();
  [[nodiscard]] bool may_run(const Job& job) const;
  void run_job(Job& job, const std::function<Result<void>(office::Session&)>& work);
  void erase_due_data();
  void move_attachments();
  void record_write_count(office::StoreKind kind, office::Store& store);

  const Parts parts_;
  std::atomic<bool> is_progressing_{};
  std::atomic<bool> has_progressed_{};       // since the start
  std::atomic<bool> is_readiness_recorded_;  // this key has been ready, now or in an earlier run
  std::atomic<bool> is_key_refused_{};
  std::atomic<bool> has_voted_{};
  std::atomic<bool> began_empty_{};
  Reread refusals_reread_;  // like the next four members, only for the keeper's thread
  std::string refusals_problem_;
  Reread attachments_reread_;
  std::string attachments_problem_;
  std::int32_t retention_day_{};  // the last day on which the retention period was applied
  Job erasures_{"erasure_delayed", "erased or expired data is still in the node's files"};
  Job attachments_{"attachments_not_moved", "attachments of the previous release are still in the notes file"};
  mutable std::mutex mutex_;
  std::array<StoreState, kStoreKinds.size()> stores_;
  std::vector<std::string> other_warnings_;  // guarded by mutex_, like the next two members
  std::optional<Height> followed_;           // the office's records agree with the ledger up to this height
  bool is_stopping_{};
  mutable std::condition_variable changed_;  // for is_stopping_ and has_voted_
  std::thread thread_;
};

}  // namespace kimberlite::runtime::private_data
