#include "node/commands/setup/setup_command.h"

#include <CLI/CLI.hpp>
#include <filesystem>
#include <iostream>
#include <memory>
#include <string>
#include <utility>

#include "node/commands/backup_commands.h"
#include "node/commands/local_request.h"
#include "node/commands/setup/file_plan.h"
#include "node/commands/setup/plan.h"
#include "node/commands/setup/service_steps.h"
#include "node/commands/setup/setup_lock.h"
#include "node/runtime/daemon/snapshot_start.h"
#include "node/runtime/daemon/startup.h"
#include "proto/base/formats.h"
#include "proto/base/http_url.h"
#include "proto/base/printable.h"
#include "proto/keys/key_file.h"

namespace kimberlite::setup {
namespace {

namespace backup = runtime::backup;

struct SetupArguments {
  std::string participant;
  std::string home = ".";
  std::string file{kPackagedConfiguration};
  std::string public_address;
  std::string backup_folder;
  std::string identity_file;
  bool wants_new_key{};
  bool is_dry_run{};
};

Result<backup::Backup> open_own_backup(const SetupArguments& arguments) {
  TRY_ASSIGN(auto contents, open_backup(arguments.backup_folder, arguments.identity_file));
  if (contents.is_locked()) return backup::identity_required(arguments.backup_folder);
  if (contents.manifest().participant == arguments.participant) return contents;
  return fail(Reason::BAD_REQUEST, "--restore",
              "this is a backup of " + contents.manifest().participant + ", not of " + arguments.participant,
              "Check the folder and the participant code.");
}

Result<Request> request_of(const SetupArguments& arguments) {
  Request request;
  request.participant = arguments.participant;
  request.home = arguments.home;
  request.file = (std::filesystem::current_path() / arguments.file).lexically_normal();
  request.public_address = arguments.public_address;
  request.wants_new_key = arguments.wants_new_key;
  TRY_ASSIGN(request.has_service, uses_service(request.file));
  if (arguments.backup_folder.empty()) return request;
  TRY_ASSIGN(request.backup, open_own_backup(arguments));
  return request;
}

/// Carries out steps, or only lists them.
class StepRunner {
 public:
  explicit StepRunner(bool is_dry_run) : is_dry_run_(is_dry_run) {}

  /// Takes the steps and the notes out of the plan.
  Result<void> run(Plan& plan) {
    for (const Step& step : std::exchange(plan.steps, {})) {
      has_steps_ = true;
      if (!is_dry_run_) TRY(step.run());
      std::cout << (is_dry_run_ ? "to do: " : "done: ") << printable(step.description) << '\n' << std::flush;
    }
    for (const std::string& note : std::exchange(plan.notes, {})) notes_ += printable_lines(note) + '\n';
    return {};
  }

  void print_notes() const { std::cout << (has_steps_ ? "" : "Nothing needs to change.\n") << '\n' << notes_; }

 private:
  bool is_dry_run_;
  bool has_steps_{};
  std::string notes_;
};

void print_registration(const SecretKey& key, const Plan& plan) {
  const std::string& code = plan.configuration.participant;
  const std::string proof = node_key_proof(key, code);
  // This machine cannot tell whether the node has moved, so the command always states the address.
  std::cout
      << "public key " << key.public_key().hex() << "\nproof " << proof << '\n'
      << (plan.creates_key ? "The node cannot vote until this key is registered. Run"
                           : "If this key is in your offer, the node votes once you are admitted. Otherwise, "
                             "unless you have registered it, run")
      << " this where your root key is:\n  kimberlite node register " << key.public_key().hex() << " --proof " << proof
      << " --as " << code
      << " --node-address HOST:PORT --node OTHER_NODE:7200 --tls system\nFor HOST:PORT, write where peers reach this "
         "node, which listens at "
      << plan.configuration.listen_peer
      << ". Name another participant's node, and in --tls the authority of its certificate. Leave out --tls if that "
         "node has none.\n";
}

void print_next_steps(const Request& request, const Plan& plan) {
  const runtime::Configuration& node = plan.configuration;
  std::cout << "The node of " << node.participant << " is set up.\n";
  const LocalResponse readiness =
      request.has_service && !plan.creates_key ? fetch_from_node(node, "/readyz") : LocalResponse();
  if (!request.has_service)
    std::cout << "It has no service and no backup timers. "
              << (plan.needs_restart ? "Start or restart it" : "If it is not running, start it")
              << " with `kimberlited run --config " << printable(request.file.string()) << "`.\n";
  else if (!readiness.body.empty())
    std::cout << "It reports: " << printable_lines(readiness.body.substr(0, readiness.body.find_last_not_of('\n') + 1))
              << '\n';
  else if (runtime::is_downloading_snapshot(node))
    std::cout
        << "It responds once it has the ledger from its peers. `journalctl -fu kimberlited` shows the progress.\n";
  const auto key = runtime::read_key_file(node.key_file);
  if (key && readiness.status != boost::beast::http::status::ok && !plan.genesis.validators.index_of(key->public_key()))
    print_registration(*key, plan);
  std::cout << "Next: check with `kimberlite status` that the node votes.\n";
}

Result<void> run_setup(const SetupArguments& arguments) {
  disable_core_dumps();
  TRY_ASSIGN(const auto request, request_of(arguments));
  SetupLock lock;
  TRY(lock.add(request.home));
  TRY(lock.add(request.file.parent_path()));
  StepRunner runner(arguments.is_dry_run);
  bool restores = false;
  if (request.backup) {
    TRY_ASSIGN(auto restoration, plan_restoration(request));
    restores = restoration.awaits_restore;
    TRY(plan_files(request, restores));  // An unusable file in the home folder must stop the restore too.
    TRY(runner.run(restoration));
  }
  TRY_ASSIGN(auto plan, plan_files(request, restores && arguments.is_dry_run));
  plan.creates_key = plan.creates_key || restores;
  if (request.has_service) plan_service(plan);
  TRY(runner.run(plan));
  if (request.has_service) plan_first_backup(plan);
  // A restored node may need its peers for a complete backup, so the operator must still learn how to register its key.
  auto backed_up = runner.run(plan);
  runner.print_notes();
  if (arguments.is_dry_run)
    std::cout << "This was a dry run, so nothing was changed.\n";
  else
    print_next_steps(request, plan);
  return backed_up;
}

std::string code_problem(const std::string& code) {
  return is_participant_code(code) ? "" : "write a participant code in capital letters, such as BW";
}

std::string public_address_problem(const std::string& address) {
  const auto url = parse_http_url(address);
  return url && url->target == "/" ? "" : "write a URL without a path, such as https://ledger.example:7300";
}

}  // namespace

void add_setup_command(CLI::App& app, std::function<Result<void>()>& chosen) {
  const auto arguments = std::make_shared<SetupArguments>();
  auto* command = app.add_subcommand(
      "setup", "Set up and start a node with its keys, TLS and backups, from a home folder or a backup");
  command->add_option("CODE", arguments->participant, "Your participant code, such as BW")
      ->required()
      ->check(code_problem);
  command
      ->add_option("--home", arguments->home,
                   "Folder with genesis.json, keys/, viewing-keys/, tls.pem and tls.key (default: $KIMBERLITE_HOME, or "
                   "else the current folder)")
      ->type_name("DIR")
      ->envname("KIMBERLITE_HOME");
  auto* restore =
      command->add_option("--restore", arguments->backup_folder, "Restore this backup first, with a new node key")
          ->type_name("BACKUP");
  command->add_option("--identity", arguments->identity_file, "Identity file of age that decrypts the backup")
      ->type_name("FILE")
      ->needs(restore);
  command
      ->add_flag("--new-key", arguments->wants_new_key,
                 "If the node has no key, create one instead of using the key of your offer")
      ->excludes(restore);
  command
      ->add_option("--public-address", arguments->public_address,
                   "URL at which browsers reach the node, or its proxy if the port is not the node's (default: from "
                   "the TLS certificate)")
      ->type_name("URL")
      ->check(public_address_problem);
  command->add_flag("--dry-run", arguments->is_dry_run,
                    "Check the files and list the steps, without changing anything");
  command
      ->add_option("--config", arguments->file,
                   "Path of the configuration file; with another path, the node gets no service and no timers")
      ->type_name("FILE")
      ->capture_default_str();
  command->callback([&chosen, arguments] { chosen = [arguments] { return run_setup(*arguments); }; });
}

}  // namespace kimberlite::setup
