// Reads the daemon's TOML configuration file. All errors are reported at once, each with its key and line. Thread-safe.
#pragma once

#include <cstddef>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "node/access/reader_addresses.h"
#include "node/runtime/documents/document_settings.h"
#include "node/runtime/mail/mail_settings.h"
#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::runtime {

struct Configuration {
  std::string participant;
  std::filesystem::path key_file;
  std::filesystem::path data_dir;
  std::filesystem::path genesis_file;
  std::filesystem::path viewing_keys_dir;
  std::string operator_contact;  ///< public, on one line; empty if not set
  std::string listen_peer;
  std::string listen_grpc;
  std::string listen_http;
  std::filesystem::path tls_certificate_file;  ///< the certificate for the client ports; empty disables TLS there
  std::filesystem::path tls_key_file;
  std::string public_address;                    ///< for example "https://ledger.example"; empty if not set
  std::vector<access::ReaderAddresses> readers;  ///< the addresses that may read a members-only log without a key
  std::map<std::string, std::string> peers;      ///< participant -> host:port, overriding the ledger
  std::map<std::string, PublicKey> peer_keys;    ///< participant -> current node key, for keys that the local log lacks
  std::string log_level;
  std::string log_format;
  bool production{};
  bool libsodium_only{};  ///< verify every signature with libsodium instead of the faster built-in code
  std::size_t pool_envelopes_max{};
  std::size_t submissions_max{};
  std::size_t verify_threads{};
  bool sync_by_snapshot{};              ///< how a node without a store starts: from a snapshot, or else from genesis
  std::size_t snapshot_every_blocks{};  ///< 0 disables snapshots
  mail::Settings mail = {};
  documents::Settings documents = {};
  std::size_t retention_years{};                    ///< 0 keeps the office's records for ever
  std::map<std::string, std::string> written = {};  ///< the settings in the file, each as its key and its TOML value
};

/// The documentation of one configuration key. Its texts are Markdown, with literal values in backticks.
struct Setting {
  std::string_view key;
  std::string_view fallback;  ///< the default: a value in backticks, or a description
  std::string_view meaning;
  bool reloadable{};  ///< true if a running node applies a change on SIGHUP
};
const std::vector<Setting>& settings();
/// Formats all settings, one per line, for `kimberlited settings`.
std::string format_settings();

/// Returns the keys of the settings that differ between two configurations, and that only a restart applies.
std::vector<std::string> changes_needing_restart(const Configuration& running, const Configuration& wanted);

/// Parses a configuration, resolving relative paths against `folder`. Fails with BAD_CONFIGURATION. The message has one
/// line per error, in the form "line N: key: problem".
Result<Configuration> parse_configuration(std::string_view text, const std::filesystem::path& folder);
/// Reads and parses a configuration file, resolving relative paths against the file's folder.
Result<Configuration> read_configuration(const std::filesystem::path& file);

}  // namespace kimberlite::runtime
