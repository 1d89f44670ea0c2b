// Wraps `apply_envelope`, so that a deliberately broken node can accept a refused envelope as a no-op. The linker
// substitutes this wrapper (see --wrap in CMakeLists.txt).
#include "node/ledger/rules.h"

#include "tests/simulation/whole_node/wrappers/skipped_check.h"

#define APPLY_ENVELOPE \
  "_ZN10kimberlite6ledger14apply_envelopeERKNS_11StateReaderERKNS0_9BlockInfoERKNS_14OpenedEnvelopeE"

namespace kimberlite::whole_node {

using ledger::Applied;
using ledger::BlockInfo;
using ledger::Refusal;

std::expected<Applied, Refusal> real_apply_envelope(const StateReader& state, const BlockInfo& block,
                                                    const OpenedEnvelope& envelope) __asm__("__real_" APPLY_ENVELOPE);
std::expected<Applied, Refusal> wrapped_apply_envelope(
    const StateReader& state, const BlockInfo& block, const OpenedEnvelope& envelope) __asm__("__wrap_" APPLY_ENVELOPE);

std::expected<Applied, Refusal> wrapped_apply_envelope(const StateReader& state, const BlockInfo& block,
                                                       const OpenedEnvelope& envelope) {
  auto applied = real_apply_envelope(state, block, envelope);
  if (!applied && ScopedSkip::is_active(SkippedCheck::kEnvelopes)) return Applied{.changes = {}, .work_bytes = 0};
  return applied;
}

}  // namespace kimberlite::whole_node
