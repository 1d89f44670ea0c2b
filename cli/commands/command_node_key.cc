// The commands `node replace`, `key rotate-viewing` and `key review`, which change keys in several steps. They can be
// run again after an interruption.
#include <sys/stat.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "cli/commands/commands.h"
#include "cli/event/confirmation.h"
#include "cli/event/key_review.h"
#include "cli/event/keys/key_rotation.h"
#include "cli/home/files.h"
#include "cli/home/viewing_keys.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/remote_state.h"
#include "cli/terminal/context.h"
#include "cli/terminal/option_checks.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "node/ledger/values/encrypted_values.h"
#include "node/ledger/voting_set.h"
#include "node/prepare/warnings/quorum_warning.h"
#include "proto/base/printable.h"
#include "proto/messages/schema.h"

namespace kimberlite::cli {

namespace {

constexpr auto kFinalityPollInterval = std::chrono::milliseconds(500);
constexpr int kFinalityPollsMax = 120;

/// Hexadecimal digits of the old public key in the name of its backup.
constexpr std::size_t kBackupNameDigits = 16;

struct NodeReplaceArguments {
  std::string party;
  std::string file;
  bool yes = false;
};

bool is_validator(const ledger::VotingSet& set, const Validator& node) {
  return std::ranges::contains(set.validators.all(), node);
}

/// Returns the public key in `file`. Fails if the key has a passphrase or is on a token, because a node cannot use it.
Result<PublicKey> plain_key_in(const Context& context, const std::filesystem::path& file) {
  TRY_ASSIGN(const auto stored, read_stored_key(file, context.err));
  if (!stored.needs_unlocking()) return std::get<SecretKey>(stored.key).public_key();
  return fail(Reason::BAD_REQUEST, file.string(),
              "this key has a passphrase or is on a hardware token, so it is not a node key",
              "Specify the file that is set as key_file in the node's configuration.");
}

/// Fails unless the key file, whose key is in `old`, holds the participant's current node key. Set `resumed` if an
/// interrupted run has already replaced that key on the ledger. A former node key of the participant is then accepted,
/// too.
Result<void> check_is_node_key(RemoteState& state, const ledger::VotingSet& set, const Validator& old, bool resumed,
                               const std::string& file) {
  if (is_validator(set, old) || std::ranges::contains(set.candidates, old, &ledger::Candidate::node)) return {};
  TRY_ASSIGN(const auto value, state.read([&](const StateReader& records) {
    return records.get(ledger::signing_key_key(old.key.view()));
  }));
  v1::KeyRecord record;
  const bool registered = value && record.ParseFromString(*value);
  if (resumed && record.kind() == v1::KEY_KIND_NODE && record.party() == old.participant) return {};
  const auto* kind = v1::KeyKind_descriptor()->FindValueByNumber(record.kind());
  std::string held = "a key that is not on the ledger";
  if (registered && kind != nullptr)
    held = (record.revoked_ms() != 0 ? "a revoked " : "the ") + value_name(*kind) + " key of " + record.party();
  return fail(Reason::BAD_REQUEST, file,
              "this file contains " + held + ", not the current node key of " + old.participant,
              "Nothing was changed. Specify the file that is set as key_file in the node's configuration. If the node "
              "key is lost, use `kimberlite node register` and `kimberlite node ready`.");
}

/// Prints a warning if the key change would halt the network until this node restarts. In that case a user at a
/// terminal is asked to confirm, and the function fails if the user declines.
Result<void> confirm_if_network_stops(const Context& context, const ClientConfig& config,
                                      const prepare::ValidatorChange& change, bool yes) {
  TRY_ASSIGN(const auto status, status_of_any_node(config, context.timeout_ms()));
  const auto warning = prepare::quorum_warning(change, {status.away().begin(), status.away().end()});
  if (!warning) return {};
  context.err << "warning: " << printable(warning->text) << '\n';
  if (yes || context.options.json || !can_ask(context) || confirm_sending(context)) return {};
  return fail(Reason::BAD_REQUEST, "node replace", "you did not confirm, so nothing was sent",
              "To replace the node key, run the command again when more validators are online.");
}

/// Waits until every online validator has reached the current final height. Until then the old key's votes are needed.
Result<void> wait_final_everywhere(const Context& context, const ClientConfig& config) {
  std::string late;
  std::uint64_t height = 0;
  for (int attempt = 0; attempt < kFinalityPollsMax; ++attempt) {
    TRY_ASSIGN(const auto status, status_of_any_node(config, context.timeout_ms()));
    if (height == 0) height = status.final_height();
    // A node that is catching up lists no validators.
    late = status.validators().empty() && !status.progressing() ? " " + status.participant() : "";
    for (const auto& validator : status.validators())
      if (!validator.away() && validator.final_height() < height) late += " " + validator.participant();
    if (late.empty()) return {};
    std::this_thread::sleep_for(kFinalityPollInterval);
  }
  return fail(Reason::UNAVAILABLE, "node replace", "these validators have not finalized the key change yet:" + late,
              "The node still uses its old key. Leave it running, and run the same command again.");
}

/// Gives `file` the same owner and permissions as the file `model`. Returns false on failure.
bool copy_owner_and_mode(const std::filesystem::path& model, const std::filesystem::path& file) {
  struct stat status{};
  return ::stat(model.c_str(), &status) == 0 && ::chown(file.c_str(), status.st_uid, status.st_gid) == 0 &&
         ::chmod(file.c_str(), status.st_mode & 0777) == 0;
}

/// Copies the old key in `file` to a backup beside it, then renames the new key's file `next` to `file`. Returns the
/// path of the backup.
Result<std::string> install_new_key(const Context& context, const std::filesystem::path& next,
                                    const std::filesystem::path& file, const PublicKey& old_key) {
  TRY_ASSIGN(const auto key, load_key(file, context.err));
  if (key.public_key() != old_key)
    return fail(
        Reason::BAD_REQUEST, file.string(), "the file changed while the command was running, so it was not overwritten",
        "The new key is in " + next.string() + ". Restore the old key to the file, then run the command again.");
  std::string backup = file.string() + ".replaced-" + old_key.hex().substr(0, kBackupNameDigits);
  // An interrupted run may have written the backup already.
  if (const auto kept = plain_key_in(context, backup); !kept || *kept != old_key) TRY(save_new_key(backup, key));
  if (copy_owner_and_mode(file, backup) && copy_owner_and_mode(file, next) && sync_to_disk(next) &&
      move_file(next, file, IfExists::kReplace))
    return backup;
  return fail(Reason::STORE_IO, file.string(), "cannot replace this file with the new key in " + next.string(),
              "Run the command again as the owner of the file, or as root.");
}

/// Registers the key in the file `next` on the ledger, and makes it the participant's validator key.
Result<void> register_new_key(const Context& context, const ClientConfig& config, const std::string& next,
                              const Validator& fresh) {
  TRY(submit_key_event(context, "node.register", next, fresh.participant, Reason::KEY_EXISTS));
  // Under rules version 1, node.register changes the validator set at once. Later versions also need node.ready.
  TRY_ASSIGN(const auto set, state_of_any_node(config, context.timeout_ms()).read(ledger::voting_set));
  if (!is_validator(set, fresh)) TRY(submit_key_event(context, "node.ready", next, fresh.participant));
  return {};
}

/// Rotates the node key, and returns the path of the old key's backup.
Result<std::string> replace_node_key(const Context& context, const NodeReplaceArguments& arguments) {
  std::error_code status;
  const std::filesystem::path file = std::filesystem::canonical(arguments.file, status);
  if (status)
    return fail(Reason::NOT_FOUND, arguments.file, "the key file does not exist",
                "Specify the file that is set as key_file in the node's configuration.");
  TRY_ASSIGN(const auto old_key, plain_key_in(context, file));
  const std::string next = file.string() + ".next";
  const bool has_next = std::filesystem::exists(next, status);
  const SecretKey generated = SecretKey::generate();
  TRY_ASSIGN(const auto new_key, has_next ? plain_key_in(context, next) : Result<PublicKey>(generated.public_key()));
  const Validator fresh{arguments.party, new_key};

  TRY_ASSIGN(const auto config, load_client_config(context.options));
  RemoteState state = state_of_any_node(config, context.timeout_ms());
  TRY_ASSIGN(const auto set, state.read(ledger::voting_set));
  const bool resumed = is_validator(set, fresh);
  TRY(check_is_node_key(state, set, {arguments.party, old_key}, resumed, arguments.file));
  if (new_key == old_key || (!resumed && set.validators.index_of(new_key)))
    return fail(Reason::BAD_REQUEST, next,
                "the command uses this file for the new key, but the file contains a key that is already in use",
                "Move the file elsewhere, then run the command again.");
  if (!resumed) {
    const prepare::ValidatorChange change{set.validators, prepare::with_replaced_key(set.validators, fresh)};
    TRY(confirm_if_network_stops(context, config, change, arguments.yes));
    if (!has_next) TRY(save_new_key(next, generated));
    TRY(register_new_key(context, config, next, fresh));
  }
  TRY(wait_final_everywhere(context, config));
  return install_new_key(context, next, file, old_key);
}

void print_rotated_key(const Context& context, const std::string& party, const RotatedViewingKey& key) {
  if (context.options.json) {
    boost::json::object result{{"participant", party},
                               {"serial", key.serial},
                               {"public_key", key.public_key},
                               {"file", key.file.string()},
                               {"node_file", nullptr}};
    if (!key.node_file.empty()) result["node_file"] = key.node_file.string();
    context.out << result << '\n';
    return;
  }
  context.out << "Viewing key " << key.serial << " of " << party << " is registered, and is in " << key.file.string()
              << ".\n";
  if (key.node_file.empty())
    context.out << "Next: copy the file to viewing-keys/ beside your node's configuration, for the node's account "
                   "only. Until then,\nthe node cannot open new values.\n";
  else
    context.out << "Your node has a copy in " << key.node_file.string() << ", and needs no restart.\n";
  context.out << "Back up the file now. Without it, you cannot read the values that are encrypted to it.\n";
  if (key.serial > kFirstViewingKeySerial)
    context.out
        << "Keep the earlier keys, which open the earlier values. The ledger accepts values for the previous key for "
        << ledger::kPreviousViewingKeyDays << " more days.\n";
}

}  // namespace

std::vector<CLI::Option*> add_key_review_options(CLI::App& command, KeyReviewArguments& arguments) {
  return {command
              .add_option(
                  "--since", arguments.since,
                  "Earliest possible date or time (UTC) of the theft. Only the log since then is downloaded and listed")
              ->type_name("TIME"),
          command
              .add_option("--revoke-since", arguments.revoke_since,
                          "Like --since, and also end the listed keys that were added since then, and the listed "
                          "viewing keys of any age")
              ->type_name("TIME"),
          command
              .add_option("--keep", arguments.keep,
                          "Do not end this key of yours, or the keys that it registered; repeat for each key")
              ->type_name("KEY")
              ->allow_extra_args(false)};
}

void add_key_review_command(CLI::App& app, Context& context) {
  auto* command = app.get_subcommand("key")->add_subcommand(
      "review", "List all that a stolen key has signed or registered, and end what you do not recognize");
  const auto arguments = std::make_shared<KeyReviewArguments>();
  add_party_option(*command, arguments->party, "Code of the participant whose key was stolen");
  command
      ->add_option("--key", arguments->stolen_key,
                   "The stolen key of an office, administrator, delegate or trader, which --revoke-since also ends "
                   "(default: your former root keys)")
      ->type_name("KEY");
  add_key_review_options(*command, *arguments);
  command
      ->add_option("--revoke", arguments->revoke,
                   "End this listed key, and the keys that it added; repeat for each key")
      ->type_name("KEY")
      ->allow_extra_args(false);
  command
      ->add_option("--undo", arguments->undo,
                   "Take back this log entry, such as a ban, an objection or contact details; repeat for each entry")
      ->type_name("ENTRY")
      ->allow_extra_args(false);
  command->add_flag("--yes,-y", arguments->yes, "Do not ask what to end, or for confirmation");
  command->footer(
      "Ending a viewing key registers up to two new ones. --revoke-since skips the signing keys from the genesis "
      "document or an admission. Without the root key, the command prints what to sign offline. If it is interrupted, "
      "run it again. A "
      "script must check \"complete\" in the output of --json.");
  context.on_run(*command, [&context, arguments]() -> CommandResult {
    TRY_ASSIGN(const auto review, review_keys(context, *arguments));
    if (context.options.json) context.out << review << '\n';
    return ExitCode::kOk;
  });
}

void add_viewing_key_command(CLI::App& app, Context& context) {
  auto* command = app.get_subcommand("key")->add_subcommand(
      "rotate-viewing", "Create, store and register your participant's first or next viewing key");
  const auto arguments = std::make_shared<ViewingKeyArguments>();
  add_party_option(*command, arguments->party, "Your participant; its root key must be in the home folder");
  command
      ->add_option("--node-config", arguments->node_configuration,
                   "Configuration file of your node, which then gets a copy of the key (default: "
                   "/etc/kimberlite/kimberlited.toml or the home folder's node, if it is yours)")
      ->type_name("FILE");
  command->add_flag("--force", arguments->force, "Rotate the key even if it was registered in the last 7 days");
  command->add_flag("--yes,-y")->description("Has no effect, because this command never asks for confirmation");
  command->footer(
      "Run this command once a year, and after your admission to a network with confidential values. It keeps the "
      "earlier keys. If it is interrupted, run it again.");
  context.on_run(*command, [&context, arguments]() -> CommandResult {
    TRY_ASSIGN(const auto key, rotate_viewing_key(context, *arguments));
    print_rotated_key(context, arguments->party, key);
    return ExitCode::kOk;
  });
}

void add_node_key_command(CLI::App& app, Context& context) {
  auto* command = app.get_subcommand("node")->add_subcommand(
      "replace", "Rotate a node's key: generate a new key, register it and replace the key file");
  const auto arguments = std::make_shared<NodeReplaceArguments>();
  command->add_option("FILE", arguments->file, "The node's key file, such as /etc/kimberlite/node.key")->required();
  add_party_option(*command, arguments->party,
                   "Participant that runs the node; its root key must be in the home folder");
  command->add_flag("--yes,-y", arguments->yes,
                    "Do not prompt for confirmation, even if the change halts the network until the node restarts");
  command->footer(
      "FILE must contain the participant's current node key. A backup of the old key is saved in the same folder. "
      "Restart the node afterwards. If the command is interrupted, run it again.");
  context.on_run(*command, [&context, arguments]() -> CommandResult {
    TRY_ASSIGN(const auto backup, replace_node_key(context, *arguments));
    context.print(
        {{"participant", arguments->party}, {"file", arguments->file}, {"backup", backup}},
        "The new key is in " + arguments->file + ". A backup of the old key is in " + backup +
            ".\nNext: restart the node with `systemctl restart kimberlited`. When the node votes with the new "
            "key, delete the\nbackup with `shred -u`.\n");
    return ExitCode::kOk;
  });
}

}  // namespace kimberlite::cli
