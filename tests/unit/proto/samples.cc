#include "samples.h"

#include "tests/world/events.h"
#include "tests/world/evidence.h"
#include "tests/world/genesis.h"

namespace kimberlite::test {
namespace {

constexpr const char* kSampleNumber = "BW-0002601";
constexpr std::int32_t kSampleDay = 13'515;

void add_numbered(v1::Genesis& genesis, const std::string& code, unsigned char node) {
  const auto key = [node](int role) { return sample_key(static_cast<unsigned char>(node + role)).public_key(); };
  add_participant(genesis, code, {.root = key(10), .node = key(0), .office = key(20), .trader = key(30)})
      .set_node_address("node-" + std::to_string(node) + ".example:7100");
}

v1::Event key_event() {
  v1::Event event = register_office("EC", "EC-BE-ANTWERP");
  event.mutable_key_register()->set_from_ms(kGenesisTime.value);
  event.mutable_key_register()->set_private_digest(std::string(Digest::kSize, '\x0d'));
  return event;
}

v1::Event measure_event() {
  v1::Event event = impose("M-GH-2006A", "GH", v1::MEASURE_KIND_MONITORED_EXPORT, "PLENARY");
  event.mutable_measure_impose()->add_approvers("WDC");
  event.mutable_measure_impose()->set_motion("MO-2007-01");
  return event;
}

v1::Event evidence_event() {
  const SecretKey key = sample_key(2);
  const auto vote = [&key](char block) { return signed_vote(key, sample_chain_id(), v1::VOTE_KIND_NOTARIZE, block); };
  return report_evidence(evidence_pair("BW", key.public_key(), vote('a'), vote('b')));
}

}  // namespace

Digest sample_chain_id() {
  Digest digest;
  digest.bytes.fill(0xc1);
  return digest;
}

v1::Genesis sample_genesis() {
  v1::Genesis genesis = new_genesis("kimberlite.example/test");
  genesis.set_clock(v1::CLOCK_REPLAY);
  genesis.set_clock_key(sample_public_key(50));
  genesis.set_sanctions_key(sample_public_key(51));
  add_numbered(genesis, "AE", 1);
  add_numbered(genesis, "BW", 2);
  add_numbered(genesis, "EC", 3);
  add_numbered(genesis, "IN", 4);
  add_observer(genesis, "WDC", sample_key(52).public_key());
  genesis.mutable_observers(0)->set_name("World Diamond Council");
  v1::GenesisTerritory& territory = *genesis.add_territories();
  territory.set_territory("GL");
  territory.set_participant("EC");
  v1::GenesisMeasure& measure = *genesis.add_measures();
  measure.set_id("M-CI-1643");
  measure.set_target("CI");
  measure.set_kind(v1::MEASURE_KIND_EMBARGO_ORIGIN);
  measure.set_imposed_by("UNSC");
  v1::GenesisLot& lot = *genesis.add_lots();
  lot.set_lot("OPEN-EC-2007");
  lot.set_holder("EC");
  lot.set_weight_centicarats(260'000'000);
  genesis.mutable_chair()->set_chair("EC");
  genesis.mutable_chair()->set_vice_chair("IN");
  return genesis;
}

GenesisDocument sample_genesis_document() {
  return document_of(sample_genesis());
}

std::string sample_checkpoint_note(const Checkpoint& checkpoint, const std::vector<unsigned char>& signers) {
  std::vector<KeyAndSignature> signatures;
  for (const unsigned char signer : signers) {
    const SecretKey key = sample_key(signer);
    signatures.push_back({key.public_key(), sign_checkpoint(checkpoint, key)});
  }
  return format_checkpoint(checkpoint, signatures);
}

v1::Event sample_issue() {
  v1::CertificateIssue issue = reexport(kSampleDay, kSampleNumber, "EC", {{"OPEN-BW-2007", 17'088}}, "BW");
  issue.set_value_cents(8'527'231);
  issue.mutable_hs_lines(0)->set_value_cents(8'527'231);
  issue.set_private_digest(std::string(Digest::kSize, '\x0d'));
  return event_of(issue);
}

v1::Envelope sample_envelope() {
  v1::Envelope envelope;
  envelope.set_chain_id(std::string(sample_chain_id().view()));
  envelope.set_participant("BW");
  envelope.set_not_after_ms(kGenesisTime.value + 3'600'000);
  envelope.set_nonce("0123456789abcdef");
  *envelope.add_events() = sample_issue();
  return envelope;
}

std::vector<v1::Event> sample_events() {
  const std::string number = kSampleNumber;
  const std::string technical = "IN-T000017";
  return {advance_clock(kGenesisTime),
          key_event(),
          revoke(office_key("EC")),
          register_node("BW/node2", "node.gov.bw:7000"),
          retire_node(),
          admit("NA"),
          withdraw(),
          evidence_event(),
          measure_event(),
          lift("M-GH-2006A"),
          sample_issue(),
          coapprove(number),
          void_certificate(number),
          expire(number),
          ship(number),
          arrive(number),
          correct(number, 17'000),
          lost(number),
          replace(kSampleDay, "BW-0002634", number, "EC"),
          seize(number),
          release(number),
          forfeit(number),
          acknowledge(number),
          confirm(number, "EC"),
          supplement(number, 100),
          hold(number),
          refuse(number),
          technical_issue(number, technical),
          technical_close(number, technical),
          incident("AO-9999999")};
}

}  // namespace kimberlite::test
