// Fuzzes genesis documents. An accepted document must keep its meaning when it is formatted and parsed again.
#include "edits.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/assert.h"
#include "proto/base/text_file.h"
#include "proto/genesis/genesis.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/messages/strict.h"
#include "samples.h"

namespace {

using namespace kimberlite;

void check(const std::string& json) {
  const auto document = parse_genesis(json);
  if (!document) {
    KIMBERLITE_ASSERT(!document.error().message.empty(), "an error has a message");
    return;
  }
  KIMBERLITE_ASSERT(document->chain_id == tagged_digest(kGenesisTag, json),
                    "the chain id is the digest of the document");
  KIMBERLITE_ASSERT(document->validators.size() >= (document->genesis->development() ? 1U : 4U),
                    "the network has enough validators");
  const auto usual = parse_genesis(normalize_text_file(json));
  KIMBERLITE_ASSERT(parse_genesis_file(json)->chain_id == document->chain_id, "a valid file keeps its chain id");
  KIMBERLITE_ASSERT(!usual || genesis_in_layout_of(*document, usual->chain_id.hex()), "the usual layout is recognized");
  const auto again = parse_genesis(format_genesis(*document->genesis));
  KIMBERLITE_ASSERT(again.has_value(), "an accepted document can be formatted and parsed again");
  KIMBERLITE_ASSERT(serialize_canonical(*again->genesis) == serialize_canonical(*document->genesis),
                    "the round trip preserves the content");
  KIMBERLITE_ASSERT(again->validators.digest() == document->validators.digest(),
                    "the round trip preserves the validators");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const std::string valid = format_genesis(test::sample_genesis());
  check(fuzz::text_of(data, size));
  check(fuzz::apply_edits(valid, data, size));
  return 0;
}
