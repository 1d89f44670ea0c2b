#include "cli/network/network_ports.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <ostream>
#include <string>

#include "cli/network/network_writer.h"

namespace kimberlite::cli {
namespace {

constexpr std::uint32_t kPortMax = 65'535;
/// The width of the range of ports that a network uses.
constexpr std::uint16_t kPortsPerNetwork = 300;

Result<void> check_port(std::uint32_t port) {
  if (port > kPortMax) {
    return fail(Reason::BAD_REQUEST, "--base-port",
                "port " + std::to_string(port) + " is above the highest port, 65535", "Choose a lower --base-port.");
  }
  boost::asio::io_context io;
  boost::asio::ip::tcp::acceptor acceptor(io);
  const boost::asio::ip::tcp::endpoint endpoint(boost::asio::ip::address_v4::loopback(),
                                                static_cast<std::uint16_t>(port));
  boost::system::error_code error;
  acceptor.open(endpoint.protocol(), error);
  acceptor.set_option(boost::asio::socket_base::reuse_address(true), error);
  acceptor.bind(endpoint, error);
  if (error) {
    return fail(Reason::BAD_REQUEST, "--base-port",
                "port " + std::to_string(port) + " is not available (" + error.message() + ")",
                "Choose another --base-port.");
  }
  return {};
}

}  // namespace

Result<void> check_ports(std::size_t nodes, std::uint16_t base_port) {
  if (nodes > kGrpcPortOffset) {
    return fail(Reason::BAD_REQUEST, "--nodes",
                "a network on one machine can have at most " + std::to_string(kGrpcPortOffset) + " nodes",
                "Use fewer nodes.");
  }
  for (const std::uint32_t offset : {std::uint32_t{0}, std::uint32_t{kGrpcPortOffset}, std::uint32_t{kHttpPortOffset}})
    for (std::uint32_t node = 0; node < nodes; ++node) TRY(check_port(base_port + offset + node));
  return {};
}

Result<std::uint16_t> free_base_port(std::size_t nodes) {
  constexpr std::uint16_t kFirst = 7100;
  Result<void> free;
  for (std::uint16_t base = kFirst; base + kPortsPerNetwork <= kOutgoingPortsFrom; base += kPortsPerNetwork) {
    free = check_ports(nodes, base);
    if (free) return base;
  }
  return std::unexpected(free.error());
}

void warn_about_outgoing_ports(std::uint16_t base_port, std::ostream& err) {
  if (base_port + kPortsPerNetwork <= kOutgoingPortsFrom) return;
  err << "warning: the system uses ports from " << kOutgoingPortsFrom
      << " upwards for outgoing connections, so a node may find its port in use. Choose a lower --base-port "
         "to avoid this.\n";
}

}  // namespace kimberlite::cli
