#include "cli/local_console/console_keys.h"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <absl/strings/str_join.h>
#include <algorithm>
#include <boost/json.hpp>
#include <utility>

#include "cli/home/token_key.h"
#include "cli/home/wallet.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/assert.h"
#include "proto/base/printable.h"
#include "proto/keys/access_token.h"
#include "proto/keys/key_file.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {
namespace {

constexpr std::string_view kDraftsTag = "kimberlite/v1/drafts";

/// Returns whether the file holds a root key, which can register other keys for its party.
bool is_root_key_file(const std::string& file) {
  return file == "root.key" || file == "sanctions.key";
}

/// Returns the office, trader or administrator that a key file belongs to, or "" for the party's own key. Returns
/// nullopt for keys that the console does not use.
std::optional<std::string> holder_of_key_file(const std::string& file) {
  if (is_root_key_file(file) || file == "observer.key") return "";
  for (const std::string_view prefix : {"body-", "trader-", "administrator-"})
    if (file.starts_with(prefix) && file.ends_with(".key"))
      return file.substr(prefix.size(), file.size() - prefix.size() - std::string_view(".key").size());
  return std::nullopt;
}

std::vector<std::filesystem::path> sorted_entries(const std::filesystem::path& folder) {
  std::vector<std::filesystem::path> entries;
  std::error_code status;
  for (const auto& entry : std::filesystem::directory_iterator(folder, status)) entries.push_back(entry.path());
  std::ranges::sort(entries);
  return entries;
}

/// Returns a summary of the envelope's events for the log, such as "receipt.confirm BW-0002601".
Result<std::string> describe_envelope(std::string_view payload, const std::optional<Digest>& chain_id) {
  const auto unknown = [] {
    return fail(
        Reason::BAD_REQUEST, "envelope",
        "the envelope is malformed or contains an event that this release does not support, so it was not signed",
        "Reload the page and try again. If the error remains, upgrade kimberlite.");
  };
  v1::Envelope envelope;
  if (!envelope.ParseFromArray(payload.data(), static_cast<int>(payload.size())) || envelope.events().empty())
    return unknown();
  // The browser got the chain id from a node, which may serve a different network.
  if (chain_id && envelope.chain_id() != chain_id->view())
    return fail(Reason::WRONG_NETWORK, "envelope", "the node and the home folder belong to different networks",
                "Restart `kimberlite console` with the correct --home or --node.");
  std::vector<std::string> description;
  for (const v1::Event& event : envelope.events()) {
    const auto content = open_event(event);
    if (!content) return unknown();
    description.emplace_back(content->kind->name);
    if (const std::string number = event_certificate_number(event); !number.empty())
      description.back() += " " + printable(number);
  }
  return absl::StrJoin(description, ", ");
}

}  // namespace

Result<ConsoleKeys> ConsoleKeys::open(const std::filesystem::path& keys, bool root_keys, std::optional<Digest> chain_id,
                                      std::ostream& warnings) {
  ConsoleKeys console_keys;
  console_keys.chain_id_ = chain_id;
  for (const auto& party : sorted_entries(keys)) {
    for (const auto& file : sorted_entries(party)) {
      const auto holder = holder_of_key_file(file.filename().string());
      if (!holder) continue;
      if (is_root_key_file(file.filename().string()) && !root_keys) {
        console_keys.unopened_root_keys_.push_back(party.filename().string());
        continue;
      }
      const bool is_trader = file.filename().string().starts_with("trader-");
      const bool is_administrator = file.filename().string().starts_with("administrator-");
      TRY_ASSIGN(auto key, load_key(file, warnings));
      console_keys.entries_.push_back(
          {{party.filename().string(), *holder, is_trader, is_administrator}, std::move(key)});
    }
  }
  if (!console_keys.entries_.empty()) return console_keys;
  return fail(Reason::BAD_REQUEST, keys.string(),
              console_keys.unopened_root_keys_.empty()
                  ? Explanation("this folder has no office, trader or observer keys",
                                "Choose the home folder that contains keys/ with --home.")
                  : Explanation("this folder has only root keys",
                                "For daily work, register an office key with `kimberlite key register`. To sign with "
                                "the root keys, add --root-keys."));
}

boost::json::array ConsoleKeys::list() const {
  boost::json::array list;
  for (const Entry& entry : entries_)
    list.push_back(
        {{"public_key", entry.key.public_key().hex()}, {"party", entry.user.party}, {"holder", entry.user.holder}});
  for (const std::string& party : unopened_root_keys_) list.push_back({{"party", party}, {"holder", ""}});
  return list;
}

Result<ConsoleUser> ConsoleKeys::user(std::string_view public_key) const {
  TRY_ASSIGN(const auto found, find(public_key));
  return found->user;
}

std::set<std::string> ConsoleKeys::parties() const {
  std::set<std::string> codes;
  for (const Entry& entry : entries_) codes.insert(entry.user.party);
  return codes;
}

std::set<std::string> ConsoleKeys::parties_of_caller(std::string_view authorization) const {
  if (!chain_id_) return parties();
  const auto token = open_access_token(bearer_token(authorization), *chain_id_);
  return token ? std::set{token->party} : parties();
}

Result<const ConsoleKeys::Entry*> ConsoleKeys::find(std::string_view public_key) const {
  const auto entry =
      std::ranges::find_if(entries_, [&](const Entry& one) { return one.key.public_key().hex() == public_key; });
  if (entry == entries_.end())
    return fail(Reason::UNKNOWN_KEY, "key", "the local console does not have this key",
                "Put the key file in the home folder and restart `kimberlite console`.");
  return &*entry;
}

Result<Digest> ConsoleKeys::draft_secret(std::string_view public_key) const {
  TRY_ASSIGN(const auto found, find(public_key));
  // A hardware token does not reveal its seed, so use its deterministic signature of the tag as the HMAC key.
  const SecretKey& key = found->key;
  TRY_ASSIGN(const SecretText seed, catch_token_failure([&key] {
               return SecretText(key.holds_secret() ? key.seed() : std::string(key.sign_tagged(kDraftsTag, "").view()));
             }));
  Digest secret;
  const auto* made =
      HMAC(EVP_sha256(), seed.view().data(), static_cast<int>(seed.view().size()),
           reinterpret_cast<const unsigned char*>(kDraftsTag.data()), kDraftsTag.size(), secret.bytes.data(), nullptr);
  KIMBERLITE_ASSERT(made != nullptr, "OpenSSL can compute an HMAC");
  return secret;
}

Result<Signature> ConsoleKeys::sign(std::string_view public_key, std::string_view message, std::ostream& log) const {
  TRY_ASSIGN(const auto found, find(public_key));
  const Entry& entry = *found;
  const std::size_t end = message.find('\n');
  const std::string_view tag = message.substr(0, end);
  const std::string_view payload = end == std::string_view::npos ? "" : message.substr(end + 1);
  std::string description;
  if (tag == kEnvelopeSignatureTag) {
    TRY_ASSIGN(description, describe_envelope(payload, chain_id_));
  } else if (tag != kAccessTokenTag) {
    return fail(
        Reason::BAD_REQUEST, "message",
        "the local console signs only envelopes (groups of events) and access tokens, and this request is for neither",
        "Nothing was signed. Reload the page and try again.");
  }
  auto signature = catch_token_failure([&] { return entry.key.sign(message); });
  if (signature && !description.empty())
    log << "signed as " << entry.user.party << (entry.user.holder.empty() ? "" : "/" + entry.user.holder) << ": "
        << description << '\n'
        << std::flush;
  return signature;
}

std::optional<ConsoleUser> ConsoleKeys::caller(std::string_view authorization) const {
  if (!chain_id_) return std::nullopt;
  const auto token = open_access_token(bearer_token(authorization), *chain_id_);
  const auto holder = token ? user(token->key.hex()) : std::unexpected(token.error());
  return holder ? std::optional(*holder) : std::nullopt;
}

}  // namespace kimberlite::cli
