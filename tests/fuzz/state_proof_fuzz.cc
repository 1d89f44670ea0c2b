// Fuzzes proof files. The input is used both as a whole file and as edits to valid proofs of presence and absence. A
// proof that verifies must be true of the state whose root was signed.
#include "edits.h"
#include "proto/base/assert.h"
#include "proto/messages/strict.h"
#include "proto/state/state_proof.h"
#include "sample_proof.h"

namespace {

using namespace kimberlite;

void check(const std::string& file) {
  static const test::StateValues state = test::sample_state();
  const auto proven = verify_state_proof(file, test::sample_network());
  if (!proven) {
    KIMBERLITE_ASSERT(!proven.error().message.empty(), "an error has a message");
    return;
  }
  const auto found = state.find(proven->key);
  KIMBERLITE_ASSERT(proven->value.has_value() == (found != state.end()),
                    "a key is proven present only if it is in the state, and absent only if it is not");
  KIMBERLITE_ASSERT(!proven->value || *proven->value == found->second, "the proven value is the value in the state");
  for (const auto& [key, value] : proven->related)
    KIMBERLITE_ASSERT(value == (state.contains(key) ? std::optional(state.at(key)) : std::nullopt),
                      "a related record is as in the state");
  KIMBERLITE_ASSERT(proven->height == test::sample_header().height, "the record is the one that was signed");
  KIMBERLITE_ASSERT(proven->checkpoint.signers.size() >= 2, "at least f + 1 validators signed");
}

std::string valid_proof(const std::string& key) {
  test::SampleProof sample;
  sample.key = key;
  v1::StateProof proof = test::make_proof(sample);
  for (const char* related : {"certificate/BW-2620", "incident/BW-2601"})
    *proof.add_related() = test::make_proven_record(test::sample_state(), related);
  return serialize_canonical(proof);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const std::string present = valid_proof("certificate/BW-2601");
  static const std::string absent = valid_proof("certificate/XX-1");
  check(fuzz::text_of(data, size));
  check(fuzz::apply_edits(present, data, size));
  check(fuzz::apply_edits(absent, data, size));
  return 0;
}
