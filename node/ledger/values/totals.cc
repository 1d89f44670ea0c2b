#include "node/ledger/values/totals.h"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include <optional>
#include "node/ledger/concat.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/reports/period.h"
#include "node/ledger/state_key.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/civil_time.h"
#include "proto/confidential/commitment.h"
#include "proto/genesis/parameter_defaults.h"

namespace kimberlite::ledger {
namespace {

/// Returns the time at which a quarter closes under the current parameters.
TimeMs closing_time(const Context& context, std::string_view quarter) {
  const v1::Parameters& parameters = context.network.parameters();
  const std::int32_t days = parameters.has_late_entry_days() ? parameters.late_entry_days() : kLateEntryDaysDefault;
  return TimeMs{end_of_period(quarter).value + days * kDayMs};
}

/// Books one side of one certificate.
class SideBooks {
 public:
  SideBooks(Context& context, v1::CertificateRecord& certificate, v1::TradeFlow flow)
      : context_(context), certificate_(certificate), flow_(flow) {}

  /// Reverses the bookings that no longer match one of `values`, and books the values that have no booking.
  void reconcile(std::vector<const v1::ConfidentialValue*> values) {
    auto& bookings = *certificate_.mutable_bookings();
    for (auto booking = bookings.begin(); booking != bookings.end();) {
      if (booking->flow() != flow_ || !booking->reversed_period().empty() || take_match(*booking, values)) {
        ++booking;
      } else if (is_open(booking->period()) || is_history(booking->period())) {
        post(*booking, booking->period(), Posting::kErase);
        booking = bookings.erase(booking);
      } else {
        booking->set_reversed_period(current_quarter());
        post(*booking, booking->reversed_period(), Posting::kReverse);
        ++booking;
      }
    }
    for (const v1::ConfidentialValue* value : values) {
      std::string stated = quarter_of_goods(value).value_or(current_quarter());
      if (is_history(stated)) continue;
      v1::Booking& booking = *bookings.Add();
      booking.set_flow(flow_);
      booking.set_period(is_open(stated) ? std::move(stated) : current_quarter());
      booking.set_commitment(value->commitment());
      booking.set_omitted(lacks_box(*value));
      post(booking, booking.period(), Posting::kAdd);
    }
  }

 private:
  enum class Posting : std::uint8_t {
    kAdd,
    kErase,    ///< Undoes kAdd in the same quarter, as if it had not happened.
    kReverse,  ///< Subtracts a value that was added to an earlier quarter.
  };

  [[nodiscard]] bool is_export() const { return flow_ == v1::TRADE_FLOW_EXPORT; }
  [[nodiscard]] const std::string& participant() const {
    return is_export() ? certificate_.exporter() : certificate_.importer();
  }
  [[nodiscard]] bool lacks_box(const v1::ConfidentialValue& value) const {
    return (is_export() ? value.exporter_box() : value.importer_box()).empty();
  }
  [[nodiscard]] std::string current_quarter() const { return quarter_of(day_of(context_.now)); }
  [[nodiscard]] bool is_supplement(const v1::ConfidentialValue* value) const {
    return !is_export() && value != &certificate_.received_values(0);
  }
  /// Returns the quarter in which the statistics count the goods, or nullopt for a supplement without a date.
  [[nodiscard]] std::optional<std::string> quarter_of_goods(const v1::ConfidentialValue* value) const {
    if (!is_supplement(value)) return quarter_in(certificate_);
    const v1::Delivery* delivery = delivery_with_value(certificate_, value->commitment());
    return delivery == nullptr ? std::nullopt : std::optional(quarter_of(delivery->receipt_day()));
  }
  [[nodiscard]] std::string quarter_in(const v1::CertificateRecord& record) const {
    return quarter_of(is_export() ? record.ship_day() : record.receipt_day());
  }

  /// Returns true if no proof covers the quarter, or ever can. A participant that rejoined may have proven it earlier.
  [[nodiscard]] bool is_history(const std::string& quarter) const {
    return context_.has(RulesFeature::kHistoryIsNotBooked) && quarter < current_quarter() &&
           quarter < first_provable_quarter(context_, participant()) &&
           !load_total(context_, participant(), flow_, quarter).proven();
  }
  /// Returns true if this event dates the goods back into history. What an older rules version booked otherwise stays.
  [[nodiscard]] bool moves_into_history(const v1::ConfidentialValue* value, const std::string& stated) const {
    if (!is_history(stated)) return false;
    if (is_supplement(value)) return true;
    const auto stored = context_.transaction.find<v1::CertificateRecord>(certificate_.number());
    return stored && !is_history(quarter_in(*stored));
  }

  /// A motion can lengthen the time for late entries, which must not reopen a quarter that is proven.
  [[nodiscard]] bool is_open(const std::string& quarter) const {
    if (quarter >= current_quarter()) return true;
    return context_.now < closing_time(context_, quarter) &&
           !load_total(context_, participant(), flow_, quarter).proven();
  }

  /// Removes the booking's value from `values` and returns true, if the booking can stay as it is. A booking moves if
  /// the date of the goods has moved between two open quarters, or into or out of history.
  bool take_match(const v1::Booking& booking, std::vector<const v1::ConfidentialValue*>& values) const {
    const auto match = std::ranges::find_if(values, [&](const v1::ConfidentialValue* value) {
      return value->commitment() == booking.commitment() && lacks_box(*value) == booking.omitted();
    });
    if (match == values.end()) return false;
    const std::optional<std::string> stated = quarter_of_goods(*match);
    if (stated && moves_into_history(*match, *stated)) return false;
    if (stated && *stated != booking.period() &&
        (is_history(booking.period()) ? !is_history(*stated) : is_open(*stated) && is_open(booking.period())))
      return false;
    values.erase(match);
    return true;
  }

  void post(const v1::Booking& booking, const std::string& quarter, Posting posting) {
    v1::TotalRecord total = load_total(context_, participant(), flow_, quarter);
    const auto counted = [posting](std::uint32_t count) { return posting == Posting::kErase ? count - 1 : count + 1; };
    if (booking.omitted()) {
      total.set_omitted_entries(counted(total.omitted_entries()));
    } else {
      total.set_commitment(posting == Posting::kAdd ? add_commitments(total.commitment(), booking.commitment())
                                                    : subtract_commitments(total.commitment(), booking.commitment()));
      total.set_entries(counted(total.entries()));
      if (!certificate_.printed_number().empty()) total.set_recorded_entries(counted(total.recorded_entries()));
    }
    store_total(context_, total);
  }

  Context& context_;
  v1::CertificateRecord& certificate_;
  const v1::TradeFlow flow_;
};

}  // namespace

std::string total_id(std::string_view participant, v1::TradeFlow flow, std::string_view quarter) {
  return concat({participant, flow == v1::TRADE_FLOW_EXPORT ? "-export-" : "-import-", quarter});
}

v1::TotalRecord load_total(const Context& context, const std::string& participant, v1::TradeFlow flow,
                           const std::string& quarter) {
  if (auto stored = context.transaction.find<v1::TotalRecord>(total_id(participant, flow, quarter)))
    return *std::move(stored);
  v1::TotalRecord total;
  total.set_participant(participant);
  total.set_flow(flow);
  total.set_period(quarter);
  return total;
}

void store_total(Context& context, const v1::TotalRecord& total) {
  context.transaction.store(key_of<v1::TotalRecord>(total_id(total.participant(), total.flow(), total.period())),
                            total);
}

std::string first_provable_quarter(const Context& context, const std::string& participant) {
  return quarter_of(day_of(joined_ledger_at(context, participant)));
}

Result<std::vector<std::string>> provable_quarters(const Context& context, const std::string& participant,
                                                   const std::string& from_period, const std::string& period) {
  const std::string& first = from_period.empty() ? period : from_period;
  const char* first_field = from_period.empty() ? "period" : "from_period";
  const bool is_last_valid = kind_of_period(period) == PeriodKind::kQuarter;
  if (!is_last_valid || kind_of_period(first) != PeriodKind::kQuarter)
    return fail(Reason::BAD_DATES, is_last_valid ? first_field : "period", "the period must be a quarter",
                "Write it like 2007Q1.");
  if (first > period)
    return fail(Reason::BAD_DATES, first_field,
                concat({"the first quarter, ", first, ", is after the last one, ", period}), "Exchange them.");
  // Quarters sort as text. Comparing them first keeps years such as 0000 and 9999 out of the calendar arithmetic.
  const std::string earliest = first_provable_quarter(context, participant);
  if (first < earliest)
    return fail(Reason::BAD_DATES, first_field,
                concat({participant, " joined the ledger in ", earliest, ", so no earlier total can be proven"}),
                "Begin with that quarter or a later one.");
  if (period > quarter_of(day_of(context.now)))
    return fail(Reason::PERIOD_NOT_ENDED, "period", concat({"the quarter ", period, " has not begun"}),
                "Name a quarter that has ended.");
  if (const TimeMs closes = closing_time(context, period); context.now < closes)
    return fail(Reason::PERIOD_NOT_ENDED, "period",
                concat({"the quarter ", period, " accepts late entries until ", format_time(closes)}),
                "Prove its total after that time.");
  std::vector<std::string> quarters{first};
  while (quarters.back() != period) {
    if (quarters.size() == kProvenQuartersMax)
      return fail(Reason::BAD_DATES, first_field,
                  concat({"one proof can cover at most ", std::to_string(kProvenQuartersMax), " quarters"}),
                  "Choose a later first quarter.");
    quarters.push_back(next_quarter(quarters.back()));
  }
  return quarters;
}

void book_values(Context& context, v1::CertificateRecord& certificate) {
  if (!certificate.has_declared_value()) return;
  std::vector<const v1::ConfidentialValue*> exported;
  if (certificate.shipped_ms() != 0 && certificate.state() != v1::CERTIFICATE_STATE_REPLACED)
    exported.push_back(&certificate.declared_value());
  SideBooks(context, certificate, v1::TRADE_FLOW_EXPORT).reconcile(std::move(exported));
  std::vector<const v1::ConfidentialValue*> imported;
  for (const v1::ConfidentialValue& value : certificate.received_values()) imported.push_back(&value);
  SideBooks(context, certificate, v1::TRADE_FLOW_IMPORT).reconcile(std::move(imported));
}

}  // namespace kimberlite::ledger
