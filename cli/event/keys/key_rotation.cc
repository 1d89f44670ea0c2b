#include "cli/event/keys/key_rotation.h"

#include <algorithm>
#include <utility>

#include "cli/event/event_submission.h"
#include "cli/home/files.h"
#include "cli/home/viewing_keys.h"
#include "cli/network/local_node.h"
#include "cli/network/network_template.h"
#include "cli/nodes/any_node.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/state_key.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"

namespace kimberlite::cli {
namespace {

/// Returns the file whose presence shows that the registration of a viewing key has begun and not finished.
std::filesystem::path rotation_marker(const Context& context, const std::string& party, std::uint32_t serial) {
  return home_viewing_key_file(context.options.home, party, serial).replace_extension(".pending");
}

/// Fails unless the network has confidential values and the home folder has the participant's root key.
Result<void> check_can_rotate(const Context& context, const GenesisDocument& genesis, const std::string& party) {
  if (!has_confidential_values(*genesis.genesis))
    return fail(Reason::NOT_CONFIDENTIAL, "key rotate-viewing",
                "this network has plaintext values, so it needs no viewing keys", "Check --home.");
  if (!is_participant_code(party))
    return fail(Reason::BAD_REQUEST, "--as", "only a participant has a viewing key", "Give its code, such as BW.");
  const std::filesystem::path root = std::filesystem::path(context.options.home) / "keys" / party / "root.key";
  if (std::error_code status; std::filesystem::exists(root, status)) return {};
  return fail(Reason::BAD_REQUEST, root.string(),
              "the root key must sign the registration, but this file does not exist",
              "Check --as and --home. If the root key is offline, use `kimberlite keys new FILE --viewing` and "
              "`kimberlite key viewing`.");
}

/// Fails if the current key was registered so recently that the user may not know of it, or that the key before it
/// still counts.
Result<void> check_not_just_rotated(const Context& context, const ClientConfig& config, const GenesisDocument& genesis,
                                    const v1::ViewingKeyRecord& record) {
  if (record.from_ms() <= genesis.genesis->genesis_time_ms() && record.earlier().empty()) return {};
  TRY_ASSIGN(const auto status, status_of_any_node(config, context.timeout_ms()));
  if (status.ledger_time_ms() >= record.from_ms() + ledger::kPreviousViewingKeyDays * kDayMs) return {};
  return fail(Reason::BAD_REQUEST, "--force",
              record.participant() + " already registered viewing key " + std::to_string(record.serial()) + " at " +
                  format_time(TimeMs{record.from_ms()}) + ", less than " +
                  std::to_string(ledger::kPreviousViewingKeyDays) + " days ago, so nothing was changed",
              "If a key is lost or stolen, add --force. Events that were signed for an earlier key are then refused at "
              "once, and pending corrections of prices may have to be withdrawn and proposed again.");
}

}  // namespace

Result<std::uint64_t> submit_key_event(const Context& context, std::string_view action, const std::string& file,
                                       const std::string& party, std::optional<Reason> already_sent) {
  TRY_ASSIGN(auto config, load_client_config(context.options));
  TRY_ASSIGN(auto genesis, load_home_genesis(context.options));
  const auto verb = std::ranges::find(event_verbs(), event_kind_named(action), &EventVerb::event);
  EventArguments arguments;
  arguments.first = file;
  arguments.party = party;
  arguments.yes = true;
  arguments.quorum_checked = true;
  // Create an empty value, as the parser does for an omitted option.
  for (const EventOption& option : verb->options) arguments.texts[option.flag];
  EventSession session(context, std::move(config), std::move(genesis), arguments);
  TRY_ASSIGN(const auto draft, draft_of_verb(session, *verb));
  TRY_ASSIGN(const SubmittedEvent submission, submit_draft(session, draft));
  const Verdict& verdict = submission.verdict;
  if (!verdict.refusal) {
    (context.options.json ? context.err : context.out)
        << "accepted " << action << ": final in block " << verdict.height << '\n';
    return verdict.height;
  }
  if (verdict.refusal->error().reason == already_sent) return 0;
  return std::unexpected(verdict.refusal->error());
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
  const auto fetch = [&](NodeClient& client) { return client.value(ledger::key_of<v1::ViewingKeyRecord>(party)); };
  TRY_ASSIGN(const auto value, call_any_node(config, context.timeout_ms(), fetch));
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
  const auto copy = node ? install_viewing_key(*node, file.filename().string(), key) : std::filesystem::path();
  if (names_node) TRY(copy);
  if (!copy) context.err << "warning: the node did not get the key: " << copy.error().to_string() << '\n';
  if (!resumed) TRY(write_new_file(marker, ""));
  TRY_ASSIGN(const std::uint64_t height,
             is_registered ? Result<std::uint64_t>(0)
                           : submit_key_event(context, "key.viewing", to_hex(key.public_key()), party));
  std::filesystem::remove(marker, status);
  return RotatedViewingKey{serial, to_hex(key.public_key()), file, copy.value_or(""), height};
}

}  // namespace kimberlite::cli
