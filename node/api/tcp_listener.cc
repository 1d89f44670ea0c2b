#include "node/api/tcp_listener.h"

#include <boost/asio/ip/v6_only.hpp>
#include <boost/asio/strand.hpp>
#include <chrono>
#include <utility>

#include "node/runtime/platform/log.h"

namespace kimberlite::api {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

constexpr std::chrono::milliseconds kAcceptRetry{100};

}  // namespace

TcpListener::TcpListener(asio::io_context& context)
    : context_(context), acceptor_(asio::make_strand(context)), retry_(acceptor_.get_executor()) {}

error_code TcpListener::listen(const tcp::endpoint& endpoint) {
  error_code error;
  acceptor_.open(endpoint.protocol(), error);
  if (!error) acceptor_.set_option(tcp::acceptor::reuse_address(true), error);
  if (!error && endpoint.address().is_v6()) acceptor_.set_option(asio::ip::v6_only(false), error);
  if (!error) acceptor_.bind(endpoint, error);
  if (!error) acceptor_.listen(asio::socket_base::max_listen_connections, error);
  if (!error) port_ = acceptor_.local_endpoint(error).port();
  return error;
}

void TcpListener::start(Accepted accepted) {
  accepted_ = std::move(accepted);
  accept();
}

void TcpListener::accept() {
  acceptor_.async_accept(asio::make_strand(context_), [this](const error_code& error, tcp::socket socket) {
    if (error == asio::error::operation_aborted) return;
    const bool was_failing = std::exchange(failing_, error.failed());
    if (!error) {
      accepted_(std::move(socket));
      return accept();
    }
    if (!was_failing)
      runtime::log_event(runtime::Level::kWarn, "accept_failed",
                         {{"port", std::uint64_t{port_}}, {"why", error.message()}});
    retry_.expires_after(kAcceptRetry);
    retry_.async_wait([this](const error_code& cancelled) {
      if (!cancelled) accept();
    });
  });
}

}  // namespace kimberlite::api
