// Fuzzes the evidence of a fork, by editing a file with two checkpoints of one honest log. Nothing may prove a fork.
#include <cstdint>
#include <string>

#include "cli/witness/fork_file.h"
#include "edits.h"
#include "proto/base/assert.h"
#include "proto/log/merkle_log.h"
#include "sample_proof.h"
#include "samples.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace kimberlite;
  static const std::string honest = [] {
    const auto signed_log = [](std::uint64_t leaves, const Digest& root) {
      return cli::SignedLog{
          .note = test::sample_checkpoint_note({"kimberlite.example/test", LogSize{leaves}, root}, {1, 2})};
    };
    const Digest first = leaf_hash("first");
    const Digest second = leaf_hash("second");
    std::string file = cli::encode_fork_file(
        test::sample_network(), {signed_log(1, first), signed_log(2, node_hash(first, second)), first, {second}});
    KIMBERLITE_ASSERT(cli::verify_fork_file(file).error().field == "prefix_root", "only the last check fails");
    return file;
  }();
  for (const std::string& candidate : {fuzz::apply_edits(honest, data, size), fuzz::text_of(data, size)}) {
    if (!cli::is_fork_file(candidate)) continue;
    const auto proven = cli::verify_fork_file(candidate);
    KIMBERLITE_ASSERT(!proven && !proven.error().message.empty(), "honest validators cannot be accused");
  }
  return 0;
}
