#include "node/prepare/stock/allocation.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <boost/json.hpp>
#include <utility>

#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/messages/strict.h"

namespace kimberlite::prepare {

std::string own_production_advice(const std::string& party) {
  return absl::StrCat("The production of ", party,
                      " is not in the ledger's stock, which has only imports and declared lots. Enter only the share "
                      "of the goods that came from those.");
}

std::vector<EventWarning> warnings_about(const Allocation& allocation) {
  std::vector<std::string> ids;
  std::int64_t left_out = 0;
  for (const auto& [lot, taken, stop] : allocation.lots) {
    if (!stop && (lot.frozen == 0 || taken < lot.remaining - lot.frozen)) continue;
    ids.push_back(lot.id);
    left_out += stop ? lot.remaining : lot.frozen;
  }
  std::vector<EventWarning> warnings;
  if (!ids.empty())
    warnings.push_back(make_warning("lots_left_out",
                                    "The allocation leaves out stopped or frozen stock, including {carats} ct in "
                                    "{lots}. Check that these goods are not from there.",
                                    {{"carats", format_hundredths(left_out)}, {"lots", absl::StrJoin(ids, ", ")}}));
  if (allocation.skips_small_lots && !allocation.refusal)
    warnings.push_back(make_warning("small_lots_skipped",
                                    "A certificate can have at most {limit} sources, so the smallest of the old lots "
                                    "stay in stock, and newer ones are taken.",
                                    {{"limit", kRepeatedMax}}));
  if (!allocation.producer.empty())
    warnings.push_back({kOwnProduction, {{"party", allocation.producer}}, own_production_advice(allocation.producer)});
  return warnings;
}

boost::json::object to_json(const Allocation& allocation) {
  boost::json::array lots;
  for (const auto& [lot, taken, stop] : allocation.lots) {
    boost::json::object entry{{"source", lot.id},
                              {"origins", boost::json::array(lot.origins.known.begin(), lot.origins.known.end())},
                              {"unknown_origin", lot.origins.has_unknown},
                              {"remaining_carats", format_hundredths(lot.remaining)},
                              {"taken_carats", format_hundredths(taken)},
                              {"frozen_carats", format_hundredths(lot.frozen)}};
    if (lot.day) entry["date"] = format_date(*lot.day);
    if (!lot.owner.empty()) entry["owner"] = lot.owner;
    if (taken == 0) entry["left_out"] = stop ? "stop" : "frozen";
    if (stop) entry["stop"] = facts::to_json(*stop);
    lots.push_back(std::move(entry));
  }
  return {{"lots", std::move(lots)},
          {"taken_carats", format_hundredths(allocation.taken)},
          {"shortfall_carats", format_hundredths(allocation.shortfall)},
          {"matching_carats", format_hundredths(allocation.matching)},
          {"matching_lots", allocation.matching_lots},
          {"excluded_carats", format_hundredths(allocation.excluded)},
          {"more", allocation.has_more}};
}

}  // namespace kimberlite::prepare
