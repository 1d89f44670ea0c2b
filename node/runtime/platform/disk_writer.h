// Asynchronous writers for the vote journal and the store. Each has its own thread, so a block's body and the vote for
// it are synced in parallel. Each writer batches all queued writes into as few syncs as possible. A failed write exits
// the process immediately, so that no message depending on it is sent. Call the writers from the core thread;
// completions are posted back to it.
#pragma once

#include <atomic>
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "storage/store.h"
#include "storage/vote_journal.h"

namespace kimberlite::runtime {

/// The exit code after a disk failure: EX_IOERR from sysexits.h.
inline constexpr int kExitDisk = 74;
/// Maximum number of queued writes per writer. A full queue means that the disk has stalled, and blocks the core
/// thread.
inline constexpr std::size_t kDiskQueueMax = 4'096;

/// A bounded queue that a single-threaded executor drains in batches. All queued tasks run before that thread is
/// joined.
template <typename Task>
class BatchQueue {
 public:
  using Work = std::function<void(std::vector<Task>)>;
  BatchQueue(boost::asio::any_io_executor thread, Work work) : thread_(std::move(thread)), work_(std::move(work)) {}

  /// Queues a task. Blocks while the queue is full.
  void add(Task task) {
    std::unique_lock lock(mutex_);
    not_full_.wait(lock, [this] { return queue_.size() < kDiskQueueMax; });
    queue_.push_back(std::move(task));
    if (queue_.size() > 1) return;  // a drain was already posted for the first task
    lock.unlock();
    boost::asio::post(thread_, [this] { drain(); });
  }

 private:
  void drain() {
    std::vector<Task> batch;
    {
      const std::lock_guard lock(mutex_);
      batch.swap(queue_);
    }
    not_full_.notify_all();
    work_(std::move(batch));
  }

  boost::asio::any_io_executor thread_;
  Work work_;
  std::mutex mutex_;
  std::condition_variable not_full_;
  std::vector<Task> queue_;
};

/// Prints the error and exits immediately with kExitDisk.
[[noreturn]] void stop_after_disk_failure(const Error& error);

class JournalWriter {
 public:
  JournalWriter(std::unique_ptr<storage::VoteJournal> journal, boost::asio::any_io_executor thread,
                boost::asio::io_context& core);
  /// Appends records to the journal. `done` runs on the core thread once they are durable.
  void append(std::vector<storage::JournalEntry> records, std::function<void()> done);
  /// Returns the number of journal syncs so far. Thread-safe.
  [[nodiscard]] std::uint64_t synced_writes() const { return synced_writes_; }

 private:
  struct Task {
    std::vector<storage::JournalEntry> records;
    std::function<void()> done;
  };
  void write(std::vector<Task> tasks);

  std::unique_ptr<storage::VoteJournal> journal_;
  boost::asio::io_context& core_;
  std::atomic<std::uint64_t> synced_writes_{0};
  BatchQueue<Task> batches_;
};

class StoreWriter {
 public:
  StoreWriter(storage::Store& store, boost::asio::any_io_executor thread, boost::asio::io_context& core);
  void put_body(storage::Store::Body body, std::function<void()> done);
  /// Receives the store's snapshot after the sync that made a commit durable.
  using Committed = std::function<void(std::shared_ptr<const storage::Snapshot>)>;
  /// Commits consecutive blocks. Several commits may share one sync, so the snapshot passed to `done` may include later
  /// blocks. If `last_of_sync` is set, the snapshot ends exactly at this commit's last block.
  void commit(std::vector<storage::FinalBlock> blocks, std::string finalization, bool last_of_sync, Committed done);
  void keep_certificates(std::vector<std::string> certificates);
  void put_evidence(std::string evidence);
  void put_checkpoint(std::string note);
  void retire_key(const PublicKey& key);

 private:
  struct Retirement {
    PublicKey key;
  };
  struct Commit {
    std::vector<storage::FinalBlock> blocks;
    std::string finalization;
    bool last_of_sync{};
    Committed done;
  };
  struct BodyTask {
    storage::Store::Body body;
    std::function<void()> done;
  };
  struct Certificates {
    std::vector<std::string> certificates;
  };
  struct Evidence {
    std::string bytes;
  };
  struct CheckpointNote {
    std::string bytes;
  };
  using Task = std::variant<Commit, BodyTask, Certificates, Evidence, CheckpointNote, Retirement>;
  void write(std::vector<Task> tasks);
  void write_bodies(std::vector<BodyTask>& bodies);
  void write_commits(std::span<Commit> commits);

  storage::Store& store_;
  boost::asio::io_context& core_;
  BatchQueue<Task> batches_;
};

}  // namespace kimberlite::runtime
