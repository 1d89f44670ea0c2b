// Fuzzes the parser of notes and causes. Further words must void a statement, and must never hide a number.
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>

#include "edits.h"
#include "node/facts/stock_statements.h"
#include "proto/base/assert.h"
#include "proto/base/formats.h"

namespace {

using namespace kimberlite;

void check_note(const std::string& note) {
  if (facts::stock_statement_in(note).empty()) return;
  KIMBERLITE_ASSERT(facts::stock_statement_in("perhaps " + note).empty(), "no word may precede a statement");
  KIMBERLITE_ASSERT(facts::stock_statement_in(note + " perhaps").empty(), "no word may follow a statement");
}

void check_cause(const std::string& cause) {
  std::set<std::string> numbers = facts::numbers_in_cause(cause);
  for (const std::string& number : numbers) KIMBERLITE_ASSERT(is_certificate_number(number), "only numbers are found");
  numbers.insert("BW-0000001");
  KIMBERLITE_ASSERT(facts::numbers_in_cause(cause + "bw-0000001 " + cause) == numbers, "no text hides a number");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  check_note(fuzz::text_of(data, size));
  check_cause(fuzz::text_of(data, size));
  return 0;
}
