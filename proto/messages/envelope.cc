#include "proto/messages/envelope.h"

#include <algorithm>
#include <utility>

#include "kimberlite/v1/envelope.pb.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/event.h"
#include "proto/messages/forms.h"
#include "proto/messages/strict.h"

namespace kimberlite {
namespace {

Result<void> too_many_events(int found) {
  return fail(Reason::TOO_MANY_EVENTS, "events",
              "the envelope has " + std::to_string(found) + " events, but must have 1 to " +
                  std::to_string(kEnvelopeEventsMax));
}

Result<void> read_payload(const std::string& payload, v1::Envelope& envelope) {
  Result<void> parsed = parse_strict(payload, envelope);
  if (static_cast<std::size_t>(envelope.events_size()) > kEnvelopeEventsMax)
    return too_many_events(envelope.events_size());
  return parsed;
}

Result<void> check_network(const v1::Envelope& envelope, const Digest& chain_id) {
  const std::string& named = envelope.chain_id();
  if (named.size() != Digest::kSize || named == chain_id.view()) return {};
  return fail(Reason::WRONG_NETWORK, "chain_id",
              "the envelope was signed for network " + Digest::from_bytes(named)->hex() + ", but this is network " +
                  chain_id.hex(),
              "Sign it again with this network's genesis document. " + std::string(kGenesisLayoutAdvice));
}

// People carry transaction files to a node, so an envelope that does not parse may have been treated as text.
void add_text_damage(std::string_view signed_bytes, Error& error) {
  Explanation damage = describe_text_damage(signed_bytes);
  if (damage.empty() &&
      (signed_bytes.starts_with("\n\n") || signed_bytes.starts_with("\r\n") || signed_bytes.ends_with('\n')))
    damage = {"a line end or blank line was added before or after this binary file",
              "Copy the original again without "
              "opening it in an editor."};
  if (!damage.empty()) error.message = damage.prefixed(error.message.sentences() + " Likely cause: ");
}

// A parsed envelope, with the payload and signature that still have to be verified.
struct Opened {
  EnvelopePtr envelope;
  std::string payload;
  Signature signature;
};

Result<Opened> open(std::string_view signed_bytes, const Digest& chain_id) {
  if (signed_bytes.size() > kEnvelopeBytesMax) {
    return fail(Reason::ENVELOPE_TOO_LARGE, "",
                "the envelope has " + std::to_string(signed_bytes.size()) + " bytes, but at most " +
                    std::to_string(kEnvelopeBytesMax) + " are allowed");
  }
  v1::SignedEnvelope signed_envelope;
  auto envelope = std::make_unique<v1::Envelope>();
  Result<void> checked = parse_strict(signed_bytes, signed_envelope);
  if (!checked) add_text_damage(signed_bytes, checked.error());
  if (checked) checked = check_forms(signed_envelope);
  if (checked) checked = read_payload(signed_envelope.payload(), *envelope);
  if (checked) checked = check_network(*envelope, chain_id);
  if (checked) checked = check_envelope_shape(*envelope);
  if (!checked) return std::unexpected(std::move(checked.error()));
  const PublicKey key = PublicKey::from_bytes(signed_envelope.public_key()).value_or(PublicKey{});
  const Signature signature = Signature::from_bytes(signed_envelope.signature()).value_or(Signature{});
  auto opened = std::make_shared<const OpenedEnvelope>(std::string(signed_bytes), envelope_id(signed_bytes), key,
                                                       std::move(envelope));
  return Opened{std::move(opened), std::move(*signed_envelope.mutable_payload()), signature};
}

}  // namespace

OpenedEnvelope::OpenedEnvelope(std::string signed_bytes, Digest id, PublicKey key,
                               std::unique_ptr<const v1::Envelope> envelope)
    : signed_bytes_(std::move(signed_bytes)), id_(id), key_(key), envelope_(std::move(envelope)) {
  for (const v1::Event& event : envelope_->events()) {
    const Result<EventContent> content = open_event(event);
    if (!content) continue;
    required_rules_version_ = std::max(required_rules_version_, kimberlite::required_rules_version(*content));
    is_fully_visible_ = is_fully_visible_ && check_fully_visible(*content->message).has_value();
  }
}

OpenedEnvelope::~OpenedEnvelope() = default;

std::string sign_envelope(const v1::Envelope& envelope, const SecretKey& key) {
  v1::SignedEnvelope signed_envelope;
  signed_envelope.set_payload(serialize_canonical(envelope));
  signed_envelope.set_public_key(std::string(key.public_key().view()));
  signed_envelope.set_signature(std::string(key.sign_tagged(kEnvelopeSignatureTag, signed_envelope.payload()).view()));
  return serialize_canonical(signed_envelope);
}

Digest envelope_id(std::string_view signed_bytes) {
  return tagged_digest(kEnvelopeIdTag, signed_bytes);
}

Result<EnvelopePtr> open_envelope(std::string_view signed_bytes, const Digest& chain_id) {
  TRY_ASSIGN(Opened opened, open(signed_bytes, chain_id));
  if (!verify_tagged(opened.envelope->key(), kEnvelopeSignatureTag, opened.payload, opened.signature)) {
    return fail(Reason::BAD_SIGNATURE, "signature",
                "the envelope's signature is not valid for key " + opened.envelope->key().hex());
  }
  return std::move(opened.envelope);
}

Result<EnvelopePtr> open_envelope_unverified(std::string_view signed_bytes, const Digest& chain_id) {
  TRY_ASSIGN(Opened opened, open(signed_bytes, chain_id));
  return std::move(opened.envelope);
}

bool may_need_newer_release(const Error& error) {
  return error.reason == Reason::NOT_YET_IN_FORCE || error.reason == Reason::UNKNOWN_FIELD;
}

Result<void> check_envelope_shape(const v1::Envelope& envelope) {
  TRY(check_forms(envelope));
  if (envelope.events().empty() || static_cast<std::size_t>(envelope.events_size()) > kEnvelopeEventsMax)
    return too_many_events(envelope.events_size());
  for (int index = 0; index < envelope.events_size(); ++index) {
    const Result<EventContent> content = open_event(envelope.events(index));
    const Result<void> forms = content ? check_forms(*content->message) : std::unexpected(content.error());
    if (forms) continue;
    const Error& error = forms.error();
    return fail(error.reason,
                "events[" + std::to_string(index) + "]." + (content ? content->kind->path + "." : "") + error.field,
                error.message);
  }
  return {};
}

}  // namespace kimberlite
