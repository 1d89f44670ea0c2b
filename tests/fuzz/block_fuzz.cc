// Fuzzes block execution. A leader builds a chain of blocks from envelopes with every kind of event and signer, edited
// before they are signed. A replica first receives each block with an edited record and tampered envelopes, and then
// the original. It must either reject a block with a reason and change nothing, or reach exactly the block that the
// leader builds from the same envelopes.
//
// Input, for each block: a control byte (see LLVMFuzzerTestOneInput), the edits to the record (edits.h), and the
// envelopes. Each envelope is a byte for the event, a byte for the signer and the number of edits, and those edits.
//
// Not covered: block limits (execution_test.cc), and block bodies from peers (peer_frame_fuzz.cc).
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "edits.h"
#include "kimberlite/v1/event.pb.h"
#include "node/ledger/genesis_state.h"
#include "node/runtime/blocks/execution.h"
#include "proto/base/assert.h"
#include "proto/messages/strict.h"
#include "samples.h"
#include "storage/store.h"
#include "tests/world/genesis.h"
#include "tests/world/temporary_folder.h"

namespace {

using namespace kimberlite;
using runtime::Execution;

constexpr std::size_t kBlocksMax = 4;
constexpr std::size_t kEditBytes = 3;

/// The sample network on the wall clock, with an empty log in a temporary folder.
class Ledger {
 public:
  Ledger() {
    v1::Genesis message = test::sample_genesis();
    message.set_clock(v1::CLOCK_WALL);
    message.clear_clock_key();
    genesis_ = test::document_of(message);
    auto store = storage::Store::open({folder_.path(), genesis_.chain_id, ledger::genesis_state(genesis_)});
    KIMBERLITE_ASSERT(store, "a new store opens");
    store_ = *std::move(store);
  }

  [[nodiscard]] const Digest& chain_id() const { return genesis_.chain_id; }
  [[nodiscard]] Execution execution() const {
    return {genesis_.chain_id, genesis_.validators.digest(), store_->snapshot()};
  }
  [[nodiscard]] TimeMs time(std::size_t block) const {
    return TimeMs{test::sample_genesis().genesis_time_ms() + 1'000 * (1 + static_cast<std::int64_t>(block))};
  }

 private:
  test::TemporaryFolder folder_;
  GenesisDocument genesis_;
  std::unique_ptr<storage::Store> store_;
};

const Ledger& shared_ledger() {
  static const Ledger ledger;
  return ledger;
}

/// Returns one event of every kind. The issue is changed to a production certificate, so that the rules accept it.
const std::vector<v1::Event>& events() {
  static const std::vector<v1::Event> all = [] {
    std::vector<v1::Event> made = test::sample_events();
    for (v1::Event& event : made) {
      if (!event.has_certificate_issue()) continue;
      event.mutable_certificate_issue()->set_basis(v1::BASIS_PRODUCTION);
      event.mutable_certificate_issue()->clear_sources();
    }
    return made;
  }();
  return all;
}

struct Signer {
  std::string party;
  unsigned char key;  // the key's number in samples.h
};
const std::vector<Signer>& signers() {
  static const std::vector<Signer> all = [] {
    std::vector<Signer> made{{"UNSC", 51}, {"WDC", 52}};
    for (unsigned char place = 1; const std::string party : {"AE", "BW", "EC", "IN"}) {
      for (const int role : {0, 10, 20, 30}) made.push_back({party, static_cast<unsigned char>(role + place)});
      ++place;
    }
    return made;
  }();
  return all;
}

using Bytes = std::span<const std::uint8_t>;

std::uint8_t take_byte(Bytes& left) {
  if (left.empty()) return 0;
  const std::uint8_t byte = left.front();
  left = left.subspan(1);
  return byte;
}

std::string take_edits(const std::string& text, std::size_t count, Bytes& left) {
  const std::size_t bytes = std::min(count * kEditBytes, left.size());
  const std::string out = fuzz::apply_edits(text, left.data(), bytes);
  left = left.subspan(bytes);
  return out;
}

/// Builds a signed envelope from the input. Returns null if a node would reject it before execution.
EnvelopePtr take_envelope(Bytes& left, std::uint64_t number) {
  const v1::Event& event = events()[take_byte(left) % events().size()];
  const std::uint8_t how = take_byte(left);
  const Signer& signer = signers()[how % signers().size()];
  v1::Envelope envelope;
  envelope.set_chain_id(std::string(shared_ledger().chain_id().view()));
  envelope.set_participant(signer.party);
  envelope.set_not_after_ms(shared_ledger().time(kBlocksMax).value);
  envelope.set_nonce("nonce " + std::string(10, static_cast<char>('0' + number)));
  *envelope.add_events() = event;
  const SecretKey key = test::sample_key(signer.key);
  v1::SignedEnvelope signed_envelope;
  signed_envelope.set_payload(take_edits(serialize_canonical(envelope), how / signers().size() % 4, left));
  signed_envelope.set_public_key(std::string(key.public_key().view()));
  signed_envelope.set_signature(std::string(key.sign_tagged(kEnvelopeSignatureTag, signed_envelope.payload()).view()));
  const auto opened = open_envelope(serialize_canonical(signed_envelope), shared_ledger().chain_id());
  return opened ? *opened : nullptr;
}

void tamper_with(std::vector<EnvelopePtr>& envelopes, unsigned how) {
  if (envelopes.empty()) return;
  if (how == 1) envelopes.pop_back();
  if (how == 2) envelopes.push_back(envelopes.front());
  if (how == 3) std::ranges::reverse(envelopes);
}

/// Returns a record whose count and events root match these envelopes, so that only the rules can reject them.
std::string matching_record(BlockHeader header, CompactRange log, const std::vector<EnvelopePtr>& envelopes) {
  for (const auto& each : envelopes) log.append(leaf_hash(encode_accepted_leaf(each->signed_bytes())));
  header.count = envelopes.size();
  header.events_root = log.root();
  return encode_block_leaf(header);
}

/// Executes a record and envelopes that may not belong together, and checks the replica's result against the leader's.
void execute(Execution& replica, Execution& leader, const std::string& leaf, const std::vector<EnvelopePtr>& given) {
  const auto header = decode_block_leaf(leaf);
  if (!header || !replica.has(header->parent)) return;  // consensus never executes such a block
  const std::size_t before = replica.undecided();
  const auto executed = replica.execute(leaf, given);
  if (!executed) {
    KIMBERLITE_ASSERT(!executed.error().message.empty(), "an error has a message");
    KIMBERLITE_ASSERT(replica.undecided() == before, "a rejected block changes nothing");
    return;
  }
  KIMBERLITE_ASSERT(header->time_ms > replica.time_of(header->parent), "block time increases");
  const auto same = leader.build(header->parent, {header->view, header->time_ms, header->proposer}, given, true,
                                 [](const EnvelopePtr&, const ledger::Refusal&) {});
  KIMBERLITE_ASSERT(same->record_leaf == leaf,
                    "an accepted block equals the block that a leader builds from the same envelopes");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  Bytes left(data, size);
  Execution leader = shared_ledger().execution();
  Execution replica = shared_ledger().execution();
  Digest parent = leader.newest();
  CompactRange log;  // the log up to and including `parent`
  std::uint64_t number = 0;
  for (std::size_t height = 1; height <= kBlocksMax && !left.empty(); ++height) {
    // From the lowest bit: 3 bits for the number of envelopes, 2 for the number of edits to the record, 2 for how the
    // envelopes are tampered with, and 1 for whether the record is made to match them.
    const std::uint8_t how = take_byte(left);
    const Bytes edits = left.first(std::min<std::size_t>((how >> 3U) % 4 * kEditBytes, left.size()));
    left = left.subspan(edits.size());
    std::vector<EnvelopePtr> candidates;
    for (unsigned i = 0; i < how % 8U; ++i)
      if (auto envelope = take_envelope(left, number++)) candidates.push_back(std::move(envelope));
    const auto block = leader.build(parent, {View{height}, shared_ledger().time(height), "BW"}, candidates, true,
                                    [](const EnvelopePtr&, const ledger::Refusal&) {});
    auto envelopes = block->envelopes;
    tamper_with(envelopes, (how >> 5U) % 4);
    const std::string record = how >> 7U == 1 ? matching_record(block->header, log, envelopes) : block->record_leaf;
    execute(replica, leader, fuzz::apply_edits(record, edits.data(), edits.size()), envelopes);
    const auto executed = replica.execute(block->record_leaf, block->envelopes);
    KIMBERLITE_ASSERT(executed && (*executed)->digest == block->digest, "every replica accepts a valid block");
    parent = block->digest;
    log = block->range;
  }
  return 0;
}
