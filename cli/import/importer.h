// Submits a file's lines and waits for their final verdicts, many at a time: line_order.h says which. Compares the
// verdicts with what the file expects. Before a line, it moves a replay network's clock to the line's time. Before an
// authority confirms, it has the importer acknowledge if the receipt policy asks for it. Not thread-safe.
#pragma once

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
#include "cli/import/event_completion.h"
#include "cli/import/import_file.h"
#include "cli/import/import_report.h"
#include "cli/import/journal.h"
#include "cli/import/line_order.h"
#include "cli/import/validator_change.h"
#include "cli/nodes/submitter.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/genesis.h"

namespace kimberlite::cli {

/// Lines that are looked at before the first of them has ended.
inline constexpr std::size_t kLinesAheadMax = 4'096;

struct ImportOptions {
  std::string default_actor;     ///< for lines without one
  std::uint64_t first_line = 1;  ///< lines outside [first, last] are left out
  std::uint64_t last_line = UINT64_MAX;
  std::uint64_t pace = 0;  ///< lines a second at most, one after another; 0: as fast as they become final
  /// Called before a line is signed into which the import has filled the digest of a record, such as a review's
  /// findings. The last argument reads the ledger. Optional.
  std::function<void(std::uint64_t line, const v1::Event&, const RemoteState::Ask&)> on_filled_digest = {};
  /// Called before a line is sent that changes the validator set. Optional.
  std::function<void(std::uint64_t line, const ValidatorChange&)> on_validator_change = {};
};

class Importer {
 public:
  /// All references must outlive this object. `ledger_time`: the clock that rules see, now.
  Importer(const GenesisDocument& genesis, Wallet& wallet, EventJudge& judge, UsualOf usual_of, ImportJournal& journal,
           TimeMs ledger_time, ImportOptions options);

  /// Works through the file and tells `progress` how many lines are done. The report says whether it got to the end.
  /// stopped_by() returns the error that stopped it. Lines lose their events once these are on the ledger, for a file
  /// may have a million.
  ImportReport run(ImportFile& file, const std::function<void(std::uint64_t)>& progress);
  [[nodiscard]] const std::optional<Error>& stopped_by() const { return stopped_by_; }

 private:
  /// What is signed for a line.
  struct Submission {
    ImportStep step{};
    Signer signer;
    v1::Event event;
  };
  /// A line whose event is on its way.
  struct Begun {
    LineOrder::Line index{};
    registers::ImportLine* line{};
    LineResult result;
    Submission now;
    std::optional<Submission> then = {};  ///< follows `now`
    bool signed_before = false;           ///< `now`, by an earlier run
    bool refused_before = false;          ///< likewise
  };

  /// Adds lines to the order, and reports those that are no events to send.
  void look_ahead(const ImportFile& file, LineOrder::Line& next);
  [[nodiscard]] LineResult result_of(const registers::ImportLine& line) const;
  [[nodiscard]] LineResult result_without_sending(const registers::ImportLine& line) const;

  // Errors of these stop the import.
  Result<void> begin_lines(ImportFile& file);
  Result<void> begin(LineOrder::Line index, registers::ImportLine& line);
  /// Signs what is next for the line, unless an earlier run did.
  Result<void> sign(Begun begun);
  /// `refused`: id of the refused envelope that this one replaces, or empty.
  Result<void> sign_anew(Begun begun, const std::string& refused = {});
  /// Sends envelopes only once the journal has them.
  Result<void> send_signed();
  Result<void> take(Judged judged);
  /// `now` has its verdict: signs what follows, or ends the line.
  Result<void> go_on(Begun begun, const Verdict& verdict);

  /// Calls on_validator_change if the envelope changes the validator set.
  void announce_validator_change(const SignedBytes& envelope, const Begun& begun);
  void put_under_way(SignedBytes envelope, Begun begun);
  void end(Begun& begun, const Verdict& verdict);
  void end(Begun& begun);
  void add(const registers::ImportLine& line, LineResult result);
  /// At the end, when few questions tell which refused lines the ledger knew already.
  void add_refused();

  Result<Signer> signer_of(const v1::Event& event, const std::string& party);
  [[nodiscard]] bool moves_clock(const registers::ImportLine& line) const;
  Result<void> advance_clock(TimeMs to, const std::string& party);
  /// What the importer has to say before the authority confirms; nullopt: nothing.
  Result<std::optional<Submission>> acknowledgement_before(const registers::ImportLine& line, const std::string& party,
                                                           v1::Event& event);
  /// The clock that rules see, by now.
  [[nodiscard]] TimeMs ledger_now() const;
  [[nodiscard]] std::string nonce(std::uint64_t line, std::string_view step) const;

  const GenesisDocument& genesis_;
  Wallet& wallet_;
  EventJudge& judge_;
  EventCompletion completion_;
  ImportJournal& journal_;
  SignerChoice choice_;
  TimeMs ledger_time_;
  ImportOptions options_;
  Digest file_;
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  LineOrder order_;
  std::vector<std::pair<SignedBytes, std::string>> signed_;  ///< not sent yet; with the party
  std::map<Digest, Begun> under_way_;                        ///< by envelope, with those that are signed
  std::uint64_t sent_ = 0;                                   ///< lines
  std::uint64_t ended_ = 0;                                  ///< lines
  std::set<std::string> accepted_;                           ///< event and certificate of this file's lines
  std::vector<std::pair<const registers::ImportLine*, LineResult>> refused_;  ///< though they were to be accepted
  std::function<void(std::uint64_t)> progress_;
  ImportReport report_;
  std::optional<Error> stopped_by_;
};

}  // namespace kimberlite::cli
