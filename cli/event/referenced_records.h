// Finds and prints the ledger records that an event refers to by id or digest, so that the signer sees what the
// signature approves. Examples are the event that a motion proposes and the findings of a review. Thread-safe if the
// `read` callback is.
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

/// Returns the ledger record that the event acts on (`on` in the schema). If that record is a motion, the result of
/// records_behind_motion() follows it. For an event that opens a motion, returns the record that the proposed event
/// acts on. For an event about a ban, returns that of `party`, which signs. Omits records that do not exist.
///
/// Fails with the errors of the callback `read`, or with MALFORMED. Fails with WRONG_STATE if a digest in the event
/// does not match the current record.
Result<std::vector<ReferencedRecord>> records_referenced_by(const v1::Event& event, const RemoteState::Fetch& read,
                                                            const std::string& party = {});

/// If `key` is the state key of a motion, returns the record that holds the proposed event, and the record that this
/// event acts on. Returns nothing for other keys. Fails with the errors of the callback `read`, or with MALFORMED.
Result<std::vector<ReferencedRecord>> records_behind_motion(const std::string& key, const RemoteState::Fetch& read);

/// Returns the fields of a record to print: those that are set, and every field of a proposed event.
boost::json::object displayed_fields(const google::protobuf::Message& record);

/// Prints the record's key, its labelled fields and an empty line.
void print_referenced_record(const ReferencedRecord& referenced, std::ostream& out);

}  // namespace cli
}  // namespace kimberlite
