#include "node/runtime/backup/own_documents.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>

#include <cstddef>
#include <filesystem>
#include <optional>

#include "node/runtime/backup/backup_folder.h"
#include "node/runtime/backup/file_pieces.h"
#include "node/runtime/backup/stored_state.h"
#include "node/runtime/documents/document_records.h"

namespace kimberlite::runtime::backup {

Result<DocumentNames> list_own_documents(const Configuration& configuration) {
  const auto lines = query_stored_state(configuration, [&](const GenesisDocument&, const storage::Snapshot& state) {
    constexpr std::size_t kRecordsPerRead = 256;
    std::string text;
    std::optional<DocumentId> id;
    while (true) {
      const auto page = documents::records_after(state, id, kRecordsPerRead);
      if (page.empty()) return text;
      for (const v1::DocumentRecord& record : page) {
        id = documents::id_of(record);
        if (id->party == configuration.participant && record.withdrawn_ms() == 0 &&
            !configuration.documents.refused.contains(id->digest))
          text += id->digest.hex() + "\n";
      }
    }
  });
  if (!lines)
    return fail(Reason::STORE_CORRUPT, std::string(kDocumentsFolder),
                "the store cannot be read, so it is unknown whether the node has all your documents",
                "See manual/operations/recover.md.");
  DocumentNames names;
  for (const auto line : absl::StrSplit(*lines, '\n', absl::SkipEmpty())) names.insert(std::string(line));
  return names;
}

DocumentNames find_lost_documents(const Configuration& configuration, DocumentNames listed) {
  const std::filesystem::path folder = configuration.data_dir / kDocumentsFolder;
  // A file moves only from incoming/ to its party's folder, so this order cannot miss it.
  for (const std::filesystem::path& parent : {folder / "incoming", folder})
    std::erase_if(listed, [&](const std::string& name) {
      const auto digest = digest_of(file_source(parent / configuration.participant / name));
      return digest && digest->hex() == name;
    });
  return listed;
}

Explanation documents_problem(const Configuration& configuration, const DocumentNames& lost) {
  if (lost.empty()) return {};
  return {absl::StrCat("the node has no intact file for ", lost.size(), " of your documents, such as ",
                       configuration.participant, "-", *lost.begin()),
          "The node fetches such files from its peers, unless its disk has less free space than "
          "documents.free_megabytes_min. If it is not already doing so, restart it. If no peer has a file, repeat "
          "`kimberlite document add` with the original or a backup's copy, or withdraw the document."};
}

}  // namespace kimberlite::runtime::backup
