#include "node/prepare/rows/write_off_lines.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <numeric>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/stock_statements.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/prepare/stock/write_offs.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/messages/row_id.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

constexpr std::size_t kWriteOffPageRows = 1'000;
/// An equal weight is looked for among this many of the latest write-offs, and followed into this many months.
constexpr std::size_t kWeighedWriteOffsMax = 10'000;
constexpr std::size_t kDistantMonthsMax = 12;
/// A row's write-off is followed through this many moves to other lots.
constexpr std::size_t kMovesMax = 100;

std::unexpected<Error> write_offs_unreadable() {
  return fail(Reason::UNAVAILABLE, "", "the earlier write-offs could not be read, so the row could repeat one",
              "Check that the node's tables are available, and import the file again with an office's key, or one "
              "month at a time.");
}

/// Returns the id of the correction that will undo the write-off once it is signed, or "".
std::string pending_undo_of(const v1::WriteOffRecord& record, TimeMs now) {
  for (const v1::PendingCorrection& entry : record.proposals().pending())
    if (now.value < entry.until_ms()) return entry.id();
  return {};
}

/// The remark tells no two write-offs apart, and neither does a list that the row leaves to the allocation.
Comparison compare_write_off_row(const v1::StockWriteOff& row, const v1::WriteOffRecord& record) {
  const boost::json::object stated = message_to_json(row);
  const boost::json::object kept = message_to_json(record);
  Comparison comparison;
  for (const char* key : {"write_off_date", "kind", "carats"})
    if (stated.contains(key)) comparison.compare(key, text_at(stated, key), text_at(kept, key));
  comparison.compare("trader", row.trader(), record.trader());
  if (const ledger::OriginSet origins = ledger::listed_origins(row); !origins.empty())
    comparison.compare("origin", origins.to_string(), ledger::listed_origins(record).to_string());
  if (!row.sources().empty())
    comparison.compare("sources", sorted_sources(row.sources()), sorted_sources(record.sources()));
  return comparison;
}

LineMatch reject_undone_write_off(const v1::WriteOffRecord& record) {
  return {.rejection =
              RowPlan{RowPlan::Step::kReject,
                      {Reason::WRONG_STATE, "",
                       absl::StrCat("the row repeats the write-off ", record.id(), ", which was undone"),
                       "Correct or remove the row. If the row is right, enter it with `kimberlite stock write-off`."},
                      "write_off_undone",
                      {{"id", record.id()}}}};
}

LineMatch reject_edited_write_off(const v1::StockWriteOff& row, const v1::WriteOffRecord& record, TimeMs now) {
  Comparison comparison = compare_write_off_row(row, record);
  const std::string undo = pending_undo_of(record, now);
  Explanation message(
      absl::StrCat("the row may be an edited version of the write-off ", record.id(), ", from which it differs in ",
                   comparison.describe()),
      absl::StrCat(
          undo.empty()
              ? absl::StrCat("If that entry is wrong, run `kimberlite correct write-off ", record.id(),
                             " --cause REASON`")
              : absl::StrCat(
                    "Undoing that entry still needs a signature. Have it signed with `kimberlite correct sign ", undo,
                    "`"),
          row.id() == record.id()
              ? ", and give the row a new id."
              : ", and import the file again. If both are right, give the row a new reference (in JSON, an id)."));
  return {.rejection = RowPlan{RowPlan::Step::kReject,
                               {Reason::EXISTS_ALREADY, "", std::move(message)},
                               undo.empty() ? "write_off_edited" : "write_off_undo_pending",
                               {{"id", record.id()}},
                               std::move(comparison)}};
}

std::int32_t month_start_of(std::int32_t day) {
  const std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{day}}};
  return day + 1 - static_cast<std::int32_t>(static_cast<unsigned>(date.day()));
}

std::int32_t month_start_after(std::int32_t day) {
  constexpr std::int32_t kMonthDaysMax = 31;
  return month_start_of(month_start_of(day) + kMonthDaysMax);
}

/// Returns the first days of the month of `day`, and of the months before and after it.
std::array<std::int32_t, 3> month_starts_around(std::int32_t day) {
  return {month_start_of(day), month_start_of(month_start_of(day) - 1), month_start_after(day)};
}

/// Returns in how many of date, trader, kind and weight the two differ.
int main_differences(const v1::StockWriteOff& row, const v1::WriteOffRecord& record) {
  return (row.write_off_day() == record.write_off_day() ? 0 : 1) + (row.trader() == record.trader() ? 0 : 1) +
         (row.kind() == record.kind() ? 0 : 1) + (row.weight_centicarats() == record.weight_centicarats() ? 0 : 1);
}

/// Returns true if the weights are equal but for the decimal point, the order of their digits, or one digit. Round
/// weights are that close by chance, so they never count.
bool may_be_same_weight(std::int64_t one, std::int64_t other) {
  constexpr std::size_t kTellingDigitsMin = 3;
  const auto significant = [](const std::string& digits) { return digits.substr(0, digits.find_last_not_of('0') + 1); };
  const std::string left = std::to_string(one);
  const std::string right = std::to_string(other);
  if (std::max(significant(left).size(), significant(right).size()) < kTellingDigitsMin) return false;
  if (significant(left) == significant(right) || std::ranges::is_permutation(left, right)) return true;
  return left.size() == right.size() &&
         std::inner_product(left.begin(), left.end(), right.begin(), 0, std::plus<>(), std::not_equal_to<>()) == 1;
}

bool are_day_and_month_swapped(std::int32_t one, std::int32_t other) {
  const std::chrono::year_month_day left{std::chrono::sys_days{std::chrono::days{one}}};
  const std::chrono::year_month_day right{std::chrono::sys_days{std::chrono::days{other}}};
  return left.year() == right.year() && static_cast<unsigned>(left.day()) == static_cast<unsigned>(right.month()) &&
         static_cast<unsigned>(left.month()) == static_cast<unsigned>(right.day());
}

bool has_other_reference(const v1::StockWriteOff& row, const v1::WriteOffRecord& record) {
  const std::string_view own = reference_of_row_id(row.id());
  const std::string_view other = reference_of_row_id(record.id());
  return !own.empty() && !other.empty() && own != other;
}

/// Returns true if the row's reference is the id of an entry that was made by hand.
bool refers_to_write_off(const v1::StockWriteOff& row, const v1::WriteOffRecord& record) {
  const std::string_view own = reference_of_row_id(row.id());
  return !own.empty() && !is_row_id(record.id()) && row.trader() == record.trader() &&
         own.ends_with(reference_digest(record.id()).substr(0, kReferenceDigestDigits));
}

bool shares_reference(const v1::StockWriteOff& row, const v1::WriteOffRecord& record) {
  const std::string_view own = reference_of_row_id(row.id());
  return !own.empty() && own == reference_of_row_id(record.id()) && row.trader() == record.trader();
}

/// Returns true if the row deserves a warning about `record`, which the file lacks. In a later version of an imported
/// file, that absence is itself a sign of an edit, so less similarity suffices.
bool resembles_write_off(const v1::StockWriteOff& row, const v1::WriteOffRecord& record, bool is_later_version) {
  const int differences = main_differences(row, record);
  if (differences <= 1 || refers_to_write_off(row, record)) return true;
  if (std::ranges::count(month_starts_around(row.write_off_day()), month_start_of(record.write_off_day())) == 0)
    return false;
  if (shares_reference(row, record)) return true;
  if (has_other_reference(row, record)) return false;
  const bool has_same_trader = row.trader() == record.trader();
  const bool has_close_weight = may_be_same_weight(row.weight_centicarats(), record.weight_centicarats());
  if (is_later_version && is_row_id(record.id()))
    return has_same_trader || has_close_weight || row.weight_centicarats() == record.weight_centicarats();
  return differences == 2 && has_close_weight && (has_same_trader || row.write_off_day() == record.write_off_day());
}

/// A newcomer corrects its opening stock once for each shipment, all on one day. With equal weights, the other number
/// could be a typing error.
bool settles_other_shipment(const v1::StockWriteOff& entry, const v1::WriteOffRecord& record) {
  if (entry.kind() != v1::WRITE_OFF_KIND_NEVER_THERE || entry.weight_centicarats() == record.weight_centicarats())
    return false;
  const std::set<std::string> own = facts::numbers_in_cause(entry.cause());
  const std::set<std::string> other = facts::numbers_in_cause(record.cause());
  return !own.empty() && !other.empty() && std::ranges::find_first_of(own, other) == own.end();
}

/// Returns true if the evidence suffices to reject the row. A new reference always makes it false.
bool is_likely_edit_of(const v1::StockWriteOff& row, const v1::WriteOffRecord& record, bool is_later_version) {
  if (refers_to_write_off(row, record)) return true;
  if (reference_of_row_id(row.id()) != reference_of_row_id(record.id()) || main_differences(row, record) > 1)
    return false;
  // An earlier version of the file may have listed an entry that was made by hand.
  if (!is_row_id(record.id()) || row.trader() != record.trader())
    return is_later_version && row.write_off_day() == record.write_off_day();
  // Both a weight and a reference can recur in next month's return.
  if (month_of_row_id(row.id()) != month_of_row_id(record.id()))
    return are_day_and_month_swapped(row.write_off_day(), record.write_off_day());
  return row.write_off_day() == record.write_off_day() || is_later_version || shares_reference(row, record);
}

void keep_closer_write_off(const v1::StockWriteOff& row, const v1::WriteOffRecord& record,
                           std::optional<v1::WriteOffRecord>& closest) {
  const auto distance = [&](const v1::WriteOffRecord& other) {
    // The rules have not checked the row's weight yet.
    const std::int64_t weight = std::max<std::int64_t>(row.weight_centicarats(), 0);
    return std::pair(main_differences(row, other), std::abs(weight - other.weight_centicarats()));
  };
  if (!closest || distance(record) < distance(*closest)) closest = record;
}

EventWarning similar_write_off_warning(const v1::WriteOffRecord& record, TimeMs now) {
  const std::string carats = format_hundredths(record.weight_centicarats());
  const std::string date = format_date(record.write_off_day());
  const std::string undo = pending_undo_of(record, now);
  return {
      "write_off_similar",
      {{"id", record.id()}, {"carats", carats}, {"date", date}},
      absl::StrCat("The similar write-off ", record.id(), " (", carats, " ct on ", date,
                   ") is already recorded, and both will count. If they are the same goods, keep only one: ",
                   undo.empty() ? "`kimberlite correct write-off ID --cause REASON` undoes an entry."
                                : absl::StrCat("undoing that one still needs `kimberlite correct sign ", undo, "`."))};
}

/// The ledger cannot tell for which of several references an entry without one stands.
LineMatch match_equal_write_off(const v1::StockWriteOff& row, const v1::WriteOffRecord& record) {
  if (reference_of_row_id(row.id()) == reference_of_row_id(record.id()) || refers_to_write_off(row, record))
    return {.is_on_ledger = true};
  return {.is_on_ledger = true,
          .warning = EventWarning{"write_off_assumed",
                                  {{"id", record.id()}},
                                  absl::StrCat("This row is not entered, because the write-off ", record.id(),
                                               " has the same details, apart from the reference. If these are two "
                                               "write-offs, list both in one file.")}};
}

}  // namespace

void WriteOffLines::announce(const v1::Event& event) {
  if (v1::StockWriteOff row; event.other().UnpackTo(&row)) in_file_.insert(row.id());
  if (v1::CorrectWriteOff undo; event.other().UnpackTo(&undo)) undone_in_file_.insert(undo.id());
}

void WriteOffLines::announce_ids(std::span<const std::string> ids) {
  in_file_.insert(ids.begin(), ids.end());
}

LineMatch WriteOffLines::match(const StateReader& state, const SigningParty& signer, const v1::Event& event) {
  const std::string& party = signer.party;
  v1::StockWriteOff row;
  if (!facts::is_in_force(state, RulesFeature::kCorrections) ||
      !facts::resolve_numbers_in(state, event, party).event.other().UnpackTo(&row) ||
      !row.id().starts_with(party + "-"))
    return {};
  if (!claimed_.insert(row.id()).second)
    return {.rejection = RowPlan{RowPlan::Step::kReject,
                                 {Reason::EXISTS_ALREADY, "id", "another row has the same id",
                                  "Give each write-off an id of its own, or none."}}};
  auto record = ledger::Transaction(state).find<v1::WriteOffRecord>(row.id());
  for (std::size_t moves = 0; moves < kMovesMax && record && record->cancelled(); ++moves) {
    auto moved = ledger::Transaction(state).find<v1::WriteOffRecord>(id_after_move(*record));
    if (!moved) break;
    record = std::move(moved);
  }
  if (!record && is_row_id(row.id())) return match_content(state, signer, row);
  if (!record) return {.warning = check_single(signer, event)};
  const bool is_same = compare_write_off_row(row, *record).differences.empty();
  if (!record->cancelled() || undone_in_file_.contains(row.id()))
    return is_same ? LineMatch{.is_on_ledger = true} : reject_edited_write_off(row, *record, signer.ledger_time);
  // The rules ask for another id.
  if (!is_same) return {};
  const bool is_entered_again = match_content(state, signer, row).is_on_ledger;
  return is_entered_again ? LineMatch{.is_on_ledger = true} : reject_undone_write_off(*record);
}

LineMatch WriteOffLines::match_content(const StateReader& state, const SigningParty& signer,
                                       const v1::StockWriteOff& row) {
  std::optional<v1::WriteOffRecord> similar;
  std::optional<v1::WriteOffRecord> undone;
  std::optional<v1::WriteOffRecord> edited;
  const auto months = months_to_compare(signer.party, row);
  if (!months) return {.rejection = RowPlan{RowPlan::Step::kReject, months.error()}};
  for (const Month* known : *months) {
    for (const v1::WriteOffRecord& listed : known->others) {
      // A weak resemblance is reported once, or every remaining row of an interrupted import would repeat it.
      const bool is_news = known->has_row_of_file && !warned_of_.contains(listed.id());
      if (!resembles_write_off(row, listed, is_news) || claimed_.contains(listed.id())) continue;
      // An earlier line may have undone it.
      auto record = ledger::Transaction(state).find<v1::WriteOffRecord>(listed.id()).value_or(listed);
      const bool is_same = !has_other_reference(row, record) && compare_write_off_row(row, record).differences.empty();
      if (record.cancelled()) {
        if (is_same) undone = std::move(record);
      } else if (is_same) {
        claimed_.insert(record.id());
        return match_equal_write_off(row, record);
      } else {
        keep_closer_write_off(row, record, is_likely_edit_of(row, record, known->has_row_of_file) ? edited : similar);
      }
    }
  }
  if (undone) return reject_undone_write_off(*undone);
  if (edited) return reject_edited_write_off(row, *edited, signer.ledger_time);
  if (!similar) return {};
  warned_of_.insert(similar->id());
  return {.warning = similar_write_off_warning(*similar, signer.ledger_time)};
}

std::optional<EventWarning> WriteOffLines::check_single(const SigningParty& signer, const v1::Event& event) {
  v1::StockWriteOff entry;
  if (!event.other().UnpackTo(&entry) || signer.party.empty()) return std::nullopt;
  const auto months = months_to_compare(signer.party, entry);
  if (!months)
    return EventWarning{"write_off_unchecked",
                        {},
                        "The earlier write-offs could not be read. Check that this one repeats none of them."};
  std::optional<v1::WriteOffRecord> similar;
  for (const Month* known : *months) {
    for (const v1::WriteOffRecord& record : known->others) {
      // The rules refuse the entry, so it cannot count twice.
      if (record.id() == entry.id()) return std::nullopt;
      if (!record.cancelled() && !undone_in_file_.contains(record.id()) && resembles_write_off(entry, record, false) &&
          !settles_other_shipment(entry, record))
        keep_closer_write_off(entry, record, similar);
    }
  }
  if (!similar) return std::nullopt;
  return similar_write_off_warning(*similar, signer.ledger_time);
}

Result<std::vector<const WriteOffLines::Month*>> WriteOffLines::months_to_compare(const std::string& party,
                                                                                  const v1::StockWriteOff& entry) {
  if (!weights_.contains(party)) weights_.emplace(party, list_weights(party));
  const Result<MonthsByWeight>& weights = weights_.at(party);
  if (!weights) return std::unexpected(weights.error());
  const auto near = month_starts_around(entry.write_off_day());
  std::vector<std::int32_t> first_days(near.begin(), near.end());
  if (const auto equal = weights->find({entry.trader(), entry.weight_centicarats()}); equal != weights->end())
    for (const std::int32_t first_day : equal->second)
      if (std::ranges::count(near, first_day) == 0) first_days.push_back(first_day);
  std::vector<const Month*> months;
  for (const std::int32_t first_day : first_days) {
    TRY_ASSIGN(const Month* known, month(party, first_day));
    months.push_back(known);
  }
  return months;
}

Result<WriteOffLines::MonthsByWeight> WriteOffLines::list_weights(const std::string& party) const {
  MonthsByWeight weights;
  std::string query =
      absl::StrCat("write_offs?participant=", party, "&order=-write_off_date&limit=", kWriteOffPageRows);
  for (std::size_t read = 0; read < kWeighedWriteOffsMax && query.starts_with("write_offs?");
       read += kWriteOffPageRows) {
    const auto page = read_table_page(tables_, query, height_);
    if (!page) return write_offs_unreadable();
    for (const boost::json::object& row : page->rows) {
      const boost::json::value* weight = row.if_contains("weight_centicarats");
      const auto day = parse_date(text_at(row, "write_off_date"));
      if (weight == nullptr || !weight->is_int64() || !day) return write_offs_unreadable();
      if (in_file_.contains(text_at(row, "id"))) continue;
      std::set<std::int32_t>& months = weights[{text_at(row, "trader"), weight->get_int64()}];
      if (months.size() < kDistantMonthsMax) months.insert(month_start_of(*day));
    }
    query = page->next;
  }
  return weights;
}

// The state lists write-offs only by id, so the tables must find these by their date.
bool WriteOffLines::list_chosen_ids(const std::string& party, std::int32_t first_day, const std::string& prefix,
                                    const RecordVisitor& add) {
  // Longer ids can have the same beginning.
  const auto add_first = [&](const std::string& value) {
    add(value);
    return false;
  };
  std::string query = absl::StrCat("write_offs?participant=", party, "&write_off_date.from=", format_date(first_day),
                                   "&write_off_date.to=", format_date(month_start_after(first_day) - 1),
                                   "&order=write_off_date&limit=", kWriteOffPageRows);
  for (std::size_t read = 0; read < kListedWriteOffsMax && query.starts_with("write_offs?");
       read += kWriteOffPageRows) {
    const auto page = read_table_page(tables_, query, height_);
    if (!page) return false;
    for (const boost::json::object& row : page->rows) {
      const std::string id = text_at(row, "id");
      if (id.starts_with(prefix) || in_file_.contains(id)) continue;
      if (!list_(ledger::key_of<v1::WriteOffRecord>(id), add_first)) return false;
    }
    query = page->next;
  }
  return query.empty();
}

Result<const WriteOffLines::Month*> WriteOffLines::month(const std::string& party, std::int32_t first_day) {
  const std::string prefix = month_of_row_id(make_row_id(party, first_day, {}, {}));
  const auto [place, is_new] = months_.try_emplace(prefix, Month{});
  Result<Month>& known = place->second;
  std::map<std::string, std::string> ids_before_move;
  const auto add = [&](const std::string& value) {
    v1::WriteOffRecord record;
    if (record.ParseFromString(value) && record.cancelled()) ids_before_move[id_after_move(record)] = record.id();
    if (!in_file_.contains(record.id()))
      known->others.push_back(std::move(record));
    else
      known->has_row_of_file = true;
    return ++listed_ <= kListedWriteOffsMax;
  };
  if (is_new && (!list_ || !list_(ledger::key_of<v1::WriteOffRecord>(prefix), add) ||
                 !list_chosen_ids(party, first_day, prefix, add) || listed_ > kListedWriteOffsMax))
    known = write_offs_unreadable();
  if (!known) return std::unexpected(known.error());
  const auto is_moved_row = [&](const v1::WriteOffRecord& record) {
    std::string id = record.id();
    for (std::size_t moves = 0; moves < kMovesMax && ids_before_move.contains(id); ++moves) id = ids_before_move.at(id);
    return in_file_.contains(id);
  };
  if (!ids_before_move.empty()) std::erase_if(known->others, is_moved_row);
  return &*known;
}

}  // namespace kimberlite::prepare
