#include "tests/cluster/harness/raw_http2.h"

#include <sys/socket.h>

#include <boost/asio/write.hpp>
#include <thread>

namespace kimberlite::cluster {
namespace {

// Frame types and flags: RFC 9113, section 6.
constexpr char kData = 0;
constexpr char kHeaders = 1;
constexpr char kReset = 3;
constexpr char kSettings = 4;
constexpr char kWindowUpdate = 8;
constexpr char kEndStream = 1;
constexpr char kEndHeaders = 4;
constexpr std::size_t kFrameHeadBytes = 9;

std::string big_endian(std::uint32_t value, std::size_t bytes) {
  std::string out;
  while (bytes-- > 0) out += static_cast<char>(value >> (8 * bytes));
  return out;
}

std::uint32_t number(std::string_view bytes) {
  std::uint32_t value = 0;
  for (const char byte : bytes) value = value << 8 | static_cast<unsigned char>(byte);
  return value;
}

std::string frame(char type, char flags, std::uint32_t stream, std::string_view payload) {
  std::string out = big_endian(static_cast<std::uint32_t>(payload.size()), 3);
  return (out += {type, flags}) + big_endian(stream, 4) + std::string(payload);
}

// Encodes a literal header without indexing (RFC 7541, section 6.2.2).
std::string literal(std::string_view name, std::string_view value) {
  std::string out(1, '\0');
  out += static_cast<char>(name.size());
  out += name;
  out += static_cast<char>(value.size());
  return out += value;
}

const std::string kPreface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
constexpr std::uint32_t kHugeWindow = 0x70000000;

std::string settings(StallMode mode) {
  constexpr std::uint32_t kInitialWindowSize = 4;
  if (mode == StallMode::kWindows) return frame(kSettings, 0, 0, {});
  return frame(kSettings, 0, 0, big_endian(kInitialWindowSize, 2) + big_endian(kHugeWindow, 4)) +
         frame(kWindowUpdate, 0, 0, big_endian(kHugeWindow, 4));
}

// Encodes `count` calls, on streams 1, 3, 5 and so on.
std::string calls(std::string_view method, std::size_t count) {
  const std::string headers = literal(":method", "POST") + literal(":scheme", "http") + literal(":path", method) +
                              literal(":authority", "node") + literal("content-type", "application/grpc") +
                              literal("te", "trailers");
  constexpr std::size_t kMessageHeadBytes = 5;
  std::string out;
  for (std::uint32_t i = 0; i < count; ++i) {
    out += frame(kHeaders, kEndHeaders, 2 * i + 1, headers);
    out += frame(kData, kEndStream, 2 * i + 1, std::string(kMessageHeadBytes, '\0'));
  }
  return out;
}

}  // namespace

std::string http2_calls(std::string_view method, std::size_t count) {
  return kPreface + settings(StallMode::kWindows) + calls(method, count);
}

StalledClient::StalledClient(const char* from, const std::string& address, StallMode mode, std::string_view method,
                             std::size_t count) {
  namespace ip = boost::asio::ip;
  constexpr int kSmallBufferBytes = 4 * 1024;
  const auto colon = address.rfind(':');
  const auto port = static_cast<std::uint16_t>(std::stoul(address.substr(colon + 1)));
  socket_.open(ip::tcp::v4());
  socket_.set_option(boost::asio::socket_base::receive_buffer_size(kSmallBufferBytes));
  constexpr timeval kReceiveTimeout{60, 0};
  ::setsockopt(socket_.native_handle(), SOL_SOCKET, SO_RCVTIMEO, &kReceiveTimeout, sizeof kReceiveTimeout);
  socket_.bind({ip::make_address(from), 0});
  socket_.connect({ip::make_address(address.substr(0, colon)), port});
  boost::asio::write(socket_, boost::asio::buffer(kPreface + settings(mode) + calls(method, count)));
}

bool StalledClient::wait_for_responses(std::size_t count) {
  std::string head;
  std::string payload;
  while (begun_.size() < count) {
    if (!read_exactly(head, kFrameHeadBytes)) return false;
    if (!read_exactly(payload, number(std::string_view(head).substr(0, 3)))) return false;
    if (head[3] == kHeaders || head[3] == kReset) begun_.insert(number(std::string_view(head).substr(5)));
  }
  return true;
}

// When the server's kernel times out a connection, the client only finds out by writing, so send a frame every second.
bool StalledClient::wait_closed(std::chrono::milliseconds time) {
  constexpr std::chrono::seconds kBetween{1};
  const auto until = std::chrono::steady_clock::now() + time;
  boost::system::error_code ended;
  while (!ended && std::chrono::steady_clock::now() < until) {
    boost::asio::write(socket_, boost::asio::buffer(frame(kWindowUpdate, 0, 0, big_endian(1, 4))), ended);
    std::this_thread::sleep_for(kBetween);
  }
  return ended.failed();
}

bool StalledClient::read_exactly(std::string& out, std::size_t bytes) {
  out.resize(bytes);
  for (std::size_t have = 0; have < bytes;) {
    const auto got = ::recv(socket_.native_handle(), out.data() + have, bytes - have, 0);
    if (got <= 0) return false;
    have += static_cast<std::size_t>(got);
  }
  return true;
}

}  // namespace kimberlite::cluster
