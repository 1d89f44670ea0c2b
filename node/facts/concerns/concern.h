// A concern is a fact that a reader should know before relying on a certificate or a lot. This file lists the kinds and
// their English texts; assessor.h finds them. Thread-safe: value types and pure functions.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/types.h"

namespace kimberlite::facts {

enum class ConcernLevel : std::uint8_t {
  kNote,   ///< Worth knowing.
  kCheck,  ///< Look before you sign.
  kStop,   ///< Do not release, confirm or re-export the goods.
};

/// Returns "note", "check" or "stop".
std::string_view level_name(ConcernLevel level);

struct ConcernKind {
  std::string_view code;   ///< The stable name, on which programs may rely.
  std::string_view title;  ///< A few words without figures.
  /// Whole sentences. A name in braces stands for that entry of Concern::values. The entry "cause" follows them as the
  /// reason, unless it is empty.
  std::string_view text;
  bool is_public = false;  ///< True if a reader who may not read the certificate learns of it, without its details.
};

/// Returns all kinds, in the order in which concerns of one level are listed.
std::span<const ConcernKind> concern_kinds();
/// Returns the kind with this code, or null.
const ConcernKind* concern_kind(std::string_view code);

struct Concern {
  const ConcernKind* kind{};  ///< Never null.
  ConcernLevel level{};
  std::string party = {};  ///< The party whose act caused it, or empty.
  TimeMs at = {};          ///< When it arose, or 0 if unknown.
  /// The figures and names in the text. Carats are decimal strings, as everywhere in JSON, and counts are numbers.
  boost::json::object values = {};
  std::string source = {};  ///< The import or lot from which a re-export inherits it, or empty.
  bool is_withheld =
      false;  ///< True if the reader may not read the details. `party`, `at` and `values` are then empty.

  [[nodiscard]] std::string_view code() const { return kind->code; }
};

/// A group of facts that the assessment reads.
enum class Facts : std::uint8_t {
  kIncidents,
  kRestrictions,
  kTraderReports,
  kSources,
  kMessages,
  kCorrections,
  kNotes,
  kComparisons,
  kIndirectRestrictions,
  kMineRecords,
  kEarlierShipments,
};

/// Returns the group with this name in the JSON lists "unchecked" and "not_examined", or nullopt if there is none.
std::optional<Facts> facts_named(std::string_view name);

/// The result of an assessment.
struct Concerns {
  std::vector<Concern> list;  ///< Stops first, then checks, then notes.
  std::set<Facts> missing;    ///< The facts that were not checked, because their records were not at hand.
  std::set<Facts> hidden;     ///< The facts that this reader may not read, whether or not they raise a concern.
  /// The facts that are beyond this kind of assessment, such as comparisons for a file. They change no headline.
  std::set<Facts> unexamined = {};
  /// True if the reader may not learn whether the authorities have attached notes or comparisons.
  bool hides_findings = false;

  /// Returns the level of the worst concern, or nullopt if there is none.
  [[nodiscard]] std::optional<ConcernLevel> level() const;
  /// Returns the first concern with this code that is not inherited from a source, or null.
  [[nodiscard]] const Concern* find(std::string_view code) const;
};

/// Returns the concern in English sentences, such as "Source BW-0000001: IN reported a second printed certificate ...".
/// They can contain text that users typed, so pass them through printable() for a terminal.
std::string describe(const Concern& concern);
/// Returns a sentence such as "Not checked: incident reports; the sources.", or "" if everything was checked.
std::string describe_unchecked(const Concerns& concerns);
/// Returns a sentence such as "Not examined: experts' comparisons.", or "". Show it beside a verdict, but not in lists.
std::string describe_unexamined(const Concerns& concerns);
/// Returns the names of the unexamined facts in JSON.
std::vector<std::string> unexamined_names(const Concerns& concerns);
/// Returns one line for each concern, such as "STOP: ...", and then the line of describe_unchecked(), if any.
std::vector<std::string> concern_lines(const Concerns& concerns);

/// Returns {"code", "level", "title", "text", "values"}, with "party", "at", "source" and "withheld" if they are set.
boost::json::object to_json(const Concern& concern);
/// Sets the keys "concerns", "unchecked" and "not_examined" of `object`. "unchecked" names the missing and hidden
/// facts.
void add_to_json(const Concerns& concerns, boost::json::object& object);

}  // namespace kimberlite::facts
