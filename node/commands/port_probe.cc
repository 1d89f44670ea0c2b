#include "node/commands/port_probe.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include "proto/base/host_port.h"

namespace kimberlite {

std::error_code try_binding(const std::string& address) {
  using boost::asio::ip::tcp;
  const auto parsed = parse_host_port(address, "listen");
  if (!parsed) return std::make_error_code(std::errc::invalid_argument);
  boost::asio::io_context context;
  boost::system::error_code error;
  const auto found =
      tcp::resolver(context).resolve(parsed->host, std::to_string(parsed->port), tcp::resolver::passive, error);
  if (error) return error;
  const tcp::endpoint endpoint = found.begin()->endpoint();
  tcp::acceptor acceptor(context);
  acceptor.open(endpoint.protocol(), error);
  if (!error) acceptor.set_option(tcp::acceptor::reuse_address(true), error);
  if (!error) acceptor.bind(endpoint, error);
  return error;
}

}  // namespace kimberlite
