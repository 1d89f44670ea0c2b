#include "cli/nodes/http_put.h"

#include <utility>

#include "cli/http/http_client.h"

namespace kimberlite::cli {
namespace {

constexpr std::uint64_t kPutResponseBytesMax = 64UL * 1024;

}  // namespace

Result<PutResponse> http_put(const NodeAddress& node, std::int64_t timeout_ms, const PutRequest& request) {
  HttpRequest put{.method = "PUT",
                  .target = request.target,
                  .headers = {{"Content-Type", "application/octet-stream"}},
                  .next_piece = request.next_piece,
                  .upload_bytes = request.bytes,
                  .response_bytes_max = kPutResponseBytesMax};
  if (!request.authorization.empty()) put.headers.emplace_back("Authorization", request.authorization);
  HttpResponse response = HttpClient(node.http, node.tls, timeout_ms).send(std::move(put));
  if (response.failure) return std::unexpected(*std::move(response.failure));
  return PutResponse{response.status, std::move(response.body)};
}

}  // namespace kimberlite::cli
