#include "node/api/counted_response.h"

#include <grpcpp/server_context.h>

#include "node/api/caller.h"

namespace kimberlite::api {

bool CountedResponse::reserve(std::size_t bytes) {
  seat_ = response_slots_.take(caller_of(context_.peer()), bytes, [&context = context_] { context.TryCancel(); });
  return seat_.has_value();
}

void CountedResponse::OnDone() {
  if (seat_) response_slots_.leave(*seat_);
  delete this;
}

}  // namespace kimberlite::api
