#include "node/runtime/documents/document_service.h"

#include <pthread.h>

#include <chrono>
#include <utility>

#include "node/runtime/documents/document_records.h"
#include "node/runtime/documents/replicator.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/thread_priority.h"

namespace kimberlite::runtime::documents {
namespace {

constexpr std::chrono::milliseconds kBusyTick{25};
constexpr std::chrono::milliseconds kIdleTick{1'000};

}  // namespace

DocumentService::DocumentService(const std::filesystem::path& folder, const Settings& settings,
                                 std::function<std::shared_ptr<const storage::Snapshot>()> snapshot)
    : bytes_per_second_(settings.bytes_per_second), snapshot_(std::move(snapshot)), files_(folder, settings) {}

void DocumentService::start(net::PeerNetwork& network) {
  thread_ = std::thread([this, &network] {
    pthread_setname_np(pthread_self(), "kimberlite-docs");
    lower_thread_priority();
    run(network);
  });
}

void DocumentService::stop() {
  Inbox dropped;  // Frames are released outside the lock, because their destructor calls the network.
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
    dropped = std::exchange(inbox_, {});
  }
  wake_.notify_one();
  if (thread_.joinable()) thread_.join();
}

void DocumentService::post(const std::function<void(Inbox&)>& add) {
  {
    const std::lock_guard lock(mutex_);
    if (is_stopping_) return;
    add(inbox_);
    has_work_ = true;
  }
  wake_.notify_one();
}

// Only a peer's latest connection matters, so a new event replaces everything that is queued for the peer.
void DocumentService::peer_connected(std::size_t peer) {
  PeerEvents events{true, true, {}};
  post([&](Inbox& inbox) { std::swap(inbox.peers[peer], events); });
}

void DocumentService::peer_disconnected(std::size_t peer) {
  PeerEvents events{true, false, {}};
  post([&](Inbox& inbox) { std::swap(inbox.peers[peer], events); });
}

void DocumentService::receive(std::size_t peer, std::shared_ptr<const net::Frame> frame) {
  post([&](Inbox& inbox) {
    auto& frames = inbox.peers[peer].frames;
    if (frames.size() < kQueuedMessagesMax) frames.push_back(std::move(frame));
  });
}

void DocumentService::state_changed(const StateChanges& changes) {
  for (const DocumentId& id : changed_documents(changes)) note_change(id);
}

void DocumentService::note_change(const DocumentId& id) {
  post([&](Inbox& inbox) {
    if (inbox.changed.size() < kQueuedChangesMax)
      inbox.changed.push_back(id);
    else
      inbox.has_lost_changes = true;
  });
}

Result<std::unique_ptr<Upload>> DocumentService::begin_upload(const DocumentId& id, std::uint64_t bytes) {
  return Upload::begin({files_, snapshot_, [this](const DocumentId& uploaded) { note_change(uploaded); }}, id, bytes);
}

Result<std::unique_ptr<FileReader>> DocumentService::open(const DocumentId& id, std::uint64_t bytes) {
  if (files_.is_refused(id))
    return fail(Reason::DOCUMENT_REFUSED, "document", "this node's operator has chosen not to serve this file");
  if (auto file = files_.open(id, bytes)) return file;
  note_change(id);  // The file may have been deleted or truncated since the last survey.
  return fail(Reason::DOCUMENT_MISSING, "document", "the ledger lists this document, but this node lacks its file");
}

void DocumentService::report_damaged(const DocumentId& id, const FileReader& file) {
  files_.set_aside(id, file);
  note_change(id);
}

std::size_t DocumentService::copies_at_peers(const DocumentId& id) {
  const std::size_t copies = copies_.count(id, steady_now_ms());
  if (copies_.has_query()) post([](Inbox&) {});
  return copies;
}

Counts DocumentService::counts() const {
  const std::lock_guard lock(mutex_);
  return counts_;
}

std::string DocumentService::warning() const {
  const std::lock_guard lock(mutex_);
  return warning_;
}

void DocumentService::run(net::PeerNetwork& network) {
  Replicator replicator(network, files_, copies_, bytes_per_second_);
  std::unique_lock lock(mutex_);
  while (!is_stopping_) {
    has_work_ = false;
    {
      const Inbox inbox = std::exchange(inbox_, {});
      lock.unlock();
      // The snapshot is taken after the inbox, so that it includes every change in the inbox.
      replicator.advance(snapshot_(), steady_now_ms());
      deliver(inbox, replicator, network);
    }
    replicator.tick();
    const auto pause = replicator.is_busy() ? kBusyTick : kIdleTick;
    lock.lock();
    counts_ = replicator.counts();
    warning_ = replicator.warning();
    wake_.wait_for(lock, pause, [this] { return has_work_ || is_stopping_; });
  }
}

void DocumentService::deliver(const Inbox& inbox, Replicator& replicator, net::PeerNetwork& network) {
  for (const auto& [peer, events] : inbox.peers)
    if (events.is_connected)
      replicator.connected(peer);
    else if (events.has_connection_changed)
      replicator.disconnected(peer);
  for (const DocumentId& id : inbox.changed) replicator.refresh(id);
  if (inbox.has_lost_changes) replicator.refresh_all();
  for (const auto& [peer, events] : inbox.peers) {
    for (const auto& frame : events.frames) {
      const auto decoded = decode_document_frame(frame->bytes());
      if (!decoded) {
        network.punish(peer, decoded.error());
        break;
      }
      replicator.receive(peer, decoded->first, decoded->second);
    }
  }
}

}  // namespace kimberlite::runtime::documents
