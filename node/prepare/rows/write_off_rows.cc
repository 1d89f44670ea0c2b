#include "node/prepare/rows/write_off_rows.h"

#include <absl/strings/str_cat.h>

#include <boost/json.hpp>
#include <cstddef>
#include <utility>

#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/transaction.h"
#include "node/prepare/stock/write_offs.h"
#include "proto/messages/row_id.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

/// A row's write-off is followed through this many moves to other lots.
constexpr std::size_t kMovesMax = 100;

/// Returns the id of the correction that will undo the write-off once it is signed, or "".
std::string pending_undo_of(const v1::WriteOffRecord& record, TimeMs now) {
  for (const v1::PendingCorrection& entry : record.proposals().pending())
    if (now.value < entry.until_ms()) return entry.id();
  return {};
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

LineMatch reject_edited_write_off(const v1::WriteOffRecord& record, Comparison comparison, TimeMs now) {
  Explanation message(absl::StrCat("the row differs from the write-off ", record.id(), " in ", comparison.describe()),
                      absl::StrCat("Correct the row. If the ledger is wrong, ", advice_to_undo(record, now),
                                   ", and give the row a new reference or id."));
  return {.rejection = RowPlan{RowPlan::Step::kReject,
                               {Reason::EXISTS_ALREADY, "", std::move(message)},
                               pending_undo_of(record, now).empty() ? "write_off_edited" : "write_off_undo_pending",
                               {{"id", record.id()}},
                               std::move(comparison)}};
}

/// The ledger cannot tell for which of several references an entry without one stands.
std::optional<EventWarning> assumed_write_off_warning(const std::string& row_id, const v1::WriteOffRecord& record) {
  const std::string_view reference = reference_of_row_id(row_id);
  if (reference.empty() || !reference_of_row_id(record.id()).empty() || reference == reference_part(record.id()))
    return std::nullopt;
  return make_warning("write_off_assumed",
                      "This row is not entered, because the write-off {id} has the same details, apart from the "
                      "reference. If these are two write-offs, list both in one file.",
                      {{"id", record.id()}});
}

}  // namespace

std::optional<v1::WriteOffRecord> current_write_off(const StateReader& state, const std::string& id) {
  auto record = ledger::Transaction(state).find<v1::WriteOffRecord>(id);
  for (std::size_t moves = 0; moves < kMovesMax && record && record->cancelled(); ++moves) {
    auto moved = ledger::Transaction(state).find<v1::WriteOffRecord>(id_after_move(*record));
    if (!moved) break;
    record = std::move(moved);
  }
  return record;
}

Comparison compare_write_off_row(const StateReader& state, const std::string& party, const v1::Event& event,
                                 const v1::WriteOffRecord& record) {
  v1::StockWriteOff row;
  facts::resolve_numbers_in(state, event, party).event.other().UnpackTo(&row);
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

std::string advice_to_undo(const v1::WriteOffRecord& record, TimeMs ledger_time) {
  const std::string undo = pending_undo_of(record, ledger_time);
  return undo.empty() ? absl::StrCat("run `kimberlite correct write-off ", record.id(), " --cause REASON`")
                      : absl::StrCat("have its undoing signed with `kimberlite correct sign ", undo, "`");
}

LineMatch match_write_off_row(const StateReader& state, const SigningParty& signer, const v1::Event& event,
                              const RowMatch& match, bool is_undone_in_file) {
  const std::string own_id = entry_of(event).value().id;
  const auto record = current_write_off(state, match.same.empty() ? own_id : match.same);
  if (!record || record->participant() != signer.party) return {};
  Comparison comparison = compare_write_off_row(state, signer.party, event, *record);
  const bool is_same = comparison.differences.empty();
  // For other details, the rules ask for another id.
  if (record->cancelled() && !is_undone_in_file) return is_same ? reject_undone_write_off(*record) : LineMatch();
  if (!is_same) return reject_edited_write_off(*record, std::move(comparison), signer.ledger_time);
  return {.is_on_ledger = true, .warning = assumed_write_off_warning(own_id, *record)};
}

}  // namespace kimberlite::prepare
