#include "proto/read_pass.h"

#include "kimberlite/v1/access.pb.h"
#include "proto/base/encoding.h"
#include "proto/forms.h"
#include "proto/strict.h"

namespace kimberlite {
namespace {

template <typename Message>
Result<Message> read(std::string_view bytes) {
  Message message;
  Result<void> good = parse_strict(bytes, message);
  if (good) good = check_forms(message);
  return good ? Result<Message>(std::move(message)) : std::unexpected(std::move(good.error()));
}

}  // namespace

std::string sign_read_pass(const SecretKey& key, const Digest& chain_id, std::string_view party, std::string_view node,
                           TimeMs until) {
  v1::ReadPass pass;
  pass.set_chain_id(std::string(chain_id.view()));
  pass.set_party(std::string(party));
  pass.set_node(std::string(node));
  pass.set_until_ms(until.value);
  v1::SignedReadPass outside;
  outside.set_payload(serialize_canonical(pass));
  outside.set_public_key(std::string(key.public_key().view()));
  outside.set_signature(std::string(key.sign_tagged(kReadPassTag, outside.payload()).view()));
  return to_base64(serialize_canonical(outside));
}

Result<ReadPass> open_read_pass(std::string_view text, const Digest& chain_id) {
  const auto bytes = from_base64(text);
  if (!bytes) return fail(Reason::MALFORMED, "pass", "a reader's pass is padded base64");
  TRY_ASSIGN(const auto outside, read<v1::SignedReadPass>(*bytes));
  TRY_ASSIGN(const auto pass, read<v1::ReadPass>(outside.payload()));
  if (pass.chain_id() != chain_id.view())
    return fail(Reason::WRONG_NETWORK, "pass",
                "it is for the network " + to_hex(pass.chain_id()) + ", this is " + chain_id.hex());
  const PublicKey key = PublicKey::from_bytes(outside.public_key()).value_or(PublicKey{});
  const Signature signature = Signature::from_bytes(outside.signature()).value_or(Signature{});
  if (!verify_tagged(key, kReadPassTag, outside.payload(), signature))
    return fail(Reason::BAD_SIGNATURE, "pass", "its signature is not that of key " + key.hex());
  return ReadPass{key, pass.party(), pass.node(), TimeMs{pass.until_ms()}};
}

}  // namespace kimberlite
