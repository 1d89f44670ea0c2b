// Fetches the files that this node lacks. It asks all peers which of them has a file, and then downloads one file at a
// time from one of those peers. A peer that sends wrong bytes or stalls is not disconnected, because its disk may be at
// fault, but other peers are preferred to it. An interrupted download continues where it stopped. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <string_view>
#include <utility>

#include "node/runtime/documents/file_store.h"
#include "node/runtime/documents/peer_channel.h"
#include "node/runtime/documents/rate_limiter.h"

namespace kimberlite::runtime::documents {

/// The number of missing files that are tracked. Beyond it, a new file replaces one that no peer has offered for long.
inline constexpr std::size_t kWantedMax = 16'384;
/// The limit on queries for missing files. Each query goes to all peers.
inline constexpr std::uint64_t kQueriesPerSecond = 10;
/// The pause before a query is repeated doubles from the first value to the second.
inline constexpr std::int64_t kQueryPauseFirstMs = 2'000;
inline constexpr std::int64_t kQueryPauseMaxMs = 3'600'000;
/// A download fails if a requested piece takes longer than this. Each failure of that peer in a row adds as much again,
/// up to kPieceMsMax, because its link may be thin.
inline constexpr std::int64_t kPieceTimeoutMs = 20'000;
/// A busy peer is not asked again for this long. After a failed download, the pause doubles with each failure in a row.
inline constexpr std::int64_t kPeerPauseMs = 2'000;

class FileFetcher {
 public:
  struct Parts {
    PeerChannel& channel;
    FileStore& files;
    std::uint64_t bytes_per_second;
    /// Called when a file has arrived in incoming/.
    std::function<void(const DocumentId&)> fetched;
  };
  explicit FileFetcher(Parts parts) : parts_(std::move(parts)), rate_(parts_.bytes_per_second) {}

  /// Starts looking for a file, unless it is already wanted. `now` is the steady clock's time, here and below.
  void want(const DocumentId& id, std::uint64_t bytes, TimeMs now);
  /// Stops looking for a file, and cancels its download.
  void forget(const DocumentId& id);

  void on_holding(std::size_t peer, const DocumentId& id, bool has_file);
  void on_piece(std::size_t peer, const DocumentId& id, const v1::DocumentMessage::Piece& piece, TimeMs now);
  void on_busy(std::size_t peer, const DocumentId& id, TimeMs now);
  /// Brings all queries forward, because the new peer may have a file that no other peer has.
  void connected(TimeMs now);
  void disconnected(std::size_t peer);

  /// Sends the queries and requests that are due, and ends a download that has stalled.
  void tick(TimeMs now);
  /// Returns true if tick() has work to do within a second.
  [[nodiscard]] bool is_busy(TimeMs now) const;
  /// Returns why the last file could not be written, or an empty string if it could or no file is wanted.
  [[nodiscard]] std::string disk_problem() const { return wanted_.empty() ? "" : disk_problem_; }

 private:
  struct Wanted {
    std::uint64_t bytes{};
    TimeMs query_due;
    std::int64_t query_pause_ms = kQueryPauseFirstMs;
    bool needs_one_source{};  // set once a download has lost the pieces of an earlier peer
  };
  struct Source {
    int failures{};  // failed downloads since the last successful one
    TimeMs paused_until;
    std::set<DocumentId> offers;  // the wanted files that the peer has reported
  };
  struct Download {
    DocumentId id;
    std::size_t peer{};
    std::unique_ptr<FileWriter> file;
    std::uint64_t requested{};  // the bytes requested so far
    TimeMs waiting_since;
    std::set<std::size_t> contributors = {};  // the peers whose pieces are in `file`
    bool awaits_repeated_piece{};
  };

  void schedule_query(const DocumentId& id, Wanted& wanted, TimeMs due);
  void send_queries(TimeMs now);
  void begin_download(TimeMs now);
  bool resume_download(std::size_t peer, TimeMs now);
  void interrupt_download();
  void discard_download();
  void note_lost_pieces(const Download& download);
  void request_piece(std::uint64_t offset);
  void send_requests(TimeMs now);
  void finish_download(TimeMs now);
  void blame_source(std::string_view why, TimeMs now);
  void fail_download(std::string_view why, TimeMs now);
  void pause_for_disk(const Error& why, TimeMs now);
  [[nodiscard]] bool is_downloading(std::size_t peer, const DocumentId& id) const;

  Parts parts_;
  RateLimiter rate_;
  RateLimiter query_rate_{kQueriesPerSecond};
  std::map<DocumentId, Wanted> wanted_;
  std::set<std::pair<TimeMs, DocumentId>>
      queries_;                            // one entry for each wanted file, in the order in which they are due
  std::map<std::size_t, Source> sources_;  // by peer
  std::optional<Download> download_;
  // For each peer, the download that had come furthest when it stopped there. A peer thus displaces only its own.
  std::map<std::size_t, Download> interrupted_;
  std::string disk_problem_;
  TimeMs disk_paused_until_;
  std::minstd_rand random_{std::random_device()()};
};

}  // namespace kimberlite::runtime::documents
