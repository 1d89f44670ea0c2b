// The C library's tcp_info lacks the counters, and the kernel's header conflicts with the one that Asio includes. This
// function therefore has a file of its own.
#include "tests/cluster/chaos/links/socket_traffic.h"

#include <linux/tcp.h>
#include <netinet/in.h>
#include <sys/socket.h>

namespace kimberlite::chaos {

std::uint64_t received_wire_bytes(int descriptor) {
  tcp_info info{};
  socklen_t size = sizeof info;
  if (getsockopt(descriptor, IPPROTO_TCP, TCP_INFO, &info, &size) != 0) return 0;
  return info.tcpi_bytes_received + kPacketHeaderBytes * info.tcpi_segs_in;
}

}  // namespace kimberlite::chaos
