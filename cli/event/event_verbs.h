// Derives a command from each event's schema: "motion.open" becomes `kimberlite motion open`. The first field is a
// positional argument, and every other field is an option. Certificate events have shorter names. Thread-safe.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "proto/messages/schema.h"

namespace kimberlite::cli {

/// The command for this event takes a file, from which it derives the digest, the size and the type.
inline constexpr std::string_view kDocumentAddEvent = "document.add";
/// The group of commands that add and withdraw documents.
inline constexpr std::string_view kDocumentGroup = "document";
/// The group of commands that propose, sign and reject corrections.
inline constexpr std::string_view kCorrectionGroup = "correct";

/// A command-line option that sets one field of an event.
struct EventOption {
  const google::protobuf::FieldDescriptor* field{};
  std::string flag;   ///< such as "--issue-date"
  std::string alias;  ///< the flag's name in earlier releases; empty if it is unchanged
  bool required = false;
};

struct EventVerb {
  const EventKind* event{};
  std::string group;          ///< such as "motion"; empty for a top-level command
  std::string name;           ///< such as "open"
  std::string group_alias{};  ///< the group's name in earlier releases; empty if it is unchanged
  std::string alias{};        ///< the command's name in earlier releases; empty if it is unchanged
  const google::protobuf::FieldDescriptor* first{};
  std::vector<EventOption> options;
  /// whether the certificate need not exist on the ledger, as in an incident report
  bool about_no_certificate = false;

  /// Returns the words that select the command, such as "motion open".
  [[nodiscard]] std::string command() const { return group.empty() ? name : group + " " + name; }
};

/// Returns whether the command's first argument is the number of a certificate on the ledger.
bool is_about_certificate(const EventVerb& verb);
/// Returns whether the event does not imply who signs it, so that a home folder with several parties needs --as.
bool needs_signing_party(const EventVerb& verb);
/// Returns whether an office may sign the event under any rules version.
bool office_may_sign(const EventKind& event);
/// Returns a description of who may sign the event, such as "an exporting office".
std::string signer_description(const EventKind& event);
/// Returns the schema's name for the kind of key that signs the event, such as "exporting body".
std::string signing_key_kind(const EventKind& event);

/// Returns all event commands: first the certificate events in lifecycle order, then the others. evidence.report has no
/// command, because `kimberlite evidence --report` submits it.
const std::vector<EventVerb>& event_verbs();

/// Returns whether the option is a flag that keeps its value on the ledger unless it is given or cleared.
bool is_kept_flag(const EventVerb& verb, const EventOption& option);

}  // namespace kimberlite::cli
