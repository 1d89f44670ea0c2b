// Reserves a range of ports on 127.0.0.1 for the lifetime of the object, so that no other test uses them, even in
// another process. Not thread-safe.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <cstdint>

namespace kimberlite::test {

class PortRange {
 public:
  /// The number of ports in the range, starting at first().
  static constexpr std::uint16_t kCount = 299;

  /// Throws std::runtime_error if no range is free.
  PortRange();
  [[nodiscard]] std::uint16_t first() const { return first_; }

 private:
  boost::asio::io_context context_;
  boost::asio::ip::tcp::acceptor marker_;  ///< Listens on the port after the range, which marks the range as reserved.
  std::uint16_t first_{};
};

}  // namespace kimberlite::test
