#include "node/runtime/backup/manifest.h"

#include <absl/strings/str_split.h>

#include <algorithm>
#include <boost/json.hpp>

#include "proto/base/json_object.h"
#include "proto/base/release.h"

namespace kimberlite::runtime::backup {
namespace {

constexpr std::int64_t kPlainBackupFormat = 1;
constexpr std::int64_t kEncryptedBackupFormat = 2;
constexpr std::int64_t kAttachmentsBackupFormat = 3;
constexpr std::string_view kDigestSeparator = "  ";

std::string manifest_text(const boost::json::value& value) {
  return value.is_string() ? std::string(value.get_string()) : std::string();
}

std::uint64_t manifest_number(const boost::json::value& value) {
  return value.is_int64() && value.get_int64() > 0 ? static_cast<std::uint64_t>(value.get_int64()) : 0;
}

std::vector<std::string> manifest_texts(const boost::json::value& value) {
  std::vector<std::string> texts;
  if (const auto* list = value.if_array())
    for (const auto& item : *list) texts.push_back(manifest_text(item));
  return texts;
}

std::map<std::string, office::RecordCounts> manifest_records(const boost::json::value& value) {
  std::map<std::string, office::RecordCounts> records;
  if (!value.is_object()) return records;
  for (const auto& database : value.get_object()) {
    if (!database.value().is_object()) continue;
    for (const auto& kind : database.value().get_object())
      records[std::string(database.key())].emplace_back(std::string(kind.key()),
                                                        static_cast<std::int64_t>(manifest_number(kind.value())));
  }
  return records;
}

std::int64_t format_of_backup(const Manifest& manifest) {
  if (manifest.has_attachment_files) return kAttachmentsBackupFormat;
  return manifest.recipients.empty() ? kPlainBackupFormat : kEncryptedBackupFormat;
}

bool stays_inside(const std::filesystem::path& file) {
  return file.is_relative() && file.has_filename() && !file.native().contains('\0') &&
         std::ranges::none_of(file, [](const std::filesystem::path& part) { return part == ".." || part == "."; });
}

}  // namespace

std::string format_manifest(const Manifest& manifest) {
  boost::json::object records;
  for (const auto& [database, counts] : manifest.records) {
    boost::json::object& kinds = records[database].emplace_object();
    for (const auto& [kind, count] : counts) kinds[kind] = count;
  }
  const boost::json::object fields{{"format", format_of_backup(manifest)},
                                   {"release", release_version()},
                                   {"participant", manifest.participant},
                                   {"made", manifest.made},
                                   {"files", manifest.files},
                                   {"omitted", boost::json::value_from(manifest.omitted)},
                                   {"quick", manifest.is_quick},
                                   {"recipients", boost::json::value_from(manifest.recipients)},
                                   {"log_entries", manifest.log_entries},
                                   {"records", records},
                                   {"series", manifest.series},
                                   {"number", manifest.number},
                                   {"replaced", manifest.is_of_replaced_node},
                                   {"tls_problem", manifest.tls_problem}};
  return boost::json::serialize(fields) + "\n";
}

Result<Manifest> parse_manifest(std::string_view text, const std::filesystem::path& file) {
  TRY_ASSIGN(auto fields, parse_object(text, file.string()));
  const bool has_attachment_files = fields["format"] == kAttachmentsBackupFormat;
  if (fields["format"] != kPlainBackupFormat && fields["format"] != kEncryptedBackupFormat && !has_attachment_files)
    return fail(Reason::STORE_NEWER_FORMAT, file.string(),
                "this release reads only backups up to format " + std::to_string(kAttachmentsBackupFormat),
                "Install the release that the file names, or a later one.");
  Manifest manifest;
  manifest.has_attachment_files = has_attachment_files;
  manifest.lacks_inventory = !fields.contains("records");
  manifest.participant = manifest_text(fields["participant"]);
  manifest.made = manifest_text(fields["made"]);
  manifest.files = manifest_number(fields["files"]);
  manifest.omitted = manifest_texts(fields["omitted"]);
  manifest.is_quick = fields["quick"].is_bool() && fields["quick"].get_bool();
  manifest.recipients = manifest_texts(fields["recipients"]);
  manifest.log_entries = manifest_number(fields["log_entries"]);
  manifest.records = manifest_records(fields["records"]);
  manifest.series = manifest_text(fields["series"]);
  manifest.number = manifest_number(fields["number"]);
  manifest.is_of_replaced_node = fields["replaced"].is_bool() && fields["replaced"].get_bool();
  manifest.tls_problem = manifest_text(fields["tls_problem"]);
  return manifest;
}

std::string format_digests(const Digests& digests) {
  std::string list;
  for (const auto& [file, digest] : digests)
    list.append(digest.hex()).append(kDigestSeparator).append(file.native()).append("\n");
  return list;
}

Digests parse_digests(std::string_view text) {
  const std::vector<std::string> lines = absl::StrSplit(std::string(text), '\n');
  Digests digests;
  for (const std::string& line : lines) {
    const std::size_t gap = line.find(kDigestSeparator);
    if (gap == std::string::npos) continue;
    const auto digest = Digest::from_hex(line.substr(0, gap));
    const std::filesystem::path file = line.substr(gap + kDigestSeparator.size());
    if (digest && stays_inside(file)) digests.emplace(file, *digest);
  }
  return digests;
}

}  // namespace kimberlite::runtime::backup
