#include "tests/cluster/harness/daemon_network.h"

#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <optional>
#include <sstream>
#include <stdexcept>
#include <thread>

#include "cli/home/signing.h"
#include "cli/nodes/http_get.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/civil_time.h"
#include "proto/keys/key_file.h"
#include "proto/log/checkpoint.h"
#include "proto/messages/envelope.h"
#include "tests/world/events.h"

namespace kimberlite::cluster {
namespace {

constexpr std::int64_t kResponseTimeoutMs = 30'000;
constexpr std::size_t kByzantineMin = 4;  // With fewer validators, genesis must set `development`.
constexpr int kCopyPortOffset = 50;       // Falls between the nodes' ports and the next port range.
constexpr std::string_view kPeerKeys = "\n[peer_keys]\n";

[[noreturn]] void throw_error(const std::string& what) {
  throw std::runtime_error(what);
}

/// Returns the log size of the node's published checkpoint, or nullopt if there is none.
std::optional<LogSize> published_checkpoint_size(const std::string& http) {
  const auto bytes = cli::HttpGet(http, kResponseTimeoutMs).get("/checkpoint");
  const auto note = bytes ? parse_note(*bytes) : std::unexpected(bytes.error());
  const auto checkpoint = note ? Checkpoint::from_text(note->text) : std::unexpected(note.error());
  return checkpoint ? std::optional(checkpoint->size) : std::nullopt;
}

std::filesystem::path temporary_folder() {
  std::string pattern = (std::filesystem::temp_directory_path() / "kimberlite-cluster-XXXXXX").string();
  if (mkdtemp(pattern.data()) == nullptr) throw_error("cannot create the temporary folder " + pattern);
  return pattern;
}

std::string read_text(const std::filesystem::path& file) {
  std::ostringstream text;
  text << std::ifstream(file).rdbuf();
  return text.str();
}

void write_text(const std::filesystem::path& file, const std::string& text) {
  std::ofstream stream(file, std::ios::trunc);
  if (!(stream << text).flush()) throw_error("cannot write " + file.string());
}

std::string host_of(const std::string& address) {
  return address.substr(0, address.rfind(':'));
}

/// Returns the port with its colon, such as ":7001".
std::string port_of(const std::string& address) {
  return address.substr(address.rfind(':'));
}

cli::NewNetwork unpack(const std::string& archive, const std::filesystem::path& folder) {
  std::filesystem::create_directories(folder);
  const std::string command = "tar -xzf '" + archive + "' -C '" + folder.string() + "'";
  if (std::system(command.c_str()) != 0) throw_error("failed: " + command);
  const cli::GlobalOptions home{.home = folder.string()};
  auto client = cli::load_client_config(home);
  auto genesis = cli::load_home_genesis(home);
  if (!client || !genesis) throw_error((client ? genesis.error() : client.error()).to_string());
  return {.genesis = *std::move(genesis), .client = *std::move(client)};
}

/// Returns the client's simple network. Participants beyond its built-in list are copies of the first one, with codes
/// that ISO 3166 leaves to users.
cli::NetworkTemplate template_of(const NetworkOptions& options) {
  constexpr std::size_t kLetters = 26;
  auto wanted = cli::simple_network(std::min(options.nodes, cli::kSimpleNodesMax), options.clock, options.begin);
  v1::Genesis& genesis = *wanted.genesis;
  for (std::size_t extra = 0; extra + cli::kSimpleNodesMax < options.nodes; ++extra) {
    const std::string code{extra < kLetters ? 'X' : 'Q', static_cast<char>('Z' - extra % kLetters)};
    v1::GenesisParticipant participant = genesis.participants(0);
    participant.set_code(code);
    participant.set_name(code);
    for (auto& office : *participant.mutable_bodies()) office.mutable_holder()->replace(0, code.size(), code);
    for (auto& trader : *participant.mutable_traders()) trader.mutable_holder()->replace(0, code.size(), code);
    *genesis.add_participants() = std::move(participant);
    test::fill(*genesis.add_prefixes(), {{"prefix", code}, {"participant", code}});
    wanted.validators.insert(code);
  }
  return wanted;
}

cli::NewNetwork make(const NetworkOptions& options, const std::filesystem::path& folder, std::uint16_t first_port) {
  if (!options.archive.empty()) return unpack(options.archive, folder);
  auto wanted = template_of(options);
  if (options.voters > 0) {
    wanted.validators.clear();
    for (std::size_t index = 0; index < options.voters; ++index)
      wanted.validators.insert(wanted.genesis->participants(static_cast<int>(index)).code());
    wanted.genesis->set_development(options.voters < kByzantineMin);
  }
  for (const std::string& code : options.unconnected) {
    test::fill(*wanted.genesis->add_participants(),
               {{"code", code}, {"name", code}, {"member_states", 1}, {"role", "producer"}, {"unconnected", true}});
    test::fill(*wanted.genesis->add_prefixes(), {{"prefix", code}, {"participant", code}});
  }
  if (options.view_timeout_ms > 0) wanted.genesis->set_view_timeout_ms(options.view_timeout_ms);
  if (options.heartbeat_ms > 0) wanted.genesis->set_heartbeat_ms(options.heartbeat_ms);
  if (options.members_only) wanted.genesis->set_log_readers(v1::LOG_READERS_MEMBERS);
  if (options.rules > 0) wanted.genesis->set_rules(options.rules);
  if (options.rules == 1) wanted.genesis->clear_rules();                // Matches releases that predate rules versions.
  wanted.genesis->mutable_parameters()->set_node_change_rest_hours(0);  // Lets tests change node keys without waiting.
  wanted.states_rules = options.rules > 0;
  if (options.confidential)
    if (const auto required = cli::require_confidential_values(wanted); !required)
      throw_error(required.error().to_string());
  auto made = cli::write_network(wanted, folder, first_port);
  if (!made) throw_error(made.error().to_string());
  return *std::move(made);
}

/// Returns a shell command line. `errors` is the target of the standard error redirection.
std::string shell_words(const std::string& program, const std::vector<std::string>& arguments,
                        const std::string& errors = "&1") {
  std::string command = "'" + program + "'";
  for (const auto& argument : arguments) command += " '" + argument + "'";
  return command + " 2>" + errors + " < /dev/null";
}

DaemonNetwork::CommandResult run(const std::string& command) {
  DaemonNetwork::CommandResult printed;
  FILE* pipe = popen(command.c_str(), "re");
  if (pipe == nullptr) throw_error("popen failed");
  std::array<char, 4096> buffer{};
  while (const std::size_t read = fread(buffer.data(), 1, buffer.size(), pipe))
    printed.output.append(buffer.data(), read);
  const int status = pclose(pipe);
  printed.exit_code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  return printed;
}

// Starts a process whose output is appended to `log`.
pid_t spawn(const std::string& program, const std::vector<std::string>& arguments, const std::string& log,
            const Launch& launch) {
  std::vector<char*> words{const_cast<char*>(program.c_str())};
  for (const auto& argument : arguments) words.push_back(const_cast<char*>(argument.c_str()));
  words.push_back(nullptr);
  std::vector<char*> variables;
  for (const auto& variable : launch.environment) variables.push_back(const_cast<char*>(variable.c_str()));
  for (char** variable = environ; *variable != nullptr; ++variable) variables.push_back(*variable);
  variables.push_back(nullptr);
  const pid_t child = fork();
  if (child < 0) throw_error("fork failed");
  if (child == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);  // If the test is killed, its nodes die too.
    const int file = open(log.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
    dup2(file, STDOUT_FILENO);
    dup2(file, STDERR_FILENO);
    if (launch.network_namespace >= 0 && setns(launch.network_namespace, CLONE_NEWNET) != 0) _exit(126);
    close_range(STDERR_FILENO + 1, ~0U, 0);  // Do not leak this process's sockets into the child.
    execve(program.c_str(), words.data(), variables.data());
    _exit(127);
  }
  return child;
}

void replace(std::string& text, const std::string& old, const std::string& by) {
  const auto at = text.find(old);
  if (at == std::string::npos) throw_error("no " + old + " in a configuration");
  text.replace(at, old.size(), by);
}

TimeMs wall_now() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return TimeMs{std::chrono::duration_cast<std::chrono::milliseconds>(now).count()};
}

}  // namespace

// Many conditions start a process or open connections. The pause grows with the wait and with the time that the
// condition takes, which leaves the CPU to the nodes.
bool wait_until(std::int64_t timeout_ms, const std::function<bool()>& condition) {
  using Clock = std::chrono::steady_clock;
  constexpr Clock::duration kShortestPause = std::chrono::milliseconds(20);
  constexpr Clock::duration kLongestPause = std::chrono::milliseconds(400);
  const auto begin = Clock::now();
  for (auto asked = begin; !condition(); asked = Clock::now()) {
    const auto now = Clock::now();
    const auto waited = now - begin;
    if (waited > std::chrono::milliseconds(timeout_ms)) return false;
    std::this_thread::sleep_for(std::clamp(std::max(waited / 6, 4 * (now - asked)), kShortestPause, kLongestPause));
  }
  return true;
}

DaemonNetwork::DaemonNetwork(const NetworkOptions& options)
    : folder_(temporary_folder() / "net"),
      daemon_(options.daemon.empty() ? KIMBERLITED_PATH : options.daemon),
      cli_(options.cli.empty() ? KIMBERLITE_CLI_PATH : options.cli),
      network_(make(options, folder_, ports_.first())),
      wallet_(folder_ / "keys") {
  for (const auto& node : network_.client.nodes) codes_.push_back(node.name);
  if (!options.archive.empty()) move_to_own_host();
}

// The ports of an archive are fixed, and several tests may unpack it at the same time. Each network therefore listens
// on a loopback address of its own, derived from its reserved port range.
void DaemonNetwork::move_to_own_host() {
  const std::string host = "127.1." + std::to_string(ports_.first() / 256) + "." + std::to_string(ports_.first() % 256);
  for (const auto& code : codes_) {
    move_to(code, host);
    std::map<std::string, std::string> peers;
    for (const auto& peer : codes_)
      if (peer != code) peers[peer] = host + port_of(peer_address(peer));
    set_peers(code, peers);
  }
}

DaemonNetwork::~DaemonNetwork() {
  kill_all();
  std::error_code ignored;
  if (std::getenv("KIMBERLITE_KEEP") == nullptr) std::filesystem::remove_all(folder_.parent_path(), ignored);
}

const cli::NodeAddress& DaemonNetwork::address(const std::string& code) const {
  const auto* found = network_.client.find(code);
  if (found == nullptr) throw_error("no node " + code);
  return *found;
}

std::string DaemonNetwork::peer_address(const std::string& code) const {
  for (const auto& participant : network_.genesis.genesis->participants())
    if (participant.code() == code) return participant.node_address();
  throw_error("no participant " + code);
}

cli::NodeClient& DaemonNetwork::client(const std::string& code) {
  auto& client = clients_[code];
  if (!client) client = std::make_unique<cli::NodeClient>(address(code), kResponseTimeoutMs);
  return *client;
}

std::filesystem::path DaemonNetwork::log_file(const std::string& code) const {
  return folder_ / (code + ".log");
}

std::filesystem::path DaemonNetwork::node_folder(const std::string& code) const {
  return folder_ / "nodes" / code;
}

std::filesystem::path DaemonNetwork::configuration(const std::string& code) const {
  return node_folder(code) / "kimberlited.toml";
}

void DaemonNetwork::move_to(const std::string& code, const std::string& host) {
  const auto moved = [&host](const std::string& address) { return host + port_of(address); };
  auto& node = *std::ranges::find(network_.client.nodes, code, &cli::NodeAddress::name);
  std::string text = read_text(configuration(code));
  for (const auto& address : {peer_address(code), node.grpc, node.http}) replace(text, address, moved(address));
  write_text(configuration(code), text);
  node.grpc = moved(node.grpc);
  node.http = moved(node.http);
  write_text(folder_ / "client.toml", cli::format_client_config(network_.client));
}

void DaemonNetwork::set_peers(const std::string& code, const std::map<std::string, std::string>& addresses) const {
  std::string text = read_text(configuration(code)) + "\n[peers]\n";
  for (const auto& [peer, address] : addresses) text.append(peer).append(" = \"").append(address).append("\"\n");
  write_text(configuration(code), text);
}

void DaemonNetwork::wipe(const std::string& code) const {
  for (const char* folder : {"data", "data-ids"}) std::filesystem::remove_all(node_folder(code) / folder);
}

void DaemonNetwork::start(const std::string& code) {
  const Launch& launch = launches_[code];
  pids_[code] = spawn(launch.daemon.empty() ? daemon_ : launch.daemon,
                      {"run", "--config", configuration(code).string()}, log_file(code).string(), launch);
}

void DaemonNetwork::upgrade(const std::string& code) {
  launches_[code].daemon = KIMBERLITED_PATH;
}

std::optional<int> DaemonNetwork::reap(const std::string& code) {
  const auto running = pids_.find(code);
  int status = 0;
  if (running == pids_.end() || waitpid(running->second, &status, WNOHANG) != running->second) return std::nullopt;
  pids_.erase(running);
  return status;
}

pid_t DaemonNetwork::start_cli(const std::vector<std::string>& arguments) const {
  std::vector<std::string> all{"--home", folder_.string()};
  all.insert(all.end(), arguments.begin(), arguments.end());
  return spawn(cli_, all, log_file("kimberlite").string(), {});
}

PublicKey DaemonNetwork::node_key(const std::string& code) const {
  const auto key = cli::load_key(node_folder(code) / "node.key");
  if (!key) throw_error(key.error().to_string());
  return key->public_key();
}

std::filesystem::path DaemonNetwork::journal_file(const std::string& code) const {
  const std::string key = node_key(code).hex();
  for (const auto& item : std::filesystem::directory_iterator(node_folder(code) / "data")) {
    const std::string name = item.path().stem().string();
    if (item.path().extension() == ".journal" && key.starts_with(name.substr(name.find('-') + 1))) return item.path();
  }
  throw_error(code + " has no vote journal");
}

void DaemonNetwork::set_node_key(const std::string& code, const SecretKey& key) {
  write_text(node_folder(code) / "node.key", std::string(format_key(key).view()));
  new_keys_[code] = key.public_key();
  for (const auto& node : codes_) {
    const std::string before = read_text(configuration(node));
    std::string text = before.substr(0, before.find(kPeerKeys)) + std::string(kPeerKeys);
    for (const auto& [peer, peer_key] : new_keys_) text += peer + " = \"" + peer_key.hex() + "\"\n";
    write_text(configuration(node), text);
  }
}

cli::NodeAddress DaemonNetwork::copy_node(const std::string& code) {
  const std::string name = code + "-copy";
  std::filesystem::copy(node_folder(code), node_folder(name), std::filesystem::copy_options::recursive);
  std::string text = read_text(configuration(name));
  const auto& node = address(code);
  const auto beside = [](const std::string& listen) {
    return host_of(listen) + ":" + std::to_string(std::stoi(port_of(listen).substr(1)) + kCopyPortOffset);
  };
  const std::string peer = host_of(node.grpc) + port_of(peer_address(code));
  for (const auto& listen : {peer, node.grpc, node.http})
    replace(text, "\"" + listen + "\"", "\"" + beside(listen) + "\"");
  write_text(configuration(name), text);
  launches_[name] = launches_[code];
  return {.name = name, .grpc = beside(node.grpc), .http = beside(node.http)};
}

void DaemonNetwork::remove_copy(const std::string& name) {
  reap(name);
  if (runs(name)) signal(name, SIGKILL);
  std::filesystem::remove_all(node_folder(name));
}

void DaemonNetwork::start_all() {
  for (const auto& code : codes_) start(code);
}

int DaemonNetwork::signal(const std::string& code, int number) {
  const pid_t process = pids_.at(code);
  kill(process, number);
  if (number != SIGKILL && number != SIGTERM) return 0;
  int status = 0;
  waitpid(process, &status, 0);
  pids_.erase(code);
  return status;
}

void DaemonNetwork::kill_all() {
  for (const auto& [code, process] : pids_) kill(process, SIGKILL);
  for (const auto& [code, process] : pids_) waitpid(process, nullptr, 0);
  pids_.clear();
}

bool DaemonNetwork::wait_ready(const std::string& code, std::int64_t timeout_ms, bool progressing) {
  return wait_until(timeout_ms, [&] {
    cli::NodeClient quick(address(code), 1'000);
    const auto status = quick.status();
    if (!status || (progressing && !status->progressing())) return false;
    // The test's own client must be connected too. Its first attempt can time out on a busy machine, and after a
    // restart, it reports its last failure until it has connected again.
    return client(code).status().has_value();
  });
}

bool DaemonNetwork::wait_all_ready(std::int64_t timeout_ms) {
  for (const auto& [code, process] : pids_)
    if (!wait_ready(code, timeout_ms)) return false;
  return true;
}

bool DaemonNetwork::wait_equal(std::uint64_t height, std::int64_t timeout_ms) {
  return wait_until(timeout_ms, [&] {
    std::string first;
    for (const auto& [code, process] : pids_) {
      const auto status = client(code).status();
      if (!status || status->final_height() < height) return false;
      if (LogSize{status->log_size()} != published_checkpoint_size(address(code).http)) return false;
      const std::string tip = std::to_string(status->final_height()) + status->log_root() + status->state_root();
      if (first.empty()) first = tip;
      if (tip != first) return false;
    }
    return true;
  });
}

bool DaemonNetwork::wait_for_tables(const std::string& code, cli::HttpGet& http, std::int64_t timeout_ms) {
  const auto status = client(code).status();
  if (!status) return false;
  const std::string query = "/v1/participants?limit=1&wait_for=" + std::to_string(status->final_height());
  return wait_until(timeout_ms, [&] { return http.get(query).has_value(); });
}

std::string DaemonNetwork::describe() {
  std::string out;
  for (const auto& [code, process] : pids_) {
    const auto status = client(code).status();
    out += "\n" + code + ": ";
    out += status ? "height " + std::to_string(status->final_height()) + " view " + std::to_string(status->view()) +
                        " pool " + std::to_string(status->pool_envelopes()) + " " + status->why()
                  : status.error().to_string();
  }
  return out;
}

DaemonNetwork::CommandResult DaemonNetwork::run_cli(const std::vector<std::string>& arguments) const {
  std::vector<std::string> all{"--home", folder_.string()};
  all.insert(all.end(), arguments.begin(), arguments.end());
  const bool json = std::ranges::contains(arguments, "--json");
  return run(shell_words(cli_, all, json ? ">'" + log_file("kimberlite").string() + "'" : "&1"));
}

DaemonNetwork::CommandResult DaemonNetwork::run_daemon(const std::vector<std::string>& arguments) {
  return run(shell_words(KIMBERLITED_PATH, arguments));
}

v1::Event DaemonNetwork::issue_event(const std::string& code, const std::string& importer, std::uint64_t number) {
  return test::event_of(test::production(day_of(wall_now()), test::certificate_number(code, number), importer));
}

std::string DaemonNetwork::sign(const cli::Signer& signer, const v1::Event& event) const {
  const TimeMs not_after{wall_now().value + cli::kNotAfterMs};
  return cli::sign_event(network_.genesis.chain_id, signer, event, not_after, cli::random_nonce()).bytes;
}

std::string DaemonNetwork::issue(const std::string& code, const std::string& importer, std::uint64_t number,
                                 std::size_t count) {
  const auto signer = wallet_.office(code, code + "-AUTHORITY");
  if (!signer) throw_error(signer.error().to_string());
  v1::Envelope envelope;
  envelope.set_chain_id(std::string(network_.genesis.chain_id.view()));
  envelope.set_participant(signer->party);
  envelope.set_not_after_ms(wall_now().value + cli::kNotAfterMs);
  envelope.set_nonce(cli::random_nonce());
  for (std::size_t i = 0; i < count; ++i) *envelope.add_events() = issue_event(code, importer, number + i);
  return sign_envelope(envelope, *signer->key);
}

}  // namespace kimberlite::cluster
