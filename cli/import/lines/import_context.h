// What the parts of one import share, and the values that they pass to each other. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "cli/import/confidential_import.h"
#include "cli/import/import_options.h"
#include "cli/import/import_report.h"
#include "cli/import/journal.h"
#include "cli/import/line_order.h"
#include "cli/signing/cached_ledger.h"
#include "cli/signing/signers.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/prepare/dry_run.h"
#include "node/prepare/next_block.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {

inline const boost::json::object kNothingTyped;

/// An event to sign for a line, with plaintext prices: the line's own event, or one that precedes or replaces it.
struct Submission {
  ImportStep step{};
  Signer signer;
  v1::Event event;
  const boost::json::object* typed = &kNothingTyped;  ///< the fields that the row states
  std::optional<prepare::Encrypted> encrypted = {};   ///< set once a dry run has needed it
};
/// Each is sent after the verdict on the one before it.
using Submissions = std::vector<Submission>;

/// Ends a line that a guard keeps from the nodes.
struct LeftOut {
  LineOutcome outcome;
  Error cause;  ///< Its reason is reported only for kRefused and kHeld.
};
/// Ends a line whose event the ledger already has.
struct AlreadyEntered {};
/// Ends the shipment of a row whose certificate was left out. The row has been reported.
struct Dropped {};
/// A verdict also ends the line. It comes from a node, a journal or a dry run.
using LineStep = std::variant<Submissions, Verdict, LeftOut, AlreadyEntered, Dropped>;

inline ImportStep own_step(const registers::ImportLine& line) {
  return line.follows ? ImportStep::kShipment : ImportStep::kEvent;
}

/// Returns the refusal with its field named as in the import file.
inline Error error_of(const RefusalText& refusal) {
  return {reason_from_name(refusal.reason).value_or(Reason::BAD_REQUEST), json_field_path(refusal.field),
          refusal.message};
}

/// A line that has been started and has no final result yet.
struct ActiveLine {
  LineOrder::Line index{};
  registers::ImportLine* line{};
  LineResult result;
  Signer signer = {};        ///< signs the line's own event
  Submissions pending = {};  ///< the first one is being sent
};

struct ImportContext {
  const GenesisDocument& genesis;
  Wallet& wallet;
  LedgerBackend& backend;
  ImportJournal& journal;
  TimeMs ledger_time;  ///< at `start`, or after the last advance of a simulated clock
  const ImportOptions options;
  std::chrono::steady_clock::time_point start = std::chrono::steady_clock::now();
  CachedLedger ledger{backend, options.now};
  Signers signers{wallet, genesis, &ledger};
  std::optional<ConfidentialImport> confidential = {};
  ImportReport report = {};
  std::set<std::string> restated = {};  ///< as in prepare::FileComparison

  [[nodiscard]] bool is_replay() const { return genesis.genesis->clock() == v1::CLOCK_REPLAY; }
  /// Estimates the ledger's time. On a replay network it does not advance between lines, so envelopes are
  /// deterministic.
  [[nodiscard]] TimeMs now() const {
    const auto elapsed =
        std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - start);
    return TimeMs{ledger_time.value + (is_replay() ? 0 : elapsed.count())};
  }
  /// Calls CachedLedger::read_view() for the line's party.
  template <typename Use>
  auto read(const ActiveLine& active, const Use& use, bool reveals = true) {
    return ledger.read_view(active.result.party, now(), reveals, use);
  }
  /// Sets the lines whose records are read ahead. `upcoming` may be empty.
  void set_upcoming(const UpcomingIds& upcoming) {
    if (!backend.set_upcoming(upcoming)) ledger.set_upcoming(upcoming);
  }
  [[nodiscard]] prepare::DryRun dry_run_by(const Signer& signer, const StateReader& state) const {
    return {signer.party, signer.key->public_key(), prepare::next_block(state, now()),
            std::string(genesis.chain_id.view()), TimeMs{genesis.genesis->genesis_time_ms()}};
  }
  /// Has the contract of ConfidentialImport::prepare(), on any network.
  Result<Result<prepare::Encrypted>> encrypt(const Submission& one) {
    if (one.encrypted) return Result<Result<prepare::Encrypted>>(std::in_place, *one.encrypted);
    if (!confidential) return Result<Result<prepare::Encrypted>>(std::in_place, prepare::Encrypted{one.event});
    return confidential->prepare(one.signer, now(), one.event, *one.typed);
  }
  /// Returns a refusal that was found without sending. Fails if the records behind it may be out of date.
  [[nodiscard]] Result<Verdict> local_refusal(const Error& error) const {
    TRY(backend.check_records_current());
    return Verdict{.refusal = RefusalText{std::string(reason_name(error.reason)), error.field, error.message}};
  }
};

}  // namespace kimberlite::cli
