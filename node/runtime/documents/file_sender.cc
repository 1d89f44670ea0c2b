#include "node/runtime/documents/file_sender.h"

#include <algorithm>
#include <utility>

namespace kimberlite::runtime::documents {

void FileSender::on_request(std::size_t peer, const DocumentId& id, std::uint64_t offset, TimeMs now) {
  auto transfer = transfers_.find(peer);
  if (transfer == transfers_.end() || transfer->second.id != id || offset == 0) {
    std::unique_ptr<FileReader> file = parts_.open(id);
    if (!file) return parts_.channel.send(peer, id, holding_message(false));
    // A peer may take twice as long as this node needs with all slots in use. Starting again, or starting another
    // file, does not extend that time, so that a slow or Byzantine peer cannot keep a slot from the others.
    const auto expected_ms = static_cast<std::int64_t>(file->bytes() * kReceiversMax * 1'000 / parts_.bytes_per_second);
    const TimeMs protected_until{now.value + kReceiverIdleMs + 2 * expected_ms};
    if (transfer == transfers_.end()) {
      if (offset != 0 || !free_slot(now)) return send_busy(peer, id);
      transfer = transfers_.emplace(peer, Transfer{id, std::move(file), now, protected_until}).first;
    } else {
      Transfer& restarted = transfer->second;
      restarted.id = id;
      restarted.file = std::move(file);
      restarted.protected_until = std::min(protected_until, restarted.protected_until);
      restarted.offsets.clear();
    }
  }
  std::deque<std::uint64_t>& offsets = transfer->second.offsets;
  if (offset < transfer->second.file->bytes() && offsets.size() < kPiecesInFlightMax) offsets.push_back(offset);
}

// Returns true if a slot is free, after evicting an overdue transfer if necessary.
bool FileSender::free_slot(TimeMs now) {
  if (transfers_.size() < kReceiversMax) return true;
  const auto overdue = std::ranges::find_if(transfers_, [now](const auto& one) {
    return one.second.protected_until <= now && one.second.pieces_sent >= kPiecesPerTurnMin;
  });
  if (overdue == transfers_.end()) return false;
  send_busy(overdue->first, overdue->second.id);
  transfers_.erase(overdue);
  return true;
}

void FileSender::send_busy(std::size_t peer, const DocumentId& id) {
  v1::DocumentMessage message;
  message.mutable_busy();
  parts_.channel.send(peer, id, std::move(message));
}

void FileSender::cancel(const DocumentId& id) {
  std::erase_if(transfers_, [&](const auto& one) { return one.second.id == id; });
}

void FileSender::tick(TimeMs now) {
  for (auto& [peer, transfer] : transfers_)
    if (!parts_.channel.is_idle(peer)) transfer.link_busy_at = now;
  std::erase_if(transfers_, [now](const auto& one) {
    const Transfer& transfer = one.second;
    return now.value - std::max(transfer.last_progress, transfer.link_busy_at).value >= kReceiverIdleMs ||
           now.value - transfer.last_progress.value >= kPieceMsMax;
  });
  for (std::size_t sent = 0; sent < kReceiversMax * kPiecesInFlightMax; ++sent) {
    // The peer that has waited longest goes first, so that the peers share the rate equally.
    auto next = transfers_.end();
    for (auto one = transfers_.begin(); one != transfers_.end(); ++one) {
      if (one->second.offsets.empty() || !parts_.channel.is_idle(one->first)) continue;
      if (next == transfers_.end() || one->second.last_progress < next->second.last_progress) next = one;
    }
    if (next == transfers_.end()) return;
    const Transfer& transfer = next->second;
    if (!rate_.take(piece_bytes_at(transfer.offsets.front(), transfer.file->bytes()), now)) return;
    if (!send_piece(next->first, next->second, now)) transfers_.erase(next);
  }
}

// Sends the first queued piece. Returns false if the transfer has ended.
bool FileSender::send_piece(std::size_t peer, Transfer& transfer, TimeMs now) {
  const std::uint64_t offset = transfer.offsets.front();
  transfer.offsets.pop_front();
  transfer.last_progress = now;
  ++transfer.pieces_sent;
  const std::size_t size = piece_bytes_at(offset, transfer.file->bytes());
  std::optional<std::string> data = transfer.file->read(offset, size);
  if (!data) {
    parts_.channel.send(peer, transfer.id, holding_message(false));
    parts_.damaged(transfer.id, *transfer.file);
    return false;
  }
  v1::DocumentMessage message;
  message.mutable_piece()->set_offset(offset);
  message.mutable_piece()->set_data(*std::move(data));
  parts_.channel.send(peer, transfer.id, std::move(message));
  return offset + size < transfer.file->bytes();
}

}  // namespace kimberlite::runtime::documents
