#include "node/prepare/stock/write_off_move.h"

#include <boost/json.hpp>
#include <utility>

#include "proto/text/event_json.h"

namespace kimberlite::prepare {

boost::json::object to_json(const WriteOffMove& move) {
  boost::json::array events;
  for (const v1::Event& event : move.events) events.emplace_back(event_to_json(event));
  return {{"events", std::move(events)}, {"doubts", warnings_to_json(move.warnings)}};
}

}  // namespace kimberlite::prepare
