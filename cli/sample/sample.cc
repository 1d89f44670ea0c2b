#include "cli/sample/sample.h"

#include <absl/strings/str_replace.h>

#include <array>
#include <boost/json.hpp>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <sstream>
#include <system_error>
#include <thread>

#include "cli/home/access_key.h"
#include "cli/home/home.h"
#include "cli/home/wallet.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/http_get.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/files.h"
#include "proto/base/json_object.h"
#include "proto/crypto/digest.h"
#include "proto/keys/key_claim.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// India has two administrators, because a new officer's key needs the approval of both.
constexpr std::array kSampleAdministrators{"IN-ADMIN-1", "IN-ADMIN-2"};

/// The value of each placeholder.
using SampleValues = std::map<std::string, std::string>;

struct SampleNetwork {
  std::filesystem::path home;
  ClientConfig config;
  GenesisDocument document;
  TimeMs now;
};

SampleValues sample_values(const SampleNetwork& network) {
  constexpr std::int32_t kWeekDays = 7;
  const v1::Genesis& genesis = *network.document.genesis;
  SampleValues values{{"$HOME", network.home.string()},
                      {"$KEYS", (network.home / "keys").string()},
                      {"$TODAY", format_date(day_of(network.now))},
                      {"$LAST_WEEK", format_date(day_of(network.now) - kWeekDays)},
                      {"$LAST_YEAR", std::to_string(year_of(network.now) - 1)},
                      {"$NEXT_YEAR", std::to_string(year_of(network.now) + 1)},
                      {"$REPORT_DIGEST", sha256(kSampleFiles.report).hex()},
                      {"$WARRANTY_DIGEST", sha256("Sample warranty").hex()}};
  // Only the statistics of years before the founding become public at once.
  const std::int32_t founded = year_of(TimeMs{genesis.genesis_time_ms()});
  for (const int back : {1, 2, 3}) values["$EARLIER_YEAR_" + std::to_string(back)] = std::to_string(founded - back);
  for (const NodeAddress& node : network.config.nodes) values["$" + node.name + "_NODE"] = "http://" + node.http;
  for (const v1::GenesisParticipant& participant : genesis.participants()) {
    if (participant.bodies().empty()) continue;
    values["$" + participant.code() + "_OFFICE"] = participant.bodies(0).holder();
    values["$" + participant.code() + "_OFFICE_KEY"] = to_hex(participant.bodies(0).public_key());
  }
  return values;
}

/// Creates the administrators' key files unless they exist, and adds their public keys and proofs of possession.
Result<void> add_administrator_keys(const SampleNetwork& network, SampleValues& values) {
  Wallet wallet(network.home / "keys");
  for (const std::string code : kSampleAdministrators) {
    TRY_ASSIGN(const auto signer, wallet.find_or_create("IN", "administrator-" + code + ".key", true));
    const std::string claim = key_claim(network.document.chain_id.view(), signer.party, code);
    values["$" + code + "_KEY"] = signer.key->public_key().hex();
    values["$" + code + "_PROOF"] = to_hex(signer.key->sign_tagged(kKeyClaimTag, claim).view());
  }
  return {};
}

std::string fill_sample(std::string_view text, const SampleValues& values) {
  return absl::StrReplaceAll({text.data(), text.size()}, values);
}

/// Imports the events and publishes the report. Both commands skip what an earlier attempt has done.
Result<void> submit_sample(const Context& context, const SampleNetwork& network, const SampleValues& values,
                           const RunCommand& run) {
  const std::string events = (sample_folder(network.home) / "events.ndjson").string();
  const std::string report = (sample_folder(network.home) / "report.txt").string();
  // An attempt on a later day must import the same dates, or the import would not recognize its events.
  if (std::error_code status; !std::filesystem::exists(events, status))
    TRY(write_new_file(events, fill_sample(kSampleFiles.events, values)));
  TRY(replace_file(report, kSampleFiles.report));
  const auto run_quietly = [&](std::vector<std::string> command) -> Result<void> {
    // With --json, an import asks no questions on the terminal.
    command.insert(command.end(),
                   {"--json", "--home", network.home.string(), "--timeout", std::to_string(context.options.timeout_s)});
    std::ostringstream output;
    if (run(command, output, output) == ExitCode::kOk) return {};
    context.err << output.str();
    return fail(Reason::UNAVAILABLE, "sample", "the sample is incomplete, for the reason above",
                "Run the command again, or delete " + network.home.string() + " to start over.");
  };
  TRY(run_quietly({"import", events}));
  return run_quietly({"document", "add", report, "--as", "BW", "--audience", "public", "--yes"});
}

/// Retries until the timeout, because a node that is a few blocks behind refuses the certificates that it lacks.
Result<void> post_sample_request(const Context& context, HttpGet& http, const boost::json::object& request) {
  constexpr std::chrono::milliseconds kPause{200};
  const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds(context.timeout_ms());
  for (;; std::this_thread::sleep_for(kPause)) {
    TRY_ASSIGN(const auto response, http.post(text_at(request, "path"), boost::json::serialize(request.at("body"))));
    if (!response.contains(R"("refusal":)")) return {};
    if (std::chrono::steady_clock::now() > until)
      return fail(Reason::UNAVAILABLE, "sample", "a node refused a name: " + response, "Run the command again.");
  }
}

/// A node ignores a repetition of any of these requests except the officer's note, which therefore comes last.
Result<void> fill_sample_offices(const Context& context, const SampleNetwork& network, const SampleValues& values) {
  TRY_ASSIGN(const auto file, parse_object(fill_sample(kSampleFiles.office, values), "office.json"));
  for (const boost::json::value& entry : file.at("requests").as_array()) {
    const boost::json::object& request = entry.as_object();
    const std::string party = text_at(request, "party");
    const std::filesystem::path key = network.home / "keys" / party / (text_at(request, "key") + ".key");
    HttpGet http(network.config.node_for(party).http, context.timeout_ms(),
                 std::make_shared<const AccessKey>(party, key, network.document.chain_id));
    TRY(post_sample_request(context, http, request));
  }
  return {};
}

}  // namespace

std::filesystem::path sample_folder(const std::filesystem::path& home) {
  return home / "sample";
}

Result<std::string> load_sample(const Context& context, const std::filesystem::path& home, SampleTour tour,
                                const RunCommand& run) {
  GlobalOptions options;
  options.home = home.string();
  TRY_ASSIGN(const auto document, load_home_genesis(options));
  std::error_code ignored;
  if (!std::filesystem::exists(sample_folder(home), ignored) ||
      !document.genesis->network_name().starts_with("kimberlite.example/"))
    return fail(Reason::BAD_REQUEST, "--home", "this network was not created for the sample",
                "Run `kimberlite sandbox start --sample`.");
  TRY_ASSIGN(const auto config, load_client_config(options));
  TRY_ASSIGN(const auto status,
             call_any_node(config, context.timeout_ms(), [](NodeClient& node) { return node.status(); }));
  const SampleNetwork network{home, config, document, TimeMs{status.ledger_time_ms()}};
  SampleValues values = sample_values(network);
  if (const auto marker = sample_folder(home) / "loaded"; !std::filesystem::exists(marker, ignored)) {
    context.err << "Loading the sample, which takes a few seconds.\n" << std::flush;
    TRY(add_administrator_keys(network, values));
    TRY(submit_sample(context, network, values, run));
    TRY(fill_sample_offices(context, network, values));
    TRY(replace_file(marker, ""));
  }
  std::string text(kSampleFiles.tour);
  if (tour == SampleTour::kPilot) text += kSampleFiles.pilot_tour;
  return fill_sample(text, values);
}

}  // namespace kimberlite::cli
