#include "node/runtime/daemon/configuration.h"

#include <absl/strings/str_join.h>
#include <toml++/toml.h>
#include <algorithm>
#include <fstream>
#include <functional>
#include <set>
#include <sstream>
#include <utility>

#include "node/office/erasure/retention.h"
#include "node/office/texts.h"
#include "proto/base/assert.h"
#include "proto/base/encoding.h"
#include "proto/base/host_port.h"
#include "proto/base/http_url.h"
#include "proto/base/printable.h"
#include "proto/base/text_file.h"
#include "proto/messages/file_kind.h"

namespace kimberlite::runtime {
const std::vector<Setting>& settings() {
  static const std::vector<Setting> all = {
      {"node.participant", "required", "Code of the participant that runs this node, such as `\"BW\"`."},
      {"node.key_file", "`node.key`",
       "File that contains the node's secret key. Never use the same key on two machines."},
      {"node.data_dir", "`data`",
       "Folder for the ledger, the query tables and the vote journal (the record of this node's consensus votes). "
       "Never copy it to another machine, or restore it from a copy. Use `kimberlited backup` instead."},
      {"node.genesis_file", "`genesis.json`",
       "File that contains the network's genesis document. It must be identical on all nodes."},
      {"node.viewing_keys_dir", "`viewing-keys`",
       "Folder with the participant's viewing keys (`*.key`) and with values that others have exported (`*.values`). "
       "Only a network with confidential values uses it. The node checks it for new and removed files every second."},
      {"node.operator_contact", "none",
       "How the public can reach the node's operator, such as `\"KP Office, kp@example.org, +267 555 0100\"`: one line "
       "of at most 300 bytes. Anybody can read it on the front page and in `/v1/status`."},
      {"node.production", "`false`",
       "If `true`, the node refuses to start on a test network: one with a simulated clock (a replay network) or one "
       "that allows fewer than 4 validators (a development network)."},
      {"node.libsodium_only", "`false`",
       "If `true`, the node verifies every signature with libsodium instead of its faster built-in code. The results "
       "are the same, but peak throughput is lower."},
      {"listen.peer", "required",
       "Address (host:port) on which the node accepts connections from other nodes, with mutual TLS."},
      {"listen.grpc", "required",
       "Address (host:port) on which the node serves the gRPC API to clients such as `kimberlite`."},
      {"listen.http", "required",
       "Address (host:port) on which the node serves the HTTP API, the web console, the log, metrics and health "
       "checks."},
      {"listen.public_address", "none",
       "Public URL of the node's HTTP port, such as `\"https://ledger.example\"`. Always set it if the node is behind "
       "a proxy. The QR codes on printed certificates link to this URL, and are omitted if it is not set."},
      {"tls.certificate_file", "none",
       "PEM file with the TLS certificate for the gRPC and HTTP ports, followed by any intermediate certificates. If "
       "it is not set, both ports are unencrypted."},
      {"tls.key_file", "none",
       "PEM file with the private key of `tls.certificate_file`. The node reloads both files when they change."},
      {"access.readers",
       "`[\"local\"]` if `listen.public_address` is not set or its host is `localhost` or ends in `.localhost`, and "
       "otherwise none",
       "Client addresses that may read a members-only network without a key, over gRPC and HTTP. Each entry is "
       "`\"local\"` (this machine), an IP address, or a range such as `\"10.2.0.0/16\"`. If a proxy runs on this "
       "machine, `\"local\"` lets every visitor of the proxy read the ledger.",
       true},
      {"peers.<participant>", "from the log",
       "Address (host:port) of that participant's node, to use instead of its registered address. A new node "
       "also asks this address for the current validators, even if its log does not name that participant yet.",
       true},
      {"peer_keys.<participant>", "from the log",
       "Current public key (64 hex digits) of that participant's node. Set it only if that key was registered after "
       "the end of this node's copy of the log, and this node cannot get the key from its peers.",
       true},
      {"mail.sendmail", "none",
       "Program that sends the node's e-mail notifications, such as `\"/usr/sbin/sendmail\"`. If it is not set, the "
       "node sends no e-mail, and discards the messages that are waiting. In the packaged service, the program must "
       "work without setuid or setgid and without a mail queue on disk, as that of the package `msmtp-mta` does."},
      {"mail.from", "none",
       "Sender's address of the notifications, such as `\"kp-office@example.org\"`. It is required with "
       "`mail.sendmail`. Messages contain links, and invitations are sent, only if `listen.public_address` is set."},
      {"mail.office", "none",
       "Address at which the office is notified of new enrolments and applications, and of problems with shipments."},
      {"office.retention_years", "none",
       "Years after which the node erases closed office records, former companies and people, and entries of the "
       "activity log, from 3 to 100. Without it, the node keeps everything."},
      {"documents.kilobytes_per_second", "`256`",
       "Maximum rate at which the node fetches documents from other nodes, and separately at which it sends them, from "
       "32 to 1000000. Keep it well below the speed of the node's connection. It does not limit clients."},
      {"documents.free_megabytes_min", "`2048`",
       "Disk space in MiB that documents leave free, if that is more than the "
       "[reserve](../operations/monitor.md#keep-disk-space-free). Below it, the node refuses their uploads and stops "
       "fetching them."},
      {"documents.refuse", "none",
       "SHA-256 digests of files that this node deletes, and neither keeps nor serves, such as `[\"9f86d0...\"]`. "
       "Other "
       "nodes are not affected."},
      {"log.level", "`info`", "Minimum severity of the messages to log: `debug`, `info`, `warn` or `error`.", true},
      {"log.format", "`text`", "Format of log messages: `text`, or `json` for one JSON object per line."},
      {"limits.pool_envelopes_max", "`20000`",
       "Maximum number of envelopes that wait to be included in a block. Further submissions fail with `OVERLOADED`."},
      {"limits.submissions_max", "`10000`",
       "Maximum number of client submissions that wait to become final. Further submissions fail with `OVERLOADED`."},
      {"limits.verify_threads", "`2`", "Number of threads that verify signatures, from 1 to 64."},
      {"sync.from", "`genesis`",
       "How a new node gets the ledger. With `genesis`, it executes every event in the log. With `snapshot`, it "
       "downloads the log and a recent copy of the ledger's state that a quorum of validators certified, and falls "
       "back to `genesis` if no peer supplies one. The setting is ignored once the node has stored a ledger."},
      {"sync.snapshot_every_blocks", "`10000`",
       "Number of blocks between the state snapshots that this node takes for joining nodes. `0` disables snapshots."},
  };
  return all;
}

namespace {

constexpr std::int64_t kPoolEnvelopesLimit = 1'000'000;
constexpr std::int64_t kSubmissionsLimit = 100'000;
constexpr std::int64_t kVerifyThreadsLimit = 64;
constexpr std::int64_t kSnapshotBlocksLimit = 1'000'000'000;
/// A slower node would not send its pieces within documents::kPieceTimeoutMs with a safe margin.
constexpr std::int64_t kDocumentKilobytesLeast = 32;
constexpr std::int64_t kDocumentKilobytesLimit = 1'000'000;
constexpr std::int64_t kFreeMegabytesLimit = 1'000'000'000;
constexpr std::size_t kOperatorContactBytesMax = 300;

// Returns the default value of a setting, or an empty string if it has none.
std::string default_of(std::string_view key) {
  const auto setting = std::ranges::find(settings(), key, &Setting::key);
  KIMBERLITE_ASSERT(setting != settings().end(), "every setting that is read is listed in settings()");
  const std::string_view marked = setting->fallback;
  return marked.starts_with('`') ? std::string(marked.substr(1, marked.find('`', 1) - 1)) : std::string();
}

// Reads typed settings from a TOML table. It collects all errors with their line numbers, so that the operator can fix
// them in one edit.
class SettingsReader {
 public:
  SettingsReader(const toml::table& root, std::filesystem::path folder) : root_(root), folder_(std::move(folder)) {}

  std::string text(std::string_view key, const std::set<std::string>& allowed = {}) {
    const auto* node = find(key);
    if (node == nullptr) return absent(key);
    const auto value = node->value_exact<std::string>();
    if (!value || value->empty()) {
      fault(node, key, "expected a non-empty string in quotes");
      return default_of(key);
    }
    if (!allowed.empty() && !allowed.contains(*value))
      fault(node, key, "\"" + *value + "\" is not one of: " + absl::StrJoin(allowed, ", "));
    return *value;
  }

  std::filesystem::path path(std::string_view key) {
    const std::filesystem::path value = text(key);
    return value.is_absolute() || value.empty() ? value : (folder_ / value).lexically_normal();
  }

  /// Like path(), but returns an empty path if the key is absent.
  std::filesystem::path optional_path(std::string_view key) {
    return find(key) == nullptr ? std::filesystem::path() : path(key);
  }

  std::string endpoint(std::string_view key) {
    std::string value = text(key);
    if (value.empty()) return value;
    const auto address = parse_host_port(value, key);
    if (!address) fault(find(key), key, address.error().message);
    return address ? address->to_string() : value;
  }

  bool flag(std::string_view key) {
    const auto* node = find(key);
    if (node == nullptr) return default_of(key) == "true";
    const auto value = node->value_exact<bool>();
    if (!value) fault(node, key, "expected true or false");
    return value.value_or(false);
  }

  std::size_t number(std::string_view key, std::int64_t least, std::int64_t most) {
    const auto* node = find(key);
    if (node == nullptr) return default_of(key).empty() ? 0 : std::stoul(default_of(key));
    const auto value = node->value_exact<std::int64_t>();
    if (!value || *value < least || *value > most) {
      fault(node, key, "expected a whole number from " + std::to_string(least) + " to " + std::to_string(most));
      return 0;
    }
    return static_cast<std::size_t>(*value);
  }

  std::map<std::string, std::string> endpoints(std::string_view table) {
    std::map<std::string, std::string> all;
    const auto* node = find(table);
    if (node == nullptr) return all;
    const auto* entries = node->as_table();
    if (entries == nullptr) {
      fault(node, table, "expected a table of participant = \"host:port\"");
      return all;
    }
    for (const auto& [name, value] : *entries) {
      const std::string key = std::string(table) + "." + std::string(name.str());
      const auto text = value.value_exact<std::string>();
      const auto address = parse_host_port(text.value_or(""), key);
      if (address)
        all.emplace(name.str(), address->to_string());
      else
        fault(&value, key, text ? address.error().message : "expected \"host:port\"");
    }
    return all;
  }

  std::map<std::string, PublicKey> keys(std::string_view table) {
    std::map<std::string, PublicKey> all;
    const auto* node = find(table);
    if (node == nullptr) return all;
    const auto* entries = node->as_table();
    if (entries == nullptr) {
      fault(node, table, "expected a table of participant = \"public key\"");
      return all;
    }
    for (const auto& [name, value] : *entries) {
      const auto text = value.value_exact<std::string>();
      const auto bytes = text ? from_hex(*text) : std::nullopt;
      const auto key = bytes ? PublicKey::from_bytes(*bytes) : std::nullopt;
      if (key) {
        all.emplace(name.str(), *key);
      } else {
        fault(&value, std::string(table) + "." + std::string(name.str()),
              "expected a public key, 64 hexadecimal digits");
      }
    }
    return all;
  }

  /// Reads an HTTP or HTTPS URL without a path. Returns an empty string if the key is absent.
  std::string public_url(std::string_view key) {
    if (find(key) == nullptr) return "";
    const std::string value = text(key);
    const auto url = parse_http_url(value);
    if (!value.empty() && (!url || url->target != "/"))
      fault(find(key), key, "expected a URL such as \"https://ledger.example\", without a path");
    return value;
  }

  /// Returns an empty string if the key is absent.
  std::string email_address(std::string_view key) {
    if (find(key) == nullptr) return "";
    std::string value = text(key);
    if (!value.empty() && !office::is_email_address(value))
      fault(find(key), key, "expected one e-mail address such as \"kp-office@example.org\", without a name");
    return value;
  }

  /// Reads a line of text that is shown to the public. Returns an empty string if the key is absent.
  std::string public_line(std::string_view key, std::size_t bytes_max) {
    if (find(key) == nullptr) return "";
    std::string value = text(key);
    if (value.size() > bytes_max || !is_fully_visible(value))
      fault(find(key), key,
            "expected one line of at most " + std::to_string(bytes_max) + " bytes, without invisible characters");
    return value;
  }

  /// Replaces the contents of the vector `all` with the configured reader addresses. Leaves the vector unchanged if the
  /// key is absent.
  void readers(std::string_view key, std::vector<access::ReaderAddresses>& all) {
    const auto* node = find(key);
    if (node == nullptr) return;
    all.clear();
    const auto* entries = node->as_array();
    if (entries == nullptr) return fault(node, key, "expected a list such as [\"local\", \"10.2.0.0/16\"]");
    for (const auto& entry : *entries) {
      const auto text = entry.value_exact<std::string>();
      if (const auto readers = text ? access::ReaderAddresses::parse(*text) : std::nullopt)
        all.push_back(*readers);
      else
        fault(&entry, key, "expected \"local\", an IP address, or a range such as \"10.2.0.0/16\"");
    }
  }

  std::set<Digest> digests(std::string_view key) {
    std::set<Digest> all;
    const auto* node = find(key);
    if (node == nullptr) return all;
    const auto* entries = node->as_array();
    if (entries == nullptr) {
      fault(node, key, "expected a list of digests in square brackets, each in quotes");
      return all;
    }
    for (const auto& entry : *entries)
      if (const auto digest = Digest::from_hex(entry.value_exact<std::string>().value_or("")))
        all.insert(*digest);
      else
        fault(&entry, key, "expected a SHA-256 digest, 64 hexadecimal digits in quotes");
    return all;
  }

  void report_missing_pair(std::string_view one, std::string_view other) {
    fault(find(one), one, "must be set together with " + std::string(other));
  }

  void report_unknown_keys() {
    for (const auto& [section, node] : root_) {
      const auto* table = node.as_table();
      if (table == nullptr) {
        fault(&node, section.str(),
              "this setting is outside any section; move it below its section header, such as [node]");
        continue;
      }
      if (section == "peers" || section == "peer_keys") continue;
      for (const auto& [name, value] : *table) {
        const std::string key = std::string(section.str()) + "." + std::string(name.str());
        if (!seen_.contains(key))
          fault(&value, key, "unknown setting; `kimberlited settings` lists the valid settings");
      }
    }
  }

  /// Returns one line for each fault. The remedy of the last fault is that of the whole list.
  [[nodiscard]] Explanation faults() const {
    Explanation all;
    for (const auto& [line, message] : faults_) {
      const std::string earlier = all.empty() ? "" : all.text() + "\n";
      all = message.prefixed(line == 0 ? earlier : earlier + "line " + std::to_string(line) + ": ");
    }
    return all;
  }

 private:
  const toml::node* find(std::string_view key) {
    seen_.insert(std::string(key));
    return root_.at_path(key).node();
  }

  std::string absent(std::string_view key) {
    std::string fallback = default_of(key);
    if (fallback.empty()) faults_.emplace(0, std::string(key) + ": this required setting is missing");
    return fallback;
  }

  void fault(const toml::node* node, std::string_view key, const Explanation& message) {
    faults_.emplace(node == nullptr ? 0 : node->source().begin.line, message.prefixed(std::string(key) + ": "));
  }

  const toml::table& root_;
  std::filesystem::path folder_;
  std::set<std::string> seen_;
  std::multimap<std::uint32_t, Explanation> faults_;
};

std::map<std::string, std::string> written_settings(const toml::table& root) {
  std::map<std::string, std::string> written;
  for (const Setting& setting : settings())
    if (const auto value = root.at_path(setting.key))
      written.emplace(setting.key, (std::ostringstream() << value).str());
  return written;
}

}  // namespace

std::vector<std::string> changes_needing_restart(const Configuration& running, const Configuration& wanted) {
  std::vector<std::string> keys;
  for (const Setting& setting : settings()) {
    const auto value_in = [&setting](const Configuration& configuration) {
      const auto found = configuration.written.find(std::string(setting.key));
      return found == configuration.written.end() ? std::string() : found->second;
    };
    if (!setting.reloadable && value_in(running) != value_in(wanted)) keys.emplace_back(setting.key);
  }
  return keys;
}

std::string format_settings() {
  std::string text;
  for (const Setting& setting : settings()) {
    const auto plain = [](std::string_view marked, std::size_t width) {
      std::string words(marked);
      std::erase(words, '`');
      words.resize(std::max(words.size(), width), ' ');
      return words;
    };
    text += plain(setting.key, 30) + " " + plain(setting.fallback, 14) + " " + plain(setting.meaning, 0) +
            (setting.reloadable ? " A reload applies it.\n" : "\n");
  }
  return text;
}

Result<Configuration> parse_configuration(std::string_view text, const std::filesystem::path& folder) {
  toml::table root;
  try {
    root = toml::parse(decode_text_file(text));
  } catch (const toml::parse_error& error) {
    return fail(Reason::BAD_CONFIGURATION, "configuration",
                "line " + std::to_string(error.source().begin.line) + ": " + std::string(error.description()));
  }
  SettingsReader reader(root, folder);
  Configuration out;
  out.participant = reader.text("node.participant");
  out.key_file = reader.path("node.key_file");
  out.data_dir = reader.path("node.data_dir");
  out.genesis_file = reader.path("node.genesis_file");
  out.viewing_keys_dir = reader.path("node.viewing_keys_dir");
  out.operator_contact = reader.public_line("node.operator_contact", kOperatorContactBytesMax);
  out.production = reader.flag("node.production");
  out.libsodium_only = reader.flag("node.libsodium_only");
  out.listen_peer = reader.endpoint("listen.peer");
  out.listen_grpc = reader.endpoint("listen.grpc");
  out.listen_http = reader.endpoint("listen.http");
  out.tls_certificate_file = reader.optional_path("tls.certificate_file");
  out.tls_key_file = reader.optional_path("tls.key_file");
  if (out.tls_certificate_file.empty() != out.tls_key_file.empty())
    reader.report_missing_pair("tls.certificate_file", "tls.key_file");
  out.public_address = reader.public_url("listen.public_address");
  // A node with a public address usually has a reverse proxy on the same machine, which makes remote clients look
  // local. Local clients are therefore trusted by default only if there is no public address.
  const auto site = parse_http_url(out.public_address);
  const bool is_reached_elsewhere =
      site && site->server.host != "localhost" && !site->server.host.ends_with(".localhost");
  if (!is_reached_elsewhere) out.readers = {access::ReaderAddresses::local_programs()};
  reader.readers("access.readers", out.readers);
  out.peers = reader.endpoints("peers");
  out.peer_keys = reader.keys("peer_keys");
  out.mail = {reader.optional_path("mail.sendmail"), reader.email_address("mail.from"),
              reader.email_address("mail.office")};
  if (!out.mail.sendmail.empty() && out.mail.from.empty()) reader.report_missing_pair("mail.sendmail", "mail.from");
  out.documents = {
      1'000 * reader.number("documents.kilobytes_per_second", kDocumentKilobytesLeast, kDocumentKilobytesLimit),
      reader.number("documents.free_megabytes_min", 0, kFreeMegabytesLimit) << 20, reader.digests("documents.refuse")};
  out.retention_years = reader.number("office.retention_years", office::kRetentionYearsMin, office::kRetentionYearsMax);
  out.log_level = reader.text("log.level", {"debug", "info", "warn", "error"});
  out.log_format = reader.text("log.format", {"text", "json"});
  out.pool_envelopes_max = reader.number("limits.pool_envelopes_max", 1, kPoolEnvelopesLimit);
  out.submissions_max = reader.number("limits.submissions_max", 1, kSubmissionsLimit);
  out.verify_threads = reader.number("limits.verify_threads", 1, kVerifyThreadsLimit);
  out.sync_by_snapshot = reader.text("sync.from", {"genesis", "snapshot"}) == "snapshot";
  out.snapshot_every_blocks = reader.number("sync.snapshot_every_blocks", 0, kSnapshotBlocksLimit);
  reader.report_unknown_keys();
  out.written = written_settings(root);
  if (auto faults = reader.faults(); !faults.empty())
    return fail(Reason::BAD_CONFIGURATION, "configuration", std::move(faults));
  return out;
}

Result<Configuration> read_configuration(const std::filesystem::path& file) {
  std::ifstream stream(file, std::ios::binary);
  if (!stream)
    return fail(Reason::BAD_CONFIGURATION, file.string(), "cannot read the configuration file",
                "Check that it exists and is readable, or specify another file with --config.");
  std::stringstream text;
  text << stream.rdbuf();
  auto parsed = parse_configuration(text.str(), std::filesystem::absolute(file).parent_path());
  if (!parsed) parsed.error().field = file.string();
  // The error for an empty file lists the settings that it needs.
  if (text.view().empty()) return parsed;
  return explain_wrong_file(std::move(parsed), text.view(), FileKind::kConfiguration, file.string());
}

}  // namespace kimberlite::runtime
