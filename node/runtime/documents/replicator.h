// Keeps the node's files in line with the ledger. The node wants every file that the state lists and its disk lacks, so
// catching up, starting from a snapshot and losing the disk need no code of their own. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "node/runtime/documents/copy_counter.h"
#include "node/runtime/documents/document_counts.h"
#include "node/runtime/documents/file_fetcher.h"
#include "node/runtime/documents/file_sender.h"
#include "node/runtime/documents/scrubber.h"

namespace kimberlite::runtime::documents {

/// A survey compares all records with the disk. It runs at startup, after every change, and at least this often.
inline constexpr std::int64_t kSurveyEveryMs = 3'600'000;
/// A survey reads one page of records at a time, and pauses between pages.
inline constexpr std::size_t kSurveyPageRecords = 256;
inline constexpr std::int64_t kSurveyPagePauseMs = 50;

class Replicator {
 public:
  /// The references must outlive the replicator.
  Replicator(net::PeerNetwork& network, FileStore& files, CopyCounter& copies, std::uint64_t bytes_per_second);
  Replicator(const Replicator&) = delete;
  Replicator& operator=(const Replicator&) = delete;

  /// Sets the state and the steady clock's time that the following calls use. Call it before any other function.
  void advance(std::shared_ptr<const storage::Snapshot> state, TimeMs now);

  void connected(std::size_t peer);
  void disconnected(std::size_t peer);
  void receive(std::size_t peer, const DocumentId& id, const v1::DocumentMessage& message);
  /// Reacts to a change of the document's record or file, and tells the peers if the node now has the file.
  void refresh(const DocumentId& id);
  /// Schedules a survey, which finds all changes.
  void refresh_all() { survey_due_ = now_; }

  /// Does the work that is due: surveying, scrubbing, fetching, sending and counting copies.
  void tick();
  /// Returns true if tick() has work to do within a second.
  [[nodiscard]] bool is_busy() const;
  /// Returns the result of the last complete survey.
  [[nodiscard]] const Counts& counts() const { return counts_; }
  /// Returns a sentence for the operator if missing files cannot be written, and otherwise an empty string.
  [[nodiscard]] std::string warning() const;

 private:
  struct Survey {
    std::optional<DocumentId> last;
    Counts counts;
    TimeMs next_page;
  };

  [[nodiscard]] std::unique_ptr<FileReader> open_listed(const DocumentId& id) const;
  [[nodiscard]] TimeMs ledger_time() const;
  void on_damaged(const DocumentId& id, const FileReader& file);
  void reconcile(const v1::DocumentRecord& record, Counts& counts);
  void reconcile_withdrawn(const DocumentId& id, const v1::DocumentRecord& record);
  void continue_survey();

  FileStore& files_;
  CopyCounter& copies_;
  std::shared_ptr<const storage::Snapshot> state_;
  TimeMs now_;
  PeerChannel channel_;
  FileFetcher fetcher_;
  FileSender sender_;
  Scrubber scrubber_;
  RateLimiter count_query_rate_{kQueriesPerSecond};
  std::optional<Survey> survey_;
  TimeMs survey_due_;
  std::optional<TimeMs> next_deletion_;  // the ledger time at which the next withdrawn file is due for deletion
  Counts counts_;
};

}  // namespace kimberlite::runtime::documents
