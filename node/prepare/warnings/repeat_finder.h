// Warns about a new certificate that repeats another one in all but its number and dates, because one parcel must not
// get two certificates. The state has no index of goods, so the tables suggest certificates, and their records in the
// reader's state decide. A record that the reader may not see, or a price that it cannot open, therefore never affects
// the result. Not thread-safe.
//
// - "repeat": a recent certificate that is still in use has the same goods, traders and destination. An optional field
//   that one of the two omits is no difference.
// - "repeat_record": the same for a printed certificate that is recorded, and one of the importer's other imports.
// - "repeat_digest": a certificate that is still in use has the same `private_digest`, whatever its goods.
// - "repeat_row": an earlier event of the same request or file has the same goods, or the same digest.
// - "similar_certificate": no repeat was found, but such a certificate or import may be an earlier version of an edited
//   row. It has the same weight and destination, and the same value or issue date.
// - "repeat_unchecked": no repeat was found, but the tables were unavailable or stale, or had too many candidates.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Equal goods count as a repeat only if the issue dates are at most this many days apart.
inline constexpr std::int32_t kRepeatDaysMax = 30;
/// The tables are searched for each event only if there are at most this many events.
inline constexpr std::size_t kSearchedEventsMax = 4;
/// More events than that are compared with a list of the signer's newest certificates, in pages of this size.
inline constexpr std::size_t kListedCertificatesMax = 500;

/// Round weights are equal by chance, so they never show that two entries are the same goods.
inline bool is_round_weight(std::int64_t centicarats) {
  constexpr std::int64_t kQuarterCaratCenticarats = 25;
  return centicarats % kQuarterCaratCenticarats == 0;
}

struct TableResponse {
  std::string json;
  bool is_stale = false;  ///< True if the node says that its tables may lack recent events.
};
/// A callback that returns the response to a query of the tables, such as "certificates?exporter=BW", or nullopt if the
/// tables are unavailable to the reader.
using TableLookup = std::function<std::optional<TableResponse>(const std::string& query)>;

struct TablePage {
  std::vector<boost::json::object> rows;
  std::string next;       ///< The query for the next page, or empty after the last one.
  bool is_stale = false;  ///< As in TableResponse.
};
/// Returns nullopt if the tables are unavailable, if their response is malformed, or if they lack the block at
/// `height`.
std::optional<TablePage> read_table_page(const TableLookup& tables, const std::string& query, std::uint64_t height = 0);
/// Returns a weight, a price or a count from a row, or 0 if it is missing.
std::int64_t figure_in(const boost::json::object& row, const char* column);
/// Returns a lookup of the medians in the view `usual`.
UsualLookup usual_in_tables(TableLookup tables);

inline constexpr std::string_view kRepeatUnchecked = "repeat_unchecked";
/// Returns the warning with that name. Its text is the same for all events, so a report needs to show it only once.
EventWarning repeat_unchecked_warning();

class RepeatFinder {
 public:
  /// `events` is the number of events that will be checked. If `tables` is empty, they are compared only with each
  /// other.
  explicit RepeatFinder(TableLookup tables = {}, std::size_t events = 1)
      : tables_(std::move(tables)), is_bulk_(events > kSearchedEventsMax) {}

  /// Returns the warning about a completed event, if there is one, and remembers the event. Pass all events in their
  /// order. `state` has the records that the reader may see, with the prices that the reader may open.
  std::optional<EventWarning> check(const StateReader& state, const SigningParty& signer, const v1::Event& event);

 private:
  /// The signer's side. An importer's record is compared in the form of the event that would have issued it.
  enum class Side : std::uint8_t { kExporter, kImporter };
  /// A row of the table `certificates`.
  struct Candidate {
    std::string number;
    std::string importer;
    bool is_ruled_out{};  ///< True if its record is hidden, or no longer in use.
  };
  /// The candidates of one search, by weight in centicarats and by digest in hex.
  struct Candidates {
    std::vector<Candidate> rows;
    std::multimap<std::int64_t, std::size_t> by_weight;
    std::multimap<std::string, std::size_t> by_digest;
    bool is_complete{};  ///< True if all queries of the search returned current rows.
    int searches{};
    std::string next_page;     ///< The query for older rows, or empty if there are none.
    std::string oldest_entry;  ///< The time at which the last row was entered.

    /// Returns true if no row that was entered since `day` is on a further page.
    [[nodiscard]] bool reach(std::int32_t day) const;
  };
  struct EarlierEvent {
    std::string number;
    std::int32_t issue_day{};
    std::vector<std::string> optional_fields;
  };
  using Repeats = std::function<bool(const v1::CertificateRecord&)>;

  /// Returns false if the tables are unavailable or stale.
  bool add_rows(const std::string& query, Candidates& candidates) const;
  Candidates& candidates_for(const SigningParty& signer, Side side, const v1::CertificateIssue& issue);
  bool is_repeated(const StateReader& state, Candidate& candidate, const Repeats& repeats);
  std::optional<EventWarning> repeat_on_ledger(const StateReader& state, const SigningParty& signer, Side side,
                                               const v1::CertificateIssue& issue);
  /// Returns the number of a matching event with this key, if it is within `days_max`. Otherwise remembers `event`.
  std::optional<std::string> earlier_event(std::string key, EarlierEvent event, std::int32_t days_max);
  void note_ended(const v1::Event& event);

  TableLookup tables_;
  bool is_bulk_;
  bool follows_certificate_event_ = false;        ///< If true, the tables may lack trade that a report counts.
  std::map<std::string, Candidates> candidates_;  ///< by the query that lists them
  std::size_t wasted_reads_ = 0;
  std::multimap<std::string, EarlierEvent> earlier_;  ///< by signer, and goods or digest
  std::set<std::string> ended_;  ///< The numbers that earlier events have voided, replaced or let expire.
};

}  // namespace kimberlite::prepare
