#include "cli/nodes/tile_source.h"

#include <filesystem>
#include <optional>
#include <utility>

#include "cli/home/files.h"
#include "cli/home/home.h"
#include "cli/nodes/failover.h"
#include "cli/nodes/http_get.h"
#include "proto/base/host_port.h"
#include "proto/base/http_url.h"
#include "proto/crypto/tls_trust.h"

namespace kimberlite::cli {

namespace {

constexpr std::string_view kHttpScheme = "http://";
constexpr std::string_view kHttpsScheme = "https://";
constexpr std::string_view kGenesisFile = "genesis.json";

class FolderTiles : public TileSource {
 public:
  explicit FolderTiles(std::filesystem::path folder) : folder_(std::move(folder)) {}
  Result<std::string> get(const std::string& path) override {
    return path == "checkpoint" ? read_text_file(folder_ / path) : read_file(folder_ / path);
  }
  [[nodiscard]] std::string name() const override { return folder_.string(); }

 private:
  std::filesystem::path folder_;
};

class HttpTiles : public TileSource {
 public:
  HttpTiles(const std::string& host_port, std::string prefix, std::int64_t timeout_ms,
            std::shared_ptr<const AccessKey> access_key, const std::string& tls)
      : name_(std::string(tls.empty() ? kHttpScheme : kHttpsScheme) + host_port + prefix),
        prefix_(std::move(prefix)),
        http_(host_port, timeout_ms, std::move(access_key), tls) {}
  Result<std::string> get(const std::string& path) override {
    auto bytes = http_.get(prefix_ + "/" + path);
    if (!bytes && bytes.error().reason == Reason::NOT_FOUND && path == kGenesisFile) {
      // A node serves the genesis document at /genesis, whereas a mirror on a web server has genesis.json.
      bytes = http_.get(prefix_ + "/genesis");
    }
    return bytes;
  }
  void prefetch(const std::string& path) override {
    http_.prefetch(prefix_ + "/" + path);
    if (path == kGenesisFile) http_.prefetch(prefix_ + "/genesis");
  }
  [[nodiscard]] std::string name() const override { return name_; }

 private:
  std::string name_;
  std::string prefix_;
  HttpGet http_;
};

/// A source whose checkpoint was already requested. It returns that response once, which saves a round trip.
class ProbedTiles : public TileSource {
 public:
  ProbedTiles(std::unique_ptr<TileSource> source, Result<std::string> checkpoint)
      : source_(std::move(source)), checkpoint_(std::move(checkpoint)) {}
  Result<std::string> get(const std::string& path) override {
    return path == "checkpoint" && checkpoint_ ? *std::exchange(checkpoint_, std::nullopt) : source_->get(path);
  }
  void prefetch(const std::string& path) override { source_->prefetch(path); }
  [[nodiscard]] std::string name() const override { return source_->name(); }

 private:
  std::unique_ptr<TileSource> source_;
  std::optional<Result<std::string>> checkpoint_;
};

}  // namespace

Result<std::unique_ptr<TileSource>> open_tiles(const std::string& url_or_folder, std::int64_t timeout_ms,
                                               std::shared_ptr<const AccessKey> access_key, std::string tls) {
  std::error_code status;
  if (std::filesystem::is_directory(url_or_folder, status)) return std::make_unique<FolderTiles>(url_or_folder);
  const bool has_scheme = url_or_folder.find("://") != std::string::npos;
  const auto address = parse_host_port(url_or_folder, {});
  const auto url = parse_http_url(
      has_scheme ? url_or_folder : std::string(kHttpScheme).append(address ? address->to_string() : url_or_folder));
  if (!url || (!has_scheme && url->server.port.empty())) {
    return fail(Reason::BAD_REQUEST, url_or_folder, "this is neither an existing folder nor a URL",
                "Give a folder, or a URL such as http://192.0.2.7:7300 or http://[::1]:7300.");
  }
  std::string prefix = url->target;
  while (prefix.ends_with('/')) prefix.pop_back();
  if (url->scheme == "https" && tls.empty()) tls = kSystemTrust;
  return std::make_unique<HttpTiles>(url->server.to_string(), std::move(prefix), timeout_ms, std::move(access_key),
                                     tls);
}

Result<std::unique_ptr<TileSource>> open_tiles_of_any_node(std::span<const NodeAddress> nodes,
                                                           std::int64_t timeout_ms) {
  const auto probe = [timeout_ms](const NodeAddress& node) -> Result<std::unique_ptr<TileSource>> {
    TRY_ASSIGN(auto source, open_tiles(node.http, timeout_ms, node.access_key, node.tls));
    auto checkpoint = source->get("checkpoint");
    if (!checkpoint && checkpoint.error().reason == Reason::UNAVAILABLE) return std::unexpected(checkpoint.error());
    return std::make_unique<ProbedTiles>(std::move(source), std::move(checkpoint));
  };
  return try_nodes<std::unique_ptr<TileSource>>(nodes, {.kind = {NodePort::kHttp, timeout_ms}, .call = probe});
}

}  // namespace kimberlite::cli
