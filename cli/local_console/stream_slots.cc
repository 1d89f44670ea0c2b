#include "cli/local_console/stream_slots.h"

#include <sys/socket.h>

#include <algorithm>
#include <cerrno>

namespace kimberlite::cli {
namespace {

/// Returns whether the peer is still connected. The relaying thread would notice a disconnect only at its next write.
bool is_connected(int socket) {
  char byte{};
  const auto got = ::recv(socket, &byte, sizeof byte, MSG_PEEK | MSG_DONTWAIT);
  return got > 0 || (got < 0 && errno == EAGAIN);
}

}  // namespace

bool StreamSlots::try_acquire(int socket) {
  const std::lock_guard lock(mutex_);
  if (std::ranges::count_if(sockets_, is_connected) >= std::ptrdiff_t{kConsoleStreamsMax}) return false;
  sockets_.push_back(socket);
  return true;
}

void StreamSlots::release(int socket) {
  const std::lock_guard lock(mutex_);
  std::erase(sockets_, socket);
}

}  // namespace kimberlite::cli
