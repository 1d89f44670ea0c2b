// Tests of systemd notifications, using a datagram socket like the one that systemd provides.
#include "node/runtime/platform/service_manager.h"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <string>

#include "tests/world/temporary_folder.h"

namespace kimberlite::runtime {
namespace {

TEST(ServiceManager, SendsEachNotificationAsOneDatagram) {
  const test::TemporaryFolder folder;
  const std::string path = folder.path() / "notify";
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  path.copy(address.sun_path, sizeof address.sun_path - 1);
  const int listener = socket(AF_UNIX, SOCK_DGRAM, 0);
  ASSERT_EQ(bind(listener, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
  setenv("NOTIFY_SOCKET", path.c_str(), 1);
  EXPECT_TRUE(is_supervised());
  notify_service_manager("READY=1\nSTATUS=ready");
  std::array<char, 100> received{};
  const auto bytes = recv(listener, received.data(), received.size(), MSG_DONTWAIT);
  EXPECT_EQ(std::string(received.data(), bytes > 0 ? bytes : 0), "READY=1\nSTATUS=ready");
  unsetenv("NOTIFY_SOCKET");
  EXPECT_FALSE(is_supervised());
  notify_service_manager("nobody listens");
  close(listener);
}

}  // namespace
}  // namespace kimberlite::runtime
