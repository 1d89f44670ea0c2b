#include "node/runtime/daemon/evidence_files.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <string>
#include <system_error>

#include "kimberlite/v1/consensus.pb.h"
#include "node/runtime/platform/log.h"
#include "proto/base/files.h"
#include "proto/crypto/digest.h"
#include "proto/messages/strict.h"

namespace kimberlite::runtime {

Result<void> restore_evidence(storage::Store& store, const std::filesystem::path& folder) {
  const auto known = store.evidence();
  std::error_code none;
  for (const auto& file : std::filesystem::directory_iterator(folder, none)) {
    if (UnfinishedFile::has_hidden_name(file.path())) continue;
    std::ifstream stream(file.path(), std::ios::binary);
    const std::string bytes(std::istreambuf_iterator<char>(stream), {});
    v1::EvidencePair pair;
    if (!parse_strict(bytes, pair) || file.path().filename() != sha256(bytes).hex())
      log_event(Level::kWarn, "evidence_unreadable", {{"file", file.path().string()}});
    else if (!std::ranges::contains(known, bytes))
      TRY(store.put_evidence(bytes));
  }
  return {};
}

void copy_evidence(const storage::Store& store, const std::filesystem::path& folder) {
  for (const std::string& bytes : store.evidence()) {
    const auto file = folder / sha256(bytes).hex();
    std::error_code error;
    if (std::filesystem::exists(file, error)) continue;
    if (!make_folder(folder) || !replace_file(file, bytes))
      log_event(Level::kWarn, "evidence_not_copied", {{"file", file.string()}});
  }
}

}  // namespace kimberlite::runtime
