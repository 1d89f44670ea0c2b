#include "node/runtime/daemon/restored_key.h"

#include "node/ledger/voting_set.h"
#include "node/runtime/peers/membership.h"
#include "proto/base/encoding.h"
#include "proto/base/files.h"

namespace kimberlite::runtime {

std::filesystem::path restored_key_path(const std::filesystem::path& data_dir) {
  return data_dir / "restored-key";
}

std::optional<PublicKey> read_restored_key(const std::filesystem::path& data_dir) {
  const std::string text = read_file(restored_key_path(data_dir)).value_or("");
  return PublicKey::from_bytes(from_hex(text.substr(0, text.find('\n'))).value_or(""));
}

std::filesystem::path unfinished_restore_path(const std::filesystem::path& data_dir) {
  return data_dir / "unfinished-restore";
}

Result<void> check_restore_finished(const std::filesystem::path& data_dir) {
  const std::filesystem::path marker = unfinished_restore_path(data_dir);
  if (std::error_code ignored; !std::filesystem::exists(marker, ignored)) return {};
  return fail(Reason::BAD_REQUEST, marker.string(), "a restore was interrupted, so private data may be missing",
              "Run the same restore command again.");
}

std::set<PublicKey> validator_keys_of(const GenesisDocument& genesis, const storage::Snapshot& state,
                                      const std::string& participant) {
  std::set<PublicKey> keys;
  for (Epoch epoch = ledger::voting_set(state).epoch; epoch.value > 0; --epoch.value) {
    const ValidatorSet validators = validators_of(genesis, state, epoch);
    for (const Validator& validator : validators.all())
      if (validator.participant == participant) keys.insert(validator.key);
  }
  return keys;
}

void forget_registered_key(const std::filesystem::path& data_dir, const std::set<PublicKey>& validator_keys) {
  const auto restored = read_restored_key(data_dir);
  if (std::error_code ignored; restored && validator_keys.contains(*restored))
    std::filesystem::remove(restored_key_path(data_dir), ignored);
}

Result<void> check_restored_key(const std::filesystem::path& data_dir, const PublicKey& key,
                                const std::set<PublicKey>& validator_keys) {
  const auto file = restored_key_path(data_dir);
  std::error_code status;
  if (!std::filesystem::exists(file, status) && !status) return {};
  const auto restored = read_restored_key(data_dir);
  if (restored == key || (restored && validator_keys.contains(*restored))) return {};
  return fail(
      Reason::JOURNAL_MISSING, file.string(),
      "this data folder was restored from a backup, and the node key is not the one that `kimberlited restore` created",
      "It may have voted on the lost machine, so it must not vote or make a recovery statement here. Use the key that "
      "the command created. Only if this key has never been on another node, delete this file and restart the node.");
}

}  // namespace kimberlite::runtime
