#include "node/runtime/daemon/conflict_files.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <set>
#include <system_error>

#include "kimberlite/v1/rescue.pb.h"
#include "node/runtime/platform/log.h"
#include "proto/base/encoding.h"
#include "proto/base/files.h"
#include "proto/crypto/digest.h"

namespace kimberlite::runtime {
namespace {

constexpr std::string_view kConflictsFolder = "recovery-conflicts";
constexpr std::string_view kConflictExtension = ".conflict";
constexpr std::string_view kDismissedExtension = ".dismissed";

std::string fingerprint_of(const std::string& bytes) {
  v1::RecoveryConflict conflict;
  return conflict.ParseFromString(bytes) ? to_hex(conflict.recovery().block()) : std::string();
}

std::filesystem::path conflict_file(const std::filesystem::path& data_dir, const std::string& bytes) {
  return data_dir / kConflictsFolder / sha256(bytes).hex().append(kConflictExtension);
}

std::filesystem::path dismissal_file(const std::filesystem::path& data_dir, std::string_view fingerprint) {
  return data_dir / kConflictsFolder / std::string(fingerprint).append(kDismissedExtension);
}

Result<void> write_with_folder(const std::filesystem::path& file, const std::string& bytes) {
  if (make_folder(file.parent_path()) && replace_file(file, bytes)) return {};
  return fail(Reason::STORE_IO, file.string(), "cannot write the file",
              "Check the free disk space and the permissions of node.data_dir.");
}

}  // namespace

std::vector<StoredConflict> read_conflicts(const std::filesystem::path& data_dir) {
  std::error_code ignored;
  std::set<std::filesystem::path> files;
  for (const auto& entry : std::filesystem::directory_iterator(data_dir / kConflictsFolder, ignored))
    if (entry.path().extension() == kConflictExtension) files.insert(entry.path());
  std::vector<StoredConflict> conflicts;
  for (const auto& file : files) {
    std::ifstream stream(file, std::ios::binary);
    const std::string bytes(std::istreambuf_iterator<char>(stream), {});
    const std::string fingerprint = fingerprint_of(bytes);
    if (fingerprint.empty() || file != conflict_file(data_dir, bytes))
      log_event(Level::kWarn, "evidence_unreadable", {{"file", file.string()}});
    else
      conflicts.push_back({bytes, std::filesystem::exists(dismissal_file(data_dir, fingerprint), ignored)});
  }
  return conflicts;
}

Result<void> store_conflict(const std::filesystem::path& data_dir, const std::string& conflict) {
  return write_with_folder(conflict_file(data_dir, conflict), conflict);
}

Result<void> dismiss_conflict(const std::filesystem::path& data_dir, std::string_view fingerprint) {
  const bool known = std::ranges::any_of(read_conflicts(data_dir), [&](const StoredConflict& conflict) {
    return fingerprint_of(conflict.bytes) == fingerprint;
  });
  if (!known)
    return fail(Reason::NOT_FOUND, "FINGERPRINT",
                "this node has no conflict with that recovery, so there is no warning to dismiss",
                "Copy the 64 hex digits that follow \"the recovery\" in the node's warning.");
  return write_with_folder(dismissal_file(data_dir, fingerprint), "");
}

}  // namespace kimberlite::runtime
