// Fuzzes what clients and peers send about documents: ids, ranges, the beginning of a file, and peer messages.
#include "proto/messages/document.h"

#include "edits.h"
#include "node/api/http/http_documents.h"
#include "node/runtime/documents/peer_channel.h"
#include "proto/base/assert.h"
#include "proto/messages/strict.h"

namespace {

using namespace kimberlite;

void check_document_id(const std::optional<DocumentId>& id) {
  if (!id) return;
  KIMBERLITE_ASSERT(id->party.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ") == std::string::npos,
                    "a party is safe as a folder's name");
  KIMBERLITE_ASSERT(DocumentId::parse(id->text()) == id, "an id survives its text form");
}

void check_byte_range(const std::string& header, std::uint64_t bytes) {
  const auto range = api::parse_byte_range(header, bytes);
  KIMBERLITE_ASSERT(!range || (range->first <= range->end && range->end <= bytes), "a range lies within the file");
}

void check_document_frame(const std::string& frame) {
  if (!runtime::documents::is_document_frame(frame)) return;
  if (const auto decoded = runtime::documents::decode_document_frame(frame)) check_document_id(decoded->first);
}

std::string sample_document_frame() {
  v1::PeerMessage message;
  message.mutable_document()->set_party("BW");
  message.mutable_document()->set_digest(std::string(Digest::kSize, 'd'));
  message.mutable_document()->mutable_piece()->set_data("piece");
  return serialize_canonical(message);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text = fuzz::text_of(data, size);
  check_document_id(DocumentId::parse(fuzz::apply_edits("WDC-" + std::string(64, 'a'), data, size)));
  check_byte_range("bytes=" + text, size);
  check_byte_range(fuzz::apply_edits("bytes=18446744073709551614-18446744073709551615", data, size), kDocumentBytesMax);
  check_document_frame(text);
  check_document_frame(fuzz::apply_edits(sample_document_frame(), data, size));
  KIMBERLITE_ASSERT(guess_document_type(text) != v1::DOCUMENT_TYPE_UNSPECIFIED, "every file has a type");
  const std::string key = "kimberlite-key-v1 " + std::string(43, 'A') + "=\n";
  KIMBERLITE_ASSERT(!check_not_a_key_file(key + text), "no later content hides a key");
  static_cast<void>(check_not_a_key_file(text));
  return 0;
}
