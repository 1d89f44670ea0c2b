// Builds epoch links for a disaster recovery in the sample network, either valid or with one defect. The number of each
// participant's root key is that of its first node key plus ten.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "kimberlite/v1/proof.pb.h"
#include "kimberlite/v1/rescue.pb.h"
#include "proto/log/block.h"
#include "proto/validators/validator_set.h"

namespace kimberlite::test {

struct SampleRecovery {
  ValidatorSet voters;
  ValidatorSet next;
  Epoch epoch{1};
  std::string base_record;  ///< record of the last block's parent; empty: a block that the epoch's validators certified
  bool made_by_nodes{};     ///< the validators certified the last block itself, rather than its parent
  std::vector<std::uint32_t> signers = {0, 1, 3};
  /// applied before the proof is put into the certificate
  std::function<void(v1::Rescue&)> alter = [](v1::Rescue&) {};
  std::function<void(BlockHeader&)> alter_last_block = [](BlockHeader&) {
  };  ///< applied before the root keys sign the block
};

v1::EpochLink make_recovery_link(const SampleRecovery& sample);

}  // namespace kimberlite::test
