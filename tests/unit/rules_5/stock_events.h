// Builds the events that add stock, write it off, and undo a write-off.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "proto/base/decimal.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

/// Returns a write-off of goods that were polished today.
inline v1::StockWriteOff polishing(const World& world, const std::string& id, const std::vector<Draw>& draws) {
  v1::StockWriteOff event;
  event.set_id(id);
  event.set_kind(v1::WRITE_OFF_KIND_POLISHED);
  event.set_write_off_day(world.today());
  for (const Draw& draw : draws) {
    v1::Source& source = *event.add_sources();
    source.set_number(draw.number);
    source.set_weight_centicarats(draw.weight_centicarats);
    event.set_weight_centicarats(event.weight_centicarats() + draw.weight_centicarats);
  }
  return event;
}

inline v1::Event undo_write_off(const std::string& id) {
  return with(v1::CorrectWriteOff(), {{"id", id}, {"cause", "entered by mistake"}});
}

/// Returns the JSON of a `stock.add` for the motion with this id.
inline boost::json::object stock_addition(const std::string& motion, const std::string& lot, const std::string& holder,
                                          std::int64_t weight = kWeight, const std::string& origin = "BW") {
  return {{"action", "stock.add"},
          {"motion", motion},
          {"lot", lot},
          {"holder", holder},
          {"carats", format_hundredths(weight)},
          {"origins", boost::json::array(1, origin.c_str())},
          {"cause", "missing from the opening stock"}};
}

}  // namespace kimberlite::test
