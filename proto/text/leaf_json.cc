#include "proto/text/leaf_json.h"

#include <utility>

#include "kimberlite/v1/envelope.pb.h"
#include "proto/base/civil_time.h"
#include "proto/log/block.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"

namespace kimberlite {

namespace json = boost::json;

json::object leaf_to_json(std::uint64_t index, std::string_view leaf) {
  json::object object{{"index", index}};
  if (const auto header = decode_block_leaf(leaf)) {
    object["block"] = header->height.value;
    object["time"] = format_time(header->time_ms);
    object["proposer"] = header->proposer;
    object["envelopes"] = header->count;
    return object;
  }
  v1::SignedEnvelope signed_envelope;
  v1::Envelope envelope;
  const auto accepted = decode_accepted_leaf(leaf);
  if (accepted && signed_envelope.ParseFromString(*accepted) && envelope.ParseFromString(signed_envelope.payload())) {
    object["envelope_id"] = envelope_id(*accepted).hex();
    object["participant"] = envelope.participant();
    json::array events;
    for (const auto& event : envelope.events()) events.push_back(event_to_json(event));
    object["events"] = std::move(events);
  }
  return object;
}

}  // namespace kimberlite
