#include "cli/local_console/response_filter.h"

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
constexpr std::string_view kSandboxPolicy = "sandbox; default-src 'none'; frame-ancestors 'none'";
/// Content-Security-Policy for printable HTML pages. It also allows inline styles, links to other pages, and downloads.
constexpr std::string_view kPrintablePagePolicy =
    "sandbox allow-downloads allow-popups allow-popups-to-escape-sandbox; default-src 'none'; script-src 'none'; "
    "style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/// An allowed content type, and how it is served to the browser.
struct ContentKind {
  std::string_view received;  ///< the node's media type, without parameters
  std::string_view served;
  std::string_view policy = kSandboxPolicy;
  bool is_download = false;  ///< whether to send it as an attachment
};
constexpr ContentKind kContentKinds[] = {
    {"application/json", "application/json"},
    {"text/plain", "text/plain; charset=utf-8"},
    {"text/csv", "text/csv; charset=utf-8"},
    {"text/event-stream", "text/event-stream"},
    {"text/html", "text/html; charset=utf-8", kPrintablePagePolicy},
    {"image/svg+xml", "image/svg+xml"},  // the QR code on a printed certificate
    {"application/octet-stream", "application/octet-stream", kSandboxPolicy, true},
};

constexpr std::size_t kShownBytesMax = 80;
/// Maximum number of digits in a Retry-After value that is passed on.
constexpr std::size_t kRetryAfterDigitsMax = 4;

std::string_view header_value(const http::response_header<>& response, http::field name) {
  const auto value = response[name];
  return {value.data(), value.size()};
}

std::unexpected<Error> not_relayed(const std::string& what) {
  return fail(Reason::UNAVAILABLE, "node",
              "the node responded with " + what +
                  ", which the local console does not forward to the browser. Contact the node's operator, or choose "
                  "another node with --node.");
}

bool is_valid_retry_after(std::string_view text) {
  return !text.empty() && text.size() <= kRetryAfterDigitsMax &&
         std::ranges::all_of(text, [](char digit) { return digit >= '0' && digit <= '9'; });
}

}  // namespace

Result<ConsoleResponseHead> head_for_browser(const http::response_header<>& response) {
  const unsigned status = response.result_int();
  if (status != 200 && (status < 400 || status >= 600)) return not_relayed("status " + std::to_string(status));
  const std::string_view type = header_value(response, http::field::content_type);
  std::string_view media_type = type.substr(0, type.find(';'));
  while (media_type.ends_with(' ')) media_type.remove_suffix(1);
  const auto* const kind = std::ranges::find_if(
      kContentKinds, [&](const ContentKind& one) { return boost::beast::iequals(one.received, media_type); });
  if (kind == std::end(kContentKinds))
    return not_relayed(type.empty() ? "an unspecified content type"
                                    : "the content type \"" + printable(utf8_prefix(type, kShownBytesMax)) + "\"");
  const std::string_view encoding = header_value(response, http::field::content_encoding);
  const bool compressed = boost::beast::iequals(encoding, "gzip");
  if (!compressed && !encoding.empty() && !boost::beast::iequals(encoding, "identity"))
    return not_relayed("the encoding \"" + printable(utf8_prefix(encoding, kShownBytesMax)) + "\"");

  ConsoleResponseHead head(http::int_to_status(status), 11);
  const auto set = [&](auto name, std::string_view value) {
    head.set(name, boost::beast::string_view(value.data(), value.size()));
  };
  set(http::field::content_type, kind->served);
  set("X-Content-Type-Options", "nosniff");
  set("Content-Security-Policy", kind->policy);
  set(http::field::cache_control, "no-store");
  if (kind->is_download) set(http::field::content_disposition, "attachment");
  if (compressed) set(http::field::content_encoding, "gzip");
  if (status == 401) set(http::field::www_authenticate, "Bearer");
  if (const auto wait = header_value(response, http::field::retry_after); is_valid_retry_after(wait))
    set(http::field::retry_after, wait);
  return head;
}

}  // namespace kimberlite::cli
