#include "node/commands/setup/key_steps.h"

#include <absl/cleanup/cleanup.h>
#include <absl/strings/str_join.h>
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "node/commands/service_user.h"
#include "node/runtime/backup/age.h"
#include "node/runtime/backup/file_pieces.h"
#include "node/runtime/daemon/key_ties.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/daemon/viewing_key_check.h"
#include "proto/base/files.h"
#include "proto/confidential/keyring.h"
#include "proto/keys/key_file.h"

namespace kimberlite::setup {
namespace {

namespace backup = runtime::backup;
namespace fs = std::filesystem;

constexpr const char* kRecipientsName = "backup-recipients.txt";
constexpr const char* kStartAgain = "see \"Start again\" in manual/operations/recover.md.";
constexpr const char* kIdentityName = "backup-identity.txt";

/// Removes the name first, so that an interruption leaves no damaged key file.
Result<void> destroy_file(const fs::path& file) {
  std::error_code error;
  const auto size = fs::file_size(file, error);
  if (error) return io_failure(file, "cannot destroy the file", error.value());
  const int descriptor = ::open(file.c_str(), O_WRONLY | O_SYNC | O_NOFOLLOW | O_CLOEXEC);
  if (descriptor < 0) return io_failure(file, "cannot destroy the file", errno);
  const absl::Cleanup close_file = [descriptor] { ::close(descriptor); };
  if (::unlink(file.c_str()) != 0) return io_failure(file, "cannot delete the file", errno);
  TRY(sync_parent_folder(file));
  return write_to_descriptor(descriptor, file, std::string(size, '\0'));
}

Result<void> plan_destruction(const fs::path& copy, Plan& plan) {
  // The target of a link may be the key of a running node.
  if (std::error_code ignored; fs::is_symlink(copy, ignored))
    return fail(Reason::BAD_REQUEST, copy.string(), "the node must have the only copy of its key, but this is a link",
                "If no other node has used the key, move the file itself here.");
  if (::access(copy.c_str(), W_OK) != 0 || ::access(copy.parent_path().c_str(), W_OK) != 0)
    return fail(Reason::BAD_REQUEST, copy.string(),
                "the node must have the only copy of its key, but this one cannot be deleted",
                "Make the file and its folder writable.");
  plan.steps.push_back({"destroy " + copy.string() + ", because a node key must never run on two machines",
                        [copy] { return destroy_file(copy); }});
  return {};
}

/// Returns true if the genesis document makes the key a validator.
Result<bool> is_founding_key(const fs::path& file, const Plan& plan) {
  TRY_ASSIGN(const auto key, runtime::read_key_file(file));
  const auto index = plan.genesis.validators.index_of(key.public_key());
  if (!index) return false;
  const std::string& owner = plan.genesis.validators[*index].participant;
  if (owner == plan.configuration.participant) return true;
  return fail(Reason::UNKNOWN_KEY, file.string(),
              "this node key belongs to " + owner + ", not to " + plan.configuration.participant,
              "Check the participant code and the file.");
}

Result<void> plan_leftover_key(const fs::path& offered, Plan& plan) {
  const fs::path& installed = plan.configuration.key_file;
  std::error_code ignored;
  if (!is_taken(offered) || fs::equivalent(offered, installed, ignored)) return {};
  const auto copy = runtime::read_key_file(offered);
  const auto key = runtime::read_key_file(installed);
  if (copy && key && copy->public_key() == key->public_key()) return plan_destruction(offered, plan);
  plan.notes.push_back(
      "The node does not use " + offered.string() +
      ", because it has a key of its own. If that file is an earlier key, destroy it with `shred -u`.");
  return {};
}

Result<void> check_offered_key(const fs::path& offered, bool is_founder, const Plan& plan) {
  const std::string& code = plan.configuration.participant;
  if (is_founder) return {};
  if (std::ranges::any_of(plan.genesis.validators.all(),
                          [&code](const Validator& one) { return one.participant == code; }))
    return fail(Reason::UNKNOWN_KEY, offered.string(), "the genesis document has another node key for " + code,
                "Use the key of the offer from which it was made. If that key is lost, add --new-key.");
  TRY_ASSIGN(const auto names, backup::files_below(offered.parent_path()));
  for (const fs::path& name : names)
    if (name != offered.filename() && have_same_content(offered, offered.parent_path() / name))
      return fail(Reason::BAD_REQUEST, offered.string(),
                  "this is the same key as " + name.string() + ", but a node key must have no other use and no copy",
                  "Use only the node key of your offer, or add --new-key.");
  return {};
}

void plan_new_key(Plan& plan) {
  const runtime::Configuration& node = plan.configuration;
  plan.steps.push_back({"create a new node key in " + node.key_file.string(), [node]() -> Result<void> {
                          // The operator has declared that there is no backup, so nothing is missing from the folder.
                          TRY(files_of_node(node).at(node.data_dir / "store",
                                                     [&] { return runtime::adopt_data_folder(node.data_dir); }));
                          return files_of_node(node).write(node.key_file, format_key(SecretKey::generate()).view());
                        }});
  plan.creates_key = plan.needs_restart = true;
  const auto is_own = [&node](const auto& one) { return one.code() == node.participant; };
  if (std::ranges::none_of(plan.genesis.genesis->participants(), is_own))
    plan.notes.push_back("The genesis document does not list " + node.participant +
                         ". Unless you were admitted later, correct node.participant in the configuration.");
}

Result<void> plan_offered_key(const fs::path& offered, bool has_store, Plan& plan) {
  if (has_store)
    return fail(Reason::BAD_REQUEST, plan.configuration.key_file.string(),
                "this machine has a node's data, but not its key",
                "Add --new-key to keep the data and create another key.");
  if (!is_taken(offered))
    return fail(Reason::NOT_FOUND, offered.string(),
                "the home folder has no node key of " + plan.configuration.participant,
                "To found or join a network, put the key of your offer there. To replace a node, add --restore BACKUP, "
                "or --new-key if there is no backup.");
  plan.copy_secret(offered, plan.configuration.key_file);
  return plan_destruction(offered, plan);
}

/// Reads only the comment that `age-keygen` writes, because opening the identity may need its passphrase.
bool is_other_identity(const fs::path& file, const backup::Recipients& recipients) {
  const SecretText text(read_text_file(file).value_or(""));
  return text.view().contains("# public key:") &&
         std::ranges::none_of(recipients, [&text](const std::string& key) { return text.view().contains(key); });
}

/// The backup's manifest also names public keys, but anyone who can reach the backup can change that list.
Result<backup::Recipients> choose_recipients(const Request& request, Plan& plan) {
  if (const fs::path given = request.home / kRecipientsName; is_taken(given)) return backup::read_recipients(given);
  const fs::path file = request.home / kIdentityName;
  if (request.backup && request.backup->identity()) return request.backup->identity()->recipients();
  TRY_ASSIGN(const auto identity, is_taken(file) ? backup::AgeIdentity::read(file) : backup::AgeIdentity::generate());
  if (!is_taken(file))
    plan.steps.push_back({"create " + file.string() + ", the secret key of your backups",
                          [identity, file] { return identity.save(file); }});
  return identity.recipients();
}

}  // namespace

Result<void> plan_node_key(const Request& request, Plan& plan) {
  const fs::path installed = plan.configuration.key_file;
  const fs::path offered = request.home / "keys" / request.participant / "node.key";
  if (plan.awaits_restore || runtime::is_service_credential(installed)) return {};
  const bool has_store = is_taken(plan.configuration.data_dir / "store");
  bool is_founder = false;
  if (is_taken(installed)) {
    TRY_ASSIGN(is_founder, is_founding_key(installed, plan));
    TRY(plan_leftover_key(offered, plan));
    if (request.wants_new_key)
      plan.notes.push_back("No new key was created, because " + installed.string() +
                           " exists. If the node must not use that key, " + kStartAgain);
  } else if (request.wants_new_key) {
    plan_new_key(plan);
    TRY(plan_leftover_key(offered, plan));
  } else {
    TRY(plan_offered_key(offered, has_store, plan));
    TRY_ASSIGN(is_founder, is_founding_key(offered, plan));
    TRY(check_offered_key(offered, is_founder, plan));
    plan.notes.push_back(std::string("The key of your offer is only for your first node. If it has run before, ") +
                         kStartAgain);
  }
  // A node responds only after its wait for a snapshot, and the first founder would wait for all others.
  if (is_founder || has_store || plan.configuration.written.contains("sync.from")) return {};
  return plan.set(request, "sync.from", "snapshot");
}

Result<void> plan_viewing_keys(const Request& request, Plan& plan) {
  if (!runtime::uses_viewing_keys(plan.genesis)) return {};
  const fs::path from = request.home / kViewingKeysFolder / request.participant;
  const fs::path to = plan.configuration.viewing_keys_dir;
  Keyring keyring(plan.genesis.chain_id);
  TRY(keyring.add_folder(from));
  TRY_ASSIGN(const auto names, backup::files_below(from));
  for (const fs::path& name : names) {
    if (name.has_parent_path() ||
        (name.extension() != kViewingKeyExtension && name.extension() != kValueExportExtension))
      continue;
    if (have_same_content(from / name, to / name)) continue;
    // The node reads every key in the folder, so two keys with one name can both be kept.
    TRY_ASSIGN(const auto target,
               is_taken(to / name) ? name_by_content(to / name, from / name) : Result<fs::path>(to / name));
    if (!is_taken(target)) plan.copy_secret(from / name, target);
  }
  if (plan.awaits_restore || !keyring.add_folder(to)) return {};
  const auto current = runtime::stored_viewing_key(plan.configuration, plan.genesis).value_or(v1::ViewingKeyRecord());
  if (keyring.empty() || (current.serial() != 0 && !keyring.has_key(current.public_key())))
    plan.notes.push_back("WARNING: the node lacks a viewing key of " + request.participant +
                         ", so it cannot show all your prices. Put your keys in " + from.string() +
                         ", and run this command again.");
  return {};
}

Result<void> plan_backup_keys(const Request& request, Plan& plan) {
  const fs::path installed = request.file.parent_path() / kRecipientsName;
  const fs::path given = request.home / kRecipientsName;
  const auto steps_before = plan.steps.size();
  auto recipients = is_taken(installed) ? backup::read_recipients(installed) : choose_recipients(request, plan);
  if (!recipients && recipients.error().reason == Reason::STORE_IO && !is_taken(installed) && !is_taken(given))
    recipients.error().message.add_remedy("Put the public keys for new backups in " + given.string() + ".");
  TRY(recipients);
  if (const fs::path identity = request.home / kIdentityName; plan.steps.size() > steps_before || is_taken(identity))
    plan.notes.push_back(
        is_other_identity(identity, *recipients)
            ? "WARNING: " + identity.string() +
                  " cannot decrypt this node's new backups. Check that you have the identity for a key in " +
                  installed.string() + "."
            : "Move " + identity.string() + " off this machine, and keep two copies. You need it to restore a backup.");
  if (!is_taken(installed)) plan.write_public(installed, absl::StrJoin(*recipients, "\n") + "\n");
  if (is_taken(given) && backup::read_recipients(given).value_or(backup::Recipients()) != *recipients)
    plan.notes.push_back("WARNING: backups stay encrypted to the keys in " + installed.string() +
                         ", which differ from those in " + given.string() +
                         ". To change them, replace the first file.");
  if (request.backup && request.backup->is_encrypted() && request.backup->manifest().recipients != *recipients)
    plan.notes.push_back("WARNING: new backups are not encrypted to the same keys as the restored one. Check " +
                         installed.string() + ".");
  return {};
}

}  // namespace kimberlite::setup
