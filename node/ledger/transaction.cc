#include "node/ledger/transaction.h"

#include <google/protobuf/message.h>

#include <utility>

#include "proto/base/assert.h"
#include "proto/crypto/digest.h"
#include "proto/messages/strict.h"

namespace kimberlite::ledger {
namespace {

constexpr std::string_view kSaltTag = "kimberlite/v1/salt\n";
constexpr std::size_t kSaltBytes = 16;
/// The protobuf tag and length that precede a salt. The salt is always the last field of a serialized record.
constexpr std::string_view kSaltHead = "\xa2\x06\x10";

void renew_salt(const google::protobuf::Message& record, const Digest& salt, std::string& bytes) {
  const auto* field = record.GetDescriptor()->FindFieldByName("salt");
  if (field == nullptr) return;
  if (record.GetReflection()->HasField(record, field)) bytes.resize(bytes.size() - kSaltHead.size() - kSaltBytes);
  bytes.append(kSaltHead).append(salt.view().substr(0, kSaltBytes));
}

}  // namespace

bool Transaction::contains(std::string_view key) const {
  if (writes_.contains(key)) return true;
  const std::optional<std::string> value = base_.get(key);
  count_access(value ? value->size() : 0);
  return value.has_value();
}

void Transaction::store(std::string key, const google::protobuf::Message& record) {
  std::string bytes = serialize_canonical(record);
  if (!signature_.empty()) renew_salt(record, sha256(kSaltTag, signature_, key), bytes);
  count_access(bytes.size());
  writes_.insert_or_assign(std::move(key), std::move(bytes));
}

void Transaction::count_access(std::size_t record_bytes) const {
  work_bytes_ += kRecordAccessBytes + record_bytes;
}

Result<void> Transaction::check_work() const {
  if (work_bytes_ <= kEnvelopeWorkBytesMax) return {};
  return fail(Reason::TOO_COSTLY, "",
              "this submission is too large to process at once, because it involves more than the limit of " +
                  std::to_string(kEnvelopeWorkBytesMax) + " bytes of records",
              "Send fewer events at a time, or list fewer sources on the certificate.");
}

bool Transaction::read(std::string_view key, google::protobuf::Message& record) const {
  if (const auto written = writes_.find(key); written != writes_.end()) {
    count_access(written->second.size());
    KIMBERLITE_ASSERT(record.ParseFromString(written->second), "a record that an event handler wrote can be parsed");
    return true;
  }
  const std::optional<std::string> value = base_.get(key);
  count_access(value ? value->size() : 0);
  if (!value) return false;
  KIMBERLITE_ASSERT(record.ParseFromString(*value), "every value in the state can be parsed as its record type");
  return true;
}

}  // namespace kimberlite::ledger
