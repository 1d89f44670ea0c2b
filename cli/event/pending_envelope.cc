#include "cli/event/pending_envelope.h"

#include <string>
#include <system_error>

#include "cli/home/files.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/prepare/completion.h"
#include "node/prepare/empty_field.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"

namespace kimberlite::cli {
namespace {

/// Returns the envelope's content without the nonce and the expiry, which differ on every attempt.
std::string repeatable_content(const SignedBytes& envelope) {
  v1::SignedEnvelope signed_envelope;
  v1::Envelope content;
  if (signed_envelope.ParseFromString(envelope.bytes) && content.ParseFromString(signed_envelope.payload())) {
    content.clear_nonce();
    content.clear_not_after_ms();
  }
  return content.SerializeAsString();
}

}  // namespace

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

PendingEnvelope::PendingEnvelope(const std::filesystem::path& folder, const EventDraft& draft,
                                 const SignedEvent& attempt)
    : omitted_date_(cli::omitted_date(draft.event, draft.typed)), retry_file_(attempt.retry_file) {
  const std::string content = omitted_date_ != nullptr ? attempt.party + serialize_canonical(draft.event)
                                                       : repeatable_content(attempt.envelope);
  file_ = folder / (sha256(content + std::string(attempt.key.view())).hex() + ".envelope");
}

EnvelopePtr PendingEnvelope::load(const Digest& chain_id) const {
  const auto bytes = read_file(file_, kEnvelopeBytesMax);
  return bytes ? open_envelope(*bytes, chain_id).value_or(nullptr) : nullptr;
}

Result<void> PendingEnvelope::store(const SignedBytes& envelope) const {
  TRY(make_folder(file_.parent_path()));
  return replace_output_file(file_, envelope.bytes);
}

void PendingEnvelope::remove() const {
  std::error_code ignored;
  std::filesystem::remove(file_, ignored);
  if (!retry_file_.empty()) std::filesystem::remove(retry_file_, ignored);
}

}  // namespace kimberlite::cli
