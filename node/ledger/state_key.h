// Builds the keys of the state map from the key prefix that each record's schema declares. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "node/ledger/concat.h"

namespace google::protobuf {
class Descriptor;
}

namespace kimberlite::ledger {

/// Returns the key prefix of a record type, such as "certificate/". For a singleton record it is the whole key.
/// REQUIRES: the message has the option `record`.
std::string_view key_prefix(const google::protobuf::Descriptor& record);

/// Returns the state key of a record. For example, key_of<v1::CertificateRecord>("BW-0002601") is
/// "certificate/BW-0002601", and key_of<v1::ChairRecord>() is "chair".
template <typename Record>
std::string key_of(std::string_view id = {}) {
  static const std::string_view kPrefix = key_prefix(*Record::descriptor());
  return concat({kPrefix, id});
}

/// Returns the state key for a 32-byte public key: "key/" and its hex encoding.
std::string signing_key_key(std::string_view public_key);
/// Returns the state key for evidence against a 32-byte node key: "evidence/" and its hex encoding.
std::string evidence_key(std::string_view node_key);
/// Return the state keys of the two registries, such as "prefix/EC" and "territory/GL". Both hold DatedRegister
/// records.
std::string prefix_key(std::string_view prefix);
std::string territory_key(std::string_view code);

}  // namespace kimberlite::ledger
