// Adds the attachments to a backup. They are those that the backup's own copy of the office's records lists, so an
// erased one is left out. Not thread-safe.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "node/office/applications/attachment_files.h"
#include "node/office/store.h"
#include "node/runtime/backup/backup_writer.h"
#include "node/runtime/backup/manifest.h"
#include "node/runtime/backup/node_files.h"
#include "node/runtime/private_data/inventory.h"

namespace kimberlite::runtime::backup {

class AttachmentCopies {
 public:
  /// Reads what the backup's copy of either store says about attachments. Fails as the store does.
  Result<void> read_list(office::Store& copy);

  /// Passes the files to `writer`, and adds their number to `manifest`. A quick backup reads only those that no earlier
  /// one has. An earlier backup's copy is kept even if the node has lost its own. Fails as `writer` does, and with
  /// NOT_FOUND, after it has added the others, if the node has lost a file of an application.
  Result<void> add_files(const private_data::Places& places, const NodeFiles& files, BackupWriter& writer,
                         Manifest& manifest) const;

 private:
  std::vector<office::Attachment> listed_;
  std::set<std::string> in_notes_;
};

}  // namespace kimberlite::runtime::backup
