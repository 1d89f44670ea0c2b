// Derives the id of a write-off from what the user entered, so that the ledger refuses a repeated entry. Thread-safe if
// the state reader is.
#pragma once

#include <string>
#include <string_view>

#include "kimberlite/v1/stock.pb.h"
#include "node/ledger/certificate/sources.h"
#include "node/prepare/on_ledger.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns a text such as "BW-0000001:5.00, OPEN-IN:2.50". It is part of content_id(), so it must never change.
std::string sorted_sources(const ledger::Sources& sources);

/// Returns an id such as IN-20270131-5F3A9C1E. It depends on neither the event's id, nor allocated sources, nor the
/// order of lists. It must stay the same in later releases. REQUIRES: the event has its date.
std::string content_id(std::string_view party, const v1::StockWriteOff& event);

/// Returns content_id(), followed by -2, -3 and so on while the write-off with that id has been undone.
std::string default_write_off_id(const StateReader& state, std::string_view party, const v1::StockWriteOff& event);

/// Returns the id under which a move enters the write-off again, unless it has a default id. The id keeps the reference
/// of a row, and must stay the same in later releases.
std::string id_after_move(const v1::WriteOffRecord& record);

/// Compares the event with the write-off that has its id or its default id, unless that was undone.
EarlierEvent find_write_off(const StateReader& state, std::string_view party, const v1::StockWriteOff& event);

}  // namespace kimberlite::prepare
