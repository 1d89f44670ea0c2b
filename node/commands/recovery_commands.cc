#include "node/commands/recovery_commands.h"

#include <absl/strings/str_cat.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "node/commands/folder_owner.h"
#include "node/runtime/daemon/conflict_files.h"
#include "node/runtime/daemon/disaster_recovery.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/platform/clock.h"
#include "proto/base/civil_time.h"
#include "proto/base/files.h"
#include "proto/base/printable.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/file_kind.h"
#include "proto/recovery/lower_bound.h"

namespace kimberlite {
namespace {

/// The command-line arguments of all recovery commands.
struct Arguments {
  std::vector<std::string> files;
  std::string out;
  std::string fingerprint;
  LowerBoundPaths bounds;
  LastResort last_resort{};
  bool new_key{};
  bool dry_run{};
  bool yes{};
};

Result<std::string> read_whole(const std::filesystem::path& file) {
  std::error_code ignored;
  if (!std::filesystem::exists(file, ignored))
    return fail(Reason::NOT_FOUND, file.string(), "the file does not exist", "Check the path.");
  std::ifstream stream(file, std::ios::binary);
  if (!stream || std::filesystem::is_directory(file, ignored))
    return fail(Reason::BAD_REQUEST, file.string(), "cannot read the file",
                "Check its permissions, and that it is not a folder.");
  return std::string(std::istreambuf_iterator<char>(stream), std::istreambuf_iterator<char>());
}

Result<std::vector<std::string>> read_all(const std::vector<std::string>& files, FileKind expected) {
  std::vector<std::string> contents;
  for (const std::string& file : files) {
    TRY_ASSIGN(auto bytes, read_whole(file));
    // The registrations of new node keys, which are transaction files, accompany the statements.
    if (expected != FileKind::kRecoveryStatement || !check_file_kind(bytes, FileKind::kTransaction, file))
      TRY(check_file_kind(bytes, expected, file));
    TRY_ASSIGN(auto original, restore_binary_file(std::move(bytes), file));
    contents.push_back(std::move(original));
  }
  return contents;
}

/// Checks that the output file does not exist yet and can be created. Call this before doing anything irreversible.
Result<void> check_writable(const std::string& file) {
  std::error_code ignored;
  if (std::filesystem::exists(file, ignored))
    return fail(Reason::BAD_REQUEST, file, "the file already exists", "Choose another path with --out.");
  const auto folder = std::filesystem::absolute(file, ignored).parent_path();
  if (::access(folder.c_str(), W_OK) != 0)
    return fail(Reason::BAD_REQUEST, file, "the file's folder does not exist or is not writable",
                "Choose another path with --out.");
  return {};
}

/// Opens and locks the node's store, and passes it to the callback `work`. The node key is read as the invoking user,
/// because it may be readable by root only. The store is opened as the owner of its folder, so that the service can
/// read any new files.
Result<void> with_stopped_node(const runtime::Configuration& configuration,
                               const std::function<Result<void>(const runtime::StoppedNode&)>& work) {
  TRY_ASSIGN(auto identity, runtime::read_identity(configuration));
  return as_folder_owner(configuration.data_dir, [&]() -> Result<void> {
    TRY_ASSIGN(const auto node, runtime::prepare(std::move(identity), configuration, runtime::wall_now_ms()));
    return work(
        {node.genesis, configuration.participant, node.key, *node.store, node.journal.get(), node.follower_reason});
  });
}

std::string describe(const runtime::Statement& statement) {
  const RecoveryStatement& summary = statement.summary;
  const std::string time = summary.final_time_ms == TimeMs{} ? "" : ", dated " + format_time(summary.final_time_ms);
  return "The node of " + summary.participant + " is in epoch " + std::to_string(statement.epoch.value) +
         ". Its newest final block is " + std::to_string(summary.final_height.value) + time +
         ".\nA recovery needs statements from " + std::to_string(recovery_threshold(statement.validators)) +
         " of the " + std::to_string(statement.validators) + " validators, and signatures from " +
         std::to_string(quorum(statement.validators)) + " root keys.\n";
}

bool operator_confirms(const runtime::Statement& statement) {
  std::cerr << describe(statement)
            << "\nWARNING: a recovery statement cannot be undone. "
               "This node will stop voting until the epoch ends.\n"
               "Continue only if the network has permanently lost its quorum, and this node's disk was not\n"
               "restored from a backup.\nMake the recovery statement? [y/N] "
            << std::flush;
  std::string response;
  std::getline(std::cin, response);
  return response == "y" || response == "Y" || response == "yes";
}

/// Makes the node's recovery statement, which irreversibly ends its voting in this epoch unless this is a dry run. If
/// the flag `confirms` is set, first shows the operator a preview and asks for confirmation.
Result<runtime::Statement> make_statement(const runtime::StoppedNode& node, const Arguments& arguments, bool confirms) {
  if (confirms) {
    auto preview = runtime::make_recovery_statement(
        node, {.now = runtime::wall_now_ms(), .new_key = arguments.new_key, .drill = true});
    if (!preview) return preview;
    if (!operator_confirms(*preview))
      return fail(Reason::BAD_REQUEST, "", "you did not confirm the recovery statement",
                  "Nothing was changed. To write the statement, run the command again and confirm.");
  }
  return runtime::make_recovery_statement(
      node, {.now = runtime::wall_now_ms(), .new_key = arguments.new_key, .drill = arguments.dry_run});
}

Result<void> write_statement(const runtime::Configuration& configuration, const Arguments& arguments) {
  TRY(check_writable(arguments.out));
  const bool confirms = !arguments.dry_run && !arguments.yes && isatty(STDIN_FILENO) == 1 && isatty(STDERR_FILENO) == 1;
  Result<runtime::Statement> statement;
  TRY(with_stopped_node(configuration, [&](const runtime::StoppedNode& node) -> Result<void> {
    statement = make_statement(node, arguments, confirms);
    return statement ? Result<void>() : std::unexpected(statement.error());
  }));
  if (!confirms) std::cout << describe(*statement);
  TRY(write_new_file(arguments.out, statement->bytes));
  std::cout << "The network runs rules version " << statement->rules
            << ". Sign the registrations of new nodes with --rules " << statement->rules << ".\n";
  std::cout << "Wrote " << printable(arguments.out) << ". "
            << (arguments.dry_run
                    ? "This is a drill: the node can still vote, and a real recovery cannot use this statement.\n"
                    : "This node will not vote until the epoch ends. Start it again, so that it can serve its "
                      "data.\nNext: send the file to the operator who proposes the recovery.\n");
  return {};
}

/// Checks that the recovery plan keeps every part of the log that is covered by the proofs, checkpoints and mirrors
/// that the operator supplied.
Result<void> check_bounds(const runtime::StoppedNode& node, const RecoveryPlan& plan,
                          const std::vector<LowerBound>& bounds) {
  const auto state = node.store.snapshot();
  const NodeReader log = [&state](unsigned level, std::uint64_t index) { return state->log_node(level, index); };
  for (const LowerBound& bound : bounds) TRY(check_lower_bound(plan, bound, {&log, 1}));
  return {};
}

Result<void> propose(const runtime::Configuration& configuration, const Arguments& arguments) {
  TRY(check_writable(arguments.out));
  TRY_ASSIGN(const auto files, read_all(arguments.files, FileKind::kRecoveryStatement));
  Result<runtime::RecoveryProposal> proposal;
  std::optional<GenesisDocument> genesis;
  TRY(with_stopped_node(configuration, [&](const runtime::StoppedNode& node) -> Result<void> {
    genesis = node.genesis;
    proposal = runtime::propose_recovery(node, runtime::wall_now_ms(), files, arguments.last_resort);
    return proposal ? Result<void>() : std::unexpected(proposal.error());
  }));
  const RecoveryPlan& plan = proposal->plan;
  // Read the operator's files outside with_stopped_node(): it switches to the data folder's owner, and the files may be
  // readable by root only.
  TRY_ASSIGN(const auto bounds, read_lower_bounds(arguments.bounds, read_whole, *genesis, plan.epochs));
  if (!bounds.empty())
    TRY(with_stopped_node(configuration, [&](const auto& node) { return check_bounds(node, plan, bounds); }));
  TRY(write_new_file(arguments.out, proposal->bytes));
  const std::string out = printable(arguments.out);
  std::cout << "The recovery keeps the log up to block " << plan.newest_kept().height.value << ", dated "
            << format_time(plan.newest_kept().time_ms) << ".\n";
  for (const LowerBound& bound : bounds)
    std::cout << "The recovery keeps all log entries covered by " << printable(bound.source) << ".\n";
  if (plan.is_last_resort()) std::cout << describe_possible_loss(plan);
  const std::string command = absl::StrCat("(kimberlite network recovery ", out, " --as CODE",
                                           plan.is_last_resort() ? std::string(" ") + kLastResortOption : "");
  std::cout << "Wrote " << out << ". Next: each participant "
            << (plan.is_drill() ? "checks this drill proposal " + command + " --dry-run).\n"
                                : "reviews and signs the proposal " + command + ") and sends it back.\n");
  return {};
}

Result<void> carry_out(const runtime::Configuration& configuration, const Arguments& arguments) {
  TRY_ASSIGN(const auto files, read_all(arguments.files, FileKind::kRecoveryProposal));
  Result<RecoveryPlan> plan;
  TRY(with_stopped_node(configuration, [&](const runtime::StoppedNode& node) -> Result<void> {
    plan = runtime::apply_recovery(node, files, arguments.dry_run, arguments.last_resort);
    return plan ? Result<void>() : std::unexpected(plan.error());
  }));
  std::cout << "Epoch " << plan->last.epoch.value << (arguments.dry_run ? " would end" : " ended") << " with block "
            << plan->last.height.value << ". "
            << (arguments.dry_run
                    ? "Nothing was stored.\n"
                    : "Next: start this node and all other nodes. They fetch the recovery from this node.\n");
  if (plan->is_last_resort())
    std::cout << describe_possible_loss(*plan)
              << "Keep this node's address, and send the proposal to all participants and observers. Then follow\n"
                 "\"Enter what was lost\" in manual/operations/disaster-recovery.md.\n";
  if (!plan->last.is_recovery)
    std::cout << "The recovery needs a second round. The validators made that block before they were lost, so it\n"
                 "does not register the new nodes. When the surviving nodes are running again, repeat the procedure,\n"
                 "starting with `kimberlited recovery statement`.\n";
  return {};
}

Result<void> dismiss(const runtime::Configuration& configuration, const Arguments& arguments) {
  TRY(as_folder_owner(configuration.data_dir,
                      [&] { return runtime::dismiss_conflict(configuration.data_dir, arguments.fingerprint); }));
  std::cout << "Dismissed the conflict and kept its evidence. Restart the node to continue with its own log.\n";
  return {};
}

void add_bound_options(CLI::App& command, LowerBoundPaths& bounds) {
  const auto add = [&command](const char* name, std::vector<std::string>& paths, const char* type, const char* help) {
    command.add_option(name, paths, help)->type_name(type)->allow_extra_args(false);
  };
  add("--proof", bounds.proofs, "FILE",
      "Fail if the recovery would discard log entries that this proof covers (repeatable)");
  add("--checkpoint", bounds.checkpoints, "FILE",
      "Fail if the recovery would discard log entries that this signed checkpoint covers (repeatable)");
  add("--mirror", bounds.mirrors, "DIR",
      "Fail if the recovery would discard log entries that are in this copy of the log, made by `kimberlite mirror` "
      "(repeatable)");
}

using Command = Result<void> (*)(const runtime::Configuration&, const Arguments&);

}  // namespace

void add_recovery_commands(CLI::App& app, std::string& configuration, std::function<Result<void>()>& chosen) {
  auto* recovery =
      app.add_subcommand("recovery", "Recover a network that has permanently lost its quorum")->alias("rescue");
  recovery->require_subcommand(1);
  const auto arguments = std::make_shared<Arguments>();
  const auto add = [&](const char* name, const char* help, Command run) {
    auto* command = recovery->add_subcommand(name, help);
    command->add_option("--config", configuration, "Path of the configuration file")
        ->type_name("FILE")
        ->capture_default_str();
    command->callback([&configuration, &chosen, arguments, run] {
      chosen = [&configuration, arguments, run]() -> Result<void> {
        const auto settings = runtime::read_configuration(configuration);
        return settings ? run(*settings, *arguments) : std::unexpected(settings.error());
      };
    });
    return command;
  };
  auto* statement = add("statement",
                        "Write a stopped node's signed statement for a disaster recovery, after which the node can "
                        "never vote again in this epoch (until the validators change)",
                        write_statement)
                        ->alias("testify");
  statement->add_option("--out", arguments->out, "New file to write the recovery statement to")
      ->type_name("FILE")
      ->required();
  statement->add_flag("--new-key", arguments->new_key,
                      "Allow a statement from a node that has no record of its votes, by declaring that its key is new "
                      "and has never voted on any machine");
  statement->add_flag("--dry-run", arguments->dry_run,
                      "Write a practice statement for a drill, without stopping the node from voting");
  statement->add_flag("-y,--yes", arguments->yes, "Do not ask for confirmation");

  auto* proposal = add("propose",
                       "Build a proposal to restart the network, from the surviving nodes' recovery statements and the "
                       "registrations of new node keys",
                       propose);
  proposal->add_option("--out", arguments->out, "New file to write the recovery proposal to")
      ->type_name("FILE")
      ->required();
  proposal
      ->add_option("FILES", arguments->files,
                   "Files written by `kimberlited recovery statement`, and signed registrations of new node keys")
      ->required();
  add_bound_options(*proposal, arguments->bounds);

  auto* store = add("carry-out",
                    "Apply a disaster recovery proposal that the participants have signed with their root keys (their "
                    "main signing keys)",
                    carry_out);
  store->add_option("FILES", arguments->files, "Signed copies of the recovery proposal")->required();
  store->add_flag("--dry-run", arguments->dry_run,
                  "Check the signatures and test that the recovery can be applied, but store nothing");

  for (auto* command : {proposal, store})
    command->add_flag_callback(
        kLastResortOption, [arguments] { arguments->last_resort = LastResort::kAccepted; },
        "Allow too few statements, and accept that the newest final events may be lost");

  add("dismiss", "Keep this node's log and clear the warning that a disaster recovery conflicts with it", dismiss)
      ->add_option("FINGERPRINT", arguments->fingerprint,
                   "Fingerprint of the conflicting recovery (64 hex digits), as shown in the node's warning")
      ->required();
}

}  // namespace kimberlite
