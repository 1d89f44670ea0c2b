// The settings and callbacks of an import.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/import/confidential_import.h"
#include "cli/import/import_report.h"
#include "cli/signing/cached_ledger.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/warnings/quorum_warning.h"

namespace kimberlite::cli {

struct ImportOptions {
  std::string default_actor;     ///< the party for lines without an actor
  std::uint64_t first_line = 1;  ///< lines outside [first_line, last_line] are skipped
  std::uint64_t last_line = UINT64_MAX;
  std::uint64_t pace = 0;                 ///< maximum lines per second, sent one at a time; 0 for no limit
  std::vector<std::string> despite = {};  ///< the codes of the stops that do not keep a line out
  /// Optional. Returns the reader for whom the concerns of an office's lines are assessed. Called once for each party.
  std::function<facts::Audience(const Signer&)> audience_of = {};
  prepare::Lookups lookups = {};
  std::map<std::uint64_t, prepare::EventWarning> name_warnings = {};  ///< by line, from compare_consignees()
  /// Optional. Returns the reason for the rows that are entered late, or "". It is called for each of them.
  std::function<std::string()> late_cause = {};
  /// Optional. Called for each finished line that the ledger has, or whose printed certificate it has.
  std::function<void(const registers::ImportLine&, const std::string& party)> on_certificate_known = {};
  /// Optional. The import may fill a ledger record's digest into an event, such as the digest of a review's findings.
  /// This callback runs before such an event is signed, and can read the record through its last argument.
  std::function<void(std::uint64_t line, const v1::Event&, const RemoteState::Fetch&)> on_filled_digest = {};
  /// Optional. Called before sending a line that changes the validator set.
  std::function<void(std::uint64_t line, const prepare::ValidatorChange&)> on_validator_change = {};
  /// Optional. Called if an event that the import added on its own is refused, or has no signing key.
  std::function<void(const PartyEvent&, const std::string& cause)> on_failed_follow_up = {};
  std::size_t reviewed_rows = 0;                         ///< the most rows that ImportReport::review keeps
  std::optional<ConfidentialOptions> confidential = {};  ///< required on a network with confidential values
  SteadyClock now = std::chrono::steady_clock::now;      ///< measures the age of cached records and of unsent envelopes
  /// Optional. Called before signing a line that has a question, but no stop. The line is left out if it returns false.
  std::function<bool(const LineResult&, const prepare::EventWarning&)> ask = {};

  [[nodiscard]] bool selects(std::uint64_t line) const { return line >= first_line && line <= last_line; }
  [[nodiscard]] const std::string& party_of(const registers::ImportLine& line) const {
    return line.actor.empty() ? default_actor : line.actor;
  }
};

}  // namespace kimberlite::cli
