// A raw HTTP client on a blocking socket, which gives a test control of every byte. Reads time out, so that a test
// fails instead of hanging.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace kimberlite::api {

struct HttpReply {
  unsigned status{};
  std::map<std::string, std::string> headers;  ///< names in lower case
  std::string body;
};

class HttpClient {
 public:
  /// Connects from the loopback address `from`. Use different addresses to appear as different clients.
  explicit HttpClient(std::uint16_t port, const char* from = "127.0.0.1");
  HttpClient(const HttpClient&) = delete;
  HttpClient& operator=(const HttpClient&) = delete;
  ~HttpClient();

  /// Sends the bytes. Returns false if the connection is closed.
  bool send(std::string_view bytes) const;
  /// Reads the next response, or returns nullopt if the connection ends first. With `to_head`, reads no body.
  std::optional<HttpReply> read(bool to_head = false);
  /// Sends "METHOD target HTTP/1.1" and reads the reply.
  std::optional<HttpReply> send_request(const std::string& method, const std::string& target);
  /// Reads until `text` arrives or the connection ends, and returns everything received.
  std::string read_until(std::string_view text);
  /// Waits for the server to close the connection. Returns false on a timeout.
  bool closed() const;
  /// Reads until the connection ends, and returns the number of bytes received.
  std::size_t read_to_end();

 private:
  bool read_some();

  int socket_{-1};
  std::string received_;
};

}  // namespace kimberlite::api
