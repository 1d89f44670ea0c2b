#include "node/api/caller.h"

#include <string>

namespace kimberlite::api {
namespace {

/// Returns the text between the first occurrence of `first` and the last occurrence of `last`, or an empty view.
std::string_view between(std::string_view text, std::string_view first, std::string_view last) {
  const auto begin = text.find(first);
  const auto end = text.rfind(last);
  if (begin == std::string_view::npos || end == std::string_view::npos || end < begin + first.size()) return {};
  return text.substr(begin + first.size(), end - begin - first.size());
}

/// Returns true for loopback addresses and for the private networks of RFC 1918 and RFC 4193.
bool is_private(const boost::asio::ip::address& address) {
  namespace ip = boost::asio::ip;
  if (address.is_loopback()) return true;
  if (address.is_v6() && !address.to_v6().is_v4_mapped()) return (address.to_v6().to_bytes()[0] & 0xfe) == 0xfc;
  const auto bytes =
      (address.is_v4() ? address.to_v4() : ip::make_address_v4(ip::v4_mapped, address.to_v6())).to_bytes();
  return bytes[0] == 127 || bytes[0] == 10 || (bytes[0] == 172 && (bytes[1] & 0xf0) == 16) ||
         (bytes[0] == 192 && bytes[1] == 168);
}

}  // namespace

boost::asio::ip::address client_address(const boost::asio::ip::address& caller, std::string_view forwarded_for) {
  if (!is_private(caller)) return caller;
  std::string_view last = forwarded_for.substr(forwarded_for.rfind(',') + 1);
  while (last.starts_with(' ')) last.remove_prefix(1);
  boost::system::error_code error;
  const auto forwarded = boost::asio::ip::make_address(std::string(last), error);
  return error ? caller : forwarded;
}

boost::asio::ip::address parse_peer_address(std::string_view peer) {
  std::string_view host = between(peer, "ipv4:", ":");
  if (host.empty()) host = between(peer, "%5B", "%5D");  // percent-encoded brackets
  if (host.empty()) host = between(peer, "[", "]");
  boost::system::error_code none;
  return boost::asio::ip::make_address(std::string(host), none);
}

}  // namespace kimberlite::api
