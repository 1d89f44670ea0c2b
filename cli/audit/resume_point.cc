#include "cli/audit/resume_point.h"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <utility>
#include <vector>

#include "cli/audit/resume_file.h"
#include "cli/witness/tile_fetch.h"
#include "proto/log/merkle_log.h"
#include "proto/log/tile_path.h"

namespace kimberlite::cli {
namespace {

void put_digests(ResumeFileWriter& resume_file, const std::vector<Digest>& digests) {
  resume_file.put(digests.size());
  for (const Digest& digest : digests) resume_file.put(digest.view());
}

std::vector<Digest> digests(ResumeFileReader& resume_file) {
  std::vector<Digest> digests;
  for (std::uint64_t more = resume_file.read_number(); more > 0; --more) {
    const auto digest = Digest::from_bytes(resume_file.read_string());
    if (!digest) break;
    digests.push_back(*digest);
  }
  return digests;
}

/// Checks with an inclusion proof that `leaf` is at index `size` - 1 of the presented log.
Result<void> check_last_leaf(const std::string& leaf, LogSize size, const SignedLog& presented) {
  const LogIndex last{size.value - 1};
  prefetch_proof_tiles(*presented.tiles, presented.checkpoint.size, size);
  TRY_ASSIGN(const auto proof,
             inclusion_proof(last, presented.checkpoint.size, tile_nodes(*presented.tiles, presented.checkpoint.size)));
  return verify_inclusion(leaf_hash(leaf), last, presented.checkpoint.size, proof, presented.checkpoint.root);
}

Result<SignedLog> read_saved_log(ResumeFileReader& resume_file, const std::filesystem::path& file,
                                 const GenesisDocument& genesis) {
  const auto chain_id = Digest::from_bytes(resume_file.read_string());
  if (!chain_id) return fail(Reason::STORE_CORRUPT, file.string(), std::string(kDamagedFileMessage));
  if (*chain_id != genesis.chain_id)
    return fail(Reason::WRONG_NETWORK, file.string(),
                "the file belongs to another network, with chain id " + chain_id->hex());
  std::string note = resume_file.read_string();
  TRY_ASSIGN(auto checkpoint, Checkpoint::from_text(note.substr(0, note.find("\n\n") + 1)));
  return SignedLog{.note = std::move(note), .checkpoint = std::move(checkpoint)};
}

}  // namespace

Result<SignedLog> audited_log(const std::filesystem::path& file, const GenesisDocument& genesis) {
  TRY_ASSIGN(auto resume_file, ResumeFileReader::open(file));
  return read_saved_log(resume_file, file, genesis);
}

Result<void> save_resume_point(const std::filesystem::path& file, const std::string& note, const LogHashes& log_hashes,
                               const Replay& replay) {
  ResumeFileWriter resume_file(file);
  resume_file.put(replay.chain_id().view());
  resume_file.put(note);
  put_digests(resume_file, log_hashes.range.peaks());
  resume_file.put(log_hashes.levels.size());
  for (const auto& [level, hashes] : log_hashes.levels) put_digests(resume_file, hashes);
  replay.save(resume_file);
  return resume_file.finish();
}

Result<ResumePoint> load_resume_point(const std::filesystem::path& file, const GenesisDocument& genesis,
                                      const SignedLog& presented) {
  TRY_ASSIGN(auto resume_file, ResumeFileReader::open(file));
  TRY_ASSIGN(const auto saved, read_saved_log(resume_file, file, genesis));
  const LogSize size = saved.checkpoint.size;
  if (size > presented.checkpoint.size)
    return fail(Reason::PROOF_TRUNCATED, file.string(),
                "the file covers " + std::to_string(size.value) +
                    " log entries from an earlier audit, but the log being audited has only " +
                    std::to_string(presented.checkpoint.size.value),
                "It is an older copy of the same log.");
  std::vector<Digest> peaks = digests(resume_file);
  if (peaks.size() != static_cast<std::size_t>(std::popcount(size.value)) ||
      CompactRange(size, peaks).root() != saved.checkpoint.root)
    return fail(Reason::STORE_CORRUPT, file.string(), std::string(kDamagedFileMessage));
  std::map<unsigned, std::vector<Digest>> levels;
  const std::uint64_t last_level = std::min<std::uint64_t>(resume_file.read_number(), kTileLevelMax);
  for (unsigned level = 1; level <= last_level; ++level) levels[level] = digests(resume_file);
  std::string last_leaf = resume_file.read_string();
  TRY(check_last_leaf(last_leaf, size, presented));
  auto replay = std::make_unique<Replay>(genesis, nullptr);
  TRY(replay->load(std::move(last_leaf), resume_file));
  LogHashes hashes{.range = CompactRange(size, std::move(peaks)), .levels = std::move(levels)};
  hashes.truncate_to_full_bundles();
  return ResumePoint{size, std::move(hashes), std::move(replay)};
}

}  // namespace kimberlite::cli
