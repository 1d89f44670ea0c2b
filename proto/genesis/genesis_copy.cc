#include "proto/genesis/genesis_copy.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

#include <utility>
#include <vector>

#include "proto/base/text_file.h"
#include "proto/messages/file_kind.h"

namespace kimberlite {
namespace {

constexpr std::string_view kReplaceGenesisAdvice =
    "replace the file with an exact copy: download it from a node's HTTP path /genesis, or have it sent in a ZIP "
    "archive.";

/// Describes the layout of a genesis document, such as "CR LF line ends, no final line end".
std::string describe_genesis_layout(std::string_view bytes) {
  const std::string text = decode_text_file(bytes);
  std::vector<std::string> parts{bytes.contains("\r\r\n") ? "CR CR LF line ends"
                                 : bytes.contains("\r\n") ? "CR LF line ends"
                                 : bytes.contains('\r')   ? "CR line ends"
                                                          : "LF line ends"};
  if (!text.ends_with('\n')) parts.emplace_back("no final line end");
  if (text.starts_with('\n') || text.ends_with("\n\n")) parts.emplace_back("outer blank lines");
  if (text.contains(" \n") || text.contains("\t\n") || text.ends_with(' ')) parts.emplace_back("trailing spaces");
  return absl::StrJoin(parts, ", ");
}

}  // namespace

Result<GenesisDocument> parse_genesis_file(std::string_view bytes) {
  auto document = parse_genesis(bytes);
  if (document || bytes.size() > kGenesisBytesMax) return document;
  return explain_wrong_file(parse_genesis(normalize_text_file(bytes)), bytes, FileKind::kGenesis, "");
}

std::optional<GenesisDocument> genesis_in_layout_of(const GenesisDocument& document, std::string_view chain_id_hex) {
  if (document.chain_id.hex() == chain_id_hex) return document;
  const std::string usual = normalize_text_file(document.bytes);
  for (const std::string& text : {usual, usual.substr(0, usual.size() - 1), usual + "\n", "\n" + usual}) {
    for (const char* line_end : {"\n", "\r\n", "\r\r\n", "\r"}) {
      std::string bytes = absl::StrReplaceAll(text, {{"\n", line_end}});
      const Digest chain_id = tagged_digest(kGenesisTag, bytes);
      if (chain_id.hex() == chain_id_hex)
        return GenesisDocument{std::move(bytes), chain_id, document.genesis, document.validators};
    }
  }
  return std::nullopt;
}

std::string genesis_layout_warning(const GenesisDocument& document) {
  const std::string usual = normalize_text_file(document.bytes);
  if (usual == document.bytes) return "";
  return "the line ends of the genesis document (" + describe_genesis_layout(document.bytes) +
         ") differ from those that `kimberlite network gather` writes, which changes its fingerprint (chain id). This "
         "copy has the fingerprint " +
         document.chain_id.hex() + ", and with the usual line ends it has " + tagged_digest(kGenesisTag, usual).hex() +
         ". Keep the file only if the other participants have the first fingerprint. Otherwise " +
         std::string(kReplaceGenesisAdvice);
}

Explanation explain_layout_mismatch(const GenesisDocument& document, std::string_view chain_id_hex) {
  const auto other = genesis_in_layout_of(document, chain_id_hex);
  if (!other || other->chain_id == document.chain_id) return {};
  return {
      "the genesis document differs from the network's only in its line ends, which e-mail and Windows programs "
      "often change",
      "Your copy (" + describe_genesis_layout(document.bytes) + ") has the chain id " + document.chain_id.hex() +
          ", but the network's (" + describe_genesis_layout(other->bytes) + ") has " + other->chain_id.hex() +
          ". To fix this, " + std::string(kReplaceGenesisAdvice)};
}

}  // namespace kimberlite
