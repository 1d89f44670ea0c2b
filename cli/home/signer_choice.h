// Chooses the key that signs an event, from the event's kind, the acting party and the offices in the genesis document.
// Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "cli/home/wallet.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/rules_features.h"

namespace kimberlite {
namespace v1 {
class Event;
}

namespace cli {

enum class OfficeRole { kExporting, kImporting, kAny };

/// Returns the participant that owns the certificate number's prefix in the genesis document, or "" if there is none.
std::string exporter_of(const GenesisDocument& genesis, std::string_view number);

/// Returns whether the event is routine: one that an office, a trader or the clock key of a replay network signs. Such
/// events never approve content written by another party, and never change the validator set. `key.approve` is
/// therefore not routine.
bool is_routine_event(const v1::Event& event);

class SignerChoice {
 public:
  /// REQUIRES: `wallet` and `genesis` outlive this object.
  SignerChoice(Wallet& wallet, const GenesisDocument& genesis) : wallet_(wallet), genesis_(genesis) {}

  /// Returns the key with which `party` signs the event. Depending on the event, `holder` names the office, the trader
  /// or the node's key file. If an office signs and `holder` is empty, the first of these offices is used:
  /// - the office that the event names;
  /// - the office that issued the certificate, unless an importing office must sign;
  /// - the party's first office with the required role. With `for_other_side`, `party` signs for a side that is not
  ///   connected, so an exporting office signs the importer's event, and an importing office the exporter's.
  ///
  /// If the root key usually signs, an office signs only if `holder` names it, and a delegate only if the wallet has no
  /// root key. With neither key, an office signs if the schema's `also_signed_by` lists it. Likewise, the party's own
  /// key stands in for a missing office. `rules_version` decides which events they may sign. If it is unknown, leave
  /// that check to the ledger. An administrator signs the events of keys in either case.
  ///
  /// Fails with BAD_REQUEST if the key or the office does not exist, or if any hardware token has rejected a PIN. Fails
  /// with NOT_YET_IN_FORCE if `holder` names an office, but offices may sign the event only under later rules.
  Result<Signer> choose(const std::string& party, const v1::Event& event, const std::string& holder = {},
                        std::uint32_t rules_version = kNewestRulesVersion, bool for_other_side = false);

 private:
  Result<Signer> find_key(const std::string& party, const v1::Event& event, const std::string& holder,
                          std::uint32_t rules_version, bool for_other_side);
  Result<Signer> root_or_substitute(const std::string& party, const v1::Event& event, const std::string& office,
                                    std::uint32_t rules_version);
  Result<Signer> office_with_role(const std::string& party, OfficeRole role, const std::string& number);

  Wallet& wallet_;
  const GenesisDocument& genesis_;
  /// certificate number -> the office that this object chose to issue it
  std::map<std::string, std::string> issuing_office_;
};

}  // namespace cli
}  // namespace kimberlite
