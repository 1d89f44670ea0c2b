// The program's exit codes and their meanings, shared by the code, the help and the tests. Thread-safe: constants.
#pragma once

#include <array>
#include <string_view>

#include "proto/base/reason.h"

namespace kimberlite::cli {

/// Exit status of `kimberlite`. The numbers are stable.
enum class ExitCode {
  kOk = 0,
  kRefused = 1,
  kUsage = 2,
  kUnreachable = 3,
  kVerificationFailed = 4,
  kPartlyDone = 5,
  kVerdictsDiffer = 6,
  kNotFound = 7,
  kStalled = 8,
};

/// One row of `kimberlite help exit-codes`.
struct ExitCodeRow {
  ExitCode code;
  std::string_view name;
  std::string_view meaning;
};

inline constexpr std::array kExitCodes{
    ExitCodeRow{ExitCode::kOk, "ok", "The command succeeded."},
    ExitCodeRow{ExitCode::kRefused, "refused",
                "The ledger refused the event because it breaks a rule. Nothing was changed."},
    ExitCodeRow{ExitCode::kUsage, "usage", "The command line, the input or a local file is invalid. Nothing was sent."},
    ExitCodeRow{ExitCode::kUnreachable, "unreachable",
                "No node responded in time, or could store or supply a document's file. If an envelope id was printed, "
                "check its outcome with `kimberlite tx ID`."},
    ExitCodeRow{ExitCode::kVerificationFailed, "verification-failed",
                "A proof, a checkpoint, a document's file or a copy of the log is invalid. The error names the check "
                "that failed."},
    ExitCodeRow{ExitCode::kPartlyDone, "partly-done",
                "The command completed only part of its work. Run it again to do the rest."},
    ExitCodeRow{ExitCode::kVerdictsDiffer, "verdicts-differ",
                "An imported row was not accepted or, if the row has an `expect` value, had a different result."},
    ExitCodeRow{ExitCode::kNotFound, "not-found",
                "The ledger has no record with that number, key, id or digest, or the document is withdrawn."},
    ExitCodeRow{ExitCode::kStalled, "stands-still",
                "All nodes respond, but they are catching up, or the network cannot finalize blocks. Run "
                "`kimberlite status` to see what they are waiting for."},
};

/// Returns the exit code for a failure with this reason.
ExitCode exit_code_of(Reason reason);

}  // namespace kimberlite::cli
