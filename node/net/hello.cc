#include "node/net/hello.h"

#include "kimberlite/v1/peer.pb.h"
#include "proto/base/release.h"
#include "proto/base/whole_number.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/messages/strict.h"

namespace kimberlite::net {

namespace {

constexpr std::string_view kRulesSeparator = ", rules ";

}  // namespace

std::string software_with_rules(std::string_view software, std::uint32_t rules) {
  return std::string(software).append(kRulesSeparator).append(std::to_string(rules));
}

std::string_view software_without_rules(std::string_view software) {
  return software.substr(0, software.rfind(kRulesSeparator));
}

std::uint32_t rules_version_in(std::string_view software) {
  const std::size_t word = software.rfind(kRulesSeparator);
  if (word == std::string_view::npos) return 1;
  const std::string_view digits = software.substr(word + kRulesSeparator.size());
  const auto rules = parse_whole_number<std::uint32_t>(digits);
  return rules && *rules > 0 ? *rules : 1;
}

std::string encode_hello(const Digest& chain_id, std::string_view software, TimeMs now, std::uint64_t final_height) {
  v1::PeerMessage message;
  v1::Hello& hello = *message.mutable_hello();
  hello.set_chain_id(chain_id.view().data(), Digest::kSize);
  hello.set_protocol(kPeerProtocol);
  hello.set_software(software.data(), software.size());
  hello.set_clock_ms(now.value);
  hello.set_final_height(final_height);
  return serialize_canonical(message);
}

std::string encode_refusing_hello(const Digest& chain_id) {
  v1::PeerMessage message;
  message.mutable_hello()->set_chain_id(chain_id.view().data(), Digest::kSize);
  message.mutable_hello()->set_protocol(kPeerProtocol + 1);
  return serialize_canonical(message);
}

Result<PeerHello> read_hello(std::string_view frame, const Digest& chain_id, TimeMs now) {
  v1::PeerMessage message;
  TRY(parse_strict(frame, message));
  if (!message.has_hello())
    return fail(Reason::MALFORMED, "hello",
                "the peer's first message is not a Hello, which must begin every connection",
                "Check that the peer's address is that of a Kimberlite node.");
  const v1::Hello& hello = message.hello();
  const auto their_chain = Digest::from_bytes(hello.chain_id());
  if (!their_chain)
    return fail(Reason::FIELD_OUT_OF_RANGE, "hello.chain_id",
                "the peer's chain id is not 32 bytes long, so it identifies no network",
                "The peer is faulty or runs an incompatible release.");
  if (*their_chain != chain_id) {
    return fail(Reason::WRONG_NETWORK, "hello.chain_id",
                "the peer is on network " + their_chain->hex() + ", but this node is on network " + chain_id.hex(),
                "Check the peer's address, and that both nodes use the same genesis document. " +
                    std::string(kGenesisLayoutAdvice));
  }
  if (hello.protocol() != kPeerProtocol) {
    return fail(Reason::WRONG_NETWORK, "hello.protocol",
                "the peer uses protocol version " + std::to_string(hello.protocol()) + ", but this node uses version " +
                    std::to_string(kPeerProtocol),
                "Upgrade the node that uses the older version.");
  }
  TRY(check_node_release(hello.software(), "hello.software"));
  if (hello.clock_ms() < 0) {
    return fail(Reason::FIELD_OUT_OF_RANGE, "hello.clock_ms",
                "the peer's clock shows a time before 1970 (" + std::to_string(hello.clock_ms()) + " ms)",
                "Ask the peer's operator to correct its clock.");
  }
  return PeerHello{hello.software(), hello.clock_ms() - now.value, hello.final_height(),
                   rules_version_in(hello.software())};
}

}  // namespace kimberlite::net
