#include "cli/event/price_encryption.h"

#include <algorithm>
#include <utility>

#include "cli/event/pending_envelope.h"
#include "cli/home/files.h"
#include "cli/nodes/proven_records.h"
#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "node/prepare/encryption.h"
#include "proto/base/civil_time.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"
#include "proto/state/state_proof.h"

namespace kimberlite::cli {
namespace {

std::filesystem::path proof_cache_file(const EventSession& session, std::string key) {
  std::ranges::replace(key, '/', '-');
  return std::filesystem::path(session.context.options.home) / "proofs" / (key + ".kimberlite-proof");
}

/// Returns the record from the newest of the given proofs and the cached one, or nullopt if there is no proof.
Result<std::optional<ProvenState>> stored_proof(const EventSession& session, const std::vector<std::string>& files,
                                                const std::string& key) {
  std::optional<ProvenState> newest;
  const auto consider = [&](const std::filesystem::path& file) -> Result<void> {
    TRY_ASSIGN(const std::string stored, read_file(file));
    TRY_ASSIGN(const std::string bytes, restore_binary_file(stored, file.string()));
    auto proven = verify_state_proof(bytes, session.genesis);
    if (!proven) return fail(proven.error().reason, file.string(), proven.error().message);
    if (proven->key == key && (!newest || newest->height.value < proven->height.value)) newest = *std::move(proven);
    return {};
  };
  for (const std::string& file : files) TRY(consider(file));
  // A damaged cache counts as empty.
  (void)consider(proof_cache_file(session, key));
  return newest;
}

/// Returns the record from a node's proof, which it caches.
Result<std::optional<std::string>> fetch_and_cache_proof(const EventSession& session, const std::string& key) {
  // A cached proof shows that the network has blocks, whatever the nodes claim.
  const auto fetch =
      stored_proof(session, {}, key).value_or(std::nullopt) ? fetch_proven_record : fetch_proven_or_founding;
  TRY_ASSIGN(auto record, fetch(session.config, session.genesis, session.context.timeout_ms(), key));
  // The cache only helps offline, so a read-only home folder is no error.
  if (const auto file = proof_cache_file(session, key); !record.proof.empty() &&
                                                        !key.starts_with(ledger::key_of<v1::CertificateRecord>()) &&
                                                        make_folder(file.parent_path()))
    (void)replace_output_file(file, record.proof);
  return std::move(record.value);
}

Result<prepare::Encrypted> encrypt_with_proofs(EventSession& session, const boost::json::object& typed,
                                               const SignedEvent& subject) {
  const RemoteState proven([&](const std::string& key) -> Result<std::optional<std::string>> {
    if (session.status) return fetch_and_cache_proof(session, key);
    TRY_ASSIGN(auto stored, stored_proof(session, session.arguments.proof_files, key));
    const bool is_viewing_key = key.starts_with(ledger::key_of<v1::ViewingKeyRecord>());
    if (stored && is_viewing_key)
      session.context.err << "Using " << key << " as of " << format_time(stored->block_time_ms) << ".\n";
    if (stored) return std::move(stored->value);
    if (subject.is_encrypted && (is_viewing_key || key.starts_with(ledger::key_of<v1::CertificateRecord>())))
      return fail(
          Reason::UNAVAILABLE, "--with-proof",
          "no node responded, and the value cannot be encrypted without a proof of " + key,
          "Where a node can be reached, run `kimberlite prove " + key + "`, and give its file with --with-proof.");
    return founding_record(session.genesis, key);
  });
  RemoteState stated([&](const std::string& key) {
    return session.status ? session.ledger.stored_record(subject.party, key) : founding_record(session.genesis, key);
  });
  TRY_ASSIGN(auto encrypted, stated.read([&](const StateReader& state) {
    return prepare::encrypt({state, session.ledger_time, session.genesis.chain_id.view(), subject.party,
                             session.values->opener(), &proven.reader()},
                            subject.event, typed);
  }));
  return encrypted;
}

}  // namespace

Result<void> encrypt_reviewed(EventSession& session, const EventDraft& draft, SignedEvent& result) {
  prepare::Review& review = result.review;
  result.event = review.event;
  if (!session.values || (review.allocation && review.allocation->refusal)) return {};
  const std::string action(event_name(review.event));
  result.is_encrypted = event_kind_named(action)->encrypted_value_field != nullptr;
  if (result.is_encrypted && session.will_send()) {
    const v1::Event& attempt = omitted_date(draft.event, draft.typed) != nullptr ? draft.event : review.event;
    result.retry_file = std::filesystem::path(session.context.options.home) / "unanswered" /
                        (sha256(result.party + serialize_canonical(attempt)).hex() + ".event");
    const auto bytes = read_file(result.retry_file, kEnvelopeBytesMax);
    if (v1::Event earlier; bytes && earlier.ParseFromString(*bytes) && event_name(earlier) == action) {
      result.event = std::move(earlier);
      return {};
    }
  }
  TRY_ASSIGN(auto encrypted, encrypt_with_proofs(session, draft.typed, result));
  for (const auto& [commitment, seed] : encrypted.seeds()) session.values->add_seed(commitment, seed);
  if (!encrypted.dropped_field.empty())
    result.warn(session.context, "this network keeps prices confidential, and " + action +
                                     " cannot carry an encrypted one, so the event is signed without its dollars");
  result.event = std::move(encrypted.event);
  if (!result.is_encrypted) review.event = result.event;
  return {};
}

Result<void> keep_for_retry(const SignedEvent& subject) {
  if (subject.retry_file.empty()) return {};
  TRY(make_folder(subject.retry_file.parent_path()));
  return replace_output_file(subject.retry_file, serialize_canonical(subject.event));
}

}  // namespace kimberlite::cli
