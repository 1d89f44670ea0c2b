// The commands `keys new`, `token`, `protect`, `unprotect`, `show` and `prove`, which work on local key files, and
// `whoami`. They never transmit a secret key and never overwrite one key with another.
#include <absl/strings/str_cat.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <filesystem>
#include <memory>
#include <optional>

#include "cli/commands/commands.h"
#include "cli/event/key_review.h"
#include "cli/home/passphrase.h"
#include "cli/home/token_key.h"
#include "cli/home/viewing_keys.h"
#include "cli/nodes/any_node.h"
#include "cli/terminal/context.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/lookups/key_roles.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/crypto/digest.h"
#include "proto/keys/key_claim.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

/// Printed after a key is protected with a passphrase.
constexpr const char* kLostPassphraseWarning =
    "Keep the passphrase safe. If you forget it, the key cannot be recovered.\n";

/// Fails if `file` is a node key. A node starts unattended, so its key cannot have a passphrase.
Result<void> check_not_node_key(const std::string& file) {
  if (std::filesystem::path(file).filename() != "node.key") return {};
  return fail(Reason::BAD_REQUEST, file, "a node key cannot have a passphrase, because the node must start unattended",
              "To encrypt the key with systemd instead, see manual/operations/keys.md.");
}

json::object key_file_to_json(const std::string& file, const PublicKey& key) {
  return {{"file", file}, {"public_key", key.hex()}, {"digest", sha256(key.view()).hex()}};
}

std::string public_key_lines(const PublicKey& key) {
  return absl::StrCat("public key ", key.hex(), "\nkey digest ", sha256(key.view()).hex(), "\n");
}

CommandResult make_key(const Context& context, const std::string& file, bool with_passphrase) {
  std::optional<SecretText> passphrase;
  if (with_passphrase || !context.options.passphrase_file.empty()) {
    TRY(check_not_node_key(file));
    TRY_ASSIGN(auto chosen, new_passphrase(file));
    passphrase.emplace(std::move(chosen));
  }
  const SecretKey key = SecretKey::generate();
  TRY(save_new_key(file, key, passphrase ? &*passphrase : nullptr));
  context.print(key_file_to_json(file, key.public_key()),
                absl::StrCat("Created ", file,
                             " (mode 0600). Keep a backup in a safe place. A node key needs no backup, because you "
                             "replace it if it is lost.\n",
                             public_key_lines(key.public_key()), passphrase ? kLostPassphraseWarning : ""));
  return ExitCode::kOk;
}

CommandResult make_viewing_key(const Context& context, const std::string& file) {
  const ViewingKey key = ViewingKey::generate();
  TRY(save_viewing_key(file, key));
  context.print({{"file", file}, {"public_key", to_hex(key.public_key())}, {"viewing", true}},
                "Created the viewing key " + file + " (mode 0600). Keep a backup in a safe place.\npublic key " +
                    to_hex(key.public_key()) +
                    "\nNext: copy it to your node's viewing-keys/, and register it with `kimberlite key viewing`.\n");
  return ExitCode::kOk;
}

CommandResult make_token_key_file(const Context& context, const std::string& file, const std::string& uri) {
  if (std::filesystem::path(file).filename() == "node.key")
    return fail(Reason::BAD_REQUEST, file,
                "a node key cannot be stored on a hardware token, because the node signs its votes unattended",
                "Create the key with `kimberlite keys new`.");
  TRY_ASSIGN(const auto tested, test_token_key(uri, file, context.err));
  const PublicKey& key = tested.public_key;
  TRY(save_token_key(file, tested.uri, key));
  if (!tested.has_signed)
    context.err << "warning: no PIN was available, so the key has not made a trial signature. Before you register it, "
                   "run `kimberlite keys show --unlock "
                << file << "`.\n";
  json::object result = key_file_to_json(file, key);
  result["trial_signature"] = tested.has_signed;
  context.print(result, "Created " + file + ", which refers to the key on the hardware token.\n" +
                            (tested.has_signed ? "The key made a valid trial signature.\n" : "") +
                            public_key_lines(key));
  return ExitCode::kOk;
}

/// Sets a new passphrase on a key file if `protect` is true, and removes the passphrase otherwise.
CommandResult change_passphrase(const Context& context, const std::string& file, bool protect) {
  TRY(protect ? check_not_node_key(file) : Result<void>());
  if (is_viewing_key_file(file))
    return fail(Reason::BAD_REQUEST, file,
                "a viewing key cannot have a passphrase, because the node reads it unattended",
                "Keep its copies on encrypted storage instead.");
  TRY_ASSIGN(const auto key, load_key(file, context.err));
  if (!key.holds_secret())
    return fail(Reason::BAD_REQUEST, file, "this key is on a hardware token, which uses a PIN instead of a passphrase",
                "Change the PIN with the token's own software.");
  std::optional<SecretText> passphrase;
  if (protect) {
    TRY_ASSIGN(auto chosen, new_passphrase(file));
    passphrase.emplace(std::move(chosen));
  }
  TRY(rewrite_key(file, key, passphrase ? &*passphrase : nullptr));
  context.print({{"file", file}, {"public_key", key.public_key().hex()}, {"passphrase", protect}},
                protect ? "Set a new passphrase on " + file + ".\n" + kLostPassphraseWarning +
                              "Existing copies of the file are not protected by the new passphrase.\n"
                        : "Removed the passphrase from " + file + ". Anyone who can read the file can use the key.\n");
  return ExitCode::kOk;
}

/// Returns the sorted paths of all key files under `folder`.
std::vector<std::string> key_files_under(const std::filesystem::path& folder) {
  std::vector<std::string> files;
  std::error_code status;
  for (std::filesystem::recursive_directory_iterator at(folder, status), end; at != end; at.increment(status))
    if (at->path().extension() == ".key" && at->is_regular_file(status))  // A node.key symlink may be dangling.
      files.push_back(at->path().string());
  std::sort(files.begin(), files.end());
  return files;
}

std::vector<std::string> home_key_files(const std::string& home) {
  return key_files_under(std::filesystem::path(home) / "keys");
}

/// Returns the public key that the file's secret really has. The file's comment may name another.
Result<PublicKey> public_key_by_signing(const Context& context, const std::string& file) {
  TRY_ASSIGN(const auto key, load_key(file, context.err));
  TRY(make_trial_signature(key));
  return key.public_key();
}

CommandResult show_keys(const Context& context, std::vector<std::string> files, bool unlock) {
  if (files.empty()) {
    files = home_key_files(context.options.home);
    for (std::string& file : key_files_under(home_viewing_keys(context.options.home))) files.push_back(std::move(file));
  }
  if (files.empty())
    return fail(Reason::BAD_REQUEST, context.options.home + "/keys", "the home folder contains no key files",
                "Specify another folder with --home, or create a key with `kimberlite keys new`.");
  Table table({"file", "public key", "key digest"});
  json::array list;
  for (const auto& file : files) {
    if (is_viewing_key_file(file)) {
      TRY_ASSIGN(const auto viewing, load_viewing_key(file));
      table.add({file, to_hex(viewing.public_key()), "none (viewing key)"});
      list.push_back(json::object{{"file", file}, {"public_key", to_hex(viewing.public_key())}, {"viewing", true}});
      continue;
    }
    TRY_ASSIGN(const auto key,
               unlock ? public_key_by_signing(context, file) : public_key_for_display(file, context.err));
    table.add({file, key.hex(), sha256(key.view()).hex()});
    list.push_back(key_file_to_json(file, key));
  }
  if (context.options.json)
    context.out << list << '\n';
  else
    table.print(context.out);
  return ExitCode::kOk;
}

struct KeyProofArguments {
  std::string file;
  std::string party;
  std::string use;  ///< one of kKeyUses, or the code of an office, trader, administrator or delegate
  bool admission = false;
};

constexpr std::array kKeyUses{kRootKeyUse, kNodeKeyUse, kObserverKeyUse, kAssignedKeyUse};

/// Returns the claim that the key must sign for the given party and use.
Result<std::string> claim_to_prove(const Context& context, const KeyProofArguments& arguments) {
  const bool is_holder = !std::ranges::contains(kKeyUses, arguments.use);
  if (!is_party_code(arguments.party))
    return fail(Reason::BAD_REQUEST, "--party", "this is not the code of a party",
                "Give the code in capital letters, such as BW.");
  if (is_holder && !is_holder_code(arguments.use))
    return fail(Reason::BAD_REQUEST, "--for", "this is not a use of a key",
                "Give root, node, observer or assigned, or the code of an office, a trader or a delegate in capital "
                "letters, such as BW-AUTHORITY.");
  if (!is_holder || arguments.admission) return key_claim({}, arguments.party, arguments.use);
  auto genesis = load_home_genesis(context.options);
  if (genesis) return key_claim(genesis->chain_id.view(), arguments.party, arguments.use);
  return fail(
      genesis.error().reason, genesis.error().field,
      "a proof for `kimberlite key register` names the network, so it needs a valid genesis.json in the home folder",
      "Choose that folder with --home. If the key is for an offer or an admission, add --admission.");
}

CommandResult prove_key(const Context& context, const KeyProofArguments& arguments) {
  TRY_ASSIGN(const auto claim, as_usage_error(claim_to_prove(context, arguments)));
  TRY_ASSIGN(const auto key, load_key(arguments.file, context.err));
  const std::string public_key = key.public_key().hex();
  const std::string proof = to_hex(key.sign_tagged(kKeyClaimTag, claim).view());
  context.print({{"file", arguments.file}, {"public_key", public_key}, {"proof", proof}}, proof + '\n');
  if (context.options.json) return ExitCode::kOk;
  context.out.flush();
  context.err << "Next: send this proof and the public key " << public_key
              << " to the person who registers the key, who adds the option "
              << (arguments.admission ? "--proof KEY:PROOF" : "--proof PROOF") << ". Neither is secret.\n";
  return ExitCode::kOk;
}

void add_key_proof_command(CLI::App& keys, Context& context) {
  auto* command =
      keys.add_subcommand("prove", "Print a proof that you hold a key, so that another person can register it");
  auto* arguments = context.run_with_arguments(*command, prove_key);
  command->add_option("FILE", arguments->file, "File of the new key")->required();
  command->add_option("--party", arguments->party, "Code of the party for which the key will sign, such as BW")
      ->type_name("CODE")
      ->required();
  command
      ->add_option("--for", arguments->use,
                   "Use of the key: root (an applicant's root key), node, observer, assigned (a key that a motion "
                   "assigns), or the code of an office, a trader, an administrator or a delegate")
      ->type_name("USE")
      ->required();
  command->add_flag("--admission", arguments->admission,
                    "The key is for `kimberlite offer` or `kimberlite participant admit`");
  command->footer(
      "The command needs no network connection. If --for is a code, it needs genesis.json in the "
      "home folder, unless you add --admission.");
}

Result<std::string> permissions_of_key(NodeClient& node, v1::KeyRecord key) {
  if (key.revoked_ms() != 0) return "none (revoked)";
  TRY_ASSIGN(const bool has_ended, apply_end_with_root_key(node, key));
  if (has_ended) return "none (ended with the root key)";
  if (key.awaits_approval()) return "none (awaits approval)";
  if (ledger::is_administrator(key)) return "manage office keys";
  if (key.exporting()) return key.importing() ? "export, import" : "export";
  return key.importing() ? "import" : "";
}

/// Prints the owner and permissions that the ledger records for each key in the home folder.
CommandResult who_am_i(const Context& context) {
  TRY_ASSIGN(auto config, load_client_config(context.options));
  for (NodeAddress& node : config.nodes)
    node.access_key.reset();  // Looking up a known public key needs no access token.
  Table table({"party", "holder", "kind", "permissions", "file"});
  json::array list;
  for (const std::string& file : home_key_files(context.options.home)) {
    TRY_ASSIGN(const auto key, public_key_for_display(file, context.err));
    TRY_ASSIGN(const auto value, value_at_any_node(config, context.timeout_ms(), "key/" + key.hex()));
    v1::KeyRecord record;
    // Skip keys that the ledger does not list, such as recovery keys and keys of other networks.
    if (!value || !record.ParseFromString(*value)) continue;
    const auto may =
        call_any_node(config, context.timeout_ms(), [&](NodeClient& node) { return permissions_of_key(node, record); });
    TRY(may);
    const json::object shown = message_to_json(record);
    table.add({record.party(), record.holder(), text_at(shown, "kind"), *may, file});
    list.push_back(shown);
  }
  if (context.options.json)
    context.out << list << '\n';
  else if (table.empty())
    context.out << "None of the keys in " << context.options.home << "/keys is registered on the ledger.\n";
  else
    table.print(context.out);
  return ExitCode::kOk;
}

}  // namespace

void add_key_commands(CLI::App& app, Context& context) {
  auto* keys = app.add_subcommand("keys", "Create, protect and inspect key files")->require_subcommand(1);
  auto* make = keys->add_subcommand("new", "Generate a key and save it in a new file");
  const auto file = std::make_shared<std::string>();
  make->add_option("FILE", *file,
                   "Key file to create, such as keys/BW/body-BW-AUTHORITY.key; an existing file is never overwritten")
      ->required();
  const auto with_passphrase = std::make_shared<bool>(false);
  auto* passphrase =
      make->add_flag("--passphrase", *with_passphrase, "Prompt for a passphrase and encrypt the key with it");
  const auto viewing = std::make_shared<bool>(false);
  make->add_flag("--viewing", *viewing,
                 "Generate a viewing key, which decrypts confidential values, instead of a signing key")
      ->excludes(passphrase);
  context.on_run(*make, [&context, file, with_passphrase, viewing] {
    return *viewing ? make_viewing_key(context, *file) : make_key(context, *file, *with_passphrase);
  });
  auto* token = keys->add_subcommand(
      "token",
      "Create a key file that refers to a key on a smart card, hardware token or HSM, after a trial signature");
  const auto uri = std::make_shared<std::string>();
  token->add_option("FILE", *file, "Key file to create, such as keys/BW/root.key")->required();
  token->add_option("URI", *uri, "PKCS#11 URI of an Ed25519 key, such as \"pkcs11:token=Ministry;object=root\"")
      ->required();
  context.on_run(*token, [&context, file, uri] { return make_token_key_file(context, *file, *uri); });
  for (const bool protect : {true, false}) {
    auto* command =
        keys->add_subcommand(protect ? "protect" : "unprotect", protect ? "Set or change the passphrase of a key file"
                                                                        : "Remove the passphrase from a key file");
    const auto which = std::make_shared<std::string>();
    command->add_option("FILE", *which, "Key file to modify in place")->required();
    context.on_run(*command, [&context, which, protect] { return change_passphrase(context, *which, protect); });
  }
  auto* whoami = app.add_subcommand("whoami", "Show the owner and permissions of each key in the home folder");
  context.on_run(*whoami, [&context] { return who_am_i(context); });
  auto* show = keys->add_subcommand("show", "Show the public keys of key files, never the secret keys");
  const auto files = std::make_shared<std::vector<std::string>>();
  show->add_option("FILE", *files, "Key files to show (default: all key files in the home folder)");
  const auto unlock = std::make_shared<bool>(false);
  show->add_flag("--unlock", *unlock, "Ask for each key's passphrase or PIN, and check that the key can sign");
  context.on_run(*show, [&context, files, unlock] { return show_keys(context, *files, *unlock); });
  add_key_proof_command(*keys, context);
}

}  // namespace kimberlite::cli
