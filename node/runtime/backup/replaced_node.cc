#include "node/runtime/backup/replaced_node.h"

#include <sys/types.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <optional>
#include <set>
#include <system_error>

#include "node/office/ownership.h"
#include "node/runtime/daemon/restored_key.h"
#include "node/runtime/daemon/startup.h"
#include "storage/read_only_store.h"

namespace kimberlite::runtime::backup {
namespace {

/// How often the store is opened before a failure counts. See storage::open_while_running.
constexpr int kStoreOpenAttemptsMax = 3;
constexpr int kReplacedExitStatus = 42;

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

Result<bool> read_whether_replaced(const Configuration& configuration, const NodeFiles& files) {
  TRY_ASSIGN(const auto configured, read_genesis(configuration));
  TRY_ASSIGN(const auto stored, genesis_for_store(configuration, configured));
  TRY_ASSIGN(const auto state, storage::open_while_running(configuration.data_dir / "store", stored.genesis.chain_id));
  if (!state.snapshot || state.snapshot->tip().height.value == 0) return false;
  const auto keys = own_keys_among(validator_keys_of(stored.genesis, *state.snapshot, configuration.participant),
                                   configuration, files);
  return !keys.empty() && std::ranges::none_of(keys, [&](const PublicKey& key) {
    return office::is_current_node(*state.snapshot, configuration.participant, key);
  });
}

}  // namespace

// Reading a damaged state aborts the process, and a backup must go on in that very case. A child therefore reads it.
bool is_replaced_node(const Configuration& configuration, const NodeFiles& files) {
  const pid_t child = ::fork();
  if (child < 0) return false;
  if (child == 0) {
    for (int attempt = 0; attempt < kStoreOpenAttemptsMax; ++attempt)
      if (const auto is_replaced = read_whether_replaced(configuration, files))
        ::_exit(*is_replaced ? kReplacedExitStatus : 0);
    ::_exit(0);
  }
  int status = 0;
  while (::waitpid(child, &status, 0) < 0)
    if (errno != EINTR) return false;
  return WIFEXITED(status) && WEXITSTATUS(status) == kReplacedExitStatus;
}

}  // namespace kimberlite::runtime::backup
