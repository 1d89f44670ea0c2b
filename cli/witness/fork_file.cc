#include "cli/witness/fork_file.h"

#include <algorithm>
#include <boost/json.hpp>
#include <optional>
#include <system_error>
#include <utility>

#include "proto/base/encoding.h"
#include "proto/base/files.h"
#include "proto/base/json_object.h"
#include "proto/base/text_file.h"
#include "proto/messages/file_kind.h"

namespace kimberlite::cli {

namespace {

namespace fs = std::filesystem;
namespace json = boost::json;

constexpr std::string_view kForkFormat = "kimberlite/fork-evidence/1";
constexpr std::size_t kRootDigitsInName = 16;

std::unexpected<Error> bad_fork_field(const std::string& name, const std::string& expected) {
  return fail(Reason::MALFORMED, name, "this field must be " + expected, "Ask the sender for the original file.");
}

Result<std::string> base64_field(const json::value* value, const std::string& name) {
  auto bytes = value != nullptr && value->is_string() ? from_base64(value->get_string()) : std::nullopt;
  if (!bytes) return bad_fork_field(name, "text in base64");
  return *std::move(bytes);
}

Result<Digest> hash_field(const json::value* value, const std::string& name) {
  TRY_ASSIGN(const auto bytes, base64_field(value, name));
  if (const auto hash = Digest::from_bytes(bytes)) return *hash;
  return bad_fork_field(name, "a hash of 32 bytes");
}

Result<SignedLog> side_of_fork(const json::object& file, const std::string& name, const GenesisDocument& genesis) {
  const json::value* side = file.if_contains(name);
  if (side == nullptr || !side->is_object()) return bad_fork_field(name, "an object");
  auto log = signed_log_from_json(side->get_object(), genesis);
  if (!log) log.error().field = name + "." + (log.error().field.empty() ? "checkpoint" : log.error().field);
  return log;
}

}  // namespace

std::string file_name_of(const Checkpoint& checkpoint) {
  return std::to_string(checkpoint.size.value) + "-" + checkpoint.root.hex().substr(0, kRootDigitsInName);
}

json::object signed_log_to_json(const SignedLog& log) {
  return {{"checkpoint", to_base64(log.note)}, {"epochs", to_base64(log.epoch_chain)}};
}

Result<SignedLog> signed_log_from_json(const json::object& object, const GenesisDocument& genesis) {
  TRY_ASSIGN(auto note, base64_field(object.if_contains("checkpoint"), "checkpoint"));
  TRY_ASSIGN(auto chain, base64_field(object.if_contains("epochs"), "epochs"));
  return verify_signed_log(std::move(note), std::move(chain), genesis);
}

std::string encode_fork_file(const GenesisDocument& genesis, const Fork& fork) {
  json::array consistency;
  for (const Digest& hash : fork.consistency) consistency.emplace_back(to_base64(hash.view()));
  return json::serialize(json::object{{"format", kForkFormat},
                                      {"genesis", to_base64(genesis.bytes)},
                                      {"shorter", signed_log_to_json(fork.shorter)},
                                      {"longer", signed_log_to_json(fork.longer)},
                                      {"prefix_root", to_base64(fork.prefix_root.view())},
                                      {"consistency", std::move(consistency)}}) +
         "\n";
}

bool is_fork_file(std::string_view bytes) {
  const std::string text = decode_text_file(bytes);
  const std::size_t start = text.find_first_not_of(" \t\n");
  return start != std::string::npos && text[start] == '{' && text.contains(kForkFormatFamily);
}

Result<ProvenFork> verify_fork_file(std::string_view bytes) {
  const auto file = parse_object(decode_text_file(bytes), "");
  if (!file)
    return fail(Reason::MALFORMED, "", "this evidence of a fork is truncated or damaged, because it is not valid JSON",
                "Ask the sender for the original file.");
  const json::value* format = file->if_contains("format");
  if (format == nullptr || *format != json::value(kForkFormat))
    return fail(Reason::MALFORMED, "format", "this release reads only the format " + std::string(kForkFormat),
                "Use a newer release.");
  TRY_ASSIGN(const auto genesis_bytes, base64_field(file->if_contains("genesis"), "genesis"));
  auto genesis = parse_genesis(genesis_bytes);
  if (!genesis) return bad_fork_field("genesis", "a valid genesis document");
  Fork fork;
  TRY_ASSIGN(fork.shorter, side_of_fork(*file, "shorter", *genesis));
  TRY_ASSIGN(fork.longer, side_of_fork(*file, "longer", *genesis));
  TRY_ASSIGN(fork.prefix_root, hash_field(file->if_contains("prefix_root"), "prefix_root"));
  const json::value* hashes = file->if_contains("consistency");
  if (hashes == nullptr || !hashes->is_array()) return bad_fork_field("consistency", "a list of hashes");
  for (const json::value& each : hashes->get_array()) {
    TRY_ASSIGN(const auto hash, hash_field(&each, "consistency"));
    fork.consistency.push_back(hash);
  }
  TRY(check_fork(fork));
  return ProvenFork{*std::move(genesis), std::move(fork)};
}

std::vector<fs::path> fork_files(const fs::path& beside) {
  std::vector<fs::path> files;
  std::error_code status;
  for (fs::directory_iterator entry(beside / kSplitViewFolder, status), end; !status && entry != end;
       entry.increment(status))
    if (entry->path().extension() == kForkExtension) files.push_back(entry->path());
  std::ranges::sort(files);
  return files;
}

Result<void> check_no_known_fork(const fs::path& beside) {
  if (fork_files(beside).empty()) return {};
  return fail(Reason::LOG_INCONSISTENT, "",
              (beside / kSplitViewFolder).string() +
                  " has the evidence of a fork, so validators have also signed a different log",
              "Ask the Chair which one is the true log, and then move that folder away.");
}

Result<fs::path> save_note(const SignedLog& log, const fs::path& beside) {
  fs::path file = beside / kSplitViewFolder / file_name_of(log.checkpoint);
  TRY(make_folder(file.parent_path()));
  TRY(replace_file(file, log.note));
  return file;
}

Result<fs::path> save_fork(const GenesisDocument& genesis, const Fork& fork, const fs::path& beside) {
  const fs::path folder = beside / kSplitViewFolder;
  if (fork_files(beside).size() >= kForkFilesMax)
    return fail(Reason::FIELD_OUT_OF_RANGE, folder.string(),
                "the folder already has the evidence of " + std::to_string(kForkFilesMax) + " forks",
                "Move those files elsewhere.");
  fs::path file = folder / (file_name_of(fork.shorter.checkpoint) + "_" + file_name_of(fork.longer.checkpoint) +
                            std::string(kForkExtension));
  TRY(make_folder(folder));
  TRY(replace_file(file, encode_fork_file(genesis, fork)));
  TRY(save_note(fork.shorter, beside));
  TRY(save_note(fork.longer, beside));
  return file;
}

}  // namespace kimberlite::cli
