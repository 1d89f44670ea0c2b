#include "cli/local_console/console_server.h"

#include <openssl/crypto.h>

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/json.hpp>
#include <chrono>
#include <csignal>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "cli/home/signing.h"
#include "cli/local_console/browser_connection.h"
#include "cli/local_console/launch_page.h"
#include "cli/local_console/local_values.h"
#include "cli/local_console/login_code.h"
#include "cli/local_console/own_node.h"
#include "cli/local_console/price_routing.h"
#include "cli/local_console/register_request.h"
#include "cli/local_console/stream_slots.h"
#include "node/console/pages.h"
#include "node/registers/process/reader_process.h"
#include "proto/base/encoding.h"
#include "proto/base/printable.h"
#include "proto/messages/envelope.h"
#include "proto/text/error_json.h"
#include "proto/text/schema_json.h"

namespace kimberlite::cli {
namespace {

namespace http = boost::beast::http;
using boost::asio::ip::tcp;
using boost::system::error_code;

/// Pause after accept() fails, for example because the process is out of file descriptors.
constexpr std::chrono::milliseconds kAcceptRetryDelay{100};
/// Lifetime of the temporary page that opens the browser, and of the login code in it. A browser may take some time to
/// start.
constexpr std::chrono::minutes kLaunchPageLifetime{1};
constexpr std::string_view kLocalApiPath = "/desk/";

boost::beast::string_view beast_view(std::string_view text) {
  return {text.data(), text.size()};
}

std::string path_of(const ConsoleRequest& request) {
  const std::string target(request.target());
  return target.substr(0, target.find('?'));
}

ConsoleResponse make_response(http::status status, std::string_view type, std::string body,
                              std::string_view cache_control = "no-store") {
  ConsoleResponse response(status, 11);
  response.set(http::field::content_type, beast_view(type));
  response.set(http::field::cache_control, beast_view(cache_control));
  response.set("X-Content-Type-Options", "nosniff");
  response.body() = std::move(body);
  return response;
}
ConsoleResponse json_response(http::status status, const boost::json::value& value) {
  return make_response(status, "application/json", boost::json::serialize(value));
}
/// Builds an error response: plain text if the request accepts HTML, and JSON otherwise.
ConsoleResponse error_response(const ConsoleRequest& request, http::status status, const Error& error) {
  if (request[http::field::accept].find("text/html") != boost::beast::string_view::npos)
    return make_response(status, "text/plain; charset=utf-8", printable(error.message.text()) + "\n");
  return json_response(status, error_to_json(error));
}

/// Builds the response to a request whose session secret is missing or belongs to an earlier run.
ConsoleResponse unauthenticated_response(const ConsoleRequest& request) {
  return error_response(
      request, http::status::forbidden,
      {Reason::BAD_REQUEST, "X-Kimberlite-Desk", "this browser is not signed in, or the local console was restarted",
       "Enter the login code shown in the terminal."});
}
ConsoleResponse too_large_response(const ConsoleRequest& request, std::size_t bytes_max) {
  return error_response(
      request, http::status::payload_too_large,
      {Reason::BAD_REQUEST, "body", "the request is larger than the limit of " + std::to_string(bytes_max) + " bytes"});
}

/// Builds the response with the result of LocalValues.
ConsoleResponse values_response(const ConsoleRequest& request, const Result<boost::json::object>& result) {
  if (result) return json_response(http::status::ok, *result);
  const Reason reason = result.error().reason;
  const bool is_offline = reason == Reason::UNAVAILABLE || reason == Reason::OVERLOADED;
  const auto status = reason == Reason::NOT_A_PARTICIPANT ? http::status::forbidden : http::status::bad_request;
  return error_response(request, is_offline ? http::status::bad_gateway : status, result.error());
}

/// Returns the status for an error of relay_upload().
http::status status_of_upload_error(const Error& error) {
  if (error.reason == Reason::UNAVAILABLE) return http::status::bad_gateway;
  if (error.reason == Reason::DOCUMENT_TOO_LARGE) return http::status::payload_too_large;
  return error.field == "Content-Length" ? http::status::length_required : http::status::bad_request;
}

bool is_get_or_head(const ConsoleRequest& request) {
  return request.method() == http::verb::get || request.method() == http::verb::head;
}

class ConsoleServer {
 public:
  ConsoleServer(const ConsoleOptions& options, const ConsoleKeys& keys, std::ostream& log)
      : options_(options), keys_(keys), secret_(to_hex(random_nonce() + random_nonce())), log_(log) {
    if (options.confidential_network) values_.emplace(options.global, *options.confidential_network, keys, selector_);
  }

  Result<void> serve() {
    error_code error;
    acceptor_.open(tcp::v4(), error);
    if (!error) acceptor_.set_option(tcp::acceptor::reuse_address(true), error);
    if (!error) acceptor_.bind({boost::asio::ip::address_v4::loopback(), options_.port}, error);
    if (!error) acceptor_.listen(boost::asio::socket_base::max_listen_connections, error);
    if (error)
      return fail(Reason::BAD_REQUEST, "--port",
                  "port " + std::to_string(options_.port) + " cannot be used: " + error.message(),
                  "Choose another port, or use --port 0 to pick a free one.");
    host_ = "127.0.0.1:" + std::to_string(acceptor_.local_endpoint(error).port());
    log_ << "The local console is running at\n\n  " << address() << "\n\nTo sign in, enter this code: " << code_.text()
         << "\nThe console signs with the keys in the home folder, and only this machine can reach it. Press Ctrl-C to "
            "stop.\n"
         << std::flush;
    install_signal_handlers();
    if (options_.opens_browser) open_browser();
    accept();
    io_.run();
    return {};
  }

 private:
  [[nodiscard]] std::string address() const { return "http://" + host_ + "/today"; }

  void open_browser() {
    page_code_.emplace(kLaunchPageLifetime);
    auto page = LaunchPage::write(options_.global.home, address() + "#desk=" + page_code_->text());
    const auto opened = page ? page->open() : std::unexpected(page.error());
    if (!opened) {
      log_ << "The browser could not be opened (" << opened.error().field << ": " << opened.error().message.text()
           << "). Open the address above in your browser.\n"
           << std::flush;
      return;
    }
    page_.emplace(*std::move(page));
    page_timer_.expires_after(kLaunchPageLifetime);
    page_timer_.async_wait([this](const error_code&) { page_.reset(); });
  }

  /// Deletes the launch page on SIGINT, SIGTERM or SIGHUP, and then exits by that signal. Signals that the parent
  /// process set to be ignored stay ignored.
  void install_signal_handlers() {
    for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
      struct sigaction before{};
      ::sigaction(signal, nullptr, &before);
      if (before.sa_handler != SIG_IGN) signals_.add(signal);
    }
    signals_.async_wait([this](const error_code&, int signal) {
      page_.reset();
      std::signal(signal, SIG_DFL);
      std::raise(signal);
    });
  }

  void accept() {
    auto browser = std::make_shared<BrowserConnection>();
    acceptor_.async_accept(browser->socket(), [this, browser](const error_code& error) {
      if (error) std::this_thread::sleep_for(kAcceptRetryDelay);
      if (!error && connections_ < kConsoleConnectionsMax) {
        ++connections_;
        std::thread([this, browser] {
          handle_connection(*browser);
          --connections_;
        }).detach();
      }
      accept();
    });
  }

  void handle_connection(BrowserConnection& browser) {
    error_code error;
    const ConsoleRequest& head = browser.read_head(error);
    if (error) return;
    if (auto refused = check_host_header(head)) return reject_and_drain(browser, *std::move(refused));
    if (head.method() == http::verb::post && path_of(head) == "/v1/register")
      return handle_register_upload(browser, head);
    if (head.method() == http::verb::put && is_document_request(head)) return handle_document_upload(browser, head);
    const ConsoleRequest request = browser.read_body(kConsolePostBytesMax, error);
    if (error == http::error::body_limit)
      return reject_and_drain(browser, too_large_response(request, kConsolePostBytesMax));
    if (error) return;
    if (auto own = local_response(request)) {
      browser.write(*std::move(own));
      return;
    }
    const std::string authorization(request[http::field::authorization]);
    if (request.target().starts_with("/v1/office/"))
      return relay_to_own_node(browser, request, keys_.parties_of_caller(authorization), "name companies");
    if (values_ && handle_prices(browser, request, authorization)) return;
    const int socket = browser.socket().native_handle();
    const bool is_log_stream = path_of(request) == "/v1/log";
    if (is_log_stream && !streams_.try_acquire(socket)) {
      browser.write(
          error_response(request, http::status::service_unavailable,
                         {Reason::UNAVAILABLE, "path", "too many browser tabs are already receiving live updates"}));
      return;
    }
    if (const auto relayed = relay(selector_, request, browser); !relayed)
      browser.write(error_response(request, http::status::bad_gateway, relayed.error()));
    if (is_log_stream) streams_.release(socket);
  }

  /// Relays a request that can do what `risk` says. Unlike other requests, it never fails over to another node.
  void relay_to_own_node(BrowserConnection& browser, const ConsoleRequest& request,
                         const std::set<std::string>& parties, const std::string& risk) {
    const auto own = find_own_node(options_.nodes, parties);
    if (own && relay_only_to(options_.nodes, *own, request, browser)) return;
    const std::string rule = "this request can " + risk + ", so only your government's node may receive it";
    const Error offline{Reason::UNAVAILABLE, "node", rule + ", and that node does not respond", "Try again later."};
    const Error unknown{Reason::NOT_A_PARTICIPANT, "node", rule,
                        "Sign in, and check that client.toml lists that node and that it is running."};
    browser.write(values_response(request, std::unexpected(own ? offline : unknown)));
  }

  /// Handles a request that can contain a price or a seed. Returns false if any node may receive the request.
  bool handle_prices(BrowserConnection& browser, const ConsoleRequest& request, const std::string& authorization) {
    const auto route = route_of_request(std::string(request.target()), request.body());
    if (route == PriceRoute::kAnyNode) return false;
    const auto user = keys_.caller(authorization);
    std::optional<Result<boost::json::object>> result;
    if (!route) {
      result = std::unexpected(route.error());
    } else if (*route == PriceRoute::kCompletion) {
      if (has_session_secret(request)) result = values_->complete(request.body());
    } else if (*route == PriceRoute::kOpening && user && has_session_secret(request)) {
      result = values_->opening(*user, path_of(request).substr(kOpeningPathPrefix.size()));
    } else {
      relay_to_own_node(browser, request, user ? std::set{user->party} : keys_.parties(), "contain a price");
      return true;
    }
    browser.write(result ? values_response(request, *result) : unauthenticated_response(request));
    return true;
  }

  /// Parses an uploaded register (a spreadsheet of certificates) locally. It is never relayed to a node, because it
  /// names the office's customers.
  void handle_register_upload(BrowserConnection& browser, const ConsoleRequest& head) {
    if (!has_session_secret(head)) return reject_and_drain(browser, unauthenticated_response(head));
    const auto slot = registers::acquire_reader_slot();
    if (!slot) return reject_and_drain(browser, error_response(head, http::status::service_unavailable, slot.error()));
    error_code error;
    const ConsoleRequest request = browser.read_body(registers::kReaderRequestBytesMax, error);
    if (error == http::error::body_limit)
      return reject_and_drain(browser, too_large_response(request, registers::kReaderRequestBytesMax));
    if (error) return;
    auto response = answer_register_request(request.body(), options_.global, keys_,
                                            std::string(request[http::field::authorization]));
    if (!response) {
      const bool later = response.error().reason == Reason::UNAVAILABLE;
      const auto status = later ? http::status::service_unavailable : http::status::bad_request;
      browser.write(error_response(request, status, response.error()));
      return;
    }
    const auto status = registers::is_error_response(*response) ? http::status::bad_request : http::status::ok;
    browser.write(make_response(status, "application/json", *std::move(response)));
  }

  /// Relays the file of a document. As with other relayed requests, the node checks the browser's access token.
  void handle_document_upload(BrowserConnection& browser, const ConsoleRequest& head) {
    if (const auto relayed = relay_upload(selector_, head, browser); !relayed)
      browser.write(error_response(head, status_of_upload_error(relayed.error()), relayed.error()));
    browser.drain();
  }

  /// Sends an error response before the request body has been read, and then discards the body.
  static void reject_and_drain(BrowserConnection& browser, ConsoleResponse response) {
    browser.write(std::move(response));
    browser.drain();
  }

  /// Returns the response if the local console handles the request itself, or nullopt if it must be relayed to a node.
  std::optional<ConsoleResponse> local_response(const ConsoleRequest& request) {
    const std::string path = path_of(request);
    if (path.starts_with(kLocalApiPath)) return handle_local_api(request, path.substr(kLocalApiPath.size()));
    if (!is_get_or_head(request)) return std::nullopt;
    // Serve the schema locally. The browser encodes events with it, so a malicious node's schema could mislabel what is
    // signed.
    if (path == "/v1/schema") return json_response(http::status::ok, schema_to_json());
    auto page = console::page_at(path, "<p>The web console needs JavaScript.</p>");
    if (!page) return std::nullopt;
    // The standalone verifier must keep the bytes that the release has signed.
    if (page->content_type.starts_with("text/html") && path != console::kVerifierPath)
      page->body.insert(page->body.find("</head>"),
                        std::string("<meta name=\"kimberlite-desk\">\n") +
                            (values_ ? "<meta name=\"kimberlite-local-completion\">\n" : ""));
    ConsoleResponse response = make_response(http::status::ok, page->content_type, std::move(page->body), "no-cache");
    if (!page->policy.empty()) response.set("Content-Security-Policy", beast_view(page->policy));
    return response;
  }

  /// Guards against DNS rebinding. Returns nullopt if the Host header is the console's own address, and otherwise the
  /// response to send. That is an error, except that GET and HEAD requests for "localhost" are redirected to 127.0.0.1.
  /// "localhost" is not served, because it can reach another program over IPv6, and because browser storage must have a
  /// single origin.
  [[nodiscard]] std::optional<ConsoleResponse> check_host_header(const ConsoleRequest& request) const {
    if (request[http::field::host] == host_) return std::nullopt;
    if (!is_get_or_head(request) || request[http::field::host] != "localhost" + host_.substr(host_.find(':')))
      return error_response(request, http::status::forbidden,
                            {Reason::BAD_REQUEST, "Host", "the local console is not available under this host name",
                             "Open the address that `kimberlite console` printed."});
    ConsoleResponse response = make_response(http::status::temporary_redirect, "text/plain", "");
    response.set(http::field::location, "http://" + host_ + std::string(request.target()));
    return response;
  }

  ConsoleResponse handle_local_api(const ConsoleRequest& request, const std::string& path) {
    constexpr std::string_view kDrafts = "drafts/";
    constexpr std::string_view kSign = "sign/";
    const bool posts = request.method() == http::verb::post;
    const std::lock_guard lock(mutex_);
    if (path == "enter" && posts) return handle_login(request);
    if (!has_session_secret(request)) return unauthenticated_response(request);
    if (path == "keys") return json_response(http::status::ok, keys_.list());
    if (path.starts_with(kDrafts)) {
      const auto secret = keys_.draft_secret(path.substr(kDrafts.size()));
      return secret ? json_response(http::status::ok, {{"secret", secret->hex()}})
                    : error_response(request, http::status::bad_request, secret.error());
    }
    if (!path.starts_with(kSign) || !posts)
      return error_response(request, http::status::not_found,
                            {Reason::NOT_FOUND, "path", "the local console has no such path"});
    const std::string envelope_tag = std::string(kEnvelopeSignatureTag) + "\n";
    if (values_ && request.body().starts_with(envelope_tag))
      if (const auto checked = check_no_plaintext_price(request.body().substr(envelope_tag.size())); !checked)
        return error_response(request, http::status::bad_request, checked.error());
    const auto signature = keys_.sign(path.substr(kSign.size()), request.body(), log_);
    return signature ? json_response(http::status::ok, {{"signature", to_hex(signature->view())}})
                     : error_response(request, http::status::bad_request, signature.error());
  }

  [[nodiscard]] bool has_session_secret(const ConsoleRequest& request) const {
    const auto given = request["X-Kimberlite-Desk"];
    return given.size() == secret_.size() && CRYPTO_memcmp(given.data(), secret_.data(), secret_.size()) == 0;
  }

  /// Exchanges a valid login code for the session secret.
  ConsoleResponse handle_login(const ConsoleRequest& request) {
    if (page_code_ && page_code_->redeem(request.body())) {
      boost::asio::post(io_, [this] { page_.reset(); });
    } else if (code_.redeem(request.body())) {
      code_ = LoginCode();
      log_ << "A browser has signed in. If it was not yours, press Ctrl-C. To sign in another browser, use the code "
           << code_.text() << '\n'
           << std::flush;
    } else {
      return error_response(request, http::status::forbidden,
                            {Reason::BAD_REQUEST, "code", "this login code is wrong, expired or already used",
                             "Enter the latest code shown in the terminal."});
    }
    return json_response(http::status::ok, {{"secret", secret_}});
  }

  const ConsoleOptions& options_;
  const ConsoleKeys& keys_;
  const std::string secret_;
  std::string host_;
  std::atomic<std::size_t> connections_{0};
  StreamSlots streams_;
  NodeSelector selector_{options_.nodes};
  std::optional<LocalValues> values_;  // set if the network has confidential values

  // These members are used only by the thread that runs serve().
  boost::asio::io_context io_;
  tcp::acceptor acceptor_{io_};
  boost::asio::signal_set signals_{io_};
  boost::asio::steady_timer page_timer_{io_};
  std::optional<LaunchPage> page_;

  std::mutex mutex_;  // guards the members below, and all signing with keys_
  std::ostream& log_;
  LoginCode code_;
  std::optional<LoginCode> page_code_;
};

}  // namespace

Result<void> serve_local_console(const ConsoleOptions& options, const ConsoleKeys& keys, std::ostream& log) {
  return ConsoleServer(options, keys, log).serve();
}

}  // namespace kimberlite::cli
