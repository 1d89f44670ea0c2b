#include "proto/base/deadline_socket.h"

#include <gtest/gtest.h>

#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <string>
#include <thread>

namespace kimberlite {
namespace {

class DeadlineSocketTest : public testing::Test {
 protected:
  DeadlineSocketTest() {
    boost::asio::ip::tcp::acceptor acceptor(context, {boost::asio::ip::address_v4::loopback(), 0});
    socket.connect(acceptor.local_endpoint());
    acceptor.accept(peer);
  }

  boost::asio::io_context context;
  DeadlineSocket socket{context};
  boost::asio::ip::tcp::socket peer{context};
  boost::system::error_code error;
  /// More than the kernel's buffers hold.
  std::string large = std::string(8'000'000, 'x');
};

TEST_F(DeadlineSocketTest, WaitsForItsPeerInBothDirections) {
  const std::jthread echo([this] {
    std::string copy(large.size(), '\0');
    boost::asio::read(peer, boost::asio::buffer(copy));
    boost::asio::write(peer, boost::asio::buffer(copy));
  });
  socket.expires_after(std::chrono::minutes(10));
  std::string echoed(large.size(), '\0');
  EXPECT_EQ(boost::asio::write(socket, boost::asio::buffer(large), error), large.size());
  EXPECT_EQ(boost::asio::read(socket, boost::asio::buffer(echoed), error), large.size());
  EXPECT_TRUE(echoed == large);
}

TEST_F(DeadlineSocketTest, GivesUpOnAPeerThatDoesNotWrite) {
  socket.expires_after(std::chrono::milliseconds(20));
  EXPECT_EQ(boost::asio::read(socket, boost::asio::buffer(large), error), 0U);
  EXPECT_EQ(error, boost::asio::error::timed_out);
  EXPECT_FALSE(socket.is_open());
}

TEST_F(DeadlineSocketTest, GivesUpOnAPeerThatDoesNotRead) {
  socket.expires_after(std::chrono::milliseconds(200));
  while (!error) boost::asio::write(socket, boost::asio::buffer(large), error);
  EXPECT_EQ(error, boost::asio::error::timed_out);
}

}  // namespace
}  // namespace kimberlite
