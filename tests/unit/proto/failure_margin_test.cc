#include "proto/validators/failure_margin.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "proto/crypto/digest.h"

namespace kimberlite {
namespace {

TEST(FailureMargin, WarnsOnlyWhenTheNetworkHasJustItsQuorum) {
  // The failures that each size of network bears, from the quorums in the manual. The smallest never have a margin.
  const std::map<std::size_t, std::size_t> bearable{{1, 0}, {2, 0}, {4, 1}, {5, 1}, {6, 2}, {7, 2}, {10, 3}, {46, 15}};
  for (const auto& [size, failures] : bearable) {
    std::vector<Validator> all;
    for (std::size_t index = 0; index < size; ++index) {
      const std::string code{static_cast<char>('A' + index / 26), static_cast<char>('A' + index % 26)};
      all.push_back({code, *PublicKey::from_bytes(sha256(code).view())});
    }
    const ValidatorSet validators(all);
    for (std::vector<std::string> offline; offline.size() < size; offline.push_back(all[offline.size()].participant))
      EXPECT_EQ(margin_warning(validators, offline).starts_with(kNoMarginWarning),
                failures > 0 && offline.size() == failures)
          << offline.size() << " of " << size;
  }
}

}  // namespace
}  // namespace kimberlite
