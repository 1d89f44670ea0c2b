#include "proto/confidential/keyring.h"

#include <algorithm>
#include <system_error>

#include "proto/keys/key_file.h"
#include "proto/messages/file_kind.h"
#include "proto/messages/strict.h"

namespace kimberlite {
namespace {

constexpr std::size_t kViewingKeyFileBytesMax = 4'096;

}  // namespace

Result<v1::ValueExport> parse_value_export(std::string_view bytes, const std::string& file) {
  v1::ValueExport content;
  const auto is_whole = [](const v1::ValueSeed& entry) { return entry.seed().size() == kValueSeedBytes; };
  if (bytes.size() <= kValueExportBytesMax && parse_strict(bytes, content, {.repeated_max = kValueExportEntriesMax}) &&
      content.format() == kValueExportFormat && std::ranges::all_of(content.seeds(), is_whole))
    return content;
  TRY(check_file_kind(bytes, FileKind::kValueExport, file));
  return fail(Reason::MALFORMED, file, "the file is damaged, or `kimberlite values export` did not write it",
              "Get a new copy, and transfer it as a binary file.");
}

Result<void> Keyring::add_folder(const std::filesystem::path& folder) {
  std::error_code error;
  std::vector<std::filesystem::path> files;
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error)) {
    const std::filesystem::path extension = entry->path().extension();
    if (extension == kViewingKeyExtension || extension == kValueExportExtension) files.push_back(entry->path());
    if (files.size() > kKeyringFilesMax)
      return fail(Reason::BAD_CONFIGURATION, folder.string(),
                  "the folder may have at most " + std::to_string(kKeyringFilesMax) + " key files and exports",
                  "Export the values again into fewer files.");
  }
  if (error && error != std::errc::no_such_file_or_directory)
    return fail(Reason::BAD_CONFIGURATION, folder.string(),
                "the folder of viewing keys cannot be read (" + error.message() + ")",
                "Check its owner and permissions.");
  std::ranges::sort(files);
  Result<void> first_failure;
  for (const std::filesystem::path& file : files)
    if (const Result<void> added = add_file(file); !added && first_failure) first_failure = added;
  return first_failure;
}

Result<void> Keyring::add_file(const std::filesystem::path& file) {
  const bool is_key = file.extension() == kViewingKeyExtension;
  const std::size_t bytes_max = is_key ? kViewingKeyFileBytesMax : kValueExportBytesMax;
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(file, error);
  const auto content = error || size > bytes_max ? std::nullopt : read_key_text(file, size);
  if (!content)
    return fail(Reason::BAD_CONFIGURATION, file.string(),
                "the file cannot be read, or has more than " + std::to_string(bytes_max) + " bytes",
                "Check its owner and permissions, or move it out of the folder.");
  if (!is_key) {
    TRY_ASSIGN(const v1::ValueExport exported, parse_value_export(content->text.view(), file.string()));
    for (const v1::ValueSeed& entry : exported.seeds()) add_seed(entry.commitment(), entry.seed());
    return {};
  }
  const std::optional<ViewingKey> key = ViewingKey::parse(content->text.view());
  if (!key)
    return fail(Reason::MALFORMED, file.string(),
                "a viewing key file must have one line that begins with \"" + std::string(kViewingKeyLinePrefix) +
                    "\" and ends with the key",
                "Restore the file from a backup, or move it out of the folder.");
  add_key(*key);
  return {};
}

void Keyring::add_key(const ViewingKey& key) {
  keys_.emplace(key.public_key(), key);
}

void Keyring::add_seed(const std::string& commitment, const std::string& seed) {
  const auto [first, last] = seeds_.equal_range(commitment);
  if (std::none_of(first, last, [&](const auto& entry) { return entry.second == seed; }))
    seeds_.emplace(commitment, seed);
}

bool Keyring::has_key(std::string_view public_key) const {
  return keys_.contains(public_key);
}

bool Keyring::has_seed_for(const v1::ConfidentialValue& value) const {
  return seeds_.contains(value.commitment());
}

Digest Keyring::fingerprint() const {
  Digest digest;
  for (const auto& [public_key, key] : keys_) digest = sha256(digest.view(), public_key);
  for (const auto& [commitment, seed] : seeds_) digest = sha256(digest.view(), commitment, seed);
  return digest;
}

std::optional<OpenedValue> Keyring::open(const v1::ConfidentialValue& value) const {
  for (auto [entry, last] = seeds_.equal_range(value.commitment()); entry != last; ++entry)
    if (auto opened = open_value(value, chain_id_.view(), entry->second)) return opened;
  for (const auto& [public_key, key] : keys_)
    for (const std::string* box : {&value.exporter_box(), &value.importer_box()})
      if (const auto seed = key.decrypt_seed(*box))
        if (auto opened = open_value(value, chain_id_.view(), *seed)) return opened;
  return std::nullopt;
}

ValueOpener Keyring::opener() const {
  return [this](const v1::ConfidentialValue& value) { return open(value); };
}

}  // namespace kimberlite
