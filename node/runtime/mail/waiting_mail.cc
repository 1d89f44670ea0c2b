#include "node/runtime/mail/waiting_mail.h"

#include <cstdint>
#include <system_error>

#include "node/runtime/mail/outbox.h"

namespace kimberlite::runtime::mail {
namespace {

/// A message can be stored this long after its names were read, because both steps may wait for a lock.
constexpr std::int64_t kComposingMs = 15'000;

}  // namespace

bool has_waiting_mail(const std::filesystem::path& data_dir, const std::string& trader, TimeMs until) {
  const std::filesystem::path file = data_dir / kOutboxFileName;
  if (std::error_code error; !std::filesystem::exists(file, error) && !error) return false;
  auto database = tables::Database::open(file, tables::Database::Mode::kRead);
  if (!database) return true;
  auto waiting = database->prepare("SELECT 1 FROM messages WHERE coalesce(trader, '') IN ('', ?) AND created_ms <= ?");
  return !waiting || waiting->bind(0, trader).bind(1, until.value + kComposingMs).step().value_or(true);
}

}  // namespace kimberlite::runtime::mail
