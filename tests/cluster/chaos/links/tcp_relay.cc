// The relay's state is used by one thread. The public functions post their work to that thread.
#include "tests/cluster/chaos/links/tcp_relay.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <boost/asio/connect.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <deque>
#include <future>
#include <map>
#include <random>
#include <thread>
#include <utility>
#include <vector>

#include "tests/cluster/chaos/links/socket_traffic.h"

namespace kimberlite::chaos {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using ErrorCode = boost::system::error_code;
using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr std::size_t kChunkBytes = 16 * 1024;
/// The payload of a full TCP packet on Ethernet.
constexpr std::size_t kPayloadBytes = 1'448;
/// A faster link uses larger packets, so that the relay does not take the CPU from the nodes.
constexpr std::int64_t kPacketsPerSecondMax = 1'000;
/// The capacity of a limited connection's receive buffer, and of its queue apart from the delayed bytes.
constexpr std::size_t kBufferedPackets = 3;
/// A limited link may make up for this much idle time. Otherwise each late timer would lower its rate.
constexpr milliseconds kIdleCredit{20};

std::size_t packet_bytes(std::int64_t bytes_per_s) {
  return std::clamp(static_cast<std::size_t>(bytes_per_s / kPacketsPerSecondMax), kPayloadBytes, kChunkBytes);
}

Clock::duration sending_time(std::size_t bytes, std::int64_t bytes_per_s) {
  return std::chrono::microseconds(static_cast<std::int64_t>(bytes) * 1'000'000 / bytes_per_s);
}

/// Keeps the kernel from accepting much more than the link has carried. Call it before the socket listens or connects.
void shrink_receive_buffer(int socket, std::int64_t bytes_per_s) {
  const auto packet = static_cast<int>(packet_bytes(bytes_per_s));
  const int buffer = packet * static_cast<int>(kBufferedPackets);
  // Loopback's own packets have 64 KiB. They would not fit in the buffer, which stalls the sender.
  setsockopt(socket, IPPROTO_TCP, TCP_MAXSEG, &packet, sizeof packet);
  setsockopt(socket, SOL_SOCKET, SO_RCVBUF, &buffer, sizeof buffer);
}

/// The limited link between a node and all others.
struct AccessLink {
  std::int64_t bytes_per_s{};
  Clock::time_point up_free_at = {};
  Clock::time_point down_free_at = {};
};

/// The rule for each direction, the random generator that applies them, the nodes' limits and the traffic counters.
struct Rules {
  std::map<std::size_t, TcpRelay::Traffic> sent_by_node;
  std::map<std::size_t, AccessLink> limited_nodes;
  std::map<std::pair<std::size_t, std::size_t>, LinkRule> by_direction;
  std::mt19937_64 random;

  bool happens(std::uint32_t percent) { return percent > 0 && random() % 100 < percent; }

  /// Returns the lower of two nodes' limits, or 0 if neither has one.
  [[nodiscard]] std::int64_t bytes_per_s_between(std::size_t one, std::size_t other) const {
    std::int64_t lowest = 0;
    for (const std::size_t node : {one, other})
      if (const auto found = limited_nodes.find(node); found != limited_nodes.end())
        lowest = lowest == 0 ? found->second.bytes_per_s : std::min(lowest, found->second.bytes_per_s);
    return lowest;
  }

  /// Queues a packet on the sender's and the receiver's link, and returns when both will have carried it.
  Clock::time_point carry(std::size_t from, std::size_t to, std::size_t bytes) {
    const auto now = Clock::now();
    auto carried_at = now;
    const auto occupy = [&](Clock::time_point& free_at, std::int64_t bytes_per_s) {
      free_at = std::max(free_at, now - kIdleCredit) + sending_time(bytes, bytes_per_s);
      carried_at = std::max(carried_at, free_at);
    };
    if (const auto sender = limited_nodes.find(from); sender != limited_nodes.end())
      occupy(sender->second.up_free_at, sender->second.bytes_per_s);
    if (const auto receiver = limited_nodes.find(to); receiver != limited_nodes.end())
      occupy(receiver->second.down_free_at, receiver->second.bytes_per_s);
    return carried_at;
  }
};

/// One direction of a connection, with its queue of delayed chunks.
class Direction : public std::enable_shared_from_this<Direction> {
 public:
  Direction(Rules& rules, std::pair<std::size_t, std::size_t> way, std::shared_ptr<tcp::socket> in,
            std::shared_ptr<tcp::socket> out)
      : rules_(rules),
        way_(way),
        bytes_per_s_(rules.bytes_per_s_between(way.first, way.second)),
        in_(std::move(in)),
        out_(std::move(out)),
        timer_(in_->get_executor()),
        read_timer_(in_->get_executor()) {}

  /// Starts forwarding after one round trip. `reverse` is the other direction of the same connection.
  void start(const std::shared_ptr<Direction>& reverse) {
    reverse_ = reverse;
    const auto round_trip_ms = rules_.by_direction[way_].delay_ms + rules_.by_direction[reverse->way_].delay_ms;
    read_at(Clock::now() + milliseconds(round_trip_ms));
  }

  /// Forwards the next chunk if it is due, or sets a timer for it. Call this whenever the rule or the queue changes.
  void forward_due() {
    if (closed_ || writing_ || waiting_.empty()) return;
    const auto& rule = rules_.by_direction[way_];
    if (rule.cut) return;
    const auto now = Clock::now();
    const auto due = std::max(waiting_.front().due, link_free_at_);
    if (due > now) {
      timer_.expires_at(due);
      timer_.async_wait([self = shared_from_this()](const ErrorCode& error) {
        if (!error) self->forward_due();
      });
      return;
    }
    if (rule.bytes_per_s > 0) link_free_at_ = now + sending_time(waiting_.front().bytes.size(), rule.bytes_per_s);
    write();
  }

  void close() {
    if (std::exchange(closed_, true)) return;
    ErrorCode ignored;
    timer_.cancel();
    read_timer_.cancel();
    count_traffic();
    if (const auto back = reverse_.lock()) back->count_traffic();
    in_->close(ignored);
    out_->close(ignored);
  }

  /// Adds the traffic since the last call to the sender's total.
  void count_traffic() {
    if (!in_->is_open()) return;
    const std::uint64_t total = received_wire_bytes(in_->native_handle());
    rules_.sent_by_node[way_.first].wire_bytes += total - std::exchange(counted_bytes_, total);
  }
  [[nodiscard]] bool closed() const { return closed_ || !in_->is_open(); }

 private:
  struct Chunk {
    Clock::time_point due;
    std::string bytes;
  };

  [[nodiscard]] std::size_t waiting_bytes_max() const {
    if (bytes_per_s_ == 0) return kRelayBytesMax;
    const auto delayed_ms = rules_.by_direction[way_].delay_ms + kIdleCredit.count();
    return static_cast<std::size_t>(bytes_per_s_ * delayed_ms / 1000) + kBufferedPackets * packet_bytes(bytes_per_s_);
  }

  void read_at(Clock::time_point time) {
    if (time <= Clock::now()) return read();
    reading_ = true;
    read_timer_.expires_at(time);
    read_timer_.async_wait([self = shared_from_this()](const ErrorCode& /*error*/) {
      self->reading_ = false;
      self->read();
    });
  }

  void read() {
    if (closed_ || ended_ || reading_ || waiting_bytes_ >= waiting_bytes_max()) return;
    reading_ = true;
    const auto buffer = asio::buffer(buffer_, bytes_per_s_ == 0 ? kChunkBytes : packet_bytes(bytes_per_s_));
    in_->async_read_some(buffer, [self = shared_from_this()](const ErrorCode& error, std::size_t size) {
      self->reading_ = false;
      if (error) return self->end();
      self->arrived(size);
    });
  }

  /// Closes the connection once the sender's last bytes are delivered. On a cut link, they are lost.
  void end() {
    ended_ = true;
    if (waiting_.empty() || rules_.by_direction[way_].cut) close();
  }

  void arrived(std::size_t size) {
    const auto& rule = rules_.by_direction[way_];
    const auto jitter = rule.jitter_ms > 0 ? static_cast<std::int64_t>(rules_.random() % (rule.jitter_ms + 1)) : 0;
    const auto carried_at = rules_.carry(way_.first, way_.second, size);
    rules_.sent_by_node[way_.first].payload_bytes += size;
    Chunk chunk{carried_at + milliseconds(rule.delay_ms + jitter), std::string(buffer_.data(), size)};
    if (rules_.happens(rule.garble_percent)) {
      auto& byte = chunk.bytes[rules_.random() % size];
      byte = static_cast<char>(byte ^ 0x10);
    }
    waiting_bytes_ += size;
    waiting_.push_back(std::move(chunk));
    forward_due();
    read_at(carried_at);
  }

  void write() {
    writing_ = true;
    asio::async_write(*out_, asio::buffer(waiting_.front().bytes),
                      [self = shared_from_this()](const ErrorCode& error, std::size_t /*size*/) {
                        self->writing_ = false;
                        if (error) return self->close();
                        self->waiting_bytes_ -= self->waiting_.front().bytes.size();
                        self->waiting_.pop_front();
                        if (self->ended_) self->end();
                        self->forward_due();
                        self->read();
                      });
  }

  Rules& rules_;
  std::pair<std::size_t, std::size_t> way_;
  std::int64_t bytes_per_s_;  // The lower of the two nodes' limits, or 0.
  std::shared_ptr<tcp::socket> in_;
  std::shared_ptr<tcp::socket> out_;
  std::weak_ptr<Direction> reverse_;
  std::uint64_t counted_bytes_ = 0;
  asio::steady_timer timer_;
  asio::steady_timer read_timer_;
  std::array<char, kChunkBytes> buffer_{};
  std::deque<Chunk> waiting_;
  std::size_t waiting_bytes_ = 0;
  Clock::time_point link_free_at_;
  bool reading_ = false;
  bool writing_ = false;
  bool ended_ = false;  // The sender has closed its socket.
  bool closed_ = false;
};

using Directions = std::array<std::shared_ptr<Direction>, 2>;

/// The listener and connections for traffic that one node initiates to another.
struct Link {
  Link(asio::io_context& context, std::size_t from_node, std::size_t to_node, const tcp::endpoint& real)
      : from(from_node), to(to_node), target(real), acceptor(context) {}

  std::size_t from;
  std::size_t to;
  tcp::endpoint target;
  tcp::acceptor acceptor;
  std::deque<Directions> connections;
};

}  // namespace

struct TcpRelay::State {
  explicit State(std::uint64_t seed) : guard(context.get_executor()) { rules.random.seed(seed); }

  void accept(Link& link) {
    auto client = std::make_shared<tcp::socket>(context);
    link.acceptor.async_accept(*client, [this, &link, client](const ErrorCode& error) {
      if (error) return;
      connect(link, client);
      accept(link);
    });
  }

  void connect(Link& link, const std::shared_ptr<tcp::socket>& client) {
    auto server = std::make_shared<tcp::socket>(context);
    if (const auto bytes_per_s = rules.bytes_per_s_between(link.from, link.to); bytes_per_s > 0) {
      ErrorCode reported_by_connect;
      server->open(link.target.protocol(), reported_by_connect);
      shrink_receive_buffer(server->native_handle(), bytes_per_s);
    }
    server->async_connect(link.target, [this, &link, client, server](const ErrorCode& error) {
      ErrorCode ignored;
      if (error) {
        client->close(ignored);
        return;
      }
      client->set_option(tcp::no_delay(true), ignored);
      server->set_option(tcp::no_delay(true), ignored);
      const Directions both{std::make_shared<Direction>(rules, std::pair{link.from, link.to}, client, server),
                            std::make_shared<Direction>(rules, std::pair{link.to, link.from}, server, client)};
      std::erase_if(link.connections, [](const Directions& old) { return old[0]->closed() || old[1]->closed(); });
      if (link.connections.size() >= kRelayConnectionsMax) {
        for (const auto& direction : link.connections.front()) direction->close();
        link.connections.pop_front();
      }
      link.connections.push_back(both);
      both[0]->start(both[1]);
      both[1]->start(both[0]);
    });
  }

  void forward_due_on(std::size_t from, std::size_t to) {
    for (const auto& link : links) {
      for (const auto& both : link->connections) {
        if (link->from == from && link->to == to) both[0]->forward_due();
        if (link->from == to && link->to == from) both[1]->forward_due();
      }
    }
  }

  void end_connections(std::size_t one, std::size_t other) {
    for (const auto& link : links) {
      if (std::minmax(link->from, link->to) != std::minmax(one, other)) continue;
      for (const auto& both : link->connections)
        for (const auto& direction : both) direction->close();
      link->connections.clear();
    }
  }

  asio::io_context context;
  asio::executor_work_guard<asio::io_context::executor_type> guard;
  Rules rules;
  std::vector<std::unique_ptr<Link>> links;
  std::thread thread;
};

TcpRelay::TcpRelay(std::uint64_t seed) : state_(std::make_unique<State>(seed)) {
  state_->thread = std::thread([state = state_.get()] { state->context.run(); });
}

TcpRelay::~TcpRelay() {
  state_->context.stop();
  state_->thread.join();
}

Result<std::uint16_t> TcpRelay::add(std::size_t from, std::size_t to, const std::string& target, std::uint16_t port) {
  const auto colon = target.rfind(':');
  ErrorCode error;
  const auto host = asio::ip::make_address(target.substr(0, colon), error);
  const int target_port = colon == std::string::npos ? 0 : std::atoi(target.c_str() + colon + 1);
  if (error || target_port <= 0 || target_port > 65'535)
    return fail(Reason::BAD_CONFIGURATION, target, "not an address and port, such as 127.0.0.1:7001");
  auto link =
      std::make_unique<Link>(state_->context, from, to, tcp::endpoint(host, static_cast<std::uint16_t>(target_port)));
  const tcp::endpoint here(asio::ip::address_v4::loopback(), port);
  link->acceptor.open(here.protocol(), error);
  link->acceptor.set_option(asio::socket_base::reuse_address(true), error);
  link->acceptor.bind(here, error);
  if (!error) link->acceptor.listen(asio::socket_base::max_listen_connections, error);
  if (error)
    return fail(Reason::BAD_CONFIGURATION, std::to_string(port), "cannot listen on this port: " + error.message());
  const std::uint16_t bound = link->acceptor.local_endpoint().port();
  asio::post(state_->context, [state = state_.get(), link = std::move(link)]() mutable {
    state->links.push_back(std::move(link));
    state->accept(*state->links.back());
  });
  return bound;
}

void TcpRelay::limit_bandwidth(std::size_t node, std::int64_t bytes_per_s) {
  // The caller waits, because the kernel accepts connections without the relay's thread.
  std::promise<void> applied;
  auto result = applied.get_future();
  asio::post(state_->context, [state = state_.get(), node, bytes_per_s, applied = std::move(applied)]() mutable {
    state->rules.limited_nodes[node] = {.bytes_per_s = bytes_per_s};
    for (const auto& link : state->links)
      if (link->from == node || link->to == node)
        shrink_receive_buffer(link->acceptor.native_handle(), state->rules.bytes_per_s_between(link->from, link->to));
    applied.set_value();
  });
  result.get();
}

std::map<std::size_t, TcpRelay::Traffic> TcpRelay::sent() const {
  std::promise<std::map<std::size_t, Traffic>> totals;
  auto result = totals.get_future();
  asio::post(state_->context, [state = state_.get(), totals = std::move(totals)]() mutable {
    for (const auto& link : state->links)
      for (const auto& both : link->connections)
        for (const auto& direction : both) direction->count_traffic();
    totals.set_value(state->rules.sent_by_node);
  });
  return result.get();
}

void TcpRelay::set(std::size_t from, std::size_t to, const LinkRule& rule) {
  asio::post(state_->context, [state = state_.get(), from, to, rule] {
    state->rules.by_direction[{from, to}] = rule;
    state->forward_due_on(from, to);
  });
}

void TcpRelay::reset(std::size_t one, std::size_t other) {
  asio::post(state_->context, [state = state_.get(), one, other] { state->end_connections(one, other); });
}

}  // namespace kimberlite::chaos
