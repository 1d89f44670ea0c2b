#include "node/ledger/lookups/registries.h"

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

}  // namespace

std::string prefix_holder(const Context& context, std::string_view number) {
  return holder_now(context, prefix_key(number.substr(0, number.find('-')))).value_or(v1::DatedHolder()).participant();
}

Result<void> require_own_number(const Context& context, std::string_view number) {
  return require_number_of(context, context.signer.party(), number);
}

Result<void> require_number_of(const Context& context, const std::string& participant, std::string_view number) {
  const std::string_view prefix = number.substr(0, number.find('-'));
  const v1::DatedHolder holder = holder_now(context, prefix_key(prefix)).value_or(v1::DatedHolder());
  if (holder.participant() != participant)
    return fail(Reason::PREFIX_MISMATCH, "number",
                concat({"the prefix ", prefix, " is not assigned to ", participant,
                        holder.participant().empty() ? "" : ", but to ", holder.participant()}));
  if (!context.has(RulesFeature::kPrefixDigits)) return {};
  const std::size_t digits = holder.digits() == 0 ? kNumberDigits : holder.digits();
  if (number.size() == prefix.size() + 1 + digits) return {};
  return fail(Reason::MALFORMED_NUMBER, "number",
              concat({"numbers with the prefix ", prefix, " must have ", std::to_string(digits),
                      " digits. Check the number, including its leading zeros."}));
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
