// Fuzzes untrusted HTTP input: requests, queries, access tokens, URLs and compressed bodies. A request must either be
// rejected with an error status or have a path. Decompressed data must stay within its limit.
#include <boost/beast/http/parser.hpp>

#include "edits.h"
#include "node/api/http/internal/http_request.h"
#include "node/guidance/actions.h"
#include "node/tables/query.h"
#include "proto/base/assert.h"
#include "proto/base/gzip.h"
#include "proto/base/http_url.h"
#include "proto/keys/access_token.h"
#include "proto/messages/schema.h"

namespace {

using namespace kimberlite;
namespace http = boost::beast::http;

constexpr std::size_t kOpenedMax = 100'000;

void check_request(const std::string& bytes) {
  http::request_parser<http::empty_body> parser;
  boost::beast::error_code error;
  parser.put(boost::asio::buffer(bytes), error);
  if (error || !parser.is_header_done()) return;
  const auto request = api::parse_request(parser.get());
  KIMBERLITE_ASSERT(request || request.error().status >= 400, "a rejected request gets an HTTP error status");
  KIMBERLITE_ASSERT(!request || request->target.starts_with('/'), "the target of a request starts with a slash");
}

void check_url(const std::string& text) {
  if (const auto authority = parse_http_authority(text))
    KIMBERLITE_ASSERT(parse_http_authority(authority->to_string()) == authority, "an authority survives a round trip");
  if (const auto url = parse_http_url(text)) {
    const auto again = parse_http_url(url->scheme + "://" + url->server.to_string() + url->target);
    KIMBERLITE_ASSERT(again == url, "a URL survives a round trip");
  }
}

void check_query(const std::string& text) {
  const auto query = tables::parse_query(text);
  if (!query) return;
  const std::string target = tables::to_target(*query);
  const auto again = tables::parse_query(target);
  KIMBERLITE_ASSERT(again && tables::to_target(*again) == target, "a query survives a round trip");
}

void check_record_key(const std::string& key) {
  for (const EventKind& event : event_kinds()) {
    std::size_t bytes = 0;
    for (const auto& field : guidance::fields_in_key(event, key)) bytes += field.value().as_string().size();
    KIMBERLITE_ASSERT(bytes < std::max<std::size_t>(key.size(), 1), "the subject of an event is part of the key");
  }
}

void check_access_token(const std::string& text, const std::string& signed_token) {
  KIMBERLITE_ASSERT(text == signed_token || !open_access_token(text, Digest{}),
                    "only the signed access token is accepted");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const std::string packed = gzip("some text that is compressed");
  const std::string text = fuzz::text_of(data, size);
  check_request(text);
  check_request(fuzz::apply_edits(
      "GET http://[::1]:7300/tile/0/000 HTTP/1.1\r\nHost: n\r\nAccept-Encoding: gzip;q=0, *\r\n\r\n", data, size));
  check_url(text);
  check_query(text);
  check_query(fuzz::apply_edits("certificates?issued.from=2007-02-01&importer=B%57&order=-issued&limit=5", data, size));
  check_record_key(text);
  check_record_key(fuzz::apply_edits("annual-report/BW-2007", data, size));
  static const std::string token = sign_access_token(SecretKey::generate(), Digest{}, "BW", "EC", TimeMs{1});
  check_access_token(text, token);
  check_access_token(fuzz::apply_edits(token, data, size), token);
  check_url(fuzz::apply_edits("http://[2001:db8::1]:7300/logs/kp?x", data, size));
  for (const std::string& bytes : {text, fuzz::apply_edits(packed, data, size)}) {
    const auto opened = gunzip(bytes, kOpenedMax);
    KIMBERLITE_ASSERT(!opened || opened->size() <= kOpenedMax, "the decompressed size is within the limit");
  }
  return 0;
}
