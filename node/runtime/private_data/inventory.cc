#include "node/runtime/private_data/inventory.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "node/office/applications/attachments_in_notes.h"
#include "proto/base/encoding.h"
#include "proto/confidential/keyring.h"
#include "storage/read_only_store.h"

namespace kimberlite::runtime::private_data {
namespace {

bool has_content(const std::filesystem::path& file) {
  std::error_code status;
  const auto bytes = std::filesystem::file_size(file, status);
  // A file that cannot be examined may well have content.
  return status ? status != std::errc::no_such_file_or_directory : bytes > 0;
}

std::string how_to_accept(std::string_view part) {
  return absl::StrCat("accept the loss with `kimberlited accept-loss ", std::string(part),
                      "`. See manual/operations/recover.md.");
}

std::optional<Finding> inspect_store(const Places& places, office::StoreKind kind) {
  if (!read_database_record(places.data_dir, part_of(kind)) && !has_content(places.file(kind))) return std::nullopt;
  auto store = open_and_check(places, kind);
  auto counts = store ? office::count_records(*store) : std::unexpected(store.error());
  if (!counts) return Finding{part_of(kind), places.file(kind), store_problem(places, kind, counts.error())};
  return Finding{part_of(kind), places.file(kind), "", *std::move(counts)};
}

/// The databases of a stopped node are read without creating their write-ahead logs.
Places without_changes(Places places) {
  if (!storage::is_in_use(places.data_dir / "store")) places.mode = tables::Database::Mode::kReadUnused;
  return places;
}

Result<std::int64_t> count_attached_files(const Places& places) {
  TRY_ASSIGN(auto records, open_recorded(places, office::StoreKind::kOffice));
  TRY_ASSIGN(const bool has_files, office::has_table(records, "application_attachments"));
  return has_files ? records.number("SELECT count(DISTINCT attachment) FROM application_attachments") : 0;
}

std::optional<Finding> inspect_viewing_keys(const Places& places) {
  const KeysRecord record = read_keys_record(places.data_dir);
  if (record.empty()) return std::nullopt;
  Keyring keyring(places.chain_id);
  const auto added = keyring.add_folder(places.viewing_keys_dir);
  std::string problem = keys_problem(places, missing_keys(places, record, keyring));
  if (problem.empty() && !added) problem = added.error().field + ": " + added.error().message.text();
  return Finding{kViewingKeysPart, places.viewing_keys_dir, std::move(problem)};
}

}  // namespace

std::vector<Finding> inspect(Places places, const Suspects& attachments) {
  places = without_changes(std::move(places));
  std::vector<Finding> findings;
  for (auto finding :
       {inspect_store(places, office::StoreKind::kOffice), inspect_store(places, office::StoreKind::kNotes),
        inspect_refusals(places), inspect_viewing_keys(places)})
    if (finding) findings.push_back(*std::move(finding));
  const auto is_usable_store = [](const Finding& finding) { return !finding.counts.empty(); };
  if (std::ranges::count_if(findings, is_usable_store) == std::ssize(kStoreKinds))
    findings.push_back(inspect_attachments(places, attachments));
  return findings;
}

Finding inspect_attachments(Places places, const Suspects& suspects) {
  places = without_changes(std::move(places));
  const auto lost = lost_attachments(places, suspects);
  const auto count = lost ? count_attached_files(places) : std::unexpected(lost.error());
  if (!count) return {kAttachmentsPart, {}, "the attachments cannot be checked: " + count.error().to_string()};
  if (lost->empty()) return {kAttachmentsPart, {}, "", {{std::string(kAttachmentsPart), *count}}};
  return {kAttachmentsPart, {}, attachments_problem(*lost)};
}

std::string attachments_problem(const office::LostAttachments& lost) {
  if (lost.empty()) return {};
  return absl::StrCat("the node has no intact copy of ", lost.size(),
                      " of the attached files, such as one of application ", lost.begin()->second,
                      ": stop the node and run `kimberlited restore BACKUP --only attachments`, have the applicants "
                      "upload them again, or ",
                      how_to_accept(kAttachmentsPart));
}

Result<office::LostAttachments> missing_attachments(const Places& places) {
  TRY_ASSIGN(auto notes, open_recorded(places, office::StoreKind::kNotes));
  std::set<std::string> unmoved;
  TRY(notes.read([&]() -> Result<void> {
    TRY_ASSIGN(unmoved, office::attachments_in_notes(notes));
    return {};
  }));
  TRY_ASSIGN(auto records, open_recorded(places, office::StoreKind::kOffice));
  TRY_ASSIGN(const auto listed, office::listed_attachments(records));
  const office::AttachmentFiles files(places.data_dir);
  std::set<std::string> suspects;
  for (const office::Attachment& file : listed)
    if (!unmoved.contains(file.id) && !files.has(file)) suspects.insert(file.id);
  return lost_attachments(places, suspects);
}

Result<void> forget_repaired_attachments(const Places& places) {
  std::set<std::string> accepted = read_accepted_attachments(places.data_dir);
  if (accepted.empty()) return {};
  TRY_ASSIGN(auto records, open_recorded(places, office::StoreKind::kOffice));
  const auto repaired = std::erase_if(accepted, [&](const std::string& id) {
    const auto file = office::find_listed_attachment(records, id).value_or(std::nullopt);
    return file && office::AttachmentFiles(places.data_dir).read_intact(*file);
  });
  return repaired == 0 ? Result<void>() : write_accepted_attachments(places.data_dir, accepted);
}

Result<office::LostAttachments> lost_attachments(const Places& places, const Suspects& suspects) {
  TRY_ASSIGN(auto records, open_recorded(places, office::StoreKind::kOffice));
  TRY_ASSIGN(auto notes, open_recorded(places, office::StoreKind::kNotes));
  TRY_ASSIGN(auto lost,
             office::find_lost_attachments(records, notes, office::AttachmentFiles(places.data_dir), suspects));
  for (const std::string& id : read_accepted_attachments(places.data_dir)) lost.erase(id);
  return lost;
}

Result<office::Store> open_recorded(const Places& places, office::StoreKind kind) {
  // The record is written after each commit. Read in this order, it is never ahead of an intact file.
  const DatabaseRecord record = read_database_record(places.data_dir, part_of(kind)).value_or(DatabaseRecord{});
  TRY_ASSIGN(auto store, office::Store::open(places.file(kind), kind, places.mode));
  if (record.is_replaced)
    return fail(Reason::STORE_CORRUPT, places.file(kind).string(),
                "the node started with an empty data folder although its key had voted before, so a disk may not be "
                "mounted");
  TRY_ASSIGN(const auto count, store.write_count());
  if (count >= record.write_count) return store;
  return fail(Reason::STORE_CORRUPT, places.file(kind).string(),
              absl::StrCat("the file is an older copy, which has ", count, " of the ", record.write_count,
                           " changes that the node made"));
}

Result<office::Store> open_and_check(const Places& places, office::StoreKind kind) {
  TRY_ASSIGN(auto store, open_recorded(places, kind));
  TRY(store.check_integrity());
  return store;
}

std::string store_problem(const Places& places, office::StoreKind kind, const Error& error) {
  const std::string subject = absl::StrCat(
      kind == office::StoreKind::kOffice ? "the office's records of companies and applications" : "the offices' notes",
      " in ", places.file(kind).string(), " cannot be ");
  if (error.system_code == EBUSY)
    return subject + "changed, because another program has locked the file: close that program, such as sqlite3";
  if (tables::is_inaccessible(places.file(kind)))
    return subject + "opened: make sure that it is a regular file that the node's user can read and write";
  const std::string problem = absl::StrCat(subject, "opened (", error.message.text(), "): ");
  if (error.reason == Reason::STORE_NEWER_FORMAT) return problem + "install the release that wrote it";
  if (error.reason != Reason::STORE_CORRUPT) return problem + "check the disk";
  return absl::StrCat(problem,
                      "no other node has them. If the file was moved, or its disk is not mounted, put it back. "
                      "Otherwise stop the node, and run `kimberlited restore BACKUP --only ",
                      std::string(part_of(kind)), "`, or ", how_to_accept(part_of(kind)));
}

std::string write_problem(const Places& places, office::StoreKind kind) {
  auto store = open_recorded(places, kind);
  const auto is_writable = store ? store->check_write_lock() : std::unexpected(store.error());
  return is_writable ? "" : store_problem(places, kind, is_writable.error());
}

Result<void> record_missing_stores(const std::filesystem::path& data_dir) {
  for (const office::StoreKind kind : kStoreKinds)
    if (!has_content(data_dir / office::file_name(kind)))
      TRY(write_database_record(data_dir, part_of(kind), {.is_replaced = true}));
  return {};
}

std::optional<Finding> inspect_refusals(const Places& places) {
  const std::filesystem::path file = places.refusals_file();
  const auto record = read_database_record(places.data_dir, kRefusalsPart);
  if (!record && !has_content(file)) return std::nullopt;
  const bool is_lost = (record && record->is_replaced) || !has_content(file) ||
                       (!tables::is_inaccessible(file) && tables::is_damaged(file, [] { return false; }, places.mode));
  if (!is_lost) return Finding{kRefusalsPart, file, ""};
  return Finding{kRefusalsPart, file,
                 absl::StrCat("the list of events that this node rejected, in ", file.string(),
                              ", was deleted or damaged, so the anomaly indicators miss the earlier rejections: ",
                              how_to_accept(kRefusalsPart))};
}

Result<void> record_missing_refusals(const Places& places) {
  const auto record = read_database_record(places.data_dir, kRefusalsPart);
  if (!record || record->is_replaced) return {};
  return write_database_record(places.data_dir, kRefusalsPart, {.is_replaced = true});
}

std::set<std::string> exports_in_folder(const Places& places) {
  std::set<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(places.viewing_keys_dir, error), end;
       !error && entry != end && names.size() < kKeyringFilesMax; entry.increment(error)) {
    std::string name = entry->path().filename().string();
    if (entry->path().extension() == kValueExportExtension && !name.contains('\n') && has_content(entry->path()))
      names.insert(std::move(name));
  }
  return names;
}

KeysRecord missing_keys(const Places& places, const KeysRecord& record, const Keyring& keyring) {
  KeysRecord missing = record;
  std::erase_if(missing.keys, [&](const auto& key) { return keyring.has_key(from_hex(key.second).value_or("")); });
  for (const std::string& name : exports_in_folder(places)) missing.exports.erase(name);
  return missing;
}

std::string describe_keys(const KeysRecord& record) {
  std::vector<std::string> names;
  names.reserve(record.keys.size() + record.exports.size());
  for (const auto& [number, key] : record.keys) names.push_back(absl::StrCat("viewing key ", number));
  for (const std::string& name : record.exports) names.push_back("the export " + name);
  return absl::StrJoin(names, ", ");
}

std::string keys_problem(const Places& places, const KeysRecord& missing) {
  if (missing.empty()) return {};
  return absl::StrCat(
      places.viewing_keys_dir.string(), " no longer has ", describe_keys(missing),
      ", so the node cannot open all of your values: copy the files there from your home folder, or run "
      "`kimberlited restore BACKUP --only viewing-keys --config FILE`. If no copy is left, ",
      how_to_accept(kViewingKeysPart));
}

std::string current_key_problem(const std::filesystem::path& folder, const v1::ViewingKeyRecord& registered) {
  const std::string& code = registered.participant();
  return absl::StrCat(
      folder.string(), " lacks the current viewing key of ", code, " (number ", registered.serial(),
      "), so the node cannot open new values. Copy it there from viewing-keys/", code,
      "/ in the home folder, or run `kimberlited restore BACKUP --only viewing-keys --config FILE`. If it is lost, run "
      "`kimberlite key rotate-viewing --as ",
      code, " --force`.");
}

std::string newer_key_problem(const Places& places, const v1::ViewingKeyRecord& registered) {
  const KeysRecord record = read_keys_record(places.data_dir);
  if (record.keys.empty() || record.keys.rbegin()->first >= registered.serial()) return {};
  // The key may have arrived since the node last read the folder. Unusable files have their own warning.
  Keyring keyring(places.chain_id);
  static_cast<void>(keyring.add_folder(places.viewing_keys_dir));
  return keyring.has_key(registered.public_key()) ? "" : current_key_problem(places.viewing_keys_dir, registered);
}

Result<void> prepare_after_gap(const std::filesystem::path& file, office::StoreKind kind, const office::Gap& gap) {
  TRY_ASSIGN(auto store, office::Store::open(file, kind));
  TRY(store.skip_ids(gap.to));
  return office::record_gap(store, gap);
}

Result<void> adopt_store(const std::filesystem::path& data_dir, office::StoreKind kind) {
  return write_database_record(data_dir, part_of(kind), {});
}

}  // namespace kimberlite::runtime::private_data
