#include "node/runtime/platform/service_manager.h"

#include <absl/strings/numbers.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cstddef>
#include <cstdlib>
#include <string_view>

namespace kimberlite::runtime {
namespace {

constexpr const char* kSocket = "NOTIFY_SOCKET";

}  // namespace

bool is_supervised() {
  return std::getenv(kSocket) != nullptr;
}

std::optional<std::chrono::microseconds> watchdog_timeout() {
  const char* text = std::getenv("WATCHDOG_USEC");
  std::int64_t microseconds = 0;
  if (text == nullptr || !absl::SimpleAtoi(text, &microseconds) || microseconds <= 0) return std::nullopt;
  return std::chrono::microseconds(microseconds);
}

void notify_service_manager(const std::string& lines) {
  const char* name = std::getenv(kSocket);
  const std::string_view path = name == nullptr ? "" : name;
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  if (path.empty() || path.size() >= sizeof address.sun_path) return;
  path.copy(address.sun_path, path.size());
  if (path.front() == '@') address.sun_path[0] = '\0';  // a socket in the abstract namespace
  const int socket = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (socket < 0) return;
  const auto length = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size());
  sendto(socket, lines.data(), lines.size(), MSG_DONTWAIT | MSG_NOSIGNAL, reinterpret_cast<const sockaddr*>(&address),
         length);
  close(socket);
}

}  // namespace kimberlite::runtime
