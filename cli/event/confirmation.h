// Prompts the signer for confirmation. Scripts are never prompted.
#pragma once

#include <string>

#include "cli/terminal/context.h"
#include "node/prepare/advice.h"

namespace kimberlite::cli {

/// Returns whether standard input, output and error are all terminals, so that the user can be prompted.
bool on_terminal();
/// Returns on_terminal(). If only standard output is redirected, the user may still expect a question, so the first
/// call prints a note. Test all other conditions for asking first.
bool can_ask(const Context& context);

/// Asks a yes-or-no question on the terminal. Returns true only for an explicit yes.
bool prompt_yes_no(const Context& context, const std::string& prompt);

/// Asks on the terminal whether to send. The question mentions it if `advice` has a stop that the event would override.
/// Returns true only for an explicit yes.
bool confirm_sending(const Context& context, const prepare::Advice& advice = {});

}  // namespace kimberlite::cli
