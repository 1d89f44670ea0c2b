#include "proto/base/release.h"

#include <array>
#include <boost/version.hpp>
#include <charconv>
#include <cstdint>
#include <optional>

namespace kimberlite {
namespace {

constexpr std::string_view kNodeProgram = "kimberlited ";

using ReleaseNumbers = std::array<std::uint32_t, 3>;

/// Returns the numbers of a text that begins with a version such as "0.4.0", or nullopt for any other text.
std::optional<ReleaseNumbers> parse_release(std::string_view text) {
  ReleaseNumbers numbers{};
  for (std::uint32_t& number : numbers) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc()) return std::nullopt;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    if (text.starts_with('.')) text.remove_prefix(1);
  }
  return numbers;
}

}  // namespace

std::string_view release_version() {
  return KIMBERLITE_RELEASE;
}

std::string node_software() {
  return std::string(kNodeProgram).append(release_version());
}

std::string_view oldest_supported_release() {
  return KIMBERLITE_OLDEST_RELEASE;
}

Result<void> check_node_release(std::string_view software, std::string_view field) {
  const auto release =
      software.starts_with(kNodeProgram) ? parse_release(software.substr(kNodeProgram.size())) : std::nullopt;
  if (release >= parse_release(oldest_supported_release())) return {};
  std::string runs = "does not state its release";
  if (release) {
    const auto [first, second, third] = *release;
    runs = "runs release " + std::to_string(first) + '.' + std::to_string(second) + '.' + std::to_string(third);
  }
  return fail(
      Reason::RELEASE_TOO_OLD, std::string(field),
      "that node " + runs + ", but this program needs release " + std::string(oldest_supported_release()) + " or later",
      "Ask that node's operator to upgrade it (manual/operations/upgrade.md).");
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
