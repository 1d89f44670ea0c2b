#include "node/runtime/private_data/records.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>

#include <absl/strings/str_join.h>
#include <utility>

#include "proto/base/files.h"

namespace kimberlite::runtime::private_data {
namespace {

constexpr std::size_t kInventoryFileBytesMax = 1024UL * 1024;
constexpr std::string_view kReplacedText = "replaced\n";
constexpr std::string_view kAcceptedKeyWord = "accepted";
constexpr std::string_view kKeysRecordName = "viewing-keys";
constexpr std::string_view kFirstKeyName = "first-key";
constexpr std::string_view kReadyKeyName = "ready-key";
constexpr std::string_view kLostAttachmentsName = "lost-attachments";
constexpr std::string_view kExportWord = "export";

std::filesystem::path inventory_file(const std::filesystem::path& data_dir, std::string_view name) {
  return data_dir / kInventoryFolder / name;
}

Result<void> write_inventory_file(const std::filesystem::path& file, std::string_view text) {
  TRY(make_folder(file.parent_path()));
  return replace_file(file, text);
}

}  // namespace

std::optional<DatabaseRecord> read_database_record(const std::filesystem::path& data_dir, std::string_view part) {
  const auto text = read_file(inventory_file(data_dir, part), kInventoryFileBytesMax);
  if (!text) return text.error().reason == Reason::NOT_FOUND ? std::nullopt : std::optional(DatabaseRecord{});
  std::int64_t count = 0;
  return DatabaseRecord{absl::SimpleAtoi(*text, &count) ? count : 0, *text == kReplacedText};
}

Result<void> write_database_record(const std::filesystem::path& data_dir, std::string_view part,
                                   const DatabaseRecord& record) {
  return write_inventory_file(inventory_file(data_dir, part),
                              record.is_replaced ? std::string(kReplacedText) : absl::StrCat(record.write_count, "\n"));
}

std::string read_first_key(const std::filesystem::path& data_dir) {
  return read_file(inventory_file(data_dir, kFirstKeyName), kInventoryFileBytesMax).value_or("");
}

Result<void> write_first_key(const std::filesystem::path& data_dir, std::string_view key) {
  return write_inventory_file(inventory_file(data_dir, kFirstKeyName), key);
}

std::string read_ready_key(const std::filesystem::path& data_dir) {
  return read_file(inventory_file(data_dir, kReadyKeyName), kInventoryFileBytesMax).value_or("");
}

Result<void> write_ready_key(const std::filesystem::path& data_dir, std::string_view key) {
  return write_inventory_file(inventory_file(data_dir, kReadyKeyName), key);
}

KeysRecord read_keys_record(const std::filesystem::path& data_dir) {
  const std::string text = read_file(inventory_file(data_dir, kKeysRecordName), kInventoryFileBytesMax).value_or("");
  KeysRecord record;
  for (const auto line : absl::StrSplit(text, '\n')) {
    const std::pair<std::string, std::string> words = absl::StrSplit(line, absl::MaxSplits(' ', 1));
    if (std::uint32_t number = 0; absl::SimpleAtoi(words.first, &number)) record.keys.emplace(number, words.second);
    if (words.first == kExportWord) record.exports.insert(words.second);
    if (std::uint32_t number = 0; words.first == kAcceptedKeyWord && absl::SimpleAtoi(words.second, &number))
      record.accepted_up_to = number;
  }
  return record;
}

Result<void> write_keys_record(const std::filesystem::path& data_dir, const KeysRecord& record) {
  std::string text;
  for (const auto& [number, key] : record.keys) absl::StrAppend(&text, number, " ", key, "\n");
  for (const std::string& name : record.exports) absl::StrAppend(&text, std::string(kExportWord), " ", name, "\n");
  if (record.accepted_up_to != 0)
    absl::StrAppend(&text, std::string(kAcceptedKeyWord), " ", record.accepted_up_to, "\n");
  return write_inventory_file(inventory_file(data_dir, kKeysRecordName), text);
}

std::set<std::string> read_accepted_attachments(const std::filesystem::path& data_dir) {
  const std::string text = read_file(inventory_file(data_dir, kLostAttachmentsName)).value_or("");
  return absl::StrSplit(text, '\n', absl::SkipEmpty());
}

Result<void> write_accepted_attachments(const std::filesystem::path& data_dir, const std::set<std::string>& ids) {
  return write_inventory_file(inventory_file(data_dir, kLostAttachmentsName), absl::StrJoin(ids, "\n"));
}

std::filesystem::path accepted_losses_file(const std::filesystem::path& data_dir) {
  return inventory_file(data_dir, "accepted-losses");
}

Result<void> log_accepted_loss(const std::filesystem::path& data_dir, std::string_view line) {
  const auto earlier = read_file(accepted_losses_file(data_dir));
  if (!earlier && earlier.error().reason != Reason::NOT_FOUND) return std::unexpected(earlier.error());
  return write_inventory_file(accepted_losses_file(data_dir), earlier.value_or("") + std::string(line) + "\n");
}

}  // namespace kimberlite::runtime::private_data
