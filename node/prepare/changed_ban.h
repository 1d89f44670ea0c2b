// Finds the import ban that an event changes. The schema cannot name that record, because its key includes the signer.
// Thread-safe: pure.
#pragma once

#include <google/protobuf/message.h>

#include <string>
#include <string_view>

#include "kimberlite/v1/measures.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/state_key.h"
#include "proto/base/formats.h"

namespace kimberlite::prepare {

/// Returns the state key of the ban that `party` imposes, amends or lifts with this event's message. Returns "" for any
/// other event, and if a code is malformed.
inline std::string changed_ban_key(const google::protobuf::Message& event, std::string_view party) {
  const auto* type = event.GetDescriptor();
  if (type != v1::BanImpose::descriptor() && type != v1::BanAmend::descriptor() && type != v1::BanLift::descriptor())
    return "";
  const std::string origin = event.GetReflection()->GetString(event, type->FindFieldByName("origin"));
  if (!is_participant_code(party) || !is_participant_code(origin)) return "";
  return ledger::key_of<v1::BanRecord>(ledger::concat({party, "-", origin}));
}

}  // namespace kimberlite::prepare
