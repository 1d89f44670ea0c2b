// HTTP GET over one kept-alive connection, with a deadline. Opens what was compressed on the way. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/base/http_url.h"

namespace kimberlite::cli {

inline constexpr std::uint64_t kHttpBodyBytesMax = 64UL * 1024 * 1024;
/// Most interim answers (1xx) before the one that counts.
inline constexpr int kHttpInterimAnswersMax = 16;

class NodeConnection;
class ReaderKey;

class HttpGet {
 public:
  /// `host_port`: "127.0.0.1:7301", "[::1]:7301"; without a port, 80. `reader`: whom the node is shown; may be null.
  /// `tls`: as in a NodeAddress. Connects on first use.
  HttpGet(const std::string& host_port, std::int64_t timeout_ms, std::shared_ptr<const ReaderKey> reader = {},
          std::string tls = {});
  ~HttpGet();
  HttpGet(const HttpGet&) = delete;
  HttpGet& operator=(const HttpGet&) = delete;

  /// The body of a 200. A node's refusal has the reason that it gave. Otherwise NOT_FOUND for 404 and 410, BAD_REQUEST
  /// for other refusals (4xx), UNAVAILABLE for everything else, and if `host_port` is neither. Then the error's `field`
  /// is the URL, and its message repeats the server's sentence, if there is one.
  Result<std::string> get(const std::string& target);
  /// Why the node said that its last answer may be old; empty: nothing speaks against it.
  [[nodiscard]] const std::string& doubt() const { return doubt_; }
  /// Gives the body of a 200 away as it comes, of any length. The same errors, also after a part was given.
  using Take = std::function<void(std::string_view piece)>;
  Result<void> read(const std::string& target, const Take& take);

 private:
  /// The body, unless `take` got it.
  Result<std::string> get_once(const std::string& target, const Take& take);
  void ask_whose_node();

  std::string authority_;
  std::optional<HttpAuthority> server_;  ///< nullopt: the text is none
  std::int64_t timeout_ms_;
  std::shared_ptr<const ReaderKey> reader_;
  std::string tls_;
  std::optional<std::string> node_;  ///< whose node it is, by its own word; empty if it did not say
  std::int64_t node_clock_ahead_ms_{};
  std::unique_ptr<NodeConnection> connection_;
  std::string doubt_;
};

}  // namespace kimberlite::cli
