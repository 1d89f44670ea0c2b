#include "tests/unit/repairability/repair.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <utility>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "tests/unit/hostile_actor/balances.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/unit/repairability/comparison.h"
#include "tests/unit/repairability/statements.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/rules_5/stock_events.h"

namespace kimberlite::repairability {
namespace {

/// More steps than any certificate has.
constexpr int kUndoneStepsMax = 8;
/// One remedy can enable another: a receipt must be lowered before its certificate, but raised after it.
constexpr int kRemedyRounds = 3;
constexpr const char* kRepairCause = "entered by mistake";

/// Applies the remedies for one record.
class RecordRepair {
 public:
  /// If `combines`, one amendment also revives the certificate or changes its receipt.
  RecordRepair(Offices& offices, std::string id, const Item& truth, bool combines)
      : offices_(offices), id_(std::move(id)), truth_(truth), expected_(describe(truth)), combines_(combines) {}

  [[nodiscard]] bool is_right() const { return describe(stated()) == expected_; }

  /// Takes back the latest step. Returns false if there is none, or if the rules refuse.
  bool undo() {
    if (!truth_.first.licence.empty()) return undo_revocation();
    const v1::CertificateRecord record = certificate();
    const v1::HistoryLine* line = test::latest_step_line(record);
    if (line == nullptr) return false;
    const std::string& other = line->by() == record.exporter() ? record.importer() : record.exporter();
    return offices_.submit(test::office_key(offices_.is_connected(line->by()) ? line->by() : other),
                           offices_.can_correct() ? test::undo_step(offices_.world(), id_, test::step_name(*line))
                                                  : plain_event("receipt.withdraw", id_));
  }

  /// Enters the revocation again that undo() took back for a note. Returns true if there is none left to enter.
  bool revoke_again() {
    return truth_.first.licence.empty() ||
           offices_.enter({.act = Act::kRevocation, .id = truth_.first.licence, .exporter = "BW"});
  }

  void apply_remedies() {
    if (truth_.first.act == Act::kWriteOff || stated().first.act == Act::kWriteOff) return redo_write_off();
    for (int round = 0; round < kRemedyRounds && !is_right(); ++round) {
      if (expected_.empty()) return cancel();
      if (stated().state.empty() && !enter_late()) return;
      if (!truth_.is_certificate()) {
        amend_mine_record();
      } else if (offices_.can_correct()) {
        name_buyer();
        amend_certificate();
        amend_supplements();
        amend_receipt(round + 1 == kRemedyRounds);
      } else {
        amend_as_released();
      }
      if (!is_right()) enter_steps();
      amend_supplements();
      attest();
    }
  }

 private:
  [[nodiscard]] Item stated() const { return read_item(offices_.world(), id_); }
  [[nodiscard]] v1::CertificateRecord certificate() const {
    return test::record_or_empty<v1::CertificateRecord>(offices_.world(), id_);
  }
  [[nodiscard]] test::Signer author() const { return test::office_key(certificate().history(0).by()); }
  [[nodiscard]] bool differs(std::initializer_list<const char*> names) const {
    const Description actual = describe(stated());
    return actual.empty() ||
           std::ranges::any_of(names, [&](const char* name) { return actual.at(name) != expected_.at(name); });
  }

  template <typename Record, typename Event>
  bool correct(const test::Signer& signer, Event event, const boost::json::object& flags = {}) {
    event.set_cause(kRepairCause);
    event.set_corrections(test::record_or_empty<Record>(offices_.world(), id_).corrections());
    return offices_.submit(signer, test::with(event, flags));
  }

  /// A note has no steps, but the later revocation of its licence stands in the way as a step does.
  bool undo_revocation() {
    const Item licence = read_item(offices_.world(), truth_.first.licence);
    return licence.state == "REVOKED" &&
           RecordRepair(offices_, licence.first.id, licence, combines_)
               .correct<v1::LicenceRecord>(test::office_key("BW"), true_licence(licence.first), {{"revive", true}});
  }

  /// Returns the truth, with each draw on a lot divided between the lot's two entries.
  [[nodiscard]] Item with_declared_lots() const {
    const test::World& world = offices_.world();
    Item item = truth_;
    for (const auto& [source, weight] : truth_.first.draws) {
      if (!world.state().contains(absl::StrCat("lot/", source, kSecondEntry))) continue;
      const v1::LotRecord lot = world.state().lot(source);
      const std::int64_t available = lot.weight_centicarats() - lot.drawn_centicarats() -
                                     lot.written_off_centicarats() + test::live_draws(certificate())[source];
      const std::int64_t from_first = is_superseded(world, source) ? 0 : std::min(weight, available);
      item.first.draws[source] = from_first;
      item.first.draws[source + kSecondEntry] = weight - from_first;
    }
    std::erase_if(item.first.draws, [](const auto& draw) { return draw.second == 0; });
    return item;
  }

  void redo_write_off() {
    const Fact wrong = stated().first;
    if (!wrong.id.empty()) offices_.submit(test::office_key(wrong.exporter), test::undo_write_off(wrong.id));
    if (expected_.empty()) return;
    Fact fact = with_declared_lots().first;
    if (!wrong.id.empty()) fact.id = wrong.id + kSecondEntry;
    offices_.enter(fact);
  }

  bool enter_late() {
    const Fact fact = with_declared_lots().first;
    if (offices_.enter(fact)) return true;
    return fact.act == Act::kRecord && offices_.submit(test::office_key(fact.importer),
                                                       test::with(entry_for(fact, {offices_.world().today(), false}),
                                                                  {{"correction_cause", kRepairCause}}));
  }

  void cancel() {
    const Item wrong = stated();
    if (wrong.first.act == Act::kLicence) {
      correct<v1::LicenceRecord>(test::office_key("BW"), true_licence(wrong.first), {{"cancel", true}});
    } else if (!wrong.is_certificate()) {
      correct<v1::TradeNoteRecord>(test::office_key("BW"), true_note(wrong.first), {{"cancel", true}});
    } else {
      if (wrong.step(Act::kShipment) == nullptr)
        offices_.submit(author(), plain_event("cert.void", id_));
      else if (offices_.can_correct())
        offices_.submit(author(), test::cancel_shipment(offices_.world(), id_));
      else
        offices_.submit(author(), plain_event("cert.void_record", id_));
      offices_.release_notes(id_);
    }
  }

  void amend_mine_record() {
    const Fact& fact = truth_.first;
    if (fact.act == Act::kLicence) {
      const bool revives = stated().state == "REVOKED" && truth_.state != "REVOKED";
      if (revives || differs({"paper"}))
        correct<v1::LicenceRecord>(test::office_key("BW"), true_licence(fact), {{"revive", revives}});
      return;
    }
    if (differs({"paper", "sources"})) correct<v1::TradeNoteRecord>(test::office_key("BW"), true_note(fact));
    if (stated().state == "UNSIGNED") offices_.sign_purchase(fact);
  }

  void amend_certificate() {
    if (!differs({"paper", "buyer", "origins", "sources", "notes", "shipment"})) return;
    const Item wrong = stated();
    v1::CorrectCertificate event = true_certificate(with_declared_lots());
    event.set_revision(std::max(certificate().revision(), 1U) + 1);
    event.set_revive(combines_ && test::is_at_home(certificate()));
    const Fact& paper = truth_.first;
    const Fact& receipt = truth_.receipt;
    event.set_with_receipt(combines_ && wrong.receipt.weight != 0 && receipt.weight == paper.weight &&
                           receipt.value == paper.value);
    if (correct<v1::CertificateRecord>(author(), event)) return;
    if (wrong.step(Act::kShipment) == nullptr && event.ship_day() != 0) {
      // The shipment may have to wait for an expert's approval.
      event.clear_ship_day();
      event.clear_seals();
      correct<v1::CertificateRecord>(author(), event);
    }
  }

  void name_buyer() {
    const Fact& paper = truth_.first;
    if (!differs({"buyer"}) || !offices_.is_connected(paper.importer)) return;
    v1::CorrectTrader event;
    event.set_number(id_);
    event.set_importer_trader(paper.buyer);
    correct<v1::CertificateRecord>(test::office_key(paper.importer), event);
  }

  /// If its carats are in use, they stay in the totals until those are corrected.
  void cancel_supplement(const test::Signer& office, const std::string& supplement) {
    const v1::Event event = test::amend_supplement(offices_.world(), id_, supplement, {{"cancel", true}});
    if (!offices_.submit(office, event)) offices_.submit(office, test::with(event, {{"keep_totals", true}}));
  }

  /// Restates the true supplement, cancels any other, and splits it off totals that already include it.
  void amend_supplements() {
    const v1::CertificateRecord record = certificate();
    if (!offices_.can_correct() || record.received_ms() == 0) return;
    const test::Signer office = test::office_key(stated().receipt.on_paper ? record.exporter() : record.importer());
    const Fact* later = truth_.step(Act::kSupplement);
    for (const v1::Delivery& delivery : record.deliveries())
      if (later != nullptr && later->seal == delivery.id())
        correct<v1::CertificateRecord>(office, true_receipt(*later), {{"supplement", delivery.id()}});
      else
        cancel_supplement(office, delivery.id());
    if (later != nullptr && certificate().supplements().empty() && !differs({"receipt"}) &&
        correct<v1::CertificateRecord>(office, true_receipt(*later),
                                       {{"supplement", later->seal}, {"keep_totals", true}}))
      amend_receipt(true);
  }

  /// A supplement that is missing is entered on its own, unless `states_totals`.
  void amend_receipt(bool states_totals) {
    const Fact wrong = stated().receipt;
    if (wrong.weight == 0 || truth_.receipt.weight == 0 || !differs({"receipt"})) return;
    const bool awaits_supplement = truth_.step(Act::kSupplement) != nullptr && certificate().supplements().empty();
    const Fact& receipt = awaits_supplement && !states_totals ? *truth_.step(Act::kReceipt) : truth_.receipt;
    correct<v1::CertificateRecord>(test::office_key(wrong.on_paper ? receipt.exporter : receipt.importer),
                                   true_receipt(receipt));
  }

  /// Version 4 corrects an issued certificate only while the importer holds the goods, which it may do for that reason.
  void amend_as_released() {
    if (!differs({"paper", "buyer", "origins", "shipment"})) return;
    if (truth_.first.act == Act::kIssue) {
      Fact hold = truth_.first;
      hold.act = Act::kHold;
      offices_.enter(hold);
    }
    offices_.submit(author(), released_amendment(truth_.first));
  }

  void enter_steps() {
    for (const Fact& step : truth_.steps) {
      // The rules refuse to repeat every other step, or take it as a restatement.
      const bool could_repeat = step.act == Act::kSeizure || step.act == Act::kHold;
      const v1::CertificateRecord record = certificate();
      const std::string event = step.act == Act::kSeizure ? "cert.seize" : "receipt.hold";
      if (could_repeat && std::ranges::count(record.history(), event, &v1::HistoryLine::event) > 0) continue;
      offices_.enter(step);
    }
  }

  /// The exporter attests only a record that agrees with the certificate that it printed.
  void attest() {
    if (!stated().state.ends_with("FROZEN") || differs({"paper", "origins"})) return;
    offices_.submit(test::office_key(truth_.first.exporter),
                    ledger::attest(id_, truth_.first.weight, static_cast<int>(certificate().revision())));
  }

  Offices& offices_;
  const std::string id_;
  const Item& truth_;
  const Description expected_;
  const bool combines_;
};

/// Finds by dry runs how few steps must be undone, and then repairs the record. If no number will do, changes nothing
/// and returns the log of the attempts.
std::string repair_record(Offices& offices, const std::string& id, const Item& truth, bool combines) {
  std::string attempts;
  Offices undone = offices;
  for (int depth = 0; depth <= kUndoneStepsMax; ++depth) {
    Offices attempt = undone;
    RecordRepair remedies(attempt, id, truth, combines);
    remedies.apply_remedies();
    if (remedies.is_right() && (depth == 0 || remedies.revoke_again())) {
      offices = std::move(attempt);
      return "";
    }
    absl::StrAppend(&attempts, "with ", depth, " steps undone:\n", attempt.log().substr(undone.log().size()));
    if (!RecordRepair(undone, id, truth, combines).undo()) break;
  }
  return absl::StrCat(attempts, "undoing:\n", undone.log().substr(offices.log().size()));
}

/// Adds the carats of the lot's origins that the ledger lacks.
void declare_missing_stock(Offices& offices, Fact lot) {
  const Item stated = read_item(offices.world(), lot.id);
  if (!stated.state.empty()) lot.id += kSecondEntry;
  if (stated.first.origins == lot.origins) lot.weight -= stated.first.weight;
  if (lot.weight > 0) offices.enter(lot);
}

void write_off_surplus_stock(Offices& offices, const Fact& lot) {
  const std::int64_t surplus = read_item(offices.world(), lot.id).first.weight - lot.weight;
  if (surplus > 0)
    offices.enter({.act = Act::kWriteOff,
                   .id = absl::StrCat(lot.importer, "-", lot.id),
                   .day = offices.world().today(),
                   .exporter = lot.importer,
                   .weight = surplus,
                   .kind = "NEVER_THERE",
                   .draws = {{lot.id, surplus}}});
}

}  // namespace

std::map<std::string, std::string> repair(Offices& offices, const Parcels& truth, test::RandomSource& random) {
  const Item nothing;
  const bool combines = random.one_in(2);
  std::vector<std::string> wrong = all_ids(offices.world(), truth);
  std::map<std::string, std::string> failures;
  std::vector<const Item*> lots;
  for (const auto& [id, item] : truth.items()) {
    if (item.first.act != Act::kLot) continue;
    lots.push_back(&item);
    std::erase(wrong, id);
    declare_missing_stock(offices, item.first);
  }
  // A record can depend on a later one, which holds its carats. Each pass but the last repairs at least one record.
  for (bool progresses = true; progresses;) {
    failures.clear();
    for (const std::string& id : wrong) {
      const Item& item = truth.items().contains(id) ? truth.items().at(id) : nothing;
      if (RecordRepair(offices, id, item, combines).is_right()) continue;
      std::string attempts = repair_record(offices, id, item, combines);
      if (!attempts.empty() && !repair_record(offices, id, item, !combines).empty()) failures[id] = std::move(attempts);
    }
    progresses = std::erase_if(wrong, [&](const std::string& id) { return !failures.contains(id); }) > 0;
  }
  // A lot's surplus is free only once every record draws on its true sources.
  for (const Item* lot : lots) {
    write_off_surplus_stock(offices, lot->first);
    if (describe(read_item(offices.world(), lot->first.id)) != describe(*lot))
      failures[lot->first.id] = "is still wrong\n";
  }
  return failures;
}

}  // namespace kimberlite::repairability
