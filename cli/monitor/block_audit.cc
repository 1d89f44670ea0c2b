#include "cli/monitor/block_audit.h"

#include <absl/strings/str_cat.h>
#include <sys/stat.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "cli/audit/audit.h"
#include "cli/witness/tile_fetch.h"
#include "proto/base/files.h"
#include "proto/base/printable.h"
#include "proto/log/leaf_bundle.h"
#include "proto/log/merkle_log.h"
#include "proto/log/tile_path.h"

namespace kimberlite::cli {
namespace {

/// Saving writes every record of the ledger. After a kill, the blocks of at most this period are audited again.
constexpr std::chrono::hours kAuditSavePeriod{6};
/// The longest pause between attempts. Without read access, each attempt is a refused request to every node.
constexpr std::chrono::minutes kAuditRetryPauseMax{10};

}  // namespace

/// Serves the remembered hashes, and those entries of a source that match them. A finding of the audit is then always
/// the fault of the signers, and a damaged source cannot spoil the replayed state. Every failure is UNAVAILABLE.
class BlockAudit::VerifiedEntries final : public TileSource {
 public:
  VerifiedEntries(std::filesystem::path log_folder, std::function<void()> on_progress)
      : log_folder_(std::move(log_folder)), on_progress_(std::move(on_progress)) {}

  void use(std::unique_ptr<TileSource> source) {
    source_ = std::move(source);
    failure_.reset();
    has_supplied_ = is_altered_ = false;
  }
  [[nodiscard]] bool is_altered() const { return is_altered_; }

  Result<std::string> get(const std::string& path) override {
    if (failure_) return std::unexpected(*failure_);
    auto bytes = read(parse_tile_path("/" + path).value_or(TileId{}));
    if (bytes) return bytes;
    failure_ = Error{Reason::UNAVAILABLE, bytes.error().field, bytes.error().message};
    if (bytes.error().reason == Reason::NOT_FOUND)
      failure_->message = Explanation("this copy of the log is behind or incomplete", Remedy::none());
    return std::unexpected(*failure_);
  }
  // A source that refuses the entries gets only one request.
  void prefetch(const std::string& path) override {
    if (has_supplied_ && !failure_ && parse_tile_path("/" + path).value_or(TileId{}).entries) source_->prefetch(path);
  }
  [[nodiscard]] std::string name() const override { return log_folder_.string(); }

 private:
  Result<std::string> read(const TileId& tile) {
    TRY_ASSIGN(const auto remembered, open_tiles(log_folder_.string(), 0));
    TRY_ASSIGN(auto hashes, fetch_tile(*remembered, {false, tile.level, tile.index, tile.width}));
    if (!tile.entries) return hashes;
    TRY_ASSIGN(auto bytes, fetch_tile(*source_, tile));
    const LeafBundle bundle = split_bundle(bytes, tile.width, false);
    std::string computed;
    for (const std::string_view leaf : bundle.leaves) computed += leaf_hash(leaf).view();
    is_altered_ = !bundle.fault.empty() || computed != hashes;
    if (is_altered_)
      return fail(Reason::LEAF_ALTERED, source_->name() + "/" + tile.path(),
                  "these entries differ from those that the validators signed", Remedy::none());
    has_supplied_ = true;
    on_progress_();
    return bytes;
  }

  std::filesystem::path log_folder_;
  std::function<void()> on_progress_;
  std::unique_ptr<TileSource> source_;
  std::optional<Error> failure_;
  bool has_supplied_{};
  bool is_altered_{};
};

BlockAudit::BlockAudit(const GenesisDocument& genesis, std::filesystem::path log_folder,
                       std::filesystem::path resume_file, std::function<void()> on_progress)
    : genesis_(genesis),
      resume_file_(std::move(resume_file)),
      entries_(std::make_unique<VerifiedEntries>(std::move(log_folder), std::move(on_progress))) {}

BlockAudit::~BlockAudit() = default;

Result<void> BlockAudit::audit_from(const MonitoredSource& source, const SignedLog& log) {
  TRY_ASSIGN(auto tiles, source.open(true));
  entries_->use(std::move(tiles));
  if (!audit_) audit_ = std::make_unique<RunningAudit>(*entries_, genesis_, resume_file_);
  const auto result = audit_->advance(log);
  if (!result && entries_->is_altered()) altered_sources_[source.name] = problem_text(result.error());
  entries_->use(nullptr);
  if (!result) {
    if (result.error().reason != Reason::UNAVAILABLE) audit_.reset();
    return std::unexpected(result.error());
  }
  altered_sources_.erase(source.name);
  if (const auto& finding = *result) {
    audit_.reset();
    status_.has_failed = true;
    status_.problem =
        Explanation(printable(absl::StrCat(finding->link, ", ", finding->place, ": expected ", finding->expected,
                                           ", but found ", finding->found, ". Likely cause: ", finding->cause)),
                    Remedy::none());
    return {};
  }
  if (Clock::now() >= next_save_) {
    TRY(make_folder(resume_file_.parent_path(), S_IRWXU));  // The file has every record of the ledger.
    TRY(audit_->save(log));
    next_save_ = Clock::now() + kAuditSavePeriod;
  }
  status_ = {.mode = AuditObservation::Mode::kAuditing, .size = log.checkpoint.size};
  return {};
}

AuditObservation BlockAudit::advance(SignedLog log, const std::vector<MonitoredSource>& sources) {
  const bool is_done = status_.mode == AuditObservation::Mode::kAuditing && status_.size == log.checkpoint.size;
  if (is_done || status_.has_failed || Clock::now() < next_attempt_) return status_;
  status_.mode = AuditObservation::Mode::kHashesOnly;
  status_.problem =
      Explanation(sources.empty() ? "no source has passed its check" : "the log has no block yet", Remedy::none());
  if (sources.empty() || log.checkpoint.size == LogSize{}) return status_;
  log.tiles = entries_.get();
  for (std::size_t tried = 0; tried < sources.size(); ++tried) {
    const auto audited = audit_from(sources[turn_++ % sources.size()], log);
    if (audited) {
      failing_since_.reset();
      return status_;
    }
    status_.problem = problem_text(audited.error());
  }
  const Clock::time_point now = Clock::now();
  if (!failing_since_) failing_since_ = now;
  next_attempt_ = now + std::min<Clock::duration>((now - *failing_since_) / 4, kAuditRetryPauseMax);
  return status_;
}

}  // namespace kimberlite::cli
