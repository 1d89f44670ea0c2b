#include "node/commands/setup/plan.h"

#include <cstddef>
#include <system_error>
#include <utility>

#include "node/commands/service_user.h"
#include "node/commands/setup/setting_edit.h"
#include "node/runtime/backup/file_pieces.h"
#include "node/runtime/backup/node_files.h"
#include "proto/base/files.h"

namespace kimberlite::setup {

Result<void> Plan::set(const Request& request, std::string_view key, const std::string& value) {
  TRY_ASSIGN(text, with_setting(text, key, value));
  TRY_ASSIGN(configuration, runtime::parse_configuration(text, request.file.parent_path()));
  return {};
}

void Plan::write_public(const std::filesystem::path& file, std::string content, const std::string& remark) {
  steps.push_back({"write " + file.string() + remark, [file, content = std::move(content)] {
                     return runtime::backup::NodeFiles().write(
                         file, kPublicMode, [&content](const runtime::backup::Sink& sink) { return sink(content); });
                   }});
}

void Plan::copy_secret(const std::filesystem::path& from, const std::filesystem::path& to) {
  steps.push_back({"copy " + from.string() + " to " + to.string(), [from, to, node = configuration] {
                     return files_of_node(node).write(to, kSecretMode, runtime::backup::file_source(from));
                   }});
}

bool is_taken(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::exists(std::filesystem::symlink_status(path, ignored));
}

bool have_same_content(const std::filesystem::path& one, const std::filesystem::path& other) {
  const auto first = runtime::backup::digest_of(runtime::backup::file_source(one));
  const auto second = runtime::backup::digest_of(runtime::backup::file_source(other));
  return first && second && *first == *second;
}

Result<std::filesystem::path> name_by_content(const std::filesystem::path& path, const std::filesystem::path& file) {
  constexpr std::size_t kDigits = 16;
  TRY_ASSIGN(const Digest digest, runtime::backup::digest_of(runtime::backup::file_source(file)));
  return std::filesystem::path(path).replace_extension(digest.hex().substr(0, kDigits) + path.extension().string());
}

}  // namespace kimberlite::setup
