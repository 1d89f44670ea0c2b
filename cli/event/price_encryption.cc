#include "cli/event/price_encryption.h"

#include <algorithm>
#include <string_view>
#include <system_error>
#include <utility>

#include "cli/home/files.h"
#include "cli/nodes/proven_records.h"
#include "cli/nodes/remote_state.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/ledger/genesis_state.h"
#include "proto/base/civil_time.h"
#include "proto/confidential/prices.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"

namespace kimberlite::cli {
namespace {

constexpr std::string_view kNetworkRecordKey = "network";
constexpr std::string_view kViewingKeyRecords = "viewing-key/";
constexpr std::string_view kParticipantRecords = "participant/";
constexpr std::string_view kCertificateRecords = "certificate/";

/// Fails if the event opens a motion whose own event has a price, which every node would read.
Result<void> check_proposed_event(const v1::Event& event) {
  v1::MotionOpen motion;
  v1::Event proposed;
  if (!event.other().UnpackTo(&motion) || !proposed.ParseFromString(motion.event())) return {};
  const auto content = open_event(proposed);
  if (!content || find_plaintext_price(*content->kind, *content->message).empty()) return {};
  return fail(Reason::VALUE_NOT_ENCRYPTED, "event",
              "this network keeps prices confidential, but the proposed event has one", "Remove the price.");
}

std::optional<std::string> founding_record(const StateChanges& founding, const std::string& key) {
  const auto found = founding.find(key);
  return found == founding.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace

std::filesystem::path PriceEncryption::cache_file(std::string key) const {
  std::ranges::replace(key, '/', '-');
  return std::filesystem::path(context_.options.home) / "proofs" / (key + ".kimberlite-proof");
}

Result<std::optional<std::string>> PriceEncryption::fetch_record(const std::string& key, const StateChanges& founding) {
  auto record = fetch_proven_record(config_, genesis_, context_.timeout_ms(), key);
  if (!record && record.error().field == "checkpoint") {
    // A cached proof shows that the network has blocks, whatever the nodes claim.
    const auto cached = stored_proof({}, key);
    if (cached && !*cached && is_before_first_block(config_, context_.timeout_ms()))
      return founding_record(founding, key);
    // The first block may have become final in the meantime.
    record = fetch_proven_record(config_, genesis_, context_.timeout_ms(), key);
  }
  TRY(record);
  // The cache only helps offline, so a read-only home folder is no error.
  if (const auto file = cache_file(key); !key.starts_with(kCertificateRecords) && make_folder(file.parent_path()))
    (void)replace_output_file(file, record->proof);
  return std::move(record->value);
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
  TRY(check_proposed_event(event));
  TRY_ASSIGN(const EventContent content, open_event(event));
  if (content.kind->price_fields.empty()) return prepare::Encrypted{event};
  const bool carries_value = content.kind->encrypted_value_field != nullptr;
  if (carries_value && request.will_send) {
    retry_file_ = std::filesystem::path(context_.options.home) / "unanswered" /
                  (sha256(request.party + serialize_canonical(event)).hex() + ".event");
    v1::Event earlier;
    if (auto bytes = read_file(retry_file_, kEnvelopeBytesMax);
        bytes && earlier.ParseFromString(*bytes) && event_name(earlier) == event_name(event)) {
      encrypted_event_ = *std::move(bytes);
      return prepare::Encrypted{earlier};
    }
  }

  // The other records come from the genesis document, so that no node can deny that values are confidential.
  const StateChanges founding = ledger::genesis_state(genesis_);
  // Whether these two events can keep the declared value depends on the current rules version.
  const bool needs_rules = event.has_certificate_correct() || event.other().Is<v1::CertificateAmendRecord>();
  RemoteState state([&](const std::string& key) -> Result<std::optional<std::string>> {
    const bool names_recipient = key.starts_with(kViewingKeyRecords) || key.starts_with(kCertificateRecords);
    if (names_recipient || key.starts_with(kParticipantRecords) || (needs_rules && key == kNetworkRecordKey)) {
      if (!request.is_offline) return fetch_record(key, founding);
      TRY_ASSIGN(auto proven, stored_proof(request.proof_files, key));
      if (proven && key.starts_with(kViewingKeyRecords))
        context_.err << "Using " << key << " as of " << format_time(proven->block_time_ms) << ".\n";
      if (proven) return std::move(proven->value);
    }
    if (names_recipient && carries_value)
      return fail(
          Reason::UNAVAILABLE, "--with-proof",
          "no node responded, and the value cannot be encrypted without a proof of " + key,
          "Where a node can be reached, run `kimberlite prove " + key + "`, and give its file with --with-proof.");
    return founding_record(founding, key);
  });
  TRY_ASSIGN(auto encrypted, state.read([&](const StateReader& records) {
    return prepare::encrypt_prices(
        {records, request.ledger_time, genesis_.chain_id.view(), request.party, request.open}, event);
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
