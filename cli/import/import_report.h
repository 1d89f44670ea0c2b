// The result of an import: counts, and every line whose verdict differs from the expected one. Thread-safe: plain
// values.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <ostream>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "cli/import/comparison_report.h"
#include "cli/import/connecting/history_report.h"
#include "cli/import/review/signing_review.h"
#include "cli/terminal/exit_code.h"
#include "node/prepare/advice.h"
#include "proto/base/error.h"
#include "proto/base/explanation.h"

namespace kimberlite::cli {

/// The outcome of importing one line. kHeld is a register's row whose recorded certificate is on hold.
/// kStopped is a line that the rules would accept, but that was left out because a stop applies to its goods.
/// kNotInEffect is an accepted line about a correction that is pending, or that ended without effect.
enum class LineOutcome { kAccepted, kRefused, kInGenesis, kNotUnderstood, kNoKey, kHeld, kStopped, kNotInEffect };

struct LineResult {
  std::uint64_t line{};
  std::string action;
  std::string party;    ///< the party that signs
  std::string subject;  ///< certificate number, or empty
  LineOutcome outcome{};
  std::string reason;  ///< reason code, if the line was refused
  std::string field;   ///< the invalid field, by its name in the import file
  Explanation message;
  bool resumed = false;             ///< whether the verdict comes from an earlier run's journal
  bool on_ledger = false;           ///< whether it counts as accepted because it was already on the ledger
  std::string expected;             ///< "accepted", "refused" or "refused REASON"
  bool differs = false;             ///< whether the outcome differs from `expected`
  prepare::Advice advice = {};      ///< without the stops that the user has overridden
  bool has_recorded = false;        ///< whether the row's printed certificate was recorded
  bool is_price_unchecked = false;  ///< whether its price could not be compared with the encrypted one on the ledger
  std::string correction = {};      ///< the id of the correction that it proposed or signed
  std::optional<prepare::RowClass> row_class = {};  ///< nullopt if it was not compared with the ledger
  bool follows = false;  ///< whether it is the shipment of a row that also issues the certificate
  bool is_late = false;  ///< whether it needs a reason for late entry, and has none of its own

  /// Returns {"line", "action", "stops"}, with "class" if it has one.
  [[nodiscard]] boost::json::object to_json() const;
  /// Returns "field: message", or only the message if there is no field.
  [[nodiscard]] std::string text() const { return (field.empty() ? "" : field + ": ") + message.text(); }
};

/// What the report keeps of a line's advice. It is small, because every line of a large file may have a warning.
struct AdvisedLine {
  std::uint64_t line{};
  std::string action;
  std::string subject;
  std::vector<prepare::EventWarning> warnings;
  std::vector<facts::Concern> concerns;
  std::vector<std::string_view> stops;
  bool releases_goods = false;

  [[nodiscard]] prepare::Advice advice() const { return {warnings, {.list = concerns}, releases_goods, stops}; }
};

/// The warnings and concerns of the lines that an import sent or stopped.
struct ImportAdvice {
  std::deque<AdvisedLine> lines;       ///< only those with a warning or a concern
  facts::Concerns unchecked;           ///< the facts that were not checked for at least one line; its list is empty
  bool has_unchecked_repeats = false;  ///< Only the first of `lines` that this applies to keeps that warning.
  /// the number of rows with a value that the ledger cannot confirm, by column; confidential prices are counted apart
  std::map<std::string, std::uint64_t> uncompared;

  void add(const LineResult& result);
  /// Sets "unchecked", "uncompared" if it has entries, and the lists "doubts" and "concerns". Their entries are those
  /// of prepare::add_to_json(), each with "line", "action" and "number".
  void add_to(boost::json::object& report) const;
  /// Prints the checks, the overridden stops, and what was not checked. They belong above all other rows.
  void print_checks(std::ostream& out) const;
  /// Prints the rows that have warnings or notes.
  void print_rows(std::ostream& out) const;
};

/// Returns a notice for the user that the ledger did not record the time stated in some lines. `lines` is their number.
std::string time_mismatch_notice(std::uint64_t lines);

/// The counts that exist only on a network with confidential values.
struct ConfidentialCounts {
  /// number of lines with a price that stays off the ledger because their event cannot carry it, by event name
  std::map<std::string, std::uint64_t> dropped_prices = {};
  std::uint64_t unchecked_prices{};  ///< accepted lines whose price could not be compared with the ledger
  std::uint64_t viewing_keys{};      ///< first viewing keys that the import registered for new participants
  std::uint64_t hidden_texts{};      ///< findings, dissents and comments of which it submitted only a digest
  std::uint64_t disclosed_texts{};   ///< dissents and comments that it added after their report was published

  void add_to(boost::json::object& report) const;
  /// Prints a notice if some prices were not compared.
  void print_unchecked(std::ostream& out) const;
};

struct ImportReport {
  std::uint64_t accepted{};
  std::uint64_t new_rows{};   ///< accepted lines that the ledger did not have before this run
  std::uint64_t allocated{};  ///< accepted lines whose sources this run has allocated
  std::uint64_t refused{};
  std::uint64_t in_genesis{};
  std::uint64_t resumed{};           ///< lines whose verdict comes from an earlier run
  std::uint64_t on_ledger{};         ///< accepted lines that another client had already submitted
  std::uint64_t accepted_before{};   ///< lines that needed no sending, for any of these three reasons, and did not fail
  std::uint64_t acknowledgements{};  ///< accepted receipt.acknowledge events that the import itself added
  std::uint64_t recorded{};          ///< accepted cert.record events that the import added for a register's rows
  std::uint64_t shipped{};           ///< accepted cert.ship events of the rows that also issue their certificates
  std::uint64_t held{};              ///< rows that were not confirmed, because their recorded certificate is on hold
  std::uint64_t stopped{};           ///< rows that were left out because of a stop
  std::uint64_t not_in_effect{};     ///< rows whose correction has not taken effect
  std::uint64_t clock_advances{};
  std::uint64_t time_mismatches{};  ///< lines whose time `t` differed from the ledger's time
  std::uint64_t failovers{};        ///< envelopes that went through a node other than the party's own
  std::map<std::string, std::uint64_t> not_understood;  ///< number of lines with an unknown event, by action
  std::map<std::string, std::uint64_t> without_key;     ///< number of lines without a signing key, by party
  /// Number of lines skipped because their event is unknown or their key is missing. Counts only lines that have an
  /// `expect` value. For other lines, that is a failure.
  std::uint64_t left_out{};
  std::vector<LineResult> differing;
  std::set<std::string> notices;  ///< sentences about how typed values were read
  ImportAdvice advice;
  ComparisonReport comparison = ComparisonReport();
  HistoryReport history = {};
  SigningReview review = SigningReview();  ///< the accepted events of the first ImportOptions::reviewed_rows rows
  std::optional<ConfidentialCounts> confidential;
  std::uint64_t lines{};
  double seconds{};
  bool has_expectations = false;    ///< whether the file states expected outcomes; print() mentions them only then
  std::optional<Error> stopped_by;  ///< the error that ended the import before its last line

  void add(LineResult result);
  /// Adds a skipped row whose entry still counts. It fails the import, unless the user `accepts` such rows.
  void add_withdrawn(LineResult result, const prepare::EventWarning& warning, bool accepts);
  /// Prints what follows the failed rows: the advice on late rows, and the missing entries.
  void print_differences(std::ostream& out) const;
  [[nodiscard]] std::uint64_t done() const { return accepted + refused + in_genesis + held + stopped + not_in_effect; }
  [[nodiscard]] std::uint64_t as_expected() const { return lines - left_out - differing.size(); }
  [[nodiscard]] ExitCode exit_code() const;
  [[nodiscard]] boost::json::object to_json() const;
  void print(std::ostream& out) const;

  /// By line: `new_rows`, `on_ledger` or `resumed` if it counts an accepted row there, and otherwise null.
  std::vector<std::uint64_t ImportReport::*> accepted_as = {};
  /// Takes back the count of an accepted row, because its shipment decides the outcome.
  void uncount(std::uint64_t line);
};

}  // namespace kimberlite::cli
