#include "tests/cluster/new_rules.h"

#include <algorithm>
#include <stdexcept>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/meetings.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/rules.pb.h"
#include "proto/event.h"
#include "tests/cluster/cluster_test.h"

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

std::string meeting_convened(DaemonNetwork& network, const std::string& code, const std::string& id) {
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

std::string motion(DaemonNetwork& network, const std::string& code, const std::string& id) {
  const auto status = network.client(code).status();
  if (!status) throw std::runtime_error(status.error().to_string());
  v1::MotionOpen content;
  content.set_id(id);
  content.set_subject("a matter of the test");
  content.set_closes_ms(status->ledger_time_ms() + kOpenMs);
  return signed_by_root(network, code, content);
}

std::string rules_begin(DaemonNetwork& network, std::uint32_t number) {
  v1::RulesBegin content;
  content.set_number(number);
  content.set_release("9.9.0");
  return signed_by_root(network, network.genesis().genesis->chair().chair(), content);
}

std::string verdict(DaemonNetwork& network, const std::string& code, const std::string& envelope) {
  std::string said;
  wait_until(kWaitTimeoutMs, [&] {
    const auto response = network.client(code).submit(envelope, kWaitTimeoutMs);
    if (!response) {
      said = response.error().to_string();
      return response.error().reason != Reason::UNAVAILABLE;
    }
    said = response->outcome() == v1::OUTCOME_FINAL ? "final" : response->refusal().reason();
    return true;
  });
  return said;
}

bool wait_rules_known(DaemonNetwork& network, const std::string& code, std::uint32_t number, std::int64_t timeout_ms) {
  return wait_until(timeout_ms, [&] {
    const auto status = network.client(code).status();
    return status && std::ranges::all_of(status->validator_rules(),
                                         [&](const v1::ValidatorRules& node) { return node.rules() >= number; });
  });
}

}  // namespace kimberlite::cluster
