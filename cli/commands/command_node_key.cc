// The commands `node replace` and `key rotate-viewing`, which rotate the keys that a node holds. They can be run again
// after an interruption.
#include <sys/stat.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <thread>

#include "cli/commands/commands.h"
#include "cli/event/confirmation.h"
#include "cli/event/event_submission.h"
#include "cli/home/files.h"
#include "cli/home/viewing_keys.h"
#include "cli/home/wallet.h"
#include "cli/import/validator_change.h"
#include "cli/network/local_node.h"
#include "cli/network/network_template.h"
#include "cli/nodes/any_node.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "node/ledger/values/encrypted_values.h"
#include "node/ledger/voting_set.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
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

/// Returns a view of the ledger that reads each record once, from any node.
RemoteState ledger_view(const Context& context, const ClientConfig& config) {
  return RemoteState([&context, &config](const std::string& key) {
    return call_any_node(config, context.timeout_ms(), [&](NodeClient& node) { return node.value(key); });
  });
}

bool is_validator(const ledger::VotingSet& set, const Validator& node) {
  return std::ranges::find(set.validators.all(), node) != set.validators.all().end();
}

/// Returns the public key in `file`. Fails if the key has a passphrase or is on a token, because a node cannot use it.
Result<PublicKey> plain_key_in(const Context& context, const std::filesystem::path& file) {
  TRY_ASSIGN(const auto stored, read_stored_key(file, context.err));
  if (!stored.needs_unlocking()) return std::get<SecretKey>(stored.key).public_key();
  return fail(Reason::BAD_REQUEST, file.string(),
              "this key has a passphrase or is on a hardware token, so it is not a node key. Specify the file that is "
              "set as key_file in the node's configuration.");
}

/// Fails unless the key file, whose key is in `old`, holds the participant's current node key. Set `resumed` if an
/// interrupted run has already replaced that key on the ledger. A former node key of the participant is then accepted,
/// too.
Result<void> check_is_node_key(RemoteState& state, const ledger::VotingSet& set, const Validator& old, bool resumed,
                               const std::string& file) {
  if (is_validator(set, old) ||
      std::ranges::find(set.candidates, old, &ledger::Candidate::node) != set.candidates.end())
    return {};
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
  return fail(
      Reason::BAD_REQUEST, file,
      "this file contains " + held + ", not the current node key of " + old.participant +
          ". Nothing was changed. Specify the file that is set as key_file in the node's configuration. If the node "
          "key is lost, use `kimberlite node register` and `kimberlite node ready`.");
}

/// Prints a warning if the key change would halt the network until this node restarts. In that case a user at a
/// terminal is asked to confirm, and the function fails if the user declines.
Result<void> confirm_if_network_stops(const Context& context, const ClientConfig& config, const ValidatorChange& change,
                                      bool yes) {
  TRY_ASSIGN(const auto status,
             call_any_node(config, context.timeout_ms(), [](NodeClient& node) { return node.status(); }));
  const auto warning = quorum_warning(change, status);
  if (!warning) return {};
  context.err << "warning: " << *warning << '\n';
  if (yes || context.options.json || !on_terminal() || confirm_sending(context)) return {};
  return fail(Reason::BAD_REQUEST, "node replace",
              "you did not confirm, so nothing was sent. To replace the node key, run the command again when more "
              "validators are online.");
}

/// Submits the event named `action` for the key in `file`. `already_sent` is the refusal reason which shows that an
/// earlier run has submitted the event. Such a refusal counts as success.
Result<void> submit_key_event(const Context& context, std::string_view action, const std::string& file,
                              const std::string& party, std::optional<Reason> already_sent = std::nullopt) {
  TRY_ASSIGN(auto config, load_client_config(context.options));
  TRY_ASSIGN(auto genesis, load_home_genesis(context.options));
  const auto verb =
      std::ranges::find_if(event_verbs(), [&](const EventVerb& one) { return one.event->name == action; });
  EventArguments arguments;
  arguments.first = file;
  arguments.party = party;
  arguments.yes = true;
  arguments.quorum_checked = true;
  // Create an empty value, as the parser does for an omitted option.
  for (const EventOption& option : verb->options) arguments.texts[option.flag];
  EventSubmission submission(context, std::move(config), std::move(genesis));
  TRY_ASSIGN(const auto verdict, submission.submit(*verb, arguments));
  if (!verdict.refusal) {
    context.out << "accepted " << action << ": final in block " << verdict.height << '\n';
    return {};
  }
  const Reason reason = reason_from_name(verdict.refusal->reason).value_or(Reason::BAD_REQUEST);
  if (reason == already_sent) return {};
  return fail(reason, verdict.refusal->field, verdict.refusal->message);
}

/// Waits until every online validator has reached the current final height. Until then the old key's votes are needed.
Result<void> wait_final_everywhere(const Context& context, const ClientConfig& config) {
  std::string late;
  std::uint64_t height = 0;
  for (int attempt = 0; attempt < kFinalityPollsMax; ++attempt) {
    TRY_ASSIGN(const auto status,
               call_any_node(config, context.timeout_ms(), [](NodeClient& node) { return node.status(); }));
    if (height == 0) height = status.final_height();
    // A node that is catching up lists no validators.
    late = status.validators().empty() && !status.progressing() ? " " + status.participant() : "";
    for (const auto& validator : status.validators())
      if (!validator.away() && validator.final_height() < height) late += " " + validator.participant();
    if (late.empty()) return {};
    std::this_thread::sleep_for(kFinalityPollInterval);
  }
  return fail(Reason::UNAVAILABLE, "node replace",
              "these validators have not finalized the key change yet:" + late +
                  ". The node still uses its old key. Leave it running, and run the same command again.");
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
    return fail(Reason::BAD_REQUEST, file.string(),
                "the file changed while the command was running, so it was not overwritten. The new key is in " +
                    next.string() + ". Restore the old key to the file, then run the command again.");
  std::string backup = file.string() + ".replaced-" + old_key.hex().substr(0, kBackupNameDigits);
  // An interrupted run may have written the backup already.
  if (const auto kept = plain_key_in(context, backup); !kept || *kept != old_key) TRY(save_new_key(backup, key));
  if (copy_owner_and_mode(file, backup) && copy_owner_and_mode(file, next) && sync_to_disk(next) &&
      move_file(next, file, IfExists::kReplace))
    return backup;
  return fail(Reason::STORE_IO, file.string(),
              "cannot replace this file with the new key in " + next.string() +
                  ". Run the command again as the owner of the file, or as root.");
}

/// Registers the key in the file `next` on the ledger, and makes it the participant's validator key.
Result<void> register_new_key(const Context& context, const ClientConfig& config, const std::string& next,
                              const Validator& fresh) {
  TRY(submit_key_event(context, "node.register", next, fresh.participant, Reason::KEY_EXISTS));
  // Under rules version 1, node.register changes the validator set at once. Later versions also need node.ready.
  TRY_ASSIGN(const auto set, ledger_view(context, config).read(ledger::voting_set));
  return is_validator(set, fresh) ? Result<void>() : submit_key_event(context, "node.ready", next, fresh.participant);
}

/// Rotates the node key, and returns the path of the old key's backup.
Result<std::string> replace_node_key(const Context& context, const NodeReplaceArguments& arguments) {
  std::error_code status;
  const std::filesystem::path file = std::filesystem::canonical(arguments.file, status);
  if (status)
    return fail(Reason::NOT_FOUND, arguments.file,
                "the key file does not exist. Specify the file that is set as key_file in the node's configuration.");
  TRY_ASSIGN(const auto old_key, plain_key_in(context, file));
  const std::string next = file.string() + ".next";
  const bool has_next = std::filesystem::exists(next, status);
  const SecretKey generated = SecretKey::generate();
  TRY_ASSIGN(const auto new_key, has_next ? plain_key_in(context, next) : Result<PublicKey>(generated.public_key()));
  const Validator fresh{arguments.party, new_key};

  TRY_ASSIGN(const auto config, load_client_config(context.options));
  RemoteState state = ledger_view(context, config);
  TRY_ASSIGN(const auto set, state.read(ledger::voting_set));
  const bool resumed = is_validator(set, fresh);
  TRY(check_is_node_key(state, set, {arguments.party, old_key}, resumed, arguments.file));
  if (new_key == old_key || (!resumed && set.validators.index_of(new_key)))
    return fail(Reason::BAD_REQUEST, next,
                "the command uses this file for the new key, but the file contains a key that is already in use. "
                "Move the file elsewhere, then "
                "run the command again.");
  if (!resumed) {
    const ValidatorChange change{set.validators, guidance::with_replaced_key(set.validators, fresh)};
    TRY(confirm_if_network_stops(context, config, change, arguments.yes));
    if (!has_next) TRY(save_new_key(next, generated));
    TRY(register_new_key(context, config, next, fresh));
  }
  TRY(wait_final_everywhere(context, config));
  return install_new_key(context, next, file, old_key);
}

struct ViewingKeyArguments {
  std::string party;
  std::string node_configuration;
  bool force = false;
};

struct RotatedViewingKey {
  std::uint32_t serial{};
  std::string public_key;
  std::filesystem::path file;
  std::filesystem::path node_file;  ///< empty if the node did not get the key
};

/// Returns the file whose presence shows that the registration of a viewing key has begun and not finished.
std::filesystem::path rotation_marker(const Context& context, const std::string& party, std::uint32_t serial) {
  return home_viewing_key_file(context.options.home, party, serial).replace_extension(".pending");
}

/// Fails unless the network has confidential values and the home folder has the participant's root key.
Result<void> check_can_rotate(const Context& context, const GenesisDocument& genesis, const std::string& party) {
  if (!has_confidential_values(*genesis.genesis))
    return fail(Reason::NOT_CONFIDENTIAL, "key rotate-viewing",
                "this network has plaintext values, so it needs no viewing keys. Check --home.");
  if (!is_participant_code(party))
    return fail(Reason::BAD_REQUEST, "--as", "only a participant has a viewing key. Give its code, such as BW.");
  const std::filesystem::path root = std::filesystem::path(context.options.home) / "keys" / party / "root.key";
  if (std::error_code status; std::filesystem::exists(root, status)) return {};
  return fail(Reason::BAD_REQUEST, root.string(),
              "the root key must sign the registration, but this file does not exist. Check --as and --home. If the "
              "root key is offline, use `kimberlite keys new FILE --viewing` and `kimberlite key viewing`.");
}

/// Fails if the current key was registered so recently that the user may not know of it, or that the key before it
/// still counts.
Result<void> check_not_just_rotated(const Context& context, const ClientConfig& config, const GenesisDocument& genesis,
                                    const v1::ViewingKeyRecord& record) {
  if (record.from_ms() <= genesis.genesis->genesis_time_ms() && record.earlier().empty()) return {};
  TRY_ASSIGN(const auto status,
             call_any_node(config, context.timeout_ms(), [](NodeClient& node) { return node.status(); }));
  if (status.ledger_time_ms() >= record.from_ms() + ledger::kPreviousViewingKeyDays * kDayMs) return {};
  return fail(Reason::BAD_REQUEST, "--force",
              record.participant() + " already registered viewing key " + std::to_string(record.serial()) + " at " +
                  format_time(TimeMs{record.from_ms()}) + ", less than " +
                  std::to_string(ledger::kPreviousViewingKeyDays) +
                  " days ago, so nothing was changed. If a key is lost or stolen, add --force. Events that were signed "
                  "for an earlier key are then refused at once.");
}

/// Copies the key to the participant's node on this machine. Returns the path of the copy, or "" if there is no such
/// node.
Result<std::filesystem::path> copy_to_node(const Context& context, const std::optional<LocalNode>& node,
                                           bool is_required, const std::filesystem::path& file, const ViewingKey& key) {
  if (!node) return std::filesystem::path();
  auto copy = install_viewing_key(*node, file.filename().string(), key);
  if (copy || is_required) return copy;
  context.err << "warning: the node did not get the key: " << copy.error().to_string() << '\n';
  return std::filesystem::path();
}

Result<RotatedViewingKey> rotate_viewing_key(const Context& context, const ViewingKeyArguments& arguments) {
  const std::string& party = arguments.party;
  TRY_ASSIGN(const auto genesis, load_home_genesis(context.options));
  TRY(check_can_rotate(context, genesis, party));
  const bool names_node = !arguments.node_configuration.empty();
  std::optional<LocalNode> node;
  if (names_node) {
    TRY_ASSIGN(auto named, read_local_node(arguments.node_configuration, party, genesis.chain_id));
    node = std::move(named);
  } else {
    node = find_local_node(context.options.home, party, genesis.chain_id);
  }
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  TRY_ASSIGN(const auto value, ledger_view(context, config).read([&](const StateReader& records) {
    return records.get(ledger::key_of<v1::ViewingKeyRecord>(party));
  }));
  v1::ViewingKeyRecord record;
  if (value) record.ParseFromString(*value);

  std::error_code status;
  const auto current = load_viewing_key(home_viewing_key_file(context.options.home, party, record.serial()));
  const bool is_registered = current && current->public_key() == record.public_key() &&
                             std::filesystem::exists(rotation_marker(context, party, record.serial()), status);
  const std::uint32_t serial = record.serial() + (is_registered ? 0 : 1);
  const std::filesystem::path marker = rotation_marker(context, party, serial);
  const bool resumed = std::filesystem::exists(marker, status);
  if (!resumed && !arguments.force) TRY(check_not_just_rotated(context, config, genesis, record));

  // Values may be encrypted to the key from the moment of its registration, so it must be on disk before.
  const std::filesystem::path file = home_viewing_key_file(context.options.home, party, serial);
  if (!resumed && serial > kFirstViewingKeySerial && std::filesystem::exists(file, status))
    context.err << "warning: " << file.string()
                << " already exists, so its key is registered instead of a new one. If others may know that key, "
                   "rotate again with --force.\n";
  TRY_ASSIGN(const auto key, find_or_create_viewing_key(file));
  TRY_ASSIGN(auto node_file, copy_to_node(context, node, names_node, file, key));
  if (!resumed) TRY(write_new_file(marker, ""));
  if (!is_registered) {
    const Context quiet{context.options, context.options.json ? context.err : context.out, context.err, {}};
    TRY(submit_key_event(quiet, "key.viewing", to_hex(key.public_key()), party));
  }
  std::filesystem::remove(marker, status);
  return RotatedViewingKey{serial, to_hex(key.public_key()), file, std::move(node_file)};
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

void add_viewing_key_command(CLI::App& app, Context& context) {
  auto* command = app.get_subcommand("key")->add_subcommand(
      "rotate-viewing", "Create, store and register your participant's first or next viewing key");
  const auto arguments = std::make_shared<ViewingKeyArguments>();
  command->add_option("--as", arguments->party, "Your participant; its root key must be in the home folder")
      ->type_name("CODE")
      ->required();
  command
      ->add_option("--node-config", arguments->node_configuration,
                   "Configuration file of your node, which then gets a copy of the key (default: "
                   "/etc/kimberlite/kimberlited.toml or the home folder's node, if it is yours)")
      ->type_name("FILE");
  command->add_flag("--force", arguments->force, "Rotate the key even if it was registered in the last 7 days");
  command->footer(
      "Run this command once a year, and after your admission to a network with confidential values. It keeps the "
      "earlier keys. If it is interrupted, run it again.");
  command->callback([&context, arguments] {
    context.action = [&context, arguments] {
      const auto key = rotate_viewing_key(context, *arguments);
      if (!key) return context.report(key.error());
      print_rotated_key(context, arguments->party, *key);
      return ExitCode::kOk;
    };
  });
}

void add_node_key_command(CLI::App& app, Context& context) {
  auto* command = app.get_subcommand("node")->add_subcommand(
      "replace", "Rotate a node's key: generate a new key, register it and replace the key file");
  const auto arguments = std::make_shared<NodeReplaceArguments>();
  command->add_option("FILE", arguments->file, "The node's key file, such as /etc/kimberlite/node.key")->required();
  command
      ->add_option("--as", arguments->party, "Participant that runs the node; its root key must be in the home folder")
      ->type_name("CODE")
      ->required();
  command->add_flag("--yes,-y", arguments->yes,
                    "Do not prompt for confirmation, even if the change halts the network until the node restarts");
  command->footer(
      "FILE must contain the participant's current node key. A backup of the old key is saved in the same folder. "
      "Restart the node afterwards. If the command is interrupted, run it again.");
  command->callback([&context, arguments] {
    context.action = [&context, arguments] {
      const auto backup = replace_node_key(context, *arguments);
      if (!backup) return context.report(backup.error());
      context.out << "The new key is in " << arguments->file << ". A backup of the old key is in " << *backup
                  << ".\nNext: restart the node with `systemctl restart kimberlited`. When the node votes with the new "
                     "key, delete the\nbackup with `shred -u`.\n";
      return ExitCode::kOk;
    };
  });
}

}  // namespace kimberlite::cli
