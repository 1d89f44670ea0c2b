#include "cli/desk/node_answer.h"

#include <algorithm>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/field.hpp>
#include <string>
#include <string_view>

#include "proto/base/printable.h"

namespace kimberlite::cli {
namespace {

namespace http = boost::beast::http;

/// Default Content-Security-Policy. A response that is opened directly gets no scripts, forms or access to this
/// origin's storage.
constexpr std::string_view kAlone = "sandbox; default-src 'none'; frame-ancestors 'none'";
/// Content-Security-Policy for printable HTML pages. It also allows inline styles, links to other pages, and downloads.
constexpr std::string_view kPrintable =
    "sandbox allow-downloads allow-popups allow-popups-to-escape-sandbox; default-src 'none'; script-src 'none'; "
    "style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/// An allowed content type, and how it is served to the browser.
struct Kind {
  std::string_view named;  ///< the node's media type, without parameters
  std::string_view served;
  std::string_view policy = kAlone;
  bool is_file = false;  ///< whether to send it as an attachment
};
constexpr Kind kAnswerKinds[] = {
    {"application/json", "application/json"},
    {"text/plain", "text/plain; charset=utf-8"},
    {"text/csv", "text/csv; charset=utf-8"},
    {"text/event-stream", "text/event-stream"},
    {"text/html", "text/html; charset=utf-8", kPrintable},
    {"image/svg+xml", "image/svg+xml"},  // the QR code on a printed certificate
    {"application/octet-stream", "application/octet-stream", kAlone, true},
};

constexpr std::size_t kShownBytesMax = 80;
/// Maximum number of digits in a Retry-After value that is passed on.
constexpr std::size_t kWaitDigitsMax = 4;

std::string_view field_of(const http::response_header<>& answer, http::field name) {
  const auto value = answer[name];
  return {value.data(), value.size()};
}

std::unexpected<Error> refused(const std::string& what) {
  return fail(Reason::UNAVAILABLE, "node",
              "the node answers with " + what +
                  ", which a desk does not pass on. Tell whoever runs the node; --node chooses another one");
}

bool is_number(std::string_view text) {
  return !text.empty() && text.size() <= kWaitDigitsMax &&
         std::ranges::all_of(text, [](char digit) { return digit >= '0' && digit <= '9'; });
}

}  // namespace

Result<DeskHead> head_for_browser(const http::response_header<>& answer) {
  const unsigned status = answer.result_int();
  if (status != 200 && (status < 400 || status >= 600)) return refused("status " + std::to_string(status));
  const std::string_view type = field_of(answer, http::field::content_type);
  std::string_view named = type.substr(0, type.find(';'));
  while (named.ends_with(' ')) named.remove_suffix(1);
  const auto* const kind =
      std::ranges::find_if(kAnswerKinds, [&](const Kind& one) { return boost::beast::iequals(one.named, named); });
  if (kind == std::end(kAnswerKinds))
    return refused(type.empty() ? "something that it does not name"
                                : "\"" + printable(beginning_of(type, kShownBytesMax)) + "\"");
  const std::string_view encoding = field_of(answer, http::field::content_encoding);
  const bool compressed = boost::beast::iequals(encoding, "gzip");
  if (!compressed && !encoding.empty() && !boost::beast::iequals(encoding, "identity"))
    return refused("the encoding \"" + printable(beginning_of(encoding, kShownBytesMax)) + "\"");

  DeskHead head(http::int_to_status(status), 11);
  const auto set = [&](auto name, std::string_view value) {
    head.set(name, boost::beast::string_view(value.data(), value.size()));
  };
  set(http::field::content_type, kind->served);
  set("X-Content-Type-Options", "nosniff");
  set("Content-Security-Policy", kind->policy);
  set(http::field::cache_control, "no-store");
  if (kind->is_file) set(http::field::content_disposition, "attachment");
  if (compressed) set(http::field::content_encoding, "gzip");
  if (status == 401) set(http::field::www_authenticate, "Bearer");
  if (const auto wait = field_of(answer, http::field::retry_after); is_number(wait))
    set(http::field::retry_after, wait);
  return head;
}

}  // namespace kimberlite::cli
