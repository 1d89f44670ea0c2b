#include "cli/audit/witness.h"

#include <utility>

#include "cli/audit/tile_fetch.h"
#include "cli/home/files.h"
#include "proto/log/merkle_log.h"

namespace kimberlite::cli {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kRootShown = 16;

/// Writes the signed note into `folder` and returns the file's path.
Result<fs::path> save_checkpoint(const ObservedCheckpoint& observed, const fs::path& folder) {
  fs::path file = folder / (std::to_string(observed.checkpoint.size.value) + "-" +
                            observed.checkpoint.root.hex().substr(0, kRootShown));
  TRY(replace_output_file(file, observed.note));
  return file;
}

/// Saves both checkpoints, and returns a LOG_INCONSISTENT error that names the files.
Result<void> report_split_view(const ObservedCheckpoint& stored, const ObservedCheckpoint& presented,
                               const fs::path& beside) {
  const fs::path folder = beside / kSplitViewFolder;
  TRY(make_folder(folder));
  TRY_ASSIGN(const auto first, save_checkpoint(stored, folder));
  TRY_ASSIGN(const auto second, save_checkpoint(presented, folder));
  return fail(Reason::LOG_INCONSISTENT, presented.log->name(),
              "this source serves a log that conflicts with the log stored on this machine. The two signed checkpoints "
              "were saved as " +
                  first.string() + " and " + second.string());
}

}  // namespace

Result<void> check_same_log(const ObservedCheckpoint& stored, const ObservedCheckpoint& presented,
                            const fs::path& folder) {
  if (stored.checkpoint.size == presented.checkpoint.size)
    return stored.checkpoint.root == presented.checkpoint.root ? Result<void>{}
                                                               : report_split_view(stored, presented, folder);
  const bool grown = stored.checkpoint.size < presented.checkpoint.size;
  const ObservedCheckpoint& shorter = grown ? stored : presented;
  const ObservedCheckpoint& longer = grown ? presented : stored;
  prefetch_proof_tiles(*longer.log, longer.checkpoint.size, shorter.checkpoint.size);
  const NodeReader nodes = tile_nodes(*longer.log, longer.checkpoint.size);
  TRY_ASSIGN(const auto end, log_root(longer.checkpoint.size, nodes));
  if (end != longer.checkpoint.root) {
    return fail(Reason::PROOF_INVALID, longer.log->name(),
                "the hash tiles (the files with the log's hashes) produce the root hash " + end.hex() +
                    ", but the signed checkpoint has the root hash " + longer.checkpoint.root.hex());
  }
  TRY_ASSIGN(const auto begin, log_root(shorter.checkpoint.size, nodes));
  // The two roots came from separate tile reads, so prove that they belong to one tree. Otherwise a server could frame
  // the signers by serving a forged tile.
  TRY_ASSIGN(const auto proof, consistency_proof(shorter.checkpoint.size, longer.checkpoint.size, nodes));
  if (auto one =
          verify_consistency(shorter.checkpoint.size, begin, longer.checkpoint.size, longer.checkpoint.root, proof);
      !one) {
    return fail(Reason::PROOF_INVALID, longer.log->name(),
                "the hash tiles (the files with the log's hashes) are inconsistent with each other");
  }
  return begin == shorter.checkpoint.root ? Result<void>{} : report_split_view(stored, presented, folder);
}

}  // namespace kimberlite::cli
