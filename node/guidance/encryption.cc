#include "node/guidance/encryption.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "kimberlite/v1/recording.pb.h"
#include "node/guidance/rules_view.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"

namespace kimberlite::guidance {
namespace {

std::int64_t stated_cents(const google::protobuf::Message& event) {
  const google::protobuf::FieldDescriptor* field = price_field_of(*event.GetDescriptor());
  return field == nullptr ? 0 : event.GetReflection()->GetInt64(event, field);
}

/// Returns the event's goods lines, or nullopt if this kind of event has none.
std::optional<ledger::HsLines> goods_lines_of(const google::protobuf::Message& event) {
  const google::protobuf::FieldDescriptor* field = event.GetDescriptor()->FindFieldByName("hs_lines");
  if (field == nullptr) return std::nullopt;
  ledger::HsLines lines;
  for (int index = 0; index < event.GetReflection()->FieldSize(event, field); ++index)
    lines.Add()->CopyFrom(event.GetReflection()->GetRepeatedMessage(event, field, index));
  return lines;
}

/// Returns the amounts to encrypt, after the checks that the rules apply to plaintext.
Result<std::vector<std::int64_t>> amounts_to_encrypt(const google::protobuf::Message& event) {
  const std::optional<ledger::HsLines> lines = goods_lines_of(event);
  if (!lines) {
    TRY(ledger::require_value(stated_cents(event)));
    return std::vector{stated_cents(event)};
  }
  if (lines->empty()) return fail(Reason::MISSING_FIELD, "hs_lines", "this field is required");
  if (std::cmp_greater(lines->size(), kEncryptedAmountsMax))
    return fail(Reason::HS_NOT_ROUGH, "hs_lines", "there are more HS lines than codes for rough diamonds");
  TRY(ledger::require_declared_values(stated_cents(event), *lines));
  std::vector<std::int64_t> amounts;
  for (const v1::HsLine& line : *lines) amounts.push_back(line.value_cents());
  return amounts;
}

/// Returns the certificate that the event acts on. For a new one, only the fields that recipients_of() reads are set.
Result<v1::CertificateRecord> certificate_for(const ledger::Context& rules, const v1::Event& event,
                                              const EventContent& content) {
  v1::CertificateRecord certificate;
  if (event.has_certificate_issue()) {
    certificate.set_exporter(rules.signer.party());
    certificate.set_importer(event.certificate_issue().importer());
  } else if (content.kind->type == v1::CertificateRecordPrinted::descriptor()) {
    certificate.set_importer(rules.signer.party());
    certificate.set_printed_number(event_certificate_number(event));
  } else {
    return ledger::load_certificate(rules, event_certificate_number(event));
  }
  return certificate;
}

/// Returns the opened declared value if the event is a receipt that can repeat it. A side that has registered its first
/// viewing key since then gets a new value instead.
std::optional<OpenedValue> repeatable_value(const EncryptionContext& context, const EventContent& event,
                                            const v1::CertificateRecord& certificate, const Recipients& recipients) {
  const bool is_receipt = event.kind->type == v1::ReceiptConfirm::descriptor() ||
                          event.kind->type == v1::ReceiptRecordPrinted::descriptor();
  const v1::ConfidentialValue& declared = certificate.declared_value();
  if (!is_receipt || declared.importer_box().empty() != recipients.importer.public_key.empty()) return std::nullopt;
  std::optional<OpenedValue> opened = context.open(declared);
  return opened && opened->cents == stated_cents(*event.message) ? opened : std::nullopt;
}

/// Returns the path of the price whose removal loses information, for an event that cannot carry an encrypted value.
Result<std::string> dropped_price(const EncryptionContext& context, const v1::Event& event,
                                  const EventContent& content) {
  std::string field = find_plaintext_price(*content.kind, *content.message);
  if (!event.has_certificate_replace() && !event.has_receipt_acknowledge()) return field;
  v1::CertificateRecord certificate;
  const std::optional<std::string> stored = context.state.get(required_record_key(content));
  const std::optional<OpenedValue> declared =
      stored && certificate.ParseFromString(*stored) ? context.open(certificate.declared_value()) : std::nullopt;
  if (declared && declared->cents == stated_cents(*content.message)) return std::string();
  if (declared && event.has_certificate_replace())
    return fail(Reason::REPLACEMENT_DIFFERS, "value_cents", "the value differs from the lost certificate");
  return field;
}

}  // namespace

bool has_confidential_values(const StateReader& state) {
  const auto network = ledger::Transaction(state).find<v1::NetworkRecord>();
  return network && ledger::has_confidential_values(*network);
}

Result<Encrypted> encrypt_prices(const EncryptionContext& context, const v1::Event& event) {
  TRY_ASSIGN(const EventContent content, open_event(event));
  const EventKind& kind = *content.kind;
  if (kind.price_fields.empty() || !has_confidential_values(context.state)) return Encrypted{event};
  const std::string plaintext = find_plaintext_price(kind, *content.message);
  const bool is_encrypted = encrypted_value_of(kind, *content.message) != nullptr;
  if (plaintext.empty() && (is_encrypted || kind.encrypted_value_field == nullptr)) return Encrypted{event};
  if (is_encrypted)
    return fail(Reason::VALUE_NOT_ENCRYPTED, plaintext,
                "the event has both a plaintext value and an encrypted value. Give only one of them.");

  const std::unique_ptr<google::protobuf::Message> message(content.message->New());
  message->CopyFrom(*content.message);
  clear_prices(kind, *message);
  if (kind.encrypted_value_field == nullptr) {
    TRY_ASSIGN(std::string dropped, dropped_price(context, event, content));
    return Encrypted{make_event(*message), "", std::move(dropped)};
  }

  v1::KeyRecord signer;
  signer.set_party(context.party);
  RulesView rules(context.state, context.ledger_time, signer);
  TRY_ASSIGN(const v1::CertificateRecord certificate, certificate_for(rules.context(), event, content));
  if (plaintext.empty() && certificate.has_declared_value() && !context.open(certificate.declared_value()))
    return fail(Reason::MISSING_FIELD, "value_cents",
                "the declared value cannot be decrypted here, so it cannot be filled in. Give the value in US dollars, "
                "which the printed certificate shows.");
  TRY_ASSIGN(const std::vector<std::int64_t> amounts, amounts_to_encrypt(*content.message));
  const Recipients recipients = ledger::recipients_of(rules.context(), certificate);
  const std::optional<OpenedValue> repeated = repeatable_value(context, content, certificate, recipients);
  std::string seed = repeated ? repeated->seed : new_value_seed();
  message->GetReflection()
      ->MutableMessage(message.get(), kind.encrypted_value_field)
      ->CopyFrom(repeated
                     ? certificate.declared_value()
                     : encrypt_value(context.chain_id, event_certificate_number(event), amounts, seed, recipients));
  return Encrypted{make_event(*message), std::move(seed)};
}

}  // namespace kimberlite::guidance
