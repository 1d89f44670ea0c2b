// Tests which of a participant's nodes may change the office's records.
#include "node/office/ownership.h"

#include <gtest/gtest.h>

#include "node/ledger/state_key.h"
#include "tests/world/ledger.h"

namespace kimberlite::office {
namespace {

TEST(Ownership, BelongsToTheValidatorOrElseToTheRegisteredNode) {
  const PublicKey old_key = test::sample_key(1).public_key();
  const PublicKey new_key = test::sample_key(2).public_key();
  const auto set_node = [](v1::ValidatorEntry* entry, const char* participant, const PublicKey& key) {
    entry->set_participant(participant);
    entry->set_node_key(std::string(key.view()));
  };
  v1::ValidatorsRecord validators;
  set_node(validators.add_validators(), "BW", old_key);
  v1::CandidatesRecord candidates;
  set_node(candidates.add_nodes(), "BW", new_key);
  set_node(candidates.add_nodes(), "IN", new_key);
  test::MemoryState state;
  state.put(ledger::key_of<v1::ValidatorsRecord>(), validators);
  state.put(ledger::key_of<v1::CandidatesRecord>(), candidates);

  EXPECT_TRUE(is_current_node(state, "BW", old_key));
  EXPECT_FALSE(is_current_node(state, "BW", new_key)) << "it takes over only when it becomes the validator";
  EXPECT_TRUE(is_current_node(state, "IN", new_key));
  EXPECT_FALSE(is_current_node(state, "IN", old_key));
  EXPECT_TRUE(is_current_node(state, "AE", test::sample_key(3).public_key())) << "no node has replaced it";
}

}  // namespace
}  // namespace kimberlite::office
