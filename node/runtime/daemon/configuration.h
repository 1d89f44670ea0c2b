// The daemon's configuration: one TOML file with documented keys. All faults are reported at once, each with key and
// line. Thread-safe: a plain value after reading.
#pragma once

#include <cstddef>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "node/access/reader_addresses.h"
#include "proto/base/error.h"
#include "proto/ed25519.h"

namespace kimberlite::runtime {

struct Configuration {
  std::string participant;
  std::filesystem::path key_file;
  std::filesystem::path data_dir;
  std::filesystem::path genesis_file;
  std::string listen_peer;
  std::string listen_grpc;
  std::string listen_http;
  std::filesystem::path tls_certificate_file;  ///< what clients are shown; empty: they are answered in the clear
  std::filesystem::path tls_key_file;
  std::string public_address;                    ///< "https://ledger.example"; empty: none is known
  std::vector<access::ReaderAddresses> readers;  ///< who reads a log that is for members
  std::map<std::string, std::string> peers;      ///< participant -> host:port, over what the roll says
  std::map<std::string, PublicKey> peer_keys;    ///< participant -> today's node key, if our log is too old to name it
  std::string log_level;
  std::string log_format;
  bool production{};
  bool libsodium_only{};  ///< never use the fast signature path
  std::size_t pool_envelopes_max{};
  std::size_t submissions_max{};
  std::size_t verify_threads{};
  bool sync_by_snapshot{};              ///< how a node without a store begins; false: from genesis
  std::size_t snapshot_every_blocks{};  ///< 0: never
};

/// One key of the file. Code stands between backticks, as in deploy/OPERATE.md.
struct Setting {
  std::string_view key;
  std::string_view fallback;  ///< what the node does without: a value in backticks, or words
  std::string_view meaning;
};
const std::vector<Setting>& settings();
/// A line each, for `kimberlited settings`.
std::string settings_for_people();

/// Reads `text`. Relative paths are taken from `folder`. BAD_CONFIGURATION: the message has one line for each fault,
/// "line N: key: what is wrong, what is allowed".
Result<Configuration> parse_configuration(std::string_view text, const std::filesystem::path& folder);
/// Reads the file itself.
Result<Configuration> read_configuration(const std::filesystem::path& file);

}  // namespace kimberlite::runtime
