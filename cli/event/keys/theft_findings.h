// Finds what a stolen key has left behind. The thief may run the node that responds, so the log and the records that
// the list depends on are verified against the genesis document. Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/event/keys/key_trail.h"
#include "cli/event/keys/log_events.h"
#include "cli/home/home.h"
#include "cli/nodes/client.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/error.h"
#include "proto/state/state_proof.h"

namespace kimberlite::cli {

/// A key that still works, and that the thief may hold.
struct KeyToReview {
  std::string public_key = {};
  std::string source = {};         ///< how it came onto the ledger, in words
  std::int64_t added_ms{};         ///< when it was registered or approved; 0 if that is not recorded
  std::uint32_t viewing_serial{};  ///< 0 for a signing key
  bool is_foreign{};               ///< true for a viewing key that the stolen key registered and this machine lacks
};

struct TheftScope {
  std::string party = {};
  std::string stolen_key = {};  ///< a key below the root key; empty for all former root keys
  std::optional<TimeMs> since = {};
  std::set<std::string> recognized = {};  ///< public keys that the user vouches for
};

struct TheftFindings {
  TheftScope scope = {};
  std::uint32_t rules_version{};
  TimeMs ledger_time{};
  std::map<std::string, v1::KeyRecord> records = {};  ///< the party's signing keys, by public key
  std::set<std::string> stolen = {};
  std::set<std::string> ended = {};  ///< the signing and viewing keys that are known to work no longer
  std::string current_root = {};
  std::int64_t stolen_until_ms{};  ///< when the last stolen key ended or will end; 0 if it has no end
  std::vector<v1::ValidatorEntry> nodes = {};
  std::vector<v1::EarlierViewingKey> viewing_keys = {};  ///< oldest first, including the current one
  std::vector<v1::MeasureRecord> self_suspensions = {};
  bool is_leaving{};
  std::vector<std::string> undone = {};  ///< what the replacement has undone, one sentence each
  std::vector<SignedAct> acts = {};
  std::map<std::string, std::uint64_t> signed_before = {};  ///< see KeyTrail::signed_before()
  std::vector<KeyToReview> node_keys = {};  ///< those of `nodes` that `acts` name; only a new node key ends them
  std::vector<KeyToReview> keys = {};       ///< newest first; keys without a time come last
  LogSize log_size{};                       ///< how far the log was read, with the ledger's time there
  TimeMs log_time{};
  std::optional<Error> log_error = {};
  std::vector<std::string> gaps = {};  ///< why the list may be incomplete, one entry each

  /// Returns the entry of `keys` for this public key, or null.
  [[nodiscard]] const KeyToReview* listed(const std::string& public_key) const;
  /// Returns a short name for a signing key, such as "old root key" or "BW-GABORONE".
  [[nodiscard]] std::string name_of(const std::string& public_key) const;
};

class TheftSearch {
 public:
  /// REQUIRES: the first three arguments outlive this object.
  TheftSearch(const Context& context, const ClientConfig& config, const GenesisDocument& genesis, TheftScope scope);

  /// Returns the findings from a node that has reached the block `height`. Further calls read only the new part of the
  /// log. If no node supplies the log, the findings have a gap. Fails with NOT_FOUND if the party is not a participant
  /// whose root key was replaced, with BAD_REQUEST if it has no such stolen key, or with the errors of nodes and
  /// proofs.
  Result<TheftFindings> find(std::uint64_t height);

 private:
  Result<TheftFindings> find_at(NodeClient& node, std::uint64_t height);
  Result<ProvenState> prove(NodeClient& node, const std::string& key, std::uint64_t height) const;
  template <typename Record>
  Result<Record> proven_record(NodeClient& node, const std::string& key);
  Result<void> read_root_keys(NodeClient& node, TheftFindings& found);
  Result<void> read_log(const NodeAddress& node, TheftFindings& found);
  Result<void> read_trail(TheftFindings& found);
  Result<void> read_root_powers(NodeClient& node, const v1::ParticipantRecord& participant, TheftFindings& found);
  void list_viewing_keys(TimeMs now, TheftFindings& found) const;

  const Context& context_;
  const ClientConfig& config_;
  const GenesisDocument& genesis_;
  TheftScope scope_;
  LogCursor cursor_;
  std::optional<KeyTrail> trail_;
  std::uint64_t proven_height_{};    ///< no later proof may be older
  std::uint64_t proven_log_size_{};  ///< the log must be at least as long
};

}  // namespace kimberlite::cli
