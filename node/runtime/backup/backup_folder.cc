#include "node/runtime/backup/backup_folder.h"

#include <absl/strings/str_split.h>

#include <boost/json.hpp>
#include <cerrno>
#include <fstream>
#include <utility>

#include "node/tables/sqlite.h"
#include "proto/base/files.h"
#include "proto/base/json_object.h"
#include "proto/base/release.h"
#include "proto/genesis/genesis_copy.h"

namespace kimberlite::runtime::backup {
namespace {

constexpr std::string_view kManifestFile = "backup.json";
constexpr std::string_view kDigestsFile = "SHA256SUMS";
constexpr std::size_t kHashBufferBytes = 64UL * 1024;

/// Returns a file's line in the list of digests, in the format of sha256sum(1).
Result<std::string> digest_line(const std::filesystem::path& folder, const std::filesystem::path& file) {
  std::ifstream stream(folder / file, std::ios::binary);
  std::vector<char> buffer(kHashBufferBytes);
  Sha256 hasher;
  while (stream) {
    stream.read(buffer.data(), static_cast<std::streamsize>(buffer.size()));
    hasher.add({buffer.data(), static_cast<std::size_t>(stream.gcount())});
  }
  if (!stream.eof()) return io_failure(folder / file, "cannot read", errno);
  return hasher.finish().hex() + "  " + file.string();
}

std::unexpected<Error> damaged_backup(const std::filesystem::path& file, std::string_view problem) {
  return fail(Reason::STORE_CORRUPT, file.string(),
              std::string(problem) + ", so the backup is damaged. Use another copy of it, or an earlier backup.");
}

/// Returns the files whose digests are listed. The paths come from the folder, so the list cannot name a file outside
/// it.
Result<std::set<std::filesystem::path>> verify_digests(const std::filesystem::path& folder) {
  const auto list = read_file(folder / kDigestsFile);
  if (!list && list.error().reason == Reason::NOT_FOUND)
    return fail(Reason::NOT_FOUND, folder.string(),
                "this is not a backup, because it has no file " + std::string(kDigestsFile) +
                    ". Give a folder that `kimberlited backup` wrote, and run the command as a user who can read it.");
  TRY(list);
  std::set<std::string> unmatched = absl::StrSplit(*list, '\n', absl::SkipEmpty());
  TRY_ASSIGN(const auto present, files_below(folder));
  std::set<std::filesystem::path> listed;
  for (const std::filesystem::path& file : present) {
    TRY_ASSIGN(const auto line, digest_line(folder, file));
    if (unmatched.erase(line) > 0) listed.insert(file);
  }
  if (!unmatched.empty()) {
    const std::string& line = *unmatched.begin();
    const std::string name = line.substr(line.find("  ") == std::string::npos ? 0 : line.find("  ") + 2);
    return damaged_backup(folder / name, present.contains(name) ? "the file has changed" : "the file is missing");
  }
  for (const std::string_view required : {kManifestFile, kConfigurationFile, kGenesisFile})
    if (!listed.contains(required)) return damaged_backup(folder / required, "the file's digest is not listed");
  return listed;
}

/// Reads the manifest. `listed` is the number of files in the list of digests, which reveals a truncated list.
Result<Manifest> read_manifest(const std::filesystem::path& file, std::size_t listed) {
  TRY_ASSIGN(const auto text, read_file(file));
  TRY_ASSIGN(auto fields, parse_object(text, file.string()));
  if (fields["format"] != kBackupFormat)
    return fail(Reason::STORE_NEWER_FORMAT, file.string(),
                "this release reads only backups of format " + std::to_string(kBackupFormat) +
                    ". Install the release that the file names, or a later one.");
  if (fields["files"] != listed) return damaged_backup(file.parent_path() / kDigestsFile, "the list is incomplete");
  const auto text_of = [](const boost::json::value& value) {
    return value.is_string() ? std::string(value.get_string()) : std::string();
  };
  Manifest manifest;
  manifest.participant = text_of(fields["participant"]);
  manifest.made = text_of(fields["made"]);
  if (const auto* omitted = fields["omitted"].if_array())
    for (const auto& part : *omitted) manifest.omitted.push_back(text_of(part));
  return manifest;
}

}  // namespace

Result<std::set<std::filesystem::path>> files_below(const std::filesystem::path& folder) {
  std::set<std::filesystem::path> files;
  std::error_code status;
  if (!std::filesystem::exists(folder, status) && !status) return files;
  for (std::filesystem::recursive_directory_iterator at(folder, status), end; at != end; at.increment(status))
    if (std::error_code ignored; at->is_regular_file(ignored)) files.insert(at->path().lexically_relative(folder));
  if (status) return io_failure(folder, "cannot list the folder", status.value());
  return files;
}

Result<void> finish_backup(const std::filesystem::path& folder, const Manifest& manifest) {
  TRY_ASSIGN(auto files, files_below(folder));
  files.emplace(kManifestFile);
  const boost::json::object fields{{"format", kBackupFormat},
                                   {"release", release_version()},
                                   {"participant", manifest.participant},
                                   {"made", manifest.made},
                                   {"files", files.size()},
                                   {"omitted", boost::json::value_from(manifest.omitted)}};
  TRY(write_new_file(folder / kManifestFile, boost::json::serialize(fields) + "\n", kSecretMode));
  std::string list;
  for (const std::filesystem::path& file : files) {
    TRY_ASSIGN(const auto line, digest_line(folder, file));
    list.append(line).append("\n");
  }
  return write_new_file(folder / kDigestsFile, list, kSecretMode);
}

Result<Backup> verify_backup(const std::filesystem::path& folder) {
  TRY_ASSIGN(auto files, verify_digests(folder));
  TRY_ASSIGN(auto manifest, read_manifest(folder / kManifestFile, files.size()));
  TRY_ASSIGN(const auto document, read_file(folder / kGenesisFile));
  TRY_ASSIGN(auto genesis, parse_genesis_file(document));
  for (const std::string_view database : kDatabases)
    if (files.contains(database) && tables::is_damaged(folder / database, [] { return false; }))
      return damaged_backup(folder / database, "the database fails its integrity check");
  Backup backup{folder, std::move(manifest), std::move(genesis), std::move(files), std::nullopt};
  if (backup.files.contains(std::filesystem::path(kLogFolder) / "checkpoint")) {
    TRY_ASSIGN(auto log, open_log_copy(folder / kLogFolder, backup.genesis));
    TRY(verify_entries(log));
    backup.log = std::move(log);
  }
  return backup;
}

}  // namespace kimberlite::runtime::backup
