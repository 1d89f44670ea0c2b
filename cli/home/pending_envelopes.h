// Stores envelopes that were sent but whose outcome is unknown, as files in the home folder's unanswered/. If the user
// repeats the command, the stored envelope is sent again, so that the event takes effect only once. Not thread-safe.
#pragma once

#include <google/protobuf/descriptor.h>

#include <filesystem>
#include <optional>

#include "cli/home/signing.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

class PendingEnvelopes {
 public:
  /// Events are the same if they differ only in `ignored`, which is a date that a retry may fill in differently.
  explicit PendingEnvelopes(std::filesystem::path folder, const google::protobuf::FieldDescriptor* ignored = nullptr)
      : folder_(std::move(folder)), ignored_(ignored) {}

  /// Returns the stored envelope with the same events, party and signing key as `envelope`, if there is one.
  [[nodiscard]] std::optional<SignedBytes> find_equivalent(const SignedBytes& envelope) const;
  /// Stores the envelope. Call it before sending. Fails with STORE_IO.
  Result<void> add(const SignedBytes& envelope) const;
  /// Deletes the stored envelope. Call it once the outcome is known.
  void remove(const SignedBytes& envelope) const;

 private:
  [[nodiscard]] std::filesystem::path file_of(const SignedBytes& envelope) const;

  std::filesystem::path folder_;
  const google::protobuf::FieldDescriptor* ignored_;
};

}  // namespace kimberlite::cli
