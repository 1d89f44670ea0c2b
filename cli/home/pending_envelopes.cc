#include "cli/home/pending_envelopes.h"

#include <system_error>

#include "cli/home/files.h"
#include "kimberlite/v1/envelope.pb.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {

/// Returns a path derived from the envelope's content and signer. The nonce and expiry are excluded, because they
/// differ on every attempt.
std::filesystem::path PendingEnvelopes::file_of(const SignedBytes& envelope) const {
  v1::SignedEnvelope signed_envelope;
  v1::Envelope content;
  if (signed_envelope.ParseFromString(envelope.bytes) && content.ParseFromString(signed_envelope.payload())) {
    content.clear_nonce();
    content.clear_not_after_ms();
  }
  for (v1::Event& event : *content.mutable_events()) {
    const auto opened = open_event(event);
    if (ignored_ == nullptr || !opened || opened->kind->type != ignored_->containing_type()) continue;
    const auto message = opened->copy();
    message->GetReflection()->ClearField(message.get(), ignored_);
    event = make_event(*message);
  }
  return folder_ / (sha256(content.SerializeAsString() + signed_envelope.public_key()).hex() + ".envelope");
}

std::optional<SignedBytes> PendingEnvelopes::find_equivalent(const SignedBytes& envelope) const {
  auto bytes = read_file(file_of(envelope), kEnvelopeBytesMax);
  if (!bytes) return std::nullopt;
  const Digest id = envelope_id(*bytes);
  return SignedBytes{*std::move(bytes), id};
}

Result<void> PendingEnvelopes::add(const SignedBytes& envelope) const {
  TRY(make_folder(folder_));
  return replace_output_file(file_of(envelope), envelope.bytes);
}

void PendingEnvelopes::remove(const SignedBytes& envelope) const {
  std::error_code ignored;
  std::filesystem::remove(file_of(envelope), ignored);
}

}  // namespace kimberlite::cli
