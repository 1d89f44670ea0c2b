#include "tests/world/events.h"

#include <algorithm>
#include <memory>
#include <stdexcept>

#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "proto/base/encoding.h"
#include "proto/keys/key_claim.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"
#include "proto/text/event_json.h"

namespace kimberlite::test {
namespace {

void set_one_line(google::protobuf::RepeatedPtrField<v1::HsLine>& lines, std::int64_t weight, std::int64_t value) {
  v1::HsLine& line = *lines.Add();
  line.set_code("710231");
  line.set_weight_centicarats(weight);
  line.set_value_cents(value);
}

v1::CertificateIssue issue(std::int32_t today, const std::string& number, const std::string& importer,
                           std::int64_t weight, std::int64_t value) {
  const std::string exporter = number.substr(0, 2);
  v1::CertificateIssue event;
  event.set_number(number);
  event.set_body(default_office(exporter));
  event.set_importer(importer);
  event.set_weight_centicarats(weight);
  event.set_value_cents(value);
  event.set_parcels(2);
  set_one_line(*event.mutable_hs_lines(), weight, value);
  event.set_issue_day(today);
  event.set_expiry_day(today + kValidityDays);
  event.set_exporter_trader(default_trader(exporter));
  event.set_importer_trader(default_trader(importer));
  return event;
}

template <typename Value>
Value valid(Result<Value> result) {
  if (!result) throw std::runtime_error("invalid event: " + result.error().to_string());
  if constexpr (!std::is_void_v<Value>) return std::move(*result);
}

}  // namespace

void fill(google::protobuf::Message& message, const boost::json::object& fields) {
  valid(message_from_json(fields, message));
}

AnyEvent::AnyEvent(const google::protobuf::Message& message) {
  const auto* whole = dynamic_cast<const v1::Event*>(&message);
  event = whole != nullptr ? *whole : make_event(message);
}

AnyEvent::AnyEvent(const char* json) : event(valid(event_from_json(boost::json::parse(json).as_object()))) {}

v1::Event with(const AnyEvent& source_event, const boost::json::object& fields) {
  const EventContent content = valid(open_event(source_event.event));
  const std::unique_ptr<google::protobuf::Message> changed(content.message->New());
  changed->CopyFrom(*content.message);
  const auto& reflection = *changed->GetReflection();
  boost::json::object typed = fields;
  for (int index = 0; index < content.kind->type->field_count(); ++index) {
    const auto* field = content.kind->type->field(index);
    const auto* stored = shape_of(*field) == Shape::kPlain ? nullptr : fields.if_contains(field->name());
    if (stored != nullptr) typed.erase(field->name());
    if (stored != nullptr || fields.contains(json_name(*field))) reflection.ClearField(changed.get(), field);
    if (stored != nullptr && field->cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_INT32)
      reflection.SetInt32(changed.get(), field, stored->to_number<std::int32_t>());
    else if (stored != nullptr)
      reflection.SetInt64(changed.get(), field, stored->to_number<std::int64_t>());
  }
  fill(*changed, typed);
  return make_event(*changed);
}

std::string digest_of(char letter) {
  return to_hex(std::string(Digest::kSize, letter));
}

std::string certificate_number(const std::string& exporter, std::uint64_t number) {
  constexpr std::size_t kDigits = 7;
  const std::string digits = std::to_string(number);
  return exporter + "-" + std::string(kDigits - std::min(digits.size(), kDigits), '0') + digits;
}

v1::CertificateIssue production(std::int32_t today, const std::string& number, const std::string& importer,
                                std::int64_t weight, std::int64_t value) {
  v1::CertificateIssue event = issue(today, number, importer, weight, value);
  event.set_basis(v1::BASIS_PRODUCTION);
  event.set_origin(number.substr(0, 2));
  return event;
}

v1::CertificateIssue reexport(std::int32_t today, const std::string& number, const std::string& importer,
                              const std::vector<Draw>& draws, const std::string& origin) {
  std::int64_t weight = 0;
  for (const Draw& draw : draws) weight += draw.weight_centicarats;
  v1::CertificateIssue event = issue(today, number, importer, weight, kValue);
  event.set_basis(v1::BASIS_REEXPORT);
  event.set_origin(origin);
  for (const Draw& draw : draws) {
    v1::Source& source = *event.add_sources();
    source.set_number(draw.number);
    source.set_weight_centicarats(draw.weight_centicarats);
  }
  return event;
}

v1::Event event_of(const v1::CertificateIssue& issue) {
  v1::Event event;
  *event.mutable_certificate_issue() = issue;
  return event;
}

v1::Event coapprove(const std::string& number) {
  return with(R"({"action":"cert.coapprove","finding":"CONSISTENT"})", {{"number", number}});
}

v1::Event void_certificate(const std::string& number) {
  return with(R"({"action":"cert.void","cause":"TEST"})", {{"number", number}});
}

v1::Event expire(const std::string& number) {
  return with(R"({"action":"cert.expire"})", {{"number", number}});
}

v1::Event ship(const std::string& number) {
  return with(R"({"action":"cert.ship","seals":["S000001"]})", {{"number", number}});
}

v1::Event arrive(const std::string& number) {
  return with(R"({"action":"cert.arrive"})", {{"number", number}});
}

v1::Event correct(const std::string& number, std::int64_t weight, std::int64_t value) {
  v1::CertificateCorrect correction;
  set_one_line(*correction.mutable_hs_lines(), weight, value);
  return with(correction,
              {{"number", number}, {"cause", "TEST"}, {"weight_centicarats", weight}, {"value_cents", value}});
}

v1::Event lost(const std::string& number) {
  return with(R"({"action":"cert.lost","cause":"TEST"})", {{"number", number}});
}

v1::Event replace(std::int32_t today, const std::string& number, const std::string& replaces,
                  const std::string& importer, std::int64_t weight, std::int64_t value) {
  return with(R"({"action":"cert.replace"})", {{"number", number},
                                               {"replaces", replaces},
                                               {"importer", importer},
                                               {"weight_centicarats", weight},
                                               {"value_cents", value},
                                               {"issue_day", today},
                                               {"expiry_day", today + kValidityDays}});
}

v1::Event seize(const std::string& number) {
  return with(R"({"action":"cert.seize","cause":"TEST"})", {{"number", number}});
}

v1::Event release(const std::string& number) {
  return with(R"({"action":"seizure.release","cause":"TEST"})", {{"number", number}});
}

v1::Event forfeit(const std::string& number) {
  return with(R"({"action":"seizure.forfeit","cause":"TEST"})", {{"number", number}});
}

v1::Event acknowledge(const std::string& number, std::int64_t weight) {
  return with(R"({"action":"receipt.acknowledge","usd":"1000000.00","parcels":2,"seals_intact":true})",
              {{"number", number}, {"weight_centicarats", weight}});
}

v1::Event confirm(const std::string& number, const std::string& importer, std::int64_t weight) {
  return with(R"({"action":"receipt.confirm","usd":"1000000.00","parcels":2})", {{"number", number},
                                                                                 {"body", default_office(importer)},
                                                                                 {"weight_centicarats", weight},
                                                                                 {"exporter", number.substr(0, 2)}});
}

v1::Event supplement(const std::string& number, std::int64_t weight) {
  return with(R"({"action":"receipt.supplement","usd":"10.00","parcels":1})",
              {{"number", number}, {"weight_centicarats", weight}});
}

v1::Event hold(const std::string& number) {
  return with(R"({"action":"receipt.hold","cause":"TEST"})", {{"number", number}});
}

v1::Event refuse(const std::string& number) {
  return with(R"({"action":"receipt.refuse","cause":"TEST"})", {{"number", number}});
}

v1::Event technical_issue(const std::string& number, const std::string& technical) {
  return with(R"({"action":"tech.issue","cause":"TEST"})", {{"number", number}, {"tech", technical}});
}

v1::Event technical_close(const std::string& number, const std::string& technical) {
  return with(R"({"action":"tech.close"})", {{"number", number}, {"tech", technical}});
}

v1::Event incident(const std::string& number) {
  return with(R"({"action":"incident.report","kind":"FORGED_CERTIFICATE","carats":"10000.00","usd":"1000000.00",
                  "goods":"SEIZED"})",
              {{"number", number}, {"claimed_exporter", number.substr(0, 2)}});
}

v1::Event close_certificate(const std::string& number) {
  return with(R"({"action":"cert.close","cause":"both sides agree that the goods are gone"})", {{"number", number}});
}

v1::Event impose(const std::string& id, const std::string& target, v1::MeasureKind kind, const std::string& by) {
  v1::Event event;
  v1::MeasureImpose& measure = *event.mutable_measure_impose();
  measure.set_id(id);
  measure.set_target(target);
  measure.set_kind(kind);
  measure.set_imposed_by(by);
  return event;
}

v1::Event lift(const std::string& id) {
  return with(R"({"action":"measure.lift"})", {{"id", id}, {"decision", "S/RES/1753 (2007)"}});
}

v1::Event report_evidence(const v1::EvidencePair& pair) {
  v1::Event event;
  *event.mutable_evidence_report()->mutable_pair() = pair;
  return event;
}

v1::Event advance_clock(TimeMs to) {
  return with(R"({"action":"clock.advance"})", {{"to_ms", to.value}});
}

v1::Event appoint(const std::string& group, const std::string& chair) {
  return with(R"({"action":"group.appoint","name":"Working Group"})", {{"group", group}, {"chair", chair}});
}

v1::Event register_office(const std::string& participant, const std::string& holder) {
  return with(R"({"action":"key.register","kind":"body","exporting":true,"importing":true})",
              {{"public_key", office_key(participant, holder).public_key().hex()}, {"holder", holder}});
}

v1::Event revoke(const Signer& signer) {
  return with(R"({"action":"key.revoke"})", {{"public_key", signer.public_key().hex()}});
}

v1::Event register_node(const PublicKey& key, const std::string& address) {
  return with(R"({"action":"node.register"})", {{"public_key", key.hex()}, {"node_address", address}});
}

v1::Event register_node(const std::string& key_name, const std::string& address) {
  return register_node(key_named(key_name).public_key(), address);
}

v1::Event retire_node() {
  return AnyEvent(R"({"action":"node.retire","cause":"moved to the regional office"})").event;
}

v1::Event withdraw() {
  return AnyEvent(R"({"action":"participant.withdraw","cause":"note verbale of 3 May"})").event;
}

v1::Event admit(const std::string& code, bool with_node) {
  v1::Event admission = with(
      R"({"action":"participant.admit","member_states":1,"role":"producer",
          "decision":"Plenary, administrative decision on admission"})",
      {{"code", code}, {"name", "Participant " + code}, {"root_key", root(code).public_key().hex()}});
  if (!with_node) return admission;
  return with(admission,
              {{"node_key", node(code).public_key().hex()}, {"node_address", "node." + code + ".example:7000"}});
}

v1::Event with_key_proofs(const v1::Event& event, const Digest& chain_id, const std::string& party) {
  const auto content = open_event(event);
  if (!content) return event;
  const std::unique_ptr<google::protobuf::Message> message(content->message->New());
  message->CopyFrom(*content->message);
  if (auto* motion = dynamic_cast<v1::MotionOpen*>(message.get()); motion != nullptr && !motion->event().empty()) {
    v1::Event proposed;
    proposed.ParseFromString(motion->event());
    motion->set_event(serialize_canonical(with_key_proofs(proposed, chain_id, party)));
  }
  for (const NewKey& key : new_keys_in(*message, chain_id.view(), party))
    if (const SecretKey* secret = find_named_key(key.public_key); secret != nullptr && key.proof.empty())
      set_key_proof(*message, key.public_key, secret->sign_tagged(kKeyClaimTag, key.claim));
  return make_event(*message);
}

std::string sign(const Digest& chain_id, const Signer& signer, const v1::Event& event, TimeMs not_after,
                 std::uint64_t count) {
  v1::Envelope envelope;
  envelope.set_chain_id(std::string(chain_id.view()));
  envelope.set_participant(signer.party);
  envelope.set_not_after_ms(not_after.value);
  envelope.set_nonce(std::string(sha256(std::to_string(count)).view().substr(0, kNonceBytes)));
  *envelope.add_events() = event;
  return sign_envelope(envelope, *signer.key);
}

}  // namespace kimberlite::test
