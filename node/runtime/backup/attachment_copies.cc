#include "node/runtime/backup/attachment_copies.h"

#include <cstdint>
#include <optional>

#include "node/office/applications/attachment_parts.h"
#include "node/office/applications/attachments_in_notes.h"

namespace kimberlite::runtime::backup {
namespace {

Result<std::set<std::string>> ids_without_file(const std::vector<office::Attachment>& listed,
                                               const office::AttachmentFiles& folder, const NodeFiles& files) {
  std::set<std::string> ids;
  TRY(files.at(folder.folder(), [&] {
    for (const office::Attachment& attachment : listed)
      if (!folder.has(attachment)) ids.insert(attachment.id);
    return Result<void>();
  }));
  return ids;
}

/// A file that is absent or damaged may only be unfinished, erased meanwhile, or still in the notes.
Result<void> check_suspects(const private_data::Places& places, const std::set<std::string>& suspects,
                            const NodeFiles& files) {
  if (suspects.empty()) return {};
  return files.at(office::AttachmentFiles(places.data_dir).folder(), [&]() -> Result<void> {
    const private_data::Finding finding = private_data::inspect_attachments(places, suspects);
    if (finding.problem.empty()) return {};
    return fail(Reason::NOT_FOUND, finding.part, finding.problem);
  });
}

}  // namespace

Result<void> AttachmentCopies::read_list(office::Store& copy) {
  if (copy.kind() == office::StoreKind::kOffice) {
    TRY_ASSIGN(listed_, office::listed_attachments(copy));
    return {};
  }
  TRY_ASSIGN(in_notes_, office::attachments_in_notes(copy));
  return {};
}

Result<void> AttachmentCopies::add_files(const private_data::Places& places, const NodeFiles& files,
                                         BackupWriter& writer, Manifest& manifest) const {
  const office::AttachmentFiles folder(places.data_dir);
  TRY_ASSIGN(auto suspects, ids_without_file(listed_, folder, files));
  std::set<std::string> copied = in_notes_;
  for (const office::Attachment& attachment : listed_) {
    const bool is_shared = writer.share_attachment(attachment, !manifest.is_quick);
    if (is_shared) copied.insert(attachment.id);
    if (is_shared && manifest.is_quick) continue;
    std::optional<std::string> content;
    TRY(files.at(folder.folder(), [&] {
      content = folder.read_intact(attachment);
      return Result<void>();
    }));
    if (!content) suspects.insert(attachment.id);
    if (is_shared || !content) continue;
    TRY(writer.add_attachment(attachment, *content));
    copied.insert(attachment.id);
  }
  // Release 0.5.0 kept the attachments in the notes, and programs read their number there.
  const auto notes = manifest.records.find(std::string(office::kNotesFileName));
  if (notes == manifest.records.end()) return {};
  notes->second.emplace_back(private_data::kAttachmentsPart, static_cast<std::int64_t>(copied.size()));
  return check_suspects(places, suspects, files);
}

}  // namespace kimberlite::runtime::backup
