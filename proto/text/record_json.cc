#include "proto/text/record_json.h"

#include <array>

#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite {

using google::protobuf::Message;

Result<std::unique_ptr<Message>> parse_state_value(std::string_view key, std::string_view value) {
  const RecordKind* kind = record_kind_of_key(key);
  if (kind == nullptr)
    return fail(Reason::BAD_REQUEST, std::string(key), "this release does not support records of this kind",
                "Check the record's key, or upgrade this program.");
  std::unique_ptr<Message> message(
      google::protobuf::MessageFactory::generated_factory()->GetPrototype(kind->type)->New());
  if (!message->ParseFromArray(value.data(), static_cast<int>(value.size())))
    return fail(Reason::MALFORMED, std::string(key),
                "the data stored under this key is not a valid ledger record of the expected kind");
  return message;
}

boost::json::object record_to_json(const Message& record) {
  using Certificate = v1::CertificateRecord;
  constexpr std::array<int, 3> kReceipt{Certificate::kReceivedCenticaratsFieldNumber,
                                        Certificate::kReceivedValueCentsFieldNumber,
                                        Certificate::kReceivedParcelsFieldNumber};
  constexpr std::array<int, 2> kConfidentialReceipt{Certificate::kReceivedCenticaratsFieldNumber,
                                                    Certificate::kReceivedParcelsFieldNumber};
  if (record.GetDescriptor() == v1::ProvenTotalRecord::descriptor())
    return message_to_json(record, std::array<int, 1>{v1::ProvenTotalRecord::kValueCentsFieldNumber});
  const auto* certificate = dynamic_cast<const Certificate*>(&record);
  if (certificate == nullptr || certificate->received_ms() == 0) return message_to_json(record);
  // If the values are confidential, 0 dollars mean that the value is unknown.
  return certificate->has_declared_value() ? message_to_json(record, kConfidentialReceipt)
                                           : message_to_json(record, kReceipt);
}

}  // namespace kimberlite
