// Names the re-exports that stand in the way of a correction. The rules cannot, because the state has no list of them.
// Thread-safe if the lookup is.
#pragma once

#include <string_view>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "proto/base/explanation.h"

namespace kimberlite::prepare {

/// Adds the re-exports of the event's certificate to the message of a refusal that they caused. Changes nothing for
/// other refusals, or if the tables are unavailable. `reason` is the name of the refusal's reason code, and `field`
/// is its field as json_field_path() returns it.
void name_blocking_reexports(const TableLookup& tables, const v1::Event& event, std::string_view reason,
                             std::string_view field, Explanation& message);

}  // namespace kimberlite::prepare
