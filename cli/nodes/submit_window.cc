#include "cli/nodes/submit_window.h"

#include <algorithm>

namespace kimberlite::cli {

void SubmitWindow::on_sent(std::size_t outstanding) {
  outstanding_max_ = std::max(outstanding_max_, outstanding);
}

void SubmitWindow::on_final(Time sent, Time now) {
  quickest_ = std::min(quickest_, now - sent);
  const Time::duration delay = now - sent - quickest_;
  if (delay > kSlowDelayMin)
    on_congestion(sent, now);
  else if (delay < kQuickDelayMax && sent >= shrunk_ && size_ < std::min(2 * outstanding_max_, kInFlightMax))
    ++size_;
}

void SubmitWindow::on_timeout(Time now) {
  size_ = kSubmitWindowMin;
  shrunk_ = now;
}

void SubmitWindow::on_congestion(Time sent, Time now) {
  if (sent < shrunk_) return;
  size_ = std::max(size_ / 2, kSubmitWindowMin);
  shrunk_ = now;
}

}  // namespace kimberlite::cli
