#include "node/net/internal/connection.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include <boost/asio/buffer.hpp>
#include <boost/asio/connect.hpp>
#include <boost/asio/ssl/error.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <string_view>
#include <utility>

#include "node/net/hello.h"
#include "proto/base/wall_clock.h"

namespace kimberlite::net {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;
template <int kLevel, int kName>
using IntegerOption = asio::detail::socket_option::integer<kLevel, kName>;

/// The kernel closes the connection when sent bytes stay unacknowledged for this long.
constexpr int kUnacknowledgedTimeoutMs = 20'000;
// TCP keepalive settings. These probes are the only traffic that this layer causes on an idle connection.
constexpr int kKeepaliveIdleS = 8;
constexpr int kKeepaliveIntervalS = 4;
constexpr int kKeepaliveProbes = 3;
// kUnacknowledgedTimeoutMs also applies to keepalive probes, measured from the peer's last packet. All probes must fit
// within that timeout; otherwise a single lost probe could end the connection.
static_assert((kKeepaliveIdleS + kKeepaliveIntervalS * kKeepaliveProbes) * 1000 <= kUnacknowledgedTimeoutMs,
              "all keepalive probes must fit within the timeout for unacknowledged data");
/// Limit on unsent bytes in the kernel, where a vote cannot overtake them. It matters for Protocol::kWholeFrames.
constexpr int kUnsentBytesMax = 16 * 1024;

void set_options(asio::ip::tcp::socket& socket) {
  error_code ignored;  // these options are optimisations, so a failure is not fatal
  socket.set_option(asio::ip::tcp::no_delay(true), ignored);
  socket.set_option(asio::socket_base::keep_alive(true), ignored);
  socket.set_option(IntegerOption<IPPROTO_TCP, TCP_KEEPIDLE>(kKeepaliveIdleS), ignored);
  socket.set_option(IntegerOption<IPPROTO_TCP, TCP_KEEPINTVL>(kKeepaliveIntervalS), ignored);
  socket.set_option(IntegerOption<IPPROTO_TCP, TCP_KEEPCNT>(kKeepaliveProbes), ignored);
  socket.set_option(IntegerOption<IPPROTO_TCP, TCP_USER_TIMEOUT>(kUnacknowledgedTimeoutMs), ignored);
  socket.set_option(IntegerOption<IPPROTO_TCP, TCP_NOTSENT_LOWAT>(kUnsentBytesMax), ignored);
}

/// Returns whether the other side ended TLS with an alert. An alert that follows our completed handshake means that the
/// server rejected our certificate, because in TLS 1.3 the client finishes before the server checks it.
bool is_alert(const error_code& error) {
  return error.category() == asio::error::get_ssl_category() &&
         ERR_GET_REASON(static_cast<unsigned long>(error.value())) > SSL_AD_REASON_OFFSET;
}

bool is_end_of_stream(const error_code& error) {
  return error == asio::error::eof || error == asio::ssl::error::stream_truncated;
}

}  // namespace

Connection::Connection(Tcp::socket socket, asio::ssl::context& tls, ConnectionOwner& owner, PinnedKeys pinned,
                       const Digest& chain_id)
    : pinned_(std::move(pinned)),
      stream_(std::move(socket), tls),
      timer_(stream_.get_executor()),
      owner_(owner),
      chain_id_(chain_id),
      decoder_(kHelloBytesMax) {
  pin_keys(stream_.native_handle(), pinned_);
}

void Connection::start_timer() {
  timer_.expires_after(std::chrono::milliseconds(kHandshakeTimeoutMs));
  timer_.async_wait([self = shared_from_this()](const error_code& error) {
    if (error || self->established_) return;
    self->close(
        Error{Reason::UNAVAILABLE, "", "the handshake timed out after " + std::to_string(kHandshakeTimeoutMs) + " ms"},
        Fault::kTransport);
  });
}

void Connection::connect(const Tcp::resolver::results_type& endpoints) {
  start_timer();
  asio::async_connect(stream_.lowest_layer(), endpoints,
                      [self = shared_from_this()](const error_code& error, const Tcp::endpoint&) {
                        if (error) return self->close_on(error, "cannot connect");
                        self->handshake(Role::client);
                      });
}

void Connection::accept() {
  start_timer();
  handshake(Role::server);
}

void Connection::handshake(Role role) {
  if (closed_) return;
  set_options(stream_.next_layer());
  stream_.async_handshake(role, [self = shared_from_this()](const error_code& error) {
    if (error) return self->close(self->handshake_error(error), Fault::kPeer);
    self->on_secured();
  });
}

Error Connection::handshake_error(const error_code& error) const {
  if (pinned_.seen && !pinned_.admits_seen()) {
    return Error{Reason::UNKNOWN_KEY, "",
                 "the peer presented node key " + pinned_.seen->hex() +
                     (pinned_.allowed.size() == 1 ? " instead of the expected key " + pinned_.allowed[0].hex()
                                                  : ", which is not the key of any known peer"),
                 "Check the peer's address, and ask its operator whether its node key has changed."};
  }
  return Error{Reason::UNAVAILABLE, "", "the TLS handshake failed: " + error.message()};
}

void Connection::on_secured() {
  if (closed_) return;
  const auto protocol = agreed_protocol(stream_.native_handle());
  if (!protocol)
    return close(
        Error{Reason::MALFORMED, "", "the peer does not support the protocol " + std::string(kProtocolNames.front()),
              "Check that its address is the peer port of a Kimberlite node."},
        Fault::kPeer);
  protocol_ = *protocol;
  const auto hello = owner_.secured(*this);
  if (!hello) return close(hello.error(), Fault::kPeer);
  if (owner_.was_too_old(*peer_key()))
    withheld_hello_ = *hello;
  else
    write_hello(*hello);
  read_more();
}

void Connection::write_hello(const std::string& hello) {
  const auto header = frame_header(hello.size());
  write(std::string(header.data(), header.size()) + hello);
}

void Connection::write_more() {
  if (closed_ || writing_ || !established_) return;
  std::string bytes = std::exchange(write_buffer_, {});
  bytes.clear();
  owner_.fill(*this, bytes);
  if (bytes.empty()) {
    write_buffer_ = std::move(bytes);
    return;
  }
  write(std::move(bytes));
}

void Connection::write(std::string bytes) {
  write_buffer_ = std::move(bytes);
  writing_ = true;
  asio::async_write(stream_, asio::buffer(write_buffer_),
                    [self = shared_from_this()](const error_code& error, std::size_t) {
                      self->writing_ = false;
                      if (error) return self->close_on(error, "cannot write to the connection");
                      if (self->end_after_write_) return self->close(*self->end_after_write_, Fault::kPeer);
                      self->write_more();
                    });
}

void Connection::read_more() {
  if (closed_ || reading_ || end_after_write_ || (established_ && !owner_.may_read(*this))) return;
  reading_ = true;
  stream_.async_read_some(
      asio::buffer(read_buffer_),
      [self = shared_from_this()](const error_code& error, std::size_t bytes) { self->on_read(error, bytes); });
}

void Connection::on_read(const error_code& error, std::size_t bytes) {
  reading_ = false;
  if (closed_) return;
  if (error) return close_on(error, "cannot read from the connection");
  std::string_view input(read_buffer_.data(), bytes);
  while (!closed_ && !end_after_write_) {
    auto payload = decoder_.next(input);
    if (!payload) return close(payload.error(), Fault::kPeer);
    if (!*payload) break;
    if (const auto taken = on_payload(*std::move(*payload)); !taken) return end_after_write(taken.error());
  }
  if (const FlowReport flow = decoder_.take_flow(); !closed_ && flow.received + flow.confirmed > 0) {
    if (const auto accepted = owner_.on_flow(*this, flow); !accepted) return close(accepted.error(), Fault::kPeer);
    write_more();
  }
  read_more();
}

Result<void> Connection::on_payload(std::string payload) {
  if (established_) {
    owner_.received(*this, std::move(payload));
    return {};
  }
  auto hello = read_hello(payload, chain_id_, wall_clock_now());
  if (const auto ours = std::exchange(withheld_hello_, std::nullopt))
    write_hello(!hello && hello.error().reason == Reason::RELEASE_TOO_OLD ? encode_refusing_hello(chain_id_) : *ours);
  if (!hello) return std::unexpected(hello.error());
  hello->protocol = protocol_;
  owner_.established(shared_from_this(), *hello);
  established_ = true;
  timer_.cancel();
  decoder_ = FrameDecoder(kFrameBytesMax, protocol_);
  write_more();
  return {};
}

/// Closes the connection once our Hello has been written, so that the other side can work out why it was refused.
void Connection::end_after_write(const Error& why) {
  if (!writing_) return close(why, Fault::kPeer);
  end_after_write_ = why;
}

void Connection::close_on(const error_code& error, const std::string& doing) {
  if (end_after_write_) return close(*end_after_write_, Fault::kPeer);
  if (is_alert(error) && !established_)
    return close(Error{Reason::UNKNOWN_KEY, "", "the peer rejected this node's key"}, Fault::kTransport);
  if (!is_end_of_stream(error))
    return close(Error{Reason::UNAVAILABLE, "", doing + ": " + error.message()}, Fault::kTransport);
  const std::string where = decoder_.between_frames() ? "" : " in the middle of a frame";
  close(Error{Reason::UNAVAILABLE, "", "the peer closed the connection" + where}, Fault::kTransport);
}

void Connection::close(const Error& why, Fault fault) {
  if (std::exchange(closed_, true)) return;
  const auto self = shared_from_this();
  timer_.cancel();
  error_code ignored;
  stream_.lowest_layer().close(ignored);
  owner_.closed(self, why, fault);
}

}  // namespace kimberlite::net
