#include "node/runtime/daemon/startup.h"

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <functional>
#include <set>
#include <sstream>
#include <system_error>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/genesis_state.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/ledger/voting_set.h"
#include "node/office/ownership.h"
#include "node/runtime/core/voting_eligibility.h"
#include "node/runtime/daemon/confirmed_checks.h"
#include "node/runtime/daemon/key_ties.h"
#include "node/runtime/daemon/restored_key.h"
#include "node/runtime/platform/log.h"
#include "proto/base/civil_time.h"
#include "proto/base/files.h"
#include "proto/confidential/viewing_key.h"
#include "proto/crypto/signature_rules.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/keys/key_file.h"
#include "proto/keys/protected_key.h"
#include "storage/read_only_store.h"
#include "storage/store_import.h"

namespace kimberlite::runtime {
namespace {

constexpr std::size_t kKeyFileBytesMax = 64 * 1024;
// This release did not exist before this time, so a clock that shows an earlier time has not been set.
constexpr TimeMs kEarliestPlausibleTime{1'767'225'600'000};  // 2026-01-01T00:00:00Z
constexpr std::int64_t kClockBehindMaxMs = 60'000;
// Number of hex digits of the public key that appear in the journal's file name.
constexpr std::size_t kJournalNameKeyChars = 16;

Result<std::string> read_configured_file(const std::filesystem::path& file, std::string_view what) {
  std::ifstream stream(file, std::ios::binary);
  if (!stream)
    return fail(Reason::BAD_CONFIGURATION, file.string(), "cannot read " + std::string(what),
                "Check the path in the configuration and the file's permissions.");
  std::stringstream text;
  text << stream.rdbuf();
  return text.str();
}

// Fails if the key belongs to another participant. An unknown key is accepted, because a later block may register it.
Result<void> check_owner(const ValidatorSet& validators, const PublicKey& key, const std::string& participant) {
  const auto index = validators.index_of(key);
  if (!index || validators[*index].participant == participant) return {};
  return fail(Reason::UNKNOWN_KEY, "node.participant",
              "the node key belongs to " + validators[*index].participant + ", not to " + participant,
              "Correct node.participant or node.key_file.");
}

Result<void> check_clock_and_rules(const storage::Snapshot& state, TimeMs now) {
  TRY(check_clock(now, state.tip().block_time_ms));
  if (const auto rules = ledger::newest_rules(state); rules.number() > ledger::newest_supported_rules_version())
    return std::unexpected(ledger::rules_too_new_error(rules));
  return {};
}

Error lost_journal(const std::filesystem::path& path, const std::string& what) {
  return {Reason::JOURNAL_MISSING, path.string(),
          "the vote journal " + what + ", so this node's key must not vote again",
          "Without that record of its earlier votes, the node could contradict them. Give the node a new key with "
          "`kimberlite node replace`."};
}

/// Opens or inspects a journal, which may not exist yet, and returns true if it is new.
using JournalReader = std::function<Result<bool>(const std::filesystem::path& path, bool exists)>;

// If a journal that once existed is missing or damaged, the key may have cast votes of which the node has no record.
// Returns why the key must not vote, or an empty string if it may. An error keeps the node from starting.
Result<std::string> why_key_must_not_vote(const std::filesystem::path& data_dir, const PublicKey& key,
                                          const storage::KeyHistory& history, const std::set<PublicKey>& validator_keys,
                                          const JournalReader& read) {
  if (history.is_retired) return key_retired_error().to_string();
  if (const auto allowed = check_restored_key(data_dir, key, validator_keys); !allowed)
    return allowed.error().to_string();
  const auto path = journal_path(data_dir, key);
  std::error_code unknown;
  const bool exists = std::filesystem::exists(path, unknown);
  if (unknown) return io_failure(path, "the file cannot be read", unknown.value());
  if (!exists && history.has_had_journal) return lost_journal(path, "is missing").to_string();
  const auto is_new = read(path, exists);
  if (!is_new && is_new.error().reason == Reason::JOURNAL_CORRUPT) return is_new.error().to_string();
  TRY(is_new);
  return *is_new && history.has_had_journal ? lost_journal(path, "contains only zeros").to_string() : "";
}

// Opens the key's vote journal, or creates it on the key's first use. If the key must not vote, the node gets no
// journal, and starts as a follower.
Result<void> open_journal(Startup& out, const Configuration& configuration) {
  const PublicKey& key = out.key.public_key();
  const storage::KeyHistory history{out.store->journal_created(key), out.store->key_retired(key)};
  const auto validator_keys = validator_keys_of(out.genesis, *out.store->snapshot(), configuration.participant);
  if (!history.is_retired) forget_registered_key(configuration.data_dir, validator_keys);
  std::unique_ptr<storage::VoteJournal> journal;
  const auto open = [&](const std::filesystem::path& path, bool exists) -> Result<bool> {
    TRY_ASSIGN(auto file,
               exists ? storage::open_journal_file(path) : storage::create_journal_file(path, storage::kJournalBytes));
    TRY_ASSIGN(journal, storage::VoteJournal::open(std::move(file), key));
    return journal->is_new();
  };
  TRY_ASSIGN(out.follower_reason, why_key_must_not_vote(configuration.data_dir, key, history, validator_keys, open));
  if (!out.follower_reason.empty()) return {};
  if (!history.has_had_journal) TRY(out.store->set_journal_created(key));
  out.journal = std::move(journal);
  return {};
}

// Returns why the node would not vote after its next start, or an empty string if it would.
Result<std::string> check_next_vote(const Configuration& configuration, const Identity& identity,
                                    const storage::Snapshot& state) {
  const PublicKey& key = identity.key.public_key();
  TRY_ASSIGN(const auto history, storage::read_key_history(configuration.data_dir / "store", key));
  const auto inspect = [&key](const std::filesystem::path& path, bool exists) {
    return exists ? storage::VoteJournal::inspect(path, key) : Result<bool>(true);
  };
  const auto validator_keys = validator_keys_of(identity.genesis, state, configuration.participant);
  TRY_ASSIGN(auto why, why_key_must_not_vote(configuration.data_dir, key, history, validator_keys, inspect));
  if (!why.empty() || office::is_current_node(state, configuration.participant, key)) return why;
  return "the key in " + configuration.key_file.string() + " is not the node key that this node's log has for " +
         configuration.participant +
         ", so the node cannot vote with it. If the file was overwritten, put the right key back before the next "
         "start. If the key is new, register it with `kimberlite node register`, and let the node catch up.";
}

StoreChecks check_store_once(const Configuration& configuration, const Identity& identity, TimeMs now) {
  const auto check_key = [&](const ValidatorSet& validators) {
    return check_owner(validators, identity.key.public_key(), configuration.participant);
  };
  // Unlike open_while_running(), this notices a missing file.
  const auto state = storage::open_read_only(configuration.data_dir / "store", identity.genesis.chain_id);
  if (!state) return {std::unexpected(state.error()), check_key(identity.genesis.validators)};
  if (!*state) return {std::optional<Height>(), check_key(identity.genesis.validators)};
  StoreChecks checks{std::optional((*state)->tip().height), check_key(ledger::voting_set(**state).validators)};
  if (const auto usable = check_clock_and_rules(**state, now); !usable) checks.height = std::unexpected(usable.error());
  const auto why = check_next_vote(configuration, identity, **state);
  checks.vote_problem = why ? *why : why.error().to_string();
  return checks;
}

Result<void> set_up_signature_checks(const Configuration& configuration) {
  TRY(check_signature_library());
  frequent_signers().set_libsodium_only(configuration.libsodium_only);
  if (configuration.libsodium_only) return {};
  auto checked = check_fast_verification();
  if (!checked) checked.error().message.add_remedy("Set node.libsodium_only = true, and report this as a bug.");
  return checked;
}

// Opens the store. If the genesis file differs from the store's document only in its line ends, corrects `genesis`.
Result<std::unique_ptr<storage::Store>> open_store_of(const Configuration& configuration, GenesisDocument& genesis) {
  const auto open = [&] {
    return storage::Store::open({configuration.data_dir / "store", genesis.chain_id, ledger::genesis_state(genesis)});
  };
  auto store = open();
  if (store || store.error().reason != Reason::STORE_OTHER_NETWORK) return store;
  TRY_ASSIGN(auto stored, genesis_for_store(configuration, genesis));
  if (stored.genesis.chain_id == genesis.chain_id) return store;
  log_event(Level::kWarn, "genesis_line_ends",
            {{"file", configuration.genesis_file.string()},
             {"why", "the node uses the chain id in its store, because " +
                         explain_layout_mismatch(genesis, stored.genesis.chain_id.hex()).text()}});
  genesis = std::move(stored.genesis);
  return open();
}

}  // namespace

Result<SecretKey> read_key_file(const std::filesystem::path& file) {
  const auto read = read_key_text(file, kKeyFileBytesMax);
  if (!read) {
    const bool forbidden = errno == EACCES;
    return fail(Reason::BAD_CONFIGURATION, file.string(),
                forbidden ? Explanation("the user that runs the node has no permission to read the key file",
                                        "Make that user the file's owner, for example with `chown kimberlite: FILE`.")
                          : Explanation("cannot read the key file",
                                        "Check the path in node.key_file. If the key is lost or destroyed, run "
                                        "`kimberlited setup` with --restore BACKUP or --new-key."));
  }
  if (read->world_readable) {
    log_event(Level::kWarn, "key_file_open_to_all",
              {{"file", file.string()},
               {"why", "every user on this machine can read the node's key file. Restrict it with `chmod 600`."}});
  }
  const SecretText normal = normalize_key_file(read->text.view());
  std::string_view text = normal.view();
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    if (line.starts_with(kProtectedKeyLinePrefix))
      return fail(Reason::BAD_CONFIGURATION, file.string(),
                  "the key file has a passphrase, but a node must be able to start unattended",
                  "Remove the passphrase with `kimberlite keys unprotect " + file.string() +
                      "`. To keep the file encrypted with systemd instead, see manual/operations/keys.md.");
    if (line.starts_with("kimberlite-key-token-"))
      return fail(Reason::BAD_CONFIGURATION, file.string(),
                  "the key is on a hardware token, but a node needs its key in a file to sign votes",
                  "Create a key file with `kimberlite keys new`, and register that key.");
    if (line.starts_with(kViewingKeyLinePrefix))
      return fail(Reason::BAD_CONFIGURATION, file.string(), "the file contains a viewing key, which cannot sign votes",
                  "Move it to viewing-keys/, and set node.key_file to the node key.");
    if (!line.starts_with(kKeyLinePrefix)) continue;
    if (auto key = decode_key(line.substr(kKeyLinePrefix.size()))) return *std::move(key);
    break;
  }
  return fail(Reason::BAD_CONFIGURATION, file.string(),
              "the file is not a key file, because it has no valid line \"kimberlite-key-v1 <base64 seed>\"",
              "Check the path in node.key_file.");
}

bool is_service_credential(const std::filesystem::path& file) {
  return file.native().starts_with("/run/");
}

std::filesystem::path journal_path(const std::filesystem::path& data_dir, const PublicKey& key) {
  return data_dir / ("votes-" + key.hex().substr(0, kJournalNameKeyChars) + ".journal");
}

Result<void> check_clock(TimeMs now, TimeMs newest_block) {
  if (now < kEarliestPlausibleTime) {
    return fail(Reason::WRONG_CLOCK, "clock",
                "this machine's clock shows " + format_time(now) + ", which is before this release was made",
                "Synchronize the clock with NTP.");
  }
  if (now.value + kClockBehindMaxMs < newest_block.value) {
    return fail(Reason::WRONG_CLOCK, "clock",
                "this machine's clock shows " + format_time(now) + ", but the newest block is dated " +
                    format_time(newest_block),
                "Synchronize the clock with NTP.");
  }
  return {};
}

Result<GenesisDocument> read_genesis(const Configuration& configuration) {
  TRY_ASSIGN(const auto document, read_configured_file(configuration.genesis_file, "the genesis document"));
  return parse_genesis_file(document);
}

Result<Identity> read_identity(const Configuration& configuration) {
  TRY(check_restore_finished(configuration.data_dir));
  TRY(set_up_signature_checks(configuration));
  TRY_ASSIGN(auto genesis, read_genesis(configuration));
  const bool replay = genesis.genesis->clock() == v1::CLOCK_REPLAY;
  if (configuration.production && (replay || genesis.genesis->development())) {
    return fail(Reason::BAD_CONFIGURATION, "node.production",
                std::string("this is a production node, but the genesis document is for a ") +
                    (replay ? "replay" : "development") + " network",
                "Such a network is meant for testing. Check node.genesis_file, or set node.production = false.");
  }
  TRY_ASSIGN(auto key, read_key_file(configuration.key_file));
  TRY(check_key_tie(configuration, genesis.chain_id, key.public_key()));
  return Identity{std::move(genesis), std::move(key)};
}

Result<StoreGenesis> genesis_for_store(const Configuration& configuration, const GenesisDocument& genesis) {
  const auto directory = configuration.data_dir / "store";
  const auto chain_id = storage::stored_chain_id(directory);
  auto stored = chain_id ? genesis_in_layout_of(genesis, chain_id->hex()) : std::nullopt;
  if (!stored) return StoreGenesis{genesis, false};
  const auto state = storage::open_read_only(directory, stored->chain_id);
  const bool has_blocks = state && *state && (*state)->tip().height.value > 0;
  if (state && !has_blocks && stored->chain_id != genesis.chain_id && !genesis_layout_warning(*stored).empty())
    return fail(Reason::STORE_OTHER_NETWORK, directory.string(),
                "the store has no blocks, and was created from a copy of the genesis document with other line ends",
                "That copy had the chain id " + stored->chain_id.hex() + ", but the current file has " +
                    genesis.chain_id.hex() +
                    ". If the other participants have the current file's chain id, move this store folder away, keep "
                    "the vote journal, and start the node. Otherwise restore the earlier copy.");
  return StoreGenesis{*std::move(stored), has_blocks};
}

bool has_open_store(const Configuration& configuration) {
  return storage::is_in_use(configuration.data_dir / "store");
}

StoreChecks check_next_start(const Configuration& configuration, const Identity& identity, TimeMs now) {
  const auto check = [&] { return check_store_once(configuration, identity, now); };
  return has_open_store(configuration) ? confirmed_checks(check) : check();
}

Result<Startup> prepare(const Configuration& configuration, TimeMs now) {
  TRY_ASSIGN(auto identity, read_identity(configuration));
  return prepare(std::move(identity), configuration, now);
}

Result<Startup> prepare(Identity identity, const Configuration& configuration, TimeMs now) {
  auto& [genesis, key] = identity;

  if (const auto made = make_folder(configuration.data_dir); !made)
    return fail(Reason::STORE_IO, configuration.data_dir.string(), made.error().message.cause(),
                "Check node.data_dir, the permissions of its parent folder, and the free disk space.");
  const auto directory = configuration.data_dir / "store";
  const Digest chain_id_in_file = genesis.chain_id;  // The tie is checked before the store can correct this.
  TRY_ASSIGN(auto store, open_store_of(configuration, genesis));
  if (const std::string warning = genesis_layout_warning(genesis);
      !warning.empty() && store->snapshot()->tip().height.value == 0)
    log_event(Level::kWarn, "genesis_line_ends", {{"file", configuration.genesis_file.string()}, {"why", warning}});
  if (const auto height = store->height_before_loss()) {
    log_event(Level::kWarn, "store_cut_short",
              {{"height", store->snapshot()->tip().height.value},
               {"had_reached", height->value},
               {"why",
                "a file with the newest blocks was deleted or damaged. The node will fetch the blocks from its peers, "
                "and its vote journal is not affected. Check the disk, and whether another program deletes files in " +
                    directory.string()}});
  }
  if (storage::drop_import(directory)) log_event(Level::kInfo, "unfinished_import_dropped");
  TRY(check_clock_and_rules(*store->snapshot(), now));
  const auto validators = ledger::voting_set(*store->snapshot()).validators;
  TRY(check_owner(validators, key.public_key(), configuration.participant));
  TRY(tie_key(configuration, chain_id_in_file, key.public_key()));
  Startup out{std::move(genesis), std::move(key), std::move(store), nullptr, {}};
  TRY(open_journal(out, configuration));
  return out;
}

}  // namespace kimberlite::runtime
