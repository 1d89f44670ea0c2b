#include "node/runtime/backup/make_backup.h"

#include <optional>
#include <system_error>
#include <utility>
#include <vector>

#include "node/runtime/backup/backup_writer.h"
#include "node/runtime/backup/collection.h"
#include "node/runtime/backup/replaced_node.h"
#include "node/runtime/backup/series.h"
#include "node/runtime/backup/verification.h"
#include "node/runtime/daemon/backup_record.h"
#include "proto/base/civil_time.h"
#include "proto/base/files.h"
#include "storage/store_import.h"

namespace kimberlite::runtime::backup {
namespace {

std::filesystem::path resolved_folder(const std::filesystem::path& out) {
  std::error_code ignored;
  const auto folder = std::filesystem::weakly_canonical(std::filesystem::absolute(out, ignored), ignored);
  return folder.has_filename() ? folder : folder.parent_path();
}

Result<void> check_backup_target(const std::filesystem::path& folder, const Configuration& configuration) {
  std::error_code ignored;
  if (std::filesystem::exists(folder, ignored))
    return fail(Reason::BAD_REQUEST, folder.string(), "the folder already exists, and a backup never replaces one",
                "Choose a new folder with --out.");
  for (const auto& source : {configuration.data_dir, configuration.viewing_keys_dir}) {
    const auto relative = folder.lexically_relative(std::filesystem::weakly_canonical(source, ignored));
    if (!relative.empty() && *relative.begin() != "..")
      return fail(Reason::BAD_REQUEST, folder.string(),
                  "the backup would be inside " + source.string() + ", and would be lost together with that folder",
                  "Choose another folder with --out.");
  }
  return {};
}

/// One call of make_backup().
class BackupRun {
 public:
  BackupRun(const Configuration& configuration, const BackupRequest& request, const NodeFiles& files, TimeMs now)
      : configuration_(configuration),
        request_(request),
        files_(files),
        now_(now),
        record_(read_backup_record(configuration.data_dir)) {
    manifest_.participant = configuration.participant;
    manifest_.made = format_time(now);
    manifest_.is_quick = request.is_quick;
    manifest_.tls_problem = request.tls_problem;
  }

  Result<MadeBackup> run(const std::filesystem::path& configuration_file) {
    const std::filesystem::path out = resolved_folder(request_.out);
    if (request_.keep > 0) series_.emplace(out, series_id());
    const std::filesystem::path folder = series_ ? series_->enrol(manifest_) : out;
    TRY(check_backup_target(folder, configuration_));
    manifest_.is_of_replaced_node = is_replaced_node(configuration_, files_);
    const auto unfinished = series_ ? series_->unfinished_folder() : std::filesystem::path(out).concat(".unfinished");
    std::error_code ignored;
    std::filesystem::remove_all(unfinished, ignored);  // An interrupted backup may have left it.
    auto written = write(configuration_file, unfinished);
    if (written) written = NodeFiles().publish(unfinished, folder);
    if (!written) std::filesystem::remove_all(unfinished, ignored);
    if (!written && is_out_of_space(written.error())) return report_lack_of_space(out, written.error());
    TRY(written);
    TRY_ASSIGN(auto backup, Backup::open(folder));
    record_success();
    if (series_) prune();
    return MadeBackup{std::move(backup), std::move(deleted_), std::move(warnings_)};
  }

 private:
  std::string series_id() {
    if (record_.series.empty()) {
      record_.series = Series::new_id();
      // Nothing is written to a folder without a store, which may be the mount point of a missing disk.
      if (storage::store_exists(configuration_.data_dir / "store")) save_record();
    }
    return record_.series;
  }

  Result<void> write(const std::filesystem::path& configuration_file, const std::filesystem::path& folder) {
    TRY(NodeFiles().make_private_folder(folder));
    BackupWriter writer(folder, configuration_.data_dir, request_.recipients,
                        series_ ? series_->sources_for(manifest_) : std::vector<Backup>());
    TRY(collect_files(configuration_file, configuration_, files_, writer, manifest_));
    TRY(writer.had_space());
    TRY(writer.finish(manifest_));
    for (const std::filesystem::path& file : writer.damaged_earlier())
      warnings_.push_back(file.string() +
                          " is damaged or missing, in that backup and perhaps in earlier ones, which share the file. "
                          "The new backup has the node's copy instead. Check the disk.");
    TRY_ASSIGN(const auto backup, Backup::open(folder));
    // The writer has read the shared files, unless they are the attachments of a quick backup.
    TRY(verify_backup(backup, writer.shared()));
    return {};
  }

  /// Nobody may be reading the output of a series, so the node warns of it.
  std::unexpected<Error> report_lack_of_space(const std::filesystem::path& out, const Error& why) {
    (request_.is_quick ? record_.quick_lacks_space : record_.full_lacks_space) = true;
    if (series_) save_record();
    return fail(Reason::NO_SPACE, out.string(),
                "no backup was made, and none was deleted: " + std::string(why.message.cause()),
                "Free some disk space, or choose a folder on another disk with --out.");
  }

  void record_success() {
    const BackupRecord before = record_;
    record_.quick_lacks_space = false;
    if (!request_.is_quick) record_.full_lacks_space = false;
    if (manifest_.supersedes_earlier()) {
      record_.last = now_;
      if (!request_.is_quick) record_.last_full = now_;
    }
    if (record_ != before) save_record();
  }

  void prune() {
    if (auto deleted = series_->prune(manifest_, request_.keep))
      deleted_ = *std::move(deleted);
    else
      warnings_.push_back("not all old backups were deleted: " + deleted.error().to_string());
  }

  void save_record() {
    const auto saved = files_.write(backup_record_path(configuration_.data_dir), format_backup_record(record_));
    if (saved) return;
    warnings_.push_back(saved.error().field + ": " + saved.error().message.text() +
                        ". The node's metrics will not show this backup, and --keep may never delete it. Let this "
                        "command write to the data folder.");
  }

  const Configuration& configuration_;
  const BackupRequest& request_;
  const NodeFiles& files_;
  TimeMs now_;
  BackupRecord record_;
  Manifest manifest_;
  std::optional<Series> series_;
  std::vector<std::filesystem::path> deleted_;
  std::vector<std::string> warnings_;
};

}  // namespace

Result<MadeBackup> make_backup(const std::filesystem::path& configuration_file, const Configuration& configuration,
                               const BackupRequest& request, const NodeFiles& files, TimeMs now) {
  const BackupLock lock(configuration.data_dir);
  return BackupRun(configuration, request, files, now).run(configuration_file);
}

}  // namespace kimberlite::runtime::backup
