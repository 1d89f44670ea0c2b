// Stores envelopes that were sent but whose outcome is unknown, as files in the home folder's unanswered/. If the user
// repeats the command, the stored envelope is sent again, so that the event takes effect only once. Not thread-safe.
#pragma once

#include <google/protobuf/descriptor.h>

#include <boost/json/object.hpp>
#include <filesystem>
#include <optional>
#include <utility>

#include "cli/home/signing.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Returns the date that the user omitted from the event, and that a later attempt would therefore fill in differently.
/// Returns null if there is none. `typed` is the input from which the well-formed `draft` was parsed.
const google::protobuf::FieldDescriptor* omitted_date(const v1::Event& draft, const boost::json::object& typed);

class PendingEnvelopes {
 public:
  /// Stores the attempts to send `draft`. If it has an omitted_date(), a later attempt can also get another expiry
  /// date, id or allocation. The draft itself then identifies the attempts, and otherwise the signed events do.
  PendingEnvelopes(std::filesystem::path folder, v1::Event draft, const boost::json::object& typed)
      : folder_(std::move(folder)), draft_(std::move(draft)), omitted_date_(cli::omitted_date(draft_, typed)) {}

  [[nodiscard]] const google::protobuf::FieldDescriptor* omitted_date() const { return omitted_date_; }

  /// Returns the stored envelope of an earlier attempt with the same party and signing key, if there is one.
  [[nodiscard]] std::optional<SignedBytes> find_equivalent(const SignedBytes& envelope) const;
  /// Stores the envelope. Call it before sending. Fails with STORE_IO.
  Result<void> add(const SignedBytes& envelope) const;
  /// Deletes the stored envelope. Call it once the outcome is known.
  void remove(const SignedBytes& envelope) const;

 private:
  [[nodiscard]] std::filesystem::path file_of(const SignedBytes& envelope) const;

  std::filesystem::path folder_;
  v1::Event draft_;
  const google::protobuf::FieldDescriptor* omitted_date_;
};

}  // namespace kimberlite::cli
