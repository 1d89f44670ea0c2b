#include "proto/genesis/parameters.h"

#include <absl/strings/str_join.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>

#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/assert.h"
#include "proto/messages/schema.h"

namespace kimberlite {
namespace {

using google::protobuf::FieldDescriptor;

constexpr std::int32_t kDaysMax = 3650;
constexpr std::int32_t kHoursMax = 24 * 31;

constexpr std::array kRanges{
    ParameterRange{"validity_days", 1, kDaysMax},
    ParameterRange{"tolerance_basis_points", 0, 10'000},
    ParameterRange{"confirmation_clock_days", 1, kDaysMax},
    ParameterRange{"correction_percent", 0, 100},
    ParameterRange{"issue_date_slack_days", 0, 31},
    ParameterRange{"node_change_rest_hours", 0, kHoursMax},
    ParameterRange{"objection_days", 0, kDaysMax},
    ParameterRange{"written_quorum", 0, 26 * 26},  // the number of possible participant codes
    ParameterRange{"self_objection", 0, 1},
    ParameterRange{"key_delay_days", 0, 365},
    ParameterRange{"receipt_withdrawal_hours", 0, kHoursMax},
    ParameterRange{"late_entry_days", 0, 365},
    ParameterRange{"rule_notice_days", 0, kDaysMax},
    ParameterRange{"daily_kilobytes", 0, 1'000'000},
    ParameterRange{"meeting_notice_days", 0, 365},
    ParameterRange{"motion_valid_days", 1, kDaysMax},
    ParameterRange{"document_megabytes", 0, 100'000},
};

const FieldDescriptor& field_of(std::string_view name) {
  const FieldDescriptor* field = v1::Parameters::descriptor()->FindFieldByName(std::string(name));
  KIMBERLITE_ASSERT(field != nullptr, "each range names a field of Parameters");
  return *field;
}

}  // namespace

std::span<const ParameterRange> parameter_ranges() {
  return kRanges;
}

std::uint32_t parameter_since(std::string_view name) {
  const FieldDescriptor* field = v1::Parameters::descriptor()->FindFieldByName(std::string(name));
  return field == nullptr ? 0 : std::max(field_option(*field).since(), 1U);
}

Result<void> set_parameter(v1::Parameters& parameters, std::string_view name, std::int64_t value) {
  const auto range = std::ranges::find(kRanges, name, &ParameterRange::name);
  if (range == kRanges.end() && parameter_since(name) != 0)
    return fail(Reason::FIELD_OUT_OF_RANGE, "parameter", "this parameter is fixed when a network is founded",
                "To change it, found a new network.");
  if (range == kRanges.end()) {
    std::vector<std::string> names;
    for (const ParameterRange& known : kRanges) names.emplace_back(known.name);
    return fail(Reason::FIELD_OUT_OF_RANGE, "parameter", "there is no such parameter",
                "Use one of: " + absl::StrJoin(names, ", ") + ".");
  }
  if (value < range->minimum || value > range->maximum)
    return fail(Reason::FIELD_OUT_OF_RANGE, "value",
                "the value must be from " + std::to_string(range->minimum) + " to " + std::to_string(range->maximum),
                "Choose a value in that range.");
  const FieldDescriptor& field = field_of(name);
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_BOOL)
    parameters.GetReflection()->SetBool(&parameters, &field, value != 0);
  else
    parameters.GetReflection()->SetInt32(&parameters, &field, static_cast<std::int32_t>(value));
  return {};
}

std::int64_t parameter(const v1::Parameters& parameters, std::string_view name) {
  const FieldDescriptor& field = field_of(name);
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_BOOL) return parameters.GetReflection()->GetBool(parameters, &field);
  return parameters.GetReflection()->GetInt32(parameters, &field);
}

}  // namespace kimberlite
