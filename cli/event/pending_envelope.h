// Stores an envelope that was sent but whose outcome is unknown, as a file in the home folder's unanswered/. If the
// user repeats the command, it finds that envelope, so that the event takes effect only once. Not thread-safe.
#pragma once

#include <google/protobuf/descriptor.h>

#include <boost/json/object.hpp>
#include <filesystem>

#include "cli/event/event_draft.h"
#include "cli/event/event_signing.h"
#include "cli/home/signing.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/messages/envelope.h"

namespace kimberlite::cli {

/// Returns the date that the user omitted from the event, and that a later attempt would therefore fill in differently.
/// Returns null if there is none. `typed` is the input from which the well-formed `draft` was parsed.
const google::protobuf::FieldDescriptor* omitted_date(const v1::Event& draft, const boost::json::object& typed);

class PendingEnvelope {
 public:
  /// Selects the file of all attempts to send `draft` with the party and key of `attempt`. If the draft has an
  /// omitted_date(), a later attempt can also get another expiry date, id or allocation, or a refusal. The draft itself
  /// then identifies the attempts, and otherwise the signed events do.
  PendingEnvelope(const std::filesystem::path& folder, const EventDraft& draft, const SignedEvent& attempt);

  [[nodiscard]] const google::protobuf::FieldDescriptor* omitted_date() const { return omitted_date_; }

  /// Returns the envelope of an earlier attempt, or null if none is stored or the file is damaged.
  [[nodiscard]] EnvelopePtr load(const Digest& chain_id) const;
  /// Call it before sending. Fails with STORE_IO.
  Result<void> store(const SignedBytes& envelope) const;
  /// Deletes the envelope and the event of keep_for_retry(). Call it once the outcome is known.
  void remove() const;

 private:
  const google::protobuf::FieldDescriptor* omitted_date_;
  std::filesystem::path file_;
  std::filesystem::path retry_file_;
};

}  // namespace kimberlite::cli
