// Registers the keys that a node holds. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "cli/terminal/context.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Submits the event named `action` for the key in `file`, and returns the height of its block. `already_sent` is the
/// refusal reason which shows that an earlier run has submitted the event. Such a refusal returns 0, and any other
/// fails.
Result<std::uint64_t> submit_key_event(const Context& context, std::string_view action, const std::string& file,
                                       const std::string& party, std::optional<Reason> already_sent = std::nullopt);

struct ViewingKeyArguments {
  std::string party = {};
  std::string node_configuration = {};
  bool force = false;
};

struct RotatedViewingKey {
  std::uint32_t serial{};
  std::string public_key;
  std::filesystem::path file;
  std::filesystem::path node_file;  ///< empty if the node did not get the key
  std::uint64_t height{};           ///< the block of the registration; 0 if an interrupted run had sent it
};

/// Creates, saves and registers the participant's next viewing key, or finishes an interrupted rotation. Fails with
/// NOT_CONFIDENTIAL, with BAD_REQUEST if the root key or `force` is missing, or with the errors of files and nodes.
Result<RotatedViewingKey> rotate_viewing_key(const Context& context, const ViewingKeyArguments& arguments);

}  // namespace kimberlite::cli
