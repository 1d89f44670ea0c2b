#include "node/facts/concerns/title_line.h"

#include <absl/strings/ascii.h>

#include "node/ledger/concat.h"

namespace kimberlite::facts {

std::string title_line(std::string_view level, std::string_view title, std::string_view source) {
  const std::string line = ledger::concat({absl::AsciiStrToUpper(std::string(level)), ": ", title});
  return source.empty() ? line : ledger::concat({line, " (source ", source, ")"});
}

std::string title_line(const Concern& concern) {
  return title_line(level_name(concern.level), concern.kind->title, concern.source);
}

}  // namespace kimberlite::facts
