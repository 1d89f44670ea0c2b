#include "node/runtime/backup/series.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <functional>
#include <random>
#include <set>
#include <system_error>
#include <utility>

#include "proto/base/files.h"

namespace kimberlite::runtime::backup {
namespace {

/// Each error begins with the part or the file that it is about. Its other words change, for example with a count.
std::set<std::string> lacking_parts(const Manifest& manifest) {
  std::set<std::string> parts;
  for (const std::string& error : manifest.omitted) parts.insert(error.substr(0, error.find(": ")));
  if (manifest.is_of_replaced_node) parts.insert("the records of the current node");
  return parts;
}

}  // namespace

std::string Series::new_id() {
  std::random_device random;
  return absl::StrCat(absl::Hex(random(), absl::kZeroPad8), absl::Hex(random(), absl::kZeroPad8));
}

Series::Series(std::filesystem::path folder, std::string id) : folder_(std::move(folder)), id_(std::move(id)) {
  std::error_code status;
  for (std::filesystem::directory_iterator at(folder_, status), end; !status && at != end; at.increment(status)) {
    const std::filesystem::path file = at->path() / kManifestFile;
    const auto manifest = parse_manifest(read_file(file).value_or(""), file);
    if (manifest && manifest->series == id_ && folder_of(*manifest) == at->path()) members_.push_back(*manifest);
  }
  std::ranges::sort(members_, std::greater(), &Manifest::number);
}

std::filesystem::path Series::enrol(Manifest& manifest) const {
  manifest.series = id_;
  manifest.number = members_.empty() ? 1 : members_.front().number + 1;
  return folder_of(manifest);
}

std::filesystem::path Series::unfinished_folder() const {
  return folder_ / ("." + id_ + ".unfinished");
}

std::vector<Backup> Series::sources_for(const Manifest& manifest) const {
  std::vector<Backup> sources;
  bool needs_complete = true;
  bool needs_log = !manifest.is_quick;
  for (const Manifest& member : members_) {
    const bool has_log = member.log_entries > 0;
    if (!sources.empty() && !(needs_complete && member.omitted.empty()) && !(needs_log && has_log)) continue;
    auto backup = Backup::open(folder_of(member));
    if (!backup || backup->is_decrypted_copy()) continue;
    sources.push_back(*std::move(backup));
    needs_complete = needs_complete && !member.omitted.empty();
    needs_log = needs_log && !has_log;
  }
  return sources;
}

Result<std::vector<std::filesystem::path>> Series::prune(const Manifest& newest, std::size_t keep) const {
  std::vector<std::filesystem::path> deleted;
  if (!newest.supersedes_earlier()) keep = std::min(keep, kIncompleteKeptMax);
  std::size_t kept = 1;
  for (const Manifest& member : members_) {
    const bool is_alike = lacking_parts(member) == lacking_parts(newest);
    if (member.is_quick != newest.is_quick || (!is_alike && !newest.supersedes_earlier())) continue;
    if (kept < keep) {
      if (is_alike) ++kept;
      continue;
    }
    // The new name keeps a half-deleted folder from looking like a backup. The next backup deletes what is left.
    TRY(move_file(folder_of(member), unfinished_folder(), IfExists::kFail));
    std::error_code status;
    std::filesystem::remove_all(unfinished_folder(), status);
    if (status) return io_failure(unfinished_folder(), "cannot delete an old backup", status.value());
    deleted.push_back(folder_of(member));
  }
  return deleted;
}

std::filesystem::path Series::folder_of(const Manifest& manifest) const {
  std::string name = manifest.made;
  std::erase_if(name, [](char letter) { return letter == '-' || letter == ':'; });
  return folder_ / (manifest.is_quick ? name + "-quick" : name);
}

}  // namespace kimberlite::runtime::backup
