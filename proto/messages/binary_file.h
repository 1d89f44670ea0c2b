// Detects and undoes the damage that a binary file suffers when a program treats it as text. Transaction files,
// recovery statements, recovery proposals and proofs are such files. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

/// Returns sentences that name the damage and its fix, if the bytes have a byte order mark or converted line ends.
/// Otherwise the result is empty. Call it only for bytes that did not parse.
Explanation describe_text_damage(std::string_view bytes);

/// Returns the original bytes of a transaction file, recovery statement, recovery proposal or proof. Undoes changed
/// line ends, a UTF-8 byte order mark and outer blank lines, if the file parses only without them. The caller must
/// still verify the signatures.
///
/// Fails with MALFORMED, naming `file`, if describe_text_damage() finds damage that cannot be undone. Returns any other
/// invalid file unchanged, so that its parser reports the error.
Result<std::string> restore_binary_file(std::string bytes, const std::string& file);

}  // namespace kimberlite
