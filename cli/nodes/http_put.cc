#include "cli/nodes/http_put.h"

#include <utility>

namespace kimberlite::cli {
namespace {

constexpr std::uint64_t kPutResponseBytesMax = 64UL * 1024;
/// The request that checks on the node queues behind the upload on a thin link, so it gets this many timeouts.
constexpr std::int64_t kLivenessTimeouts = 3;

/// Returns true if a small request on another connection times out. Any other failure, such as a refusal by a full
/// node or by a proxy, says nothing about the upload.
bool fails_liveness_check(const NodeAddress& node, std::int64_t timeout_ms) {
  HttpClient client(node.http, node.tls, kLivenessTimeouts * timeout_ms);
  return client.send({.target = "/livez", .response_bytes_max = kPutResponseBytesMax}).timed_out;
}

}  // namespace

Result<HttpResponse> http_put(const NodeAddress& node, std::int64_t timeout_ms, const PutRequest& request) {
  HttpRequest put{.method = "PUT",
                  .target = request.target,
                  .headers = {{"Content-Type", "application/octet-stream"}},
                  .next_piece = request.next_piece,
                  .upload_bytes = request.bytes,
                  .is_server_silent = [&] { return fails_liveness_check(node, timeout_ms); },
                  .response_bytes_max = kPutResponseBytesMax};
  if (!request.authorization.empty()) put.headers.emplace_back("Authorization", request.authorization);
  HttpResponse response = HttpClient(node.http, node.tls, timeout_ms).send(std::move(put));
  if (response.failure) return std::unexpected(*std::move(response.failure));
  return response;
}

}  // namespace kimberlite::cli
