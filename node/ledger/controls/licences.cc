#include "node/ledger/controls/licences.h"

#include <algorithm>
#include <string>
#include <utility>

#include "node/ledger/concat.h"
#include "node/ledger/controls/controls.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"

namespace kimberlite::ledger {
namespace {

constexpr int kInspectionsMax = 100;

void store(Context& context, const v1::LicenceRecord& licence) {
  context.transaction.store(key_of<v1::LicenceRecord>(licence.id()), licence);
}

}  // namespace

Result<void> require_member_exporting_office(const Context& context) {
  TRY(require_member(context));
  return require_exporting_office(context.signer);
}

Result<v1::LicenceRecord> load_own_licence(const Context& context, const std::string& id, std::string_view field) {
  auto licence = context.transaction.find<v1::LicenceRecord>(id);
  if (!licence)
    return fail(Reason::NOT_FOUND, std::string(field), concat({"the licence ", id, " is not on the ledger"}),
                "Check the licence's id. A new licence must be recorded first (event licence.grant).");
  if (licence->participant() != context.signer.party())
    return fail(Reason::WRONG_PARTY, std::string(field),
                concat({"the licence ", id, " was granted by another participant, ", licence->participant()}),
                "Check the licence's id, or ask that participant to submit this event.");
  return *std::move(licence);
}

Result<v1::LicenceRecord> load_valid_licence(const Context& context, const std::string& id,
                                             std::initializer_list<std::string_view> kinds, std::int32_t day) {
  auto licence = load_own_licence(context, id, "licence");
  TRY(licence);
  if (licence->cancelled())
    return fail(Reason::WRONG_STATE, "licence", concat({"the licence ", id, " was cancelled as a mistake"}),
                "Name a valid licence.");
  if (licence->revoked_ms() != 0)
    return fail(Reason::WRONG_STATE, "licence",
                concat({"the licence ", id, " was revoked, so no more goods can be entered under it"}),
                "Check its id.");
  if (licence->until_day() < day)
    return fail(Reason::WRONG_STATE, "licence",
                concat({"the licence ", id, " expired on ", format_date(licence->until_day()),
                        ", but must be valid on ", format_date(day)}),
                "Check the licence's id and the dates.");
  if (!std::ranges::contains(kinds, licence->kind()))
    return fail(Reason::WRONG_STATE, "licence",
                concat({"the licence ", id, " is of the kind ", licence->kind(), ", which does not allow this action"}),
                "To record mined diamonds, name a mine or digger licence. To record a purchase, name a buyer or "
                "exporter licence.");
  if (licence->area().empty()) return licence;
  const Result<void> open = require_area_open(context, licence->participant(), licence->area());
  return open ? std::move(licence) : std::unexpected(open.error());
}

Result<void> require_area_code(const Context& context, std::string_view area) {
  if (!context.has(RulesFeature::kClosuresFollowNotes) || area.empty() || is_holder_code(area)) return {};
  return fail(Reason::FIELD_OUT_OF_RANGE, "area", "must be a code of at most 32 capital letters, digits and hyphens",
              "Write it like the mining zone on certificates, such as ZW-MARANGE.");
}

Result<void> apply(Context& context, const v1::LicenceGrant& event) {
  TRY(require_member_exporting_office(context));
  if (context.transaction.contains(key_of<v1::LicenceRecord>(event.id())))
    return fail(Reason::EXISTS_ALREADY, "id", concat({"the licence ", event.id(), " is already on the ledger"}),
                "For a new licence, use another id.");
  if (event.until_day() < day_of(context.now))
    return fail(Reason::BAD_DATES, "until_day",
                concat({"the last day of the licence must not be before today, ", format_date(day_of(context.now))}));
  TRY(require_area_code(context, event.area()));
  v1::LicenceRecord licence;
  licence.set_id(event.id());
  licence.set_participant(context.signer.party());
  licence.set_kind(event.kind());
  licence.set_holder(event.holder());
  licence.set_area(event.area());
  licence.set_until_day(event.until_day());
  if (context.has(RulesFeature::kCorrections)) licence.set_granted_ms(context.now.value);
  store(context, licence);
  return {};
}

Result<void> apply(Context& context, const v1::LicenceRevoke& event) {
  TRY(require_member_exporting_office(context));
  TRY_ASSIGN(auto licence, load_own_licence(context, event.id(), "id"));
  if (licence.revoked_ms() != 0)
    return fail(Reason::WRONG_STATE, "id", concat({"the licence ", event.id(), " is already revoked"}),
                "No action is needed.");
  licence.set_revoked_ms(context.now.value);
  licence.set_cause(event.cause());
  store(context, licence);
  return {};
}

Result<void> apply(Context& context, const v1::LicenceInspect& event) {
  TRY(require_member_exporting_office(context));
  TRY_ASSIGN(auto licence, load_own_licence(context, event.id(), "id"));
  if (licence.inspections_size() >= kInspectionsMax)
    return fail(Reason::RECORD_FULL, "id",
                concat({"the licence already has the maximum of ", std::to_string(kInspectionsMax), " inspections"}));
  v1::InspectionLine& line = *licence.add_inspections();
  line.set_by(context.signer.holder());
  line.set_finding(event.finding());
  line.set_at_ms(context.now.value);
  store(context, licence);
  return {};
}

}  // namespace kimberlite::ledger
