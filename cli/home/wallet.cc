#include "cli/home/wallet.h"

#include <algorithm>
#include <set>
#include <sstream>

#include "proto/base/files.h"

namespace kimberlite::cli {

namespace {

/// Maximum number of replaced-<N>.key files per party.
constexpr int kReplacedMax = 1000;

/// Returns the holder in a key file's name, such as "BW-AUTHORITY" for "body-BW-AUTHORITY.key", or "" if there is none.
std::string holder_in(std::string_view file) {
  for (const std::string_view kind : {"body-", "trader-"})
    if (file.starts_with(kind)) return std::string(file.substr(kind.size(), file.rfind('.') - kind.size()));
  return {};
}

}  // namespace

bool Wallet::has_key(const std::string& party) const {
  const auto cached = cache_.lower_bound(party + "/");
  std::error_code status;
  return (cached != cache_.end() && cached->first.starts_with(party + "/")) ||
         std::filesystem::is_directory(keys_ / party, status);
}

bool Wallet::has_key(const std::string& party, const std::string& office) const {
  const std::string file = "body-" + office + ".key";
  std::error_code status;
  return cache_.contains(party + "/" + file) || std::filesystem::exists(keys_ / party / file, status);
}

std::vector<std::string> Wallet::parties() const {
  std::vector<std::string> all;
  std::error_code status;
  for (const auto& folder : std::filesystem::directory_iterator(keys_, status))
    if (folder.is_directory(status)) all.push_back(folder.path().filename().string());
  std::ranges::sort(all);
  return all;
}

std::vector<std::pair<std::string, PublicKey>> Wallet::official_keys(const std::string& party) const {
  const std::set<std::string> offices = key_files(party, "body-");
  std::vector<std::string> files(offices.begin(), offices.end());
  files.push_back(top_level_key_file(party));
  std::vector<std::pair<std::string, PublicKey>> keys;
  std::ostringstream ignored_warnings;
  for (const std::string& file : files)
    if (const auto key = public_key_for_display(keys_ / party / file, ignored_warnings))
      keys.emplace_back(holder_in(file), *key);
  return keys;
}

std::string Wallet::top_level_key_file(const std::string& party) const {
  if (party == "CLOCK") return "clock.key";
  if (party == "UNSC") return "sanctions.key";
  std::error_code status;
  return std::filesystem::exists(keys_ / party / "observer.key", status) ? "observer.key" : "root.key";
}

Result<void> Wallet::promote_recovery_key(const std::string& party) {
  const auto folder = keys_ / party;
  const std::string key_file = top_level_key_file(party);
  std::error_code status;
  cache_.clear();
  for (int number = 0; number < kReplacedMax && std::filesystem::exists(folder / key_file, status); ++number) {
    const auto kept = folder / ("replaced-" + std::to_string(number) + ".key");
    if (!std::filesystem::exists(kept, status)) TRY(move_file(folder / key_file, kept, IfExists::kFail));
  }
  return move_file(folder / "next.key", folder / key_file, IfExists::kFail);
}

std::set<std::string> Wallet::key_files(const std::string& party, const std::string& prefix) const {
  std::set<std::string> names;
  const auto note = [&](const std::string& file) {
    if (file.starts_with(prefix) && file.ends_with(".key")) names.insert(file);
  };
  std::error_code status;
  for (const auto& entry : std::filesystem::directory_iterator(keys_ / party, status))
    note(entry.path().filename().string());
  for (const auto& [name, key] : cache_)
    if (name.starts_with(party + "/")) note(name.substr(party.size() + 1));
  return names;
}

Result<Signer> Wallet::only_key_of_kind(const std::string& party, const std::string& kind) {
  const std::set<std::string> names = key_files(party, kind + "-");
  if (names.size() == 1) return signer(party, *names.begin());
  const std::string noun = kind == "body" ? "office" : kind;
  const std::string option = kind == "trader" ? "--trader" : "--office";
  if (names.empty())
    return fail(Reason::BAD_REQUEST, option, "the home folder has no " + noun + " key for " + party,
                "Choose the home folder that contains the key with --home.");
  return fail(Reason::BAD_REQUEST, option, "the home folder has more than one " + noun + " key for " + party,
              "Name the signer with " + option + ".");
}

Result<Signer> Wallet::key_from_file(const std::string& party, const std::string& file) {
  TRY_ASSIGN(auto key, load_key(file, warnings_));
  return Signer{party, &cache_.insert_or_assign(file, std::move(key)).first->second, {}};
}

Result<Signer> Wallet::find_or_create(const std::string& party, const std::string& file, bool save) {
  std::error_code status;
  if (cache_.contains(party + "/" + file) || std::filesystem::exists(keys_ / party / file, status))
    return signer(party, file);
  SecretKey key = SecretKey::generate();
  if (save) TRY(save_new_key(keys_ / party / file, key));
  return Signer{party, &cache_.emplace(party + "/" + file, std::move(key)).first->second, holder_in(file)};
}

Result<Signer> Wallet::signer(const std::string& party, const std::string& file) {
  const std::string name = party + "/" + file;
  if (const auto found = cache_.find(name); found != cache_.end())
    return Signer{party, &found->second, holder_in(file)};
  TRY_ASSIGN(auto key, load_key(keys_ / party / file, warnings_));
  const auto placed = cache_.emplace(name, std::move(key)).first;
  return Signer{party, &placed->second, holder_in(file)};
}

}  // namespace kimberlite::cli
