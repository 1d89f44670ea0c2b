#include "node/runtime/documents/peer_channel.h"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include <vector>

#include "node/access/read_access.h"
#include "node/runtime/documents/file_io.h"
#include "proto/messages/strict.h"

namespace kimberlite::runtime::documents {
namespace {

/// No message is added to a catch-up queue of this size. The log is more urgent, and every query is repeated.
constexpr std::size_t kDocumentBacklogBytesMax = 4 * kPieceBytes;

}  // namespace

bool is_document_frame(std::string_view frame) {
  using google::protobuf::internal::WireFormatLite;
  google::protobuf::io::CodedInputStream in(reinterpret_cast<const std::uint8_t*>(frame.data()),
                                            static_cast<int>(frame.size()));
  return WireFormatLite::GetTagFieldNumber(in.ReadTag()) == v1::PeerMessage::kDocumentFieldNumber;
}

Result<std::pair<DocumentId, v1::DocumentMessage>> decode_document_frame(std::string_view frame) {
  v1::PeerMessage message;
  TRY(parse_strict(frame, message));
  std::optional<DocumentId> id = DocumentId::from_fields(message.document().party(), message.document().digest());
  if (!id || message.document().kind_case() == v1::DocumentMessage::KIND_NOT_SET)
    return fail(Reason::MALFORMED, "document", "a message about a document must have a party, a digest and a kind");
  return std::pair(*std::move(id), std::move(*message.mutable_document()));
}

v1::DocumentMessage query_message() {
  v1::DocumentMessage message;
  message.mutable_query();
  return message;
}

v1::DocumentMessage holding_message(bool has_file) {
  v1::DocumentMessage message;
  message.mutable_holding()->set_has_file(has_file);
  return message;
}

void PeerChannel::connected(std::size_t peer) {
  const net::PeerState known = network_.states().at(peer);
  peers_.insert_or_assign(peer, Peer{known.participant, known.key});
}

bool PeerChannel::is_eligible(std::size_t peer) {
  const auto found = peers_.find(peer);
  if (found == peers_.end()) return false;
  Peer& known = found->second;
  const storage::Tip& tip = state_->tip();
  if (known.checked_at != tip.height) {
    const auto holder = access::holder_of_key(known.key, known.participant, *state_, tip.block_time_ms);
    known.is_eligible = holder && holder->role == access::KeyRole::kGovernment;
    known.checked_at = tip.height;
  }
  return known.is_eligible;
}

bool PeerChannel::is_idle(std::size_t peer) const {
  return network_.backlog(peer, net::Priority::kCatchUp) == 0;
}

std::string PeerChannel::name_of(std::size_t peer) const {
  const auto found = peers_.find(peer);
  return found == peers_.end() ? "?" : found->second.participant;
}

void PeerChannel::send(std::size_t peer, const DocumentId& id, v1::DocumentMessage message) {
  if (!is_eligible(peer) || network_.backlog(peer, net::Priority::kCatchUp) >= kDocumentBacklogBytesMax) return;
  message.set_party(id.party);
  message.set_digest(std::string(id.digest.view()));
  v1::PeerMessage frame;
  *frame.mutable_document() = std::move(message);
  network_.send(peer, net::Priority::kCatchUp, std::make_shared<const std::string>(serialize_canonical(frame)));
}

void PeerChannel::broadcast(const DocumentId& id, const v1::DocumentMessage& message) {
  for (const auto& [peer, known] : peers_) send(peer, id, message);
}

}  // namespace kimberlite::runtime::documents
