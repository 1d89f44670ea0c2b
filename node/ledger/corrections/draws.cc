#include "node/ledger/corrections/draws.h"

#include <algorithm>
#include <map>
#include <string>
#include <string_view>

#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/state_key.h"
#include "proto/base/decimal.h"

namespace kimberlite::ledger {
namespace {

Result<void> require_total(std::int64_t total, std::int64_t weight, std::string_view what) {
  if (total == weight) return {};
  return fail(
      Reason::SOURCES_NOT_EQUAL, "sources",
      concat({"the weights taken from the ", what, " add up to ", format_hundredths(total), " ct, but the weight is ",
              format_hundredths(weight), " ct. Correct the ", what, " together with the weight."}));
}

/// Only re-exports have sources, so no cycle can arise if they draw on each other in the order of their entry.
Result<void> require_no_cycle(const Context& context, const v1::CertificateRecord& before, const std::string& number) {
  if (std::ranges::count(before.sources(), number, &v1::Source::number) > 0) return {};
  const auto source = context.transaction.find<v1::CertificateRecord>(number);
  if (!source || source->basis() != v1::BASIS_REEXPORT || source->issued_ms() < before.issued_ms()) return {};
  return fail(Reason::CORRECTION_NOT_ALLOWED, "sources",
              concat({"the re-export ", number, " was not entered before ", before.number(),
                      ", so it cannot be its source. Name the import that the goods came from."}));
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
    TRY(require_total(total, after.weight_centicarats(), "sources"));
  }
  bool takes_more = false;
  OriginSet checked;
  for (const auto& [number, difference] : differences) {
    if (difference < 0) return_draw(context, number, -difference);
    if (difference <= 0) continue;
    TRY(context.transaction.check_work());
    TRY(require_no_cycle(context, before, number));
    v1::Source more;
    more.set_number(number);
    more.set_weight_centicarats(difference);
    if (const Result<void> drawn = draw_source(context, more, checked); !drawn)
      return fail(drawn.error().reason, "sources",
                  concat({"the correction takes ", format_hundredths(difference), " ct more from ", number, ": ",
                          drawn.error().message}));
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

Result<bool> redraw_notes(Context& context, const NoteDraws& before, const NoteDraws& after, std::int64_t weight) {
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
  if (!more.empty()) TRY(draw_notes(context, more));
  return !more.empty();
}

}  // namespace kimberlite::ledger
