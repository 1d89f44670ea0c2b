// Prints errors to standard error, with the reason, field, message and remedy.
#include "cli/terminal/context.h"

#include "cli/terminal/colour.h"
#include "proto/base/printable.h"

namespace kimberlite::cli {

ExitCode Context::report(const Error& error) const {
  return report(error, exit_code_of(error.reason));
}

ExitCode Context::report(const Error& error, ExitCode code) const {
  // A configuration error may list one problem per line. Other messages can quote untrusted text, so escape their
  // newlines.
  const bool lines = error.reason == Reason::BAD_CONFIGURATION;
  err << coloured("error:", Colour::kBad, err) << ' '
      << (lines ? printable_lines(error.to_string()) : printable(error.to_string())) << '\n';
  return code;
}

}  // namespace kimberlite::cli
