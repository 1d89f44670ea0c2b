// The command `status`, which shows the state of all configured nodes and why any of them is not making progress.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <future>
#include <map>
#include <optional>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "cli/commands/commands.h"
#include "cli/network/network_template.h"
#include "cli/nodes/client.h"
#include "cli/nodes/remote_state.h"
#include "cli/terminal/context.h"
#include "cli/terminal/table.h"
#include "node/guidance/write_quota.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/printable.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::size_t kRootDigits = 12;
/// The most nodes that are asked at once. Each takes a thread and a connection.
constexpr std::size_t kConcurrentNodesMax = 64;

struct NodeStatusResponse {
  NodeAddress address;
  Result<v1::GetStatusResponse> status;
  std::optional<guidance::WriteQuota> write_quota;  ///< write quota of the node's participant
};

bool is_confidential_network(const NodeAddress& address) {
  return address.genesis && has_confidential_values(*address.genesis->genesis);
}

json::object status_to_json(const NodeStatusResponse& response) {
  json::object object{{"node", response.address.name}, {"grpc", response.address.grpc}};
  if (!response.status) {
    object["error"] = response.status.error().to_string();
    return object;
  }
  const auto& status = *response.status;
  json::array peers;
  for (const auto& peer : status.peers()) {
    peers.push_back(json::object{
        {"participant", peer.participant()}, {"address", peer.address()}, {"connected", peer.connected()}});
  }
  object["network_name"] = status.network_name();
  object["chain_id"] = to_hex(status.chain_id());
  object["clock"] = status.clock() == v1::CLOCK_REPLAY ? "replay" : "wall";
  object["participant"] = status.participant();
  object["validator"] = status.validator();
  object["epoch"] = status.epoch();
  object["view"] = status.view();
  object["final_height"] = status.final_height();
  object["log_size"] = status.log_size();
  object["log_root"] = to_hex(status.log_root());
  object["state_root"] = to_hex(status.state_root());
  object["block_time"] = format_time(TimeMs{status.block_time_ms()});
  object["ledger_time"] = format_time(TimeMs{status.ledger_time_ms()});
  object["pool_envelopes"] = status.pool_envelopes();
  object["checkpoint_size"] = status.checkpoint_size();
  object["checkpoint_signatures"] = status.checkpoint_signatures();
  object["progressing"] = status.progressing();
  object["why"] = status.why();
  object["peers"] = std::move(peers);
  object["software"] = status.software();
  object["evidence"] = status.evidence();
  object["away"] = json::array(status.away().begin(), status.away().end());
  object["skipped_leaders"] = json::array(status.skipped_leaders().begin(), status.skipped_leaders().end());
  object["rules"] = status.rules();
  object["rules_known"] = status.rules_known();
  json::object known;
  for (const auto& validator : status.validator_rules()) known[validator.participant()] = validator.rules();
  object["validator_rules"] = std::move(known);
  json::array validators;
  for (const auto& one : status.validators()) {
    validators.push_back(json::object{{"participant", one.participant()},
                                      {"away", one.away()},
                                      {"why", one.why()},
                                      {"final_height", one.final_height()},
                                      {"software", one.software()},
                                      {"rules", one.rules()},
                                      {"clock_ahead_seconds", one.clock_ahead_seconds()}});
  }
  object["validators"] = std::move(validators);
  object["clock_ahead_seconds"] = status.clock_ahead_seconds();
  object["warnings"] = json::array(status.warnings().begin(), status.warnings().end());
  object["tables_old"] = status.tables_old();
  object["synced_writes"] = status.synced_writes();
  object["peer_bytes_sent"] = status.peer_bytes_sent();
  object["documents_stored"] = status.documents_stored();
  object["documents_missing"] = status.documents_missing();
  object["documents_damaged"] = status.documents_damaged();
  object["documents_refused"] = status.documents_refused();
  if (is_confidential_network(response.address)) object["confidential_values"] = true;
  if (response.write_quota) object["balance_bytes"] = response.write_quota->bytes;
  return object;
}

using Names = google::protobuf::RepeatedPtrField<std::string>;

/// Prints a line with `sentence` for each participant that some node lists in its status, and names those nodes.
/// `named` is the getter of the list, such as the list of offline validators.
void print_reported_participants(std::ostream& out, const std::vector<NodeStatusResponse>& responses,
                                 const Names& (v1::GetStatusResponse::*named)() const, std::string_view sentence) {
  std::map<std::string, std::string> reported_by;
  for (const auto& response : responses)
    if (response.status)
      for (const auto& name : (*response.status.*named)()) reported_by[name] += " " + response.status->participant();
  for (const auto& [name, nodes] : reported_by)
    out << printable(name) << " " << sentence << " (reported by" << printable(nodes) << ").\n";
}

/// Prints whether a newer rules version can be activated, or which validators must upgrade first.
void print_rules(std::ostream& out, const v1::GetStatusResponse& status) {
  if (status.rules_known() <= status.rules() || status.validator_rules().empty()) return;
  std::string behind;
  for (const auto& validator : status.validator_rules())
    if (validator.rules() < status.rules_known()) behind += " " + validator.participant();
  out << "Rules version " << status.rules_known() << " is available. ";
  if (behind.empty())
    out << "The Chair can activate it with `kimberlite rules begin " << status.rules_known() << "`.\n";
  else
    out << "Before it can be activated, these nodes must be upgraded:" << printable(behind) << ".\n";
}

/// Prints all validators as one node sees them, if possible a node that makes progress. The validators cannot be
/// queried directly, because most nodes accept status requests only from their own office.
void print_validators(std::ostream& out, const std::vector<NodeStatusResponse>& responses) {
  const auto insight = [](const NodeStatusResponse& response) {
    if (!response.status || response.status->validators().empty()) return 0;
    return response.status->progressing() ? 2 : 1;
  };
  const auto reporter = std::ranges::max_element(responses, {}, insight);
  if (insight(*reporter) == 0) {
    out << "\nThe status of the validators is unknown, because a node reports it only after it has caught up. Wait, or "
           "ask another node with --node.\n";
    return;
  }
  const v1::GetStatusResponse& status = *reporter->status;
  Table table({"validator", ">height", "software", ">supported rules", "status"});
  for (const auto& one : status.validators()) {
    const bool is_behind = one.final_height() < status.final_height();
    const std::string condition = one.away()  ? "cannot vote: " + one.why()
                                  : is_behind ? "voting, but behind"
                                              : "voting";
    const bool has_reported = !one.software().empty();
    table.add({one.participant(), has_reported ? format_count(one.final_height()) : "", one.software(),
               has_reported ? std::to_string(one.rules()) : "", condition});
  }
  out << "\nValidators, as reported by node " << printable(status.participant()) << ":\n";
  table.print(out);
}

/// Prints a line about the files of each node whose ledger lists documents.
void print_document_counts(std::ostream& out, const std::vector<NodeStatusResponse>& responses) {
  bool lacks_files = false;
  for (const auto& response : responses) {
    if (!response.status) continue;
    const auto& status = *response.status;
    const bool lacks_file = status.documents_missing() > 0 || status.documents_damaged() > 0;
    if (!lacks_file && status.documents_stored() == 0 && status.documents_refused() == 0) continue;
    lacks_files = lacks_files || lacks_file;
    out << "Documents at " << printable(status.participant()) << ": " << format_count(status.documents_stored())
        << " stored, " << format_count(status.documents_missing()) << " missing, "
        << format_count(status.documents_damaged()) << " damaged, " << format_count(status.documents_refused())
        << " refused.\n";
  }
  if (lacks_files)
    out << "A node fetches missing and damaged files from its peers. To list them, run `kimberlite audit "
           "--documents`.\n";
}

void print_status_table(const Context& context, const std::vector<NodeStatusResponse>& responses) {
  Table table({"node", ">height", ">log entries", "state root", ">view", ">checkpoint (signers)", ">peers", ">pool",
               "ledger time", "status"});
  for (const auto& response : responses) {
    if (!response.status) {
      const Error& why = response.status.error();
      const bool responds = why.reason != Reason::UNAVAILABLE;
      table.add({response.address.name, "", "", "", "", "", "", "", "",
                 (responds ? "" : "not responding: ") + why.message.text()});
      continue;
    }
    const auto& status = *response.status;
    const auto connected =
        std::count_if(status.peers().begin(), status.peers().end(), [](const auto& peer) { return peer.connected(); });
    table.add({status.participant(), format_count(status.final_height()), format_count(status.log_size()),
               to_hex(status.state_root()).substr(0, kRootDigits), format_count(status.view()),
               format_count(status.checkpoint_size()) + " (" + std::to_string(status.checkpoint_signatures()) + ")",
               std::to_string(connected) + "/" + std::to_string(status.peers_size()),
               format_count(status.pool_envelopes()), format_time(TimeMs{status.ledger_time_ms()}),
               status.why().empty() ? "progressing" : status.why()});
  }
  table.print(context.out);
  const auto first = std::find_if(responses.begin(), responses.end(),
                                  [](const auto& response) { return response.status.has_value(); });
  if (first != responses.end()) {
    context.out << "\nnetwork " << printable(first->status->network_name()) << ", chain id "
                << to_hex(first->status->chain_id())
                << (first->status->clock() == v1::CLOCK_REPLAY ? ", REPLAY clock (simulated time)" : "") << ", epoch "
                << first->status->epoch() << ", rules version " << std::max(first->status->rules(), kFirstRulesVersion)
                << '\n';
    if (is_confidential_network(first->address))
      context.out << "Values are confidential: only the exporter and the importer can read a certificate's dollars.\n";
    const auto newest = std::ranges::max_element(responses, {}, [](const NodeStatusResponse& response) {
      return response.status ? response.status->rules_known() : 0;
    });
    print_rules(context.out, *newest->status);
    print_validators(context.out, responses);
    context.out << '\n';
  }
  for (const auto& response : responses)
    if (response.status)
      for (const auto& warning : response.status->warnings())
        context.out << "WARNING from " << printable(response.status->participant()) << ": " << printable(warning)
                    << '\n';
  for (const auto& response : responses)
    if (response.write_quota)
      context.out << "Write quota of " << printable(response.status->participant()) << ": "
                  << format_count(static_cast<std::uint64_t>(response.write_quota->bytes))
                  << " bytes available, refilled by "
                  << format_count(static_cast<std::uint64_t>(response.write_quota->daily_bytes)) << " bytes per day.\n";
  print_document_counts(context.out, responses);
  print_reported_participants(context.out, responses, &v1::GetStatusResponse::away,
                              "cannot vote, because its node is unreachable or is not voting");
  print_reported_participants(
      context.out, responses, &v1::GetStatusResponse::skipped_leaders,
      "will be skipped in its next turn as leader, because it did not respond or did not propose pending events");
  const bool evidence = std::any_of(responses.begin(), responses.end(), [](const auto& response) {
    return response.status && response.status->evidence() > 0;
  });
  if (evidence) context.out << "A validator signed conflicting messages. Run `kimberlite evidence` for details.\n";
}

/// Returns the write quota of the node's participant, or nullopt if there is none or the node does not respond.
std::optional<guidance::WriteQuota> fetch_write_quota(NodeClient& node, const Result<v1::GetStatusResponse>& status) {
  if (!status || !has_feature(status->rules(), RulesFeature::kWriteQuota)) return std::nullopt;
  const auto write_quota = state_of_node(node).read([&](const StateReader& records) {
    return guidance::write_quota_of(records, status->participant(), TimeMs{status->ledger_time_ms()});
  });
  return write_quota ? *write_quota : std::nullopt;
}

NodeStatusResponse ask_for_status(const ClientConfig& config, const NodeAddress& address, std::int64_t timeout_ms) {
  NodeClient node(address, timeout_ms);
  auto status = node.checked_status(config.chain_id);
  const auto write_quota = fetch_write_quota(node, status);
  return {address, std::move(status), write_quota};
}

/// Returns the responses in the order of the nodes. It asks them concurrently, so that the waits for silent nodes
/// overlap.
std::vector<NodeStatusResponse> ask_all_nodes(const ClientConfig& config, std::int64_t timeout_ms) {
  std::vector<std::future<NodeStatusResponse>> calls;
  calls.reserve(config.nodes.size());
  for (const NodeAddress& address : config.nodes) {
    if (calls.size() >= kConcurrentNodesMax) calls[calls.size() - kConcurrentNodesMax].wait();
    calls.push_back(std::async(
        std::launch::async, [&config, &address, timeout_ms] { return ask_for_status(config, address, timeout_ms); }));
  }
  std::vector<NodeStatusResponse> responses;
  responses.reserve(calls.size());
  for (auto& call : calls) responses.push_back(call.get());
  return responses;
}

CommandResult show_status(const Context& context) {
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  const auto responses = ask_all_nodes(config, context.timeout_ms());
  const auto responding = std::count_if(responses.begin(), responses.end(),
                                        [](const auto& response) { return response.status.has_value(); });
  if (context.options.json) {
    json::array list;
    for (const auto& response : responses) list.push_back(status_to_json(response));
    context.out << list << '\n';
  } else if (responding > 0 || responses.size() > 1) {
    print_status_table(context, responses);
    if (responding == 0)
      return fail(responses.front().status.error().reason, "node", "no node reported its status",
                  "The table gives the cause for each node.");
  }
  if (responding == 0) return context.report(responses.front().status.error());
  if (responding < std::ssize(responses)) return ExitCode::kPartlyDone;
  const bool progressing =
      std::ranges::any_of(responses, [](const auto& response) { return response.status->progressing(); });
  return progressing ? ExitCode::kOk : ExitCode::kStalled;
}

}  // namespace

void add_status_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("status", "Show the status of each node, and any problem that stops its progress");
  command->footer(
      "The exit code is 3 if no node responds, 5 if only some nodes respond, and 8 if all nodes respond but none "
      "can finalize blocks, because the network is stalled or the nodes are still catching up.");
  context.on_run(*command, [&context] { return show_status(context); });
}

}  // namespace kimberlite::cli
