#include "cli/event/event_session.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "cli/event/confirmation.h"
#include "cli/nodes/any_node.h"
#include "cli/signing/dry_run_ledger.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/wall_clock.h"

namespace kimberlite::cli {

EventSession::EventSession(const Context& invocation, ClientConfig nodes, GenesisDocument document,
                           EventArguments given)
    : context(invocation),
      config(std::move(nodes)),
      genesis(std::move(document)),
      arguments(std::move(given)),
      wallet(std::filesystem::path(context.options.home) / "keys", context.err),
      submitter(config, context.timeout_ms(), context.timeout_ms() * kSubmitTimeoutFactor, context.err) {}

Result<void> EventSession::connect() {
  const auto response = recent_status_of_any_node(config, context.timeout_ms());
  if (arguments.save.empty() || genesis.genesis->clock() == v1::CLOCK_REPLAY) TRY(response);
  if (response) status = *response;
  ledger_time = status ? TimeMs{status->ledger_time_ms()} : wall_clock_now();
  const std::uint32_t known = std::max(status ? status->rules() : genesis.genesis->rules(), kFirstRulesVersion);
  if (arguments.rules != 0 && (status ? arguments.rules != known : arguments.rules < known))
    return fail(Reason::BAD_REQUEST, "--rules",
                std::string(status ? "the network uses" : "the network began under") + " rules version " +
                    std::to_string(known),
                "Correct --rules, or omit it.");
  rules_version = std::max(known, arguments.rules);
  return {};
}

RemoteState::Fetch EventSession::records(const std::string& party) {
  return [this, party](const std::string& key) -> Result<std::optional<std::string>> {
    if (!status) return fail(Reason::UNAVAILABLE, key, "no node responded");
    return submitter.record(key, party);
  };
}

Result<Verdict> EventSession::predict_verdict(const SignedBytes& envelope) const {
  std::optional<NodeAddress> responding_node;
  const auto current = call_any_node(attachments.empty() ? config : attachments.signer_config(), context.timeout_ms(),
                                     [&](NodeClient& node) {
                                       responding_node = node.address();
                                       return node.status();
                                     });
  TRY(current);
  NodeClient node(*responding_node, context.timeout_ms());
  return DryRunLedger(node, genesis, *current).submit(envelope, {});
}

bool EventSession::asks() const {
  return !arguments.yes && will_send() && !context.options.json && can_ask(context);
}

}  // namespace kimberlite::cli
