#include "node/api/http/internal/http_session.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/write.hpp>
#include <charconv>
#include <chrono>
#include <ctime>
#include <iterator>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>

#include "node/api/http/http_register.h"
#include "node/runtime/platform/clock.h"
#include "proto/base/gzip.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::api {
namespace {

namespace http = boost::beast::http;
using boost::system::error_code;

constexpr std::chrono::milliseconds kIdleTimeout{kHttpIdleTimeoutMs};
constexpr std::chrono::milliseconds kRegisterTimeout{kHttpRegisterTimeoutMs};
constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
/// Limits on discarding unread request data before a connection is closed. Closing with unread data would reset the
/// connection, and the client could lose the error response.
constexpr std::chrono::milliseconds kLingerTimeout{2'000};
constexpr std::size_t kLingerBytesMax = std::max<std::size_t>(registers::kReaderRequestBytesMax, kDocumentBytesMax);
/// Text responses up to this size are not compressed.
constexpr std::size_t kCompressionThresholdBytes = 1'000;
/// How often an event stream polls for new leaves, and how long it may be idle before it sends a comment line to detect
/// a disconnected client.
constexpr std::chrono::milliseconds kEventPollInterval{200};
constexpr std::chrono::seconds kHeartbeatInterval{15};

/// Returns the HTTP status for a request that cannot be parsed.
unsigned refused_status(const error_code& error) {
  return error == http::error::header_limit || error == http::error::buffer_overflow ? 431 : 400;
}

ApiResponse too_large(std::size_t bytes_max) {
  ApiResponse response = error_response(
      {Reason::BAD_REQUEST, "body", "the request body exceeds the limit of " + std::to_string(bytes_max) + " bytes",
       "Split it into smaller requests."});
  response.status = 413;
  return response;
}

bool is_malformed(const error_code& error) {
  return error.category() == http::make_error_code(http::error::bad_method).category() &&
         error != http::error::end_of_stream && error != http::error::partial_message;
}

boost::beast::string_view beast_view(std::string_view text) {
  return {text.data(), text.size()};
}

/// Returns the current time as an HTTP date, such as "Sun, 06 Nov 1994 08:49:37 GMT".
std::string http_date() {
  const std::time_t now = runtime::wall_now_ms().value / 1'000;
  std::tm utc{};
  gmtime_r(&now, &utc);
  std::string text(sizeof "Sun, 06 Nov 1994 08:49:37 GMT", '\0');
  text.resize(std::strftime(text.data(), text.size(), "%a, %d %b %Y %H:%M:%S GMT", &utc));
  return text;
}

/// Applies the chunked transfer encoding to `piece` if `chunked` is set. An empty piece ends the response.
std::string chunk_of(const std::string& piece, bool chunked) {
  if (!chunked) return piece;
  char size[2 * sizeof(std::size_t) + 1];
  const auto end = std::to_chars(std::begin(size), std::end(size), piece.size(), 16).ptr;
  return std::string(size, end) + "\r\n" + piece + "\r\n";
}

/// Enables or disables abortive close. While it is enabled, closing the socket sends a TCP reset, even if the socket
/// closes because the process was killed.
void reset_on_close(boost::asio::ip::tcp::socket& socket, bool on) {
  error_code ignored;
  socket.set_option(boost::asio::socket_base::linger(on, 0), ignored);
}

/// Prepares a socket for slow and distant clients. With Nagle's algorithm, the end of a response could wait for a round
/// trip. Without a limit on unsent bytes, the kernel accepts more only after a megabyte or so has left, so a slow
/// download would look idle.
void tune_for_responses(boost::asio::ip::tcp::socket& socket) {
  constexpr int kUnsentBytesMax = 64 * 1024;
  error_code ignored;
  socket.set_option(boost::asio::ip::tcp::no_delay(true), ignored);
  ::setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &kUnsentBytesMax, sizeof kUnsentBytesMax);
}

bool is_read_only(http::verb method) {
  return method == http::verb::get || method == http::verb::head;
}

/// Compresses the body with gzip, and any pieces that follow it.
void compress(ApiResponse& response) {
  response.encoding = "gzip";
  response.vary = "Accept-Encoding";
  if (!response.next_chunk) {
    response.body = gzip(response.body);
    return;
  }
  auto stream = std::make_shared<GzipStream>();
  response.body = stream->add(response.body);
  response.next_chunk = [stream, next = std::move(response.next_chunk)]() mutable -> Result<std::string> {
    if (!stream) return "";
    TRY_ASSIGN(const std::string piece, next());
    return piece.empty() ? std::exchange(stream, nullptr)->finish() : stream->add(piece);
  };
}

}  // namespace

HttpSession::HttpSession(boost::asio::ip::tcp::socket socket, std::shared_ptr<boost::asio::ssl::context> certificate,
                         HttpShared& shared)
    : shared_(shared),
      stream_(std::move(socket), std::move(certificate)),
      buffer_(kHttpRequestBytesMax),
      event_timer_(stream_.get_executor()) {}

HttpSession::~HttpSession() {
  release_body();
  if (slot_) shared_.connections.release(*slot_);
}

void HttpSession::run() {
  error_code gone;
  client_ = stream_.tcp().socket().remote_endpoint(gone).address();
  slot_ = shared_.connections.acquire(client_, 1, [weak = weak_from_this(), executor = stream_.get_executor()] {
    boost::asio::post(executor, [weak] {
      if (const auto self = weak.lock()) self->reset_connection();
    });
  });
  if (!slot_) return;
  tune_for_responses(stream_.tcp().socket());
  if (!stream_.is_encrypted()) return read_request();
  stream_.tcp().expires_after(kIdleTimeout);
  stream_.async_handshake([self = shared_from_this()](const error_code& error) {
    error ? self->stream_.tcp().close() : self->read_request();
  });
}

// Returns the callback that a SlotPool calls when it evicts the current response. The callback resets the connection.
// It runs asynchronously, so it first checks that the session has not moved on to a later response.
std::function<void()> HttpSession::eviction_callback() {
  const auto reset_if_current = [weak = weak_from_this(), response_index = response_count_] {
    const auto self = weak.lock();
    if (self && self->body_slot_ && self->response_count_ == response_index) self->reset_connection();
  };
  return [reset_if_current, executor = stream_.get_executor()] { boost::asio::post(executor, reset_if_current); };
}

// Reserves memory for the response body and, for a streamed download, a download slot. Returns false if either is
// unavailable.
bool HttpSession::acquire_body_slots(const ApiResponse& response) {
  ++response_count_;
  const bool is_file = response.next_chunk != nullptr;
  file_pool_ = response.streamed_bytes ? &shared_.documents : &shared_.files;
  body_slot_ = shared_.bodies.acquire(client_, response.body.capacity(), eviction_callback());
  if (body_slot_ && is_file) file_slot_ = file_pool_->acquire(client_, 1, eviction_callback());
  if (body_slot_ && (file_slot_ || !is_file)) return true;
  release_body();
  return false;
}

// Closes with a TCP reset, so that the kernel frees the unsent data at once.
void HttpSession::reset_connection() {
  reset_on_close(stream_.tcp().socket(), true);
  stream_.tcp().close();
}

void HttpSession::record_progress() {
  shared_.connections.record_progress(*slot_);
  if (body_slot_) shared_.bodies.record_progress(*body_slot_);
  if (file_slot_) file_pool_->record_progress(*file_slot_);
  if (upload_slot_) shared_.uploads.record_progress(*upload_slot_);
}

void HttpSession::read_request() {
  parser_.emplace();
  parser_->header_limit(kHttpRequestBytesMax);
  parser_->body_limit(boost::none);  // start_body() enforces the limit
  stream_.tcp().expires_after(kIdleTimeout);
  http::async_read_header(
      stream_, buffer_, *parser_,
      [self = shared_from_this()](const error_code& error, std::size_t) { self->on_request(error); });
}

void HttpSession::on_request(const error_code& error) {
  if (error) {
    if (!is_malformed(error)) return stream_.tcp().close();
    return start_response(text_response(refused_status(error), error.message()),
                          HttpRequest{http::verb::get, "/", kHttp11}, false);
  }
  record_progress();
  const bool has_body = !parser_->is_done();
  auto api_request = parse_request(parser_->get());
  if (api_request) api_request->caller.address = client_;
  if (api_request && api_request->is_post) return start_body(*std::move(api_request));
  if (api_request && api_request->is_put)
    return admit(limit_of(*api_request), parser_->get(), false, [this, put = *api_request] { start_upload(put); });
  const HttpRequest request = parser_->release();
  if (has_body && is_read_only(request.method()))
    return start_response(text_response(400, "a GET or HEAD request must not have a body"), request, false);
  const bool keep_alive = request.keep_alive() && !has_body;
  if (!api_request) return start_response(std::move(api_request.error()), request, keep_alive);
  if (api_request->target.substr(0, api_request->target.find('?')) == kLogPath)
    return admit(limits::kLogAndPages, request, keep_alive,
                 [this, get = *api_request, request] { start_events(get, request); });
  respond_in_turn(*std::move(api_request), request, keep_alive);
}

// Runs the first step of a request when `limit` allows it, or responds with OVERLOADED. Keeps the session alive.
void HttpSession::admit(const RouteLimit& limit, const HttpRequest& request, bool keep_alive,
                        RequestQueue::Callback work) {
  queue_ = &shared_.queues.at(&limit);
  queue_->run(stream_.get_executor(), std::move(work), [self = shared_from_this(), request, keep_alive] {
    ApiResponse response = error_response({Reason::OVERLOADED, "node", "too many requests are waiting on this node"});
    response.cache_control = kCacheNoStore;
    self->start_response(std::move(response), request, keep_alive);
  });
}

// Runs a further step of the admitted request within the same limit. It is never refused, because the transfer has
// begun and holds a slot. Keeps the session alive.
void HttpSession::proceed(RequestQueue::Callback work) {
  queue_->run(stream_.get_executor(), [self = shared_from_this(), work = std::move(work)]() mutable { work(); });
}

// Starts reading a POST body, after checking its declared size. For a spreadsheet upload to /v1/register, first checks
// that the caller may upload.
void HttpSession::start_body(ApiRequest api_request) {
  const HttpRequest request = parser_->get();
  const bool is_register =
      std::string_view(api_request.target).substr(0, api_request.target.find('?')) == kRegisterPath;
  const std::size_t bytes_max = is_register ? registers::kReaderRequestBytesMax : kHttpPostBytesMax;
  registers::ReaderSlot reader_slot;
  if (is_register) {
    if (auto refusal = check_register_upload(shared_.backend, api_request.caller))
      return start_response(*std::move(refusal), request, false);
    auto taken = registers::acquire_reader_slot();
    if (!taken) return start_response(error_response(taken.error()), request, false);
    reader_slot = *std::move(taken);
    stream_.tcp().expires_after(kRegisterTimeout);
  }
  if (parser_->content_length().value_or(0) > bytes_max) return start_response(too_large(bytes_max), request, false);
  send_continue([self = shared_from_this(), pending = std::move(api_request), slot = std::move(reader_slot),
                 bytes_max]() mutable { self->read_body(std::move(pending), std::move(slot), bytes_max); });
}

// Calls `read`, after telling the client to send the body if it is waiting for that.
void HttpSession::send_continue(std::move_only_function<void()> read) {
  if (!boost::beast::iequals(parser_->get()[http::field::expect], "100-continue")) return read();
  boost::asio::async_write(
      stream_, boost::asio::buffer(kContinue),
      [self = shared_from_this(), read = std::move(read)](const error_code& error, std::size_t) mutable {
        error ? self->stream_.tcp().close() : read();
      });
}

void HttpSession::read_body(ApiRequest api_request, registers::ReaderSlot reader_slot, std::size_t bytes_max) {
  body_.emplace(std::move(*parser_));
  body_->body_limit(bytes_max);
  buffer_.reserve(kHttpRequestBytesMax);  // Otherwise Beast reads 512 bytes at a time.
  http::async_read(stream_, buffer_, *body_,
                   [self = shared_from_this(), pending = std::move(api_request), slot = std::move(reader_slot),
                    bytes_max](const error_code& error, std::size_t) mutable {
                     auto posted = self->body_->release();
                     const HttpRequest request(std::move(posted.base()));
                     if (error && !is_malformed(error)) return self->stream_.tcp().close();
                     if (error == http::error::body_limit)
                       return self->start_response(too_large(bytes_max), request, false);
                     if (error)
                       return self->start_response(text_response(refused_status(error), error.message()), request,
                                                   false);
                     pending.body = std::move(posted.body());
                     self->respond_in_turn(std::move(pending), request, request.keep_alive(), std::move(slot));
                   });
}

// `reader_slot` stays taken until the request has been handled.
void HttpSession::respond_in_turn(ApiRequest api_request, const HttpRequest& request, bool keep_alive,
                                  registers::ReaderSlot reader_slot) {
  const RouteLimit& limit = limit_of(api_request);
  admit(limit, request, keep_alive,
        [this, pending = std::move(api_request), request, keep_alive, slot = std::move(reader_slot),
         arrived = std::chrono::steady_clock::now()]() mutable {
          // The tables were catching up while the request was queued.
          const auto queued = std::chrono::floor<std::chrono::milliseconds>(std::chrono::steady_clock::now() - arrived);
          pending.table_wait_ms = std::max<std::int64_t>(0, pending.table_wait_ms - queued.count());
          respond(pending, request, keep_alive);
        });
}

void HttpSession::respond(const ApiRequest& api_request, const HttpRequest& request, bool keep_alive) {
  ApiResponse response = handle_request(shared_.backend, api_request);
  const bool is_text = response.content_type.starts_with("text/") || response.content_type == "application/json" ||
                       response.content_type.starts_with("application/atom+xml");
  const bool is_large = response.next_chunk || response.body.size() > kCompressionThresholdBytes;
  if (api_request.accepts_gzip && is_text && is_large && response.encoding.empty() && !response.streamed_bytes)
    compress(response);
  const bool sends_body = request.method() != http::verb::head && !response.body.empty();
  if (sends_body && !acquire_body_slots(response))
    response = text_response(503, "the node is sending too many large responses; try again in a moment");
  start_response(std::move(response), request, keep_alive);
}

void HttpSession::start_response(ApiResponse response, const HttpRequest& request, bool keep_alive) {
  response_ = Response(http::int_to_status(response.status), request.version());
  response_.set(http::field::server, "kimberlite");
  response_.set(http::field::content_type, beast_view(response.content_type));
  response_.set(http::field::cache_control, beast_view(response.cache_control));
  response_.set(http::field::date, http_date());
  response_.set("X-Content-Type-Options", "nosniff");
  if (response.cross_origin) response_.set(http::field::access_control_allow_origin, "*");
  if (!response.policy.empty()) response_.set("Content-Security-Policy", beast_view(response.policy));
  if (!response.encoding.empty()) response_.set(http::field::content_encoding, beast_view(response.encoding));
  if (!response.vary.empty()) response_.set(http::field::vary, beast_view(response.vary));
  if (response.status == 401) response_.set(http::field::www_authenticate, "Bearer");
  if (response.status == 503) response_.set(http::field::retry_after, "1");
  for (const auto& [name, value] : response.headers) response_.set(beast_view(name), beast_view(value));
  response_.keep_alive(keep_alive);
  if (response.next_chunk) return start_file(std::move(response), request.method() != http::verb::head);
  response_.content_length(response.body.size());
  if (request.method() != http::verb::head) response_.body() = std::move(response.body);
  serializer_.emplace(response_);
  write_piece();
}

// Writes the next part of the response. The timeout applies to each part, so that a slow connection can still download
// a large response.
void HttpSession::write_piece() {
  stream_.tcp().expires_after(kIdleTimeout);
  http::async_write_some(stream_, *serializer_, [self = shared_from_this()](const error_code& error, std::size_t) {
    if (error) return self->stream_.tcp().close();
    self->record_progress();
    if (!self->serializer_->is_done()) return self->write_piece();
    self->finish_response();
  });
}

// Starts a streamed download. If its length is unknown, it uses chunked encoding. HTTP/1.0 (used by nginx with default
// settings) has no chunks, and the response ends when the connection closes. In that case an early close must be a TCP
// reset, so that the client can detect the truncation.
void HttpSession::start_file(ApiResponse response, bool has_body) {
  const bool chunked = !response.streamed_bytes && response_.version() >= kHttp11;
  response_.chunked(chunked);
  if (response.streamed_bytes) {
    response_.content_length(*response.streamed_bytes);
  } else if (!chunked) {
    response_.keep_alive(false);
    reset_on_close(stream_.tcp().socket(), true);
  }
  std::ostringstream head;
  head << response_.base();
  if (!has_body) return write_file_piece(head.str());
  next_chunk_ = std::move(response.next_chunk);
  write_file_piece(head.str() + chunk_of(response.body, chunked));
}

void HttpSession::write_file_piece(std::string text) {
  file_piece_ = std::move(text);
  stream_.tcp().expires_after(kIdleTimeout);
  boost::asio::async_write(stream_, boost::asio::buffer(file_piece_),
                           [self = shared_from_this()](const error_code& error, std::size_t) {
                             if (error) return self->stream_.tcp().close();
                             self->record_progress();
                             if (!self->next_chunk_) return self->finish_response();
                             self->proceed([self] { self->write_next_chunk(); });
                           });
}

void HttpSession::write_next_chunk() {
  const auto piece = next_chunk_();
  // Reset without sending the final chunk, so that the client detects the truncation.
  if (!piece) return reset_connection();
  if (piece->empty()) next_chunk_ = nullptr;
  write_file_piece(chunk_of(*piece, response_.chunked()));
}

void HttpSession::finish_response() {
  const bool keep_alive = response_.keep_alive();
  serializer_.reset();
  release_body();
  if (keep_alive) return read_request();
  reset_on_close(stream_.tcp().socket(), false);
  stream_.tcp().expires_after(kLingerTimeout);
  if (stream_.is_encrypted())
    return stream_.async_shutdown([self = shared_from_this()](const error_code&) { self->stream_.tcp().close(); });
  error_code ignored;
  stream_.tcp().socket().shutdown(boost::asio::ip::tcp::socket::shutdown_send, ignored);
  linger(0);
}

void HttpSession::start_events(const ApiRequest& api_request, const HttpRequest& request) {
  authorizer_.emplace(api_request.caller, shared_.backend.authorize);
  const Result<void> allowed = authorizer_->may_read();
  const LogSize now = shared_.backend.snapshot()->tip().log_size;
  auto events = LogEvents::from_request(api_request, now);
  if (!allowed || !events)
    return start_response(error_response(allowed ? events.error() : allowed.error()), request, request.keep_alive());
  const std::string first = events->opening_event(tagged_digest(kGenesisTag, shared_.backend.genesis()), now);
  const bool has_body = request.method() != http::verb::head;
  if (has_body) events_ = *std::move(events);
  write_event_text(
      "HTTP/1.1 200 OK\r\nServer: kimberlite\r\nContent-Type: text/event-stream\r\nCache-Control: no-store\r\n"
      "X-Accel-Buffering: no\r\nX-Content-Type-Options: nosniff\r\nConnection: close\r\n\r\n" +
      (has_body ? first : ""));
}

void HttpSession::write_events() {
  const auto snapshot = shared_.backend.snapshot();
  if (events_->has_more(*snapshot))
    if (const Result<void> allowed = authorizer_->may_read(); !allowed) return end_events(allowed.error());
  auto text = events_->next(*snapshot);
  if (!text) return end_events(text.error());
  if (text->empty() && std::chrono::steady_clock::now() - event_time_ > kHeartbeatInterval) *text = ":\n\n";
  if (!text->empty()) return write_event_text(*std::move(text));
  event_timer_.expires_after(kEventPollInterval);
  event_timer_.async_wait([self = shared_from_this()](const error_code& error) {
    if (!error) self->proceed([self] { self->write_events(); });
  });
}

// Ends the event stream: sends the error and closes the connection. The error is sent with the event type "ended", so
// that clients do not mistake it for a log entry.
void HttpSession::end_events(const Error& why) {
  events_.reset();
  write_event_text(LogEvents::closing_event(why));
}

void HttpSession::write_event_text(std::string text) {
  event_text_ = std::move(text);
  event_time_ = std::chrono::steady_clock::now();
  stream_.tcp().expires_after(kIdleTimeout);
  boost::asio::async_write(stream_, boost::asio::buffer(event_text_),
                           [self = shared_from_this()](const error_code& error, std::size_t) {
                             if (error) return self->stream_.tcp().close();
                             if (!self->events_) return self->stream_.tcp().close();
                             self->stream_.tcp().expires_never();
                             self->record_progress();
                             self->proceed([self] { self->write_events(); });
                           });
}

void HttpSession::linger(std::size_t bytes_read) {
  if (bytes_read > kLingerBytesMax) return stream_.tcp().close();
  buffer_.clear();
  stream_.async_read_some(buffer_.prepare(kHttpRequestBytesMax),
                          [self = shared_from_this(), bytes_read](const error_code& error, std::size_t bytes) {
                            if (error) return self->stream_.tcp().close();
                            self->linger(bytes_read + bytes);
                          });
}

void HttpSession::release_body() {
  std::string().swap(response_.body());  // unlike clear(), frees the memory
  std::string().swap(file_piece_);
  next_chunk_ = nullptr;
  if (const auto slot = std::exchange(body_slot_, std::nullopt)) shared_.bodies.release(*slot);
  if (const auto slot = std::exchange(file_slot_, std::nullopt)) file_pool_->release(*slot);
  upload_.reset();
  if (const auto slot = std::exchange(upload_slot_, std::nullopt)) shared_.uploads.release(*slot);
}

}  // namespace kimberlite::api
