// Shows an event to the signer before it is sent, and prompts for confirmation. Scripts are never prompted.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "cli/event/referenced_records.h"
#include "cli/terminal/context.h"
#include "node/prepare/advice.h"

namespace kimberlite {
namespace v1 {
class Event;
}

namespace cli {

/// Returns whether standard input, output and error are all terminals, so that the user can be prompted.
bool on_terminal();
/// Returns on_terminal(). If only standard output is redirected, the user may still expect a question, so the first
/// call prints a note. Test all other conditions for asking first.
bool can_ask(const Context& context);

/// Prints the records that the event refers to, and then every field of the event, on standard error. Marks the
/// fields whose JSON names are in `as_declared`.
void print_for_signer(const Context& context, const std::string& party, const v1::Event& event,
                      const std::vector<ReferencedRecord>& referenced, const std::set<std::string>& as_declared,
                      bool is_confidential);

/// Returns the JSON names of the fields that the user omitted in `typed`, and that `completed` repeats from its
/// certificate.
std::set<std::string> fields_as_declared(const v1::Event& typed, const v1::Event& completed);

/// Returns sentences on what signing the event commits `party` to, if its fields do not show that, and "" otherwise.
/// `acts_for` is the side that is not connected and whose event `party` signs, or empty.
std::string effect_for_signer(const std::string& party, const v1::Event& event, const std::string& acts_for);

/// Prints the concerns, worst first, and then the warnings, on standard error.
void print_advice(const Context& context, const prepare::Advice& advice);

/// Asks a yes-or-no question on the terminal. Returns true only for an explicit yes.
bool prompt_yes_no(const Context& context, const std::string& prompt);

/// Asks on the terminal whether to send. The question mentions it if `advice` has a stop that the event would override.
/// Returns true only for an explicit yes.
bool confirm_sending(const Context& context, const prepare::Advice& advice = {});

/// Returns a line about what the rules version cannot take back after a routine event, or "".
std::string finality_for_signer(const v1::Event& event, std::uint32_t rules_version);

}  // namespace cli
}  // namespace kimberlite
