#include "node/commands/backup_commands.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iomanip>
#include <iostream>
#include <memory>
#include <optional>
#include <utility>

#include "node/api/server_certificate.h"
#include "node/commands/service_user.h"
#include "node/runtime/backup/make_backup.h"
#include "node/runtime/backup/restore.h"
#include "node/runtime/backup/seeding.h"
#include "node/runtime/backup/verification.h"
#include "node/runtime/daemon/backup_record.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/private_data/inventory.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/printable.h"
#include "proto/confidential/keyring.h"
#include "proto/keys/key_claim.h"
#include "proto/keys/key_file.h"

namespace kimberlite {
namespace {

namespace backup = runtime::backup;

constexpr std::size_t kKeptBackupsMax = 10'000;
constexpr int kLabelWidth = 16;

struct BackupArguments {
  std::string folder;
  std::string only;
  std::string recipients_file;
  std::string identity_file;
  std::size_t keep{};
  bool is_quick{};
};

Result<std::optional<backup::AgeIdentity>> identity_in(const std::string& file) {
  if (file.empty()) return std::nullopt;
  TRY_ASSIGN(auto identity, backup::AgeIdentity::read(file));
  if (identity.is_ssh_key()) std::cerr << "WARNING: " << backup::kSshKeyWarning << '\n';
  return identity;
}

template <typename Value>
void print_row(const std::string& label, const Value& value) {
  std::cout << std::left << std::setw(kLabelWidth - 1) << label << ' ' << value << '\n';
}

void print_counts(const backup::Backup& contents, office::StoreKind kind) {
  for (const auto& [sort, count] : backup::record_counts(contents, kind)) print_row("  " + printable(sort), count);
}

/// Returns why the node cannot start with its TLS files, or an empty string if it can.
std::string tls_problem_of(const runtime::Configuration& configuration) {
  if (configuration.tls_certificate_file.empty()) return {};
  const auto pair = api::load_tls_pair({configuration.tls_certificate_file, configuration.tls_key_file});
  return pair ? "" : pair.error().field + ": " + pair.error().message.text();
}

void warn_about_tls(const std::string& problem) {
  if (!problem.empty())
    std::cout << "WARNING: a node cannot start with these TLS files. " << printable(problem) << '\n';
}

void warn_if_replaced(const backup::Backup& contents) {
  if (!contents.manifest().is_of_replaced_node) return;
  std::cout << "WARNING: REPLACED NODE: this backup was made after the node's key had been replaced, so it lacks all "
               "that a node with the new key has recorded since. It deletes no backup from before that, and does not "
               "count as the node's last backup. Prefer a backup of the current node, and disable the backup timers on "
               "a machine that is out of service.\n";
}

void print_contents(const backup::Backup& contents, std::uint64_t log_entries,
                    const backup::DamagedFiles& damaged = {}) {
  const backup::Manifest& manifest = contents.manifest();
  const auto has = [&](std::string_view file) {
    if (damaged.contains(file)) return "DAMAGED";
    return contents.files().contains(file) ? "yes" : "none";
  };
  const auto print_store = [&](const std::string& label, office::StoreKind kind) {
    print_row(label, has(office::file_name(kind)));
    if (!damaged.contains(office::file_name(kind))) print_counts(contents, kind);
  };
  const auto count = [&](std::string_view folder, std::string_view extension) {
    return std::ranges::count_if(contents.files(), [&](const backup::Digests::value_type& file) {
      return *file.first.begin() == folder && file.first.extension() == extension && !damaged.contains(file.first);
    });
  };
  print_row("participant", printable(manifest.participant));
  print_row("made", printable(manifest.made));
  print_row("kind", manifest.is_quick ? "quick, without the log and the documents" : "full");
  if (contents.is_decrypted_copy())
    print_row("encrypted", "no longer: this is a decrypted copy");
  else
    for (const std::string& recipient : manifest.recipients) print_row("encrypted to", printable(recipient));
  print_store("notes", office::StoreKind::kNotes);
  print_store("office records", office::StoreKind::kOffice);
  print_row("viewing keys", count(backup::kViewingKeysFolder, kViewingKeyExtension));
  print_row("value exports", count(backup::kViewingKeysFolder, kValueExportExtension));
  print_row("TLS key", has(backup::kCertificateKeyFile));
  print_row("documents", count(backup::kDocumentsFolder, ""));
  print_row("log entries", log_entries);
  for (const std::string& part : manifest.omitted) print_row("OMITTED", printable(part));
  warn_if_replaced(contents);
}

Result<void> check_complete(const backup::Backup& contents) {
  if (contents.manifest().omitted.empty()) return {};
  return fail(
      Reason::STORE_IO, contents.folder().string(),
      "the backup lacks the parts that are marked OMITTED, but its other parts can be restored",
      "Keep your earlier backups, run `kimberlited doctor`, and make a new backup when you have fixed the cause.");
}

Result<void> run_backup(const std::string& file, const BackupArguments& arguments) {
  TRY_ASSIGN(const auto configuration, runtime::read_configuration(file));
  TRY_ASSIGN(auto recipients, arguments.recipients_file.empty() ? backup::Recipients()
                                                                : backup::read_recipients(arguments.recipients_file));
  const backup::BackupRequest request{arguments.folder, arguments.keep, arguments.is_quick, std::move(recipients),
                                      tls_problem_of(configuration)};
  TRY_ASSIGN(const auto made,
             backup::make_backup(file, configuration, request, files_of_node(configuration), runtime::wall_now_ms()));
  print_contents(made.backup, made.backup.manifest().log_entries);
  warn_about_tls(request.tls_problem);
  for (const std::string& warning : made.warnings) std::cout << "WARNING: " << printable(warning) << '\n';
  if (backup::has_ssh_key(request.recipients)) std::cout << "WARNING: " << backup::kSshKeyWarning << '\n';
  for (const std::filesystem::path& old : made.deleted) std::cout << "Deleted " << printable(old.string()) << ".\n";
  TRY(check_complete(made.backup));
  const std::string folder = printable(arguments.keep > 0 ? made.backup.folder().string() : arguments.folder);
  if (arguments.is_quick && arguments.keep > 0 && made.backup.manifest().has_attachment_files)
    std::cout << "Attachments that earlier backups had were not read again. The next full backup checks them.\n";
  if (made.backup.is_encrypted())
    std::cout << "Wrote " << folder
              << ". Its contents were verified, and then encrypted. Only `kimberlited verify-backup --identity` shows "
                 "that you can decrypt it.\n";
  else
    std::cout << "Wrote and verified " << folder
              << ". It contains names, prices and secret keys, so keep it on encrypted storage on another machine.\n";
  return {};
}

Result<void> run_verification(const std::string& /*file*/, const BackupArguments& arguments) {
  TRY_ASSIGN(const auto contents, open_backup(arguments.folder, arguments.identity_file));
  TRY_ASSIGN(const auto log_entries, backup::verify_backup(contents));
  print_contents(contents, log_entries);
  warn_about_tls(contents.manifest().tls_problem);
  if (contents.is_locked())
    std::cout << "Checked: every encrypted file is present, and unchanged since the backup was made.\n"
                 "NOT checked: that you can decrypt the files, what they contain, and the log's signatures. Add "
                 "--identity to check these.\n";
  TRY(check_complete(contents));
  if (!contents.is_locked()) std::cout << "The backup is intact.\n";
  return {};
}

void print_tip(const storage::Tip& tip) {
  std::cout << "The store has the log up to block " << tip.height.value << ", dated " << format_time(tip.block_time_ms)
            << ". The node fetches later blocks from its peers.\n";
}

void warn_about_erasures(const backup::Backup& contents) {
  std::cout << "Any companies and people that were erased after " << printable(contents.manifest().made)
            << " are back. Have an administrator erase them again.\n";
}

Result<void> restore_missing_keys(const backup::Backup& contents, const runtime::Configuration& configuration) {
  TRY_ASSIGN(const auto written, backup::restore_viewing_keys(contents, configuration, files_of_node(configuration)));
  for (const std::filesystem::path& file : written) std::cout << "Restored " << printable(file.string()) << ".\n";
  std::cout << "If you had erased any of these on purpose, erase it again.\n";
  return {};
}

Result<void> restore_lost_attachments(const backup::Backup& contents, const runtime::Configuration& configuration) {
  TRY_ASSIGN(const auto restored, backup::restore_attachments(contents, configuration, files_of_node(configuration)));
  if (restored == 0)
    return fail(Reason::NOT_FOUND, contents.folder().string(),
                "the backup has no file of an attachment that the node lacks",
                "Use another backup. If it is from release 0.5.0, its attachments come only with --only notes.");
  std::cout << "Restored " << restored
            << " of the attached files. `kimberlited doctor` shows whether any are still missing.\n";
  return {};
}

Result<void> restore_one_database(const backup::Backup& contents, const runtime::Configuration& configuration,
                                  const std::string& only) {
  const auto kind = only == "notes" ? office::StoreKind::kNotes : office::StoreKind::kOffice;
  const std::string_view database = office::file_name(kind);
  TRY_ASSIGN(const auto replaced, backup::restore_database(contents, database, configuration,
                                                           files_of_node(configuration), runtime::wall_now_ms()));
  std::cout << "Restored " << database << " as of " << printable(contents.manifest().made) << ".\n";
  print_counts(contents, kind);
  warn_if_replaced(contents);
  if (kind == office::StoreKind::kOffice) warn_about_erasures(contents);
  if (!replaced.empty()) std::cout << "The file that it replaces is now " << printable(replaced.string()) << ".\n";
  std::cout << runtime::kSeriesEndedNotice << '\n';
  // The office's records may be the next part to be restored, so a failure here does not fail the command.
  const auto attachments = backup::restore_attachments(contents, configuration, files_of_node(configuration));
  if (attachments.value_or(0) > 0) std::cout << "Also restored " << *attachments << " of the attached files.\n";
  if (!attachments && contents.manifest().has_attachment_files)
    std::cout << "WARNING: not all missing attachments were restored: "
              << printable(attachments.error().without_remedy()) << '\n';
  return {};
}

void print_outcome(const backup::Restored& restored) {
  for (const std::filesystem::path& kept : restored.kept)
    std::cout << "Kept the existing " << printable(kept.string()) << ", which differs from the backup's.\n";
  for (const Error& why : restored.skipped)
    std::cout << "WARNING: NOT RESTORED, but peers can supply it: " << printable(why.without_remedy()) << '\n';
  for (const auto& [file, why] : restored.damaged)
    std::cout << "WARNING: NOT RESTORED: " << printable(why.without_remedy()) << '\n';
  if (restored.tip)
    print_tip(*restored.tip);
  else
    std::cout << "No log was restored, so the node will fetch all of it from its peers.\n";
}

Result<void> run_restore(const std::string& file, const BackupArguments& arguments) {
  TRY_ASSIGN(const auto contents, open_backup(arguments.folder, arguments.identity_file));
  if (contents.is_locked()) return backup::identity_required(arguments.folder);
  TRY_ASSIGN(const auto configuration, backup::configuration_for_restore(contents, file));
  const bool only_keys = arguments.only == runtime::private_data::kViewingKeysPart;
  // Without the node's own file, the backup's relative paths would point into the current folder.
  if (std::error_code ignored; !arguments.only.empty() && !std::filesystem::exists(file, ignored) &&
                               (only_keys || !std::filesystem::exists(configuration.data_dir, ignored)))
    return fail(Reason::BAD_CONFIGURATION, "--config", "--only needs an existing node, but there is no file " + file,
                "Name the node's configuration, as in --config /etc/kimberlite/kimberlited.toml.");
  if (only_keys) return restore_missing_keys(contents, configuration);
  if (arguments.only == runtime::private_data::kAttachmentsPart)
    return restore_lost_attachments(contents, configuration);
  if (!arguments.only.empty()) return restore_one_database(contents, configuration, arguments.only);
  TRY_ASSIGN(const auto restored, restore_and_report(contents, file, configuration));
  if (!restored.tip) std::cout << "To save time, first run `kimberlited seed` with a full backup or a mirror.\n";
  warn_about_tls(tls_problem_of(configuration));
  std::cout << "Restored the node, with a new node key in " << printable(configuration.key_file.string())
            << ".\npublic key " << restored.node_key.public_key().hex() << "\nproof "
            << node_key_proof(restored.node_key, configuration.participant)
            << "\nNext: register that key with `kimberlite node register`, and start the node. If the node has moved, "
               "add --node-address HOST:PORT.\n";
  return check_undamaged(contents, restored.damaged);
}

Result<void> run_seed(const std::string& file, const BackupArguments& arguments) {
  TRY_ASSIGN(const auto configuration, runtime::read_configuration(file));
  TRY_ASSIGN(const auto identity, runtime::read_identity(configuration));
  // The validators' signatures prove the log, so damage to a backup's other files does not matter here.
  std::filesystem::path folder = arguments.folder;
  std::error_code ignored;
  if (std::filesystem::is_directory(folder / backup::kLogFolder, ignored)) folder /= backup::kLogFolder;
  std::optional<backup::AgeIdentity> key;
  if (std::filesystem::exists(folder / backup::stored_name(backup::kCheckpointFile, true), ignored)) {
    TRY_ASSIGN(key, identity_in(arguments.identity_file));
    if (!key) return backup::identity_required(arguments.folder);
  }
  TRY_ASSIGN(const auto copy, backup::verify_log_copy(backup::log_files_in(folder, key), identity.genesis));
  TRY_ASSIGN(const auto tip, backup::seed_store(configuration, identity.genesis, copy, identity.key.public_key(),
                                                files_of_node(configuration)));
  print_tip(tip);
  return {};
}

void add_options_of_backup(CLI::App& command, BackupArguments& arguments) {
  command.add_option("--out", arguments.folder, "New folder to write the backup to, or with --keep, its parent folder")
      ->type_name("DIR")
      ->required();
  command
      .add_option("--encrypt-to", arguments.recipients_file,
                  "Encrypt the backup with the program age, to the public keys in this file, one on each line")
      ->type_name("FILE");
  command.add_flag("--quick", arguments.is_quick, "Leave out the log and the documents, which peers can supply");
  command
      .add_option("--keep", arguments.keep,
                  "Name the backup after its time, and share unchanged files with the previous one in DIR. If it is "
                  "complete, keep only this many of this node's complete backups of its kind, full or quick")
      ->type_name("N")
      ->check(CLI::Range(std::size_t{1}, kKeptBackupsMax));
}

}  // namespace

Result<backup::Backup> open_backup(const std::string& folder, const std::string& identity_file) {
  TRY_ASSIGN(auto identity, identity_in(identity_file));
  return backup::Backup::open(folder, std::move(identity));
}

Result<backup::Restored> restore_and_report(const backup::Backup& contents, const std::filesystem::path& file,
                                            const runtime::Configuration& configuration) {
  TRY_ASSIGN(auto restored,
             backup::restore_node(contents, file, configuration, files_of_node(configuration), runtime::wall_now_ms()));
  print_contents(contents, restored.tip ? restored.tip->log_size.value : 0, restored.damaged);
  print_outcome(restored);
  if (contents.files().contains(office::kStoreFileName) && !restored.damaged.contains(office::kStoreFileName))
    warn_about_erasures(contents);
  if (!contents.manifest().omitted.empty())
    std::cout << "WARNING: NOT RESTORED: the parts that are marked OMITTED, unless their records are counted above. "
                 "Keep your earlier backups, and run `kimberlited doctor`.\n";
  return restored;
}

Result<void> check_undamaged(const backup::Backup& contents, const backup::DamagedFiles& damaged) {
  if (damaged.empty()) return {};
  Explanation message("the node was restored without the damaged files that are marked NOT RESTORED");
  bool has_other_files = false;
  for (const auto& [file, why] : damaged)
    if (const auto kind = backup::store_kind_of(file.native()))
      message.add_remedy("Run `kimberlited restore BACKUP --only " +
                         std::string(runtime::private_data::part_of(*kind)) +
                         "` with another copy or an earlier backup.");
    else
      has_other_files = true;
  if (has_other_files) message.add_remedy("See \"If the backup is damaged\" in manual/operations/recover.md.");
  return fail(Reason::STORE_CORRUPT, contents.folder().string(), message);
}

std::string node_key_proof(const SecretKey& key, const std::string& participant) {
  return to_hex(key.sign_tagged(kKeyClaimTag, key_claim({}, participant, kNodeKeyUse)).view());
}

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
  auto* make = add(
      "backup",
      "Back up a running or stopped node: its notes, office records, attachments, viewing keys, configuration and log",
      run_backup);
  add_options_of_backup(*make, *arguments);

  auto* verify = add("verify-backup", "Check that a backup is complete and undamaged, without changing any file",
                     run_verification);
  verify->add_option("BACKUP", arguments->folder, "Folder written by `kimberlited backup`")->required();

  auto* restore =
      add("restore", "Restore a backup on a machine that has no node, and create a new node key", run_restore);
  restore->add_option("BACKUP", arguments->folder, "Folder written by `kimberlited backup`")->required();
  restore
      ->add_option("--only", arguments->only,
                   "Replace only the notes or the office records of a stopped node, or add the attachments or viewing "
                   "keys that it lacks")
      ->type_name("PART")
      ->check(CLI::IsMember({"notes", "office", "attachments", "viewing-keys"}));

  auto* seed =
      add("seed", "Create a node's store from a mirror or a backup, instead of fetching the log from peers", run_seed);
  seed->add_option("FOLDER", arguments->folder, "Folder written by `kimberlite mirror` or `kimberlited backup`")
      ->required();
  for (auto* command : {verify, restore, seed})
    command->add_option("--identity", arguments->identity_file, "Identity file of age that decrypts the backup")
        ->type_name("FILE");
  for (auto* command : {make, restore, seed})
    command->add_option("--config", configuration_file, "Path of the configuration file")
        ->type_name("FILE")
        ->capture_default_str();
}

}  // namespace kimberlite
