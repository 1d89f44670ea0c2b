// What preparing an event may read. A node supplies it from its own store, and a client from the nodes.
#pragma once

#include <cstdint>

#include "node/facts/concerns/assessor.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "node/prepare/warnings/trader_directory.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// The ledger just before one event. REQUIRES: the genesis state is applied.
struct LedgerView {
  const StateReader& stored;    ///< The records as the rules read them.
  const StateReader& visible;   ///< The records as the user may read them.
  const StateReader& revealed;  ///< `visible` with the prices that the user may open, which can take a request.
  TimeMs now;                   ///< The ledger's time.
  facts::Audience audience = {};
  /// The records of the genesis document. If it is set, it gives the advice for a signer who may not read the ledger.
  const StateReader* founding = nullptr;
  /// True if no node responds. All four states then have only the records of the genesis document.
  bool is_offline = false;
};

/// The searches that the state cannot answer. Each callback may be empty.
struct Lookups {
  UsualLookup usual = {};   ///< Always receives the exporter's code.
  TableLookup tables = {};  ///< Finds the certificates that a new one may repeat.
  /// Finds lots and write-offs. Nothing can be allocated without it, so it may wait longer than `tables`.
  TableLookup stock = {};
  RecordLister records = {};  ///< Lists traders, declared lots and write-offs.
  std::uint64_t height = 0;   ///< The newest final block, which `stock` must include.
};

}  // namespace kimberlite::prepare
