#include "cli/home/access_key.h"

#include <algorithm>
#include <set>
#include <sstream>
#include <tuple>
#include <utility>

#include "cli/home/token_key.h"
#include "cli/home/wallet.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/wall_clock.h"
#include "proto/keys/access_token.h"

namespace kimberlite::cli {
namespace {

/// Lifetime of an access token. It is below the nodes' limit, to tolerate clock skew.
constexpr std::int64_t kTokenLifetimeMs = kAccessTokenLifetimeMs * 2 / 3;
/// How long one access token is reused. A smart card may ask for its PIN at every signature.
constexpr std::int64_t kTokenReuseMs = 60'000;
/// Limit on the clock correction, so that a node that reports a false time cannot obtain a token for the distant
/// future.
constexpr std::int64_t kClockCorrectionMaxMs = kDayMs;

/// Finds the key file for a --read-as value such as "BW", "EC/EC-BE-ANTWERP" or "IN/IN-T-0007".
Result<std::shared_ptr<const AccessKey>> named_access_key(const std::filesystem::path& keys, const std::string& text,
                                                          const GenesisDocument& genesis) {
  const std::size_t slash = text.find('/');
  const std::string party = text.substr(0, slash);
  const std::string holder = slash == std::string::npos ? "" : text.substr(slash + 1);
  std::filesystem::path file =
      keys / party / (holder.empty() ? Wallet(keys).top_level_key_file(party) : "body-" + holder + ".key");
  std::error_code status;
  for (const char* kind : {"administrator-", "trader-"})
    if (!holder.empty() && !std::filesystem::exists(file, status)) file = keys / party / (kind + holder + ".key");
  if (!std::filesystem::exists(file, status))
    return fail(Reason::BAD_REQUEST, file.string(), "the key file does not exist", "Check --read-as and --home.");
  return std::make_shared<const AccessKey>(party, file, genesis.chain_id);
}

/// Ranks a key file for signing access tokens; lower is better. Keys without a passphrase come first. Among keys that
/// need unlocking, an office key comes before the root key. Returns nullopt for other keys, such as node and recovery
/// keys.
std::optional<int> key_preference(const std::filesystem::path& file) {
  const std::string name = file.filename().string();
  // An administrator reads little more than its participant's keys.
  if (name.starts_with("administrator-") && name.ends_with(".key")) return 6;
  const bool own = name == "root.key" || name == "observer.key";
  const bool is_office = name.starts_with("body-");
  if (!name.ends_with(".key") || !(own || is_office || name.starts_with("trader-"))) return std::nullopt;
  std::ostringstream ignored_warnings;
  const auto stored = read_stored_key(file, ignored_warnings);
  if (stored && stored->needs_unlocking()) return is_office ? 3 : own ? 4 : 5;
  return own ? 0 : is_office ? 1 : 2;
}

bool is_founder(const v1::Genesis& genesis, const std::string& party) {
  return std::ranges::any_of(genesis.participants(), [&](const auto& participant) {
    return participant.code() == party && !participant.unconnected() &&
           participant.admitted_ms() <= genesis.genesis_time_ms();
  });
}

/// Returns the best key in the home folder for signing access tokens. Among keys of equal rank, prefers that of a
/// founding participant, because other parties may not be admitted yet.
std::shared_ptr<const AccessKey> default_access_key(const std::filesystem::path& keys, const GenesisDocument& genesis) {
  std::set<std::tuple<int, bool, std::string, std::filesystem::path>> candidates;
  std::error_code status;
  for (const auto& folder : std::filesystem::directory_iterator(keys, status)) {
    const std::string party = folder.path().filename().string();
    for (const auto& file : std::filesystem::directory_iterator(folder.path(), status))
      if (const auto ranked = key_preference(file.path()))
        candidates.emplace(*ranked, !is_founder(*genesis.genesis, party), party, file.path());
  }
  if (candidates.empty()) return nullptr;
  const auto& [key_rank, joined_later, party, file] = *candidates.begin();
  return std::make_shared<const AccessKey>(party, file, genesis.chain_id);
}

}  // namespace

std::int64_t node_clock_ahead_ms(TimeMs node_time) {
  const std::int64_t now_ms = wall_clock_now().value;
  return std::clamp(node_time.value, now_ms - kClockCorrectionMaxMs, now_ms + kClockCorrectionMaxMs) - now_ms;
}

AccessKey::AccessKey(std::string party, const SecretKey& key, Digest chain_id)
    : party_(std::move(party)), chain_id_(chain_id) {
  const auto sign = [&key](std::string_view message) { return key.sign(message); };
  std::call_once(opened_, [&] { key_.emplace(SecretKey::from_external_signer(key.public_key(), sign)); });
}

Result<std::string> AccessKey::authorization(std::string_view node, std::int64_t clock_ahead_ms) const {
  std::call_once(opened_, [this] { key_.emplace(load_key(file_)); });
  if (!*key_) return std::unexpected(key_->error());
  const TimeMs until{wall_clock_now().value + clock_ahead_ms + kTokenLifetimeMs};
  const std::lock_guard lock(mutex_);
  SignedHeader& newest = newest_[std::string(node)];
  if (until < newest.until || until.value - newest.until.value >= kTokenReuseMs) {
    TRY_ASSIGN(const auto token,
               catch_token_failure([&] { return sign_access_token(**key_, chain_id_, party_, node, until); }));
    newest = {until, std::string(kBearer) + token};
  }
  return newest.text;
}

Result<std::shared_ptr<const AccessKey>> load_access_key(const GlobalOptions& options, const GenesisDocument& genesis) {
  const bool members = genesis.genesis->log_readers() == v1::LOG_READERS_MEMBERS;
  if (options.read_as.empty() && !members) return nullptr;
  return load_document_access_key(options, genesis);
}

Result<std::shared_ptr<const AccessKey>> load_document_access_key(const GlobalOptions& options,
                                                                  const GenesisDocument& genesis) {
  const std::filesystem::path keys = std::filesystem::path(options.home) / "keys";
  return options.read_as.empty() ? default_access_key(keys, genesis) : named_access_key(keys, options.read_as, genesis);
}

Result<std::shared_ptr<const AccessKey>> load_officers_access_key(const GlobalOptions& options,
                                                                  const GenesisDocument& genesis,
                                                                  const std::string& party) {
  if (!options.read_as.empty()) {
    TRY_ASSIGN(auto named, load_document_access_key(options, genesis));
    if (named->party() == party && named->is_governments()) return named;
  }
  const std::filesystem::path folder = std::filesystem::path(options.home) / "keys" / party;
  std::set<std::pair<int, std::filesystem::path>> candidates;
  std::error_code status;
  for (const auto& file : std::filesystem::directory_iterator(folder, status))
    if (const auto rank = key_preference(file.path())) candidates.emplace(*rank, file.path());
  for (const auto& [rank, file] : candidates)
    if (auto key = std::make_shared<const AccessKey>(party, file, genesis.chain_id); key->is_governments()) return key;
  return fail(Reason::BAD_REQUEST, folder.string(), "this folder has no key of an office", "Check --home.");
}

}  // namespace kimberlite::cli
