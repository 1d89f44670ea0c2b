// Validates and parses HTTP request headers according to RFC 9110 and RFC 9112. Pure; thread-safe.
#pragma once

#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/message.hpp>
#include <expected>

#include "node/api/http/http_handler.h"

namespace kimberlite::api {

using HttpRequest = boost::beast::http::request<boost::beast::http::empty_body>;
/// HTTP/1.1 in Beast's encoding of versions.
inline constexpr unsigned kHttp11 = 11;

/// Returns the parsed request, without its body. On failure, returns the error response: 400 for a malformed request,
/// 405 for a method that the path does not support, or 501 for an unknown method.
std::expected<ApiRequest, ApiResponse> parse_request(const HttpRequest& request);

}  // namespace kimberlite::api
