// Decides which party signs an event, and with which key of the home folder. Commands, `send` and imports all use it.
// Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cli/home/wallet.h"
#include "cli/signing/cached_ledger.h"
#include "cli/signing/certificate_signer.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/genesis/genesis.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

/// What is known about the signer of an event.
struct SignerHints {
  std::string party;        ///< --as, or the event's actor
  std::string holder = {};  ///< --office or --trader, or the key file of a node
  TimeMs ledger_time = {};
  std::uint32_t rules_version = kNewestRulesVersion;
  /// If set, a correction that no key fits gets the party's usual key, so that the ledger gives the line a verdict.
  bool is_of_batch = false;
};

enum class OfficeRole { kExporting, kImporting, kAny };

class Signers {
 public:
  /// `ledger` is null if no node may be asked. REQUIRES: the arguments outlive this object.
  Signers(Wallet& wallet, const GenesisDocument& genesis, CachedLedger* ledger)
      : wallet_(wallet), genesis_(genesis), ledger_(ledger) {}

  /// Returns `named`, or if that is empty the only party that has keys in the home folder. Fails with BAD_REQUEST.
  [[nodiscard]] Result<std::string> named_or_only_party(const std::string& named = {}) const;
  /// Returns the party of a file's line that names none, or "". It asks no node, so a file always has the same signers.
  [[nodiscard]] std::string party_of_line(const v1::Event& event) const;
  /// Returns the party of a command, and the id that its first argument `subject` means. The party is empty for a
  /// correction whose key decides it. `trader` is the importing trader of a new record. Fails as
  /// find_certificate_signer() and the nodes do, or with BAD_REQUEST if the choice needs --as.
  Result<CertificateSigner> party_of_command(const EventKind& kind, const std::string& subject, SignerHints hints,
                                             const std::string& trader = {});
  /// Returns the key. Reads the ledger only for a correction, or for an event that a certificate's importer can sign.
  /// If an office signs and `holder` is empty, the first of these offices is used:
  /// - the office that the event names;
  /// - the office that issued the certificate, unless an importing office must sign;
  /// - the party's first office with the required role, or with the role of its own side if it signs for the other.
  ///
  /// If the root key usually signs, an office signs only if `holder` names it, and a delegate only if the wallet has no
  /// root key. With neither key, an office signs if the schema's `also_signed_by` lists it. Likewise, the party's own
  /// key stands in for a missing office. `rules_version` decides which events they may sign. If it is unknown, leave
  /// that check to the ledger. An administrator signs the events of keys in either case.
  ///
  /// Fails with BAD_REQUEST if the key or the office does not exist, or if any hardware token has rejected a PIN. Fails
  /// with NOT_YET_IN_FORCE if `holder` names an office, but offices may sign the event only under later rules.
  /// Also fails as CorrectionKeys::choose() and CachedLedger::certificate() do.
  Result<Signer> key_for(const v1::Event& event, SignerHints hints);

 private:
  Result<std::string> party_by_role(const EventKind& kind, const std::string& subject, const SignerHints& hints);
  Result<std::string> chair(const EventKind& kind, TimeMs ledger_time);
  [[nodiscard]] Result<std::string> recording_party(const std::string& office, const std::string& trader) const;
  Result<bool> signs_for_other_side(const EventKind& kind, const std::string& number, const std::string& party);
  Result<Signer> key_by_role(const v1::Event& event, const SignerHints& hints);
  Result<Signer> root_or_substitute(const v1::Event& event, const SignerHints& hints);
  Result<Signer> office_with_role(const std::string& party, OfficeRole role, const std::string& number);

  Wallet& wallet_;
  const GenesisDocument& genesis_;
  CachedLedger* ledger_;
  /// certificate number -> the office that this object chose to issue it
  std::map<std::string, std::string> issuing_office_;
  std::vector<std::string> held_ = wallet_.parties();
};

/// Returns the participant that owns the certificate number's prefix in the genesis document, or "" if there is none.
std::string exporter_of(const GenesisDocument& genesis, std::string_view number);

/// Returns true if the importing trader of the event's certificate signs it.
bool is_signed_by_consignee(const v1::Event& event);

/// Returns true for an event correct.* that no motion authorizes.
bool needs_correction_key(const v1::Event& event);

/// Returns the participant that acts as Chair at `time`, or "". For an earlier term, it is that term's Chair.
std::string acting_chair_at(const StateReader& state, TimeMs time);

/// Returns the BAD_REQUEST error that asks for --as.
Error party_needed(const std::string& cause = "no signing party was given");

}  // namespace kimberlite::cli
