#include "cli/import/lines/line_sender.h"

#include <chrono>
#include <string_view>
#include <thread>

#include "cli/home/token_key.h"
#include "node/prepare/stock/allocator.h"
#include "node/registers/assigned_ids.h"
#include "proto/messages/envelope.h"

namespace kimberlite::cli {
namespace {

/// The journal belongs to one file, whose prices cannot have changed.
std::string bytes_without_value(const v1::Event& event) {
  v1::Event bare = registers::without_prices(event);
  if (bare.has_certificate_issue()) bare.mutable_certificate_issue()->clear_encrypted_value();
  return bare.SerializeAsString();
}

}  // namespace

// A nonce that derives from the file would confirm a guess at the confidential prices in it.
LineSender::LineSender(ImportContext& context, const Digest& file)
    : context_(context), nonce_seed_(context.options.confidential ? sha256(random_nonce()) : file) {}

std::string LineSender::nonce_for(std::uint64_t line, const std::string& step) const {
  constexpr std::string_view kNonceTag = "kimberlite/v1/import-nonce";
  const Digest digest = tagged_digest(kNonceTag, nonce_seed_.hex() + " " + std::to_string(line) + " " + step);
  return std::string(digest.view().substr(0, kNonceBytes));
}

SignedBytes LineSender::sign(const Signer& signer, const v1::Event& event, const std::string& nonce) const {
  return sign_event(context_.genesis.chain_id, signer, event, TimeMs{context_.now().value + kNotAfterMs}, nonce);
}

Result<std::optional<LineSender::Answered>> LineSender::queue(ActiveLine active) {
  const Submission& next = active.pending.front();
  if (const std::uint64_t pace = context_.options.pace; pace > 0 && next.step == ImportStep::kEvent)
    std::this_thread::sleep_until(context_.start + std::chrono::microseconds(paced_lines_++ * 1'000'000 / pace));
  const auto* known = context_.journal.find(active.line->number, next.step);
  const auto earlier = known == nullptr ? std::nullopt : known->payload();
  if (!earlier) return sign_and_queue(std::move(active));
  // An amendment since the earlier run has dropped its attestation, its allocated lots may have a stop by now, and the
  // office's records may give a company another pseudonym.
  const bool can_be_outdated = next.step == ImportStep::kAttestation || next.event.has_certificate_issue() ||
                               prepare::asks_for_allocation(*active.line->event);
  if (can_be_outdated && bytes_without_value(earlier->events(0)) != bytes_without_value(next.event))
    return sign_and_queue(std::move(active), sha256(known->envelope).hex());
  // An accepted envelope is sent again too, because the ledger seems to lack it. A node that has it repeats its
  // verdict.
  enqueue({known->envelope, id_of_signed_bytes(known->envelope)}, std::move(active),
          known->verdict && known->verdict->refusal ? Attempt::kRefusedBefore : Attempt::kSignedBefore);
  return std::nullopt;
}

Result<std::optional<LineSender::Answered>> LineSender::sign_and_queue(ActiveLine active, const std::string& replaced) {
  const Submission& next = active.pending.front();
  const std::uint64_t line = active.line->number;
  std::optional<prepare::Encrypted> hidden;
  if (context_.confidential) {
    TRY_ASSIGN(auto encrypted, context_.encrypt(next));
    if (!encrypted) {
      TRY_ASSIGN(const Verdict verdict, context_.local_refusal(encrypted.error()));
      TRY(context_.journal.record_verdict(line, next.step, verdict));
      return Answered{std::move(active), verdict};
    }
    hidden = *std::move(encrypted);
    if (next.event.has_certificate_replace() && !hidden->dropped_field.empty()) active.result.is_price_unchecked = true;
    if (concerns_review_text(next.event) && !concerns_review_text(hidden->event))
      ++context_.report.confidential->hidden_texts;
  }
  SignedBytes envelope = sign(next.signer, hidden ? hidden->event : next.event,
                              nonce_for(line, std::string(step_name(next.step)) + replaced));
  TRY(context_.journal.record_envelope(line, next.step, envelope.bytes, hidden ? hidden->seed : ""));
  enqueue(std::move(envelope), std::move(active), Attempt::kFirst);
  return std::nullopt;
}

void LineSender::enqueue(SignedBytes envelope, ActiveLine active, Attempt attempt) {
  const Submission& next = active.pending.front();
  if (context_.options.on_validator_change && !prepare::is_routine_event(next.event)) {
    RemoteState current([&](const std::string& key) { return context_.backend.record(key, next.signer.party); });
    const auto change = current.read([&](const StateReader& state) {
      return prepare::validator_change_by(state, context_.dry_run_by(next.signer, state), next.event);
    });
    // A failed prediction must not fail the line, because the signer may just lack read access.
    if (change && *change) context_.options.on_validator_change(active.line->number, **change);
  }
  queued_.emplace_back(std::move(envelope), next.signer.party);
  in_flight_.try_emplace(queued_.back().first.id, std::move(active), attempt);
}

Result<void> LineSender::send_queued() {
  const Result<void> flushed = context_.journal.flush();
  for (auto& [envelope, party] : std::exchange(queued_, {}))
    if (flushed)
      context_.backend.send(std::move(envelope), party);
    else
      in_flight_.erase(envelope.id);
  return flushed;
}

std::vector<SubmitResult> LineSender::wait() {
  std::vector<SubmitResult> results = context_.backend.wait_for_results();
  // Drop all changed records first, so that the lines that have a further step fetch them together.
  for (const auto& [id, verdict] : results)
    if (verdict && !verdict->refusal)
      context_.ledger.invalidate_records_of(in_flight_.at(id).first.pending.front().event);
  return results;
}

Result<std::optional<LineSender::Answered>> LineSender::receive(SubmitResult submitted) {
  auto [active, attempt] = std::move(in_flight_.extract(submitted.id).mapped());
  TRY_ASSIGN(Verdict verdict, std::move(submitted.verdict));
  // Nodes remember refusals by envelope id, so only a new envelope is validated against the current state.
  if (verdict.refusal && attempt == Attempt::kRefusedBefore)
    return sign_and_queue(std::move(active), submitted.id.hex());
  const bool has_expired = verdict.refusal && verdict.refusal->reason == reason_name(Reason::ENVELOPE_EXPIRED);
  if (has_expired && attempt == Attempt::kSignedBefore) return sign_and_queue(std::move(active));
  TRY(context_.journal.record_verdict(active.line->number, active.pending.front().step, verdict));
  return Answered{std::move(active), std::move(verdict)};
}

Result<void> LineSender::submit_follow_ups() {
  if (!context_.confidential) return {};
  TRY_ASSIGN(const auto follow_ups, context_.confidential->follow_ups(context_.wallet, context_.now()));
  for (const PartyEvent& next : follow_ups) {
    const auto signer = context_.signers.key_for(next.event, {.party = next.party});
    TRY(check_no_pin_rejected());
    std::string failure = signer ? "" : signer.error().to_string();
    if (signer) {
      TRY_ASSIGN(const auto verdict, context_.backend.submit(sign(*signer, next.event, random_nonce()), next.party));
      if (verdict.refusal) failure = verdict.refusal->message.text();
    }
    context_.ledger.invalidate_records_of(next.event);
    ConfidentialCounts& counts = *context_.report.confidential;
    if (failure.empty()) ++(next.event.other().Is<v1::KeyViewing>() ? counts.viewing_keys : counts.disclosed_texts);
    if (!failure.empty() && context_.options.on_failed_follow_up) context_.options.on_failed_follow_up(next, failure);
  }
  return {};
}

Result<void> LineSender::advance_clock(TimeMs to, const std::string& party) {
  TRY_ASSIGN(const auto clock, context_.wallet.clock());
  v1::Event event;
  event.mutable_advance_clock()->set_to_ms(to.value);
  // Derive the nonce from the target time, so that a rerun after a crash sends the same envelope.
  const auto envelope = sign(clock, event, nonce_for(static_cast<std::uint64_t>(to.value), "clock"));
  // Submit the clock change through the node that will receive the party's event. That node has then seen the change
  // and all earlier blocks.
  TRY_ASSIGN(const auto verdict, context_.backend.submit(envelope, party));
  if (verdict.refusal && verdict.refusal->reason != reason_name(Reason::CLOCK_GOES_BACK)) {
    return fail(reason_from_name(verdict.refusal->reason).value_or(Reason::BAD_REQUEST), "clock",
                verdict.refusal->message);
  }
  context_.ledger_time = to;
  ++context_.report.clock_advances;
  return {};
}

}  // namespace kimberlite::cli
