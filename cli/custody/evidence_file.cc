#include "cli/custody/evidence_file.h"

#include <absl/strings/str_join.h>

#include <vector>

#include "cli/home/home.h"
#include "cli/network/genesis_review.h"
#include "proto/genesis/genesis_copy.h"

namespace kimberlite::cli {

Result<std::string> compare_network(const GenesisDocument& genesis, const TrustedNetwork& trusted) {
  const auto other_network = [&](const std::string& source, const std::string& advice) {
    return fail(Reason::WRONG_NETWORK, "genesis",
                "the file is for the network with the fingerprint " + genesis.chain_id.hex() +
                    ", which is not the network of " + source,
                advice);
  };
  std::vector<std::string> sources;
  if (!trusted.fingerprint.empty()) {
    const auto chain_id = Digest::from_hex(ungrouped_fingerprint(trusted.fingerprint));
    if (!chain_id)
      return fail(Reason::BAD_REQUEST, "--fingerprint", "a fingerprint has 64 hexadecimal digits",
                  "Copy all of it, in quotes if it has spaces.");
    if (*chain_id != genesis.chain_id) return other_network("--fingerprint", "Do not trust this file.");
    sources.emplace_back("--fingerprint");
  }
  if (!trusted.genesis_file.empty()) {
    TRY_ASSIGN(const GenesisDocument own, load_genesis(trusted.genesis_file));
    if (!genesis_in_layout_of(own, genesis.chain_id.hex()))
      return other_network(trusted.genesis_file,
                           "If you expect another network, pass its fingerprint with --fingerprint. Otherwise do not "
                           "trust this file.");
    sources.push_back(trusted.genesis_file);
  }
  return absl::StrJoin(sources, " and ");
}

}  // namespace kimberlite::cli
