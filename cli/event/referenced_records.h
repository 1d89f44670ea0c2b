// Finds and prints the ledger records that an event names by id or digest, so that the signer sees what the signature
// approves: the event behind a motion, the findings of a review. Thread-safe if the reader is.
#pragma once

#include <google/protobuf/message.h>

#include <boost/json.hpp>
#include <memory>
#include <ostream>
#include <string>
#include <vector>

#include "cli/nodes/remote_state.h"
#include "proto/base/error.h"

namespace kimberlite {
namespace v1 {
class Event;
}

namespace cli {

struct ReferencedRecord {
  std::string key;
  std::unique_ptr<google::protobuf::Message> record;
};

/// Returns the record that the event acts on (the schema's `on`), followed by its records_behind_motion(). For an event
/// that opens a motion, returns the record that the proposed event acts on. Omits records that do not exist. Fails with
/// the errors of `read`, with MALFORMED, or with WRONG_STATE if the event signs a digest of another version of the
/// record.
Result<std::vector<ReferencedRecord>> records_referenced_by(const v1::Event& event, const RemoteState::Fetch& read);

/// For the key of a motion, returns its proposal and the record that the proposed event acts on. Returns nothing for
/// other keys. Fails with the errors of `read`, or with MALFORMED.
Result<std::vector<ReferencedRecord>> records_behind_motion(const std::string& key, const RemoteState::Fetch& read);

/// Returns the fields of a record to print: those that are set, and every field of a proposed event.
boost::json::object displayed_fields(const google::protobuf::Message& record);

/// Prints the record's key, its labelled fields and an empty line.
void print_referenced_record(const ReferencedRecord& referenced, std::ostream& out);

}  // namespace cli
}  // namespace kimberlite
