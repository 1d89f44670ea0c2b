#include "node/ledger/controls/mines.h"

#include <algorithm>
#include <deque>
#include <map>
#include <set>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/ledger/lookups/participants.h"
#include "proto/base/formats.h"

namespace kimberlite::ledger {
namespace {

bool has_closed_area(const Context& context, std::string_view participant) {
  const v1::ClosedAreasRecord areas = load_closed_areas(context, participant);
  return std::ranges::any_of(areas.closures(), [&](const auto& closure) { return closure_applies(context, closure); });
}

Result<void> check_areas_behind(const Context& context, std::string_view participant, const NoteDraws& draws) {
  TRY_ASSIGN(const auto mines, mines_behind(context.transaction, draws));
  return require_mines_open(context, participant, mines);
}

}  // namespace

Result<std::vector<MinedGoods>> mines_behind(const Transaction& records, const NoteDraws& draws) {
  std::deque<std::string> queue;
  std::set<std::string> seen;
  const auto enqueue = [&](const NoteDraws& sources) {
    for (const v1::NoteDraw& source : sources)
      if (is_record_id(source.note()) && seen.insert(source.note()).second) queue.push_back(source.note());
  };
  std::map<std::string, v1::LicenceRecord> licences;
  std::vector<MinedGoods> mines;
  for (enqueue(draws); !queue.empty(); queue.pop_front()) {
    if (!records.check_work())
      return fail(Reason::TOO_COSTLY, "sources",
                  "the goods come from too many notes to check them against the closed areas",
                  "Send this event by itself, or divide the goods so that each part comes from fewer purchases.");
    const auto note = records.find<v1::TradeNoteRecord>(queue.front());
    if (!note) continue;
    enqueue(note->sources());
    // The area of a buyer's licence does not tell where the goods were mined.
    if (note->kind() == kPurchase) continue;
    const auto [entry, is_new] = licences.try_emplace(note->licence());
    v1::LicenceRecord& licence = entry->second;
    if (is_new) licence = records.find<v1::LicenceRecord>(note->licence()).value_or(v1::LicenceRecord());
    mines.push_back({queue.front(), note->mined_day(), note->licence(), licence.area(), licence.revoked_ms() != 0,
                     TimeMs{note->noted_ms()}});
  }
  return mines;
}

Result<void> require_mines_open(const Context& context, std::string_view participant,
                                const std::vector<MinedGoods>& mines) {
  const v1::ClosedAreasRecord areas = load_closed_areas(context, participant);
  std::set<std::string_view> checked;
  for (const MinedGoods& mine : mines) {
    if (mine.area.empty() || !checked.insert(mine.area).second) continue;
    for (const v1::AreaClosure& closure : areas.closures())
      if (closure_applies(context, closure) && is_same_area(participant, closure.zone(), mine.area))
        return fail(Reason::ZONE_NOT_ALLOWED, "sources",
                    concat({"the goods include diamonds from the closed area ", closure.zone(), " (production note ",
                            mine.note, ")"}),
                    "They cannot be sold or exported until the area is reopened.");
  }
  return {};
}

Result<void> require_from_open_areas(const Context& context, const NoteDraws& draws) {
  const std::string& party = context.signer.party();
  if (!context.has(RulesFeature::kClosuresFollowNotes) || !has_closed_area(context, party)) return {};
  return check_areas_behind(context, party, draws);
}

Result<void> require_from_open_areas(const Context& context, const v1::CertificateRecord& certificate) {
  if (!context.has(RulesFeature::kClosuresFollowNotes) || certificate.basis() != v1::BASIS_PRODUCTION) return {};
  const std::string exporter = acting_participant(context, certificate.exporter());
  const auto note =
      has_closed_area(context, exporter) ? find_export_note(context.transaction, certificate) : std::nullopt;
  if (!note) return {};
  Result<void> open = check_areas_behind(context, exporter, note->sources());
  if (!open) open.error().field = "number";
  return open;
}

}  // namespace kimberlite::ledger
