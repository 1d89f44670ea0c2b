#include "tests/cluster/harness/rules_upgrade.h"

#include <algorithm>
#include <stdexcept>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/meetings.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/rules.pb.h"
#include "proto/messages/event.h"
#include "tests/cluster/harness/cluster_test.h"

namespace kimberlite::cluster {
namespace {

constexpr std::int64_t kOpenMs = 11LL * 24 * 3600 * 1000;  // One day more than a motion's minimum duration.
constexpr std::int64_t kMeetingMs = 24LL * 3600 * 1000;

std::string signed_by_root(DaemonNetwork& network, const std::string& code, const google::protobuf::Message& content) {
  const auto signer = network.wallet().root(code);
  if (!signer) throw std::runtime_error(signer.error().to_string());
  return network.sign(*signer, make_event(content));
}

}  // namespace

std::string sign_meeting_convene(DaemonNetwork& network, const std::string& code, const std::string& id) {
  const auto status = network.client(code).status();
  if (!status) throw std::runtime_error(status.error().to_string());
  v1::MeetingConvene content;
  content.set_id(id);
  content.set_kind("plenary");
  content.set_place("Gaborone");
  content.set_begins_ms(status->ledger_time_ms());
  content.set_ends_ms(status->ledger_time_ms() + kMeetingMs);
  return signed_by_root(network, network.genesis().genesis->chair().chair(), content);
}

std::string sign_motion_open(DaemonNetwork& network, const std::string& code, const std::string& id) {
  const auto status = network.client(code).status();
  if (!status) throw std::runtime_error(status.error().to_string());
  v1::MotionOpen content;
  content.set_id(id);
  content.set_subject("a matter of the test");
  content.set_closes_ms(status->ledger_time_ms() + kOpenMs);
  return signed_by_root(network, code, content);
}

std::string sign_rules_begin(DaemonNetwork& network, std::uint32_t version) {
  v1::RulesBegin content;
  content.set_number(version);
  content.set_release("9.9.0");
  return signed_by_root(network, network.genesis().genesis->chair().chair(), content);
}

std::string submit_for_outcome(DaemonNetwork& network, const std::string& code, const std::string& envelope) {
  std::string outcome;
  wait_until(kWaitTimeoutMs, [&] {
    const auto response = network.client(code).submit(envelope, kWaitTimeoutMs);
    if (!response) {
      outcome = response.error().to_string();
      return response.error().reason != Reason::UNAVAILABLE;
    }
    outcome = response->outcome() == v1::OUTCOME_FINAL ? "final" : response->refusal().reason();
    return true;
  });
  return outcome;
}

bool wait_rules_known(DaemonNetwork& network, const std::string& code, std::uint32_t version, std::int64_t timeout_ms) {
  return wait_until(timeout_ms, [&] {
    const auto status = network.client(code).status();
    return status && std::ranges::all_of(status->validator_rules(),
                                         [&](const v1::ValidatorRules& node) { return node.rules() >= version; });
  });
}

}  // namespace kimberlite::cluster
