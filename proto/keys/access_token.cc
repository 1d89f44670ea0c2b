#include "proto/keys/access_token.h"

#include <absl/strings/match.h>

#include "kimberlite/v1/access.pb.h"
#include "proto/base/encoding.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/messages/forms.h"
#include "proto/messages/strict.h"

namespace kimberlite {
namespace {

template <typename Message>
Result<Message> parse_with_forms(std::string_view bytes) {
  Message message;
  Result<void> good = parse_strict(bytes, message);
  if (good) good = check_forms(message);
  return good ? Result<Message>(std::move(message)) : std::unexpected(std::move(good.error()));
}

}  // namespace

std::string sign_access_token(const SecretKey& key, const Digest& chain_id, std::string_view party,
                              std::string_view node, TimeMs until) {
  v1::ReadPass token;
  token.set_chain_id(std::string(chain_id.view()));
  token.set_party(std::string(party));
  token.set_node(std::string(node));
  token.set_until_ms(until.value);
  v1::SignedReadPass signed_token;
  signed_token.set_payload(serialize_canonical(token));
  signed_token.set_public_key(std::string(key.public_key().view()));
  signed_token.set_signature(std::string(key.sign_tagged(kAccessTokenTag, signed_token.payload()).view()));
  return to_base64(serialize_canonical(signed_token));
}

Result<AccessToken> open_access_token(std::string_view text, const Digest& chain_id) {
  const auto bytes = from_base64(text);
  if (!bytes) return fail(Reason::MALFORMED, "pass", "the access token is not valid base64 with padding");
  TRY_ASSIGN(const auto signed_token, parse_with_forms<v1::SignedReadPass>(*bytes));
  TRY_ASSIGN(const auto token, parse_with_forms<v1::ReadPass>(signed_token.payload()));
  if (token.chain_id() != chain_id.view())
    return fail(
        Reason::WRONG_NETWORK, "pass",
        "the access token is for network " + to_hex(token.chain_id()) + ", but this is network " + chain_id.hex(),
        "Use this network's genesis document. " + std::string(kGenesisLayoutAdvice));
  const PublicKey key = PublicKey::from_bytes(signed_token.public_key()).value_or(PublicKey{});
  const Signature signature = Signature::from_bytes(signed_token.signature()).value_or(Signature{});
  if (!verify_tagged(key, kAccessTokenTag, signed_token.payload(), signature))
    return fail(Reason::BAD_SIGNATURE, "pass", "the access token's signature is not valid for key " + key.hex());
  return AccessToken{key, token.party(), token.node(), TimeMs{token.until_ms()}};
}

std::string_view bearer_token(std::string_view authorization) {
  const bool is_bearer =
      absl::StartsWithIgnoreCase({authorization.data(), authorization.size()}, {kBearer.data(), kBearer.size()});
  return is_bearer ? authorization.substr(kBearer.size()) : std::string_view();
}

}  // namespace kimberlite
