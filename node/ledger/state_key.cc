#include "node/ledger/state_key.h"

#include <algorithm>

#include "kimberlite/v1/state.pb.h"
#include "proto/base/assert.h"
#include "proto/base/encoding.h"
#include "proto/messages/schema.h"

namespace kimberlite::ledger {

std::string_view key_prefix(const google::protobuf::Descriptor& record) {
  const auto kind = std::ranges::find(record_kinds(), &record, &RecordKind::type);
  KIMBERLITE_ASSERT(kind != record_kinds().end(), "the schema defines a key prefix for every record type");
  return kind->prefix;
}

std::string signing_key_key(std::string_view public_key) {
  return key_of<v1::KeyRecord>(to_hex(public_key));
}
std::string evidence_key(std::string_view node_key) {
  return key_of<v1::EvidenceRecord>(to_hex(node_key));
}
std::string prefix_key(std::string_view prefix) {
  return concat({"prefix/", prefix});
}
std::string territory_key(std::string_view code) {
  return concat({"territory/", code});
}

}  // namespace kimberlite::ledger
