#include "tests/world/ports.h"

#include <unistd.h>

#include <stdexcept>

namespace kimberlite::test {
namespace {

using boost::asio::ip::tcp;

// The ranges end below the ephemeral ports (32,768 and up), because an outgoing connection could otherwise take the
// port of a stopped node.
constexpr unsigned kFirstPort = 12'300;
constexpr unsigned kRanges = 67;

bool listen(tcp::acceptor& acceptor, std::uint16_t port) {
  boost::system::error_code error;
  acceptor.open(tcp::v4());
  acceptor.set_option(boost::asio::socket_base::reuse_address(true));  // A port in TIME_WAIT counts as free.
  acceptor.bind({boost::asio::ip::address_v4::loopback(), port}, error);
  if (!error) acceptor.listen(1, error);
  if (error) acceptor.close();
  return !error;
}

}  // namespace

PortRange::PortRange() : marker_(context_) {
  // Start at a position that depends on the process id, so that concurrent searches rarely collide.
  const auto begin = static_cast<unsigned>(getpid());
  for (unsigned tried = 0; tried < kRanges; ++tried) {
    first_ = static_cast<std::uint16_t>(kFirstPort + (begin + tried) % kRanges * (kCount + 1));
    if (!listen(marker_, static_cast<std::uint16_t>(first_ + kCount))) continue;
    bool free = true;
    for (std::uint16_t port = 0; port < kCount && free; ++port) {
      tcp::acceptor probe(context_);
      free = listen(probe, static_cast<std::uint16_t>(first_ + port));
    }
    if (free) return;
    marker_.close();
  }
  throw std::runtime_error("no free ports on loopback");
}

}  // namespace kimberlite::test
