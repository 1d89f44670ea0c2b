// Gives uniform access to the message inside a v1::Event. Each event of rules version 1 has its own field in v1::Event.
// Later events are packed into the field `other`. Thread-safe.
#pragma once

#include <google/protobuf/message.h>

#include <memory>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/messages/schema.h"

namespace kimberlite {

namespace v1 {
class Event;
}

/// The kind and message of an event. It must not outlive the event.
struct EventContent {
  const EventKind* kind{};
  const google::protobuf::Message* message{};
  std::unique_ptr<google::protobuf::Message> unpacked;  ///< owns `message` if the event was packed

  /// Returns a copy of the message, which the caller can change and pass to make_event().
  [[nodiscard]] std::unique_ptr<google::protobuf::Message> copy() const;
};

/// Returns the kind and message of an event. Fails with MISSING_FIELD if no kind is set, and with NOT_YET_IN_FORCE if
/// the kind is unknown to this release. A packed event can also fail with the errors of parse_strict.
Result<EventContent> open_event(const v1::Event& event);
/// Wraps a message in a v1::Event. REQUIRES: its type is one of event_kinds().
v1::Event make_event(const google::protobuf::Message& content);

/// Returns the key of the state record that the event acts on, such as "certificate/BW-0002601". Returns "" if the
/// schema names none (option `on`).
std::string required_record_key(const EventContent& event);
/// Returns the subject of the motion that would authorize the event, such as "lift:M-2007-04". Returns "" if the event
/// takes no motion.
std::string motion_subject(const EventContent& event);
/// Returns the id of the motion that the event cites as its authorization, or "".
std::string authorizing_motion(const EventContent& event);

/// Returns the first certificate number in the event that has more than 7 digits, or "".
std::string_view long_certificate_number(const EventContent& event);

/// Returns the lowest rules version that supports the event and all the fields that it sets.
std::uint32_t required_rules_version(const EventContent& event);

/// Returns the dotted name of the event, such as "cert.ship", or "" if its kind is unknown.
std::string_view event_name(const v1::Event& event);
/// Returns the number of the certificate that the event concerns, or "".
std::string event_certificate_number(const v1::Event& event);

}  // namespace kimberlite
