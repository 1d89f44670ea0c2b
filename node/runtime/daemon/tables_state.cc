#include "node/runtime/daemon/tables_state.h"

#include <cerrno>
#include <system_error>

#include "proto/base/files.h"

namespace kimberlite::runtime {

std::string public_cause(const Error& error) {
  if (error.reason == Reason::STORE_CORRUPT) return "a file is corrupt";
  if (is_out_of_space(error)) return "the disk is full";
  if (error.system_code == EBUSY) return "another program has locked a file";
  if (error.system_code == 0) return "an unexpected error occurred";
  return "a file is inaccessible (" + std::generic_category().message(error.system_code) + ")";
}

}  // namespace kimberlite::runtime
