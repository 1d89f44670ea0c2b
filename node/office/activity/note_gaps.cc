#include "node/office/activity/note_gaps.h"

#include <ranges>
#include <vector>

#include "node/office/activity/activity.h"
#include "node/office/gaps.h"

namespace kimberlite::office {

Result<void> log_gaps_of_notes(Session& session) {
  std::vector<Gap> gaps;
  TRY(session.use_notes(/*is_write=*/false, [&](Store& notes) -> Result<void> {
    TRY_ASSIGN(gaps, recent_gaps(notes, session.now));
    return {};
  }));
  return session.store.read([&]() -> Result<void> {
    for (const Gap& gap : std::views::reverse(gaps)) {
      const auto step = gap.from ? Activity{.action = "records.restore_notes", .subject = format_time(*gap.from)}
                                 : Activity{.action = "records.loss_notes"};
      TRY_ASSIGN(const auto logged, session.store.number("SELECT count(*) FROM activity WHERE at_ms = ? AND action = ?",
                                                         {gap.to.value, step.action}));
      if (logged == 0) TRY(log_activity(session.store, User{}, gap.to, step));
    }
    return {};
  });
}

}  // namespace kimberlite::office
