// Wraps `StateSnapshot::take` to use small chunks, because the state of a short run would otherwise fit into one. The
// linker substitutes this wrapper (see --wrap in CMakeLists.txt).
#include "storage/state_snapshot.h"

#define TAKE                                                                                          \
  "_ZN10kimberlite7storage13StateSnapshot4takeERKNSt10filesystem7__cxx114pathERKNS0_8SnapshotENSt7__" \
  "cxx1112basic_stringIcSt11char_traitsIcESaIcEEEmRKSt8functionIFbmEE"

namespace kimberlite::whole_node {

using SnapshotPtr = std::shared_ptr<const storage::StateSnapshot>;

/// Chunk size in bytes, enough for a few items.
constexpr std::size_t kSmallChunk = 1024;

Result<SnapshotPtr> real_take(const std::filesystem::path& folder, const storage::Snapshot& state,
                              std::string finalization, std::size_t aim,
                              const storage::StateSnapshot::Pace& pace) __asm__("__real_" TAKE);
Result<SnapshotPtr> wrapped_take(const std::filesystem::path& folder, const storage::Snapshot& state,
                                 std::string finalization, std::size_t aim,
                                 const storage::StateSnapshot::Pace& pace) __asm__("__wrap_" TAKE);

Result<SnapshotPtr> wrapped_take(const std::filesystem::path& folder, const storage::Snapshot& state,
                                 std::string finalization, std::size_t /*aim*/,
                                 const storage::StateSnapshot::Pace& pace) {
  return real_take(folder, state, std::move(finalization), kSmallChunk, pace);
}

}  // namespace kimberlite::whole_node
