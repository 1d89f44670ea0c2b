#include "cli/event/confirmation.h"

#include <unistd.h>

#include <iostream>
#include <utility>

namespace kimberlite::cli {

bool on_terminal() {
  return isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1 && isatty(STDERR_FILENO) == 1;
}

bool can_ask(const Context& context) {
  if (on_terminal()) return true;
  static bool has_told = false;
  if (isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) != 1 && !std::exchange(has_told, true))
    context.err << "note: this command does not ask for confirmation, because its output does not go to a terminal.\n";
  return false;
}

bool confirm_sending(const Context& context, const prepare::Advice& advice) {
  return prompt_yes_no(context, std::string("Accepted events stay on the ledger permanently. ") +
                                    (advice.stops.empty() ? "Send now?" : "Send despite the stop?"));
}

bool prompt_yes_no(const Context& context, const std::string& prompt) {
  context.err << prompt << " [y/N] " << std::flush;
  std::string reply;
  std::getline(std::cin, reply);
  return reply == "y" || reply == "Y" || reply == "yes";
}

}  // namespace kimberlite::cli
