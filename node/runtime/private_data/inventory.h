// Checks the data that only this node has, and that its peers therefore cannot supply. The node, `doctor` and `backup`
// all use these judgements. A part is lost only if the node's records show that it existed. Thread-safe.
#pragma once

#include <array>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/confidential.pb.h"
#include "node/office/applications/attachment_parts.h"
#include "node/office/counts.h"
#include "node/office/gaps.h"
#include "node/office/store.h"
#include "node/runtime/private_data/records.h"
#include "proto/crypto/digest.h"

namespace kimberlite {
class Keyring;
}

namespace kimberlite::runtime::private_data {

/// The names of the parts, as the operator types them.
inline constexpr std::string_view kOfficePart = "office";
inline constexpr std::string_view kNotesPart = "notes";
inline constexpr std::string_view kAttachmentsPart = "attachments";
inline constexpr std::string_view kRefusalsPart = "refusals";
inline constexpr std::string_view kViewingKeysPart = "viewing-keys";
inline constexpr std::array kParts{kOfficePart, kNotesPart, kAttachmentsPart, kRefusalsPart, kViewingKeysPart};

inline constexpr std::array kStoreKinds{office::StoreKind::kOffice, office::StoreKind::kNotes};
constexpr std::string_view part_of(office::StoreKind kind) {
  return kind == office::StoreKind::kOffice ? kOfficePart : kNotesPart;
}

/// Where a node keeps its private data.
struct Places {
  std::filesystem::path data_dir;
  std::filesystem::path viewing_keys_dir;
  Digest chain_id;
  tables::Database::Mode mode = tables::Database::Mode::kWrite;  ///< how to open the databases

  [[nodiscard]] std::filesystem::path file(office::StoreKind kind) const { return data_dir / office::file_name(kind); }
  [[nodiscard]] std::filesystem::path refusals_file() const { return data_dir / "tables" / "refusals.sqlite"; }
};

struct Finding {
  std::string_view part;
  std::filesystem::path file;        ///< the part's file or folder, if it has its own
  std::string problem;               ///< a warning that names the fix; empty if the part is usable
  office::RecordCounts counts = {};  ///< for a usable store, and for intact attachments
};

/// The ids of the attachments to read, or nullopt for all.
using Suspects = std::optional<std::set<std::string>>;

/// Checks every part that exists or has existed, and reads the databases whole. The node may be running. Creates no
/// file, and changes no record.
std::vector<Finding> inspect(Places places, const Suspects& attachments = std::nullopt);
/// Like inspect(), for the attachments alone.
Finding inspect_attachments(Places places, const Suspects& suspects);

/// Opens a store, unless the node's record shows that the file lacks records. Fails as office::Store::open() does, and
/// with STORE_CORRUPT for such a file.
Result<office::Store> open_recorded(const Places& places, office::StoreKind kind);
/// Like open_recorded(), but also checks the whole file.
Result<office::Store> open_and_check(const Places& places, office::StoreKind kind);
/// Returns the operator's warning for an error of those functions.
std::string store_problem(const Places& places, office::StoreKind kind, const Error& error);
/// Takes a store's write lock and releases it. Returns that warning if this fails, and otherwise an empty string.
std::string write_problem(const Places& places, office::StoreKind kind);

/// Records the stores that an emptied data folder lacks as lost. The node would otherwise create them as new ones.
/// Fails with STORE_IO.
Result<void> record_missing_stores(const std::filesystem::path& data_dir);

/// Returns the missing and damaged attachments, except those whose loss has been accepted. Fails like open_recorded().
Result<office::LostAttachments> lost_attachments(const Places& places, const Suspects& suspects = std::nullopt);
/// Like lost_attachments(), but reads no file that has the right size, so the node can afford it after every change.
Result<office::LostAttachments> missing_attachments(const Places& places);
/// Returns the operator's warning for the result of those functions, or an empty string if nothing is lost.
std::string attachments_problem(const office::LostAttachments& lost);
/// Ends the accepted loss of each attachment that is intact again, so that a new loss is reported. Fails like
/// open_recorded().
Result<void> forget_repaired_attachments(const Places& places);

/// Returns nullopt if the node has never rejected an event.
std::optional<Finding> inspect_refusals(const Places& places);
/// Records the loss of the list of rejected events, if the node had one. Call it before creating a new list, which
/// would hide the loss. Fails with STORE_IO.
Result<void> record_missing_refusals(const Places& places);

/// Returns the names of the partners' exports that are in the folder of viewing keys, and are not empty.
std::set<std::string> exports_in_folder(const Places& places);
/// Returns the keys and exports of `record` that the node no longer has.
KeysRecord missing_keys(const Places& places, const KeysRecord& record, const Keyring& keyring);
/// Returns a list such as "viewing key 1, the export from-IN.values".
std::string describe_keys(const KeysRecord& record);
/// Returns the operator's warning for the result of missing_keys(), or an empty string if nothing is missing.
std::string keys_problem(const Places& places, const KeysRecord& missing);
/// Returns the operator's warning for a folder that lacks the participant's current key.
std::string current_key_problem(const std::filesystem::path& folder, const v1::ViewingKeyRecord& registered);
/// Returns that warning if the node has had only older keys, as after a restore, and otherwise an empty string. A node
/// that has had no key may be meant to open no values.
std::string newer_key_problem(const Places& places, const v1::ViewingKeyRecord& registered);

/// Prepares a file that may lack the records from `gap`. Its ids skip ahead, so that none is used again, and the
/// office's records remember the gap. Call it before the node can use the file. Fails as office::Store::open() does.
Result<void> prepare_after_gap(const std::filesystem::path& file, office::StoreKind kind, const office::Gap& gap);
/// Makes the node's record allow the store that is in `data_dir` now. This ends the report of a loss, so call it only
/// when the file is in place. Fails with STORE_IO. REQUIRES: the node is stopped.
Result<void> adopt_store(const std::filesystem::path& data_dir, office::StoreKind kind);

}  // namespace kimberlite::runtime::private_data
