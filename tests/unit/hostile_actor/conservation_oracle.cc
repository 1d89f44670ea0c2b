#include "tests/unit/hostile_actor/conservation_oracle.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <cstdint>
#include <utility>

#include <ranges>
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/world/must.h"

namespace kimberlite::test {
namespace {

using Certificate = v1::CertificateRecord;

/// Both the period for late entries and the life of a proposal.
constexpr int kRecentDays = 30;
constexpr int kMotionDays = 10;

template <typename Messages>
std::string bytes_of_all(const Messages& messages) {
  std::string bytes;
  for (const auto& message : messages) bytes += message.SerializeAsString();
  return bytes;
}

std::string declaration_in(const Certificate& record) {
  return absl::StrCat(record.importer(), record.weight_centicarats(), " ", record.value_cents(), " ", record.parcels(),
                      bytes_of_all(record.hs_lines()), bytes_of_all(record.sources()), record.issue_day(),
                      record.zone(), record.expiry_day(), absl::StrJoin(origin_list(record), " "),
                      record.declared_value().commitment(), record.allocated() ? "allocated" : "",
                      record.mined_centicarats(), record.mined_origin());
}

std::string shipment_in(const Certificate& record) {
  return absl::StrCat(record.ship_day(), absl::StrJoin(record.seals(), " "));
}

std::string receipt_in(const Certificate& record) {
  return absl::StrCat(record.received_centicarats(), " ", record.received_value_cents(), " ", record.received_parcels(),
                      " ", record.receipt_day(), bytes_of_all(record.received_values()));
}

/// Returns true if the certificate has more carats or more mined carats, or sends them somewhere new.
bool covers_more(const Certificate& old, const Certificate& record) {
  return record.weight_centicarats() > old.weight_centicarats() || mined_weight(record) > mined_weight(old) ||
         old.importer() != record.importer() || (is_at_home(old) && !is_at_home(record));
}

bool is_wider(const Certificate& old, const Certificate& record) {
  std::map<std::string, std::int64_t> earlier = live_draws(old);
  return covers_more(old, record) || old.zone() != record.zone() ||
         !std::ranges::includes(origin_list(record), origin_list(old)) ||
         std::ranges::any_of(live_draws(record), [&](const auto& draw) { return draw.second > earlier[draw.first]; });
}

bool changes_bookings(const Books& before, const Books& changed) {
  const auto booked = [](const Certificate& record) {
    return record.bookings().empty()
               ? ""
               : absl::StrCat(record.exporter(), record.importer(), bytes_of_all(record.bookings()));
  };
  for (const auto& [id, record] : changed.certificates)
    if (booked(record) != (before.certificates.contains(id) ? booked(before.certificates.at(id)) : "")) return true;
  for (const auto& [id, correction] : changed.corrections)
    if (!correction.bookings().empty() ||
        (before.corrections.contains(id) && !before.corrections.at(id).bookings().empty()))
      return true;
  return !changed.totals.empty();
}

/// Checks what one event did. Only the records that it changed are in `after`.
class TransitionCheck {
 public:
  TransitionCheck(const Books& before, const Books& after, const SignedStatement& statement, TimeMs now,
                  Breaches& breaches)
      : before_(before),
        after_(after),
        statement_(statement),
        now_(now),
        breaches_(breaches),
        event_(*must(open_event(statement.envelope->envelope().events(0)))) {}

  void run() {
    for (const auto& [id, lot] : after_.lots) {
      subject_ = id;
      require_holders_consent(lot.holder());
      check_lot(lot);
    }
    for (const auto& [id, write_off] : after_.write_offs) {
      subject_ = id;
      require_consent(write_off.participant(), "write-off");
      if (before_.write_offs.contains(id)) check_write_off(before_.write_offs.at(id), write_off);
    }
    for (const auto& [id, ban] : after_.bans) {
      subject_ = id;
      require(statement_.envelope->key() == root(ban.importer()).public_key(), "consent",
              "changed without the root key");
    }
    for (const auto& [id, licence] : after_.licences) {
      subject_ = id;
      require_consent(licence.participant(), "licence");
      if (before_.licences.contains(id)) check_licence(before_.licences.at(id), licence);
    }
    for (const auto& [id, note] : after_.notes) {
      subject_ = id;
      require_consent(note.participant(), "note");
      if (before_.notes.contains(id)) check_note(before_.notes.at(id), note);
    }
    for (const auto& [id, record] : after_.certificates) {
      subject_ = id;
      if (before_.certificates.contains(id))
        check_certificate(before_.certificates.at(id), record);
      else if (record.replaces().empty())
        check_new_certificate(record);
      else
        check_replacement(before_.certificates.at(record.replaces()), record);
    }
  }

 private:
  void require(bool holds, const char* property, const std::string& fault) {
    if (!holds) breaches_.emplace(property, absl::StrCat(std::string(event_.kind->name), ": ", subject_, " ", fault));
  }
  [[nodiscard]] std::size_t keys_of(const std::string& party) const {
    std::set<std::string> keys;
    for (const Signer& signer : statement_.signers)
      if (before_.acting(signer.party) == before_.acting(party)) keys.insert(signer.public_bytes());
    return keys.size();
  }
  [[nodiscard]] bool is_signed_for(const std::string& party) const {
    return statement_.has_motion && !is_connected(before_.acting(party));
  }
  /// Carats return to closed stock on the importer's word if the goods came back, or arrived under a record from paper.
  void require_holders_consent(const std::string& holder) {
    const bool returns_carats = event_.kind->name == "tech.close" || event_.kind->name == "receipt.confirm";
    if (is_connected(before_.acting(holder)) || !returns_carats) require_consent(holder, "stock");
  }
  void require_consent(const std::string& party, const std::string& what) {
    require(keys_of(party) > 0 || is_signed_for(party), "consent",
            absl::StrCat("changed its ", what, " without ", party));
  }
  void require_second_key_if_old(std::int64_t entered_ms, const std::string& what) {
    if (day_of(statement_.proposed) - day_of(TimeMs{entered_ms}) > kRecentDays)
      require(keys_of(statement_.envelope->envelope().participant()) > 1, "second key", "changed its old " + what);
  }
  [[nodiscard]] bool is_connected(const std::string& party) const {
    return !before_.participants.at(party).unconnected();
  }
  [[nodiscard]] bool is_under(const std::string& target, v1::MeasureKind kind) const {
    return std::ranges::any_of(before_.measures, [&](const auto& entry) {
      return entry.second.target() == target && entry.second.kind() == kind && entry.second.to_ms() == 0;
    });
  }
  /// Returns true if no such measure is in force, or an independent side has signed that the goods left before it.
  [[nodiscard]] bool passes(const Certificate& record, const std::string& target, v1::MeasureKind kind) const {
    const std::string& proposer = statement_.envelope->envelope().participant();
    const std::string other =
        before_.acting(before_.acting(record.exporter()) == proposer ? record.importer() : record.exporter());
    const bool has_witness = keys_of(other) > 0 && other != proposer &&
                             !is_under(other, v1::MEASURE_KIND_SELF_SUSPENSION) &&
                             !is_under(other, v1::MEASURE_KIND_EMBARGO_ORIGIN);
    const bool is_witnessed = record.shipped_ms() != 0 && (has_witness || statement_.has_motion);
    return std::ranges::all_of(before_.measures, [&](const auto& entry) {
      const v1::MeasureRecord& measure = entry.second;
      return measure.target() != target || measure.kind() != kind || measure.to_ms() != 0 ||
             (is_witnessed && record.ship_day() <= day_of(TimeMs{measure.from_ms()}));
    });
  }
  /// Forgotten production can be issued after an embargo began. The embargo then stops its shipment instead.
  [[nodiscard]] bool is_issued_before_embargo(const Certificate& record, const std::string& origin) const {
    const auto* issue = message_as<v1::CertificateIssue>(event_);
    if (issue == nullptr || issue->basis() != v1::BASIS_PRODUCTION || issue->late_cause().empty()) return false;
    return record.issue_day() < day_of(now_) &&
           std::ranges::all_of(
               before_.measures,
               [&](const auto& entry) {
                 const v1::MeasureRecord& measure = entry.second;
                 return measure.target() != origin || measure.kind() != v1::MEASURE_KIND_EMBARGO_ORIGIN ||
                        measure.to_ms() != 0 || record.issue_day() <= day_of(TimeMs{measure.from_ms()});
               });
  }
  [[nodiscard]] bool is_correction() const {
    const std::string name(event_.kind->name);
    return name.starts_with("correct.") || name.ends_with("_record") || name == "cert.correct" ||
           name == "receipt.withdraw";
  }
  [[nodiscard]] std::int64_t stated_weight() const {
    const auto* field = event_.kind->type->FindFieldByName("weight_centicarats");
    return field == nullptr ? 0 : event_.message->GetReflection()->GetInt64(*event_.message, field);
  }
  [[nodiscard]] std::string stated_supplement() const {
    const auto* correction = dynamic_cast<const v1::CorrectReceipt*>(&*event_.message);
    return correction == nullptr ? "" : correction->supplement();
  }
  /// Returns when the supplement that the event names was entered, or else the receipt.
  [[nodiscard]] std::int64_t entry_time_of_delivery(const Certificate& old) const {
    int unseen = old.supplements_size();
    for (const v1::HistoryLine& line : std::views::reverse(old.history()))
      if (line.event() == "receipt.supplement" && unseen > 0 && old.supplements(--unseen) == stated_supplement())
        return line.at_ms();
    return old.received_ms();
  }

  /// Returns the applied correction to which a changed record must lead.
  template <typename Record>
  const v1::CorrectionRecord& trail_of(const Record& old, const Record& record) {
    const auto found = after_.corrections.find(record.last_correction());
    const auto& trail = found == after_.corrections.end() ? v1::CorrectionRecord::default_instance() : found->second;
    require(trail.state() == v1::CORRECTION_STATE_APPLIED && trail.previous() == old.last_correction() &&
                trail.envelope_id() == statement_.envelope->id().view(),
            "statement", "does not lead to its correction");
    require(day_of(now_) - day_of(statement_.proposed) <= kRecentDays + (statement_.has_motion ? kMotionDays : 0),
            "consent", "got a lapsed correction");
    return trail;
  }

  void check_lot(const v1::LotRecord& lot) {
    if (const auto old = before_.lots.find(lot.lot()); old != before_.lots.end())
      return require(
          lot.weight_centicarats() == old->second.weight_centicarats() && origin_list(lot) == origin_list(old->second),
          "statement", "changed its declaration");
    std::set<std::string> parties;
    for (const Signer& signer : statement_.signers) parties.insert(signer.party);
    const auto* admission = message_as<v1::ParticipantAdmit>(event_);
    const std::int64_t stated = admission == nullptr ? stated_weight() : weight_of(admission->stock());
    require(parties.size() >= kSupportersNeeded && lot.weight_centicarats() == stated && !lot.motion().empty(),
            "statement", "does not lead to a motion");
  }

  void check_write_off(const v1::WriteOffRecord& old, const v1::WriteOffRecord& record) {
    require(bytes_of_all(old.sources()) == bytes_of_all(record.sources()) && old.envelope_id() == record.envelope_id(),
            "statement", "was overwritten");
    if (old.cancelled() == record.cancelled()) return;
    trail_of(old, record);
    require_second_key_if_old(old.entered_ms(), "write-off");
  }

  void check_new_certificate(const Certificate& record) {
    check_sources(Certificate(), record);
    const auto* issue = message_as<v1::CertificateIssue>(event_);
    if (issue != nullptr) check_stated_parts(*issue, record);
    if (issue == nullptr || !issue->allocated()) return;
    require(record.allocated(), "statement", "passes for tracked");
    require(origin_list(record) == origin_list(*issue), "measure", "lost a declared origin");
  }

  template <typename Event>
  void check_stated_parts(const Event& event, const Certificate& record) {
    require(record.mined_centicarats() == event.mined_centicarats() && record.mined_origin() == event.mined_origin(),
            "statement", "has an unsigned mined part");
    require(event.imported_centicarats() == 0 || event.imported_centicarats() == weight_of(record.sources()),
            "statement", "contradicts its stated imported weight");
  }

  void check_replacement(const Certificate& lost, const Certificate& record) {
    require(lost.basis() == record.basis() && mined_weight(lost) == mined_weight(record) &&
                lost.mined_origin() == record.mined_origin() && origin_list(lost) == origin_list(record) &&
                lost.allocated() == record.allocated() && live_draws(lost) == live_draws(record),
            "statement", "covers other goods than the lost certificate");
  }

  /// Checks the imported part and the dates of production, whichever event changed them.
  void check_production(const Certificate& old, const Certificate& record) {
    require(old.basis() == record.basis(), "statement", "changed its basis");
    if (old.basis() != v1::BASIS_PRODUCTION || !record.replaced_by().empty()) return;
    if (const auto* event = message_as<v1::CorrectCertificate>(event_);
        event && old.revision() != record.revision() && event->number() == record.number())
      check_stated_parts(*event, record);
    else
      require(old.mined_centicarats() == record.mined_centicarats() && old.mined_origin() == record.mined_origin(),
              "statement", "has an unsigned mined part");
    const bool has_second_key = keys_of(old.exporter()) > 1;
    require(weight_of(record.sources()) >= weight_of(old.sources()) || has_second_key, "second key",
            "lowered its imported part");
    const bool has_left = record.shipped_ms() != 0;
    if (has_left && old.shipped_ms() == 0)
      for (const std::string& origin : origin_list(record))
        require(passes(record, origin, v1::MEASURE_KIND_EMBARGO_ORIGIN), "measure",
                "left despite the embargo on " + origin);
    if (!is_overdue(before_, old) && !is_overdue(before_, record)) return;
    const bool is_redated = old.issue_day() != record.issue_day() ||
                            (has_left && (old.shipped_ms() == 0 || old.ship_day() != record.ship_day()));
    if (!is_redated && !(is_correction() && is_wider(old, record))) return;
    require(has_second_key, "second key",
            is_overdue(before_, record) ? "shipped, widened or redated overdue production"
                                        : "made overdue production timely");
    if (was_monitored(before_, record.exporter(), record.issue_day()) ||
        (has_left && was_monitored(before_, record.exporter(), record.ship_day())))
      require(keys_of("WDC") > 0 || record.state() == v1::CERTIFICATE_STATE_PENDING_COAPPROVAL, "expert",
              is_overdue(before_, record) ? "escaped the expert of its dates" : "was made timely without an expert");
  }

  void check_licence(const v1::LicenceRecord& old, const v1::LicenceRecord& licence) {
    if (old.area() == licence.area() && old.holder() == licence.holder() && old.cancelled() == licence.cancelled())
      return;
    trail_of(old, licence);
    require_second_key_if_old(old.granted_ms(), "licence");
  }

  void check_note(const v1::TradeNoteRecord& old, const v1::TradeNoteRecord& note) {
    if (old.weight_centicarats() == note.weight_centicarats() && old.licence() == note.licence() &&
        bytes_of_all(old.sources()) == bytes_of_all(note.sources()))
      return;
    require(trail_of(old, note).before().note().weight_centicarats() == old.weight_centicarats(), "statement",
            "hides its earlier weight");
    require_second_key_if_old(old.noted_ms(), "note");
    if (note.cancelled()) return;
    require(note.signed_ms() == 0, "consent", "keeps the buyer's signature");
    require(note.kind() == "purchase" || note.weight_centicarats() == stated_weight(), "statement",
            "has an unsigned weight");
  }

  void check_certificate(const Certificate& old, const Certificate& record) {
    if (old.drawn_centicarats() != record.drawn_centicarats() ||
        old.written_off_centicarats() != record.written_off_centicarats())
      require_holders_consent(old.importer());
    if (record.drawn_centicarats() > old.drawn_centicarats() && record.unattested_centicarats() > 0)
      require(record.drawn_centicarats() + record.written_off_centicarats() + record.unattested_centicarats() <=
                  record.weight_centicarats(),
              "consent", "gave unattested carats");
    if (old.ban_exception() != record.ban_exception()) require_consent(old.importer(), "exception");
    for (const std::string& side : record.closing())
      if (is_connected(side) && std::ranges::count(old.closing(), side) == 0) require_consent(side, "closing");
    check_sources(old, record);
    check_added_carats(old, record);
    check_production(old, record);
    if (old.receipt_vouched_by() == v1::VOUCHER_IMPORTER && receipt_in(old) != receipt_in(record))
      require_consent(old.importer(), "own receipt");
    if (!is_correction()) return;
    require(old.second_papers() == record.second_papers() &&
                old.contest().SerializeAsString() == record.contest().SerializeAsString(),
            "consent", "lost another party's report");
    check_statements(old, record);
    check_widening(old, record);
    check_bounds(old, record);
  }

  void check_statements(const Certificate& old, const Certificate& record) {
    const std::string& author = old.history(0).by();
    const bool is_amended = declaration_in(old) != declaration_in(record);
    const bool moves_shipment = old.shipped_ms() != 0 && shipment_in(old) != shipment_in(record);
    if (is_amended || old.exporter_trader() != record.exporter_trader()) {
      require_consent(author, "declaration");
      require_second_key_if_old(old.issued_ms(), "declaration");
      trail_of(old, record);
    }
    if (moves_shipment) require_consent(author, "shipment");
    if (old.state() != record.state()) trail_of(old, record);
    if (receipt_in(old) != receipt_in(record)) {
      const bool is_importers = is_connected(old.importer()) || old.receipt_vouched_by() == v1::VOUCHER_IMPORTER;
      require_consent(is_importers ? old.importer() : old.exporter(), "receipt");
      if (old.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY ||
          (old.received_ms() != 0 && std::ranges::count(old.history(), "receipt.record", &v1::HistoryLine::event) > 0))
        require_consent(old.exporter(), "recorded receipt");
      require_second_key_if_old(entry_time_of_delivery(old), "receipt");
    }
    const bool concerns_importer = is_amended || moves_shipment || old.state() != record.state() ||
                                   old.importer_trader() != record.importer_trader();
    for (const v1::HistoryLine& line : old.history()) {
      if (step_name(line).empty()) continue;
      if (std::ranges::count(record.history(), line.envelope_id(), &v1::HistoryLine::envelope_id) == 0) {
        require_consent(line.by(), line.event());
        require_second_key_if_old(line.at_ms(), line.event());
      }
      if (concerns_importer && is_connected(old.importer()) &&
          (line.by() == old.importer() || line.on_behalf_of() == old.importer()))
        require_consent(old.importer(), "details after " + line.event());
      if ((is_amended || moves_shipment) && line.by() == old.importer())
        require_consent(old.importer(), "details after its own " + line.event());
    }
  }

  void check_sources(const Certificate& old, const Certificate& record) {
    std::map<std::string, std::int64_t> earlier = live_draws(old);
    for (const auto& [source, weight] : live_draws(record)) {
      const bool takes_more = weight > earlier[source];
      if (!takes_more && old.revision() == record.revision()) continue;
      const bool is_lot = before_.lots.contains(source);
      const Certificate& import = is_lot ? Certificate::default_instance() : before_.certificates.at(source);
      const std::string& holder = is_lot ? before_.lots.at(source).holder() : import.importer();
      require(before_.acting(holder) == before_.acting(record.exporter()), "consent", "draws on another's " + source);
      require(!takes_more || !import.has_contest(), "consent", "draws on the contested " + source);
      for (const std::string& origin : is_lot ? origin_list(before_.lots.at(source)) : origin_list(import)) {
        require(origin_list(record).contains(origin), "measure", "lacks the origin " + origin);
        require(!takes_more || passes(record, origin, v1::MEASURE_KIND_EMBARGO_ORIGIN) ||
                    is_issued_before_embargo(record, origin),
                "measure", "draws on " + origin);
      }
    }
  }

  void check_added_carats(const Certificate& old, const Certificate& record) {
    if (record.weight_centicarats() > old.weight_centicarats())
      require(record.weight_centicarats() == stated_weight() &&
                  trail_of(old, record).before().certificate().weight_centicarats() == old.weight_centicarats(),
              "statement", "has an unsigned weight");
    const auto usable = [](const Certificate& paper) {
      return paper.state() == v1::CERTIFICATE_STATE_VOIDED
                 ? 0
                 : paper.weight_centicarats() - paper.unattested_centicarats();
    };
    if (!old.printed_number().empty() && is_connected(old.exporter()) && usable(record) > usable(old))
      require_consent(old.exporter(), "usable weight");
    const bool is_adoption =
        old.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY && record.receipt_vouched_by() == v1::VOUCHER_IMPORTER;
    if (is_adoption) {
      require_consent(old.importer(), "adoption");
      require(receipt_in(old) == receipt_in(record), "consent", "changed the recorded receipt");
    }
    const std::int64_t added = record.received_centicarats() - (is_adoption ? 0 : old.received_centicarats());
    if (added <= 0) return;
    const auto restated = std::ranges::find(old.deliveries(), stated_supplement(), &v1::Delivery::id);
    const std::int64_t replaced = restated == old.deliveries().end() ? 0 : restated->weight_centicarats();
    require(record.received_centicarats() == stated_weight() || added + replaced == stated_weight(), "statement",
            "has an unsigned receipt");
    // An importer on paper applies its bans itself. They apply on the ledger when it adopts the receipt.
    if (record.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY) return;
    for (const std::string& origin : origin_list(record)) {
      // A second correction could admit the origin of goods without sources.
      if (record.sources().empty() && !origin_list(old).contains(origin)) continue;
      const auto ban = before_.bans.find(absl::StrCat(before_.acting(record.importer()), "-", origin));
      if (ban == before_.bans.end() || ban->second.to_ms() != 0 || ban->second.from_ms() > old.shipped_ms()) continue;
      const bool may_predate = record.ship_day() != 0 && record.ship_day() < day_of(TimeMs{record.shipped_ms()}) &&
                               record.ship_day() * kDayMs < ban->second.from_ms();
      require((ban->second.allows_exceptions() || may_predate) && !record.ban_exception().empty() &&
                  std::ranges::count(record.excepted_bans(), origin) > 0,
              "measure", "passed the ban on " + origin);
    }
  }

  void check_widening(const Certificate& old, const Certificate& record) {
    const bool is_recorded = !old.printed_number().empty();
    const bool grows = covers_more(old, record);
    bool widens = grows || old.zone() != record.zone();
    for (const std::string& origin : origin_list(old)) {
      if (origin_list(record).contains(origin)) continue;
      widens = true;
      require(keys_of(old.history(0).by()) > 1, "second key", "lost the origin " + origin);
      if (is_recorded && is_under(origin, v1::MEASURE_KIND_EMBARGO_ORIGIN))
        require(keys_of(old.exporter()) > 0 || statement_.has_motion, "measure", "lost the embargoed origin " + origin);
    }
    const bool leaves = !is_recorded && old.shipped_ms() == 0 && record.shipped_ms() != 0;
    const bool is_stopped = std::ranges::any_of(origin_list(record), [&](const std::string& origin) {
      return is_under(origin, v1::MEASURE_KIND_EMBARGO_ORIGIN);
    });
    if (grows || leaves || (widens && !is_stopped)) {
      for (const std::string& origin : origin_list(record))
        if (leaves || origin_list(old).contains(origin))
          require(passes(record, origin, v1::MEASURE_KIND_EMBARGO_ORIGIN), "measure",
                  "widened despite the embargo on " + origin);
      for (const std::string& side : {record.exporter(), record.importer()})
        require(passes(record, before_.acting(side), v1::MEASURE_KIND_SELF_SUSPENSION), "measure",
                "widened for the barred " + side);
    }
    for (const std::string& origin : origin_list(record)) {
      const auto ban = before_.bans.find(absl::StrCat(before_.acting(record.importer()), "-", origin));
      if (grows && record.shipped_ms() != 0 && ban != before_.bans.end() && ban->second.to_ms() == 0 &&
          ban->second.from_ms() > record.shipped_ms())
        require(keys_of(record.importer()) > 0 || is_signed_for(record.importer()), "measure",
                "grew past the ban on " + origin);
    }
    if (widens && record.basis() == v1::BASIS_PRODUCTION &&
        is_under(record.exporter(), v1::MEASURE_KIND_MONITORED_EXPORT))
      require(keys_of("WDC") > 0 || record.state() == v1::CERTIFICATE_STATE_PENDING_COAPPROVAL, "expert", "widened");
  }

  void check_bounds(const Certificate& old, const Certificate& record) {
    std::set<std::string> proposers;
    for (const v1::PendingCorrection& pending : record.proposals().pending())
      require(proposers.insert(pending.participant()).second, "bounds", "has two pending corrections of one side");
    if (old.corrections() == record.corrections()) return;
    const auto lines = std::count_if(record.history().begin() + 1, record.history().end(), [](const auto& line) {
      return !line.correction().empty() && step_name(line).empty();
    });
    require(lines <= 1 && record.earlier_values().empty() && proposers.empty() &&
                record.bookings_size() <= 1 + record.received_values_size(),
            "bounds", "keeps what earlier corrections replaced");
  }

  const Books& before_;
  const Books& after_;
  const SignedStatement& statement_;
  const TimeMs now_;
  Breaches& breaches_;
  const EventContent event_;
  std::string subject_;
};

}  // namespace

void ConservationOracle::follow_departures(const Signer& signer, const EventContent& event) {
  if (const auto* admission = message_as<v1::ParticipantAdmit>(event); admission && admission->code() == signer.party)
    absent_.erase(signer.party);
  if (absent_.contains(signer.party) && event.kind->name != "key.revoke")
    breaches_.emplace("suspension", absl::StrCat(signer.party, " signed ", std::string(event.kind->name)));
  const auto* listing = message_as<v1::ParticipantAddUnconnected>(event);
  if (listing == nullptr) return;
  const std::string& leaver = listing->participants(0).code();
  absent_.insert(leaver);
  for (const auto& [id, lot] : books_.lots)
    if (books_.acting(lot.holder()) == leaver) closed_stock_.insert(id);
  for (const auto& [id, record] : books_.certificates)
    if (books_.acting(record.importer()) == leaver && record.receipt_vouched_by() == v1::VOUCHER_IMPORTER)
      closed_stock_.insert(id);
}

void ConservationOracle::check_closed_stock(const Books& changed, bool has_motion) {
  const auto check_use = [&](const std::string& id, const auto& old, const auto& record) {
    if (record.drawn_centicarats() > old.drawn_centicarats() ||
        record.written_off_centicarats() > old.written_off_centicarats())
      breaches_.emplace("closed stock", "carats were taken from " + id);
  };
  for (const auto& [id, lot] : changed.lots)
    if (closed_stock_.contains(id)) check_use(id, books_.lots.at(id), lot);
  for (const auto& [id, record] : changed.certificates) {
    if (!closed_stock_.contains(id)) continue;
    check_use(id, books_.certificates.at(id), record);
    if (record.received_ms() == books_.certificates.at(id).received_ms()) continue;
    if (!has_motion) breaches_.emplace("closed stock", "no motion removed the receipt of " + id);
    closed_stock_.erase(id);
  }
}

void ConservationOracle::observe(const Signer& signer, const EnvelopePtr& envelope, const StateChanges& changes,
                                 TimeMs now, bool has_corrections) {
  const auto event = must(open_event(envelope->envelope().events(0)));
  if (const auto* revocation = message_as<v1::KeyRevoke>(*event)) revoked_keys_.insert(revocation->public_key());
  const auto* signature = message_as<v1::CorrectSign>(*event);
  const std::string id = signature == nullptr ? std::string(envelope->id().view()) : signature->envelope_id();
  if (signature == nullptr) statements_[id] = {envelope, {}, now};
  SignedStatement& statement = statements_.at(id);
  statement.signers.push_back(signer);
  if (const auto* opening = message_as<v1::MotionOpen>(*event)) backers_[opening->id()].push_back(signer);
  if (const auto* support = message_as<v1::MotionSupport>(*event)) backers_[support->id()].push_back(signer);
  if (const auto* addition = message_as<v1::StockAdd>(*event))
    for (const Signer& backer : backers_[addition->motion()]) statement.signers.push_back(backer);
  if (const auto* admission = message_as<v1::ParticipantAdmit>(*event))
    for (const Signer& backer : backers_[admission->motion()]) statement.signers.push_back(backer);
  if (signature != nullptr && !signature->motion().empty()) {
    // The party that carries out a motion does not sign for itself.
    statement.signers.pop_back();
    statement.has_motion = backers_[signature->motion()].size() > kSupportersNeeded;
  }
  std::erase_if(statement.signers, [&](const Signer& key) { return revoked_keys_.contains(key.public_bytes()); });

  Books changed;
  changed.apply(changes);
  if (has_corrections) TransitionCheck(books_, changed, statement, now, breaches_).run();
  check_closed_stock(changed, statement.has_motion);
  follow_departures(signer, *event);
  const bool rebooks = changes_bookings(books_, changed);
  books_.apply(changes);
  breaches_.merge(check_balances(books_, rebooks));
}

}  // namespace kimberlite::test
