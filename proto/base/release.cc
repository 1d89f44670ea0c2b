#include "proto/base/release.h"

#include <boost/version.hpp>

namespace kimberlite {

std::string_view release_version() {
  return KIMBERLITE_RELEASE;
}

// Only the two programs link the generated definition, so that a new commit does not relink every test.
[[gnu::weak]] std::string_view source_commit() {
  return "unknown";
}

std::string version_text(std::string_view program) {
  return std::string(program) + ' ' + std::string(release_version()) + "\nwith Boost " +
         std::to_string(BOOST_VERSION / 100'000) + '.' + std::to_string(BOOST_VERSION / 100 % 1'000) + '.' +
         std::to_string(BOOST_VERSION % 100) + " compiled in\ncommit " + std::string(source_commit());
}

}  // namespace kimberlite
