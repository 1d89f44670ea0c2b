#include "node/runtime/daemon/key_ties.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>
#include <sodium.h>

#include <string>
#include <system_error>
#include <vector>

#include "node/runtime/daemon/startup.h"
#include "node/runtime/platform/log.h"
#include "node/runtime/private_data/inventory.h"
#include "proto/base/encoding.h"
#include "proto/base/files.h"
#include "storage/store_import.h"

namespace kimberlite::runtime {
namespace {

constexpr std::size_t kFolderIdBytes = 16;
constexpr std::size_t kKeyTiesBytesMax = 16UL * 1024 * 1024;

std::filesystem::path folder_id_path(const std::filesystem::path& data_dir) {
  return data_dir / "id";
}

/// A missing file counts as empty, but one in a folder that cannot be entered does not.
Result<std::string> read_if_present(const std::filesystem::path& file) {
  std::error_code status;
  const bool exists = std::filesystem::exists(file, status);
  if (status) return io_failure(file, "the file cannot be read", status.value());
  if (!exists) return std::string();
  TRY_ASSIGN(const std::string text, read_file(file, kKeyTiesBytesMax));
  return std::string(absl::StripAsciiWhitespace(text));
}

/// What the two files say about one key.
struct KeyTie {
  std::string list;       ///< the whole list, without its last line feed
  std::string folder_id;  ///< empty if the data folder has none
  std::string tied_id;    ///< empty if the key is not tied
  bool has_run{};         ///< true if any key of this network is tied
};

std::unexpected<Error> other_folder(const Configuration& configuration) {
  const std::string setup = "`kimberlited setup " + configuration.participant;
  const bool has_store = storage::store_exists(configuration.data_dir / "store");
  return fail(
      Reason::JOURNAL_MISSING, configuration.data_dir.string(),
      absl::StrCat(has_store ? "this is not the data folder in which the node key has run"
                             : "the data folder is empty, although the node key has run before",
                   ", so the node does not start"),
      absl::StrCat(
          "If a disk is not mounted, or node.data_dir is wrong, correct that and start the node. If the folder is "
          "lost, the key must never vote again: destroy it with `shred -u ",
          configuration.key_file.string(), "`, and run ",
          has_store ? setup + " --new-key` to keep the data that is here."
                    : setup + " --restore BACKUP`, or without a backup " + setup + " --new-key`."));
}

Result<KeyTie> read_key_tie(const Configuration& configuration, const Digest& chain_id, const PublicKey& key) {
  KeyTie tie;
  TRY_ASSIGN(tie.list, read_if_present(key_ties_path(configuration)));
  TRY_ASSIGN(tie.folder_id, read_if_present(folder_id_path(configuration.data_dir)));
  for (const auto line : absl::StrSplit(tie.list, '\n')) {
    const std::vector<std::string> words = absl::StrSplit(line, absl::ByAnyChar(" \r"), absl::SkipEmpty());
    if (words.size() != 3 || words[0] != chain_id.hex()) continue;
    tie.has_run = true;
    if (words[1] == key.hex()) tie.tied_id = words[2];
  }
  if (!tie.tied_id.empty() && tie.tied_id != tie.folder_id) return other_folder(configuration);
  return tie;
}

}  // namespace

// The list has a folder of its own, because the service may write nowhere else beside its key.
std::filesystem::path key_ties_path(const Configuration& configuration) {
  const std::filesystem::path& key = configuration.key_file;
  return (is_service_credential(key) ? configuration.genesis_file : key).parent_path() / "data-ids" / key.stem();
}

Result<bool> check_key_tie(const Configuration& configuration, const Digest& chain_id, const PublicKey& key) {
  TRY_ASSIGN(const KeyTie tie, read_key_tie(configuration, chain_id, key));
  return !tie.tied_id.empty();
}

Result<void> adopt_data_folder(const std::filesystem::path& data_dir) {
  TRY_ASSIGN(const std::string id, read_if_present(folder_id_path(data_dir)));
  if (!id.empty()) return {};
  std::string random(kFolderIdBytes, '\0');
  randombytes_buf(random.data(), random.size());
  return replace_file(folder_id_path(data_dir), to_hex(random) + "\n");
}

Result<void> tie_key(const Configuration& configuration, const Digest& chain_id, const PublicKey& key) {
  TRY_ASSIGN(const KeyTie tie, read_key_tie(configuration, chain_id, key));
  if (!tie.tied_id.empty()) return {};
  if (tie.has_run && tie.folder_id.empty()) TRY(private_data::record_missing_stores(configuration.data_dir));
  TRY(adopt_data_folder(configuration.data_dir));
  TRY_ASSIGN(const std::string id, read_if_present(folder_id_path(configuration.data_dir)));
  const std::filesystem::path file = key_ties_path(configuration);
  auto written = make_folder(file.parent_path());
  if (written)
    written = replace_file(
        file, absl::StrCat(tie.list, tie.list.empty() ? "" : "\n", chain_id.hex(), " ", key.hex(), " ", id, "\n"));
  if (!written) log_event(Level::kInfo, "key_not_tied", {{"why", written.error().without_remedy()}});
  return {};
}

}  // namespace kimberlite::runtime
