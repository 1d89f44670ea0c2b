#include "cli/event/confirmation.h"

#include <unistd.h>

#include <iostream>

#include "cli/terminal/message_fields.h"
#include "kimberlite/v1/event.pb.h"

namespace kimberlite::cli {

bool on_terminal() {
  return isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1 && isatty(STDERR_FILENO) == 1;
}

void print_for_signer(const Context& context, const std::string& party, const v1::Event& event,
                      const std::vector<ReferencedRecord>& referenced) {
  for (const ReferencedRecord& record : referenced) print_referenced_record(record, context.err);
  context.err << "You are signing this event for " << party << ":\n\n";
  labelled_fields(all_fields(event)).print(context.err);
  context.err << '\n';
}

bool confirm_sending(const Context& context) {
  return prompt_yes_no(context, "Accepted events stay on the ledger permanently. Send now?");
}

bool prompt_yes_no(const Context& context, const std::string& prompt) {
  context.err << prompt << " [y/N] " << std::flush;
  std::string reply;
  std::getline(std::cin, reply);
  return reply == "y" || reply == "Y" || reply == "yes";
}

}  // namespace kimberlite::cli
