#include "node/ledger/corrections/draws.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/concat.h"
#include "node/ledger/controls/mines.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/state_key.h"
#include "proto/base/decimal.h"

namespace kimberlite::ledger {
namespace {

Result<void> require_total(std::int64_t total, std::int64_t weight, std::string_view what) {
  if (total == weight) return {};
  return fail(Reason::SOURCES_NOT_EQUAL, "sources",
              concat({"the weights taken from the ", what, " add up to ", format_hundredths(total),
                      " ct, but must cover ", format_hundredths(weight), " ct"}),
              concat({"Correct the ", what, " together with the weight."}));
}

/// Searches the ancestors of each added source for the record `id`, and reads each of them once. The order of entry
/// proves nothing, because an earlier correction can have added a source that was entered later.
template <typename Record, typename Draw>
Result<void> search_for_cycle(const Context& context, const std::string& id, const Record& record,
                              const google::protobuf::RepeatedPtrField<Draw>& sources,
                              const std::string& (Draw::*name)() const) {
  std::set<std::string> seen;
  for (const Draw& kept : record.sources()) seen.insert((kept.*name)());
  for (const Draw& added : sources) {
    for (std::vector<std::string> open{(added.*name)()}; !open.empty();) {
      const std::string next = std::move(open.back());
      open.pop_back();
      if (next == id)
        return fail(
            Reason::CORRECTION_NOT_ALLOWED, "sources",
            concat({"the goods of ", (added.*name)(), " come from ", id, ", so they cannot also be its source"}),
            "Check the sources of both.");
      // A record from which nothing is drawn has no descendants.
      if (record.drawn_centicarats() == 0 || !seen.insert(next).second) continue;
      if (!context.transaction.check_work())
        return fail(Reason::TOO_COSTLY, "sources",
                    concat({"too many records lie behind ", (added.*name)(), " to check that none comes from ", id}),
                    "Add one source at a time, or explain the mistake in a note (event cert.note).");
      if (const auto ancestor = context.transaction.find<Record>(next))
        for (const Draw& draw : ancestor->sources()) open.push_back((draw.*name)());
    }
  }
  return {};
}

}  // namespace

bool holds_its_sources(const v1::CertificateRecord& certificate) {
  return is_in_use(certificate) && certificate.state() != v1::CERTIFICATE_STATE_RETURNED &&
         certificate.state() != v1::CERTIFICATE_STATE_REPLACED;
}

Result<bool> redraw_sources(Context& context, const v1::CertificateRecord& before, const v1::CertificateRecord& after) {
  std::map<std::string, std::int64_t> differences;
  if (holds_its_sources(before))
    for (const v1::Source& source : before.sources()) differences[source.number()] -= source.weight_centicarats();
  if (holds_its_sources(after)) {
    std::int64_t total = 0;
    for (const v1::Source& source : after.sources()) {
      TRY(require_weight(source.weight_centicarats(), "sources"));
      differences[source.number()] += source.weight_centicarats();
      total += source.weight_centicarats();
    }
    TRY(require_total(total, sourced_weight(after), "sources"));
  }
  TRY(search_for_cycle(context, before.number(), before, after.sources(), &v1::Source::number));
  bool takes_more = false;
  OriginSet origins;
  for (const auto& [number, difference] : differences) {
    if (difference < 0) return_draw(context, number, -difference);
    if (difference <= 0) continue;
    TRY(context.transaction.check_work());
    v1::Source more;
    more.set_number(number);
    more.set_weight_centicarats(difference);
    if (const Result<void> drawn = draw_source(context, more, origins, StockUse::kReexport, EmbargoCheck::kByCaller);
        !drawn)
      return fail(drawn.error().reason, "sources",
                  drawn.error().message.prefixed(concat(
                      {"the correction takes ", format_hundredths(difference), " ct more from ", number, ": "})));
    takes_more = true;
  }
  return takes_more;
}

Result<OriginSet> current_source_origins(const Context& context, const v1::CertificateRecord& certificate) {
  OriginSet origins;
  for (const v1::Source& source : certificate.sources()) {
    TRY(context.transaction.check_work());
    if (const auto lot = context.transaction.find<v1::LotRecord>(source.number()))
      origins.add(origins_of(*lot));
    else
      origins.add(origins_of(context.transaction.find<v1::CertificateRecord>(source.number()).value()));
  }
  return origins;
}

Result<void> require_no_cycle(const Context& context, const v1::TradeNoteRecord& purchase, const NoteDraws& sources) {
  return search_for_cycle(context, purchase.id(), purchase, sources, &v1::NoteDraw::note);
}

Result<bool> redraw_notes(Context& context, const NoteDraws& before, const NoteDraws& after, std::int64_t weight,
                          bool adds_carats) {
  std::map<std::string, std::int64_t> differences;
  for (const v1::NoteDraw& source : before) differences[source.note()] -= source.weight_centicarats();
  std::int64_t total = 0;
  for (const v1::NoteDraw& source : after) {
    TRY(require_weight(source.weight_centicarats(), "sources"));
    differences[source.note()] += source.weight_centicarats();
    total += source.weight_centicarats();
  }
  TRY(require_total(total, weight, "production or purchase notes"));
  NoteDraws more;
  for (const auto& [id, difference] : differences) {
    if (difference < 0) return_to_note(context, id, -difference);
    if (difference <= 0) continue;
    v1::NoteDraw& source = *more.Add();
    source.set_note(id);
    source.set_weight_centicarats(difference);
  }
  // Stones must not leave a closed area on paper either, so a record keeps such a source until it is cancelled.
  NoteDraws dropped;
  for (const v1::NoteDraw& source : before)
    if (!after.empty() && std::ranges::count(after, source.note(), &v1::NoteDraw::note) == 0) *dropped.Add() = source;
  if (Result<void> open = require_from_open_areas(context, dropped); !open) {
    open.error().message.add_remedy("To separate the other goods, void or cancel this record and enter a new one.");
    return std::unexpected(open.error());
  }
  if (!more.empty()) TRY(draw_notes(context, more));
  if (adds_carats) TRY(require_from_open_areas(context, more));
  return !more.empty();
}

}  // namespace kimberlite::ledger
