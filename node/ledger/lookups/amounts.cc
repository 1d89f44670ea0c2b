#include "node/ledger/lookups/amounts.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/confidentiality.h"
#include "proto/base/decimal.h"

namespace kimberlite::ledger {
namespace {

constexpr std::array<std::string_view, 3> kRoughCodes = {"710210", "710221", "710231"};

Result<void> require_between(std::int64_t amount, std::int64_t low, std::int64_t high, std::string_view field) {
  if (amount >= low && amount <= high) return {};
  return fail(Reason::BAD_AMOUNT, std::string(field),
              concat({"the amount must be between ", format_hundredths(low), " and ", format_hundredths(high),
                      ", but is ", format_hundredths(amount)}));
}

std::string line_field(int index, std::string_view field) {
  return concat({"hs_lines[", std::to_string(index), "].", field});
}

Result<void> require_line_value(const HsLines& lines, int index) {
  const std::int64_t cents = lines[index].value_cents();
  // The field's path is built only for an error.
  return cents > 0 && cents <= kValueMaxCents ? Result<void>() : require_value(cents, line_field(index, "value_cents"));
}

Result<void> require_rough_once(const HsLines& lines) {
  for (int index = 0; index < lines.size(); ++index) {
    const std::string& code = lines[index].code();
    if (const Result<void> rough = require_rough_code(code, ""); !rough)
      return fail(rough.error().reason, line_field(index, "code"), rough.error().message);
    const auto same_code = [&code](const v1::HsLine& line) { return line.code() == code; };
    if (std::any_of(lines.begin(), lines.begin() + index, same_code))
      return fail(Reason::HS_NOT_ROUGH, line_field(index, "code"),
                  concat({"the HS code ", code, " appears in two lines"}), "Combine them into one line.");
  }
  return {};
}

Result<void> require_sum(const HsLines& lines, std::int64_t (v1::HsLine::*amount)() const, std::int64_t header,
                         std::string_view what) {
  std::int64_t sum = 0;
  for (const v1::HsLine& line : lines) {
    const std::optional<std::int64_t> next = checked_add(sum, (line.*amount)());
    if (!next)
      return fail(Reason::BAD_AMOUNT, "hs_lines", concat({"the total ", what, " of the HS lines is too large"}),
                  "Check the weight and the value in each line.");
    sum = *next;
  }
  if (sum == header) return {};
  return fail(Reason::HS_SUM_MISMATCH, "hs_lines",
              concat({"the HS lines add up to ", format_hundredths(sum), " ", what, ", but the certificate's total is ",
                      format_hundredths(header)}));
}

}  // namespace

Result<void> require_weight(std::int64_t weight_centicarats, std::string_view field) {
  return require_between(weight_centicarats, 1, kWeightMaxCenticarats, field);
}

Result<void> require_value(std::int64_t value_cents, std::string_view field) {
  return require_between(value_cents, 1, kValueMaxCents, field);
}

Result<void> require_received_value(std::int64_t value_cents) {
  return require_between(value_cents, 0, kValueMaxCents, "value_cents");
}

Result<void> require_received_parcels(std::uint32_t parcels) {
  if (parcels <= kParcelsMax) return {};
  return fail(Reason::BAD_AMOUNT, "parcels",
              concat({"the number of parcels must be at most ", std::to_string(kParcelsMax), ", but is ",
                      std::to_string(parcels)}));
}

Result<void> require_rough_code(std::string_view code, std::string_view field) {
  if (std::ranges::contains(kRoughCodes, code)) return {};
  return fail(Reason::HS_NOT_ROUGH, std::string(field), concat({code, " is not an HS code for rough diamonds"}));
}

Result<void> require_declared_amounts(const Context& context, std::int64_t weight_centicarats, std::int64_t value_cents,
                                      std::uint32_t parcels, const HsLines& lines) {
  TRY(require_weight(weight_centicarats));
  if (!has_confidential_values(context)) TRY(require_value(value_cents));
  if (parcels < 1) return fail(Reason::BAD_AMOUNT, "parcels", "a shipment must have at least one parcel");
  TRY(require_received_parcels(parcels));
  TRY(require_line_amounts(context, lines));
  return require_lines_add_up(lines, weight_centicarats, value_cents);
}

Result<void> require_line_amounts(const Context& context, const HsLines& lines) {
  for (int index = 0; index < lines.size(); ++index) {
    const v1::HsLine& line = lines[index];
    if (line.weight_centicarats() <= 0 || line.weight_centicarats() > kWeightMaxCenticarats)
      return require_weight(line.weight_centicarats(), line_field(index, "weight_centicarats"));
    if (!has_confidential_values(context)) TRY(require_line_value(lines, index));
  }
  return {};
}

Result<void> require_declared_values(std::int64_t value_cents, const HsLines& lines) {
  TRY(require_value(value_cents));
  for (int index = 0; index < lines.size(); ++index) TRY(require_line_value(lines, index));
  return require_sum(lines, &v1::HsLine::value_cents, value_cents, "US dollars");
}

Result<void> require_lines_add_up(const HsLines& lines, std::int64_t weight_centicarats, std::int64_t value_cents) {
  TRY(require_rough_once(lines));
  TRY(require_sum(lines, &v1::HsLine::weight_centicarats, weight_centicarats, "carats"));
  return require_sum(lines, &v1::HsLine::value_cents, value_cents, "US dollars");
}

}  // namespace kimberlite::ledger
