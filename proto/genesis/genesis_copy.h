// Recognizes copies of a genesis document that differ only in their layout: line ends, spaces at the end of lines, and
// outer blank lines. The chain id covers these bytes, and a network may have been founded on any layout. A file alone
// therefore never shows which chain id is right. Thread-safe: pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "proto/genesis/genesis.h"

namespace kimberlite {

/// Ends a WRONG_NETWORK message whose author does not have both genesis documents.
inline constexpr std::string_view kGenesisLayoutAdvice =
    "A copy of genesis.json whose line ends were changed by e-mail or Windows also has another chain id. Run "
    "`kimberlite network check` on each copy to detect this.";

/// Parses a genesis file, and fails as parse_genesis does. A file that parse_genesis accepts keeps its chain id. Any
/// other file, such as one in UTF-16, is first converted to the layout that `kimberlite network gather` writes.
Result<GenesisDocument> parse_genesis_file(std::string_view bytes);

/// Returns the document in the layout that has this chain id, given in hexadecimal digits. Returns nullopt if no usual
/// layout has it.
std::optional<GenesisDocument> genesis_in_layout_of(const GenesisDocument& document, std::string_view chain_id_hex);

/// Returns "" if the document has the layout that `kimberlite network gather` writes. Otherwise returns sentences with
/// the difference, both fingerprints and the fix. The text begins in lower case.
std::string genesis_layout_warning(const GenesisDocument& document);

/// Explains the difference, both fingerprints and the fix, if the chain id is that of the same document in another
/// layout. Otherwise the result is empty.
Explanation explain_layout_mismatch(const GenesisDocument& document, std::string_view chain_id_hex);

}  // namespace kimberlite
