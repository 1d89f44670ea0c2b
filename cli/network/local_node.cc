#include "cli/network/local_node.h"

#include <sys/stat.h>
#include <toml++/toml.h>
#include <unistd.h>

#include <system_error>

#include "cli/home/files.h"
#include "cli/home/home.h"
#include "cli/home/viewing_keys.h"
#include "proto/base/text_file.h"

namespace kimberlite::cli {
namespace {

constexpr std::string_view kPackagedNodeFolder = "/etc/kimberlite";
constexpr std::string_view kNodeConfigurationFile = "kimberlited.toml";

}  // namespace

Result<LocalNode> read_local_node(const std::filesystem::path& configuration, const std::string& participant,
                                  const Digest& chain_id) {
  TRY_ASSIGN(const auto text, read_file(configuration));
  toml::table settings;
  try {
    settings = toml::parse(decode_text_file(text), configuration.string());
  } catch (const toml::parse_error&) {
    return fail(Reason::BAD_REQUEST, configuration.string(), "this file is not a node's configuration",
                "Give the path of the node's kimberlited.toml.");
  }
  const auto path_of = [&](std::string_view name, std::string_view fallback) {
    return configuration.parent_path() / settings["node"][name].value_or(std::string(fallback));
  };
  const auto other_node = [&](const std::string& what) {
    return fail(Reason::BAD_REQUEST, configuration.string(), what + ", so it must not get the viewing key",
                "Give the configuration of your own node.");
  };
  if (settings["node"]["participant"].value_or(std::string()) != participant)
    return other_node("this node does not belong to " + participant);
  TRY_ASSIGN(const auto genesis, load_genesis(path_of("genesis_file", "genesis.json")));
  if (genesis.chain_id != chain_id) return other_node("this node has a different genesis document");
  return LocalNode{path_of("viewing_keys_dir", kViewingKeysFolder), path_of("key_file", "node.key")};
}

std::optional<LocalNode> find_local_node(const std::filesystem::path& home, const std::string& participant,
                                         const Digest& chain_id) {
  for (const std::filesystem::path& folder : {home / "nodes" / participant, std::filesystem::path(kPackagedNodeFolder)})
    if (auto node = read_local_node(folder / kNodeConfigurationFile, participant, chain_id)) return *std::move(node);
  return std::nullopt;
}

Result<std::filesystem::path> install_viewing_key(const LocalNode& node, const std::string& file_name,
                                                  const ViewingKey& key) {
  struct stat owner{};
  std::error_code ignored;
  if (::geteuid() == 0 && ::stat(node.key_file.c_str(), &owner) == 0 &&
      !std::filesystem::exists(node.viewing_keys, ignored) && make_folder(node.viewing_keys, kSecretFolderMode) &&
      ::lchown(node.viewing_keys.c_str(), owner.st_uid, owner.st_gid) != 0)
    return fail(Reason::STORE_IO, node.viewing_keys.string(),
                "cannot give the folder to the account that runs the node", "Change its owner with `chown`.");
  std::filesystem::path file = node.viewing_keys / file_name;
  TRY(save_viewing_key(file, key));
  return file;
}

}  // namespace kimberlite::cli
