// One event command's access to the network and the home folder. Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "cli/documents/attachments.h"
#include "cli/event/event_arguments.h"
#include "cli/home/home.h"
#include "cli/home/wallet.h"
#include "cli/nodes/remote_state.h"
#include "cli/nodes/submitter.h"
#include "cli/nodes/value_reader.h"
#include "cli/signing/cached_ledger.h"
#include "cli/signing/signers.h"
#include "cli/terminal/context.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/genesis/genesis.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {

struct EventSession {
  /// Contacts no node. REQUIRES: `invocation` outlives this object.
  EventSession(const Context& invocation, ClientConfig nodes, GenesisDocument document, EventArguments given);

  /// Sets the status, the time and the rules version. With --save, it goes on offline if no node responds. Fails with
  /// the errors of the nodes, or with BAD_REQUEST if --rules is wrong.
  Result<void> connect();
  Signers signers() { return {wallet, genesis, status ? &ledger : nullptr}; }
  /// Returns a function that reads uncached records through the node of `party`. Offline, it fails with UNAVAILABLE.
  RemoteState::Fetch records(const std::string& party);
  /// Applies the envelope to a node's current state, without sending it. Fails with the errors of the nodes.
  [[nodiscard]] Result<Verdict> predict_verdict(const SignedBytes& envelope) const;
  /// Returns true if the rules version is only that of the genesis document.
  [[nodiscard]] bool assumes_rules() const { return !status && arguments.rules == 0; }
  [[nodiscard]] bool will_send() const { return !arguments.dry_run && arguments.save.empty(); }
  /// Returns true if the user must confirm the event.
  [[nodiscard]] bool asks() const;

  const Context& context;
  const ClientConfig config;
  const GenesisDocument genesis;
  EventArguments arguments;
  Wallet wallet;
  Submitter submitter;
  CachedLedger ledger{submitter};
  Attachments attachments{context, genesis, config};
  std::optional<ValueReader> values;            ///< set while signing on a network with confidential values
  std::optional<v1::GetStatusResponse> status;  ///< nullopt offline
  TimeMs ledger_time;                           ///< the local clock's time if offline
  std::uint32_t rules_version = kFirstRulesVersion;
};

}  // namespace kimberlite::cli
