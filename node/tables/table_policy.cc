#include "node/tables/table_policy.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <string>

#include "node/tables/fact_columns.h"
#include "proto/base/assert.h"

namespace kimberlite::tables {
namespace {

bool contains_word(std::string_view words, std::string_view word) {
  return std::ranges::any_of(std::views::split(words, ' '),
                             [word](const auto& candidate) { return std::string_view(candidate) == word; });
}

}  // namespace

const RowRule& Audience::rule_for(access::AccessScope scope) const {
  switch (scope) {
    case access::AccessScope::kEverything:
      return member;
    case access::AccessScope::kWithoutDollars:
      return observer;
    case access::AccessScope::kOwnParcels:
      return trader;
    case access::AccessScope::kOwnApplication:
      return applicant;
    case access::AccessScope::kOwnKeys:
      return administrator;
    case access::AccessScope::kOpenRecords:
      break;
  }
  return anonymous;
}

const TablePolicy* find_table_policy(std::string_view table) {
  static const auto kByName = [] {
    std::map<std::string_view, const TablePolicy*> by_name;
    for (const auto policies : {record_table_policies(), event_table_policies(), view_policies()})
      for (const TablePolicy& policy : policies) {
        const bool is_new = by_name.emplace(policy.name, &policy).second;
        KIMBERLITE_ASSERT(is_new, std::string(policy.name) + " is declared only once");
      }
    return by_name;
  }();
  const auto found = kByName.find(table);
  return found == kByName.end() ? nullptr : found->second;
}

bool is_dollar_column(std::string_view table, std::string_view column) {
  const TablePolicy* policy = find_table_policy(table);
  return policy != nullptr && contains_word(policy->dollar_columns, column);
}

bool Visibility::has_table(std::string_view table) const {
  const TablePolicy* policy = find_table_policy(table);
  if (policy == nullptr) return !scope_;
  if (policy->audience.listed == Audience::Listed::kForMembers)
    return !scope_ || scope_ == access::AccessScope::kEverything;
  return policy->audience.listed == Audience::Listed::kForEveryone;
}

ColumnAccess Visibility::column_access(std::string_view table, std::string_view column) const {
  if (!scope_) return is_fact_column(table, column) ? ColumnAccess::kAbsent : ColumnAccess::kVisible;
  const TablePolicy* policy = find_table_policy(table);
  if (policy == nullptr) return ColumnAccess::kAbsent;
  if (contains_word(policy->dollar_columns, column))
    return scope_ == access::AccessScope::kWithoutDollars ? ColumnAccess::kMasked : ColumnAccess::kVisible;
  return contains_word(policy->columns, column) ? ColumnAccess::kVisible : ColumnAccess::kAbsent;
}

}  // namespace kimberlite::tables
