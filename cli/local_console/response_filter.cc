#include "cli/local_console/response_filter.h"

#include <algorithm>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/field.hpp>
#include <string>
#include <string_view>

#include "node/registers/export/typed_sheet.h"
#include "proto/base/printable.h"
#include "proto/messages/document.h"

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
constexpr ContentKind kDownload{"application/octet-stream", "application/octet-stream", kSandboxPolicy, true};
constexpr ContentKind kDocumentError{"application/json", "application/json", kSandboxPolicy, true};
constexpr ContentKind kContentKinds[] = {
    {"application/json", "application/json"},
    {"text/plain", "text/plain; charset=utf-8"},
    {"text/csv", "text/csv; charset=utf-8"},
    {"text/event-stream", "text/event-stream"},
    {"text/html", "text/html; charset=utf-8", kPrintablePagePolicy},
    {"image/svg+xml", "image/svg+xml"},  // the QR code on a printed certificate
    {registers::kXlsxMediaType, registers::kXlsxMediaType, kSandboxPolicy, true},
    kDownload,
};

constexpr std::size_t kShownBytesMax = 80;
/// Maximum number of digits in a Retry-After value or a number of copies that is passed on.
constexpr std::size_t kSmallNumberDigitsMax = 4;

std::string_view header_value(const http::response_header<>& response, http::field name) {
  const auto value = response[name];
  return {value.data(), value.size()};
}

std::unexpected<Error> not_relayed(const std::string& what) {
  return fail(Reason::UNAVAILABLE, "node",
              "the node responded with " + what + ", which the local console does not forward to the browser",
              "Contact the node's operator, or choose another node with --node.");
}

bool is_small_number(std::string_view text) {
  return !text.empty() && text.size() <= kSmallNumberDigitsMax &&
         std::ranges::all_of(text, [](char digit) { return digit >= '0' && digit <= '9'; });
}

bool is_valid_content_range(std::string_view text) {
  constexpr std::string_view kUnit = "bytes ";
  return text.starts_with(kUnit) && text.find_first_not_of("0123456789-/*", kUnit.size()) == std::string_view::npos;
}

bool is_error_status(unsigned status) {
  return status >= 400 && status < 600;
}

/// Returns the status of `response` with the headers that every relayed response of this kind has.
ConsoleResponseHead safe_head(const http::response_header<>& response, const ContentKind& kind) {
  ConsoleResponseHead head(http::int_to_status(response.result_int()), 11);
  const auto set = [&](auto name, std::string_view value) {
    head.set(name, boost::beast::string_view(value.data(), value.size()));
  };
  set(http::field::content_type, kind.served);
  set("X-Content-Type-Options", "nosniff");
  set("Content-Security-Policy", kind.policy);
  set(http::field::cache_control, "no-store");
  if (kind.is_download) set(http::field::content_disposition, "attachment");
  if (response.result_int() == 401) set(http::field::www_authenticate, "Bearer");
  if (const auto wait = header_value(response, http::field::retry_after); is_small_number(wait))
    set(http::field::retry_after, wait);
  return head;
}

}  // namespace

Result<ConsoleResponseHead> head_for_browser(const http::response_header<>& response) {
  const unsigned status = response.result_int();
  if (status != 200 && !is_error_status(status)) return not_relayed("status " + std::to_string(status));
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

  ConsoleResponseHead head = safe_head(response, *kind);
  if (compressed) head.set(http::field::content_encoding, "gzip");
  return head;
}

Result<ConsoleResponseHead> document_head_for_browser(const http::response_header<>& response,
                                                      std::optional<std::uint64_t> content_length) {
  const unsigned status = response.result_int();
  const bool is_file = status == 200 || status == 206;
  if (!is_file && !is_error_status(status)) return not_relayed("status " + std::to_string(status));
  ConsoleResponseHead head = safe_head(response, is_file ? kDownload : kDocumentError);
  if (content_length) head.content_length(*content_length);
  if (is_file) head.set(http::field::accept_ranges, "bytes");
  if (const std::string range(response[http::field::content_range]); is_valid_content_range(range))
    head.set(http::field::content_range, range);
  const std::string copies_header(kCopiesHeader);
  if (const std::string copies(response[copies_header]); is_small_number(copies)) head.set(copies_header, copies);
  return head;
}

}  // namespace kimberlite::cli
