#include "proto/log/block.h"

#include <google/protobuf/io/coded_stream.h>

#include <algorithm>
#include <limits>
#include <optional>

#include "kimberlite/v1/log.pb.h"
#include "proto/log/merkle_log.h"
#include "proto/messages/forms.h"
#include "proto/messages/strict.h"

namespace kimberlite {
namespace {

using google::protobuf::io::CodedInputStream;
using google::protobuf::io::CodedOutputStream;

constexpr char kAcceptedTag = 0x0a;  // field 1 of LogEntry, length-delimited
constexpr char kBlockTag = 0x12;     // field 2 of LogEntry, length-delimited

Digest digest_or_zero(const std::string& bytes) {
  return Digest::from_bytes(bytes).value_or(Digest{});
}

Result<void> check_record(const v1::BlockRecord& record) {
  if (Result<void> forms = check_forms(record); !forms)
    return fail(forms.error().reason, "block." + forms.error().field, std::move(forms.error().message));
  constexpr std::uint64_t kMax = std::numeric_limits<std::uint64_t>::max();
  if (record.count() >= kMax - record.first_index())
    return fail(Reason::FIELD_OUT_OF_RANGE, "block.count",
                "the block's entry count is too large: first_index + count + 1 must fit in 64 bits",
                "Do not trust this block. Get a new copy from another node.");
  if (!record.next_validators().empty() && digest_or_zero(record.next_validators()).is_zero())
    return fail(Reason::FIELD_OUT_OF_RANGE, "block.next_validators",
                "the block's hash of the next validators is all zeros, which is invalid",
                "A block that does not change the validators must omit this field. Get a new copy of the block from "
                "another node.");
  if (record.rescue() && record.next_validators().empty())
    return fail(Reason::MISSING_FIELD, "block.next_validators",
                "a disaster recovery block must name the validators of the next epoch, but this block does not",
                "Do not trust this block. Get a new copy from its source or from another node.");
  return {};
}

// Returns the content of `leaf` if it is exactly one canonical length-delimited field with this tag, and nullopt
// otherwise.
std::optional<std::string_view> only_field(std::string_view leaf, char tag) {
  constexpr std::size_t kLeafBytesMax = std::numeric_limits<int>::max();
  if (leaf.size() < 2 || leaf.size() > kLeafBytesMax || leaf.front() != tag) return std::nullopt;
  const std::string_view rest = leaf.substr(1);
  CodedInputStream input(reinterpret_cast<const std::uint8_t*>(rest.data()), static_cast<int>(rest.size()));
  std::uint32_t size = 0;
  if (!input.ReadVarint32(&size)) return std::nullopt;
  const auto header = static_cast<std::size_t>(input.CurrentPosition());
  if (header != CodedOutputStream::VarintSize32(size) || rest.size() - header != size) return std::nullopt;
  return rest.substr(header);
}

}  // namespace

std::string encode_block_leaf(const BlockHeader& header) {
  v1::LogEntry entry;
  v1::BlockRecord& record = *entry.mutable_block();
  record.set_chain_id(std::string(header.chain_id.view()));
  record.set_epoch(header.epoch.value);
  record.set_view(header.view.value);
  record.set_height(header.height.value);
  record.set_parent(std::string(header.parent.view()));
  record.set_time_ms(header.time_ms.value);
  record.set_proposer(header.proposer);
  record.set_first_index(header.first_index.value);
  record.set_count(header.count);
  record.set_events_root(std::string(header.events_root.view()));
  record.set_state_root(std::string(header.state_root.view()));
  record.set_validators(std::string(header.validators.view()));
  if (!header.next_validators.is_zero()) record.set_next_validators(std::string(header.next_validators.view()));
  record.set_rescue(header.is_recovery);
  return serialize_canonical(entry);
}

Result<BlockHeader> decode_block_leaf(std::string_view leaf) {
  v1::LogEntry entry;
  TRY(parse_strict(leaf, entry));
  if (!entry.has_block()) return fail(Reason::MALFORMED, "block", "the log entry is not a block record");
  const v1::BlockRecord& record = entry.block();
  TRY(check_record(record));
  BlockHeader header;
  header.chain_id = digest_or_zero(record.chain_id());
  header.epoch = Epoch{record.epoch()};
  header.view = View{record.view()};
  header.height = Height{record.height()};
  header.parent = digest_or_zero(record.parent());
  header.time_ms = TimeMs{record.time_ms()};
  header.proposer = record.proposer();
  header.first_index = LogIndex{record.first_index()};
  header.count = record.count();
  header.events_root = digest_or_zero(record.events_root());
  header.state_root = digest_or_zero(record.state_root());
  header.validators = digest_or_zero(record.validators());
  header.next_validators = digest_or_zero(record.next_validators());
  header.is_recovery = record.rescue();
  return header;
}

Digest block_digest(std::string_view leaf) {
  return leaf_hash(leaf);
}

std::string encode_accepted_leaf(std::string_view signed_envelope) {
  std::uint8_t size[5];
  const std::uint8_t* end =
      CodedOutputStream::WriteVarint32ToArray(static_cast<std::uint32_t>(signed_envelope.size()), size);
  std::string leaf;
  leaf.reserve(1 + sizeof size + signed_envelope.size());
  leaf.push_back(kAcceptedTag);
  leaf.append(reinterpret_cast<const char*>(size), static_cast<std::size_t>(end - size));
  return leaf.append(signed_envelope);
}

Result<std::string> decode_accepted_leaf(std::string_view leaf) {
  if (const auto envelope = only_field(leaf, kAcceptedTag); envelope && !envelope->empty())
    return std::string(*envelope);
  if (const auto record = only_field(leaf, kBlockTag); record && !record->empty()) return std::string();
  return fail(Reason::MALFORMED, "",
              "the log entry is neither an accepted envelope (a set of signed events) nor a block record");
}

}  // namespace kimberlite
