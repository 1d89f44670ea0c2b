#include "node/api/counted_response.h"

#include <grpcpp/server_context.h>

#include "node/api/caller.h"

namespace kimberlite::api {

bool CountedResponse::reserve(std::size_t bytes) {
  slot_ = response_slots_.acquire(parse_peer_address(context_.peer()), bytes,
                                  [&context = context_] { context.TryCancel(); });
  return slot_.has_value();
}

void CountedResponse::OnDone() {
  if (slot_) response_slots_.release(*slot_);
  delete this;
}

}  // namespace kimberlite::api
