// Limits the number of HTTP requests that block while waiting for consensus or for the core thread. Thread-safe.
#pragma once

#include <absl/cleanup/cleanup.h>

#include <semaphore>

#include "node/api/http/http_answer.h"

namespace kimberlite::api {

/// Calls the blocking function `fetch` and formats its result with `write`. Each call site allows kBlockingRequestsMax
/// concurrent calls; further calls get an OVERLOADED response.
template <typename Ask, typename Write>
HttpAnswer waited(const Ask& ask, const Write& write) {
  static std::counting_semaphore<kWaitingAnswersMax> turns(kWaitingAnswersMax);
  if (!turns.try_acquire())
    return refusal_answer({Reason::OVERLOADED, "node", "too many answers are being waited for; try again"});
  const absl::Cleanup leave = [] { turns.release(); };
  const auto answer = ask();
  return answer ? write(*answer) : refusal_answer(answer.error());
}

}  // namespace kimberlite::api
