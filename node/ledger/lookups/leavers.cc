#include "node/ledger/lookups/leavers.h"

#include <algorithm>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

/// Returns an empty record if there is none, or if the rules know no leavers.
v1::ParticipantRecord possible_leaver(const Context& context, std::string_view code) {
  if (!context.has(RulesFeature::kReturnToPaper)) return {};
  return context.transaction.find<v1::ParticipantRecord>(code).value_or(v1::ParticipantRecord());
}

bool closed_since(const v1::ParticipantRecord& holder, std::int64_t entered_ms) {
  return holder.disconnected_ms() != 0 && entered_ms <= holder.disconnected_ms();
}

}  // namespace

bool is_leaver(const v1::ParticipantRecord& participant) {
  return participant.unconnected() && !participant.paper_periods().empty();
}

bool is_leaver(const Context& context, std::string_view code) {
  return is_leaver(possible_leaver(context, code));
}

bool has_returned_to_paper_before(const Context& context, std::string_view code) {
  return !possible_leaver(context, code).paper_periods().empty();
}

Error suspension_error(const v1::ParticipantRecord& leaver) {
  return {Reason::NOT_CONNECTED, "public_key",
          concat({leaver.code(), " returned to paper on ", format_date(day_of(TimeMs{leaver.disconnected_ms()})),
                  ", so its keys are suspended"}),
          "Use printed certificates, which your trading partners record. To connect again, see "
          "manual/operations/leave.md."};
}

bool is_own_readmission(const Context& context, const EventContent& event) {
  return event.kind->type == v1::ParticipantAdmit::descriptor() && is_root_key(context.signer) &&
         static_cast<const v1::ParticipantAdmit&>(*event.message).code() == context.signer.party() &&
         is_leaver(context, context.signer.party());
}

std::optional<std::string> leaver_named_in(const Context& context, const v1::ParticipantAddUnconnected& event) {
  if (event.participants_size() != 1) return std::nullopt;
  const v1::ParticipantRecord named = possible_leaver(context, event.participants(0).code());
  return named.code().empty() || named.unconnected() ? std::nullopt : std::optional(named.code());
}

std::optional<std::string> leaver_named_in(const Context& context, const v1::Event& event) {
  v1::ParticipantAddUnconnected listing;
  return event.other().UnpackTo(&listing) ? leaver_named_in(context, listing) : std::nullopt;
}

bool is_connected_at(const v1::ParticipantRecord& participant, TimeMs time) {
  if (participant.paper_periods().empty())
    return !participant.unconnected() && participant.connected_ms() <= time.value;
  return std::ranges::none_of(participant.paper_periods(), [time](const v1::PaperPeriod& period) {
    return period.from_ms() <= time.value && (period.to_ms() == 0 || time.value < period.to_ms());
  });
}

bool precedes_return_to_paper(const Context& context, std::string_view code, TimeMs time) {
  return closed_since(possible_leaver(context, code), time.value);
}

bool was_connected_before_leaving(const Context& context, std::string_view code, std::int32_t day) {
  const v1::ParticipantRecord participant = possible_leaver(context, code);
  if (participant.paper_periods().empty() || day >= day_of(TimeMs{participant.disconnected_ms()}) ||
      day < day_of(TimeMs{context.network.began_ms()}))
    return false;
  const auto touches_day = [day](const v1::PaperPeriod& period) {
    return day >= day_of(TimeMs{period.from_ms()}) && (period.to_ms() == 0 || day <= day_of(TimeMs{period.to_ms()}));
  };
  return std::ranges::none_of(participant.paper_periods(), touches_day) &&
         is_member_at(context.transaction, code, TimeMs{day * kDayMs});
}

bool is_closed_stock(const v1::ParticipantRecord& holder, const v1::LotRecord& lot) {
  return closed_since(holder, lot.added_ms());
}

bool is_closed_stock(const v1::ParticipantRecord& holder, const v1::CertificateRecord& import) {
  return import.received_ms() != 0 && import.receipt_vouched_by() != v1::VOUCHER_EXPORTER_ONLY &&
         closed_since(holder, import.received_ms());
}

bool is_closed_stock(const Context& context, const v1::LotRecord& lot) {
  return is_closed_stock(possible_leaver(context, lot.holder()), lot);
}

bool is_closed_stock(const Context& context, const v1::CertificateRecord& import) {
  return import.received_ms() != 0 && is_closed_stock(possible_leaver(context, import.importer()), import);
}

Result<void> require_open_receipt(const Context& context, const v1::CertificateRecord& import) {
  if (!is_closed_stock(context, import)) return {};
  return fail(Reason::SOURCE_FROZEN, "number",
              concat({"this receipt belongs to the stock that closed when ", import.importer(), " returned to paper"}),
              "If its figures are wrong, an importing office can change them" + by_correction("correct.receipt") + ".");
}

}  // namespace kimberlite::ledger
