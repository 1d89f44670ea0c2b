#include "node/commands/setup/file_plan.h"

#include <absl/strings/str_cat.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <system_error>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "node/commands/backup_commands.h"
#include "node/commands/service_user.h"
#include "node/commands/setup/key_steps.h"
#include "node/commands/setup/tls_steps.h"
#include "node/runtime/backup/file_pieces.h"
#include "node/runtime/backup/restore.h"
#include "node/runtime/daemon/restored_key.h"
#include "node/runtime/daemon/startup.h"
#include "proto/base/files.h"
#include "proto/base/host_port.h"
#include "proto/genesis/genesis_copy.h"

namespace kimberlite::setup {
namespace {

namespace backup = runtime::backup;
namespace fs = std::filesystem;

std::string first_configuration(const Request& request) {
  return absl::StrCat(
      "# `kimberlited settings` lists every setting.\n[node]\nparticipant = \"", request.participant,
      "\"\nkey_file = \"node.key\"\ngenesis_file = \"genesis.json\"\ndata_dir = \"",
      request.file == kPackagedConfiguration ? "/var/lib/kimberlite" : "data",
      "\"\n\n[listen]\npeer = \"0.0.0.0:7100\"\ngrpc = \"127.0.0.1:7200\"\nhttp = \"127.0.0.1:7300\"\n");
}

Result<std::string> current_text(const Request& request) {
  if (is_taken(request.file)) return read_text_file(request.file);
  if (request.backup) return backup::content_of(request.backup->source(backup::kConfigurationFile));
  return first_configuration(request);
}

Result<GenesisDocument> read_genesis_in(const fs::path& file) {
  if (!is_taken(file))
    return fail(Reason::NOT_FOUND, file.string(), "the home folder has no genesis document",
                "Put it there, or name your home folder with --home.");
  TRY_ASSIGN(const auto bytes, read_file(file));
  auto genesis = parse_genesis_file(bytes);
  if (genesis) return genesis;
  return fail(genesis.error().reason, file.string(),
              "this is not a valid genesis document, so get it again from a participant",
              genesis.error().without_remedy());
}

Result<GenesisDocument> choose_genesis(const Request& request, const runtime::Configuration& configuration) {
  const fs::path given = request.home / backup::kGenesisFile;
  const bool is_installed = is_taken(configuration.genesis_file);
  if (!is_installed && !request.backup) {
    TRY_ASSIGN(auto first, read_genesis_in(given));
    const std::string warning = genesis_layout_warning(first);
    if (warning.empty()) return first;
    return fail(Reason::BAD_REQUEST, given.string(), "the genesis document may have been altered",
                "Check it, because " + warning + " If the network really has this copy's fingerprint, copy it to " +
                    configuration.genesis_file.string() + " yourself, and run the command again.");
  }
  TRY_ASSIGN(auto genesis, is_installed ? read_genesis_in(configuration.genesis_file) : request.backup->genesis());
  if (!is_taken(given)) return genesis;
  TRY_ASSIGN(const auto copy, read_genesis_in(given));
  if (copy.chain_id == genesis.chain_id) return genesis;
  const bool differs_in_layout = genesis_in_layout_of(copy, genesis.chain_id.hex()).has_value();
  return fail(Reason::STORE_OTHER_NETWORK, given.string(),
              absl::StrCat("this genesis document differs from ",
                           is_installed ? configuration.genesis_file.string() : "that of the backup",
                           differs_in_layout ? " in its line ends" : "", ", and a node cannot change its network"),
              "Compare their fingerprints with `kimberlite network check`. Delete this one if it is wrong, or else see "
              "\"Start again\" in manual/operations/recover.md.");
}

/// Listens where the genesis document tells the peers to connect.
Result<void> adopt_founding_address(const Request& request, Plan& plan) {
  for (const auto& participant : plan.genesis.genesis->participants()) {
    const auto address = parse_host_port(participant.node_address(), "node_address");
    if (participant.code() == request.participant && address)
      return plan.set(request, "listen.peer",
                      HostPort{is_ipv6(address->host) ? "::" : "0.0.0.0", address->port}.to_string());
  }
  return {};
}

Result<Plan> begin_plan(const Request& request) {
  TRY_ASSIGN(auto text, current_text(request));
  TRY_ASSIGN(auto configuration, is_taken(request.file)
                                     ? runtime::read_configuration(request.file)
                                     : runtime::parse_configuration(text, request.file.parent_path()));
  if (configuration.participant != request.participant)
    return fail(
        Reason::BAD_REQUEST, request.file.string(),
        "this configuration is for the node of " + configuration.participant + ", not of " + request.participant,
        "Check the participant code, or correct node.participant.");
  TRY_ASSIGN(auto genesis, choose_genesis(request, configuration));
  Plan plan{std::move(text), std::move(configuration), std::move(genesis)};
  if (!is_taken(request.file) && !request.backup) TRY(adopt_founding_address(request, plan));
  return plan;
}

Result<void> set_access(const fs::path& path, const std::optional<FolderOwner>& owner, mode_t mode) {
  if ((owner && ::lchown(path.c_str(), owner->user, owner->group) != 0) ||
      ::fchmodat(AT_FDCWD, path.c_str(), mode, AT_SYMLINK_NOFOLLOW) != 0)
    return io_failure(path, "cannot change the owner and the mode", errno);
  return {};
}

enum class Readers : std::uint8_t { kNode, kAll };

/// Repairs a file or folder that was put in place by hand, such as the mount point of the data disk. Leaves links
/// alone, and access that the operator has given through the account's group.
void plan_access(const Request& request, const fs::path& path, Readers readers, Plan& plan) {
  struct stat status{};
  if (::lstat(path.c_str(), &status) != 0 || S_ISLNK(status.st_mode)) return;
  const auto account = request.has_service ? package_account() : std::nullopt;
  const bool is_open = (status.st_mode & S_IROTH) != 0;
  const bool is_roots =
      account && status.st_uid == 0 && (status.st_gid != account->group || (status.st_mode & S_IRGRP) == 0);
  if (readers == Readers::kAll) {
    if (is_roots && !is_open)
      plan.steps.push_back(
          {"let the node read " + path.string(), [path] { return set_access(path, {}, kPublicMode); }});
  } else if (is_roots || is_open) {
    const mode_t mode = S_ISDIR(status.st_mode) ? S_IRWXU : kSecretMode;
    const auto owner = status.st_uid == 0 ? account : std::nullopt;
    plan.steps.push_back({"make " + path.string() + " private to the node",
                          [path, owner, mode] { return set_access(path, owner, mode); }});
  }
}

/// The owner of the data folder decides who owns the keys, so these steps come first.
void plan_folders(const Request& request, Plan& plan) {
  const runtime::Configuration& node = plan.configuration;
  for (const fs::path& folder : {node.data_dir, node.viewing_keys_dir}) {
    plan_access(request, folder, Readers::kNode, plan);
    if (is_taken(folder)) continue;
    // The package's account may be unable to reach a folder of the operator's choice.
    const bool is_callers = folder == node.data_dir && request.file != kPackagedConfiguration;
    plan.steps.push_back({"create " + folder.string(), [folder, node, is_callers] {
                            return (is_callers ? backup::NodeFiles() : files_of_node(node)).make_private_folder(folder);
                          }});
  }
  for (const fs::path& key : {node.key_file, node.tls_key_file})
    if (key.parent_path() == request.file.parent_path()) plan_access(request, key, Readers::kNode, plan);
  for (const fs::path& file : {request.file, node.genesis_file}) plan_access(request, file, Readers::kAll, plan);
}

void plan_genesis(const Request& request, Plan& plan) {
  if (!is_taken(plan.configuration.genesis_file) && !plan.awaits_restore) {
    plan.write_public(plan.configuration.genesis_file, plan.genesis.bytes,
                      ", for the network " + plan.genesis.genesis->network_name());
  }
  if (const fs::path copy = request.home / backup::kGenesisFile; !is_taken(copy))
    plan.write_public(copy, plan.genesis.bytes);
}

void plan_configuration(const Request& request, Plan& plan) {
  const runtime::Configuration& node = plan.configuration;
  std::error_code ignored;
  // A link to the configuration stays a link.
  plan.write_public(
      fs::is_symlink(request.file, ignored) ? fs::canonical(request.file, ignored) : request.file, plan.text,
      absl::StrCat(": peers at ", node.listen_peer, ", clients at ", node.listen_grpc, " and ", node.listen_http,
                   node.public_address.empty() ? "" : ", public address ", node.public_address));
  plan.needs_restart = true;
}

}  // namespace

Result<Plan> plan_files(const Request& request, bool awaits_restore) {
  TRY_ASSIGN(auto plan, begin_plan(request));
  plan.awaits_restore = awaits_restore;
  if (!awaits_restore) TRY(runtime::check_restore_finished(plan.configuration.data_dir));
  const std::string stored = is_taken(request.file) || awaits_restore ? plan.text : "";
  if (!awaits_restore) plan_folders(request, plan);
  plan_genesis(request, plan);
  TRY(plan_node_key(request, plan));
  TRY(plan_viewing_keys(request, plan));
  TRY(plan_tls(request, plan));
  if (request.has_service) TRY(plan_backup_keys(request, plan));
  if (plan.text != stored) plan_configuration(request, plan);
  return plan;
}

Result<Plan> plan_restoration(const Request& request) {
  TRY_ASSIGN(auto plan, begin_plan(request));
  const backup::Backup& contents = *request.backup;
  if (backup::is_restored(contents, plan.configuration)) return plan;
  plan_folders(request, plan);
  if (runtime::is_service_credential(plan.configuration.key_file)) {
    TRY(plan.set(request, "node.key_file", "node.key"));
    plan_configuration(request, plan);
    plan.notes.emplace_back("Unlike the old node key, the new one is not encrypted. See manual/operations/keys.md.");
  }
  TRY_ASSIGN(const auto damaged, backup::check_restore(contents, request.file, plan.configuration));
  for (const auto& [file, why] : damaged) plan.notes.push_back("WARNING: cannot be restored: " + why.without_remedy());
  plan.steps.push_back({"restore the backup of " + contents.manifest().made + ", with a new node key",
                        [&request, &contents, node = plan.configuration]() -> Result<void> {
                          TRY_ASSIGN(const auto restored, restore_and_report(contents, request.file, node));
                          auto whole = check_undamaged(contents, restored.damaged);
                          if (!whole)
                            whole.error().message.add_remedy("Then run `kimberlited setup " + request.participant +
                                                             "` without --restore.");
                          return whole;
                        }});
  plan.awaits_restore = true;
  return plan;
}

}  // namespace kimberlite::setup
