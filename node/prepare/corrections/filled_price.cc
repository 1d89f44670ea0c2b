#include "node/prepare/corrections/filled_price.h"

#include <cstdint>
#include <string>

#include "kimberlite/v1/corrections.pb.h"
#include "node/ledger/corrections/proposals.h"
#include "node/ledger/transaction.h"
#include "node/prepare/corrections/defaults.h"
#include "proto/base/formats.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/text/bare_entries.h"

namespace kimberlite::prepare {
namespace {

/// Returns the price that completion filled in for encryption, or 0.
std::int64_t filled_cents(const v1::Event& completed, const boost::json::object& typed) {
  const auto content = open_event(completed);
  const auto is_typed = [&](const char* name) {
    return typed.contains(name) && !typed.at(name).is_null() && !is_unpriced_line(typed.at(name));
  };
  // The total and the goods lines must agree, so typing either one fixes the price.
  if (!content || content->kind->encrypted_value_field == nullptr || is_typed("usd") || is_typed("hs")) return 0;
  const google::protobuf::FieldDescriptor* price = price_field_of(*content->kind->type);
  if (price == nullptr || field_option(*price).default_() == v1::FieldOption::NOTHING) return 0;
  return content->message->GetReflection()->GetInt64(*content->message, price);
}

/// A value opens only with the number for which it was encrypted, so this needs no proof.
bool was_declared_for(const StateReader& stated, const std::string& id, std::int64_t cents, const ValueOpener& open) {
  const auto certificate = ledger::Transaction(stated).find<v1::CertificateRecord>(id);
  if (!certificate || printed_number_of(certificate->declared_value().number()) != printed_number_of(id)) return false;
  const auto opened = open(certificate->declared_value());
  return opened && opened->cents == cents;
}

}  // namespace

Result<void> check_filled_price(const StateReader& stated, const StateReader& proven, const v1::Event& completed,
                                const boost::json::object& typed, const ValueOpener& open) {
  const std::int64_t cents = filled_cents(completed, typed);
  if (cents == 0) return {};
  const std::string id = event_certificate_number(completed);
  const bool is_own = was_declared_for(stated, id, cents, open);
  // A correction must not restore an earlier price either.
  if (is_own && !ledger::proposes_correction(*open_event(completed)->message)) return {};
  auto certificate = ledger::Transaction(proven).find<v1::CertificateRecord>(id);
  if (certificate) reveal_prices(*certificate, open);
  v1::CorrectReceipt receipt;
  completed.other().UnpackTo(&receipt);
  if (certificate ? cents == certificate->value_cents() ||
                        cents == restated_receipt(*certificate, receipt.supplement()).value_cents()
                  : is_own)
    return {};
  return fail(Reason::UNAVAILABLE, "value_cents",
              "the node gave a value that the certificate's proof does not confirm, so it was not encrypted",
              "Try again, or state the value in US dollars.");
}

}  // namespace kimberlite::prepare
