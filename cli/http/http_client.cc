#include "cli/http/http_client.h"

#include <absl/strings/ascii.h>
#include <absl/strings/match.h>
#include <absl/strings/str_cat.h>
#include <curl/curl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <limits>
#include <system_error>

#include "cli/http/connection_advice.h"
#include "proto/base/assert.h"
#include "proto/base/printable.h"
#include "proto/base/release.h"
#include "proto/crypto/tls_trust.h"

namespace kimberlite::cli {
namespace {

/// Extra time for an upload, in which the node syncs the file to its disk.
constexpr std::int64_t kUploadCompletionMs = 60'000;
/// A proxy hides the progress of what it has buffered. An upload therefore also gets the time that a link of 128 kbit/s
/// needs for the bytes sent so far, up to the size of the largest usual buffer.
constexpr std::uint64_t kSlowLinkBytesPerMs = 16;
constexpr std::uint64_t kProxyBufferBytesMax = 8UL * 1024 * 1024;
/// Limit on the unsent bytes in a socket. Without it, the kernel reports progress only after megabytes have left.
constexpr int kUnsentBytesMax = 64 * 1024;
/// Disables one of libcurl's own timeouts, because HttpClient::wait() decides when to give up.
constexpr long kNeverMs = std::numeric_limits<int>::max();
constexpr std::chrono::milliseconds kSocketWaitMax{1'000};
constexpr std::string_view kHeaderLineEnd = "\r\n";
constexpr long kProxyLoginRequired = 407;
constexpr const char* kNoPath = nullptr;

using CurlHeaderList = std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)>;

CURLM* new_curl_multi() {
  static const CURLcode kInitialized = curl_global_init(CURL_GLOBAL_DEFAULT);
  CURLM* multi = kInitialized == CURLE_OK ? curl_multi_init() : nullptr;
  KIMBERLITE_ASSERT(multi != nullptr, "libcurl can be initialized");
  return multi;
}

void append_header_line(CurlHeaderList& list, const std::string& line) {
  list.reset(curl_slist_append(list.release(), line.c_str()));
  KIMBERLITE_ASSERT(list != nullptr, "libcurl has enough memory for a header");
}

bool has_name(const HttpHeaders::value_type& header, std::string_view name) {
  return absl::EqualsIgnoreCase(header.first, {name.data(), name.size()});
}

/// Returns true if several headers say where the body ends, so that two programs could disagree about it.
bool has_ambiguous_length(const HttpHeaders& headers) {
  return std::ranges::count_if(headers, [](const auto& header) {
           return has_name(header, "Content-Length") || has_name(header, "Transfer-Encoding");
         }) > 1;
}

bool is_tls_error(CURLcode code) {
  return code == CURLE_SSL_CONNECT_ERROR || code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CACERT_BADFILE;
}

int limit_unsent_bytes(void* /*unused*/, curl_socket_t socket, curlsocktype /*unused*/) {
  ::setsockopt(socket, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &kUnsentBytesMax, sizeof kUnsentBytesMax);
  return CURL_SOCKOPT_OK;
}

}  // namespace

Error response_too_large(std::string url, std::uint64_t bytes_max) {
  return {Reason::UNAVAILABLE, std::move(url),
          absl::StrCat("the response is larger than the limit of ", bytes_max, " bytes"),
          "Check that the address is correct, or use another node or mirror."};
}

/// One request and its response. libcurl's callbacks refer to this object, so it must not move.
class HttpClient::Transfer {
 public:
  Transfer(HttpClient& client, HttpRequest request, Completion completion)
      : client_(client), request_(std::move(request)), completion_(std::move(completion)) {}
  ~Transfer() { curl_multi_remove_handle(client_.multi_.get(), easy_.get()); }
  Transfer(const Transfer&) = delete;
  Transfer& operator=(const Transfer&) = delete;

  void begin(bool only_connects) {
    if (!client_.server_) {
      record_failure(Explanation("the address is not in the form HOST:PORT",
                                 "Correct it, and put an IPv6 address in brackets, as in [::1]:7301."));
      has_ended_ = true;
      return;
    }
    set_route();
    set_trust();
    set_request();
    set_callbacks();
    only_connects_ = only_connects;
    set(CURLOPT_CONNECT_ONLY, only_connects ? 1L : 0L);
    const CURLMcode added = curl_multi_add_handle(client_.multi_.get(), easy_.get());
    KIMBERLITE_ASSERT(added == CURLM_OK, "libcurl accepts a new request");
  }

  /// Returns how long this request may go without progress at its present step.
  [[nodiscard]] std::int64_t timeout_ms() const {
    if (!response_.was_sent) return client_.timeout_ms_;
    if (response_.status != 0) return request_.body_timeout_ms.value_or(client_.timeout_ms_);
    const std::int64_t head_ms = request_.head_timeout_ms.value_or(client_.timeout_ms_);
    if (uploaded_bytes_ == 0) return head_ms;
    const std::uint64_t draining_ms = std::min(uploaded_bytes_, kProxyBufferBytesMax) / kSlowLinkBytesPerMs;
    return head_ms + kUploadCompletionMs + static_cast<std::int64_t>(draining_ms);
  }

  void end(CURLcode code) {
    has_ended_ = true;
    const auto duration = std::chrono::steady_clock::now() - sent_at_;
    response_.duration_ms = std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
    if (code != CURLE_OK)
      record_failure(explain(code));
    else if (!only_connects_ && response_.status == 0)
      record_failure("the response ended within its headers");
  }

  [[nodiscard]] bool finds_server_silent() const {
    return uploaded_bytes_ > 0 && request_.is_server_silent && request_.is_server_silent();
  }

  void time_out(bool is_server_silent) {
    has_ended_ = true;
    response_.timed_out = true;
    record_failure(is_server_silent
                       ? failed_step() + ": the server has stopped responding"
                       : absl::StrCat(failed_step(), ": timed out after ", timeout_ms(), " ms without progress"));
  }

  [[nodiscard]] bool has_ended() const { return has_ended_; }
  void complete() { completion_(std::move(response_)); }

 private:
  template <typename Value>
  void set(CURLoption option, Value value) {
    const CURLcode code = curl_easy_setopt(easy_.get(), option, value);
    KIMBERLITE_ASSERT(code == CURLE_OK, "libcurl supports every option that the client sets");
  }

  [[nodiscard]] long info(CURLINFO name) const {
    long value = 0;
    curl_easy_getinfo(easy_.get(), name, &value);
    return value;
  }

  void set_route() {
    set(CURLOPT_URL, ((client_.tls_.empty() ? "http://" : "https://") + client_.server_->to_string()).c_str());
    set(CURLOPT_PROTOCOLS_STR, "http,https");
    set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_QUICK_EXIT, 1L);  // Otherwise a request that has timed out still waits for its name lookup.
    set(CURLOPT_CONNECTTIMEOUT_MS, kNeverMs);
    // Empty values keep libcurl from reading the proxy variables itself.
    const std::optional<WebProxy>& proxy = client_.proxy_;
    set(CURLOPT_PROXY, proxy ? ("http://" + proxy->server.to_string()).c_str() : "");
    set(CURLOPT_NOPROXY, "");
    if (!proxy) return;
    set(CURLOPT_HTTPPROXYTUNNEL, 1L);
    set(CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
    if (!proxy->authorization.empty())
      append_header_line(proxy_headers_, "Proxy-Authorization: " + proxy->authorization);
    set(CURLOPT_PROXYHEADER, proxy_headers_.get());
  }

  // By default, libcurl verifies the certificate and its host name, and accepts a chain without a root.
  void set_trust() {
    const TlsTrust trust = tls_trust_of(client_.tls_);
    set(CURLOPT_CAINFO, trust.file.empty() ? kNoPath : trust.file.c_str());
    set(CURLOPT_CAPATH, trust.folders.empty() ? kNoPath : trust.folders.c_str());
    set(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
  }

  void set_request() {
    set(CURLOPT_REQUEST_TARGET, request_.target.c_str());
    set(CURLOPT_USERAGENT, ("kimberlite/" + std::string(release_version())).c_str());
    for (const auto& [name, value] : request_.headers) append_header_line(headers_, absl::StrCat(name, ": ", value));
    if (request_.next_piece) {
      set(CURLOPT_UPLOAD, 1L);
      set(CURLOPT_INFILESIZE_LARGE, static_cast<curl_off_t>(request_.upload_bytes));
      // Some proxies never send "100 Continue".
      set(CURLOPT_EXPECT_100_TIMEOUT_MS, static_cast<long>(client_.timeout_ms_ / 2));
      append_header_line(headers_, "Expect: 100-continue");
    } else if (request_.method == "HEAD") {
      set(CURLOPT_NOBODY, 1L);
    } else if (request_.method != "GET") {
      set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(request_.body.size()));
      set(CURLOPT_POSTFIELDS, request_.body.data());
    }
    set(CURLOPT_CUSTOMREQUEST, request_.method.c_str());
    // A name without a value removes a header that libcurl would add.
    for (const char* unwanted : {"Accept:", "Content-Type:", "Expect:"}) append_header_line(headers_, unwanted);
    set(CURLOPT_HTTPHEADER, headers_.get());
  }

  void set_callbacks() {
    for (const CURLoption option :
         {CURLOPT_PRIVATE, CURLOPT_PREREQDATA, CURLOPT_READDATA, CURLOPT_HEADERDATA, CURLOPT_WRITEDATA})
      set(option, static_cast<void*>(this));
    set(CURLOPT_ERRORBUFFER, details_.data());
    set(CURLOPT_SOCKOPTFUNCTION, &limit_unsent_bytes);
    set(CURLOPT_PREREQFUNCTION, &on_connected);
    set(CURLOPT_READFUNCTION, &on_writable);
    set(CURLOPT_HEADERFUNCTION, &on_received<&Transfer::add_header_line>);
    set(CURLOPT_WRITEFUNCTION, &on_received<&Transfer::add_piece>);
  }

  static int on_connected(void* transfer, char* /*unused*/, char* /*unused*/, int /*unused*/, int /*unused*/) {
    Transfer& self = *static_cast<Transfer*>(transfer);
    self.response_.was_sent = true;
    self.sent_at_ = std::chrono::steady_clock::now();
    self.client_.progress_bytes_ += kHttpProgressBytesMin;
    return CURL_PREREQFUNC_OK;
  }

  static std::size_t on_writable(char* buffer, std::size_t size, std::size_t count, void* transfer) {
    return static_cast<Transfer*>(transfer)->fill_upload_buffer(buffer, size * count);
  }

  template <bool (Transfer::*Add)(std::string_view)>
  static std::size_t on_received(char* bytes, std::size_t size, std::size_t count, void* transfer) {
    return (static_cast<Transfer*>(transfer)->*Add)({bytes, size * count}) ? size * count : CURL_WRITEFUNC_ERROR;
  }

  std::size_t fill_upload_buffer(char* buffer, std::size_t capacity) {
    if (uploaded_bytes_ >= request_.upload_bytes) return 0;
    if (unsent_.empty()) {
      auto piece = request_.next_piece();
      if (!piece) {
        response_.failure = std::move(piece.error());
        return CURL_READFUNC_ABORT;
      }
      unsent_ = *std::move(piece);
    }
    const std::size_t bytes = unsent_.copy(buffer, capacity);
    unsent_.erase(0, bytes);
    uploaded_bytes_ += bytes;
    client_.progress_bytes_ += bytes;
    return bytes;
  }

  bool add_header_line(std::string_view line) {
    head_bytes_ += line.size();
    if (head_bytes_ > kHttpHeadBytesMax) return record_failure("the headers of the response are too long");
    if (response_.status != 0) return true;  // Trailers follow the body, and are ignored.
    if (!line.ends_with(kHeaderLineEnd)) return record_failure("a header line of the response does not end in CR LF");
    if (line == kHeaderLineEnd) return end_head();
    if (const std::size_t colon = line.find(':'); colon != std::string_view::npos && !line.starts_with("HTTP/")) {
      std::string value(line.substr(colon + 1));
      absl::StripAsciiWhitespace(&value);
      response_.headers.emplace_back(line.substr(0, colon), std::move(value));
    }
    return true;
  }

  bool end_head() {
    client_.progress_bytes_ += kHttpProgressBytesMin;
    const auto status = static_cast<unsigned>(info(CURLINFO_RESPONSE_CODE));
    if (status / 100 == 1) {
      response_.headers.clear();
      return ++interim_responses_ <= kHttpInterimResponsesMax ||
             record_failure("the server sent only interim (1xx) responses");
    }
    if (has_ambiguous_length(response_.headers)) return record_failure("the response states its length twice");
    response_.status = status;
    return !request_.on_head || request_.on_head(response_) || record_failure("the request was cancelled");
  }

  bool add_piece(std::string_view piece) {
    if (piece.empty()) return true;
    client_.progress_bytes_ += request_.may_trickle ? kHttpProgressBytesMin : piece.size();
    received_bytes_ += piece.size();
    if (received_bytes_ > request_.response_bytes_max)
      return record_failure(response_too_large("", request_.response_bytes_max).message);
    if (request_.on_piece) return request_.on_piece(response_, piece) || record_failure("the request was cancelled");
    response_.body += piece;
    return true;
  }

  /// Keeps the first failure, which is the cause of any later one. Returns false.
  bool record_failure(Explanation message) {
    if (!response_.failure)
      response_.failure = Error{Reason::UNAVAILABLE, client_.url_of(request_.target), std::move(message)};
    return false;
  }

  [[nodiscard]] std::string failed_step() const {
    if (!response_.was_sent)
      return client_.proxy_ ? "cannot connect through the web proxy " + client_.proxy_->server.to_string()
                            : "cannot connect";
    if (response_.status != 0) return "the response is incomplete";
    return uploaded_bytes_ > 0 ? "the upload was interrupted" : "no response";
  }

  [[nodiscard]] Remedy proxy_advice(long status) const {
    if (status != kProxyLoginRequired)
      return "Check that the node is running and that the proxy allows CONNECT to this port, or list the node in "
             "no_proxy.";
    if (client_.proxy_ && !client_.proxy_->authorization.empty())
      return "It did not accept the user name and password in https_proxy or http_proxy. Check them, and ask the "
             "proxy's administrator whether it allows Basic authentication.";
    return "Put your user name and password into https_proxy, as in http://USER:PASSWORD@HOST:PORT.";
  }

  [[nodiscard]] Explanation explain(CURLcode code) const {
    const std::string details = printable(details_.front() != '\0' ? details_.data() : curl_easy_strerror(code));
    if (is_tls_error(code)) return {"cannot establish a TLS connection: " + details, kTlsAdvice};
    if (const long status = info(CURLINFO_HTTP_CONNECTCODE); status != 0 && status / 100 != 2)
      return {absl::StrCat(failed_step(), ": the proxy responded with HTTP status ", status), proxy_advice(status)};
    const bool was_closed = code == CURLE_GOT_NOTHING || (code == CURLE_RECV_ERROR && head_bytes_ == 0);
    if (was_closed && client_.tls_.empty() && uploaded_bytes_ == 0)
      return {absl::StrCat(failed_step(), ": ", details), kMissingTlsAdvice};
    const auto system_error = static_cast<int>(code == CURLE_COULDNT_CONNECT ? info(CURLINFO_OS_ERRNO) : 0);
    return failed_step() + ": " + (system_error != 0 ? std::generic_category().message(system_error) : details);
  }

  HttpClient& client_;
  HttpRequest request_;
  Completion completion_;
  HttpResponse response_;
  bool only_connects_{};
  bool has_ended_{};
  std::chrono::steady_clock::time_point sent_at_ = std::chrono::steady_clock::now();
  std::string unsent_;  ///< the rest of the current piece of an upload
  std::uint64_t uploaded_bytes_{};
  std::size_t head_bytes_{};
  int interim_responses_{};
  std::uint64_t received_bytes_{};
  std::array<char, CURL_ERROR_SIZE> details_{};
  CurlHeaderList headers_{nullptr, curl_slist_free_all};
  CurlHeaderList proxy_headers_{nullptr, curl_slist_free_all};
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> easy_{curl_easy_init(), curl_easy_cleanup};
};

std::string HttpResponse::header(std::string_view name) const {
  const auto found = std::ranges::find_if(headers, [name](const auto& one) { return has_name(one, name); });
  return found == headers.end() ? "" : found->second;
}

HttpClient::HttpClient(std::string host_port, std::string tls, std::int64_t timeout_ms)
    : authority_(std::move(host_port)),
      tls_(std::move(tls)),
      timeout_ms_(timeout_ms),
      server_(authority_.empty() ? std::nullopt : parse_http_authority(authority_)),
      multi_(new_curl_multi(), [](void* multi) { curl_multi_cleanup(multi); }) {
  if (server_ && server_->port.empty()) server_->port = tls_.empty() ? "80" : "443";
}

HttpClient::~HttpClient() = default;

std::string HttpClient::url_of(std::string_view target) const {
  return ((tls_.empty() ? "http://" : "https://") + authority_).append(target);
}

void HttpClient::keep_connections(std::size_t count) {
  curl_multi_setopt(multi_.get(), CURLMOPT_MAXCONNECTS, static_cast<long>(count));
}

void HttpClient::start(HttpRequest request, Completion completion) {
  if (server_ && transfers_.empty()) proxy_ = proxy_for(*server_);
  transfers_.push_back(std::make_unique<Transfer>(*this, std::move(request), std::move(completion)));
  transfers_.back()->begin(false);
}

HttpResponse HttpClient::send(HttpRequest request) {
  std::optional<HttpResponse> result;
  start(std::move(request), [&result](HttpResponse response) { result = std::move(response); });
  while (!result) wait();
  return *std::move(result);
}

bool HttpClient::advance() {
  int count = 0;
  curl_multi_perform(multi_.get(), &count);
  while (const CURLMsg* message = curl_multi_info_read(multi_.get(), &count)) {
    void* transfer = nullptr;
    curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, &transfer);
    static_cast<Transfer*>(transfer)->end(message->data.result);
  }
  std::vector<std::unique_ptr<Transfer>> ended;
  for (auto& transfer : transfers_)
    if (transfer->has_ended()) ended.push_back(std::move(transfer));
  transfers_.remove(nullptr);
  for (const auto& transfer : ended) transfer->complete();
  return !ended.empty();
}

// With TLS, bytes count as progress only when a whole record has arrived, and many responses on a thin link delay each
// other's records. So the time without progress may be one timeout for each request, unless the sockets are silent too.
// Only the time spent waiting for sockets counts, because a callback may block.
void HttpClient::wait() {
  using Clock = std::chrono::steady_clock;
  Clock::duration silent{};
  Clock::duration stalled{};
  Clock::duration stalled_at_check{};
  bool is_server_silent = false;
  std::uint64_t progress_seen = progress_bytes_;
  while (!advance() && !transfers_.empty()) {
    if (progress_bytes_ - progress_seen >= kHttpProgressBytesMin) {
      progress_seen = progress_bytes_;
      silent = stalled = stalled_at_check = {};
      is_server_silent = false;
    }
    std::chrono::milliseconds timeout{};
    for (const auto& transfer : transfers_)
      timeout = std::max(timeout, std::chrono::milliseconds(transfer->timeout_ms()));
    const auto remaining = std::chrono::ceil<std::chrono::milliseconds>(
        std::min(timeout - silent, timeout * std::ssize(transfers_) - stalled));
    if (remaining.count() <= 0 || is_server_silent) {
      for (const auto& transfer : transfers_) transfer->time_out(is_server_silent);
      continue;
    }
    if (stalled - stalled_at_check >= std::chrono::milliseconds(timeout_ms_)) {
      stalled_at_check = stalled;
      is_server_silent = std::ranges::any_of(transfers_, &Transfer::finds_server_silent);
      continue;
    }
    int active_sockets = 0;
    const Clock::time_point before = Clock::now();
    curl_multi_poll(multi_.get(), nullptr, 0, static_cast<int>(std::min(remaining, kSocketWaitMax).count()),
                    &active_sockets);
    const Clock::duration waited = Clock::now() - before;
    stalled += waited;
    silent = active_sockets > 0 ? Clock::duration() : silent + waited;
  }
}

Result<void> probe_connection(const HttpAuthority& server, const std::optional<WebProxy>& proxy,
                              std::int64_t timeout_ms) {
  std::optional<Error> failure;
  HttpClient client(server.to_string(), "", timeout_ms);
  client.proxy_ = proxy;
  const auto keep_failure = [&failure](HttpResponse response) { failure = std::move(response.failure); };
  client.transfers_.push_back(std::make_unique<HttpClient::Transfer>(client, HttpRequest(), keep_failure));
  client.transfers_.back()->begin(true);
  client.wait();
  return failure ? Result<void>(std::unexpected(*std::move(failure))) : Result<void>();
}

}  // namespace kimberlite::cli
