#include "node/ledger/lookups/registries.h"

#include <algorithm>
#include <optional>

#include "node/ledger/concat.h"
#include "node/ledger/state_key.h"
#include "proto/base/formats.h"

namespace kimberlite::ledger {
namespace {

std::optional<v1::DatedHolder> holder_now(const Context& context, std::string_view key) {
  const auto dated = context.transaction.load<v1::DatedRegister>(key);
  if (!dated) return std::nullopt;
  for (const v1::DatedHolder& holder : dated->holders()) {
    const bool begun = holder.from_ms() <= context.now.value;
    const bool ended = holder.to_ms() != 0 && context.now.value >= holder.to_ms();
    if (begun && !ended) return holder;
  }
  return std::nullopt;
}

std::string_view prefix_in(std::string_view number) {
  return number.substr(0, number.find('-'));
}

std::size_t digits_in(const v1::DatedHolder& holder) {
  return holder.digits() == 0 ? kNumberDigits : holder.digits();
}

/// Adds or removes leading zeros until the number has `digits` digits, or as few more as possible.
std::string padded_to(std::string_view number, std::size_t digits) {
  const std::string_view prefix = prefix_in(number);
  const std::string_view serial = number.substr(std::min(number.find_first_not_of("-0", prefix.size()), number.size()));
  return concat({prefix, "-", std::string(digits - std::min(digits, serial.size()), '0'), serial});
}

Result<std::size_t> digits_of_own_prefix(const Context& context, const std::string& participant,
                                         std::string_view number) {
  const v1::DatedHolder holder = holder_now(context, prefix_key(prefix_in(number))).value_or(v1::DatedHolder());
  if (holder.participant() == participant) return digits_in(holder);
  return fail(Reason::PREFIX_MISMATCH, "number",
              concat({"the prefix ", prefix_in(number), " is not assigned to ", participant,
                      holder.participant().empty() ? "" : ", but to ", holder.participant()}));
}

/// `remedy` tells the officer how the network can come to accept a number that really has other digits.
Result<void> require_digits(const Context& context, std::string_view number, std::size_t digits,
                            std::string_view remedy) {
  if (!context.has(RulesFeature::kPrefixDigits) || number.size() == prefix_in(number).size() + 1 + digits) return {};
  return fail(Reason::MALFORMED_NUMBER, "number",
              concat({"numbers with the prefix ", prefix_in(number), " must have ", std::to_string(digits), " digits"}),
              concat({"Check the number, including its leading zeros. If it is printed that way, ", remedy}));
}

}  // namespace

std::string prefix_holder(const Context& context, std::string_view number) {
  return holder_now(context, prefix_key(prefix_in(number))).value_or(v1::DatedHolder()).participant();
}

Result<void> require_own_number(const Context& context, std::string_view number) {
  TRY_ASSIGN(const std::size_t digits, digits_of_own_prefix(context, context.signer.party(), number));
  return require_digits(context, number, digits,
                        "your government and the Chair can change the digits with `kimberlite prefix register`.");
}

Result<void> require_printed_number(const Context& context, const std::string& exporter, std::string_view number) {
  TRY_ASSIGN(const std::size_t digits, digits_of_own_prefix(context, exporter, number));
  if (!context.has(RulesFeature::kDigitsAsPrinted))
    return require_digits(
        context, number, digits,
        concat({"keep it, and tell the Chair: a motion can begin rules version ",
                std::to_string(first_version_with(RulesFeature::kDigitsAsPrinted)),
                ", which accepts it, or change the prefix's digits with `kimberlite participant add-unconnected`."}));
  const std::string spelling = padded_to(number, digits);
  if (spelling == number) return {};
  return fail(Reason::MALFORMED_NUMBER, "number",
              concat({"leading zeros do not make another number, and the ledger writes this one as ", spelling}),
              "Enter it in that form.");
}

std::string ledger_spelling(const Context& context, std::string_view number) {
  return padded_to(number, digits_in(holder_now(context, prefix_key(prefix_in(number))).value_or(v1::DatedHolder())));
}

std::optional<std::string> other_spelling(const Context& context, std::string_view number) {
  if (!context.has(RulesFeature::kDigitsAsPrinted)) return std::nullopt;
  const auto dated = context.transaction.load<v1::DatedRegister>(prefix_key(prefix_in(number)));
  if (!dated) return std::nullopt;
  for (const v1::DatedHolder& holder : dated->holders())
    if (std::string spelling = padded_to(number, digits_in(holder)); spelling != number) return spelling;
  return std::nullopt;
}

std::vector<std::string> spellings_of(const Context& context, const std::string& number) {
  if (const auto other = other_spelling(context, number)) return {number, *other};
  return {number};
}

std::string territory_holder(const Context& context, std::string_view territory) {
  const auto holder = holder_now(context, territory_key(territory));
  return holder ? holder->participant() : std::string(territory);
}

v1::DatedHolder last_prefix_holder(const Context& context, std::string_view prefix) {
  const auto dated = context.transaction.load<v1::DatedRegister>(prefix_key(prefix));
  if (!dated) return {};
  for (const v1::DatedHolder& holder : dated->holders())
    if (holder.to_ms() == 0 || holder.to_ms() > context.now.value) return holder;
  return {};
}

}  // namespace kimberlite::ledger
