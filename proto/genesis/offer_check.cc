#include "proto/genesis/offer_check.h"

#include <absl/strings/ascii.h>
#include <arpa/inet.h>
#include <netinet/in.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <vector>

#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/formats.h"
#include "proto/base/host_port.h"
#include "proto/base/utf8.h"
#include "proto/genesis/genesis_check.h"

namespace kimberlite {
namespace {

constexpr std::string_view kUnspecifiedHost = "is an unspecified address, on which a node can only listen";
constexpr std::string_view kMulticastHost = "is a multicast or broadcast address";
constexpr std::string_view kMalformedHost = "has neither a valid host name nor a valid IP address";

/// The canonical spelling of a host, or why no node can connect to it.
using CanonicalHost = std::expected<std::string, std::string_view>;

std::string ip_address_text(int family, const void* address) {
  std::array<char, INET6_ADDRSTRLEN> text{};
  return inet_ntop(family, address, text.data(), text.size());
}

CanonicalHost canonical_ipv4(const in_addr& address) {
  const std::uint32_t number = ntohl(address.s_addr);
  if (number >> 24 == 0) return std::unexpected(kUnspecifiedHost);
  if (IN_MULTICAST(number) || number == INADDR_BROADCAST) return std::unexpected(kMulticastHost);
  return ip_address_text(AF_INET, &address);
}

CanonicalHost canonical_host(std::string host) {
  absl::AsciiStrToLower(&host);
  const std::size_t zone = std::min(host.find('%'), host.size());
  if (in6_addr six{}; inet_pton(AF_INET6, host.substr(0, zone).c_str(), &six) == 1) {
    if (IN6_IS_ADDR_V4MAPPED(&six)) return canonical_ipv4({six.s6_addr32[3]});
    if (IN6_IS_ADDR_UNSPECIFIED(&six)) return std::unexpected(kUnspecifiedHost);
    if (IN6_IS_ADDR_MULTICAST(&six)) return std::unexpected(kMulticastHost);
    return ip_address_text(AF_INET6, &six) + host.substr(zone);
  }
  if (host.ends_with('.')) host.pop_back();
  if (host == "localhost") host = "127.0.0.1";
  // Like the resolver, inet_aton also accepts short, octal and hexadecimal forms, such as 0 and 127.1.
  if (in_addr four{}; inet_aton(host.c_str(), &four) != 0) return canonical_ipv4(four);
  const bool is_name = host.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.") == std::string::npos &&
                       host.find_first_not_of("0123456789.") != std::string::npos && !host.starts_with('.') &&
                       !host.ends_with('.') && !host.contains("..");
  if (!is_name) return std::unexpected(kMalformedHost);
  return host;
}

/// Converts a path such as "participants[0].bodies[1].holder" into the words of the `offer` command, with the value
/// that identifies the entry.
std::string offer_field_name(const v1::Genesis& offer, std::string_view path) {
  const v1::GenesisParticipant& own = offer.participants(0);
  if (constexpr std::string_view kOwn = "participants[0]."; path.starts_with(kOwn)) path.remove_prefix(kOwn.size());
  if (path == "code") return "code " + quoted_excerpt(own.code());
  std::string name(path);
  const auto name_entry = [&](const std::string& list, const std::string& kind, const auto& entries, auto id) {
    for (int index = 0; index < entries.size(); ++index) {
      const std::string entry = list + "[" + std::to_string(index) + "]";
      if (!path.starts_with(entry)) continue;
      const std::string field(path.substr(std::min(path.size(), entry.size() + 1)));
      name = kind + " " + quoted_excerpt(id(entries[index]));
      if (!field.empty() && field != kind && field != "holder") name.append(", ").append(field);
    }
  };
  name_entry("bodies", "office", own.bodies(), [](const auto& key) { return key.holder(); });
  name_entry("traders", "trader", own.traders(), [](const auto& key) { return key.holder(); });
  name_entry("lots", "lot", offer.lots(), [](const auto& lot) { return lot.lot(); });
  name_entry("prefixes", "prefix", offer.prefixes(), [](const auto& prefix) { return prefix.prefix(); });
  return name;
}

}  // namespace

Result<std::string> canonical_node_address(std::string_view address, const std::string& field) {
  const auto unusable = [&](std::string_view why) {
    return fail(Reason::BAD_CONFIGURATION, field, quoted_excerpt(address).append(" ").append(why),
                "Give the address at which the other nodes reach this node, such as node.example:7100.");
  };
  TRY_ASSIGN(const HostPort parsed, parse_host_port(address, field));
  if (!is_host_port(address))
    return unusable("must be HOST:PORT in ASCII without spaces, with a port from 1 to 65535 and brackets around IPv6");
  const CanonicalHost host = canonical_host(parsed.host);
  if (!host) return unusable(host.error());
  return HostPort{*host, parsed.port}.to_string();
}

Result<void> check_offer(v1::Genesis offer, std::uint32_t rules, const std::string& file) {
  offer.set_rules(rules);
  v1::GenesisParticipant& own = *offer.mutable_participants(0);
  std::vector<std::string> errors;
  if (!own.node_address().empty()) {
    if (const auto address = canonical_node_address(own.node_address(), file); !address) {
      errors.push_back("address: " + address.error().message.text());
      own.clear_node_address();  // Report it only once.
    }
  }
  if (!is_utf8(own.name())) errors.emplace_back("name: must be valid UTF-8");
  for (const internal::GenesisFault& fault : internal::check_genesis_part(offer))
    errors.push_back(offer_field_name(offer, fault.path) + ": " + fault.what);
  if (errors.empty()) return {};
  std::string message = "the offer of " + quoted_excerpt(own.code()) + " has " + std::to_string(errors.size()) +
                        (errors.size() == 1 ? " error:" : " errors:");
  for (const std::string& error : errors | std::views::take(internal::kGenesisFaultsMax))
    message.append("\n").append(error);
  return fail(Reason::BAD_CONFIGURATION, file,
              message + "\nThe participant must run `kimberlite offer` again with corrected values", Remedy::none());
}

}  // namespace kimberlite
