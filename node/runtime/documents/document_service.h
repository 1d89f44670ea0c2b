// The node's documents: uploads and downloads for clients, and replication on a thread of its own. Consensus and the
// rules never wait for this class. Thread-safe. Only begin_upload(), open() and report_damaged() access the disk, so
// the core and network threads may call the other functions.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "node/net/peer_network.h"
#include "node/runtime/documents/copy_counter.h"
#include "node/runtime/documents/document_counts.h"
#include "node/runtime/documents/document_upload.h"
#include "node/runtime/documents/file_store.h"
#include "storage/store.h"

namespace kimberlite::runtime::documents {

class Replicator;

/// The number of one peer's messages that can wait for the thread. Further messages are dropped.
inline constexpr std::size_t kQueuedMessagesMax = 64;
/// The number of changed documents that can wait for the thread. A survey finds any others.
inline constexpr std::size_t kQueuedChangesMax = 1'024;

class DocumentService {
 public:
  /// `snapshot` returns the newest final state, and must be thread-safe.
  DocumentService(const std::filesystem::path& folder, const Settings& settings,
                  std::function<std::shared_ptr<const storage::Snapshot>()> snapshot);
  DocumentService(const DocumentService&) = delete;
  DocumentService& operator=(const DocumentService&) = delete;
  ~DocumentService() { stop(); }

  /// Starts replication. Call it at most once. `network` must exist until stop() returns.
  void start(net::PeerNetwork& network);
  /// Ends replication and joins the thread. Later messages are dropped. Call it from the thread that called start().
  void stop();

  /// These three functions take the events of net::NetworkHandlers. REQUIRES: is_document_frame() accepts the frame.
  void peer_connected(std::size_t peer);
  void peer_disconnected(std::size_t peer);
  void receive(std::size_t peer, std::shared_ptr<const net::Frame> frame);
  /// Takes the writes of a final block. REQUIRES: the snapshot already includes that block.
  void state_changed(const StateChanges& changes);

  /// Starts an upload, which must not outlive the service. Fails as Upload::begin() does.
  Result<std::unique_ptr<Upload>> begin_upload(const DocumentId& id, std::uint64_t bytes);
  /// Opens the file of a document that has a record with this size. Fails with DOCUMENT_REFUSED or DOCUMENT_MISSING.
  Result<std::unique_ptr<FileReader>> open(const DocumentId& id, std::uint64_t bytes);
  /// Sets aside a file that could not be read, and fetches it again.
  void report_damaged(const DocumentId& id, const FileReader& file);
  /// Returns the number of peers that have said that they have the file, and asks them again in the background.
  std::size_t copies_at_peers(const DocumentId& id);

  /// Returns the counts of the last complete survey, which follows each change.
  [[nodiscard]] Counts counts() const;
  /// Returns a sentence for the operator if replication has stopped, and otherwise an empty string.
  [[nodiscard]] std::string warning() const;

 private:
  struct PeerEvents {
    bool has_connection_changed{};
    bool is_connected{};  // true if the change is a new connection
    std::vector<std::shared_ptr<const net::Frame>> frames;
  };
  struct Inbox {
    std::map<std::size_t, PeerEvents> peers;
    std::vector<DocumentId> changed;
    bool has_lost_changes{};
  };

  void post(const std::function<void(Inbox&)>& add);
  void note_change(const DocumentId& id);
  void run(net::PeerNetwork& network);
  static void deliver(const Inbox& inbox, Replicator& replicator, net::PeerNetwork& network);

  const std::uint64_t bytes_per_second_;
  const std::function<std::shared_ptr<const storage::Snapshot>()> snapshot_;
  FileStore files_;
  CopyCounter copies_;

  mutable std::mutex mutex_;  // guards the members below, and is never held during disk access
  std::condition_variable wake_;
  Inbox inbox_;
  bool has_work_{};
  bool is_stopping_{};
  Counts counts_;
  std::string warning_;

  std::thread thread_;
};

}  // namespace kimberlite::runtime::documents
