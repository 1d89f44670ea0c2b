#include "cli/home/signing.h"

#include <sys/random.h>

#include <ctime>

#include "kimberlite/v1/envelope.pb.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/messages/envelope.h"

namespace kimberlite::cli {

SignedBytes sign_event(const Digest& chain_id, const Signer& signer, const v1::Event& event, TimeMs not_after,
                       const std::string& nonce) {
  return sign_events(chain_id, signer, {&event, 1}, not_after, nonce);
}

SignedBytes sign_events(const Digest& chain_id, const Signer& signer, std::span<const v1::Event> events,
                        TimeMs not_after, const std::string& nonce) {
  v1::Envelope envelope;
  envelope.set_chain_id(std::string(chain_id.view()));
  envelope.set_participant(signer.party);
  envelope.set_not_after_ms(not_after.value);
  envelope.set_nonce(nonce);
  for (const v1::Event& event : events) *envelope.add_events() = event;
  SignedBytes result{.bytes = sign_envelope(envelope, *signer.key), .id = {}};
  result.id = id_of_signed_bytes(result.bytes);
  return result;
}

std::int32_t local_civil_day() {
  const std::time_t now = std::time(nullptr);
  std::tm local{};
  localtime_r(&now, &local);
  return day_of(TimeMs{(now + local.tm_gmtoff) * 1'000});
}

std::string random_nonce() {
  std::string nonce(kNonceBytes, '\0');
  KIMBERLITE_ASSERT(getrandom(nonce.data(), nonce.size(), 0) == static_cast<ssize_t>(nonce.size()),
                    "the system provides random bytes");
  return nonce;
}

Digest id_of_signed_bytes(const std::string& bytes) {
  v1::SignedEnvelope signed_envelope;
  return signed_envelope.ParseFromString(bytes) ? envelope_id(bytes) : Digest{};
}

}  // namespace kimberlite::cli
