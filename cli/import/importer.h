// Submits the lines of an import file concurrently, in the order that line_order.h allows. Compares each verdict with
// the outcome that the line expects.
//
// On a replay network, whose time is simulated, the importer first advances the clock to each line's time. Before a
// receipt confirmation, it submits the importing trader's acknowledgement if the receipt policy requires one. It
// corrects an acknowledgement only for a line that has new figures and expects to be accepted. A row of a register of
// imports first records its printed certificate if the exporter does not use the ledger. A line is
// left out if a stop applies to its goods. confidential_import.h has the further steps for a network with confidential
// values. Not thread-safe.
#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cli/home/signer_choice.h"
#include "cli/import/confidential_import.h"
#include "cli/import/import_file.h"
#include "cli/import/import_report.h"
#include "cli/import/journal.h"
#include "cli/import/line_order.h"
#include "cli/import/validator_change.h"
#include "cli/nodes/submitter.h"
#include "cli/signing/cached_ledger.h"
#include "kimberlite/v1/event.pb.h"
#include "node/prepare/rows/corrected_lines.h"
#include "node/prepare/rows/paper_history.h"
#include "node/prepare/rows/recorded_lines.h"
#include "node/prepare/rows/row_plan.h"
#include "node/prepare/rows/undrawn_exports.h"
#include "node/prepare/rows/write_off_lines.h"
#include "node/prepare/stock/allocator.h"
#include "node/prepare/warnings/connection_warnings.h"
#include "node/prepare/warnings/price_warnings.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "node/prepare/warnings/trader_directory.h"
#include "node/prepare/warnings/trader_warnings.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// The warnings that can leave a line out as a stop does, because it would publish a secret permanently, or count
/// goods twice.
inline constexpr std::array kStoppingWarnings{prepare::kPossibleName, prepare::kPriceInText, prepare::kOpeningStock,
                                              prepare::kOpeningLot, prepare::kRepeatedGoods};

/// Maximum number of unfinished lines that are considered for scheduling.
inline constexpr std::size_t kLinesAheadMax = 4'096;
/// How long the importer prepares further lines before it sends those that it has signed.
inline constexpr std::chrono::seconds kSigningTimeMax{5};

struct ImportOptions {
  std::string default_actor;     ///< the party for lines without an actor
  std::uint64_t first_line = 1;  ///< lines outside [first_line, last_line] are skipped
  std::uint64_t last_line = UINT64_MAX;
  std::uint64_t pace = 0;                 ///< maximum lines per second, sent one at a time; 0 for no limit
  std::vector<std::string> despite = {};  ///< the codes of the stops that do not keep a line out
  /// Optional. Returns the reader for whom the concerns of an office's lines are assessed. Called once for each party.
  std::function<facts::Audience(const Signer&)> audience_of = {};
  /// Optional. Finds the certificates on the ledger that a line may repeat.
  prepare::TableLookup tables = {};
  /// Optional. Finds the registered traders and the earlier write-offs.
  prepare::RecordLister list_records = {};
  /// Optional. Called for each finished line that the ledger has, or whose printed certificate it has.
  std::function<void(const registers::ImportLine&, const std::string& party)> on_certificate_known = {};
  /// Optional. The import may fill a ledger record's digest into an event, such as the digest of a review's findings.
  /// This callback runs before such an event is signed, and can read the record through its last argument.
  std::function<void(std::uint64_t line, const v1::Event&, const RemoteState::Fetch&)> on_filled_digest = {};
  /// Optional. Called before sending a line that changes the validator set.
  std::function<void(std::uint64_t line, const ValidatorChange&)> on_validator_change = {};
  /// Optional. Called if an event that the import added on its own is refused, or has no signing key.
  std::function<void(const PartyEvent&, const std::string& cause)> on_failed_follow_up = {};
  std::size_t reviewed_rows = 0;                         ///< the most rows that ImportReport::review keeps
  std::optional<ConfidentialOptions> confidential = {};  ///< required on a network with confidential values
  SteadyClock now = std::chrono::steady_clock::now;      ///< measures the age of cached records and of unsent envelopes
  prepare::TableLookup stock = {};                       ///< finds lots and write-offs; optional
  std::uint64_t height = 0;  ///< the last final block before the import, which an allocation must see
  /// Optional. Called before signing a line that has a warning about the opening stock, but no stop. The line is left
  /// out if it returns false.
  std::function<bool(const LineResult&, const prepare::EventWarning&)> confirm_stock_warning = {};
  /// Optional. Called for each accepted line whose sources this run has allocated.
  std::function<void()> on_allocated = {};
};

class Importer {
 public:
  /// `ledger_time` is the ledger's current time. REQUIRES: all references outlive this object.
  Importer(const GenesisDocument& genesis, Wallet& wallet, LedgerBackend& backend, UsualFiguresLookup usual_of,
           ImportJournal& journal, TimeMs ledger_time, ImportOptions options);

  /// Imports the file, and calls `progress` with the number of finished lines, after each line and each request for
  /// records. If an error ends the import early, stopped_by() returns it. Frees the events of finished lines in `file`,
  /// because a file may have a million lines.
  ImportReport run(ImportFile& file, const std::function<void(std::uint64_t)>& progress);
  [[nodiscard]] const std::optional<Error>& stopped_by() const { return stopped_by_; }

 private:
  /// An event to sign for a line: the line's own event, or one that precedes it.
  struct Submission {
    ImportStep step{};
    Signer signer;
    v1::Event event;
  };
  /// The state of a line that has been started and has no final result yet.
  struct ActiveLine {
    LineOrder::Line index{};
    registers::ImportLine* line{};
    LineResult result;
    Submission current;
    /// the line's own event, while `current` is the acknowledgement before it
    std::optional<Submission> following = {};
    bool signed_before = false;          ///< whether an earlier run signed `current`
    bool refused_before = false;         ///< whether `current` was refused in an earlier run
    std::string reviewed_envelope = {};  ///< the envelope of `current`, if the review may have room for it
    std::string replaced = {};           ///< identifies an earlier run's envelope with other allocated sources
    bool has_paper_history = false;      ///< whether a partner may have recorded the event before the signer connected
  };

  /// Adds lines to the schedule, starting at index `next` and advancing it. Lines with nothing to send are reported
  /// immediately.
  void look_ahead(const ImportFile& file, LineOrder::Line& next);
  [[nodiscard]] LineResult result_of(const registers::ImportLine& line) const;
  [[nodiscard]] LineResult result_without_sending(const registers::ImportLine& line) const;

  // An error from any of the following methods stops the import.
  Result<void> start_ready_lines(ImportFile& file);
  Result<void> start_line(LineOrder::Line index, registers::ImportLine& line);
  /// Returns whether the ledger already reflects a line that makes, amends or voids a recorded certificate.
  Result<bool> claim_recording(const ActiveLine& active);
  /// Notes the record or the correction that an accepted line has made.
  Result<void> claim_accepted(ActiveLine& active);
  /// Finishes a line without sending it, if it repeats a correction, a write-off or an entry that was corrected.
  /// Returns whether it did.
  Result<bool> skip_if_corrected(ActiveLine& active);
  /// Reports the lines that proposed or signed a correction. This runs last, because a later line may add a signature.
  Result<void> report_corrections();
  /// Compares the row with the ledger, and notes the columns that could not be compared.
  Result<prepare::RowPlan> plan_for(ActiveLine& active);
  /// Adds the line to the report's history. Returns true if a partner's entry decides what becomes of the line,
  /// whatever an earlier run did with it.
  Result<bool> compare_with_history(ActiveLine& active);
  /// Signs the attestation that takes the place of the line's event.
  Result<void> start_attestation(ActiveLine active, const v1::Event& attestation);
  /// Finishes a line with the verdict of an earlier run, unless the row differs from the ledger.
  Result<void> resume_line(ActiveLine& active, const Verdict& verdict);
  /// Takes the next step for a row, which the key `active.current.signer` signs.
  Result<void> start_row(ActiveLine active);
  /// Completes and signs the line's own event with the key `active.current.signer`, after any acknowledgement.
  Result<void> start_event(ActiveLine active);
  /// Finishes a line without sending it, if the ledger would accept `event` as a correction of an acknowledgement and
  /// the line does not ask for that. Returns whether it did.
  Result<bool> skip_repeated_acknowledgement(ActiveLine& active, const v1::Event& event);
  /// Gives a completed event its sources, if it asks for them. Returns false after finishing a line that gets none.
  Result<bool> allocate_sources(ActiveLine& active, v1::Event& event);
  /// Adds the warnings about a completed event to the line's result, and replaces its concerns and stops.
  Result<void> add_advice(ActiveLine& active, const v1::Event& event);
  /// Calls sign(), unless the line has a stop. Such a line is not sent, but counts as refused if the rules refuse it.
  Result<void> sign_unless_stopped(ActiveLine active);
  /// Returns the refusal that the rules would give the line's own event, after any acknowledgement, or nullopt.
  Result<std::optional<RefusalText>> predict_refusal(const ActiveLine& active);
  /// Signs the line's current event and queues the envelope. If the journal shows that an earlier run signed the event,
  /// reuses that envelope. If the earlier envelope was accepted, sends nothing.
  Result<void> sign(ActiveLine active);
  /// Signs and queues a new envelope. `refused` is the id of the refused envelope that it replaces, or empty.
  Result<void> sign_new_envelope(ActiveLine active, const std::string& refused = {});
  /// Continues with a refusal that was found before signing, and records it like a node's.
  Result<void> refuse_unsigned(ActiveLine active, const Error& error);
  /// Submits the events of ConfidentialImport::follow_ups(), and waits for their verdicts.
  Result<void> submit_follow_ups();
  /// Flushes the journal and then sends the queued envelopes, so that no envelope is sent without being recorded.
  Result<void> send_signed();
  Result<void> handle_result(SubmitResult submitted);
  /// Handles the verdict on the line's current event. If that event was a preceding acknowledgement or an accepted
  /// record, continues with the next step. Otherwise finishes the line.
  Result<void> continue_line(ActiveLine active, const Verdict& verdict);

  /// Ignores the journal's cert.issue for the line if the row now yields another one. That happens to an unchanged file
  /// after an upgrade, or if the office's records give a company another pseudonym.
  void forget_other_reading(const registers::ImportLine& line);
  /// Reports a row whose plan is to hold or to reject it.
  void leave_out(ActiveLine& active, const prepare::RowPlan& plan);
  /// Adds the line's current event, which was accepted, to the report's review.
  void add_to_review(const ActiveLine& active);
  /// Calls on_validator_change if the envelope changes the validator set.
  void announce_validator_change(const SignedBytes& envelope, const ActiveLine& active);
  void queue_envelope(SignedBytes envelope, ActiveLine active);
  void finish_line(ActiveLine& active, const Verdict& verdict);
  void finish_line(ActiveLine& active);
  /// Removes the line from the schedule, without reporting it.
  void release_line(const ActiveLine& active);
  void report_line(const registers::ImportLine& line, LineResult result);
  /// Reports the lines that were refused unexpectedly. A line whose event is already on the ledger counts as accepted.
  /// This runs at the end of the import, when the lookups can be batched.
  void report_refused_lines();
  /// Warns about each cancelled row whose certificate is in use on the ledger. Fails with the errors of the nodes.
  Result<void> report_cancelled_rows(const registers::SheetReading& reading);
  /// Returns the record ids of up to kUpcomingIdsMax refused lines, from index `first` on.
  [[nodiscard]] std::vector<std::string> refused_records_from(std::size_t first) const;
  void set_upcoming(const UpcomingIds& upcoming);

  [[nodiscard]] static bool is_signed_by_trader(const v1::Event& event);
  Result<Signer> signer_of(const v1::Event& event, const std::string& party);
  [[nodiscard]] bool moves_clock(const registers::ImportLine& line) const;
  Result<void> advance_clock(TimeMs to, const std::string& party);
  /// Returns the trader's acknowledgement that must precede a receipt confirmation, or nullopt if none is submitted.
  Result<std::optional<Submission>> acknowledgement_before(const registers::ImportLine& line, const std::string& party,
                                                           v1::Event& event);
  /// Returns an estimate of the ledger's current time.
  [[nodiscard]] TimeMs ledger_now() const;
  [[nodiscard]] std::string nonce(std::uint64_t line, std::string_view step) const;

  const GenesisDocument& genesis_;
  Wallet& wallet_;
  LedgerBackend& backend_;
  CachedLedger completion_;
  ImportJournal& journal_;
  SignerChoice choice_;
  TimeMs ledger_time_;
  ImportOptions options_;
  Digest file_;
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  std::optional<ConfidentialImport> confidential_;
  LineOrder order_;
  prepare::RecordedLines recorded_;
  prepare::CorrectedLines corrected_;
  prepare::UndrawnExports undrawn_{options_.list_records};
  prepare::WriteOffLines write_offs_{options_.list_records, options_.stock, options_.height};
  prepare::Allocator allocator_{options_.stock};
  std::vector<std::pair<const registers::ImportLine*, LineResult>> corrections_;  ///< lines for report_corrections()
  std::map<std::string, facts::Audience> audiences_;                              ///< by party
  /// signed envelopes that are not sent yet, each with its party
  std::vector<std::pair<SignedBytes, std::string>> unsent_;
  std::map<Digest, ActiveLine> in_flight_;  ///< lines awaiting a verdict, by envelope id, including unsent ones
  std::uint64_t sent_ = 0;                  ///< number of lines started, for pacing
  std::uint64_t ended_ = 0;                 ///< number of lines finished
  std::set<std::string> accepted_;          ///< duplicate_key() of each accepted line
  std::vector<std::pair<const registers::ImportLine*, LineResult>> refused_;  ///< lines that were refused unexpectedly
  std::function<void(std::uint64_t)> progress_;
  ImportReport report_;
  std::optional<Error> stopped_by_;
};

}  // namespace kimberlite::cli
