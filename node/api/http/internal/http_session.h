// One HTTP connection: reads requests and sends responses for as long as the client keeps the connection alive. A
// session runs on its own strand and is owned by its pending operation. Timeouts disconnect clients that send or read
// too slowly. Everything that may block runs through admit() or proceed(), within the limit of the request's route.
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/serializer.hpp>
#include <boost/beast/http/string_body.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "node/api/http/http_handler.h"
#include "node/api/http/http_server.h"
#include "node/api/http/internal/http_request.h"
#include "node/api/http/internal/http_stream.h"
#include "node/api/http/internal/request_queue.h"
#include "node/api/http/log_events.h"
#include "node/api/http/route_limits.h"
#include "node/api/slot_pool.h"
#include "node/api/stream_authorizer.h"
#include "node/registers/process/reader_process.h"
#include "node/runtime/documents/document_upload.h"

namespace kimberlite::api {

/// State shared by all sessions of a server. It must outlive the sessions.
struct HttpShared {
  HttpBackend backend;
  std::map<const RouteLimit*, RequestQueue> queues;  ///< one for each of all_route_limits()
  SlotPool connections{kHttpConnectionsMax};
  SlotPool bodies{kHttpResponseBytesMax};  ///< bytes of the responses being sent
  SlotPool files{kTableDownloadsMax};      ///< streamed downloads of tables
  SlotPool documents{kDocumentDownloadsMax};
  SlotPool uploads{kDocumentUploadsMax};
};

class HttpSession : public std::enable_shared_from_this<HttpSession> {
 public:
  /// `certificate` is the server's TLS context, or null if TLS is off.
  HttpSession(boost::asio::ip::tcp::socket socket, std::shared_ptr<boost::asio::ssl::context> certificate,
              HttpShared& shared);
  HttpSession(const HttpSession&) = delete;
  HttpSession& operator=(const HttpSession&) = delete;
  ~HttpSession();

  /// Starts reading the first request, or drops the connection if no connection slot is available. Call once, on the
  /// strand.
  void run();

 private:
  using Response = boost::beast::http::response<boost::beast::http::string_body>;
  using Serializer = boost::beast::http::response_serializer<boost::beast::http::string_body>;

  void read_request();
  void on_request(const boost::system::error_code& error);
  void admit(const RouteLimit& limit, const HttpRequest& request, bool keep_alive, RequestQueue::Callback work);
  void proceed(RequestQueue::Callback work);
  void start_body(ApiRequest api_request);
  void send_continue(std::move_only_function<void()> read);
  void start_upload(const ApiRequest& api_request);
  void add_upload_piece(std::size_t size, std::uint64_t remaining);
  void end_upload(ApiResponse response);
  void read_body(ApiRequest api_request, registers::ReaderSlot reader_slot, std::size_t bytes_max);
  void respond_in_turn(ApiRequest api_request, const HttpRequest& request, bool keep_alive,
                       registers::ReaderSlot reader_slot = {});
  void respond(const ApiRequest& api_request, const HttpRequest& request, bool keep_alive);
  void start_response(ApiResponse response, const HttpRequest& request, bool keep_alive);
  void write_piece();
  void finish_response();
  void start_file(ApiResponse response, bool has_body);
  void write_file_piece(std::string text);
  void write_next_chunk();
  void start_events(const ApiRequest& api_request, const HttpRequest& request);
  void write_events();
  void end_events(const Error& why);
  void write_event_text(std::string text);
  void linger(std::size_t bytes_read);
  std::function<void()> eviction_callback();
  void record_progress();
  bool acquire_body_slots(const ApiResponse& response);
  void release_body();
  void reset_connection();

  HttpShared& shared_;
  RequestQueue* queue_{};  ///< the queue of the current request's route
  HttpStream stream_;
  boost::beast::flat_buffer buffer_;
  std::optional<boost::beast::http::request_parser<boost::beast::http::empty_body>> parser_;
  /// Parser for the body of a POST request.
  std::optional<boost::beast::http::request_parser<boost::beast::http::string_body>> body_;
  Response response_;
  std::optional<Serializer> serializer_;
  std::function<Result<std::string>()> next_chunk_;     ///< produces the chunks of a streamed download
  std::string file_piece_;                              ///< the chunk being sent or received
  std::unique_ptr<runtime::documents::Upload> upload_;  ///< set while a document is being received
  std::optional<LogEvents> events_;                     ///< set while an event stream is open
  std::optional<StreamAuthorizer> authorizer_;          ///< rechecks the event stream's access rights
  std::string event_text_;                              ///< the events being sent
  boost::asio::steady_timer event_timer_;
  std::chrono::steady_clock::time_point event_time_;  ///< time of the last write to the event stream
  boost::asio::ip::address client_;
  std::optional<SlotPool::Id> slot_;
  std::optional<SlotPool::Id> body_slot_;
  std::optional<SlotPool::Id> file_slot_;
  SlotPool* file_pool_{};  ///< the pool of `file_slot_`
  std::optional<SlotPool::Id> upload_slot_;
  std::uint64_t response_count_{};
};

}  // namespace kimberlite::api
