#include "tests/cluster/chaos/key_change.h"

#include <signal.h>

#include "tests/cluster/chaos/calls.h"
#include "tests/world/events.h"

namespace kimberlite::chaos {
namespace {

constexpr std::int64_t kRegisterMs = 60'000;
constexpr std::int64_t kRegisterResponseMs = 3'000;
constexpr std::int64_t kVotesMs = 60'000;

/// Submits the key's registration to the other nodes in turn, until it is final or refused.
Result<void> register_key(Testbed& testbed, std::size_t node, const PublicKey& key) {
  auto& network = testbed.network();
  const std::string& code = testbed.code(node);
  TRY_ASSIGN(const auto root, network.wallet().root(code));
  const std::string envelope = network.sign(root, test::register_node(key));
  std::size_t through = node;
  EnvelopeCall call;
  const bool decided = cluster::wait_until(kRegisterMs, [&] {
    through = (through + 1) % testbed.nodes();
    if (through == node) return false;
    call = submit(testbed, through, network.client(testbed.code(through)), envelope, kRegisterResponseMs);
    return call.outcome == CallOutcome::kFinal || call.outcome == CallOutcome::kRefused;
  });
  if (decided && call.outcome == CallOutcome::kFinal) return {};
  return fail(Reason::UNAVAILABLE, code, "its new key is not registered: " + call.reason);
}

}  // namespace

void stop(Testbed& testbed, std::size_t node) {
  const std::string& code = testbed.code(node);
  testbed.network().reap(code);
  if (testbed.network().runs(code)) testbed.network().signal(code, SIGKILL);
}

Result<void> replace_key(Testbed& testbed, std::size_t node) {
  auto& network = testbed.network();
  const std::string& code = testbed.code(node);
  const SecretKey key = SecretKey::generate();
  TRY(register_key(testbed, node, key.public_key()));
  stop(testbed, node);
  network.set_node_key(code, key);
  network.start(code);
  std::string why;
  const bool votes = cluster::wait_until(kVotesMs, [&] {
    cli::NodeClient client(network.address(code), kQuickResponseMs);
    const auto status = client.status();
    why = status ? status->why() : status.error().to_string();
    return status && status->validator();
  });
  return votes ? Result<void>{} : fail(Reason::UNAVAILABLE, code, "does not vote with its new key: " + why);
}

}  // namespace kimberlite::chaos
