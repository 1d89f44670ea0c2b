// The packets that simulated nodes exchange: consensus messages, and a minimal model of the runtime's own messages.
#pragma once

#include <memory>
#include <variant>
#include <vector>

#include "consensus/messages.h"
#include "tests/simulation/replicas/blocks.h"
#include "tests/simulation/world.h"

namespace kimberlite::simulation {

struct PoolEvents {
  std::vector<EventId> events;
};
struct BodyRequest {
  Digest digest;
};
struct BodyResponse {
  Digest digest;
};
struct LogRequest {
  consensus::QuorumCertificate target;  ///< requests the log at least up to this block
};
struct LogResponse {
  Digest tip;
  consensus::QuorumCertificate finalization;
};
using Packet = std::variant<consensus::Message, PoolEvents, BodyRequest, BodyResponse, LogRequest, LogResponse>;
using PacketPtr = std::shared_ptr<const Packet>;
using ModelWorld = PacketWorld<Packet>;

}  // namespace kimberlite::simulation
