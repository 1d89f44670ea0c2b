// The host names that a node accepts as its own in HTTP requests. Checking them prevents DNS rebinding, in which a web
// site points its own name at the node's address so that its page can read from a trusted browser. Thread-safe.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "proto/state/state_reader.h"

namespace kimberlite::access {

class OwnHostNames {
 public:
  /// The list `settings` holds the hosts from the node's configuration, and may include IP addresses. The file
  /// `certificate` is the node's TLS certificate in PEM format; the path may be empty. The machine's host name and its
  /// names in the hosts file are accepted too.
  OwnHostNames(const std::vector<std::string>& settings, std::filesystem::path certificate);

  /// Returns true if `host`, given without a port, is an IP address or a name of this machine or node. The node's names
  /// come from the settings, the TLS certificate, and the node addresses of `participant` in `state`. Letter case and a
  /// trailing dot are ignored.
  [[nodiscard]] bool contains(std::string_view host, const StateReader& state, const std::string& participant) const;

 private:
  std::set<std::string, std::less<>> names_;  ///< In lower case.
  std::filesystem::path certificate_;
};

}  // namespace kimberlite::access
