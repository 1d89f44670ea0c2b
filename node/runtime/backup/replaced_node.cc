#include "node/runtime/backup/replaced_node.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <system_error>

#include "node/office/ownership.h"
#include "node/runtime/backup/stored_state.h"
#include "node/runtime/daemon/restored_key.h"
#include "node/runtime/daemon/startup.h"

namespace kimberlite::runtime::backup {
namespace {

/// Returns those of `keys` that are the node's. Only the service can read an encrypted key file, so the vote journals
/// then show which keys the node has used.
std::set<PublicKey> own_keys_among(std::set<PublicKey> keys, const Configuration& configuration,
                                   const NodeFiles& files) {
  std::optional<PublicKey> own;
  static_cast<void>(files.at(configuration.key_file, [&]() -> Result<void> {
    TRY_ASSIGN(const auto key, read_key_file(configuration.key_file));
    own = key.public_key();
    return {};
  }));
  std::erase_if(keys, [&](const PublicKey& key) {
    std::error_code ignored;
    return own ? key != *own : !std::filesystem::exists(journal_path(configuration.data_dir, key), ignored);
  });
  return keys;
}

}  // namespace

bool is_replaced_node(const Configuration& configuration, const NodeFiles& files) {
  const auto query = [&](const GenesisDocument& genesis, const storage::Snapshot& state) -> std::string {
    const auto keys =
        own_keys_among(validator_keys_of(genesis, state, configuration.participant), configuration, files);
    const auto is_current = [&](const PublicKey& key) {
      return office::is_current_node(state, configuration.participant, key);
    };
    return keys.empty() || std::ranges::any_of(keys, is_current) ? "" : "replaced";
  };
  return !query_stored_state(configuration, query).value_or("").empty();
}

}  // namespace kimberlite::runtime::backup
