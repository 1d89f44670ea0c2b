// The checks that run before a node starts: key, membership, clock, store and vote journal. Thread-safe.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "consensus/types.h"
#include "node/runtime/daemon/configuration.h"
#include "proto/genesis/genesis.h"
#include "storage/store.h"
#include "storage/vote_journal.h"

namespace kimberlite::runtime {

/// Reads the file that node.genesis_file names. Fails with BAD_CONFIGURATION, or the errors of parse_genesis.
Result<GenesisDocument> read_genesis(const Configuration& configuration);

/// The network that a node belongs to, and the node's key.
struct Identity {
  GenesisDocument genesis;
  SecretKey key;
};
/// Reads the genesis document and the key file. First runs a self-test of signature verification, and applies the
/// setting node.libsodium_only to the whole process. Fails with BAD_CONFIGURATION, UNKNOWN_KEY, or the errors of
/// parse_genesis, check_restore_finished and check_key_tie.
Result<Identity> read_identity(const Configuration& configuration);

/// Everything that a node needs to start, opened and checked.
struct Startup {
  GenesisDocument genesis;
  SecretKey key;
  std::unique_ptr<storage::Store> store;
  std::unique_ptr<storage::VoteJournal> journal;  ///< null if the node may follow the log but not vote
  std::string follower_reason;                    ///< why `journal` is null; an unregistered key still has a journal
};

/// Reads a key file, which has the line "kimberlite-key-v1 <base64 seed>". Other lines are ignored. Fails with
/// BAD_CONFIGURATION.
Result<SecretKey> read_key_file(const std::filesystem::path& file);
/// Returns true for a key file that systemd supplies, which exists only while the service runs.
bool is_service_credential(const std::filesystem::path& file);
/// Returns the path of a key's vote journal.
std::filesystem::path journal_path(const std::filesystem::path& data_dir, const PublicKey& key);
/// Fails with WRONG_CLOCK if `now` is more than a minute before the newest block, or earlier than this software's
/// release.
Result<void> check_clock(TimeMs now, TimeMs newest_block);

/// The genesis document that a node uses, given its store.
struct StoreGenesis {
  GenesisDocument genesis;
  bool confirmed{};  ///< the store has blocks with this chain id, so a quorum of the validators uses it too
};
/// Returns the document with the line ends that the store was created with, if those are all that differs. Otherwise
/// returns it unchanged. Fails with STORE_OTHER_NETWORK if a store without blocks was created from a copy with unusual
/// line ends, because that copy was probably the wrong one. Changes no file.
Result<StoreGenesis> genesis_for_store(const Configuration& configuration, const GenesisDocument& genesis);

/// Returns true if a node in another process has opened the store.
bool has_open_store(const Configuration& configuration);

/// The results of the checks that prepare() makes against the store.
struct StoreChecks {
  Result<std::optional<Height>> height;  ///< the final height; nullopt if no store has been created yet
  Result<void> key_owner;                ///< UNKNOWN_KEY if the key belongs to another participant
  std::string vote_problem = {};         ///< why the key could not vote; empty if it could, or if there is no store
};
/// Runs the checks of prepare() on the store and the vote journal, without changing any file. The node may be running
/// in another process. If there is no readable store, the key's owner is looked up in the genesis document.
StoreChecks check_next_start(const Configuration& configuration, const Identity& identity, TimeMs now);

/// Reads the identity, opens the store and the vote journal, and checks them. Fails with the errors of Node::start.
Result<Startup> prepare(const Configuration& configuration, TimeMs now);
/// Like the overload above, but takes an identity that the caller has already read, possibly while it had other file
/// permissions.
Result<Startup> prepare(Identity identity, const Configuration& configuration, TimeMs now);

}  // namespace kimberlite::runtime
