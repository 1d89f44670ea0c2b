#include "cli/terminal/exit_code.h"

namespace kimberlite::cli {

ExitCode exit_code_of(Reason reason) {
  switch (reason) {
    case Reason::UNAVAILABLE:
    case Reason::OVERLOADED:
    case Reason::RELEASE_TOO_OLD:
    case Reason::NO_SPACE:
    case Reason::DOCUMENT_MISSING:
    case Reason::DOCUMENT_REFUSED:
      return ExitCode::kUnreachable;
    case Reason::NOT_FOUND:
    case Reason::DOCUMENT_WITHDRAWN:
      return ExitCode::kNotFound;
    case Reason::BAD_REQUEST:
    case Reason::BAD_CONFIGURATION:
    case Reason::WRONG_NETWORK:
    case Reason::STORE_IO:
    case Reason::DOCUMENT_TOO_LARGE:
    case Reason::KEY_FILE_REFUSED:
      return ExitCode::kUsage;
    case Reason::PROOF_TRUNCATED:
    case Reason::PROOF_INVALID:
    case Reason::NOTE_MALFORMED:
    case Reason::NOT_ENOUGH_SIGNATURES:
    case Reason::LOG_INCONSISTENT:
    case Reason::LEAF_ALTERED:
    case Reason::STATE_ROOT_DIFFERS:
    case Reason::RECOVERY_LOSES_BLOCKS:
    case Reason::WRONG_DIGEST:
      return ExitCode::kVerificationFailed;
    default:
      return ExitCode::kRefused;
  }
}

}  // namespace kimberlite::cli
