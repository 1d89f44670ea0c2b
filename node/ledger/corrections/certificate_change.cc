#include "node/ledger/corrections/certificate_change.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "node/ledger/certificate/adoption.h"
#include "node/ledger/certificate/barred_shipment.h"
#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/issue.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "node/ledger/controls/controls.h"
#include "node/ledger/controls/mines.h"
#include "node/ledger/corrections/draws.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/ledger/state_key.h"
#include "node/ledger/stock/balances.h"
#include "node/ledger/values/totals.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/confidential/value.h"
#include "proto/crypto/digest.h"
#include "proto/messages/strict.h"

namespace kimberlite::ledger {
namespace {

bool has_same_figures(const v1::CertificateRecord& a, const v1::CertificateRecord& b) {
  return a.received_centicarats() == b.received_centicarats() && a.received_value_cents() == b.received_value_cents() &&
         a.received_parcels() == b.received_parcels() && a.receipt_day() == b.receipt_day() &&
         std::ranges::equal(a.deliveries(), b.deliveries(),
                            [](const v1::Delivery& x, const v1::Delivery& y) {
                              return serialize_canonical(x) == serialize_canonical(y);
                            }) &&
         std::ranges::equal(a.received_values(), b.received_values(), is_same_value);
}

bool has_same_receipt(const v1::CertificateRecord& a, const v1::CertificateRecord& b) {
  return has_same_figures(a, b) && a.receipt_vouched_by() == b.receipt_vouched_by();
}

/// An undone shipment has no date, which is not a new one.
bool has_same_dates(const v1::CertificateRecord& before, const v1::CertificateRecord& after) {
  return before.issue_day() == after.issue_day() && before.expiry_day() == after.expiry_day() &&
         (before.ship_day() == after.ship_day() || after.shipped_ms() == 0);
}

Result<void> require_unrestricted(const Context& context, const v1::CertificateRecord& goods) {
  TRY(require_may_trade(context, goods));
  return require_from_open_areas(context, goods);
}

void note_added_origins(Context& context, OriginSet added) {
  if (added.empty()) return;
  auto record = context.transaction.find<v1::AddedOriginsRecord>().value_or(v1::AddedOriginsRecord());
  added.add(listed_origins(record));
  record.mutable_origins()->Assign(added.known.begin(), added.known.end());
  record.set_unknown_origin(added.has_unknown);
  context.transaction.store(key_of<v1::AddedOriginsRecord>(), record);
}

}  // namespace

bool is_exporters_step(const Context& context, const v1::CertificateRecord& certificate, const CertificateStep& step) {
  const std::string& by = step.entry.by();
  if (by == certificate.exporter() || by == certificate.importer()) return by == certificate.exporter();
  const bool can_be_importers = step.kind != v1::STEP_KIND_SHIPMENT && step.kind != v1::STEP_KIND_EXPIRY &&
                                (step.kind != v1::STEP_KIND_VOIDING || !certificate.printed_number().empty());
  return !can_be_importers || acting_participant(context, by) != acting_participant(context, certificate.importer());
}

CertificateChange::CertificateChange(Context& context, const v1::CertificateRecord& certificate, Change& change)
    : context_(context), change_(change), before_(certificate), after_(certificate) {
  change_.record.set_about(certificate.number());
  change_.record.set_entered_ms(context.now.value);
}

bool CertificateChange::revives() const {
  return !holds_its_sources(before_) && holds_its_sources(after_);
}

bool CertificateChange::adds_carats() const {
  return revives() || after_.weight_centicarats() > before_.weight_centicarats() ||
         mined_weight(after_) > mined_weight(before_);
}

std::string CertificateChange::actor(Side side) const {
  return acting_participant(context_, side == Side::kExporter ? before_.exporter() : before_.importer());
}

Context CertificateChange::at_entry() const {
  Context then = context_;
  then.now = TimeMs{before_.issued_ms()};
  return then;
}

Result<void> CertificateChange::correct_as(Side side, std::int64_t entered_ms, const std::string& entry) {
  if (const std::string party = actor(side); party != context_.signer.party())
    return fail(Reason::SIGNER_NOT_AUTHORISED, "number", concat({"only ", party, " can correct ", entry}),
                is_leaver(context_, party)
                    ? "It has returned to paper. The other side can propose to undo its latest step" +
                          by_correction("correct.undo") + ", or explain the mistake in a note (event cert.note)."
                    : Remedy("Ask one of its offices to do so."));
  side_ = side;
  change_.record.set_entered_ms(std::min(change_.record.entered_ms(), entered_ms));
  return side == Side::kExporter ? require_exporting_office(context_.signer)
                                 : require_importing_office(context_.signer);
}

Result<void> CertificateChange::correct_as_author() {
  // Replacing an old certificate must not make its details young again.
  TRY_ASSIGN(const v1::CertificateRecord first, first_certificate_of(context_, before_));
  const std::int64_t entered_ms = before_.replaces().empty() ? first.issued_ms() : first.shipped_ms();
  return correct_as(is_recorded() ? Side::kImporter : Side::kExporter, entered_ms, "the details of this certificate");
}

void CertificateChange::remove_lines(std::vector<int> positions) {
  std::ranges::sort(positions);
  for (const int position : positions) *change_.record.add_undone() = after_.history(position);
  for (const int position : std::views::reverse(positions)) after_.mutable_history()->DeleteSubrange(position, 1);
}

void CertificateChange::remove_lines_of(std::string_view event_name) {
  std::vector<int> positions;
  for (int index = 0; index < after_.history_size(); ++index)
    if (after_.history(index).event() == event_name) positions.push_back(index);
  remove_lines(std::move(positions));
}

Result<bool> CertificateChange::move_sources() {
  if (sourced_weight(before_) == 0 && sourced_weight(after_) == 0) return false;
  TRY_ASSIGN(const bool takes_more, redraw_sources(context_, before_, after_));
  if (!is_amended_ && !revives()) return takes_more;
  TRY_ASSIGN(const OriginSet origins, current_source_origins(context_, after_));
  const OriginSet lacking = origins.without(origins_of(after_));
  if (lacking.empty()) return takes_more;
  // Only an amendment can add them, because the printed certificate must state every origin.
  return fail(Reason::ORIGIN_NOT_PROVEN, "origins",
              concat({"a certificate must name all origins of its sources, but the list lacks ", lacking.to_string()}),
              is_amended_ ? "Add that to the origins, or correct the source first."
                          : "Add that to the origins" + by_correction("correct.certificate") +
                                " and revive the certificate in the same step" + in_field("revive") + ".");
}

Result<bool> CertificateChange::move_notes() {
  if (after_.basis() != v1::BASIS_PRODUCTION) return false;
  std::optional<v1::ExportNoteRecord> note = find_export_note(context_.transaction, before_);
  if (!note && new_notes_.empty()) {
    if (after_.shipped_ms() == 0 || mined_weight(after_) <= mined_weight(before_) || require_notes(context_, after_))
      return false;
    return fail(Reason::NOT_FOUND, "notes",
                concat({after_.exporter(), " now requires an export note, so a higher weight needs one"}),
                "List the production or purchase notes of the goods in the correction.");
  }
  if (!note) {
    note.emplace().set_number(after_.number());
    note->set_noted_ms(context_.now.value);
  }
  const NoteDraws held = note->released_ms() == 0 ? note->sources() : NoteDraws();
  *change_.record.mutable_before()->mutable_notes() = held;
  *change_.record.mutable_after()->mutable_notes() = held;
  const bool holds = holds_its_sources(after_);
  if (holds == holds_its_sources(before_) && new_notes_.empty() && mined_weight(after_) == mined_weight(before_))
    return false;

  if (!new_notes_.empty()) *note->mutable_sources() = new_notes_;
  const NoteDraws wanted = holds ? note->sources() : NoteDraws();
  const Result<bool> takes_more = redraw_notes(context_, held, wanted, holds ? mined_weight(after_) : 0, adds_carats());
  if (!takes_more) return fail(takes_more.error().reason, "notes", takes_more.error().message);
  note->set_released_ms(holds ? 0 : context_.now.value);
  context_.transaction.store(key_of<v1::ExportNoteRecord>(note->number()), *note);
  *change_.record.mutable_after()->mutable_notes() = wanted;
  return *takes_more;
}

Result<void> CertificateChange::settle_receipt() {
  if (!is_confirmed(after_)) return {};
  TRY(require_first_delivery(before_, after_));
  const std::int64_t received = after_.received_centicarats();
  if (after_.ship_day() > before_.ship_day() && after_.receipt_day() != 0 &&
      after_.ship_day() > after_.receipt_day() + context_.network.parameters().issue_date_slack_days())
    return fail(
        Reason::BAD_DATES, is_recorded() ? "issue_day" : "ship_day",
        concat({"the date is after the receipt on ", format_date(after_.receipt_day())}),
        "If the receipt's date is wrong too, it must be changed first" + by_correction("correct.receipt") + ".");
  if (received < used_centicarats(after_))
    return fail(
        Reason::SOURCE_OVERDRAWN, "weight_centicarats",
        concat({describe_use(after_), " from this receipt, so it cannot be lowered to ", format_hundredths(received),
                " ct"}),
        concat({"An office of ", actor(Side::kImporter), " must first "}) + advice_on_use(after_) +
            " If the goods only arrived on another day, name that supplement and keep the totals (keep_totals).");
  const bool has_new_weight =
      received != before_.received_centicarats() || after_.weight_centicarats() != before_.weight_centicarats();
  if (Result<void> fits = require_no_excess(context_, after_, received); !fits && has_new_weight) {
    fits.error().message.add_remedy(is_amended_ ? "If the receipt is wrong too, change it first" +
                                                      by_correction("correct.receipt") +
                                                      ", or give both the same figures (with_receipt)."
                                                : "If the declared weight is wrong too, it must be changed first" +
                                                      by_correction("correct.certificate") + ".");
    return fits;
  }
  if (received > before_.received_centicarats()) {
    // Admitting a banned origin must not make a correction fail that would pass without it.
    v1::CertificateRecord as_declared = after_;
    set_origins(as_declared, origins_of(before_));
    if (sourced_weight(after_) != 0 || !require_no_ban(context_, as_declared)) TRY(require_no_ban(context_, after_));
  }
  if (has_new_weight || after_.parcels() != before_.parcels() ||
      after_.received_parcels() != before_.received_parcels())
    after_.set_state(is_incomplete(context_, after_, {received, 0, after_.received_parcels()})
                         ? v1::CERTIFICATE_STATE_CONFIRMED_SHORT
                         : v1::CERTIFICATE_STATE_CONFIRMED);
  return {};
}

Result<void> CertificateChange::check_past_measures(const v1::CertificateRecord& goods, bool checks_all) const {
  const auto may_trade = [&](const Context& then) { return require_unrestricted(then, goods); };
  // Otherwise replacements and corrections in turn could keep a certificate valid throughout a restriction.
  if (!after_.replaces().empty() && after_.expiry_day() > before_.expiry_day())
    if (const Result<void> allowed = may_trade(context_); !allowed)
      return fail(allowed.error().reason, "expiry_day",
                  "these goods could not be exported today, so a replacement cannot be extended",
                  "Keep its expiry date.");
  // These need not have passed the measures of the day on which they were entered.
  const bool is_from_past =
      is_recorded() || (may_be_of_any_age(context_, after_.basis()) && !after_.late_cause().empty());
  const bool moves_admission = after_.shipped_ms() != 0 && after_.ship_day() != before_.ship_day() &&
                               left_against_restriction(context_, before_).value_or(true);
  Result<void> allowed;
  if (checks_all || moves_admission || after_.issue_day() != before_.issue_day())
    allowed = is_from_past ? require_allowed_during(context_, after_.issue_day(), "issue_day", may_trade)
                           : require_allowed_on_day(at_entry(), after_.issue_day(), "issue_day", may_trade);
  if (is_recorded() || after_.shipped_ms() == 0) return allowed;
  if (allowed && (checks_all || after_.ship_day() != before_.ship_day()))
    allowed = require_allowed_during(context_, day_of_shipment(after_), "ship_day", may_trade);
  // A correction that adds no trade may admit a barred shipment, and its issue date with it. The day must be over, or
  // goods could still leave on it.
  if (allowed || checks_all || day_of_shipment(after_) >= today(context_)) return allowed;
  TRY_ASSIGN(const bool is_admission, left_against_restriction(context_, after_));
  return is_admission ? Result<void>() : allowed;
}

bool CertificateChange::keeps_barred_shipment() const {
  return after_.shipped_ms() != 0 && day_of_shipment(after_) == day_of_shipment(before_) &&
         after_.importer() == before_.importer() && left_against_restriction(context_, after_).value_or(false);
}

bool CertificateChange::moves_out_of_restriction() const {
  if (is_recorded() || before_.shipped_ms() == 0 || after_.shipped_ms() == 0 ||
      day_of_shipment(after_) == day_of_shipment(before_))
    return false;
  return !require_allowed_during(context_, day_of_shipment(before_), "",
                                 [&](const Context& then) { return require_unrestricted(then, after_); });
}

bool CertificateChange::has_closed_mine() const {
  const auto is_open = [&](const Context& then) { return require_from_open_areas(then, after_); };
  Result<void> open = is_open(context_);
  if (open && after_.shipped_ms() != 0) open = require_allowed_during(context_, day_of_shipment(after_), "", is_open);
  return !open && open.error().reason == Reason::ZONE_NOT_ALLOWED;
}

Result<void> CertificateChange::check_measures(bool grows, bool takes_from_sources) {
  // No measure may refuse the admission that it covers the goods, which then get its concern.
  const auto admits_restriction = [&] {
    return !require_no_embargo(context_, origins_of(after_), "") ||
           (after_.basis() == v1::BASIS_PRODUCTION && !after_.zone().empty() &&
            !require_area_open(context_, actor(Side::kExporter), after_.zone()));
  };
  if (!grows && !shipment_ && (!change_.record.widens() || admits_restriction()))
    return check_past_measures(before_, false);
  v1::CertificateRecord goods = after_;
  // An added origin could have been admitted by a second correction, unless these are the goods that now leave.
  if (!takes_from_sources && !shipment_) {
    OriginSet kept = origins_of(after_).without(origins_of(after_).without(origins_of(before_)));
    kept.has_unknown = true;
    set_origins(goods, kept);
  }
  const Result<void> allowed = require_unrestricted(context_, goods);
  if (!allowed && after_.shipped_ms() == 0) {
    Explanation message =
        allowed.error().message.prefixed("goods that have not left must pass today's restrictions, but ");
    message.add_remedy("If they left before that began, also state the date of shipment and the seals.");
    return fail(allowed.error().reason, allowed.error().field, message);
  }
  TRY(check_past_measures(goods, true));
  if (!allowed) need_independent_party();
  if (grows) need_banning_importer();
  return {};
}

void CertificateChange::need(NeededSignature signature) {
  if (std::ranges::count(change_.needed, signature.role, &NeededSignature::role) == 0)
    change_.needed.push_back(std::move(signature));
}

void CertificateChange::need_independent_party() {
  if (std::exchange(needs_independent_party_, true)) return;
  // Only the stated dates put the trade before the restriction, so the proposer's word alone is not enough.
  change_.passes_deadline = true;
  const bool by_importer = actor(Side::kExporter) != context_.signer.party();
  const std::string other = acting_participant(context_, by_importer ? after_.exporter() : after_.importer());
  const auto others_role = by_importer ? v1::SIGNER_ROLE_EXPORTER : v1::SIGNER_ROLE_IMPORTER;
  const auto own_role = by_importer ? v1::SIGNER_ROLE_IMPORTER : v1::SIGNER_ROLE_EXPORTER;
  if (is_unconnected(context_, other) || (other != context_.signer.party() && !trade_bar(context_, other)))
    need({others_role, {other}, by_importer});
  else  // The other side may have to sign too, so the motion cannot take its role.
    change_.needed.push_back({own_role, {}, true});
}

void CertificateChange::need_banning_importer() {
  // A ban acts at the receipt. The importer must agree only if one of its bans could not stop the goods there.
  const bool is_stopped = !is_confirmed(after_) && !require_no_ban(context_, after_);
  if (is_stopped && after_.shipped_ms() == 0) return;
  v1::CertificateRecord shipped_now = after_;
  shipped_now.clear_shipped_ms();
  if (!require_no_ban(context_, shipped_now, is_stopped ? std::optional(TimeMs{after_.shipped_ms()}) : std::nullopt))
    need({v1::SIGNER_ROLE_IMPORTER, {acting_participant(context_, after_.importer())}});
}

void CertificateChange::update_noted_measures() {
  if (origins_of(after_) == origins_of(before_) && after_.arrived_ms() == before_.arrived_ms() &&
      after_.received_ms() == before_.received_ms() && after_.receipt_vouched_by() == before_.receipt_vouched_by())
    return;
  after_.clear_measures();
  Context then = context_;
  const bool has_office_receipt = !after_.unchecked() && after_.receipt_vouched_by() != v1::VOUCHER_EXPORTER_ONLY;
  for (const std::int64_t at_ms : {after_.arrived_ms(), has_office_receipt ? after_.received_ms() : 0}) {
    then.now = TimeMs{at_ms};
    if (at_ms != 0) note_measures(then, after_);
  }
}

void CertificateChange::settle_recording() {
  const bool is_revived = !is_in_use(before_);
  if (!is_amended_ && !is_revived) return;
  if (is_revived) mark_recording(context_, after_);
  after_.set_vouched_by(v1::VOUCHER_IMPORTER_ONLY);
  remove_lines_of("cert.attest");
  if (!is_unconnected(context_, after_.exporter())) {
    const std::int64_t usable = is_revived ? 0 : before_.weight_centicarats() - before_.unattested_centicarats();
    after_.set_unattested_centicarats(std::max<std::int64_t>(after_.weight_centicarats() - usable, 0));
  }
  // The hold of a record follows from its details, unless a step caused it.
  if (after_.state() == v1::CERTIFICATE_STATE_HELD && steps_of(after_).empty()) restore_state();
  if (after_.state() == v1::CERTIFICATE_STATE_ARRIVED && !cause_of_hold(context_, after_).empty())
    after_.set_state(v1::CERTIFICATE_STATE_HELD);
}

void CertificateChange::need_importer() {
  if (side_ != Side::kExporter) return;
  const bool is_on_paper = is_unconnected(context_, before_.importer());
  // A motion signs for a leaver only where its own steps relied on the details. The later steps are the exporter's
  // word.
  if (is_on_paper && !(is_amended_ && is_leaver(context_, before_.importer()))) return;
  const auto is_importers = [&](const CertificateStep& step) {
    return !is_exporters_step(context_, before_, step) ||
           (!is_on_paper && step.entry.on_behalf_of() == before_.importer());
  };
  if (std::ranges::none_of(steps_of(before_), is_importers)) return;
  v1::CertificateRecord with_old_trader = after_;
  with_old_trader.set_exporter_trader(before_.exporter_trader());
  const bool changes_only_trader = after_.exporter_trader() != before_.exporter_trader() && new_notes_.empty() &&
                                   serialize_canonical(with_old_trader) == serialize_canonical(before_);
  if (!changes_only_trader) change_.needed.push_back({v1::SIGNER_ROLE_IMPORTER, {actor(Side::kImporter)}});
}

void CertificateChange::need_recorder_of_receipt() {
  // The importer of a record can meet its exporter's word here only after a time on paper.
  const bool is_exporters_word = before_.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY || is_adopted(before_);
  if (is_recorded() && side_ == Side::kImporter && is_exporters_word && !has_same_figures(before_, after_))
    need({v1::SIGNER_ROLE_EXPORTER, {actor(Side::kExporter)}});
}

void CertificateChange::need_expert() {
  if (after_.basis() != v1::BASIS_PRODUCTION) return;
  // An export that is only revived awaits its approval again, and a denied one can never be shipped. An amendment needs
  // the expert even now, because `cert.coapprove` does not name the revision that the expert saw.
  if (after_.state() == v1::CERTIFICATE_STATE_PENDING_COAPPROVAL && (!is_amended_ || after_.approvers().empty()))
    return;
  const auto measure = measure_needing_approval(context_, actor(Side::kExporter));
  const auto& experts = measure ? measure->approvers() : after_.approvers();
  if (measure || !experts.empty()) need_one_of(experts);
}

void CertificateChange::need_one_of(const google::protobuf::RepeatedPtrField<std::string>& experts) {
  const auto is_same = [&](const NeededSignature& needed) {
    return needed.role == v1::SIGNER_ROLE_EXPERT && std::ranges::equal(needed.parties, experts);
  };
  if (std::ranges::none_of(change_.needed, is_same))
    change_.needed.push_back({v1::SIGNER_ROLE_EXPERT, {experts.begin(), experts.end()}});
}

void CertificateChange::need_experts_of(std::int32_t day) {
  for (const v1::MeasureRecord& measure : measures_needing_approval_on(context_, actor(Side::kExporter), day))
    need_one_of(measure.approvers());
}

Result<void> CertificateChange::guard_production_dates(bool widens) {
  if (!context_.has(RulesFeature::kProductionAtAnyAge) || after_.basis() != v1::BASIS_PRODUCTION) return {};
  if (after_.issue_day() != before_.issue_day()) need_experts_of(after_.issue_day());
  if (!widens && !shipment_ && has_same_dates(before_, after_)) return {};
  TRY(mark_if_overdue(context_, after_));
  if (!after_.overdue_entry()) return {};
  change_.passes_deadline = true;
  // The earlier dates count too, or a correction could avoid an expert by moving them.
  for (const v1::CertificateRecord& version : {before_, after_}) {
    need_experts_of(version.issue_day());
    if (version.shipped_ms() != 0) need_experts_of(day_of_shipment(version));
  }
  return {};
}

void CertificateChange::guard_imported_part(const OriginSet& removed) {
  if (!is_mixed_production(before_)) return;
  // This holds even if the mined part stays the same, because a second correction could then raise it.
  change_.returns_stock = sourced_weight(after_) < sourced_weight(before_);
  if (!require_no_embargo(context_, removed, "")) need_independent_party();
}

void CertificateChange::store() {
  v1::CorrectionRecord& record = change_.record;
  if (is_amended_) {
    after_.set_revision(revision_of(before_) + 1);
    after_.set_revision_envelope_id(std::string(context_.envelope_id.view()));
  }
  if (after_.weight_centicarats() != before_.weight_centicarats() && after_.first_weight_centicarats() == 0)
    after_.set_first_weight_centicarats(before_.weight_centicarats());
  if (!has_same_receipt(before_, after_)) {
    after_.set_receipt_corrections(after_.receipt_corrections() + 1);
    if (is_confirmed(after_)) after_.set_receipt_changed_ms(context_.now.value);
  }
  count_correction(after_, change_);

  // What the certificate no longer needs stays only in the correction, so that corrections never fill the record.
  auto& history = *after_.mutable_history();
  history.erase(std::remove_if(history.begin() + 1, history.end(),
                               [](const v1::HistoryLine& line) { return !line.correction().empty(); }),
                history.end());
  add_history_line(context_, after_, record.cause());
  history.rbegin()->set_correction(record.id());
  book_values(context_, after_);
  after_.clear_earlier_values();
  for (const v1::Booking& booking : std::exchange(*after_.mutable_bookings(), {}))
    *(booking.reversed_period().empty() ? after_.add_bookings() : record.add_bookings()) = booking;

  context_.transaction.store(key_of<v1::CertificateRecord>(after_.number()), after_);
  update_duplicate_flags(context_, is_recorded() ? after_.printed_number() : after_.number());
  *record.mutable_before()->mutable_certificate() = before_;
  *record.mutable_after()->mutable_certificate() =
      context_.transaction.find<v1::CertificateRecord>(after_.number()).value();
}

Result<void> CertificateChange::finish() {
  // This reads the export note, so it must precede move_notes().
  TRY_ASSIGN(const bool was_barred, left_against_restriction(context_, before_));
  TRY_ASSIGN(const bool takes_from_sources, move_sources());
  TRY_ASSIGN(const bool takes_from_notes, move_notes());
  if (shipment_) {
    Context shipping = context_;
    shipping.event_name = "cert.ship";
    TRY(enter_shipment(shipping, after_, *shipment_, true));
    add_history_line(shipping, after_, shipment_->late_cause());
  }
  TRY(settle_receipt());

  const OriginSet removed = origins_of(before_).without(origins_of(after_));
  const bool adds_trade = takes_from_sources || adds_carats() || after_.importer() != before_.importer();
  const bool grows = adds_trade || takes_from_notes;
  const bool widens = grows || !removed.empty() || after_.zone() != before_.zone();
  change_.record.set_widens(widens);
  if (is_recorded() && (revives() || !removed.empty())) TRY(require_origins_of_twin(context_, after_));

  need_importer();
  need_recorder_of_receipt();
  if (widens) need_expert();
  TRY(guard_production_dates(widens));
  guard_imported_part(removed);
  removed_origins_.add(removed);
  if (is_recorded() && !is_in_use(before_)) removed_origins_.add(origins_dropped_by(context_, after_));
  note_removed_origins(context_, removed_origins_, after_, change_);
  if (takes_from_notes && !adds_trade && !shipment_ && removed.empty() && has_closed_mine()) {
    // This admission bars unshipped goods. For others it frees carats of an open area, so it needs a witness.
    TRY(check_past_measures(before_, false));
    if (after_.shipped_ms() != 0) need_independent_party();
  } else {
    TRY(check_measures(grows, takes_from_sources));
  }
  if ((was_barred && !keeps_barred_shipment()) || moves_out_of_restriction()) need_independent_party();
  if (after_.drawn_centicarats() > 0) note_added_origins(context_, origins_of(after_).without(origins_of(before_)));
  update_noted_measures();
  if (is_recorded()) settle_recording();
  store();
  return {};
}

}  // namespace kimberlite::ledger
