#include "cli/recovery/lower_bounds.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <utility>

#include "cli/audit/resume_file.h"
#include "cli/home/home.h"
#include "cli/nodes/tile_source.h"
#include "cli/witness/tile_fetch.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/proof.pb.h"
#include "proto/base/text_file.h"
#include "proto/log/block.h"
#include "proto/messages/binary_file.h"

namespace kimberlite::cli {
namespace {

namespace fs = std::filesystem;

/// The first bytes of every proof file: the protobuf encoding of format number 1, and the tag of the `key` field.
constexpr std::string_view kProofBeginning = "\x08\x01\x12";
constexpr std::string_view kProofExtension = ".kimberlite-proof";
/// Enough bytes for the first line of a checkpoint, even in UTF-16 and after blank lines.
constexpr std::size_t kCheckpointBeginningBytes = 1024;

std::string first_bytes(const fs::path& file, std::size_t count) {
  std::string bytes(count, '\0');
  std::ifstream stream(file, std::ios::binary);
  stream.read(bytes.data(), static_cast<std::streamsize>(count));
  bytes.resize(static_cast<std::size_t>(stream.gcount()));
  return bytes;
}

/// Searches a home folder for the proofs, checkpoints and mirrors of one network.
class HomeSearch {
 public:
  HomeSearch(const GenesisDocument& genesis, LowerBoundPaths& paths)
      : genesis_(genesis), first_line_(genesis.genesis->network_name() + "\n"), paths_(paths) {}

  Result<void> search(const fs::path& folder, int depth) {
    std::error_code ignored;
    if (is_checkpoint(folder / "checkpoint") && fs::is_directory(folder / "tile", ignored)) {
      add_mirror(folder);
      if (depth > 0) return {};
    }
    std::vector<fs::directory_entry> entries;
    for (const auto& entry : fs::directory_iterator(folder, fs::directory_options::skip_permission_denied, ignored)) {
      if (++entries_seen_ > kHomeSearchEntriesMax)
        return fail(
            Reason::BAD_REQUEST, "--home",
            "the home folder has more than " + std::to_string(kHomeSearchEntriesMax) + " files to search for proofs",
            "Use a folder that contains only this network's files.");
      entries.push_back(entry);
    }
    std::ranges::sort(entries);
    for (const auto& entry : entries) {
      const std::string name = entry.path().filename().string();
      if (entry.is_regular_file(ignored))
        classify(entry.path());
      else if (entry.is_directory(ignored) && depth < kHomeSearchDepthMax && !name.starts_with('.') && name != "keys")
        TRY(search(entry.path(), depth + 1));
    }
    return {};
  }

  /// The path and signed checkpoint of each `audit --keep` file found.
  std::vector<std::pair<std::string, std::string>> audit_checkpoints;

 private:
  [[nodiscard]] bool is_checkpoint(const fs::path& file) const {
    if (std::error_code ignored;
        !fs::is_regular_file(file, ignored) ||
        !normalize_text_file(first_bytes(file, kCheckpointBeginningBytes)).starts_with(first_line_))
      return false;
    const auto note = read_text_file(file, kNoteBytesMax);
    return note && claimed_log_size(*note).value > 0;
  }

  /// Returns whether the file is a proof for this network. A damaged file with the proof extension also counts, so that
  /// the damage is reported.
  [[nodiscard]] bool is_proof(const fs::path& file) const {
    const bool named = file.extension() == kProofExtension;
    if (!named && first_bytes(file, kProofBeginning.size()) != kProofBeginning) return false;
    auto bytes = read_file(file);
    if (bytes) bytes = restore_binary_file(*std::move(bytes), file.string());
    v1::StateProof proof;
    if (!bytes || !proof.ParseFromString(*bytes)) return named;
    const auto record = decode_block_leaf(proof.record_leaf());
    return record ? record->chain_id == genesis_.chain_id : named;
  }

  void add_mirror(const fs::path& folder) {
    const auto genesis = read_file(folder / "genesis.json");
    if (!genesis || normalize_text_file(*genesis) == normalize_text_file(genesis_.bytes))
      paths_.mirrors.push_back(folder.string());
  }

  void classify(const fs::path& file) {
    if (is_proof(file))
      paths_.proofs.push_back(file.string());
    else if (is_checkpoint(file))
      paths_.checkpoints.push_back(file.string());
    else if (auto kept = ResumeFileReader::open(file); kept && kept->read_string() == genesis_.chain_id.view())
      audit_checkpoints.emplace_back(file.string(), kept->read_string());
  }

  const GenesisDocument& genesis_;
  std::string first_line_;
  LowerBoundPaths& paths_;
  std::size_t entries_seen_{};
};

/// The mirrors and nodes from which old log hashes can be fetched.
class HashSources {
 public:
  HashSources(const Context& context, const std::vector<std::string>& mirrors) {
    for (const std::string& folder : mirrors) add(open_tiles(folder, 0));
    // Hash tiles are public on every network, so no key for access tokens is loaded.
    if (const auto config = load_client_config(context.options, false))
      for (const NodeAddress& node : config->default_first())
        if (!node.http.empty()) add(open_tiles(node.http, context.timeout_ms(), {}, node.tls));
  }

  [[nodiscard]] std::span<const NodeReader> readers() const { return readers_; }

 private:
  void add(Result<std::unique_ptr<TileSource>> source) {
    const auto note = source ? (*source)->get("checkpoint") : std::unexpected(source.error());
    if (!note) return;
    const LogSize size = claimed_log_size(*note);
    readers_.emplace_back([size, tiles = tile_nodes(**source, size)](unsigned level, std::uint64_t index) {
      const bool within = index < (size.value >> level);
      return within ? tiles(level, index)
                    : fail(Reason::NOT_FOUND, "", "this copy of the log ends before the entries that must be checked",
                           "Use a more recent copy of the log.");
    });
    sources_.push_back(*std::move(source));
  }

  std::vector<std::unique_ptr<TileSource>> sources_;
  std::vector<NodeReader> readers_;
};

}  // namespace

Result<std::vector<LowerBound>> check_lower_bounds(const Context& context, const GenesisDocument& genesis,
                                                   const RecoveryPlan& plan, LowerBoundPaths named) {
  HomeSearch home(genesis, named);
  TRY(home.search(context.options.home, 0));
  auto bounds = read_lower_bounds(named, [](const fs::path& file) { return read_file(file); }, genesis, plan.epochs);
  if (!bounds) return bounds;
  for (const auto& [file, note] : home.audit_checkpoints) {
    TRY_ASSIGN(auto bound, checkpoint_bound(file, note, genesis, plan.epochs));
    bounds->push_back(std::move(bound));
  }
  // Check the bound with the longest log first, because the recovery is most likely to discard entries of that log.
  std::ranges::sort(*bounds, std::greater(), [](const LowerBound& bound) { return bound.checkpoint.size; });
  std::optional<HashSources> sources;
  for (const LowerBound& bound : *bounds) {
    if (!sources && bound.checkpoint.size < plan.before_recent.size()) sources.emplace(context, named.mirrors);
    TRY(check_lower_bound(plan, bound, sources ? sources->readers() : std::span<const NodeReader>()));
  }
  return bounds;
}

}  // namespace kimberlite::cli
