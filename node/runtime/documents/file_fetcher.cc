#include "node/runtime/documents/file_fetcher.h"

#include <algorithm>
#include <vector>

#include "node/runtime/documents/file_sender.h"
#include "node/runtime/platform/log.h"

namespace kimberlite::runtime::documents {
namespace {

/// The number of offers that are remembered for each peer.
constexpr std::size_t kOffersMax = 256;
/// A wanted file can be replaced once the pause between its queries has grown to this length.
constexpr std::int64_t kReplaceableAfterMs = 60'000;
constexpr int kPeerPauseDoublingsMax = 10;
constexpr std::int64_t kDiskPauseMs = 10'000;

}  // namespace

void FileFetcher::want(const DocumentId& id, std::uint64_t bytes, TimeMs now) {
  if (const auto known = wanted_.find(id); known != wanted_.end() && known->second.bytes == bytes) return;
  forget(id);
  if (wanted_.size() >= kWantedMax) {
    const DocumentId last = queries_.rbegin()->second;
    if (wanted_.at(last).query_pause_ms < kReplaceableAfterMs) return;
    forget(last);
  }
  wanted_.emplace(id, Wanted{bytes, now});
  queries_.emplace(now, id);
}

void FileFetcher::forget(const DocumentId& id) {
  const auto wanted = wanted_.find(id);
  if (wanted == wanted_.end()) return;
  queries_.erase({wanted->second.query_due, id});
  wanted_.erase(wanted);
  for (auto& [peer, source] : sources_) source.offers.erase(id);
  if (download_ && download_->id == id) download_.reset();
  std::erase_if(interrupted_, [&id](const auto& one) { return one.second.id == id; });
}

void FileFetcher::schedule_query(const DocumentId& id, Wanted& wanted, TimeMs due) {
  queries_.erase({wanted.query_due, id});
  wanted.query_due = due;
  queries_.emplace(due, id);
}

bool FileFetcher::is_downloading(std::size_t peer, const DocumentId& id) const {
  return download_ && download_->peer == peer && download_->id == id;
}

void FileFetcher::on_holding(std::size_t peer, const DocumentId& id, bool has_file) {
  const auto wanted = wanted_.find(id);
  if (wanted == wanted_.end()) return;
  std::set<DocumentId>& offers = sources_[peer].offers;
  if (has_file) {
    if (offers.size() < kOffersMax)
      offers.insert(id);
    else
      wanted->second.query_pause_ms = kQueryPauseFirstMs;
    return;
  }
  offers.erase(id);
  if (is_downloading(peer, id)) discard_download();
  if (const auto kept = interrupted_.find(peer); kept != interrupted_.end() && kept->second.id == id) {
    note_lost_pieces(kept->second);
    interrupted_.erase(kept);
  }
}

void FileFetcher::on_busy(std::size_t peer, const DocumentId& id, TimeMs now) {
  if (!is_downloading(peer, id)) return;
  sources_[peer].paused_until = TimeMs{now.value + kPeerPauseMs};
  interrupt_download();
}

void FileFetcher::on_piece(std::size_t peer, const DocumentId& id, const v1::DocumentMessage::Piece& piece,
                           TimeMs now) {
  if (!is_downloading(peer, id)) return;
  if (piece.offset() == 0 && std::exchange(download_->awaits_repeated_piece, false)) download_->waiting_since = now;
  // A piece at another offset is a late response to a cancelled download.
  if (piece.offset() != download_->file->written()) return;
  if (piece.offset() >= download_->requested) return;
  FileWriter& file = *download_->file;
  if (piece.data().size() != piece_bytes_at(file.written(), file.bytes()))
    return fail_download("a piece had the wrong length", now);
  if (const auto written = file.append(piece.data()); !written) return pause_for_disk(written.error(), now);
  download_->waiting_since = now;
  download_->contributors.insert(peer);
  if (file.written() == file.bytes()) finish_download(now);
}

void FileFetcher::finish_download(TimeMs now) {
  const DocumentId id = download_->id;
  Result<void> stored = download_->file->finish();
  if (stored) stored = parts_.files.add_incoming(id, *download_->file);
  if (!stored && stored.error().reason == Reason::WRONG_DIGEST) {
    if (download_->contributors.size() == 1) return fail_download("the file had the wrong digest", now);
    return discard_download();  // nobody can be blamed
  }
  if (!stored) return pause_for_disk(stored.error(), now);
  sources_[download_->peer].failures = 0;
  disk_problem_.clear();
  forget(id);
  parts_.fetched(id);
}

void FileFetcher::blame_source(std::string_view why, TimeMs now) {
  log_event(Level::kWarn, "document_fetch_failed",
            {{"document", download_->id.text()}, {"peer", parts_.channel.name_of(download_->peer)}, {"why", why}});
  Source& source = sources_[download_->peer];
  source.paused_until = TimeMs{now.value + (kPeerPauseMs << source.failures)};
  source.failures = std::min(source.failures + 1, kPeerPauseDoublingsMax);
  source.offers.erase(download_->id);
}

void FileFetcher::fail_download(std::string_view why, TimeMs now) {
  blame_source(why, now);
  discard_download();
}

// A Byzantine peer could otherwise take over the download again and again, and destroy what the others have sent.
void FileFetcher::note_lost_pieces(const Download& download) {
  if (download.contributors.size() > download.contributors.count(download.peer))
    wanted_.at(download.id).needs_one_source = true;
}

void FileFetcher::discard_download() {
  note_lost_pieces(*download_);
  download_.reset();
}

void FileFetcher::interrupt_download() {
  const std::size_t peer = download_->peer;
  if (const auto kept = interrupted_.find(peer); kept != interrupted_.end()) {
    if (download_->file->written() > kept->second.file->written()) std::swap(*download_, kept->second);
    return discard_download();
  }
  if (download_->file->written() > 0) interrupted_.emplace(peer, *std::move(download_));
  download_.reset();
}

void FileFetcher::pause_for_disk(const Error& why, TimeMs now) {
  disk_problem_ = why.message.text();
  disk_paused_until_ = TimeMs{now.value + kDiskPauseMs};
  download_.reset();
  interrupted_.clear();
}

void FileFetcher::connected(TimeMs now) {
  const TimeMs soon{now.value + kQueryPauseFirstMs};
  for (auto& [id, wanted] : wanted_)
    if (wanted.query_due > soon) schedule_query(id, wanted, soon);
}

void FileFetcher::disconnected(std::size_t peer) {
  if (const auto source = sources_.find(peer); source != sources_.end()) source->second.offers.clear();
  if (download_ && download_->peer == peer) interrupt_download();
}

void FileFetcher::tick(TimeMs now) {
  send_queries(now);
  if (download_ && download_->requested > download_->file->written()) {
    const std::int64_t timeout_ms =
        std::min(kPieceTimeoutMs * (1 + sources_.at(download_->peer).failures), kPieceMsMax);
    if (now.value - download_->waiting_since.value >= timeout_ms) {
      blame_source("the peer stopped sending", now);
      // The peer may only be slow. Learn soon whether it still has the file.
      Wanted& wanted = wanted_.at(download_->id);
      wanted.query_pause_ms = kQueryPauseFirstMs;
      schedule_query(download_->id, wanted, now);
      interrupt_download();
    }
  }
  if (!download_ && now >= disk_paused_until_) begin_download(now);
  if (download_) send_requests(now);
}

bool FileFetcher::is_busy(TimeMs now) const {
  return download_ || (!queries_.empty() && queries_.begin()->first <= now);
}

void FileFetcher::send_queries(TimeMs now) {
  // A node that has many downloads ahead of it sends only one query a second.
  const bool has_enough_offers = download_ && sources_.at(download_->peer).offers.size() >= kOffersMax / 2;
  const std::uint64_t cost = has_enough_offers ? kQueriesPerSecond : 1;
  while (!queries_.empty() && queries_.begin()->first <= now && query_rate_.take(cost, now)) {
    const DocumentId id = queries_.begin()->second;
    Wanted& wanted = wanted_.at(id);
    parts_.channel.broadcast(id, query_message());
    schedule_query(id, wanted, TimeMs{now.value + wanted.query_pause_ms});
    wanted.query_pause_ms = std::min(2 * wanted.query_pause_ms, kQueryPauseMaxMs);
  }
}

// Chooses at random among the peers with the fewest failures, so that nodes spread their downloads over all holders.
void FileFetcher::begin_download(TimeMs now) {
  std::vector<std::size_t> best;
  for (const auto& [peer, source] : sources_) {
    if (source.offers.empty() || now < source.paused_until) continue;
    if (!best.empty() && source.failures < sources_.at(best.front()).failures) best.clear();
    if (best.empty() || source.failures == sources_.at(best.front()).failures) best.push_back(peer);
  }
  if (best.empty()) return;
  const std::size_t peer = best[random_() % best.size()];
  if (resume_download(peer, now)) return;
  // The smallest file goes first, so that a report does not wait behind several large files.
  const DocumentId id =
      std::ranges::min(sources_.at(peer).offers, {}, [this](const DocumentId& one) { return wanted_.at(one).bytes; });
  auto file = parts_.files.begin(id, wanted_.at(id).bytes);
  if (!file) return pause_for_disk(file.error(), now);
  download_ = Download{id, peer, *std::move(file), 0, now};
}

// Returns false if the peer can continue no interrupted download. Its own comes first, because it may keep only one.
bool FileFetcher::resume_download(std::size_t peer, TimeMs now) {
  const auto can_continue = [&](const auto& one) {
    const DocumentId& id = one.second.id;
    return sources_.at(peer).offers.contains(id) && (one.first == peer || !wanted_.at(id).needs_one_source);
  };
  auto kept = interrupted_.find(peer);
  if (kept == interrupted_.end() || !can_continue(*kept)) kept = std::ranges::find_if(interrupted_, can_continue);
  if (kept == interrupted_.end()) return false;
  download_ = std::move(kept->second);
  interrupted_.erase(kept);
  if (const auto fits = parts_.files.check_space(download_->file->bytes() - download_->file->written()); !fits) {
    pause_for_disk(fits.error(), now);
    return true;
  }
  download_->peer = peer;
  download_->requested = download_->file->written();
  download_->waiting_since = now;
  // Only a request for the first piece gets a slot at the sender, so that piece is sent again.
  download_->awaits_repeated_piece = true;
  request_piece(0);
  return true;
}

void FileFetcher::request_piece(std::uint64_t offset) {
  v1::DocumentMessage message;
  message.mutable_request()->set_offset(offset);
  parts_.channel.send(download_->peer, download_->id, std::move(message));
}

void FileFetcher::send_requests(TimeMs now) {
  Download& download = *download_;
  const std::size_t pieces = kPiecesInFlightMax - (download.awaits_repeated_piece ? 1 : 0);
  const std::uint64_t end = std::min(download.file->bytes(), download.file->written() + pieces * kPieceBytes);
  while (download.requested < end && rate_.take(piece_bytes_at(download.requested, end), now)) {
    if (download.requested == download.file->written()) download.waiting_since = now;
    request_piece(download.requested);
    download.requested += piece_bytes_at(download.requested, end);
  }
}

}  // namespace kimberlite::runtime::documents
