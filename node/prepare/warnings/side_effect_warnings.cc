// Warns about the effects of corrections that their reviews do not show.
//
// - "replaces_pending": the proposal ends the participant's pending correction of the same record.
// - "drops_changes": it also lacks some changes of that correction.
// - "licence_uncovers", "licence_shortened": all notes of the licence, or the later ones, can no longer be drawn from.
// - "undated_receipt", "undated_shipment": a step that a correction removed is entered again with today's date.
// - "undated_late_record": the goods of a certificate that was recorded as a correction are received today.
#include <absl/strings/str_join.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <string_view>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/corrected_fields.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/concat.h"
#include "node/ledger/controls/notes.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/civil_time.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

namespace json = boost::json;
using ledger::concat;

/// Returns the amount that an event states for the goods line, source or note of a change, or "".
std::string amount_listed_for(const json::object& event, const facts::FieldChange& change) {
  for (const char* name : {"hs", "sources", "notes"}) {
    if (!event.contains(name)) continue;
    for (const json::value& entry : event.at(name).as_array())
      for (const char* key : {"hs", "number", "note"})
        if (text_at(entry.as_object(), key) == change.of)
          return text_at(entry.as_object(), change.is_price() ? "usd" : "carats");
  }
  return {};
}

/// Returns true if `event` also makes a change that the proposal `earlier` makes.
bool keeps_change(const json::object& event, const json::object& earlier, const facts::FieldChange& change) {
  const auto agrees = [&](std::string_view name) {
    return event.contains(name) ? earlier.contains(name) && event.at(name) == earlier.at(name)
                                : !earlier.contains(name);
  };
  if (!agrees("action") || !agrees("step") || !agrees("cancel")) return false;
  constexpr std::string_view kOfReceipt = "received_";
  const bool is_received = change.field.starts_with(kOfReceipt);
  if (is_received && !agrees("with_receipt")) return false;
  // The stored proposal lacks confidential prices, so amounts are compared with its result.
  if (event.contains("carats") && !change.of.empty()) return amount_listed_for(event, change) == change.after;
  if (event.contains("usd") && change.is_price()) return text_at(event, "usd") == change.after;
  if (change.field == "origins" && !agrees("unknown_origin")) return false;
  const std::string name = change.field.substr(is_received ? kOfReceipt.size() : 0);
  return agrees(event.contains(name) || earlier.contains(name) ? name : "revive");
}

void warn_of_dropped_changes(const EventCheck& check, const v1::CorrectionRecord& pending) {
  v1::Event proposal;
  const bool is_readable = !pending.event().empty() && proposal.ParseFromString(pending.event());
  const json::object earlier = is_readable ? event_to_json(proposal) : json::object();
  const json::object stated = event_to_json(check.event);
  std::vector<facts::FieldChange> dropped = facts::changes_between(pending.before(), pending.after());
  std::erase_if(dropped, [&](const facts::FieldChange& change) { return keeps_change(stated, earlier, change); });
  if (dropped.empty()) return;
  json::array codes;
  for (const facts::FieldChange& change : dropped)
    codes.emplace_back(concat({change.field, change.of.empty() ? "" : ":", change.of}));
  const std::string list = absl::StrJoin(dropped, "; ", [](std::string* text, const facts::FieldChange& change) {
    *text += concat({facts::change_label(change), " to ", change.after.empty() ? "none" : change.after});
  });
  check.warn("drops_changes",
             concat({"These changes of {correction} will be dropped: ", list,
                     ". To keep them, include them in this correction, or have that one signed first."}),
             {{"correction", pending.id()}, {"changes", codes}});
}

void warn_of_replacement(const EventCheck& check) {
  if (!involves_correction(check.event) || answers_correction(event_name(check.event))) return;
  const CorrectionReader reader{check.state, check.state, check.now};
  const auto history = reader.history_of(key_of_proposals(check.event));
  if (!history) return;
  const auto own = std::ranges::find(history->pending, check.party, &v1::CorrectionRecord::participant);
  v1::KeyRecord key;
  key.set_party(check.party);
  if (own == history->pending.end() || reader.repeated_by(check.event, key, {})) return;
  check.warn("replaces_pending",
             "This replaces the pending correction {correction}, whose signatures will no longer count.",
             {{"correction", own->id()}});
  warn_of_dropped_changes(check, *own);
}

void warn_of_uncovered_notes(const EventCheck& check) {
  v1::LicenceRecord before;
  v1::LicenceRecord after;
  if (v1::CorrectLicence proposal; check.unpack(proposal)) {
    before = check.records.find<v1::LicenceRecord>(proposal.id()).value_or(before);
    after.set_kind(proposal.kind());
    after.set_until_day(proposal.until_day());
    after.set_cancelled(proposal.cancel());
  } else if (v1::CorrectSign signature; check.unpack(signature)) {
    const auto correction = check.records.find<v1::CorrectionRecord>(signature.id()).value_or(v1::CorrectionRecord());
    before = correction.before().licence();
    after = correction.after().licence();
  }
  if (before.id().empty() || before.cancelled()) return;
  // A licence does not list its notes, so the rule is tried on an undated note of the kind that it allowed.
  v1::TradeNoteRecord note;
  if (!ledger::licence_covers(before, note)) note.set_kind(std::string(ledger::kPurchase));
  constexpr std::string_view kRemedy = " can no longer be drawn from, until each is corrected to its true licence.";
  if (!ledger::licence_covers(after, note))
    check.warn("licence_uncovers", concat({"After this correction, any notes under the licence {licence}", kRemedy}),
               {{"licence", before.id()}});
  else if (after.until_day() < std::min(before.until_day(), day_of(check.now)))
    check.warn(
        "licence_shortened",
        concat({"After this correction, any notes under the licence {licence} for goods mined or bought after {date}",
                kRemedy}),
        {{"licence", before.id()}, {"date", format_date(after.until_day())}});
}

/// Returns the day of the certificate's shipment or receipt, or 0 if it has none.
std::int32_t day_of_movement(const v1::CertificateRecord& certificate, bool is_shipment) {
  return is_shipment ? ledger::day_of_shipment(certificate) : ledger::day_of_receipt(certificate);
}

void warn_of_omitted_date(const EventCheck& check) {
  const bool ships = check.event.has_certificate_ship();
  if ((!ships && !check.event.has_receipt_confirm()) || check.event.certificate_ship().ship_day() != 0 ||
      check.event.receipt_confirm().receipt_day() != 0)
    return;
  const auto certificate = check.certificate();
  if (!certificate || day_of_movement(*certificate, ships) != 0) return;
  const auto warn = [&](std::string_view name, std::string_view fact, std::int32_t day) {
    check.warn(name,
               concat({"No date was given, so the goods will count as ", ships ? "shipped" : "received", " today, but ",
                       fact, "{date}. If today is wrong, give the true date and the reason for the delay (",
                       ships ? "ship_date" : "receipt_date", " and late_cause)."}),
               {{"date", format_date(day)}});
  };
  for (const v1::CorrectionRecord& correction :
       facts::applied_corrections(check.state, certificate->last_correction())) {
    const std::int32_t day = day_of_movement(correction.before().certificate(), ships);
    if (day != 0 && day < day_of(check.now))
      return warn(ships ? "undated_shipment" : "undated_receipt", "the entry that was undone was dated ", day);
    if (!ships && correction.action() == "cert.record")
      return warn("undated_late_record", "the certificate was recorded late, and was issued on ",
                  certificate->issue_day());
  }
}

}  // namespace

void add_side_effect_warnings(const EventCheck& check) {
  warn_of_replacement(check);
  warn_of_uncovered_notes(check);
  warn_of_omitted_date(check);
}

}  // namespace kimberlite::prepare
