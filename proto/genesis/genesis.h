// Parses and validates the genesis document, the JSON file that defines a network's initial state. Its digest is the
// chain id. Thread-safe: immutable after parsing.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/validators/validator_set.h"

namespace kimberlite {

namespace v1 {
class Genesis;
}

inline constexpr std::string_view kGenesisTag = "kimberlite/v1/genesis";
inline constexpr std::size_t kGenesisBytesMax = 16 * 1024 * 1024;

/// A validated genesis document.
struct GenesisDocument {
  std::string bytes;  ///< the file's content, without a byte order mark
  Digest chain_id;    ///< tagged digest of `bytes`
  std::shared_ptr<const v1::Genesis> genesis;
  ValidatorSet validators;  ///< validators of epoch 1: the participants with a node key
};

/// Parses and validates a genesis document. Fails with MALFORMED if the text is too long or does not parse. Fails with
/// BAD_CONFIGURATION if it breaks any of the rules below; the message lists up to 100 errors, one per line, with their
/// paths.
/// - The format is supported, required fields are set, and codes and numbers are well-formed.
/// - All keys have 32 bytes and are distinct.
/// - Prefixes and territories belong to listed participants, for periods that do not overlap.
/// - Measures, lots and the Chair refer to known parties. Lots and the Chair belong to connected participants.
/// - Replay networks have a clock key, and other networks have none.
/// - There are at least 4 validators, unless `development` is set.
Result<GenesisDocument> parse_genesis(std::string_view json);

/// Formats a genesis message as indented JSON, as `kimberlite network create` writes it.
std::string format_genesis(const v1::Genesis& genesis);

}  // namespace kimberlite
