#include "node/guidance/corrections/filled_price.h"

#include <cstdint>

#include "kimberlite/v1/recording.pb.h"
#include "node/ledger/corrections/proposals.h"
#include "node/ledger/transaction.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"

namespace kimberlite::guidance {

Result<void> check_filled_price(const StateReader& proven, const v1::Event& completed, const boost::json::object& typed,
                                const ValueOpener& open) {
  const auto content = open_event(completed);
  // The total and the goods lines must agree, so typing either one fixes the price.
  if (!content || typed.contains("usd") || typed.contains("hs") || !ledger::proposes_correction(*content->message) ||
      completed.other().Is<v1::CertificateRecordPrinted>())
    return {};
  const google::protobuf::FieldDescriptor* price = price_field_of(*content->kind->type);
  const std::int64_t cents =
      price == nullptr ? 0 : content->message->GetReflection()->GetInt64(*content->message, price);
  if (cents == 0) return {};
  auto certificate = ledger::Transaction(proven).find<v1::CertificateRecord>(event_certificate_number(completed));
  if (certificate) reveal_prices(*certificate, open);
  if (certificate && (cents == certificate->value_cents() || cents == certificate->received_value_cents())) return {};
  return fail(Reason::UNAVAILABLE, "value_cents",
              "the node gave a value that the certificate's proof does not confirm, so it was not encrypted. Try "
              "again, or state the value in US dollars.");
}

}  // namespace kimberlite::guidance
