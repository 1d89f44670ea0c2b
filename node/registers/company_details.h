// A company's name and address in a register. They are for the office's own records, and never reach the ledger.
// Thread-safe: plain values.
#pragma once

#include <string>

namespace kimberlite::registers {

/// Either text may be empty.
struct CompanyDetails {
  std::string name;
  std::string address;
  friend auto operator<=>(const CompanyDetails&, const CompanyDetails&) = default;
};

}  // namespace kimberlite::registers
