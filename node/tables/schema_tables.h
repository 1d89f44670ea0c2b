// Names and defines the tables for the records and events in the protobuf schema. Thread-safe: pure functions.
#pragma once

#include <string>
#include <vector>

#include "node/tables/message_table.h"
#include "proto/messages/schema.h"

namespace kimberlite::tables {

/// Returns the tables for one kind of record, such as "certificates" and "certificates_hs". Their key column is `key`.
std::vector<MessageTable> record_tables(const RecordKind& kind);
/// Returns the tables for one kind of event, such as "event_cert_issue" and "event_cert_issue_hs". Their key columns
/// are `log_index` and `position`.
std::vector<MessageTable> event_tables(const EventKind& kind);

}  // namespace kimberlite::tables
