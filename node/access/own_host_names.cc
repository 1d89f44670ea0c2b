#include "node/access/own_host_names.h"

#include <netdb.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/asio/ip/address.hpp>
#include <cstdio>
#include <cstring>
#include <memory>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/access/reader_addresses.h"
#include "node/ledger/transaction.h"
#include "proto/base/http_url.h"

namespace kimberlite::access {
namespace {

namespace ip = boost::asio::ip;

constexpr std::string_view kThisMachine = "localhost";

std::string normalized_host(std::string_view host) {
  if (host.ends_with('.')) host.remove_suffix(1);
  std::string name(host);
  std::ranges::transform(name, name.begin(),
                         [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });
  return name;
}

bool is_address(const std::string& host) {
  boost::system::error_code error;
  ip::make_address(host, error);
  return !error;
}

/// Returns the first address of an entry in the hosts file.
ip::address address_of(const hostent& entry) {
  if (entry.h_addrtype == AF_INET && entry.h_length == sizeof(ip::address_v4::bytes_type)) {
    ip::address_v4::bytes_type bytes{};
    std::memcpy(bytes.data(), entry.h_addr_list[0], bytes.size());
    return ip::address_v4(bytes);
  }
  ip::address_v6::bytes_type bytes{};
  if (entry.h_addrtype == AF_INET6 && entry.h_length == sizeof bytes)
    std::memcpy(bytes.data(), entry.h_addr_list[0], bytes.size());
  return ip::address_v6(bytes);
}

/// Returns this machine's host name and its names in the hosts file. DNS is not used, because an attacker may control
/// it.
std::vector<std::string> names_of_machine() {
  std::vector<std::string> names;
  std::array<char, 256> name{};
  if (gethostname(name.data(), name.size() - 1) == 0) names.emplace_back(name.data());
  const ReaderAddresses here = ReaderAddresses::parse("local").value();
  sethostent(0);
  while (const hostent* entry = gethostent()) {
    if (entry->h_addr_list[0] == nullptr || !here.contains(address_of(*entry))) continue;
    names.emplace_back(entry->h_name);
    for (char** alias = entry->h_aliases; *alias != nullptr; ++alias) names.emplace_back(*alias);
  }
  endhostent();
  return names;
}

bool certificate_has_host(const std::filesystem::path& certificate, const std::string& host) {
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file(std::fopen(certificate.c_str(), "r"), std::fclose);
  if (!file) return false;
  const std::unique_ptr<X509, decltype(&X509_free)> read(PEM_read_X509(file.get(), nullptr, nullptr, nullptr),
                                                         X509_free);
  return read && X509_check_host(read.get(), host.data(), host.size(), 0, nullptr) == 1;
}

template <typename Entries>
bool names_host(const Entries& nodes, const std::string& participant, const std::string& host) {
  return std::ranges::any_of(nodes, [&](const v1::ValidatorEntry& node) {
    const auto address = parse_http_authority(node.node_address());
    return node.participant() == participant && address && normalized_host(address->host) == host;
  });
}

}  // namespace

OwnHostNames::OwnHostNames(const std::vector<std::string>& settings, std::filesystem::path certificate)
    : certificate_(std::move(certificate)) {
  names_.emplace(kThisMachine);
  for (const std::string& name : settings) names_.insert(normalized_host(name));
  for (const std::string& name : names_of_machine()) names_.insert(normalized_host(name));
}

bool OwnHostNames::contains(std::string_view host, const StateReader& state, const std::string& participant) const {
  const std::string name = normalized_host(host);
  if (is_address(name) || names_.contains(name)) return true;
  const ledger::Transaction records(state);
  const auto validators = records.find<v1::ValidatorsRecord>();
  const auto candidates = records.find<v1::CandidatesRecord>();
  if (validators && names_host(validators->validators(), participant, name)) return true;
  if (candidates && names_host(candidates->nodes(), participant, name)) return true;
  return !certificate_.empty() && certificate_has_host(certificate_, name);
}

}  // namespace kimberlite::access
