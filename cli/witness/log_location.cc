#include "cli/witness/log_location.h"

#include <filesystem>
#include <system_error>
#include <utility>

#include "cli/documents/document_transfer.h"
#include "cli/home/access_key.h"
#include "cli/home/home.h"
#include "cli/network/genesis_review.h"
#include "proto/genesis/genesis_copy.h"

namespace kimberlite::cli {

namespace {

/// Returns a tile source for the default node, or for the first other node that responds over HTTP.
Result<std::unique_ptr<TileSource>> open_any_node(const Context& context) {
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  const auto nodes = http_nodes(config);
  if (!nodes)
    return fail(Reason::BAD_REQUEST, "--http", "no configured node has an HTTP address",
                "Specify one with --http, or specify a copy of the log with --tiles.");
  return open_tiles_of_any_node(*nodes, context.timeout_ms());
}

/// Fetches the genesis document from the tile source. Fails with WRONG_NETWORK if its chain id differs from the value
/// of --fingerprint.
Result<GenesisDocument> fingerprinted_genesis(const Context& context, const LogLocation& location) {
  TRY_ASSIGN(const auto source, open_log(context, location.tiles, nullptr));
  TRY_ASSIGN(const auto bytes, source->get("genesis.json"));
  TRY_ASSIGN(const auto genesis, parse_genesis_file(bytes));
  const std::string trusted = ungrouped_fingerprint(location.fingerprint);
  if (auto original = genesis_in_layout_of(genesis, trusted)) return *std::move(original);
  return fail(Reason::WRONG_NETWORK, source->name(),
              "the genesis document of this log has the fingerprint " + genesis.chain_id.hex() +
                  ", which differs from --fingerprint",
              "Check the fingerprint and the location of the log.");
}

}  // namespace

std::string tls_for_log(GlobalOptions options, const std::string& place) {
  if (!options.tls.empty()) return options.tls;
  options.http.clear();
  if (const auto config = load_client_config(options, false))
    for (const NodeAddress& node : config->nodes)
      if (place == node.http || place == "https://" + node.http) return node.tls;
  return {};
}

Result<std::unique_ptr<TileSource>> open_log(const Context& context, const std::string& tiles,
                                             const GenesisDocument* genesis) {
  if (!tiles.empty()) {
    std::error_code status;
    if (std::filesystem::is_directory(tiles, status) &&
        !std::filesystem::exists(std::filesystem::path(tiles) / "checkpoint", status)) {
      return fail(Reason::BAD_REQUEST, "--tiles", tiles + " is not a copy of a log, because it has no checkpoint file",
                  "Specify a folder that `kimberlite mirror` created.");
    }
  }
  const std::string& place = tiles.empty() ? context.options.http : tiles;
  if (place.empty()) return open_any_node(context);
  const auto access_key = genesis != nullptr ? load_access_key(context.options, *genesis) : nullptr;
  return access_key ? open_tiles(place, context.timeout_ms(), *access_key, tls_for_log(context.options, place))
                    : std::unexpected(access_key.error());
}

Result<GenesisDocument> open_trusted_genesis(const Context& context, const LogLocation& location) {
  if (!location.fingerprint.empty()) return fingerprinted_genesis(context, location);
  if (!location.genesis.empty()) return load_genesis(location.genesis);
  const auto of_home = home_genesis_file(context.options);
  const auto of_copy = std::filesystem::path(location.tiles) / "genesis.json";
  std::error_code status;
  if (!std::filesystem::exists(of_home, status) && !location.tiles.empty() &&
      std::filesystem::exists(of_copy, status)) {
    context.err << "warning: using the genesis.json in the --tiles folder, which could be forged along with the log. "
                   "Specify a genesis document that you trust with --genesis FILE.\n";
    return load_genesis(of_copy);
  }
  return load_genesis(of_home);
}

}  // namespace kimberlite::cli
