// A TCP socket whose blocking reads and writes end at a deadline. Beast offers timeouts only for its asynchronous
// operations, which take many times longer to compile. Not thread-safe.
#pragma once

#include <poll.h>

#include <boost/asio/error.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>

namespace kimberlite {

class DeadlineSocket : public boost::asio::ip::tcp::socket {
 public:
  explicit DeadlineSocket(boost::asio::io_context& context) : basic_stream_socket(context) {}

  /// Sets one deadline for all later reads and writes. Call it before the first of them.
  void expires_after(std::chrono::milliseconds timeout) { deadline_ = Clock::now() + timeout; }

  /// At the deadline, these two functions close the socket and set `error` to timed_out.
  template <typename Buffers>
  std::size_t read_some(const Buffers& buffers, boost::system::error_code& error) {
    return transfer(POLLIN, error, [&] { return receive(buffers, 0, error); });
  }
  template <typename Buffers>
  std::size_t write_some(const Buffers& buffers, boost::system::error_code& error) {
    return transfer(POLLOUT, error, [&] { return send(buffers, 0, error); });
  }
  // Beast requires the throwing overloads too, but never calls them.
  using basic_stream_socket::read_some;
  using basic_stream_socket::write_some;

 private:
  using Clock = std::chrono::steady_clock;

  template <typename Attempt>
  std::size_t transfer(short awaited, boost::system::error_code& error, const Attempt& attempt) {
    non_blocking(true, error);
    if (error) return 0;
    for (auto now = Clock::now(); now < deadline_; now = Clock::now()) {
      const std::size_t bytes = attempt();
      if (error != boost::asio::error::would_block) return bytes;
      pollfd descriptor{.fd = native_handle(), .events = awaited, .revents = 0};
      ::poll(&descriptor, 1, static_cast<int>(std::chrono::ceil<std::chrono::milliseconds>(deadline_ - now).count()));
    }
    close(error);
    error = boost::asio::error::timed_out;
    return 0;
  }

  Clock::time_point deadline_;
};

}  // namespace kimberlite
