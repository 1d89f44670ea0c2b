#include "node/runtime/documents/scrubber.h"

#include "node/runtime/documents/document_records.h"

namespace kimberlite::runtime::documents {

// Every step counts as a whole piece, so that the rate limit also bounds the work for small and missing files.
void Scrubber::tick(const storage::Snapshot& state, TimeMs now) {
  while (is_busy(now) && rate_.take(kPieceBytes, now)) {
    if (!file_) {
      const std::vector<v1::DocumentRecord> next = records_after(state, current_, 1);
      if (next.empty()) {
        current_.reset();
        paused_until_ = TimeMs{now.value + kScrubPauseMs};
        return;
      }
      current_ = id_of(next.front());
      if (next.front().withdrawn_ms() == 0) file_ = files_.open(*current_, next.front().bytes());
      offset_ = 0;
      if (!file_) continue;
    }
    const std::optional<std::string> piece = file_->read(offset_, piece_bytes_at(offset_, file_->bytes()));
    if (piece)
      offset_ += piece->size();
    else
      damaged_(*current_, *file_);
    if (!piece || offset_ == file_->bytes()) file_.reset();
  }
}

}  // namespace kimberlite::runtime::documents
