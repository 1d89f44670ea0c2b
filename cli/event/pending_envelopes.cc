#include "cli/event/pending_envelopes.h"

#include <system_error>

#include "cli/home/files.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/prepare/completion.h"
#include "node/prepare/empty_field.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {

const google::protobuf::FieldDescriptor* omitted_date(const v1::Event& draft, const boost::json::object& typed) {
  const auto content = open_event(draft);
  for (int index = 0; content && index < content->kind->type->field_count(); ++index) {
    const google::protobuf::FieldDescriptor& field = *content->kind->type->field(index);
    const bool is_today =
        prepare::is_day_of_step(field) || field_option(field).default_() == v1::FieldOption::OFFICE_DAY;
    if (is_today && prepare::is_omitted(*content->message, field, typed)) return &field;
  }
  return nullptr;
}

/// Returns a path derived from the envelope's content and signer. The nonce and expiry are excluded, because they
/// differ on every attempt.
std::filesystem::path PendingEnvelopes::file_of(const SignedBytes& envelope) const {
  v1::SignedEnvelope signed_envelope;
  v1::Envelope content;
  if (signed_envelope.ParseFromString(envelope.bytes) && content.ParseFromString(signed_envelope.payload())) {
    content.clear_nonce();
    content.clear_not_after_ms();
  }
  if (omitted_date_ != nullptr) {
    content.clear_events();
    *content.add_events() = draft_;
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
