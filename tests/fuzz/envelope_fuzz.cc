// Fuzzes envelopes. An envelope that parses must be canonical, keep its bytes and id, and fail verification only for a
// bad signature. The input is used both as a signed envelope and as a payload that the target signs.
#include "edits.h"
#include "kimberlite/v1/envelope.pb.h"
#include "proto/base/assert.h"
#include "proto/log/block.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"
#include "samples.h"

namespace {

using namespace kimberlite;

void check_opened(const std::string& bytes) {
  const auto opened = open_envelope_unverified(bytes, test::sample_chain_id());
  const auto verified = open_envelope(bytes, test::sample_chain_id());
  if (!opened) {
    KIMBERLITE_ASSERT(!verified && verified.error().reason == opened.error().reason,
                      "opening with and without verification fails for the same reason");
    KIMBERLITE_ASSERT(!opened.error().message.empty(), "an error has a message");
    return;
  }
  const OpenedEnvelope& envelope = **opened;
  KIMBERLITE_ASSERT(envelope.signed_bytes() == bytes, "the signed bytes are preserved");
  KIMBERLITE_ASSERT(envelope.id() == envelope_id(bytes), "the id is computed from the signed bytes");
  KIMBERLITE_ASSERT(verified || verified.error().reason == Reason::BAD_SIGNATURE,
                    "only the signature check can still fail");
  KIMBERLITE_ASSERT(decode_accepted_leaf(encode_accepted_leaf(bytes)) == bytes, "the leaf holds the envelope");
  for (const v1::Event& event : envelope.envelope().events())
    KIMBERLITE_ASSERT(!event_name(event).empty(), "every event has a name");
}

std::string signed_by_us(const std::string& payload) {
  static const SecretKey key = test::sample_key(1);
  v1::SignedEnvelope signed_envelope;
  signed_envelope.set_payload(payload);
  signed_envelope.set_public_key(std::string(key.public_key().view()));
  signed_envelope.set_signature(std::string(key.sign_tagged(kEnvelopeSignatureTag, payload).view()));
  return serialize_canonical(signed_envelope);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string input = fuzz::text_of(data, size);
  check_opened(input);
  const std::string bytes = signed_by_us(input);
  check_opened(bytes);
  const auto opened = open_envelope(bytes, test::sample_chain_id());
  if (opened) KIMBERLITE_ASSERT(serialize_canonical((*opened)->envelope()) == input, "one value has one encoding");
  return 0;
}
