#include "cli/desk/desk_server.h"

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
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "cli/desk/browser_connection.h"
#include "cli/desk/entry_code.h"
#include "cli/desk/entry_page.h"
#include "cli/desk/stream_places.h"
#include "cli/home/signing.h"
#include "node/console/pages.h"
#include "node/registers/process/reader_process.h"
#include "proto/base/encoding.h"
#include "proto/base/printable.h"
#include "proto/text/schema_json.h"

namespace kimberlite::cli {
namespace {

namespace http = boost::beast::http;
using boost::asio::ip::tcp;
using boost::system::error_code;

/// Pause after accept() fails, for example because the process is out of file descriptors.
constexpr std::chrono::milliseconds kAcceptAgainAfter{100};
/// Lifetime of the launch page and its login code. It allows for a browser that takes some time to start.
constexpr std::chrono::minutes kEntryPageLasts{1};
constexpr std::string_view kDeskPath = "/desk/";

boost::beast::string_view beast_view(std::string_view text) {
  return {text.data(), text.size()};
}

std::string path_of(const DeskRequest& request) {
  const std::string target(request.target());
  return target.substr(0, target.find('?'));
}

DeskAnswer answer_of(http::status status, std::string_view type, std::string body,
                     std::string_view cache_control = "no-store") {
  DeskAnswer answer(status, 11);
  answer.set(http::field::content_type, beast_view(type));
  answer.set(http::field::cache_control, beast_view(cache_control));
  answer.set("X-Content-Type-Options", "nosniff");
  answer.body() = std::move(body);
  return answer;
}
DeskAnswer json_answer(http::status status, const boost::json::value& value) {
  return answer_of(status, "application/json", boost::json::serialize(value));
}
/// Builds an error response: plain text if the request accepts HTML, and JSON otherwise.
DeskAnswer refusal(const DeskRequest& request, http::status status, const Error& error) {
  if (request[http::field::accept].find("text/html") != boost::beast::string_view::npos)
    return answer_of(status, "text/plain; charset=utf-8", printable(error.message) + "\n");
  return json_answer(status, {{"reason", reason_name(error.reason)},
                              {"field", printable(error.field)},
                              {"message", printable(error.message)}});
}

/// Builds the response to a request whose session secret is missing or belongs to an earlier run.
DeskAnswer refusal_of_stranger(const DeskRequest& request) {
  return refusal(request, http::status::forbidden,
                 {Reason::BAD_REQUEST, "X-Kimberlite-Desk", "this desk was started anew, and asks for its code"});
}
DeskAnswer too_large(const DeskRequest& request, std::size_t bytes_max) {
  return refusal(request, http::status::payload_too_large,
                 {Reason::BAD_REQUEST, "body", "at most " + std::to_string(bytes_max) + " bytes can be sent at once"});
}

bool is_read(const DeskRequest& request) {
  return request.method() == http::verb::get || request.method() == http::verb::head;
}

class Desk {
 public:
  Desk(const DeskOptions& options, const DeskKeys& keys, std::ostream& log)
      : options_(options), keys_(keys), secret_(to_hex(random_nonce() + random_nonce())), log_(log) {}

  Result<void> serve() {
    error_code error;
    acceptor_.open(tcp::v4(), error);
    if (!error) acceptor_.set_option(tcp::acceptor::reuse_address(true), error);
    if (!error) acceptor_.bind({boost::asio::ip::address_v4::loopback(), options_.port}, error);
    if (!error) acceptor_.listen(boost::asio::socket_base::max_listen_connections, error);
    if (error)
      return fail(Reason::BAD_REQUEST, "--port",
                  "port " + std::to_string(options_.port) + " cannot be used: " + error.message() +
                      "; --port 0 takes any that is free");
    host_ = "127.0.0.1:" + std::to_string(acceptor_.local_endpoint(error).port());
    log_ << "Your desk is at\n\n  " << address() << "\n\nIt asks each browser once for this code: " << code_.text()
         << "\nIts pages sign with the keys of this home, and only here. Close it with Ctrl-C.\n"
         << std::flush;
    wait_for_end();
    if (options_.opens_browser) open_browser();
    accept();
    io_.run();
    return {};
  }

 private:
  [[nodiscard]] std::string address() const { return "http://" + host_ + "/today"; }

  void open_browser() {
    page_code_.emplace(kEntryPageLasts);
    auto page = EntryPage::write(options_.home, address() + "#desk=" + page_code_->text());
    const auto opened = page ? page->open() : std::unexpected(page.error());
    if (!opened) {
      log_ << "The browser could not be opened (" << opened.error().field << ": " << opened.error().message
           << "): open the address yourself.\n"
           << std::flush;
      return;
    }
    page_.emplace(*std::move(page));
    page_timer_.expires_after(kEntryPageLasts);
    page_timer_.async_wait([this](const error_code&) { page_.reset(); });
  }

  /// Deletes the launch page on SIGINT, SIGTERM or SIGHUP, and then exits by that signal. Signals that the parent
  /// process set to be ignored stay ignored.
  void wait_for_end() {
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
      if (error) std::this_thread::sleep_for(kAcceptAgainAfter);
      if (!error && connections_ < kDeskConnectionsMax) {
        ++connections_;
        std::thread([this, browser] {
          answer(*browser);
          --connections_;
        }).detach();
      }
      accept();
    });
  }

  void answer(BrowserConnection& browser) {
    error_code error;
    const DeskRequest& head = browser.read_head(error);
    if (error) return;
    if (head.method() == http::verb::post && path_of(head) == "/v1/register") return answer_register(browser, head);
    const DeskRequest request = browser.read_body(kDeskPostBytesMax, error);
    if (error == http::error::body_limit) return refuse_body(browser, too_large(request, kDeskPostBytesMax));
    if (error) return;
    if (auto own = own_answer(request)) {
      browser.write(*std::move(own));
      return;
    }
    const int socket = browser.socket().native_handle();
    const bool follows = path_of(request) == "/v1/log";
    if (follows && !streams_.take(socket)) {
      browser.write(refusal(request, http::status::service_unavailable,
                            {Reason::UNAVAILABLE, "path", "as many tabs as can follow the log do so already"}));
      return;
    }
    if (const auto relayed = relay(selector_, request, browser); !relayed)
      browser.write(refusal(request, http::status::bad_gateway, relayed.error()));
    if (follows) streams_.leave(socket);
  }

  /// Parses an uploaded register locally. It is never relayed to a node, because it names the office's customers.
  void answer_register(BrowserConnection& browser, const DeskRequest& head) {
    if (auto refused = refusal_of_host(head)) return refuse_body(browser, *std::move(refused));
    if (!knows_secret(head)) return refuse_body(browser, refusal_of_stranger(head));
    const auto place = registers::take_reader_place();
    if (!place) return refuse_body(browser, refusal(head, http::status::service_unavailable, place.error()));
    error_code error;
    const DeskRequest request = browser.read_body(registers::kQuestionBytesMax, error);
    if (error == http::error::body_limit) return refuse_body(browser, too_large(request, registers::kQuestionBytesMax));
    if (error) return;
    auto answer = registers::ask_reader(request.body());
    if (!answer) {
      const bool later = answer.error().reason == Reason::UNAVAILABLE;
      const auto status = later ? http::status::service_unavailable : http::status::bad_request;
      browser.write(refusal(request, status, answer.error()));
      return;
    }
    const auto status = registers::is_refusal(*answer) ? http::status::bad_request : http::status::ok;
    browser.write(answer_of(status, "application/json", *std::move(answer)));
  }

  /// Sends an error response before the request body has been read, and then discards the body.
  static void refuse_body(BrowserConnection& browser, DeskAnswer answer) {
    browser.write(std::move(answer));
    browser.drain();
  }

  /// Returns the response if the local console handles the request itself, or nullopt if it must be relayed to a node.
  std::optional<DeskAnswer> own_answer(const DeskRequest& request) {
    const std::string path = path_of(request);
    if (auto refused = refusal_of_host(request)) return refused;
    if (path.starts_with(kDeskPath)) return desk_answer(request, path.substr(kDeskPath.size()));
    if (!is_read(request)) return std::nullopt;
    // Serve the schema locally. The browser encodes events with it, so a malicious node's schema could mislabel what is
    // signed.
    if (path == "/v1/schema") return json_answer(http::status::ok, schema_to_json());
    auto page = console::page_at(path, "<p>These pages need JavaScript.</p>");
    if (!page) return std::nullopt;
    if (const auto end = page->body.find("</head>"); page->content_type.starts_with("text/html"))
      page->body.insert(end, "<meta name=\"kimberlite-desk\">\n");
    DeskAnswer answer = answer_of(http::status::ok, page->content_type, std::move(page->body), "no-cache");
    if (!page->policy.empty()) answer.set("Content-Security-Policy", beast_view(page->policy));
    return answer;
  }

  /// Returns nullopt if the Host header is the console's own address, and otherwise an error, which prevents DNS
  /// rebinding. Redirects reads from "localhost", because that name can reach another program over IPv6, and browser
  /// storage must have a single origin.
  [[nodiscard]] std::optional<DeskAnswer> refusal_of_host(const DeskRequest& request) const {
    if (request[http::field::host] == host_) return std::nullopt;
    if (!is_read(request) || request[http::field::host] != "localhost" + host_.substr(host_.find(':')))
      return refusal(request, http::status::forbidden,
                     {Reason::BAD_REQUEST, "Host", "open the address that `kimberlite desk` printed"});
    DeskAnswer answer = answer_of(http::status::temporary_redirect, "text/plain", "");
    answer.set(http::field::location, "http://" + host_ + std::string(request.target()));
    return answer;
  }

  DeskAnswer desk_answer(const DeskRequest& request, const std::string& path) {
    constexpr std::string_view kDrafts = "drafts/";
    constexpr std::string_view kSign = "sign/";
    const bool posts = request.method() == http::verb::post;
    const std::lock_guard lock(mutex_);
    if (path == "enter" && posts) return enter(request);
    if (!knows_secret(request)) return refusal_of_stranger(request);
    if (path == "keys") return json_answer(http::status::ok, keys_.list());
    if (path.starts_with(kDrafts)) {
      const auto secret = keys_.draft_secret(path.substr(kDrafts.size()));
      return secret ? json_answer(http::status::ok, {{"secret", secret->hex()}})
                    : refusal(request, http::status::bad_request, secret.error());
    }
    if (!path.starts_with(kSign) || !posts)
      return refusal(request, http::status::not_found, {Reason::NOT_FOUND, "path", "there is nothing here"});
    const auto signature = keys_.sign(path.substr(kSign.size()), request.body(), log_);
    return signature ? json_answer(http::status::ok, {{"signature", to_hex(signature->view())}})
                     : refusal(request, http::status::bad_request, signature.error());
  }

  [[nodiscard]] bool knows_secret(const DeskRequest& request) const {
    const auto given = request["X-Kimberlite-Desk"];
    return given.size() == secret_.size() && CRYPTO_memcmp(given.data(), secret_.data(), secret_.size()) == 0;
  }

  /// Exchanges a valid login code for the session secret.
  DeskAnswer enter(const DeskRequest& request) {
    if (page_code_ && page_code_->take(request.body())) {
      boost::asio::post(io_, [this] { page_.reset(); });
    } else if (code_.take(request.body())) {
      code_ = EntryCode();
      log_ << "A browser has opened this desk. If it was not yours, press Ctrl-C. Another one needs the code "
           << code_.text() << '\n'
           << std::flush;
    } else {
      return refusal(request, http::status::forbidden,
                     {Reason::BAD_REQUEST, "code", "this code was used, or is too old; the desk shows a new one"});
    }
    return json_answer(http::status::ok, {{"secret", secret_}});
  }

  const DeskOptions& options_;
  const DeskKeys& keys_;
  const std::string secret_;
  std::string host_;
  std::atomic<std::size_t> connections_{0};
  StreamPlaces streams_;
  NodeSelector selector_{options_.nodes};

  // These members are used only by the thread that runs serve().
  boost::asio::io_context io_;
  tcp::acceptor acceptor_{io_};
  boost::asio::signal_set signals_{io_};
  boost::asio::steady_timer page_timer_{io_};
  std::optional<EntryPage> page_;

  std::mutex mutex_;  // guards the members below, and all use of keys_
  std::ostream& log_;
  EntryCode code_;
  std::optional<EntryCode> page_code_;
};

}  // namespace

Result<void> serve_desk(const DeskOptions& options, const DeskKeys& keys, std::ostream& log) {
  return Desk(options, keys, log).serve();
}

}  // namespace kimberlite::cli
