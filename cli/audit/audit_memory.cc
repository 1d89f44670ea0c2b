#include "cli/audit/audit_memory.h"

#include <string>

#include "cli/audit/resume_point.h"
#include "cli/witness/fork.h"
#include "cli/witness/fork_file.h"
#include "cli/witness/log_memory.h"

namespace kimberlite::cli {

namespace {

/// Checks that `log` continues the resume file's checkpoint. An audit has verified that one, so it counts even if the
/// epoch links of `log`, which may be a fork's, do not know its signers.
Result<void> check_continues_audit(const SignedLog& audited, const SignedLog& log, const GenesisDocument& genesis,
                                   const std::filesystem::path& resume_file) {
  if (log.checkpoint.size < audited.checkpoint.size)
    return fail(Reason::UNAVAILABLE, log.tiles->name(),
                "this log is shorter than the one in " + resume_file.string() +
                    ", whose hashes were not kept, so the two cannot be compared",
                "Audit a node that has at least " + std::to_string(audited.checkpoint.size.value) +
                    " log entries first. If none has, inform the Chair.");
  const auto proven = verify_signed_log(audited.note, log.epoch_chain, genesis);
  TRY_ASSIGN(const auto fork, find_fork(proven.value_or(audited), log));
  if (!fork) return {};
  const std::filesystem::path beside = resume_file.parent_path();
  if (proven) return std::unexpected(fork_error(*log.tiles, save_fork(genesis, *fork, beside)));
  const bool saved = save_note(audited, beside) && save_note(log, beside);
  return fail(Reason::LOG_INCONSISTENT, log.tiles->name(),
              "this log conflicts with the one in " + resume_file.string() + ", and has other validators",
              (saved ? "Both checkpoints are in " + (beside / kSplitViewFolder).string() + ". " : "") +
                  "To get evidence that anybody can verify, audit another node and then this one again.");
}

}  // namespace

Result<void> compare_with_earlier_audits(const std::filesystem::path& resume_file, const GenesisDocument& genesis,
                                         const SignedLog& presented) {
  const auto audited = audited_log(resume_file, genesis);
  if (!audited && audited.error().reason == Reason::BAD_REQUEST) return std::unexpected(audited.error());
  // Each network has a subfolder, so that auditing another one by mistake erases nothing.
  const auto folder = std::filesystem::path(resume_file.string() + ".seen") / genesis.chain_id.hex();
  auto opened = LogMemory::open({.folder = folder, .evidence_beside = resume_file.parent_path()}, genesis);
  if (!opened) {
    if (opened.error().reason != Reason::STORE_IO) opened.error().reason = Reason::STORE_CORRUPT;
    return std::unexpected(opened.error());
  }
  LogMemory& memory = **opened;
  if (audited && (!memory.longest() || memory.longest()->checkpoint.size < audited->checkpoint.size))
    TRY(check_continues_audit(*audited, presented, genesis, resume_file));
  TRY(memory.observe(presented));
  // The file may have come from another machine than the folder.
  return audited ? check_continues_audit(*audited, *memory.longest(), genesis, resume_file) : Result<void>();
}

}  // namespace kimberlite::cli
