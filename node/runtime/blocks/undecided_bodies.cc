#include "node/runtime/blocks/undecided_bodies.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "kimberlite/v1/consensus.pb.h"
#include "proto/base/assert.h"
#include "proto/messages/envelope.h"
#include "proto/messages/strict.h"

namespace kimberlite::runtime {

std::string encode_body(const ExecutedBlock& block) {
  v1::BlockBody body;
  body.set_record_leaf(block.record_leaf);
  for (const auto& envelope : block.envelopes) body.add_envelopes(envelope->signed_bytes());
  return serialize_canonical(body);
}

void UndecidedBodies::recover() {
  parts_.store.for_each_body([this](const storage::Store::Body& body) {
    stored_.emplace(body.block, Stored{body.height, body.bytes.size()});
    execute_stored(body.bytes);
  });
}

// Executes a body read from disk. Returns false if its parent is unavailable or execution fails.
bool UndecidedBodies::execute_stored(const std::string& bytes) {
  v1::BlockBody message;
  KIMBERLITE_ASSERT(message.ParseFromString(bytes), "a stored block body can be parsed");
  const auto header = decode_block_leaf(message.record_leaf());
  if (!header || !ensure_executed(header->parent)) return false;
  std::vector<EnvelopePtr> envelopes;
  for (const auto& one : message.envelopes()) {
    // The signatures were verified before the body was stored. Verifying thousands of them again would delay votes.
    auto envelope = open_envelope_unverified(one, parts_.chain_id);
    KIMBERLITE_ASSERT(envelope, "the envelopes of a stored block body can be parsed");
    envelopes.push_back(*std::move(envelope));
  }
  for (const auto& envelope : envelopes) parts_.pool.add(envelope, parts_.execution.final_state().tip().height);
  return parts_.execution.execute(message.record_leaf(), std::move(envelopes)).has_value();
}

bool UndecidedBodies::ensure_executed(const Digest& block) {
  if (parts_.execution.has(block)) return true;
  const auto stored = stored_.find(block);
  if (stored == stored_.end()) return false;
  const auto bytes = parts_.store.body(stored->second.height, block);
  return bytes && execute_stored(*bytes);
}

void UndecidedBodies::persist(const ExecutedPtr& block, std::function<void()> done) {
  if (stored_.contains(block->digest)) {
    done();
    return;
  }
  auto& waiting = in_flight_[block->digest];
  waiting.push_back(std::move(done));
  if (waiting.size() > 1) return;
  std::string body = encode_body(*block);
  const Stored stored{block->header.height, body.size()};
  parts_.writer.put_body({block->digest, stored.height, std::move(body)},
                         [this, digest = block->digest, stored] { on_durable(digest, stored); });
}

void UndecidedBodies::on_durable(const Digest& block, const Stored& body) {
  stored_.emplace(block, body);
  const auto waiting = std::exchange(in_flight_[block], {});
  in_flight_.erase(block);
  for (const auto& done : waiting) done();
}

bool UndecidedBodies::await_write(const Digest& block, std::function<void()> done) {
  const auto written = in_flight_.find(block);
  if (written == in_flight_.end()) return false;
  written->second.push_back(std::move(done));
  return true;
}

std::vector<consensus::BlockRef> UndecidedBodies::blocks() const {
  std::vector<consensus::BlockRef> blocks;
  for (const auto& [digest, body] : stored_)
    if (const auto block = parts_.execution.find(digest)) blocks.push_back(block->ref());
  std::ranges::sort(blocks, {}, &consensus::BlockRef::height);
  return blocks;
}

std::optional<Height> UndecidedBodies::height_of(const Digest& block) const {
  const auto stored = stored_.find(block);
  return stored == stored_.end() ? std::nullopt : std::optional(stored->second.height);
}

std::uint64_t UndecidedBodies::bytes() const {
  const auto add = [](std::uint64_t bytes, const auto& body) { return bytes + body.second.bytes; };
  return std::accumulate(stored_.begin(), stored_.end(), std::uint64_t{}, add);
}

void UndecidedBodies::forget_decided() {
  const Height final_height = parts_.execution.final_state().tip().height;
  std::erase_if(stored_, [&](const auto& body) { return body.second.height <= final_height; });
}

}  // namespace kimberlite::runtime
