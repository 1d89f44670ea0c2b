// Encrypts the prices of one command's event on a network with confidential values. The records that decide who can
// decrypt them come only from verified proofs. The home folder's proofs/ caches the proofs of viewing keys, so that an
// event can be signed offline. Not thread-safe.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include <boost/json/object.hpp>
#include "cli/home/home.h"
#include "cli/nodes/remote_state.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/event.pb.h"
#include "node/prepare/encryption.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/state/state_proof.h"

namespace kimberlite::cli {

/// The signer of an event, and the circumstances in which it signs.
struct EncryptionRequest {
  std::string party;
  TimeMs ledger_time;
  ValueOpener open;
  bool is_offline = false;                    ///< If set, no node is asked.
  std::vector<std::string> proof_files = {};  ///< --with-proof, which is used offline
  bool will_send = false;                     ///< If set, the result of an attempt without a response is used again.
  boost::json::object typed = {};             ///< The user's own fields.
  RemoteState::Fetch stated = {};             ///< Reads a record without a proof. It is not used offline.
  v1::Event undated = {};  ///< Completed::undated(), which identifies an attempt also on a later day.
};

class PriceEncryption {
 public:
  /// REQUIRES: the arguments outlive this object, and the network has confidential values.
  PriceEncryption(const Context& context, const ClientConfig& config, const GenesisDocument& genesis)
      : context_(context), config_(config), genesis_(genesis) {}

  /// Returns the event to sign. Fails as prepare::encrypt() and fetch_proven_record() do. Offline, fails with
  /// UNAVAILABLE if a proof is missing, and with the errors of verify_state_proof() if a given one is invalid.
  Result<prepare::Encrypted> encrypt(const EncryptionRequest& request, const v1::Event& event);

  /// Saves the result of encrypt() in the home folder's unanswered/. Seeds are random, so a repeated command would
  /// otherwise sign a different event, and both could take effect. Call it before sending. Fails with STORE_IO.
  Result<void> keep_for_retry() const;
  /// Deletes the saved result. Call it once the outcome is known.
  void forget_retry() const;

 private:
  /// Returns the record from a node's proof, which it caches.
  Result<std::optional<std::string>> fetch_record(const std::string& key);
  /// Returns the record from the newest of the given proofs and the cached one, or nullopt if there is no proof.
  Result<std::optional<ProvenState>> stored_proof(const std::vector<std::string>& files, const std::string& key);
  [[nodiscard]] std::filesystem::path cache_file(std::string key) const;

  const Context& context_;
  const ClientConfig& config_;
  const GenesisDocument& genesis_;
  std::filesystem::path retry_file_;  ///< empty unless the event has an encrypted value and will be sent
  std::string encrypted_event_;
};

}  // namespace kimberlite::cli
