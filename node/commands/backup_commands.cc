#include "node/commands/backup_commands.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <memory>

#include "node/commands/service_user.h"
#include "node/runtime/backup/make_backup.h"
#include "node/runtime/backup/restore.h"
#include "node/runtime/backup/seeding.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/platform/clock.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/printable.h"
#include "proto/keys/key_claim.h"
#include "proto/keys/key_file.h"

namespace kimberlite {
namespace {

namespace backup = runtime::backup;

struct BackupArguments {
  std::string folder;
  std::string only;
};

backup::NodeFiles files_of_node(const runtime::Configuration& configuration) {
  const auto owner = service_account(configuration.data_dir);
  return owner ? backup::NodeFiles({{owner->user, owner->group}}) : backup::NodeFiles();
}

void print_contents(const backup::Backup& verified) {
  const auto has = [&verified](std::string_view file) { return verified.files.contains(file) ? "yes" : "none"; };
  const auto viewing_keys = std::ranges::count_if(verified.files, [](const std::filesystem::path& file) {
    return *file.begin() == backup::kViewingKeysFolder && file.extension() == ".key";
  });
  std::cout << "participant     " << printable(verified.manifest.participant) << "\nmade            "
            << printable(verified.manifest.made) << "\nnotes           " << has(office::kNotesFileName)
            << "\noffice records  " << has(office::kStoreFileName) << "\nviewing keys    " << viewing_keys
            << "\nTLS key         " << has(backup::kCertificateKeyFile) << "\nlog entries     "
            << (verified.log ? verified.log->checkpoint.size.value : 0) << '\n';
  for (const std::string& part : verified.manifest.omitted) std::cout << "OMITTED         " << printable(part) << '\n';
}

Result<void> check_complete(const backup::Backup& verified) {
  if (verified.manifest.omitted.empty()) return {};
  return fail(Reason::STORE_IO, verified.folder.string(),
              "the backup lacks the parts that are marked OMITTED, but its other parts can be restored. Keep your "
              "earlier backups, run `kimberlited doctor`, and make a new backup when you have fixed the cause.");
}

Result<void> run_backup(const std::string& file, const BackupArguments& arguments) {
  TRY_ASSIGN(const auto configuration, runtime::read_configuration(file));
  TRY_ASSIGN(const auto made, backup::make_backup(file, configuration, arguments.folder, runtime::wall_now_ms()));
  print_contents(made);
  TRY(check_complete(made));
  std::cout << "Wrote and verified " << printable(arguments.folder)
            << ". It contains names, prices and secret keys, so keep it on encrypted storage on another machine.\n";
  return {};
}

Result<void> run_verification(const std::string& /*file*/, const BackupArguments& arguments) {
  TRY_ASSIGN(const auto verified, backup::verify_backup(arguments.folder));
  print_contents(verified);
  TRY(check_complete(verified));
  std::cout << "The backup is intact.\n";
  return {};
}

void print_tip(const storage::Tip& tip) {
  std::cout << "The store has the log up to block " << tip.height.value << ", dated " << format_time(tip.block_time_ms)
            << ". The node fetches later blocks from its peers.\n";
}

Result<void> restore_one_database(const backup::Backup& verified, const runtime::Configuration& configuration,
                                  const std::string& only) {
  const std::string_view database = only == "notes" ? office::kNotesFileName : office::kStoreFileName;
  TRY_ASSIGN(const auto replaced, backup::restore_database(verified, database, configuration,
                                                           files_of_node(configuration), runtime::wall_now_ms()));
  std::cout << "Restored " << database << " as of " << printable(verified.manifest.made) << ".\n";
  if (!replaced.empty()) std::cout << "The file that it replaces is now " << printable(replaced.string()) << ".\n";
  return {};
}

Result<void> run_restore(const std::string& file, const BackupArguments& arguments) {
  TRY_ASSIGN(const auto verified, backup::verify_backup(arguments.folder));
  TRY_ASSIGN(const auto configuration, backup::configuration_for_restore(verified, file));
  if (!arguments.only.empty()) return restore_one_database(verified, configuration, arguments.only);
  TRY_ASSIGN(const auto restored, backup::restore_node(verified, file, configuration, files_of_node(configuration)));
  print_contents(verified);
  for (const std::filesystem::path& kept : restored.kept)
    std::cout << "Kept the existing " << printable(kept.string()) << ", which differs from the backup's.\n";
  if (restored.tip) print_tip(*restored.tip);
  const Signature proof =
      restored.node_key.sign_tagged(kKeyClaimTag, key_claim({}, configuration.participant, kNodeKeyUse));
  std::cout << "Restored the node, with a new node key in " << printable(configuration.key_file.string())
            << ".\npublic key " << restored.node_key.public_key().hex() << "\nproof " << to_hex(proof.view())
            << "\nNext: register that key with `kimberlite node register`, and start the node.\n";
  return {};
}

Result<void> run_seed(const std::string& file, const BackupArguments& arguments) {
  TRY_ASSIGN(const auto configuration, runtime::read_configuration(file));
  TRY_ASSIGN(const auto identity, runtime::read_identity(configuration));
  const std::filesystem::path folder = arguments.folder;
  std::error_code ignored;
  const bool is_backup = std::filesystem::is_directory(folder / backup::kLogFolder, ignored);
  TRY_ASSIGN(const auto copy,
             backup::open_log_copy(is_backup ? folder / backup::kLogFolder : folder, identity.genesis));
  TRY_ASSIGN(const auto tip, backup::seed_store(configuration, identity.genesis, copy, identity.key.public_key(),
                                                files_of_node(configuration)));
  print_tip(tip);
  return {};
}

}  // namespace

void add_backup_commands(CLI::App& app, std::string& configuration_file, std::function<Result<void>()>& chosen) {
  using Command = Result<void> (*)(const std::string& file, const BackupArguments&);
  const auto arguments = std::make_shared<BackupArguments>();
  const auto add = [&](const char* name, const char* help, Command run) {
    auto* command = app.add_subcommand(name, help);
    command->callback([&configuration_file, &chosen, arguments, run] {
      chosen = [&configuration_file, arguments, run] {
        disable_core_dumps();
        return run(configuration_file, *arguments);
      };
    });
    return command;
  };
  auto* make =
      add("backup", "Back up a running or stopped node: its notes, office records, viewing keys, configuration and log",
          run_backup);
  make->add_option("--out", arguments->folder, "New folder to write the backup to")->type_name("DIR")->required();

  add("verify-backup", "Check that a backup is complete and undamaged, without changing any file", run_verification)
      ->add_option("BACKUP", arguments->folder, "Folder written by `kimberlited backup`")
      ->required();

  auto* restore =
      add("restore", "Restore a backup on a machine that has no node, and create a new node key", run_restore);
  restore->add_option("BACKUP", arguments->folder, "Folder written by `kimberlited backup`")->required();
  restore
      ->add_option("--only", arguments->only,
                   "Replace only the notes or only the office records, on an existing node that is stopped")
      ->type_name("PART")
      ->check(CLI::IsMember({"notes", "office"}));

  auto* seed =
      add("seed", "Create a node's store from a mirror or a backup, instead of fetching the log from peers", run_seed);
  seed->add_option("FOLDER", arguments->folder, "Folder written by `kimberlite mirror` or `kimberlited backup`")
      ->required();
  for (auto* command : {make, restore, seed})
    command->add_option("--config", configuration_file, "Path of the configuration file")
        ->type_name("FILE")
        ->capture_default_str();
}

}  // namespace kimberlite
