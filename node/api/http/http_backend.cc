#include "node/api/http/http_backend.h"
#include "kimberlite/v1/genesis.pb.h"

#include <chrono>
#include <future>
#include <memory>
#include <utility>

#include "node/api/ledger_messages.h"
#include "node/registers/process/reader_process.h"
#include "node/runtime/daemon/node.h"
#include "node/runtime/mail/mailer.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/private_data/keeper.h"
#include "proto/messages/envelope.h"

namespace kimberlite::api {
namespace {

constexpr std::chrono::milliseconds kWait{kHttpWaitMs};

/// Starts an asynchronous operation by calling the function `start` with a callback, and blocks until some thread
/// passes the result to that callback. Fails with UNAVAILABLE after kWait.
template <typename Value, typename Start>
Result<Value> wait_for(const std::string& what, const Start& start) {
  const auto promise = std::make_shared<std::promise<Value>>();
  auto future = promise->get_future();
  start([promise](const Value& given) { promise->set_value(given); });
  if (future.wait_for(kWait) != std::future_status::ready)
    return fail(Reason::UNAVAILABLE, what, "the node timed out while waiting for the result");
  return future.get();
}

Result<v1::SubmitResponse> submit(runtime::Node& node, const std::string& signed_envelope) {
  TRY_ASSIGN(auto envelope, open_envelope(signed_envelope, node.genesis().chain_id));
  const Digest id = envelope->id();
  // The node's deadline is slightly shorter than our timeout, so that a slow envelope is reported as pending.
  const auto deadline = runtime::NodeClock::now() + kWait * 9 / 10;
  TRY_ASSIGN(const auto result, wait_for<runtime::SubmitResult>("envelope", [&](auto on_result) {
               node.submit(std::move(envelope), deadline, std::move(on_result));
             }));
  if (auto error = service_error(result)) return std::unexpected(*std::move(error));
  return submit_response(id, result);
}

Result<std::vector<v1::SubmitResponse>> submit_many(runtime::Node& node,
                                                    const std::vector<std::string>& signed_envelopes) {
  const auto deadline = runtime::NodeClock::now() + kWait * 9 / 10;
  std::vector<std::future<runtime::SubmitResult>> results;
  for (const std::string& signed_envelope : signed_envelopes) {
    const auto promise = std::make_shared<std::promise<runtime::SubmitResult>>();
    results.push_back(promise->get_future());
    auto envelope = open_envelope(signed_envelope, node.genesis().chain_id);
    if (envelope) {
      node.submit(*std::move(envelope), deadline, [promise](const auto& result) { promise->set_value(result); });
    } else {
      const Error& why = envelope.error();
      promise->set_value({runtime::Outcome::kRefused, {}, {why.reason, 0, why.field, why.message}});
    }
  }
  const auto latest = std::chrono::steady_clock::now() + kWait;
  std::vector<v1::SubmitResponse> responses;
  for (std::size_t at = 0; at < results.size(); ++at) {
    runtime::SubmitResult result;  // the default outcome is pending
    if (results[at].wait_until(latest) == std::future_status::ready) result = results[at].get();
    const auto error = service_error(result);
    if (error && error->reason == Reason::UNAVAILABLE) return std::unexpected(*error);
    // Report an overloaded node as "pending", so that the client submits the envelope again.
    if (error) result = {};
    responses.push_back(submit_response(envelope_id(signed_envelopes[at]), result));
  }
  return responses;
}

Result<v1::GetEnvelopeResponse> find(runtime::Node& node, const Digest& id) {
  TRY_ASSIGN(const auto result,
             wait_for<runtime::SubmitResult>("envelope", [&](auto on_result) { node.find(id, std::move(on_result)); }));
  if (auto error = service_error(result)) return std::unexpected(*std::move(error));
  return envelope_response(result);
}

Result<v1::StateProof> prove(runtime::Node& node, const storage::Snapshot& at, const std::string& key) {
  if (at.tip().height.value == 0)
    return fail(Reason::UNAVAILABLE, "checkpoint", "no proof is available because the network has no final block yet",
                "Try again after the first block.");
  bool waits = true;
  const auto note = wait_for<runtime::Checkpoints::Note>("checkpoint", [&](auto on_result) {
    waits = node.checkpoints().when_covered(at.tip().log_size, std::move(on_result));
    if (!waits) return;
  });
  if (!waits)
    return fail(Reason::OVERLOADED, "checkpoint", "too many proof requests are waiting for a signed checkpoint");
  TRY(note);
  if (note->bytes.empty()) return fail(Reason::UNAVAILABLE, "node", "this node is shutting down");
  return state_proof(at, *node.snapshot(), *note, key);
}

Result<v1::GetStatusResponse> status(runtime::Node& node) {
  return status_response(node, node.status());
}

std::function<bool(const office::Notice&)> notice_sender(runtime::mail::Mailer* mailer) {
  if (mailer == nullptr) return {};
  return [mailer](const office::Notice& notice) { return mailer->send(notice); };
}

}  // namespace

HttpBackend make_http_backend(runtime::Node& node) {
  return {
      .snapshot = [&node] { return node.snapshot(); },
      .checkpoint =
          [&node] {
            auto [note, validators] = node.checkpoints().served(runtime::NodeClock::now());
            return ServedCheckpoint{std::move(note.bytes), std::move(note.cosigned), std::move(validators)};
          },
      .metrics = [&node] { return node.metrics(); },
      .readiness =
          [&node] {
            auto status = node.status();
            return Readiness{status.core.progressing, std::move(status.core.why), std::move(status.warnings)};
          },
      .genesis = [&node] { return node.genesis().bytes; },
      .genesis_time = TimeMs{node.genesis().genesis->genesis_time_ms()},
      .authorize = [&node](const auto& caller, const auto& check_access) { return node.reader(caller, check_access); },
      .tables = [&node] { return node.tables(); },
      .opened_tables = [&node] { return node.opened_tables(); },
      .refusals = [&node] { return node.refusals(); },
      .report_table_error = [&node](const Error& why) { node.report_table_error(why); },
      .participant = node.participant(),
      .keyring = [&node] { return node.keyring(); },
      .use_notes =
          [&node](bool is_write, const auto& work) {
            return node.private_data().use_store(office::StoreKind::kNotes, is_write, work);
          },
      .use_office = [&node](bool is_write, const auto& work) { return node.private_data().use_office(is_write, work); },
      .office = [&node] { return node.private_data().places().file(office::StoreKind::kOffice); },
      .open_office = [&node] { return node.private_data().open_store(office::StoreKind::kOffice); },
      .send_notice = notice_sender(node.mailer()),
      .is_mail_failing = [mailer = node.mailer()](
                             std::string_view trader) { return mailer != nullptr && mailer->is_failing_for(trader); },
      .activity = &node.activity(),
      .documents = &node.documents(),
      .chain_id = node.genesis().chain_id,
      .genesis_validators = node.genesis().validators,
      .operator_contact = node.operator_contact(),
      .evidence = [&node] { return node.evidence(); },
      .recovery_conflicts = [&node] { return node.recovery_conflicts(); },
      .read_register = [](std::string_view request) { return registers::run_reader_process(request); },
      .status = [&node] { return status(node); },
      .submit = [&node](const std::string& signed_envelope) { return submit(node, signed_envelope); },
      .submit_many = [&node](const auto& signed_envelopes) { return submit_many(node, signed_envelopes); },
      .find = [&node](const Digest& id) { return find(node, id); },
      .prove = [&node](const storage::Snapshot& at, const std::string& key) { return prove(node, at, key); }};
}

}  // namespace kimberlite::api
