// Signs and parses envelopes, computes their ids, and runs the checks that need no ledger state. An envelope is a batch
// of events under one signature. Thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"
#include "proto/rules_features.h"

namespace kimberlite {

namespace v1 {
class Envelope;
class SignedEnvelope;
}  // namespace v1

/// The maximum size of a serialised SignedEnvelope. The limit makes its log leaf fit into one entry of a C2SP tile.
inline constexpr std::size_t kEnvelopeBytesMax = 60'000;
inline constexpr std::size_t kEnvelopeEventsMax = 256;
inline constexpr std::size_t kNonceBytes = 16;
inline constexpr std::int64_t kNotAfterAheadMaxMs = 7LL * 24 * 3600 * 1000;
inline constexpr std::string_view kEnvelopeIdTag = "kimberlite/v1/envelope";
inline constexpr std::string_view kEnvelopeSignatureTag = "kimberlite/v1/envelope-signature";

/// An envelope that has been parsed strictly and whose signature has been verified. Immutable and cheap to share.
class OpenedEnvelope {
 public:
  OpenedEnvelope(std::string signed_bytes, Digest id, PublicKey key, std::unique_ptr<const v1::Envelope> envelope);
  ~OpenedEnvelope();
  OpenedEnvelope(const OpenedEnvelope&) = delete;
  OpenedEnvelope& operator=(const OpenedEnvelope&) = delete;

  /// Returns the envelope's id, the tagged digest of its signed bytes. The ledger accepts each id only once. The digest
  /// covers the signature too: one payload can have many valid signatures, and an id must identify exactly one byte
  /// string.
  [[nodiscard]] const Digest& id() const { return id_; }
  [[nodiscard]] const PublicKey& key() const { return key_; }
  [[nodiscard]] const v1::Envelope& envelope() const { return *envelope_; }
  /// Returns the lowest rules version that supports all events in the envelope.
  [[nodiscard]] std::uint32_t required_rules_version() const { return required_rules_version_; }
  /// Returns true if all text in the events passes check_fully_visible (forms.h).
  [[nodiscard]] bool is_fully_visible() const { return is_fully_visible_; }
  /// Returns the serialised SignedEnvelope exactly as it was received.
  [[nodiscard]] const std::string& signed_bytes() const { return signed_bytes_; }

 private:
  std::string signed_bytes_;
  Digest id_;
  PublicKey key_;
  std::unique_ptr<const v1::Envelope> envelope_;
  std::uint32_t required_rules_version_{kFirstRulesVersion};
  bool is_fully_visible_{true};
};

using EnvelopePtr = std::shared_ptr<const OpenedEnvelope>;

/// Signs the envelope's canonical bytes. Returns the serialised SignedEnvelope.
std::string sign_envelope(const v1::Envelope& envelope, const SecretKey& key);

/// Returns the id of a serialised SignedEnvelope.
Digest envelope_id(std::string_view signed_bytes);

/// Parses a SignedEnvelope, and checks its shape, network and signature. It costs one Ed25519 verification.
///
/// Errors: MALFORMED, UNKNOWN_FIELD, MISSING_FIELD, FIELD_OUT_OF_RANGE, NOT_UTF8, TEXT_TOO_LONG, ENVELOPE_TOO_LARGE,
/// TOO_MANY_EVENTS, MALFORMED_NUMBER, NOT_YET_IN_FORCE (an event that is unknown to this release), WRONG_NETWORK
/// (signed for another chain id), BAD_SIGNATURE.
Result<EnvelopePtr> open_envelope(std::string_view signed_bytes, const Digest& chain_id);

/// Like open_envelope, but skips the signature check. Use it only for envelopes that were verified before, such as
/// those in stored blocks.
Result<EnvelopePtr> open_envelope_unverified(std::string_view signed_bytes, const Digest& chain_id);

/// Returns true if open_envelope failed on an event or field that is unknown to this release. A newer release may have
/// written the envelope.
bool may_need_newer_release(const Error& error);

/// Checks the shape of an envelope and its events: required fields, the formats of numbers and codes, text lengths and
/// digest sizes. The ledger checks the rules on amounts and dates. Fails like open_envelope, with the field's path.
Result<void> check_envelope_shape(const v1::Envelope& envelope);

}  // namespace kimberlite
