// The list of subjects. A subject is a group of related events, such as motions or certificates. Each has a folder of
// handlers in node/ledger and a schema in proto/. Thread-safe: constants.
#pragma once

#include <google/protobuf/message.h>

#include <array>
#include <span>

#include "node/ledger/context.h"
#include "proto/base/error.h"

/// Calls the macro SUBJECT once for each subject, with the name of the constant that lists its handlers. The subject's
/// folder defines that constant, for example `const Subject kMotions = handlers_of<v1::MotionOpen, ...>;`.
#define KIMBERLITE_SUBJECTS(SUBJECT) \
  SUBJECT(kClock)                    \
  SUBJECT(kRulesVersion)             \
  SUBJECT(kMembership)               \
  SUBJECT(kMotions)                  \
  SUBJECT(kMeasures)                 \
  SUBJECT(kChair)                    \
  SUBJECT(kMeetings)                 \
  SUBJECT(kParameters)               \
  SUBJECT(kReports)                  \
  SUBJECT(kValues)                   \
  SUBJECT(kReviews)                  \
  SUBJECT(kPlans)                    \
  SUBJECT(kAssistance)               \
  SUBJECT(kOrigin)                   \
  SUBJECT(kControls)                 \
  SUBJECT(kSpecimens)                \
  SUBJECT(kContacts)                 \
  SUBJECT(kDocuments)                \
  SUBJECT(kRecording)                \
  SUBJECT(kStock)                    \
  SUBJECT(kWriteOffs)                \
  SUBJECT(kCorrections)              \
  SUBJECT(kCertificates)

namespace kimberlite::ledger {

/// An entry of the dispatch table: a type of event and the function that applies it.
struct Handler {
  const google::protobuf::Descriptor* (*event)();
  Result<void> (*apply)(Context& context, const google::protobuf::Message& content);
};

using Subject = std::span<const Handler>;

/// The dispatch table entries for these event types. Each type needs a function apply(Context&, const Event&).
template <typename... Events>
inline constexpr std::array<Handler, sizeof...(Events)> handlers_of{
    Handler{&Events::descriptor, [](Context& context, const google::protobuf::Message& content) {
              return apply(context, static_cast<const Events&>(content));
            }}...};

#define KIMBERLITE_SUBJECT(name) extern const Subject name;
KIMBERLITE_SUBJECTS(KIMBERLITE_SUBJECT)
#undef KIMBERLITE_SUBJECT

}  // namespace kimberlite::ledger
