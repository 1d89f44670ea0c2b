#include "tests/unit/net/raw_peer.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <system_error>

#include "node/net/hello.h"
#include "node/net/tls_identity.h"
#include "proto/base/release.h"
#include "proto/base/wall_clock.h"

namespace kimberlite::net {
namespace {

constexpr int kPollMs = 50;
constexpr std::size_t kReadBytes = 16 * 1024;

/// Throws std::system_error if a system call failed.
void check(int result, const char* call) {
  if (result < 0) throw std::system_error(errno, std::generic_category(), call);
}

}  // namespace

std::string framed(std::string_view payload) {
  const auto header = frame_header(payload.size());
  return std::string(header.data(), header.size()).append(payload);
}

RawPeer::RawPeer(std::uint16_t port, int receive_buffer, const char* source, std::chrono::seconds timeout) {
  std::signal(SIGPIPE, SIG_IGN);  // a test may write to a connection that the node has closed
  check(socket_ = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), "socket");
  const timeval time{timeout.count(), 0};
  ::setsockopt(socket_, SOL_SOCKET, SO_RCVTIMEO, &time, sizeof time);
  ::setsockopt(socket_, SOL_SOCKET, SO_SNDTIMEO, &time, sizeof time);
  if (receive_buffer > 0) ::setsockopt(socket_, SOL_SOCKET, SO_RCVBUF, &receive_buffer, sizeof receive_buffer);
  try {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    ::inet_pton(AF_INET, source, &address.sin_addr);
    check(::bind(socket_, reinterpret_cast<const sockaddr*>(&address), sizeof address), "bind");
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    check(::connect(socket_, reinterpret_cast<const sockaddr*>(&address), sizeof address), "connect");
  } catch (...) {
    ::close(socket_);
    throw;
  }
}

RawPeer::~RawPeer() {
  SSL_free(session_);
  ::close(socket_);
}

bool RawPeer::handshake(const SecretKey& key, const std::function<void(SSL_CTX*)>& alter) {
  auto made = make_tls_context(key);
  if (alter) alter(made->native_handle());
  return handshake(made->native_handle());
}

bool RawPeer::handshake(SSL_CTX* context) {
  session_ = SSL_new(context);  // keeps a reference to the context
  SSL_set_fd(session_, socket_);
  SSL_set_verify(session_, SSL_VERIFY_NONE, nullptr);
  return SSL_connect(session_) == 1;
}

bool RawPeer::exchange_hellos(const Digest& chain_id) {
  return write_frame(encode_hello(chain_id, node_software(), wall_clock_now(), 0)) && read_frame().has_value();
}

void RawPeer::write_plain(std::string_view bytes) {
  const auto sent = ::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
  check(sent == static_cast<ssize_t>(bytes.size()) ? 0 : -1, "send");
}

bool RawPeer::write(std::string_view bytes) {
  return SSL_write(session_, bytes.data(), static_cast<int>(bytes.size())) == static_cast<int>(bytes.size());
}

bool RawPeer::write_frame(std::string_view payload) {
  return write(framed(payload));
}

bool RawPeer::read(char* bytes, std::size_t size) {
  std::size_t done = 0;
  while (done < size) {
    const int got = SSL_read(session_, bytes + done, static_cast<int>(size - done));
    if (got <= 0) return false;
    done += static_cast<std::size_t>(got);
  }
  return true;
}

std::optional<std::string> RawPeer::read_frame() {
  std::array<char, kFrameHeaderBytes> header{};
  if (!read(header.data(), header.size())) return std::nullopt;
  std::size_t size = 0;
  for (const char byte : header) size = (size << 8) | static_cast<unsigned char>(byte);
  std::string payload(size, '\0');
  if (!read(payload.data(), size)) return std::nullopt;
  return payload;
}

bool RawPeer::wait_closed() {
  std::array<char, 4096> bytes{};
  for (;;) {
    const ssize_t got = ::recv(socket_, bytes.data(), bytes.size(), 0);
    if (got == 0) return true;
    if (got < 0) return errno == ECONNRESET || errno == EPIPE;
  }
}

bool RawPeer::is_closed() const {
  char byte = 0;
  const auto got = ::recv(socket_, &byte, 1, MSG_PEEK | MSG_DONTWAIT);
  return got == 0 || (got < 0 && errno != EAGAIN);
}

void RawPeer::begin_flood(bool reads) {
  reads_ = reads;
  SSL_set_mode(session_, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
  check(::fcntl(socket_, F_SETFL, O_NONBLOCK), "fcntl");
}

bool RawPeer::flood(std::string_view bytes, const std::stop_token& stop, const FrameHandler& on_frame) {
  while (!bytes.empty()) {
    if (stop.stop_requested() || !read_all(on_frame)) return false;
    const int wrote = SSL_write(session_, bytes.data(), static_cast<int>(bytes.size()));
    if (wrote > 0) {
      bytes.remove_prefix(static_cast<std::size_t>(wrote));
      continue;
    }
    if (SSL_get_error(session_, wrote) != SSL_ERROR_WANT_WRITE) return false;
    pollfd waiting{socket_, static_cast<short>(reads_ ? POLLOUT | POLLIN : POLLOUT), 0};
    ::poll(&waiting, 1, kPollMs);
  }
  return true;
}

bool RawPeer::listen(std::chrono::milliseconds time, const FrameHandler& on_frame) {
  pollfd waiting{socket_, static_cast<short>(reads_ ? POLLIN : 0), 0};
  ::poll(&waiting, 1, static_cast<int>(time.count()));
  return (waiting.revents & (POLLHUP | POLLERR)) == 0 && read_all(on_frame);
}

bool RawPeer::read_all(const FrameHandler& on_frame) {
  if (!reads_) return true;
  std::array<char, kReadBytes> buffer{};
  for (;;) {
    const int got = SSL_read(session_, buffer.data(), static_cast<int>(buffer.size()));
    if (got <= 0) return SSL_get_error(session_, got) == SSL_ERROR_WANT_READ;
    if (!on_frame) continue;
    std::string_view input(buffer.data(), static_cast<std::size_t>(got));
    for (;;) {
      const auto payload = decoder_.next(input);
      if (!payload) return false;
      if (!*payload) break;
      on_frame(**payload);
    }
  }
}

void RawPeer::start_dropping_packets() {
  int unacknowledged = 0;
  do {
    check(::ioctl(socket_, SIOCOUTQ, &unacknowledged), "ioctl");
  } while (unacknowledged != 0);
  sock_filter drop{BPF_RET | BPF_K, 0, 0, 0};
  const sock_fprog program{1, &drop};
  check(::setsockopt(socket_, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program), "setsockopt");
}

void RawPeer::stop_dropping_packets() {
  const int unused = 0;
  check(::setsockopt(socket_, SOL_SOCKET, SO_DETACH_FILTER, &unused, sizeof unused), "setsockopt");
}

std::uint16_t RawPeer::local_port() const {
  sockaddr_in address{};
  socklen_t size = sizeof address;
  check(::getsockname(socket_, reinterpret_cast<sockaddr*>(&address), &size), "getsockname");
  return ntohs(address.sin_port);
}

bool RawPeer::anything_arrives(int wait_ms) {
  pollfd waiting{socket_, POLLIN, 0};
  return (session_ != nullptr && SSL_pending(session_) > 0) || ::poll(&waiting, 1, wait_ms) != 0;
}

}  // namespace kimberlite::net
