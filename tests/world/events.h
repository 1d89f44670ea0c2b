// Builds events and signed envelopes for tests. They are valid by default; a test changes the fields that it needs.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"
#include "tests/world/keys.h"

namespace kimberlite::test {

/// Sets fields of any message by their JSON names, and appends to repeated fields. Throws on a parse error.
void fill(google::protobuf::Message& message, const boost::json::object& fields);

/// A parameter type that accepts an event in any form: a v1::Event, the message inside one, or JSON such as
/// R"({"action":"cert.ship","number":"BW-0000001"})". Throws on invalid JSON.
struct AnyEvent {
  v1::Event event;

  AnyEvent(const google::protobuf::Message& message);
  AnyEvent(const char* json);
};

/// Returns a copy of the event with the given fields changed. Fields use their JSON names, and null clears one. A field
/// that is given by its schema name takes the raw stored number, even an invalid one: {"weight_centicarats", -1},
/// {"issue_day", today + 1}.
v1::Event with(const AnyEvent& source_event, const boost::json::object& fields);
/// Returns a hex digest that consists of 32 copies of `letter`.
std::string digest_of(char letter);

/// The number of the first certificate that BW issues.
inline constexpr const char* kNumber = "BW-0000001";
/// The default weight and value of a shipment: 10,000.00 ct and US$ 1,000,000.00.
inline constexpr std::int64_t kWeight = 1'000'000;
inline constexpr std::int64_t kValue = 100'000'000;
/// The default validity of a certificate.
inline constexpr int kValidityDays = 60;

struct Draw {
  std::string number;
  std::int64_t weight_centicarats{};
};

/// Returns a certificate number such as "BW-0000001".
std::string certificate_number(const std::string& exporter, std::uint64_t number);

/// Returns a `cert.issue` for the exporter's own production, with two parcels and one HS line. The number's prefix is
/// the exporter.
v1::CertificateIssue production(std::int32_t today, const std::string& number, const std::string& importer,
                                std::int64_t weight = kWeight, std::int64_t value = kValue);
/// Returns a `cert.issue` for a re-export from the given sources.
v1::CertificateIssue reexport(std::int32_t today, const std::string& number, const std::string& importer,
                              const std::vector<Draw>& draws, const std::string& origin = "");

v1::Event event_of(const v1::CertificateIssue& issue);
v1::Event coapprove(const std::string& number);
v1::Event void_certificate(const std::string& number);
v1::Event expire(const std::string& number);
v1::Event ship(const std::string& number);
v1::Event arrive(const std::string& number);
v1::Event correct(const std::string& number, std::int64_t weight, std::int64_t value = kValue);
v1::Event lost(const std::string& number);
v1::Event replace(std::int32_t today, const std::string& number, const std::string& replaces,
                  const std::string& importer, std::int64_t weight = kWeight, std::int64_t value = kValue);
v1::Event seize(const std::string& number);
v1::Event release(const std::string& number);
v1::Event forfeit(const std::string& number);
v1::Event acknowledge(const std::string& number, std::int64_t weight = kWeight);
v1::Event confirm(const std::string& number, const std::string& importer, std::int64_t weight = kWeight);
v1::Event supplement(const std::string& number, std::int64_t weight);
v1::Event hold(const std::string& number);
v1::Event refuse(const std::string& number);
v1::Event technical_issue(const std::string& number, const std::string& technical);
v1::Event technical_close(const std::string& number, const std::string& technical);
v1::Event incident(const std::string& number);
v1::Event close_certificate(const std::string& number);
v1::Event impose(const std::string& id, const std::string& target, v1::MeasureKind kind, const std::string& by);
v1::Event lift(const std::string& id);
v1::Event advance_clock(TimeMs to);
v1::Event report_evidence(const v1::EvidencePair& pair);
v1::Event appoint(const std::string& group, const std::string& chair);
v1::Event register_office(const std::string& participant, const std::string& holder);
v1::Event revoke(const Signer& signer);
/// Returns a `node.register`. An empty address keeps the participant's current one.
v1::Event register_node(const PublicKey& key, const std::string& address = "");
v1::Event register_node(const std::string& key_name, const std::string& address = "");
v1::Event retire_node();
/// Returns a `participant.admit` with a root key and, optionally, a node.
v1::Event admit(const std::string& code, bool with_node = true);
v1::Event withdraw();

/// Returns the event with the missing proofs of possession added, for the keys that key_named() has made. It also adds
/// them to the event that a motion contains. `party` is the party that signs.
v1::Event with_key_proofs(const v1::Event& event, const Digest& chain_id, const std::string& party);

/// Returns the serialized, signed envelope with this event. `count` sets the nonce, so that otherwise equal envelopes
/// differ.
std::string sign(const Digest& chain_id, const Signer& signer, const v1::Event& event, TimeMs not_after,
                 std::uint64_t count = 0);

}  // namespace kimberlite::test
