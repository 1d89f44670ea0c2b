#include "node/commands/doctor.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>
#include <sys/timex.h>
#include <unistd.h>

#include <boost/json.hpp>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "node/api/server_certificate.h"
#include "node/commands/local_request.h"
#include "node/commands/port_probe.h"
#include "node/commands/service_user.h"
#include "node/office/counts.h"
#include "node/runtime/backup/own_documents.h"
#include "node/runtime/backup/stored_state.h"
#include "node/runtime/daemon/backup_record.h"
#include "node/runtime/daemon/disk_space.h"
#include "node/runtime/daemon/key_ties.h"
#include "node/runtime/daemon/own_address.h"
#include "node/runtime/daemon/snapshot_start.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/daemon/viewing_key_check.h"
#include "node/runtime/mail/outbox.h"
#include "node/runtime/mail/sendmail.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/private_data/inventory.h"
#include "proto/base/civil_time.h"
#include "proto/base/disk_reserve.h"
#include "proto/base/files.h"
#include "proto/base/json_object.h"
#include "proto/base/printable.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/text/message_json.h"
#include "proto/validators/failure_margin.h"

namespace kimberlite {
namespace {

namespace http = boost::beast::http;

/// The alert rules, which assume the timers, are much stricter.
constexpr int kBackupAgeDaysMax = 8;

class Report {
 public:
  void ok(const char* subject, const std::string& what) const { print("ok", subject, what); }
  /// Reports something that needs no fix if the operator intended it.
  void note(const char* subject, const std::string& what) const { print("note", subject, what); }
  void problem(const char* subject, const std::string& what) {
    // A running node warns of some problems that the checks have already found.
    if (problems_.insert(what).second) print("MEND", subject, what);
  }
  /// Reports a problem if `warning` is not empty. If it is empty, reports a passed check with the text `otherwise`.
  void check(const char* subject, const std::string& warning, const std::string& otherwise) {
    warning.empty() ? ok(subject, otherwise) : problem(subject, warning);
  }
  [[nodiscard]] bool healthy() const { return problems_.empty(); }

 private:
  static void print(const char* verdict, const char* subject, const std::string& what) {
    std::printf("%-5s %-12s %s\n", verdict, subject, printable(what).c_str());
  }
  std::set<std::string> problems_;
};

void examine_clock(Report& report) {
  timex state{};
  if (adjtimex(&state) < 0) return report.note("clock", "the system does not tell whether its clock is synchronized");
  if ((state.status & STA_UNSYNC) == 0) return report.ok("clock", "the system clock is synchronized");
  report.problem("clock", "the system clock is not synchronized. Install and enable chrony or systemd-timesyncd.");
}

/// Returns true if the running node's status states that it does not vote.
bool reports_not_voting(const runtime::Configuration& configuration) {
  const auto status = parse_object(fetch_from_node(configuration, "/v1/status").body, "status");
  return status && status->contains("validator") && status->at("validator") == false;
}

void examine_node(const runtime::Configuration& configuration, std::string response, Report& report) {
  if (response.empty() && runtime::is_downloading_snapshot(configuration))
    return report.problem(
        "node",
        "the node is running, but responds only after it has downloaded a snapshot from its peers. `journalctl -u "
        "kimberlited` shows the progress. If it shows that no peer is connected, check the firewall, and that the node "
        "key is registered.");
  if (response.empty())
    return report.problem("node", "the node does not respond at " + configuration.listen_http +
                                      ". Fix any other MEND line first, and run `systemctl restart kimberlited`. If "
                                      "that fails, `journalctl -u kimberlited -p warning` gives the reason.");
  for (bool first = true; !response.empty(); first = false) {
    const std::string line = response.substr(0, response.find('\n'));
    response.erase(0, line.size() + 1);
    // A node that only waits for its first vote has no warning.
    if (first && line == "ready" && !response.empty() && reports_not_voting(configuration))
      report.note("node", "the node serves readers, but is not working as a validator");
    else if (first && line == "ready")
      report.ok("node", "the node is ready and making progress");
    else if (line.starts_with(kNoMarginWarning))
      report.note("network", line);
    else if (!line.empty())
      report.problem("node", line);
  }
}

/// Returns the first file or folder of the node's data that this process may not read and write.
std::optional<std::filesystem::path> inaccessible_data(const std::filesystem::path& data_dir) {
  // A running node deletes files, and a service manager creates the data folder, so a missing file is no problem.
  const auto denied = [](const std::filesystem::path& path) {
    return ::access(path.c_str(), R_OK | W_OK) != 0 && errno != ENOENT;
  };
  if (denied(data_dir)) return data_dir;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator entry(data_dir, error), end; !error && entry != end;
       entry.increment(error)) {
    if (entry->path().filename() == "lost+found")
      entry.disable_recursion_pending();
    else if (denied(entry->path()))
      return entry->path();
  }
  return std::nullopt;
}

void examine_permissions(const std::filesystem::path& file, const runtime::Configuration& configuration,
                         Report& report) {
  const std::string user = "user " + current_user_name();
  for (const std::filesystem::path& path : {file, configuration.genesis_file, configuration.key_file,
                                            configuration.tls_certificate_file, configuration.tls_key_file}) {
    if (!path.empty() && ::access(path.c_str(), R_OK) != 0 && errno == EACCES)
      return report.problem("permissions", user + " cannot read " + path.string() +
                                               ". Fix the owner or mode of the file and its parent folders.");
  }
  if (const auto path = inaccessible_data(configuration.data_dir))
    return report.problem("permissions",
                          user + " cannot read and write " + path->string() +
                              ". Fix its owner or mode, and check that the disk is not mounted read-only.");
  report.ok("permissions", user + " can access the node's files");
}

/// Reports a genesis document whose line ends may have been changed. Replaces it with the one that the node would use.
void examine_genesis_layout(const runtime::Configuration& configuration, GenesisDocument& genesis, Report& report) {
  auto stored = runtime::genesis_for_store(configuration, genesis);
  if (!stored) return report.problem("genesis", stored.error().to_string());
  if (stored->genesis.chain_id != genesis.chain_id)
    report.problem("genesis", "the node uses the chain id in its store, because " +
                                  explain_layout_mismatch(genesis, stored->genesis.chain_id.hex()).text());
  else if (const std::string warning = genesis_layout_warning(genesis); !warning.empty())
    report.check("genesis", stored->confirmed ? "" : warning,
                 "the network was founded with the line ends that this genesis document has, so do not convert them");
  genesis = std::move(stored->genesis);
}

/// Checks what the next start needs: the key, the genesis document, the store and the vote journal. Returns the
/// identity, if it is usable.
std::optional<runtime::Identity> examine_identity_and_store(const runtime::Configuration& configuration,
                                                            Result<runtime::Identity> identity, bool running,
                                                            bool is_store_readable, Report& report) {
  if (!identity) {
    report.problem("identity", identity.error().to_string());
    return std::nullopt;
  }
  if (running &&
      !runtime::check_key_tie(configuration, identity->genesis.chain_id, identity->key.public_key()).value_or(true))
    report.note("identity",
                "the key is not tied to the data folder yet, so the node might not notice a missing disk. Restart the "
                "node. If this note stays, let the node write to " +
                    runtime::key_ties_path(configuration).parent_path().string() + ".");
  examine_genesis_layout(configuration, identity->genesis, report);
  // Reading a damaged state would abort this process, before it has shown the running node's own warning.
  if (running && !is_store_readable) {
    report.problem("store",
                   "the store cannot be read with this genesis document, so the node may not start again. Check "
                   "node.genesis_file and node.data_dir, and see manual/operations/recover.md.");
    return std::nullopt;
  }
  const auto [height, key_owner, vote_problem] =
      runtime::check_next_start(configuration, *identity, runtime::wall_now_ms());
  report.check("identity", key_owner ? vote_problem : key_owner.error().to_string(),
               configuration.participant + ", key " + identity->key.public_key().hex() + ", network " +
                   identity->genesis.chain_id.hex());
  if (!height) {
    report.problem("store", height.error().to_string());
    return std::nullopt;
  }
  if (*height)
    report.ok("store", "the store belongs to this network, and is at height " + std::to_string((*height)->value));
  else if (running)
    report.problem("store", "a node answers at " + configuration.listen_http + ", but " +
                                configuration.data_dir.string() +
                                " has no store. Check node.data_dir and listen.http, and that the disk is mounted.");
  else
    report.note("store", "there is no store yet; the node creates it when it starts");
  return *std::move(identity);
}

/// Returns the address that the node's log has for its key, an empty string if the key is no validator's there, or
/// nullopt if the store cannot be read.
std::optional<std::string> stored_address(const runtime::Configuration& configuration, const PublicKey& key) {
  const auto query = [&key](const GenesisDocument&, const storage::Snapshot& state) {
    return runtime::registered_address(state, key);
  };
  return runtime::backup::query_stored_state(configuration, query);
}

/// A node that is starting or running has taken its own ports.
void examine_ports(const runtime::Configuration& configuration, bool running, Report& report) {
  const bool may_be_taken =
      running || runtime::is_downloading_snapshot(configuration) || runtime::has_open_store(configuration);
  bool are_all_usable = true;
  std::set<std::string> addresses;
  for (const auto& [setting, address] :
       {std::pair("listen.peer", configuration.listen_peer), std::pair("listen.grpc", configuration.listen_grpc),
        std::pair("listen.http", configuration.listen_http)}) {
    if (!addresses.insert(address).second) {
      are_all_usable = false;
      report.problem("ports", absl::StrCat("two settings under [listen] have the address ", address, ". Give ", setting,
                                           " its own port."));
      continue;
    }
    const std::error_code error = try_binding(address);
    if (!error || (may_be_taken && error == std::errc::address_in_use)) continue;
    are_all_usable = false;
    const std::string what = absl::StrCat("cannot listen on ", address, ": ", error.message());
    if (error == std::errc::permission_denied)
      report.note("ports", "this account " + what + ". The service needs the capability CAP_NET_BIND_SERVICE.");
    else
      report.problem("ports", absl::StrCat("the node ", what, ". Check the setting ", setting,
                                           ", and that no other process uses the port."));
  }
  if (are_all_usable)
    report.ok("ports", may_be_taken ? "the addresses under [listen] belong to this machine"
                                    : "the addresses under [listen] are free");
}

/// A node also works without an inbound port, so nothing else would reveal an address that a move has left behind.
void examine_address(const std::string& address, const runtime::Identity& identity, Report& report) {
  const auto key = runtime::node_key_at(address, identity.genesis.chain_id);
  if (key == identity.key.public_key())
    return report.ok("address", "this node answers at its registered address, " + address);
  report.note("address",
              absl::StrCat(key ? "another node key answers" : "this machine cannot reach the node",
                           " at its registered address, ", address,
                           ". If the node has moved, run `kimberlite node set-address`. Otherwise check that "
                           "peers can connect, unless your firewall is meant to prevent that."));
}

/// Returns the participant's record of viewing keys from the running node. Its serial number is 0 if there is none.
Result<v1::ViewingKeyRecord> fetch_viewing_key(const runtime::Configuration& configuration) {
  const LocalResponse response = fetch_from_node(configuration, "/v1/record/viewing-key/" + configuration.participant);
  v1::ViewingKeyRecord record;
  if (response.status == http::status::not_found) return record;
  boost::system::error_code error;
  const boost::json::value body = boost::json::parse(response.body, error);
  const boost::json::value* fields = body.is_object() ? body.get_object().if_contains("record") : nullptr;
  if (fields != nullptr && fields->is_object() && message_from_json(fields->get_object(), record)) return record;
  return fail(Reason::UNAVAILABLE, "listen.http", "the node did not tell which viewing keys are registered",
              "Run doctor again when the node is ready.");
}

void examine_viewing_keys(const runtime::Configuration& configuration, const GenesisDocument& genesis, bool running,
                          bool is_ready, Report& report) {
  constexpr const char* kSubject = "viewing keys";
  if (!runtime::uses_viewing_keys(genesis)) return;
  const auto record = running ? fetch_viewing_key(configuration) : runtime::stored_viewing_key(configuration, genesis);
  if (!record) return report.problem(kSubject, record.error().to_string());
  const auto now = genesis.genesis->clock() == v1::CLOCK_REPLAY ? std::nullopt : std::optional(runtime::wall_now_ms());
  using Kind = runtime::ViewingKeyFinding::Kind;
  for (const auto& [kind, text] : runtime::check_viewing_keys(configuration, genesis.chain_id, *record, now))
    if (kind == Kind::kOk)
      report.ok(kSubject, is_ready ? text : text + " according to its log, which may be out of date");
    else if (kind == Kind::kNote)
      report.note(kSubject, text);
    else
      report.problem(kSubject, text);
}

/// Sends no message, so it can report only the failures that the node has had.
void examine_mail(const runtime::Configuration& configuration, Report& report) {
  const runtime::mail::Settings& mail = configuration.mail;
  if (mail.sendmail.empty()) return;
  std::string problem = runtime::mail::sendmail_problem(mail.sendmail);
  if (problem.empty()) problem = runtime::mail::outbox_problem(configuration.data_dir / runtime::mail::kOutboxFileName);
  report.check("mail", problem, mail.sendmail.string() + " is executable, and no failed message is waiting");
  if (runtime::mail::needs_privileges(mail.sendmail))
    report.note("mail", mail.sendmail.string() +
                            " uses setuid or setgid, which has no effect in the sandbox of kimberlited.service. If "
                            "delivery fails, use msmtp to pass the messages to your mail server over SMTP.");
  if (configuration.public_address.empty())
    report.note("mail",
                "messages have no links, and invitations are not sent. To change that, set listen.public_address.");
}

/// `served` is the fingerprint of the running node's certificate, or empty. The node itself warns before that expires.
void examine_certificate(const runtime::Configuration& configuration, const std::string& served, Report& report) {
  constexpr const char* kSubject = "certificate";
  if (configuration.tls_certificate_file.empty()) return;
  const auto pair = api::load_tls_pair({configuration.tls_certificate_file, configuration.tls_key_file});
  if (!pair) return report.problem(kSubject, pair.error().to_string());
  if (!served.empty() && served != pair->fingerprint)
    return report.problem(kSubject, "the node serves another TLS certificate than the one in " +
                                        configuration.tls_certificate_file.string() +
                                        ". Restart the node to use that file.");
  report.check(kSubject, api::expiry_warning(pair->expiry, runtime::wall_now_ms()),
               "the TLS certificate is valid for more than " + std::to_string(api::kCertificateWarningDays) + " days");
}

void examine_disk(const runtime::Configuration& configuration, Report& report) {
  const auto space = disk_space(configuration.data_dir);
  if (!space)
    return report.problem("disk", "cannot determine the free disk space for " + configuration.data_dir.string() +
                                      ". Check node.data_dir.");
  report.check("disk", runtime::disk_warning(space, 0, {}, {}),
               absl::StrCat(space->free_bytes >> 20, " MiB free, of which ", space->reserve_bytes >> 20,
                            " MiB are reserved for the ledger"));
}

/// Returns a text such as "the notes are intact (notes: 3)".
std::string describe_intact_part(const runtime::private_data::Finding& finding) {
  std::string counts;
  for (const auto& [label, count] : finding.counts)
    absl::StrAppend(&counts, counts.empty() ? "" : ", ", label, ": ", count);
  const std::string part = finding.part == runtime::private_data::kOfficePart
                               ? "the records of companies and applications"
                               : "the " + std::string(finding.part);
  return absl::StrCat(part, " are intact (", counts, ")");
}

void examine_private_data(const runtime::private_data::Places& places, bool running, Report& report) {
  namespace private_data = runtime::private_data;
  for (private_data::Finding& finding : private_data::inspect(places)) {
    for (const office::StoreKind kind : private_data::kStoreKinds)
      if (running && finding.problem.empty() && finding.part == private_data::part_of(kind))
        finding.problem = private_data::write_problem(places, kind);
    if (!finding.problem.empty() || !finding.counts.empty())
      report.check(std::string(finding.part).c_str(), finding.problem, describe_intact_part(finding));
  }
  const std::string losses = read_file(private_data::accepted_losses_file(places.data_dir)).value_or("");
  for (const auto line : absl::StrSplit(losses, '\n', absl::SkipEmpty())) report.note("past loss", std::string(line));
}

void examine_documents(const runtime::Configuration& configuration,
                       const Result<runtime::backup::DocumentNames>& listed, Report& report) {
  if (!listed) return report.problem("documents", listed.error().message.text());
  if (listed->empty()) return;
  const auto lost = runtime::backup::find_lost_documents(configuration, *listed);
  report.check("documents", runtime::backup::documents_problem(configuration, lost).text(),
               absl::StrCat("the files of your own documents are intact (documents: ", listed->size(), ")"));
}

void examine_backups(const runtime::Configuration& configuration, Report& report) {
  const runtime::BackupRecord record = runtime::read_backup_record(configuration.data_dir);
  if (const std::string warning = runtime::backup_space_warning(record); !warning.empty())
    return report.problem("backup", warning);
  if (record.last.value == 0)
    return report.note("backup", "the node knows of no complete backup. See manual/operations/backup.md.");
  for (const auto& [kind, made] : {std::pair("backup", record.last), std::pair("full backup", record.last_full)})
    if (made.value != 0 && runtime::wall_now_ms().value - made.value > kBackupAgeDaysMax * kDayMs)
      return report.problem(
          "backup", absl::StrCat("the last complete ", kind, " was made at ", format_time(made), ", more than ",
                                 kBackupAgeDaysMax,
                                 " days ago. Make one, and check the timers. See manual/operations/backup.md."));
  report.note("backup", "the last complete backup was made at " + format_time(record.last));
}

}  // namespace

bool run_doctor(const std::filesystem::path& file, const runtime::Configuration& configuration) {
  Report report;
  auto configured = runtime::read_identity(configuration);
  // These two calls fork, so they come before anything starts a thread.
  const auto address = configured ? stored_address(configuration, configured->key.public_key()) : std::nullopt;
  const auto documents = runtime::backup::list_own_documents(configuration);
  const LocalResponse readiness = fetch_from_node(configuration, "/readyz");
  const std::string& node_response = readiness.body;
  examine_permissions(file, configuration, report);
  const bool running = !node_response.empty();
  const auto identity =
      examine_identity_and_store(configuration, std::move(configured), running, address.has_value(), report);
  examine_ports(configuration, running, report);
  if (identity && running && address && !address->empty()) examine_address(*address, *identity, report);
  if (identity)
    examine_viewing_keys(configuration, identity->genesis, running, readiness.status == http::status::ok, report);
  examine_private_data(
      {configuration.data_dir, configuration.viewing_keys_dir, identity ? identity->genesis.chain_id : Digest{}},
      running, report);
  if (identity) examine_documents(configuration, documents, report);
  examine_backups(configuration, report);
  examine_clock(report);
  examine_disk(configuration, report);
  examine_mail(configuration, report);
  examine_certificate(configuration, readiness.certificate, report);
  examine_node(configuration, node_response, report);
  return report.healthy();
}

}  // namespace kimberlite
