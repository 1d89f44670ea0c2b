#include "node/ledger/certificate/sources.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/certificate/adoption.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"
#include "node/ledger/stock/balances.h"
#include "proto/base/assert.h"
#include "proto/base/decimal.h"

namespace kimberlite::ledger {
namespace {

template <typename Record>
void add_use(Context& context, std::string_view name, Record& source, StockUse use, std::int64_t weight) {
  if (use == StockUse::kReexport)
    source.set_drawn_centicarats(source.drawn_centicarats() + weight);
  else
    source.set_written_off_centicarats(source.written_off_centicarats() + weight);
  KIMBERLITE_ASSERT(source.drawn_centicarats() >= 0 && source.written_off_centicarats() >= 0,
                    "no more carats are returned to a source than were taken from it");
  context.transaction.store(key_of<Record>(name), source);
}

Result<void> require_drawable(const Context& context, std::string_view holder, std::int64_t balance,
                              const v1::Source& source) {
  if (!acts_for(context, context.signer.party(), holder))
    return fail(Reason::SOURCE_NOT_HELD, "number",
                concat({"the source ", source.number(), " belongs to ", holder, ", not to ", context.signer.party()}));
  if (source.weight_centicarats() <= 0 || source.weight_centicarats() > balance)
    return fail(
        Reason::SOURCE_OVERDRAWN, "weight_centicarats",
        concat({"the weight drawn from ", source.number(), " must be greater than 0 and at most the remaining ",
                format_hundredths(balance), " ct, but is ", format_hundredths(source.weight_centicarats()), " ct"}),
        "Correct the weight, or take the missing carats from another source.");
  return {};
}

template <typename Record>
Result<void> require_open_stock(const Context& context, const Record& record, const v1::Source& source) {
  if (!is_closed_stock(context, record)) return {};
  return fail(Reason::SOURCE_FROZEN, "number",
              concat({"the source ", source.number(), " closed when ", context.signer.party(), " returned to paper"}),
              "Use the stock that you declared when you connected again. If these goods are not part of it, a motion "
              "can add them (event stock.add).");
}

Result<OriginSet> draw_lot(Context& context, v1::LotRecord lot, const v1::Source& source, StockUse use) {
  TRY(require_drawable(context, lot.holder(), remaining_centicarats(lot), source));
  TRY(require_open_stock(context, lot, source));
  add_use(context, source.number(), lot, use, source.weight_centicarats());
  return origins_of(lot);
}

std::string advice_on_unconfirmed(const Context& context, const v1::CertificateRecord& import) {
  switch (import.state()) {
    case v1::CERTIFICATE_STATE_SHIPPED:
    case v1::CERTIFICATE_STATE_ARRIVED:
    case v1::CERTIFICATE_STATE_HELD:
      return "Use another source or, if you have received and accepted these goods, confirm their receipt first.";
    case v1::CERTIFICATE_STATE_SEIZED:
      return "Use another source, or release the goods (event seizure.release) and confirm their receipt first.";
    case v1::CERTIFICATE_STATE_REPLACED:
      return concat({"Use its replacement, ", import.replaced_by(), "."});
    case v1::CERTIFICATE_STATE_FORFEITED:
      return concat({"Forfeited goods get no receipt. ",
                     context.has(RulesFeature::kCorrections) ? "A" : "From rules version 5, a",
                     " motion can add them to your stock (event stock.add). Then name that lot as the source."});
    default:
      return "Check the number, or use another source. No receipt can be confirmed in this state.";
  }
}

Result<OriginSet> draw_import(Context& context, v1::CertificateRecord import, const v1::Source& source, StockUse use) {
  if (import.state() != v1::CERTIFICATE_STATE_CONFIRMED && import.state() != v1::CERTIFICATE_STATE_CONFIRMED_SHORT)
    return fail(Reason::SOURCE_NOT_CONFIRMED, "number",
                concat({"the source ", source.number(), " is ", state_label(import.state()),
                        ", but its receipt must be confirmed before the goods can be ",
                        use == StockUse::kReexport ? "re-exported" : "written off"}),
                advice_on_unconfirmed(context, import));
  const std::int64_t balance = remaining_centicarats(import);
  TRY(require_drawable(context, import.importer(), balance, source));
  TRY(require_open_stock(context, import, source));
  if (import.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY)
    return fail(Reason::SOURCE_NOT_CONFIRMED, "number",
                concat({"the exporter recorded the receipt of ", source.number(), " before ", import.importer(),
                        " connected, so it cannot be a source"}),
                concat({"Draw these goods from your opening stock.",
                        is_adoptable(context, import)
                            ? " If they are not part of it, confirm the receipt with a reason (event receipt.confirm)."
                        : context.has(RulesFeature::kCorrections)
                            ? " If they are not part of it, a motion can add them (event stock.add)."
                            : ""}));
  if (use == StockUse::kReexport && import.has_contest())
    return fail(Reason::SOURCE_FROZEN, "number",
                concat({"the exporter, ", import.exporter(), ", contests the source ", source.number()}));
  if (const std::int64_t frozen = frozen_centicarats(import);
      use == StockUse::kReexport && source.weight_centicarats() > balance - frozen)
    return fail(
        Reason::SOURCE_FROZEN, "weight_centicarats",
        concat({"only ", format_hundredths(balance - frozen), " ct of ", source.number(),
                " can be drawn, because a correction added carats after ", import.exporter(), " had connected"}),
        "Ask it to attest the record (event cert.attest).");
  add_use(context, source.number(), import, use, source.weight_centicarats());
  return origins_of(import);
}

Result<OriginSet> draw_any(Context& context, const v1::Source& source, StockUse use) {
  if (auto lot = context.transaction.find<v1::LotRecord>(source.number()))
    return draw_lot(context, *std::move(lot), source, use);
  if (auto import = context.transaction.find<v1::CertificateRecord>(source.number()))
    return draw_import(context, *std::move(import), source, use);
  if (const auto id = own_recording_id(context, source.number()))
    return fail(Reason::SOURCE_UNKNOWN, "number", concat({"the source ", source.number(), " was recorded from paper"}),
                concat({"Name it by its id, ", *id, "."}));
  return fail(Reason::SOURCE_UNKNOWN, "number",
              concat({"the source ", source.number(),
                      " is not on the ledger, either as a certificate or as a lot of opening stock (diamonds that a "
                      "participant had when it joined)"}),
              "Check the source's number.");
}

}  // namespace

std::int64_t frozen_centicarats(const v1::CertificateRecord& import) {
  if (import.unattested_centicarats() == 0) return 0;
  const std::int64_t usable = import.weight_centicarats() - import.unattested_centicarats();
  return std::max<std::int64_t>(import.received_centicarats() - std::max(usable, used_centicarats(import)), 0);
}

Result<void> draw_source(Context& context, const v1::Source& source, OriginSet& origins, StockUse use,
                         EmbargoCheck check) {
  TRY_ASSIGN(const OriginSet drawn, draw_any(context, source, use));
  for (const std::string& origin : drawn.known) {
    if (use == StockUse::kWriteOff || check == EmbargoCheck::kByCaller) break;
    // Older rules versions look up the embargo for every source, and lookups count towards the work limit.
    if (context.has(RulesFeature::kOriginSets) && origins.known.contains(origin)) continue;
    if (const auto embargo = origin_embargo(context, origin))
      return fail(Reason::ORIGIN_EMBARGOED, "number",
                  concat({"the source ", source.number(),
                          drawn.single().empty() ? " contains diamonds from " : " originates in ", origin,
                          ", and the measure ", embargo->id(), " bans trade in diamonds from there"}));
  }
  origins.add(drawn);
  return {};
}

Result<OriginSet> draw_sources(Context& context, const Sources& sources, std::int64_t weight, StockUse use,
                               EmbargoCheck check) {
  std::int64_t total = 0;
  OriginSet origins;
  for (int index = 0; index < sources.size(); ++index) {
    const v1::Source& source = sources[index];
    TRY(context.transaction.check_work());
    if (Result<void> drawn = draw_source(context, source, origins, use, check); !drawn) {
      Error& error = drawn.error();
      return fail(error.reason, concat({"sources[", std::to_string(index), "].", error.field}),
                  std::move(error.message));
    }
    const std::optional<std::int64_t> next = checked_add(total, source.weight_centicarats());
    if (!next) return fail(Reason::BAD_AMOUNT, "sources", "the total weight drawn from the sources is too large");
    total = *next;
  }
  if (total != weight)
    return fail(Reason::SOURCES_NOT_EQUAL, "sources",
                concat({"the weights drawn from the sources add up to ", format_hundredths(total), " ct, but the ",
                        use == StockUse::kReexport ? "certificate" : "write-off", "'s weight is ",
                        format_hundredths(weight), " ct"}));
  return origins;
}

void return_draws(Context& context, const v1::CertificateRecord& certificate) {
  // Sum the draws first, so that each source record is read and written only once.
  std::map<std::string_view, std::int64_t> draws;
  for (const v1::Source& source : certificate.sources()) draws[source.number()] += source.weight_centicarats();
  for (const auto& [number, weight] : draws) return_draw(context, number, weight);
}

void return_draw(Context& context, std::string_view number, std::int64_t weight, StockUse use) {
  if (auto lot = context.transaction.find<v1::LotRecord>(number)) {
    add_use(context, number, *lot, use, -weight);
    return;
  }
  auto import = context.transaction.find<v1::CertificateRecord>(number);
  KIMBERLITE_ASSERT(import, "a source is a lot or a certificate");
  add_use(context, number, *import, use, -weight);
}

}  // namespace kimberlite::ledger
