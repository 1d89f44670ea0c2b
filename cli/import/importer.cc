#include "cli/import/importer.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <thread>
#include <utility>

#include "cli/home/token_key.h"
#include "cli/import/admission_keys.h"
#include "cli/import/genesis_line.h"
#include "cli/signing/correction_keys.h"
#include "cli/signing/records_concerned.h"
#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/on_ledger.h"
#include "node/prepare/seals.h"
#include "node/registers/assigned_ids.h"
#include "proto/base/civil_time.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

namespace {

constexpr std::string_view kNonceTag = "kimberlite/v1/import-nonce";

/// Returns the line's expected outcome as text. The default is "accepted".
std::string expectation(const registers::ImportLine& line) {
  if (line.expect.empty()) return "accepted";
  return line.expect == "refused" && !line.reason.empty() ? "refused " + line.reason : line.expect;
}

/// Returns whether to retry a line that an earlier run submitted. An unexpected refusal is retried, because its cause
/// may have been fixed.
bool may_be_accepted_now(const registers::ImportLine& line, const Verdict& verdict) {
  return verdict.refusal.has_value() && line.expect != "refused";
}

/// Returns whether the result differs from the line's expected outcome. A line with an unknown event or no signing key
/// counts as differing only if it has no `expect` value. Files with such values may include lines meant for other
/// parties or releases.
bool differs(const registers::ImportLine& line, const LineResult& result) {
  if (result.outcome == LineOutcome::kNotUnderstood || result.outcome == LineOutcome::kNoKey)
    return line.expect.empty();
  if (result.outcome == LineOutcome::kHeld || result.outcome == LineOutcome::kStopped) return true;
  const bool refused = result.outcome == LineOutcome::kRefused;
  return refused != (line.expect == "refused") || (refused && !line.reason.empty() && line.reason != result.reason);
}

/// Returns the median price and weight of each party's certificates in the file.
std::map<std::string, prepare::Usual> usual_by_party(const ImportFile& file, const std::string& default_actor) {
  std::map<std::string, std::vector<const v1::Event*>> events;
  for (const registers::ImportLine& line : file.lines) {
    const v1::Event* event = line.printed ? line.printed->event.get() : line.event.get();
    if (event != nullptr) events[line.actor.empty() ? default_actor : line.actor].push_back(event);
  }
  std::map<std::string, prepare::Usual> usual;
  for (const auto& [party, own] : events) usual[party] = prepare::usual_among(own);
  return usual;
}

}  // namespace

Importer::Importer(const GenesisDocument& genesis, Wallet& wallet, LedgerBackend& backend, UsualFiguresLookup usual_of,
                   ImportJournal& journal, TimeMs ledger_time, ImportOptions options)
    : genesis_(genesis),
      wallet_(wallet),
      backend_(backend),
      completion_(backend, std::move(usual_of), options.now),
      journal_(journal),
      choice_(wallet, genesis),
      ledger_time_(ledger_time),
      options_(std::move(options)) {}

TimeMs Importer::ledger_now() const {
  // On a replay network the time does not advance between lines, so a line's envelope is deterministic.
  const bool wall = genesis_.genesis->clock() == v1::CLOCK_WALL;
  const auto elapsed = std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - start_);
  return TimeMs{ledger_time_.value + (wall ? elapsed.count() : 0)};
}

std::string Importer::nonce(std::uint64_t line, std::string_view step) const {
  const Digest digest = tagged_digest(kNonceTag, file_.hex() + " " + std::to_string(line) + " " + std::string(step));
  return std::string(digest.view().substr(0, kNonceBytes));
}

ImportReport Importer::run(ImportFile& file, const std::function<void(std::uint64_t)>& progress) {
  // A nonce that derives from the file would confirm a guess at the prices in it.
  file_ = options_.confidential ? sha256(random_nonce()) : file.digest;
  if (options_.confidential) {
    confidential_.emplace(*options_.confidential, genesis_.chain_id, completion_, journal_);
    report_.confidential = ConfidentialCounts{count_dropped_prices(file, options_.first_line, options_.last_line)};
  }
  for (const registers::ImportLine& line : file.lines) {
    if (!line.event) continue;
    recorded_.announce(*line.event);
    corrected_.announce(*line.event);
    write_offs_.announce(*line.event);
  }
  allocator_.require_height(options_.height);
  completion_.set_usual_in_file(usual_by_party(file, options_.default_actor));
  completion_.set_repeat_finder(prepare::RepeatFinder(options_.tables, file.lines.size()));
  completion_.set_trader_directory(prepare::TraderDirectory(options_.list_records));
  completion_.set_declared_lots(prepare::DeclaredLots(options_.list_records));
  report_.has_expectations = file.has_expectations;
  report_.review = SigningReview(options_.reviewed_rows);
  progress_ = progress;
  completion_.on_fetched([this] { progress_(ended_); });
  set_upcoming([this](const std::string& id) { return order_.records_from(id, kUpcomingIdsMax); });
  start_ = std::chrono::steady_clock::now();
  const auto stop_at_error = [this](const Result<void>& result) {
    if (!result && !stopped_by_) stopped_by_ = result.error();
  };
  LineOrder::Line next = 0;
  do {
    if (!stopped_by_) {
      look_ahead(file, next);
      stop_at_error(start_ready_lines(file));
    }
    stop_at_error(send_signed());
    // Collect the verdicts of in-flight envelopes even after an error.
    if (in_flight_.empty()) continue;
    std::vector<SubmitResult> results = backend_.wait_for_results();
    // Drop all changed records first, so that the lines that have a further step fetch them together.
    for (const auto& [id, verdict] : results)
      if (verdict && !verdict->refusal) completion_.note_accepted(in_flight_.at(id).current.event);
    for (SubmitResult& submitted : results) stop_at_error(handle_result(std::move(submitted)));
  } while (!in_flight_.empty() || (!stopped_by_ && (order_.size() > 0 || next < file.lines.size())));
  if (!stopped_by_) stop_at_error(submit_follow_ups());
  if (!stopped_by_) stop_at_error(report_corrections());
  report_refused_lines();
  if (!stopped_by_ && file.reading) stop_at_error(report_cancelled_rows(*file.reading));
  if (!stopped_by_) report_.history.find_missing(options_.stock);
  set_upcoming({});
  report_.finished = !stopped_by_;
  std::ranges::sort(report_.differing, {}, &LineResult::line);
  std::ranges::sort(report_.advice.lines, {}, &LineResult::line);
  report_.failovers = backend_.failovers();
  report_.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start_).count();
  return std::move(report_);
}

void Importer::set_upcoming(const UpcomingIds& upcoming) {
  if (!backend_.set_upcoming(upcoming)) completion_.set_upcoming(upcoming);
}

void Importer::look_ahead(const ImportFile& file, LineOrder::Line& next) {
  for (; next < file.lines.size() && order_.size() < kLinesAheadMax; ++next) {
    const registers::ImportLine& line = file.lines[next];
    const bool is_selected = line.number >= options_.first_line && line.number <= options_.last_line;
    if (!is_selected || line.fault) report_.history.add_uncompared(result_of(line).subject);
    if (!is_selected) continue;
    if (line.event && !line.fault && !is_genesis_line(line)) {
      order_.add(next, *line.event);
    } else {
      report_line(line, result_without_sending(line));
      progress_(++ended_);
    }
  }
}

LineResult Importer::result_of(const registers::ImportLine& line) const {
  return {.line = line.number,
          .action = line.action,
          .party = line.actor.empty() ? options_.default_actor : line.actor,
          .subject = line.event ? event_certificate_number(*line.event) : text_at(line.fields, "number"),
          .expected = expectation(line)};
}

LineResult Importer::result_without_sending(const registers::ImportLine& line) const {
  LineResult result = result_of(line);
  if (line.fault) {
    result.outcome = LineOutcome::kRefused;
    result.reason = reason_name(line.fault->reason);
    result.field = json_field_path(line.fault->field);
    result.message = line.fault->message;
  } else if (!is_genesis_line(line)) {
    result.outcome = LineOutcome::kNotUnderstood;
    result.field = "action";
    result.message = Explanation("this event is unknown", "Run `kimberlite help events` for a list.");
  } else if (const auto difference = genesis_difference(line, *genesis_.genesis)) {
    result.outcome = LineOutcome::kRefused;
    result.reason = reason_name(Reason::NOT_FOUND);
    result.message = *difference;
  } else {
    result.outcome = LineOutcome::kInGenesis;
  }
  return result;
}

void Importer::report_line(const registers::ImportLine& line, LineResult result) {
  result.differs = differs(line, result);
  const bool is_known =
      result.outcome == LineOutcome::kAccepted || result.outcome == LineOutcome::kHeld || result.has_recorded;
  if (is_known && options_.on_certificate_known) options_.on_certificate_known(line, result.party);
  report_.add(std::move(result));
}

Result<void> Importer::start_ready_lines(ImportFile& file) {
  const std::size_t in_flight_max = options_.pace > 0 ? 1 : kInFlightMax;
  const auto send_at = options_.now() + kSigningTimeMax;
  for (auto next = order_.next(); next && in_flight_.size() < in_flight_max; next = order_.next()) {
    if (!unsent_.empty() && options_.now() > send_at) return {};
    TRY(submit_follow_ups());
    registers::ImportLine& line = file.lines[*next];
    if (moves_clock(line) && !in_flight_.empty()) return {};  // In-flight lines must finish before the clock moves.
    const auto upcoming = [&](std::size_t offset) {
      const std::size_t index = *next + offset;
      return index < file.lines.size() && file.lines[index].number <= options_.last_line ? &file.lines[index] : nullptr;
    };
    if (confidential_) confidential_->open_ahead(upcoming, options_.default_actor);
    order_.begin(*next);
    TRY(start_line(*next, line));
  }
  return {};
}

/// The certificate's importing trader signs an acknowledgement or a dispute.
bool Importer::is_signed_by_trader(const v1::Event& event) {
  return event.has_receipt_acknowledge() || event.other().Is<v1::ReceiptDispute>();
}

Result<Signer> Importer::signer_of(const v1::Event& event, const std::string& party) {
  if (!party.empty() && prepare::is_correct_event(event_name(event)) &&
      authorizing_motion(open_event(event).value()).empty()) {
    const auto choose = [&](const StateReader& state) {
      return CorrectionKeys{state, ledger_now(), wallet_, party, ""}.choose(
          facts::resolve_numbers_in(state, event, party).event);
    };
    TRY_ASSIGN(const auto key, completion_.read_stored(party, choose));
    if (key) return load_chosen_key(wallet_, *key);
  }
  if (!is_signed_by_trader(event)) {
    TRY_ASSIGN(const bool for_other_side, completion_.signs_for_other_side(party, event));
    return choice_.choose(party, event, {}, kNewestRulesVersion, for_other_side);
  }
  const auto certificate = completion_.certificate(party, event_certificate_number(event));
  return certificate ? choice_.choose(party, event, certificate->importer_trader())
                     : std::unexpected(certificate.error());
}

Result<void> Importer::start_line(LineOrder::Line index, registers::ImportLine& line) {
  ActiveLine active{.index = index, .line = &line, .result = result_of(line), .current = {}};
  LineResult& result = active.result;
  recorded_.bind_number(result.party, *line.event);
  // Two importers can record the same row, and a test network has one home folder for all parties.
  if (line.printed) journal_.evict_if_signed_by_other(line.number, result.party);
  forget_other_reading(line);
  TRY_ASSIGN(const bool is_recorded, compare_with_history(active));
  const auto* known = journal_.find(line.number, ImportStep::kEvent);
  const bool has_verdict = !is_recorded && known != nullptr && known->verdict;
  if (has_verdict && !may_be_accepted_now(line, *known->verdict)) return resume_line(active, *known->verdict);
  const auto signer = signer_of(*line.event, result.party);
  TRY(check_no_pin_rejected());
  if (has_verdict && !signer) return resume_line(active, *known->verdict);
  if (!signer) {
    const Error& why = signer.error();
    if (why.reason == Reason::UNAVAILABLE || why.reason == Reason::OVERLOADED) return std::unexpected(why);
    // The line acknowledges receipt of a certificate that does not exist.
    const bool unknown = why.reason == Reason::UNKNOWN_CERTIFICATE;
    result.outcome = unknown ? LineOutcome::kRefused : LineOutcome::kNoKey;
    result.reason = unknown ? reason_name(why.reason) : "";
    result.field = why.field;
    result.message = why.message;
    finish_line(active);
    return {};
  }
  if (line.time) {
    if (moves_clock(line)) TRY(advance_clock(*line.time, result.party));
    report_.time_mismatches += *line.time == ledger_time_ ? 0 : 1;
  }
  if (line.has_generated_keys) {
    TRY_ASSIGN(const auto version, completion_.rules_version(result.party));
    TRY(drop_unneeded_proofs(*line.event, version, backend_, result.party));
  }
  active.current.signer = *signer;
  return start_row(std::move(active));
}

Result<bool> Importer::claim_recording(const ActiveLine& active) {
  const v1::Event& event = *active.line->event;
  const std::string& party = active.result.party;
  if (!prepare::changes_recording(event) || active.line->expect == "refused") return false;
  TRY_ASSIGN(const auto version, completion_.rules_version(party));
  if (!has_feature(version, RulesFeature::kUnconnectedParticipants)) return false;
  return completion_.read_state(party, [&](const StateReader& state) {
    return recorded_.claim(state, party, event, *active.line->filled_fields);
  });
}

Result<void> Importer::start_event(ActiveLine active) {
  LineResult& result = active.result;
  const registers::ImportLine& line = *active.line;
  const Signer signer = active.current.signer;
  // The line's time is the default for a certificate's issue date.
  const auto written = line.time.transform(day_of);
  TRY_ASSIGN(auto event, completion_.complete(signer, ledger_now(), *line.event, *line.filled_fields, written));
  TRY_ASSIGN(const bool has_sources, allocate_sources(active, event));
  if (!has_sources) return {};
  if (prepare::omits_seals(event, *line.filled_fields)) {
    TRY_ASSIGN(const auto version, completion_.rules_version(result.party));
    prepare::mark_omitted_seals(event, *line.filled_fields, version);
  }
  if (confidential_) TRY(confidential_->check_completed(result.party, event, *line.filled_fields));
  TRY_ASSIGN(const bool is_skipped, skip_repeated_acknowledgement(active, event));
  if (is_skipped) return {};
  if (confidential_ && event.has_certificate_correct() && line.expect != "refused" &&
      journal_.find(line.number, ImportStep::kEvent) == nullptr) {
    const auto repeats = [&](const StateReader& state) { return prepare::repeats_correction(state, event); };
    TRY_ASSIGN(result.on_ledger, completion_.read_state(result.party, repeats));
    if (result.on_ledger) {
      finish_line(active, Verdict());
      return {};
    }
  }
  TRY(add_advice(active, event));
  TRY_ASSIGN(auto before, acknowledgement_before(line, result.party, event));
  TRY(check_no_pin_rejected());
  if (options_.on_filled_digest && !is_routine_event(event) &&
      event.SerializeAsString() != line.event->SerializeAsString())
    options_.on_filled_digest(line.number, event,
                              [&](const std::string& key) { return backend_.record(key, result.party); });
  active.current = {ImportStep::kEvent, signer, std::move(event)};
  if (before) active.following = std::exchange(active.current, *std::move(before));
  if (options_.pace > 0)
    std::this_thread::sleep_until(start_ + std::chrono::microseconds(sent_++ * 1'000'000 / options_.pace));
  return sign_unless_stopped(std::move(active));
}

Result<void> Importer::sign(ActiveLine active) {
  const auto* known = journal_.find(active.line->number, active.current.step);
  if (known == nullptr || known->envelope.empty()) return sign_new_envelope(std::move(active));
  if (known->verdict && !known->verdict->refusal) return continue_line(std::move(active), *known->verdict);
  active.signed_before = true;
  active.refused_before = known->verdict.has_value();
  queue_envelope({known->envelope, id_of_signed_bytes(known->envelope)}, std::move(active));
  return {};
}

Result<void> Importer::sign_new_envelope(ActiveLine active, const std::string& refused) {
  const std::string name(step_name(active.current.step));
  const v1::Event& plaintext = active.current.event;
  std::optional<prepare::Encrypted> hidden;
  if (confidential_) {
    TRY_ASSIGN(auto prepared, confidential_->prepare(active.current.signer, ledger_now(), plaintext));
    if (!prepared) return refuse_unsigned(std::move(active), prepared.error());
    hidden = *std::move(prepared);
    if (plaintext.has_certificate_replace() && !hidden->dropped_field.empty()) active.result.is_price_unchecked = true;
    if (concerns_review_text(plaintext) && !concerns_review_text(hidden->event)) ++report_.confidential->hidden_texts;
  }
  SignedBytes envelope = sign_event(genesis_.chain_id, active.current.signer, hidden ? hidden->event : plaintext,
                                    TimeMs{ledger_now().value + kNotAfterMs},
                                    nonce(active.line->number, name + refused + active.replaced));
  TRY(journal_.record_envelope(active.line->number, active.current.step, envelope.bytes, hidden ? hidden->seed : ""));
  active.signed_before = active.refused_before = false;
  queue_envelope(std::move(envelope), std::move(active));
  return {};
}

Result<void> Importer::refuse_unsigned(ActiveLine active, const Error& error) {
  TRY(backend_.check_records_current());
  Verdict verdict;
  verdict.refusal = RefusalText{std::string(reason_name(error.reason)), error.field, error.message};
  TRY(journal_.record_verdict(active.line->number, active.current.step, verdict));
  return continue_line(std::move(active), verdict);
}

Result<void> Importer::submit_follow_ups() {
  if (!confidential_) return {};
  TRY_ASSIGN(const auto follow_ups, confidential_->follow_ups(wallet_, ledger_now()));
  for (const PartyEvent& next : follow_ups) {
    const auto signer = choice_.choose(next.party, next.event);
    TRY(check_no_pin_rejected());
    std::string failure = signer ? "" : signer.error().to_string();
    if (signer) {
      const TimeMs not_after{ledger_now().value + kNotAfterMs};
      const SignedBytes envelope = sign_event(genesis_.chain_id, *signer, next.event, not_after, random_nonce());
      TRY_ASSIGN(const auto verdict, backend_.submit(envelope, next.party));
      if (verdict.refusal) failure = verdict.refusal->message.text();
    }
    completion_.note_accepted(next.event);
    ConfidentialCounts& counts = *report_.confidential;
    if (failure.empty()) ++(next.event.other().Is<v1::KeyViewing>() ? counts.viewing_keys : counts.disclosed_texts);
    if (!failure.empty() && options_.on_failed_follow_up) options_.on_failed_follow_up(next, failure);
  }
  return {};
}

void Importer::announce_validator_change(const SignedBytes& envelope, const ActiveLine& active) {
  if (!options_.on_validator_change || is_routine_event(active.current.event)) return;
  const auto change = predict_validator_change(envelope, genesis_.chain_id, ledger_now(), [&](const std::string& key) {
    return backend_.record(key, active.current.signer.party);
  });
  // Ignore a failed prediction, which must not fail the line. The signer may just lack read access. If the node is
  // offline, sending the envelope will report that.
  if (change && *change) options_.on_validator_change(active.line->number, **change);
}

void Importer::queue_envelope(SignedBytes envelope, ActiveLine active) {
  announce_validator_change(envelope, active);
  if (report_.review.has_room_for(active.line->number)) active.reviewed_envelope = envelope.bytes;
  const Digest id = envelope.id;
  unsent_.push_back({std::move(envelope), active.current.signer.party});
  in_flight_.emplace(id, std::move(active));
}

Result<void> Importer::send_signed() {
  const Result<void> flushed = journal_.flush();
  for (auto& [envelope, party] : std::exchange(unsent_, {}))
    if (flushed)
      backend_.send(std::move(envelope), party);
    else
      in_flight_.erase(envelope.id);
  return flushed;
}

Result<void> Importer::handle_result(SubmitResult submitted) {
  ActiveLine active = std::move(in_flight_.extract(submitted.id).mapped());
  if (!submitted.verdict) return std::unexpected(submitted.verdict.error());
  const Verdict& verdict = *submitted.verdict;
  const bool expired = verdict.refusal && verdict.refusal->reason == reason_name(Reason::ENVELOPE_EXPIRED);
  // Sign again if an earlier run's envelope has expired, or was refused. Nodes remember refusals by envelope id, so
  // only a new envelope is validated against the current state.
  const std::string replaced = active.refused_before ? submitted.id.hex() : "";
  if (verdict.refusal && (active.refused_before || (active.signed_before && expired)))
    return sign_new_envelope(std::move(active), replaced);
  if (!verdict.refusal) {
    add_to_review(active);
    if (options_.on_allocated && active.current.step == ImportStep::kEvent &&
        prepare::asks_for_allocation(*active.line->event))
      options_.on_allocated();
    allocator_.require_height(verdict.height);
  }
  TRY(journal_.record_verdict(active.line->number, active.current.step, verdict));
  return continue_line(std::move(active), verdict);
}

Result<void> Importer::continue_line(ActiveLine active, const Verdict& verdict) {
  if (active.current.step == ImportStep::kRecord && !verdict.refusal) {
    ++report_.recorded;
    active.result.has_recorded = true;
    return start_row(std::move(active));
  }
  if (active.current.step == ImportStep::kAttestation && !verdict.refusal) report_.history.add_attestation();
  if (!active.following) {
    if (!verdict.refusal) TRY(claim_accepted(active));
    finish_line(active, verdict);
    return {};
  }
  report_.acknowledgements += verdict.refusal ? 0 : 1;
  active.current = *std::exchange(active.following, std::nullopt);
  return sign(std::move(active));
}

void Importer::finish_line(ActiveLine& active, const Verdict& verdict) {
  LineResult& result = active.result;
  const v1::Event& event = *active.line->event;
  result.outcome = verdict.refusal ? LineOutcome::kRefused : LineOutcome::kAccepted;
  if (verdict.refusal) {
    result.reason = verdict.refusal->reason;
    result.field = json_field_path(verdict.refusal->field);
    result.message = verdict.refusal->message;
    // The rules report a printed number that fits several records as unknown.
    const auto ambiguous = std::ranges::find(result.advice.warnings, "ambiguous", &prepare::EventWarning::name);
    if (ambiguous != result.advice.warnings.end()) result.message = ambiguous->text;
    if (result.has_recorded)
      result.message = result.message.prefixed("the certificate is recorded, but its receipt was refused: ");
    if (result.reason == reason_name(Reason::EXISTS_ALREADY) && registers::has_assigned_id(event))
      result.message.add_remedy(
          std::string(confidential_ ? "A row that is identical, apart from its price," : "An identical row") +
          " was imported before. If this row is a separate event, give it a new id in "
          "the column \"id\".");
  } else {
    accepted_.insert(result.duplicate_key());
  }
  finish_line(active);
}

void Importer::release_line(const ActiveLine& active) {
  order_.end(active.index);
  journal_.evict(active.line->number);
  progress_(++ended_);
}

void Importer::finish_line(ActiveLine& active) {
  release_line(active);
  if (confidential_ && active.line->expect != "refused") confidential_->note_finished(*active.line->event);
  if (active.result.outcome == LineOutcome::kRefused && active.line->expect != "refused") {
    refused_.emplace_back(active.line, std::move(active.result));
    return;
  }
  if (!active.result.correction.empty()) {
    corrections_.emplace_back(active.line, std::move(active.result));
    return;
  }
  report_line(*active.line, std::move(active.result));
  active.line->event.reset();
  active.line->printed.reset();
  std::string().swap(active.line->stated);
}

void Importer::report_refused_lines() {
  completion_.invalidate_all();
  bool nodes_respond = !stopped_by_;
  for (std::size_t index = 0; index < refused_.size(); ++index) {
    auto& [line, result] = refused_[index];
    set_upcoming([this, index](const std::string&) { return refused_records_from(index); });
    // A line that repeats an accepted line of the same file is a mistake, so it stays refused.
    if (nodes_respond && !accepted_.contains(result.duplicate_key())) {
      const auto upcoming = [this, index](std::size_t offset) {
        return index + offset < refused_.size() ? refused_[index + offset].first : nullptr;
      };
      if (confidential_) confidential_->open_ahead(upcoming, options_.default_actor);
      const auto known = completion_.find_on_ledger(result.party, *line->event, *line->filled_fields);
      nodes_respond = known.has_value();
      result.on_ledger = known && known->is_same();
      if (known && known->explains(result.reason)) result.message = known->explain(result.message);
    }
    if (result.on_ledger) {
      result.outcome = LineOutcome::kAccepted;
      result.advice = {};
      if (confidential_ && confidential_->is_price_unknown(result.party, *line->event))
        result.is_price_unchecked = true;
    }
    report_line(*line, std::move(result));
  }
}

std::vector<std::string> Importer::refused_records_from(std::size_t first) const {
  std::vector<std::string> records;
  for (std::size_t index = first; index < std::min(refused_.size(), first + kUpcomingIdsMax); ++index)
    std::ranges::move(records_concerned(*refused_[index].first->event), std::back_inserter(records));
  return records;
}

bool Importer::moves_clock(const registers::ImportLine& line) const {
  return genesis_.genesis->clock() == v1::CLOCK_REPLAY && line.time && *line.time > ledger_time_;
}

Result<void> Importer::advance_clock(TimeMs to, const std::string& party) {
  TRY_ASSIGN(const auto clock, wallet_.clock());
  v1::Event event;
  event.mutable_advance_clock()->set_to_ms(to.value);
  // Derive the nonce from the target time, so that a rerun after a crash sends the same envelope.
  const auto envelope = sign_event(genesis_.chain_id, clock, event, TimeMs{ledger_now().value + kNotAfterMs},
                                   nonce(static_cast<std::uint64_t>(to.value), "clock"));
  // Submit the clock change through the node that will receive the party's event. That node has then seen the change
  // and all earlier blocks.
  TRY_ASSIGN(const auto verdict, backend_.submit(envelope, party));
  if (verdict.refusal && verdict.refusal->reason != reason_name(Reason::CLOCK_GOES_BACK)) {
    return fail(reason_from_name(verdict.refusal->reason).value_or(Reason::BAD_REQUEST), "clock",
                verdict.refusal->message);
  }
  ledger_time_ = to;
  ++report_.clock_advances;
  return {};
}

}  // namespace kimberlite::cli
