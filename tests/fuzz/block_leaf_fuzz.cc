// Fuzzes log leaves. A leaf is an envelope, a block record, or invalid. A decoded leaf must encode to the same bytes.
#include "edits.h"
#include "proto/base/assert.h"
#include "proto/log/block.h"
#include "sample_proof.h"

namespace {

using namespace kimberlite;

void check(const std::string& leaf) {
  const auto header = decode_block_leaf(leaf);
  const auto accepted = decode_accepted_leaf(leaf);
  if (header) {
    KIMBERLITE_ASSERT(encode_block_leaf(*header) == leaf, "a record has one encoding");
    KIMBERLITE_ASSERT(accepted == std::string(), "a block record cannot be decoded as an envelope");
    KIMBERLITE_ASSERT(header->log_size().value > header->record_index().value, "positions do not overflow");
  }
  if (accepted && !accepted->empty())
    KIMBERLITE_ASSERT(!header && encode_accepted_leaf(*accepted) == leaf, "an envelope's leaf has one encoding");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const std::string valid = encode_block_leaf(test::sample_header());
  check(fuzz::text_of(data, size));
  check(fuzz::apply_edits(valid, data, size));
  return 0;
}
