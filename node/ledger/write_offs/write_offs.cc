#include "node/ledger/write_offs/write_offs.h"

#include <string>

#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/traders.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"
#include "proto/crypto/digest.h"

namespace kimberlite::ledger {
namespace {

Result<void> check_write_off_id(const Context& context, const std::string& id) {
  // Offices number their entries independently, so each participant needs ids of its own.
  if (const std::string prefix = concat({context.signer.party(), "-"}); !id.starts_with(prefix))
    return fail(Reason::WRONG_PARTY, "id", "the id of a write-off must begin with your participant's code",
                concat({"Write it as ", prefix, id, "."}));
  const auto earlier = context.transaction.find<v1::WriteOffRecord>(id);
  if (!earlier) return {};
  return fail(
      Reason::EXISTS_ALREADY, "id",
      concat(
          {"the write-off ", id, earlier->cancelled() ? " was entered and then undone" : " is already on the ledger"}),
      concat({earlier->cancelled() ? "To enter it again" : "If this is a further one", ", give it another id."}));
}

/// A trader whose keys have all ended can still have stock to write off.
Result<void> require_known_trader(const Context& context, const std::string& trader) {
  const std::string& party = context.signer.party();
  if (trader.empty() || context.transaction.contains(key_of<v1::TraderRecord>(trader_key(party, trader)))) return {};
  return require_registered_trader(context, party, trader, "trader");
}

/// Writing off an import as never there would leave its carats in the statistics.
Result<void> check_write_off_kind(const Context& context, const v1::StockWriteOff& event) {
  if (event.kind() != v1::WRITE_OFF_KIND_NEVER_THERE) return {};
  for (const v1::Source& source : event.sources())
    if (!context.transaction.contains(key_of<v1::LotRecord>(source.number())))
      return fail(
          Reason::FIELD_OUT_OF_RANGE, "kind",
          concat({"only declared stock can be written off as never there, but ", source.number(), " is an import"}),
          "If its weight is wrong, change the receipt" + by_correction("correct.receipt") +
              ". If your opening stock also includes the goods, name that lot as the source.");
  return {};
}

/// Takes the carats from their sources, and returns the origins of the goods.
Result<OriginSet> take_written_off(Context& context, const v1::StockWriteOff& event) {
  if (event.sources().empty())
    return fail(Reason::MISSING_FIELD, "sources", "a write-off needs the lots that the goods came from",
                "Name them, or let your client take the oldest (allocated).");
  TRY_ASSIGN(OriginSet taken, draw_sources(context, event.sources(), event.weight_centicarats(), StockUse::kWriteOff));
  OriginSet declared = listed_origins(event);
  if (declared.empty()) return taken;
  if (taken.without(declared).empty()) return declared;
  return fail(Reason::ORIGIN_NOT_PROVEN, "origins",
              concat({"the list of origins (", declared.to_string(), ") must include the origins of the sources (",
                      taken.to_string(), ")"}),
              "Correct the list or the sources, or omit the list.");
}

}  // namespace

Result<void> apply(Context& context, const v1::StockWriteOff& event) {
  TRY(require_member(context));
  TRY(check_write_off_id(context, event.id()));
  TRY(require_weight(event.weight_centicarats()));
  TRY(require_past_day(context, event.write_off_day(), "write_off_day"));
  TRY(require_known_trader(context, event.trader()));
  TRY_ASSIGN(const OriginSet origins, take_written_off(context, event));
  TRY(check_write_off_kind(context, event));

  v1::WriteOffRecord record;
  record.set_id(event.id());
  record.set_participant(context.signer.party());
  record.set_body(context.signer.holder());
  record.set_trader(event.trader());
  record.set_kind(event.kind());
  record.set_weight_centicarats(event.weight_centicarats());
  record.set_write_off_day(event.write_off_day());
  *record.mutable_sources() = event.sources();
  record.set_allocated(event.allocated());
  record.mutable_origins()->Assign(origins.known.begin(), origins.known.end());
  record.set_unknown_origin(origins.has_unknown);
  record.set_cause(event.cause());
  record.set_entered_ms(context.now.value);
  record.set_envelope_id(std::string(context.envelope_id.view()));
  context.transaction.store(key_of<v1::WriteOffRecord>(event.id()), record);
  return {};
}

const Subject kWriteOffs = handlers_of<v1::StockWriteOff>;

}  // namespace kimberlite::ledger
