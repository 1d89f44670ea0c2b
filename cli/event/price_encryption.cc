#include "cli/event/price_encryption.h"

#include <algorithm>
#include <system_error>
#include <utility>

#include "cli/home/files.h"
#include "cli/nodes/proven_records.h"
#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"

namespace kimberlite::cli {

std::filesystem::path PriceEncryption::cache_file(std::string key) const {
  std::ranges::replace(key, '/', '-');
  return std::filesystem::path(context_.options.home) / "proofs" / (key + ".kimberlite-proof");
}

Result<std::optional<std::string>> PriceEncryption::fetch_record(const std::string& key) {
  // A cached proof shows that the network has blocks, whatever the nodes claim.
  const auto fetch = stored_proof({}, key).value_or(std::nullopt) ? fetch_proven_record : fetch_proven_or_founding;
  TRY_ASSIGN(auto record, fetch(config_, genesis_, context_.timeout_ms(), key));
  // The cache only helps offline, so a read-only home folder is no error.
  if (const auto file = cache_file(key); !record.proof.empty() &&
                                         !key.starts_with(ledger::key_of<v1::CertificateRecord>()) &&
                                         make_folder(file.parent_path()))
    (void)replace_output_file(file, record.proof);
  return std::move(record.value);
}

Result<std::optional<ProvenState>> PriceEncryption::stored_proof(const std::vector<std::string>& files,
                                                                 const std::string& key) {
  std::optional<ProvenState> newest;
  const auto consider = [&](const std::filesystem::path& file) -> Result<void> {
    TRY_ASSIGN(const std::string stored, read_file(file));
    TRY_ASSIGN(const std::string bytes, restore_binary_file(stored, file.string()));
    auto proven = verify_state_proof(bytes, genesis_);
    if (!proven) return fail(proven.error().reason, file.string(), proven.error().message);
    if (proven->key == key && (!newest || newest->height.value < proven->height.value)) newest = *std::move(proven);
    return {};
  };
  for (const std::string& file : files) TRY(consider(file));
  // A damaged cache counts as empty.
  (void)consider(cache_file(key));
  return newest;
}

Result<prepare::Encrypted> PriceEncryption::encrypt(const EncryptionRequest& request, const v1::Event& event) {
  TRY_ASSIGN(const EventContent content, open_event(event));
  const bool carries_value = content.kind->encrypted_value_field != nullptr;
  if (carries_value && request.will_send) {
    retry_file_ = std::filesystem::path(context_.options.home) / "unanswered" /
                  (sha256(request.party + serialize_canonical(request.undated)).hex() + ".event");
    v1::Event earlier;
    if (auto bytes = read_file(retry_file_, kEnvelopeBytesMax);
        bytes && earlier.ParseFromString(*bytes) && event_name(earlier) == event_name(event)) {
      encrypted_event_ = *std::move(bytes);
      return prepare::Encrypted{earlier};
    }
  }

  const RemoteState::Fetch founding = [this](const std::string& key) { return founding_record(genesis_, key); };
  const RemoteState proven([&](const std::string& key) -> Result<std::optional<std::string>> {
    if (!request.is_offline) return fetch_record(key);
    TRY_ASSIGN(auto stored, stored_proof(request.proof_files, key));
    const bool is_viewing_key = key.starts_with(ledger::key_of<v1::ViewingKeyRecord>());
    if (stored && is_viewing_key)
      context_.err << "Using " << key << " as of " << format_time(stored->block_time_ms) << ".\n";
    if (stored) return std::move(stored->value);
    if (carries_value && (is_viewing_key || key.starts_with(ledger::key_of<v1::CertificateRecord>())))
      return fail(
          Reason::UNAVAILABLE, "--with-proof",
          "no node responded, and the value cannot be encrypted without a proof of " + key,
          "Where a node can be reached, run `kimberlite prove " + key + "`, and give its file with --with-proof.");
    return founding(key);
  });
  RemoteState stated(request.is_offline ? founding : request.stated);
  TRY_ASSIGN(auto encrypted, stated.read([&](const StateReader& state) {
    return prepare::encrypt(
        {state, request.ledger_time, genesis_.chain_id.view(), request.party, request.open, &proven.reader()}, event,
        request.typed);
  }));
  if (encrypted) encrypted_event_ = serialize_canonical(encrypted->event);
  return encrypted;
}

Result<void> PriceEncryption::keep_for_retry() const {
  if (retry_file_.empty()) return {};
  TRY(make_folder(retry_file_.parent_path()));
  return replace_output_file(retry_file_, encrypted_event_);
}

void PriceEncryption::forget_retry() const {
  std::error_code ignored;
  if (!retry_file_.empty()) std::filesystem::remove(retry_file_, ignored);
}

}  // namespace kimberlite::cli
