// Tests the oracle itself. For each violation that it can report about a log, response, vote or piece of evidence, a
// fabricated input triggers exactly that report. Violations that the canaries in checks.cc trigger are not repeated.
#include <functional>
#include <string>
#include <vector>

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/peer.pb.h"
#include "proto/log/block.h"
#include "tests/simulation/whole_node/checks.h"
#include "tests/simulation/whole_node/deployment.h"

namespace kimberlite::whole_node {
namespace {

using simulation::expect;
using simulation::Violation;

constexpr std::int64_t kCalmMs = 20'000;
constexpr int kCertificates = 3;

/// Checks that `act` throws a violation whose message contains `expected_text`.
bool expect_violation(const std::string& expected_text, const std::function<void()>& act) {
  std::string seen = "nothing";
  try {
    act();
  } catch (const Violation& violation) {
    seen = violation.what();
  }
  const bool matches = seen.find(expected_text) != std::string::npos;
  return expect(matches,
                matches ? seen.substr(0, seen.find('\n')) : "\"" + expected_text + "\" expected, seen: " + seen);
}

/// A final block as a node stores it.
struct FinalBlock {
  std::string record;
  std::vector<std::string> leaves;
};

std::vector<FinalBlock> log_of(const storage::Snapshot& state) {
  std::vector<FinalBlock> blocks;
  for (Height height{1}; height <= state.tip().height; ++height.value) {
    const std::string record = *state.record_leaf(height);
    const BlockHeader header = *decode_block_leaf(record);
    constexpr std::size_t kBytesMax = 1024 * 1024;
    blocks.push_back({record, header.count > 0 ? *state.leaves(header.first_index, header.count, kBytesMax)
                                               : std::vector<std::string>()});
  }
  return blocks;
}

/// Replays a log after applying `alter` to its last block.
void replay_altered(const GenesisDocument& genesis, std::vector<FinalBlock> log,
                    const std::function<void(BlockHeader& header, std::vector<std::string>& leaves)>& alter) {
  Replay replay(genesis);
  FinalBlock last = std::move(log.back());
  log.pop_back();
  for (const FinalBlock& block : log) replay.append(block.record, block.leaves);
  BlockHeader header = *decode_block_leaf(last.record);
  alter(header, last.leaves);
  replay.append(encode_block_leaf(header), last.leaves);
}

bool detects_bad_records(const GenesisDocument& genesis, const std::vector<FinalBlock>& log) {
  using Leaves = std::vector<std::string>;
  struct Altered {
    const char* expected_text;
    std::function<void(BlockHeader&, Leaves&)> alter;
  };
  const std::string earlier = log.front().leaves.front();
  const std::vector<Altered> all{
      {"belongs to another network", [](auto& header, auto&) { header.chain_id = header.parent; }},
      {"does not follow the previous block", [](auto& header, auto&) { ++header.height.value; }},
      {"does not follow the previous block", [](auto& header, auto&) { header.parent = header.events_root; }},
      {"is not later than the previous block", [](auto& header, auto&) { header.time_ms.value -= 3'600'000; }},
      {"does not begin where the log ended", [](auto& header, auto&) { ++header.first_index.value; }},
      {"has the wrong envelope count", [](auto& header, auto&) { ++header.count; }},
      {"has the wrong epoch", [](auto& header, auto&) { ++header.epoch.value; }},
      {"has the wrong validator set", [](auto& header, auto&) { header.validators = header.parent; }},
      {"is not an envelope", [&](auto&, Leaves& leaves) { leaves.front() = log.front().record; }},
      {"final twice", [&](auto&, Leaves& leaves) { leaves.front() = earlier; }},
      {"replay gives another log", [](auto& header, auto&) { header.events_root = header.parent; }},
      {"replay gives another state", [](auto& header, auto&) { header.state_root = header.parent; }},
      {"replay gives another set of validators", [](auto& header, auto&) { header.next_validators = header.parent; }},
  };
  bool good = true;
  for (const Altered& one : all)
    good = expect_violation(one.expected_text, [&] { replay_altered(genesis, log, one.alter); }) && good;
  return good;
}

bool detects_false_reports(Deployment& calm) {
  const NodeId reporter = 0;
  const NodeId other = 1;
  const PublicKey& honest = calm.participants.first_key(other);
  v1::EvidencePair pair;
  pair.set_node_key(std::string(honest.view()));
  pair.set_participant(calm.participants.code(other));
  runtime::SubmitResult final{};
  final.outcome = runtime::Outcome::kFinal;
  const Error fault{Reason::BAD_SIGNATURE, "vote", "made up"};
  bool good = expect_violation("penalized an honest peer", [&] { calm.oracle.punished(reporter, honest, fault); });
  good = expect_violation("keeps evidence against the honest node",
                          [&] { calm.oracle.check_evidence(reporter, {pair.SerializeAsString()}); }) &&
         good;
  return expect_violation("reports 00000000 final, but it is not in the log",
                          [&] { calm.oracle.responded(reporter, Digest{}, final); }) &&
         good;
}

/// Shows a fresh oracle a nullify vote from the proposer of a final block, and then its notarize vote. The journal has
/// only the notarize vote, which must not excuse that order, because the journal may have lost the nullify vote.
bool detects_bad_vote_order(Deployment& calm, const FinalBlock& final) {
  const BlockHeader header = *decode_block_leaf(final.record);
  const NodeId proposer = calm.participants.id_of(header.proposer);
  const PublicKey& key = calm.participants.first_key(proposer);
  Oracle oracle(calm.participants, calm.size(), calm.time);
  oracle.notarized_first = calm.oracle.notarized_first;
  const auto observe_vote = [&](v1::VoteKind kind, std::string_view block) {
    v1::PeerMessage message;
    v1::Vote& vote = *message.mutable_vote()->mutable_vote();
    vote.set_kind(kind);
    vote.set_epoch(header.epoch.value);
    vote.set_view(header.view.value);
    vote.set_block(std::string(block));
    vote.set_validator(static_cast<std::uint32_t>(*calm.participants.genesis().validators.index_of(key)));
    vote.set_signature(std::string(Signature::kSize, 's'));
    oracle.sent(proposer, key, std::make_shared<const std::string>(message.SerializeAsString()));
  };
  observe_vote(v1::VOTE_KIND_NULLIFY, "");
  return expect_violation("notarized after it nullified",
                          [&] { observe_vote(v1::VOTE_KIND_NOTARIZE, block_digest(final.record).view()); });
}

}  // namespace

bool check_oracle(std::uint64_t first_seed) {
  Deployment calm({.seed = first_seed}, {});
  calm.start_all();
  for (int i = 0; i < kCertificates; ++i) {
    calm.submit_certificate();
    calm.run_for(kCalmMs);
  }
  const auto log = log_of(calm.node(0).state());
  if (!expect(log.size() > 1, std::to_string(log.size()) + " blocks to check")) return false;
  const bool records = detects_bad_records(calm.participants.genesis(), log);
  const bool order = detects_bad_vote_order(calm, log.front());
  return detects_false_reports(calm) && order && records;
}

}  // namespace kimberlite::whole_node
