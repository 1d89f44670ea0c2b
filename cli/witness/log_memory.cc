#include "cli/witness/log_memory.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <boost/json/serialize.hpp>
#include <cerrno>
#include <charconv>
#include <cstdint>
#include <map>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "cli/home/files.h"
#include "cli/witness/fork_file.h"
#include "proto/base/json_object.h"
#include "proto/base/text_file.h"
#include "proto/log/tile_path.h"

namespace kimberlite::cli {

namespace {

namespace fs = std::filesystem;

constexpr std::string_view kUncomparedFolder = "uncompared";
/// The longest log that is copied, whose hashes take 32 GiB. A forged checkpoint can claim any size.
constexpr std::uint64_t kRememberedLeavesMax = std::uint64_t{1} << 30;

/// Returns the files of the checkpoints that wait for a comparison, by the size of their logs.
std::multimap<LogSize, fs::path> deferred_files(const fs::path& folder) {
  std::multimap<LogSize, fs::path> files;
  std::error_code status;
  for (fs::directory_iterator entry(folder / kUncomparedFolder, status), end; !status && entry != end;
       entry.increment(status)) {
    const std::string name = entry->path().filename().string();
    LogSize size;
    if (entry->path().extension() == ".json" &&
        std::from_chars(name.data(), name.data() + name.size(), size.value).ec == std::errc())
      files.emplace(size, entry->path());
  }
  return files;
}

Result<SignedLog> read_deferred(const fs::path& file, const GenesisDocument& genesis) {
  TRY_ASSIGN(const auto text, read_file(file));
  TRY_ASSIGN(const auto object, parse_object(text, file.string()));
  return signed_log_from_json(object, genesis);
}

Result<void> write_if_changed(const fs::path& file, const std::string& bytes) {
  return read_file(file).value_or("") == bytes ? Result<void>() : replace_output_file(file, bytes);
}

bool continues_log(const SignedLog& log, const SignedLog& earlier) {
  if (log.checkpoint.size < earlier.checkpoint.size) return false;
  const auto fork = find_fork(earlier, log);
  return fork && !fork->has_value();
}

}  // namespace

Error fork_error(const TileSource& source, const Result<fs::path>& evidence) {
  return {
      Reason::LOG_INCONSISTENT, source.name(),
      "this source serves a log that conflicts with a log that this machine saw before, and validators signed both",
      (evidence
           ? "Send the evidence to the Chair. Anybody can check it with `kimberlite verify " + evidence->string() + "`."
           : "Inform the Chair. No file with the evidence was written (" + evidence.error().without_remedy() + ").")};
}

LogMemory::LogMemory(Options options, const GenesisDocument& genesis, int lock)
    : options_(std::move(options)), genesis_(genesis), lock_(lock) {}

LogMemory::~LogMemory() {
  ::close(lock_);
}

Result<std::unique_ptr<LogMemory>> LogMemory::open(Options options, const GenesisDocument& genesis) {
  const fs::path folder = options.folder;
  TRY(make_folder(folder));
  const int lock = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (lock < 0) return fail(Reason::STORE_IO, folder.string(), std::generic_category().message(errno));
  std::unique_ptr<LogMemory> memory(new LogMemory(std::move(options), genesis, lock));
  // A network file system may be unable to lock a folder, and can still hold a mirror.
  if (::flock(lock, LOCK_EX) != 0 && errno == EINTR)
    return fail(Reason::STORE_IO, folder.string(), "another process is using this folder", "Try again later.");
  if (const auto there = read_file(folder / "genesis.json");
      there && normalize_text_file(*there) != normalize_text_file(genesis.bytes))
    return fail(Reason::BAD_REQUEST, (folder / "genesis.json").string(),
                "the folder contains a different genesis document, so it was not changed", "Choose another folder.");
  TRY_ASSIGN(memory->tiles_, open_tiles(folder.string(), 0));
  auto stored = read_signed_log(*memory->tiles_, genesis);
  if (stored) {
    memory->longest_ = *std::move(stored);
  } else if (stored.error().reason != Reason::NOT_FOUND) {
    stored.error().message.add_remedy("Restore " + folder.string() +
                                      " from a backup, or move it away to start again without it.");
    return std::unexpected(std::move(stored.error()));
  }
  return memory;
}

Result<fs::path> LogMemory::evidence_of(const Fork& fork, const SignedLog& presented) const {
  for (const fs::path& file : fork_files(options_.evidence_beside)) {
    const auto known = verify_fork_file(read_file(file).value_or(""));
    if (!known || known->genesis.chain_id != genesis_.chain_id) continue;
    const Fork& sides = known->fork;
    if ((continues_log(*longest_, sides.shorter) && continues_log(presented, sides.longer)) ||
        (continues_log(*longest_, sides.longer) && continues_log(presented, sides.shorter)))
      return file;
  }
  return save_fork(genesis_, fork, options_.evidence_beside);
}

// Reads the folder's own tiles, so a failure says nothing about the other log.
Result<std::optional<Fork>> LogMemory::find_fork_within(const SignedLog& shorter) {
  if (auto fork = find_fork(*longest_, shorter)) return fork;
  verified_ = {};
  return fail(Reason::STORE_CORRUPT, options_.folder.string(),
              "hashes in this folder are missing or damaged, so the logs could not be compared",
              "To repair them, run the command with a node that is up to date.");
}

// Otherwise a source could have a forked checkpoint forgotten, by withholding its hashes.
Result<void> LogMemory::defer(const SignedLog& presented) const {
  TRY(make_folder(options_.folder / kUncomparedFolder));
  TRY(write_if_changed(deferred_file(presented), boost::json::serialize(signed_log_to_json(presented))));
  std::error_code ignored;
  if (const auto files = deferred_files(options_.folder); files.size() > kUncomparedCheckpointsMax)
    fs::remove(files.rbegin()->second, ignored);
  return {};
}

fs::path LogMemory::deferred_file(const SignedLog& log) const {
  return options_.folder / kUncomparedFolder / (file_name_of(log.checkpoint) + ".json");
}

Result<void> LogMemory::compare_deferred(const SignedLog& presented) {
  Result<void> result;
  std::error_code ignored;
  for (const auto& [size, file] : deferred_files(options_.folder)) {
    if (size > longest_->checkpoint.size) break;
    const auto log = read_deferred(file, genesis_);
    if (!log || log->checkpoint.size != size)
      return fail(Reason::STORE_CORRUPT, file.string(),
                  "this checkpoint is damaged, so it cannot be compared with the log", "Move the file away.");
    TRY_ASSIGN(const auto fork, find_fork_within(*log));
    if (fork) {
      const auto evidence = save_fork(genesis_, *fork, options_.evidence_beside);
      result = std::unexpected(fork_error(*presented.tiles, evidence));
      if (!evidence) continue;
    }
    fs::remove(file, ignored);
  }
  fs::remove(options_.folder / kUncomparedFolder, ignored);  // only if it is empty
  return result;
}

Result<void> LogMemory::compare(const SignedLog& presented) {
  const bool is_longer = !longest_ || presented.checkpoint.size > longest_->checkpoint.size;
  const Result<void> deferred = is_longer ? defer(presented) : Result<void>();
  if (!longest_) return deferred;
  const auto fork = is_longer ? find_fork(*longest_, presented) : find_fork_within(presented);
  if (!fork) {
    TRY(defer(presented));
    return std::unexpected(fork.error());
  }
  if (*fork) {
    const auto evidence = evidence_of(**fork, presented);
    if (std::error_code ignored; evidence) fs::remove(deferred_file(presented), ignored);
    return std::unexpected(fork_error(*presented.tiles, evidence));
  }
  TRY(deferred);
  return is_longer ? check_signers_not_retired(presented, *longest_) : Result<void>();
}

Result<void> LogMemory::adopt(SignedLog log) {
  if (longest_ && longest_->epochs.sets.size() > log.epochs.sets.size()) {
    // Keep the links that this source lacks. Its note can fail with them only if it is for the same checkpoint.
    log = verify_signed_log(log.note, longest_->epoch_chain, genesis_).value_or(*longest_);
  }
  TRY(write_if_changed(options_.folder / kEpochsFile, log.epoch_chain));
  TRY(write_if_changed(options_.folder / "checkpoint", log.note));
  log.tiles = tiles_.get();
  verified_ = log.checkpoint.size;
  longest_ = std::move(log);
  return {};
}

Result<CopiedTiles> LogMemory::observe(const SignedLog& presented, const CopyProgress& progress) {
  TRY(write_if_changed(options_.folder / "genesis.json", genesis_.bytes));
  TRY(compare(presented));
  const LogSize size = presented.checkpoint.size;
  if (size.value > kRememberedLeavesMax)
    return fail(Reason::PROOF_INVALID, presented.tiles->name(),
                "the checkpoint claims " + std::to_string(size.value) + " log entries, but at most " +
                    std::to_string(kRememberedLeavesMax) + " can be copied",
                "Do not rely on it, and inform the Chair.");
  CopiedTiles copied;
  if (!longest_ || (size >= longest_->checkpoint.size && size > verified_)) {
    const std::vector<TileId> tiles = tiles_since(verified_, size, options_.keeps_entries);
    TRY_ASSIGN(copied, copy_tiles(*presented.tiles, presented.checkpoint, tiles, options_.folder, progress));
    TRY(adopt(presented));
    copied.removed = remove_partial_tiles(options_.folder, tiles);
  }
  TRY(compare_deferred(presented));
  return copied;
}

}  // namespace kimberlite::cli
