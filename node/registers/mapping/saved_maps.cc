#include "node/registers/mapping/saved_maps.h"

#include <algorithm>

#include "node/registers/mapping/columns.h"
#include "node/registers/statistics/statistics_keys.h"
#include "proto/crypto/digest.h"

namespace kimberlite::registers {
namespace {

/// Returns true if the labels include all columns of the map, or the map has all the labels.
bool is_variant_of(const RegisterMap& map, const std::vector<std::string>& labels) {
  const auto shared = static_cast<std::size_t>(
      std::ranges::count_if(labels, [&](const std::string& label) { return map.has_column(label); }));
  return !map.event.empty() && shared > 0 && (shared == map.columns.size() || shared == labels.size());
}

/// Copies the columns of `from` that the sheet has and that are still free, with their answers. Returns whether there
/// were any.
bool inherit_columns(const RegisterMap& from, const std::vector<std::string>& labels, RegisterMap& into) {
  const std::size_t before = into.columns.size();
  for (const auto& [name, key] : from.columns) {
    const bool is_free = !into.has_column(name) && !(is_value_key(key) && into.has_key(key));
    if (!is_free || key == kUndecidedKey || std::ranges::count(labels, name) == 0) continue;
    into.columns.emplace_back(name, key);
    for (const auto part : {&RegisterMap::notation, &RegisterMap::empty, &RegisterMap::ignored, &RegisterMap::rounding})
      if (const auto answer = (from.*part).find(name); answer != (from.*part).end()) (into.*part).insert(*answer);
  }
  return into.columns.size() > before;
}

}  // namespace

std::string layout_id(const std::vector<std::string>& labels, const std::string& event) {
  constexpr std::size_t kDigits = 16;
  std::string all = event;
  for (const std::string& label : labels)
    if (column_key(label) != kProblemKey) all += label + "\n";
  return sha256(all).hex().substr(0, kDigits);
}

RegisterMap sheet_answers(const SavedMaps& saved, const std::vector<std::string>& labels) {
  if (saved.own) return *saved.own;
  RegisterMap all;
  for (const RegisterMap& other : saved.others) {
    const bool is_variant = is_variant_of(other, labels);
    for (const auto part : {&RegisterMap::notes, &RegisterMap::sheets})
      for (const auto& answer : other.*part)
        if (is_variant || answer.first != kEveryName) (all.*part).insert(answer);
    if (!is_variant || !all.event.empty()) continue;
    all.event = other.event;
    all.prefix = other.prefix;
  }
  return all;
}

RegisterMap saved_answers(const SavedMaps& saved, const std::vector<std::string>& labels, std::string_view event) {
  RegisterMap all = sheet_answers(saved, labels);
  if (saved.own) return all;
  for (const RegisterMap& other : saved.others) {
    const bool is_alike =
        other.event.empty() || other.event == event || (is_statistics_event(other.event) && is_statistics_event(event));
    if (!is_alike || !inherit_columns(other, labels, all)) continue;
    for (const auto part : {&RegisterMap::values, &RegisterMap::status, &RegisterMap::swapped})
      (all.*part).insert((other.*part).begin(), (other.*part).end());
    // Two tables of statistics that share a column may still be about different flows.
    if (is_statistics_event(event) && !is_variant_of(other, labels)) continue;
    for (const auto part : {&RegisterMap::defaults, &RegisterMap::rows})
      (all.*part).insert((other.*part).begin(), (other.*part).end());
  }
  return all;
}

}  // namespace kimberlite::registers
