// Separates the validators' signatures on a checkpoint from those that anybody else, such as a witness, has added.
// Thread-safe: pure.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "proto/base/types.h"
#include "proto/log/signed_note.h"
#include "proto/validators/validator_set.h"

namespace kimberlite {

/// The first valid line of each validator, in the note's order.
struct ValidatorLines {
  std::vector<NoteSignature> as_log = {};
  std::vector<NoteSignature> as_witness = {};
};

/// Returns the lines of a checkpoint that `validators` signed.
ValidatorLines validator_lines(const SignedNote& checkpoint, const ValidatorSet& validators);

/// Returns the latest time at or after which f + 1 validators, and so an honest one, cosigned the checkpoint. Returns
/// nullopt if the note has too few cosignatures.
std::optional<TimeMs> cosigned_time(std::string_view note, const ValidatorSet& validators);

}  // namespace kimberlite
