#include "tests/unit/hostile_actor/random_trade.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/unit/hostile_actor/random_production.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/rules_5/stock_events.h"

namespace kimberlite::test {
namespace {

constexpr std::int64_t kUsualWeight = 10'000;

/// REQUIRES: `records` is not empty.
template <typename Record>
const Record& any_record(RandomSource& random, const std::map<std::string, Record>& records) {
  return std::next(records.begin(), random.below(std::ssize(records)))->second;
}

std::string any_origin(RandomSource& random) {
  return random.pick<std::string>({"RU", "RU", "ZA", "GL", "AO"});
}

void set_draw(v1::NoteDraw& draw, const std::string& note, std::int64_t weight) {
  draw.set_note(note);
  draw.set_weight_centicarats(weight);
}

v1::Event caused(const char* action, const std::string& number) {
  return event_from({{"action", action}, {"number", number}, {"cause", "a reason"}});
}

}  // namespace

RandomTrade::RandomTrade(const World& world, const Books& books, RandomSource& random, std::string suspect,
                         TradeFocus focus)
    : world_(world), books_(books), random_(random), suspect_(std::move(suspect)), focus_(focus) {}

std::string RandomTrade::any_party() {
  return random_.one_in(3) ? suspect_
                           : random_.pick<std::string>({"BW", "EC", "IN", "AE", "ZA", "GH", "AO", "AO", "NA"});
}

std::int64_t RandomTrade::near(std::int64_t weight) {
  return std::max<std::int64_t>(weight * random_.pick<int>({100, 500, 950, 1000, 1004, 1050, 2000}) / 1000, 1);
}

const v1::CertificateRecord& RandomTrade::any_certificate() {
  if (!books_.certificates.contains(current_) || random_.one_in(5))
    current_ = any_record(random_, books_.certificates).number();
  return books_.certificates.at(current_);
}

std::string RandomTrade::any_source(const std::string& holder) {
  std::vector<std::string> held;
  const bool takes_any = random_.one_in(10);
  for (const auto& [id, record] : books_.certificates)
    if (takes_any || (books_.acting(record.importer()) == books_.acting(holder) && record.received_centicarats() > 0))
      held.push_back(id);
  for (const auto& [id, lot] : books_.lots)
    if (lot.added_ms() != 0 && lot.holder() == holder) held.push_back(id);
  if (!held.empty() && !random_.one_in(4)) return random_.pick(held);
  return absl::StrCat("OPEN-", takes_any ? "EC" : holder, random_.one_in(2) ? "-RU" : "-BW");
}

Signer RandomTrade::office_for(const std::string& side, const std::string& other) const {
  return office_key(books_.acting(books_.participants.at(side).unconnected() ? other : side));
}

bool RandomTrade::is_in_focus(const v1::CertificateRecord& record) const {
  return focus_ == TradeFocus::kProduction && record.basis() == v1::BASIS_PRODUCTION;
}

// An export note that also covers the imported part must be refused.
std::int64_t RandomTrade::noted_weight(std::int64_t weight, std::int64_t mined) {
  return mined == 0 || random_.one_in(8) ? weight : mined;
}

Move RandomTrade::new_production() {
  std::string exporter = random_.pick<std::string>({suspect_, suspect_, "BW", "GH"});
  if (const auto current = record_or_empty<v1::CertificateRecord>(world_, current_); current.received_ms() != 0)
    exporter = books_.acting(current.importer());
  current_ = certificate_number(exporter, ++serial_);
  const auto importer = random_.pick<std::string>({"EC", "IN", "AE", "BW", "AO"});
  v1::CertificateIssue event = production(world_, current_, importer, kUsualWeight);
  // Older rules versions refuse these entries, and need some goods that are in transit when the version changes.
  const int chances = rules_of(world_) < kNewestRulesVersion ? 1 : 6;
  if (random_.below(8) < chances) mix_in(random_, books_, any_source(exporter), event);
  if (random_.below(24) < chances) enter_late(random_, event);
  return {office_key(exporter), event_of(event)};
}

Move RandomTrade::new_certificate() {
  if (focus_ == TradeFocus::kProduction && !random_.one_in(4)) return new_production();
  std::string exporter = any_party();
  std::string importer = any_party();
  // Goods that go back and forth give the chance of a cycle.
  if (books_.certificates.contains(current_) && random_.one_in(2)) {
    exporter = books_.certificates.at(current_).importer();
    importer = books_.certificates.at(current_).exporter();
    if (focus_ == TradeFocus::kDeparture && books_.participants.at(importer).unconnected())
      std::swap(exporter, importer);
  }
  if (books_.participants.at(exporter).unconnected() || (exporter == "AO" && random_.one_in(2))) {
    std::string number = certificate_number(exporter, random_.pick<unsigned>({0, 1, 2, 12'345'678}));
    // A participant that returned to paper can have the same certificate on the ledger.
    if (focus_ == TradeFocus::kDeparture && current_.size() == number.size() && current_.starts_with(exporter))
      number = current_;
    current_ = absl::StrCat(number, "-", importer);
    const int issued = world_.today() - random_.pick<int>({3, 3, 40, 100});
    boost::json::object fields{
        {"issue_day", issued}, {"expiry_day", issued + (random_.one_in(6) ? 500 : 50)}, {"late_cause", "found"}};
    if (random_.one_in(2)) fields["origins"] = boost::json::array{exporter.c_str(), "RU"};
    if (random_.one_in(3)) fields["correction_cause"] = "forgotten";
    if (random_.one_in(3)) fields["duplicate_cause"] = "a second paper";
    return {office_key(importer), with(ledger::record_printed(world_, number, importer, kUsualWeight), fields)};
  }
  current_ = certificate_number(exporter, ++serial_);
  v1::CertificateIssue event = production(world_, current_, importer, kUsualWeight);
  if (random_.below(4) >= (exporter == "BW" || exporter == "GH" ? 3 : 1)) {
    std::vector<Draw> draws;
    std::vector<std::string> origins;
    for (int count = 1 + random_.below(2); count > 0; --count) {
      const std::string source = any_source(exporter);
      const auto import = record_or_empty<v1::CertificateRecord>(world_, source);
      draws.push_back({source, near((import.number().empty() ? kUsualWeight : import.received_centicarats()) / 2)});
      origins.push_back(books_.lots.contains(source) ? books_.lots.at(source).origin() : import.origin());
    }
    event = reexport(world_, current_, importer, draws, origins.front() == origins.back() ? origins.front() : "");
    if (random_.one_in(5)) {
      event.set_allocated(true);
      event.clear_origin();
      origins.push_back(any_origin(random_));
      for (const std::string& origin : origins)
        if (!origin.empty()) event.add_origins(origin);
    }
  }
  if (random_.one_in(4)) event.set_expiry_day(world_.today() + 1);
  return {office_key(exporter), event_of(event)};
}

Move RandomTrade::mine_event() {
  const Signer office = office_key("BW");
  const std::string id = absl::StrCat("BW-N-", ++serial_);
  if (books_.licences.size() < 2 || random_.one_in(8))
    return {office, with(v1::LicenceGrant(), {{"id", id},
                                              {"kind", books_.licences.size() % 2 == 0 ? "mine" : "buyer"},
                                              {"holder", default_trader("BW")},
                                              {"area", "BW-NORTH"},
                                              {"until_day", world_.today() + 1000}})};
  const v1::LicenceRecord& licence = any_record(random_, books_.licences);
  if (random_.one_in(12)) return {office, with(v1::LicenceRevoke(), {{"id", licence.id()}, {"cause", "closed"}})};
  if (licence.kind() == "mine" || books_.notes.empty())
    return {office, with(v1::ProductionNote(), {{"id", id},
                                                {"licence", licence.id()},
                                                {"weight_centicarats", 4 * kUsualWeight},
                                                {"mined_day", world_.today()}})};
  const v1::TradeNoteRecord& note = any_record(random_, books_.notes);
  if (note.kind() == "purchase" && note.signed_ms() == 0)
    return {trader("BW"), with(v1::PurchaseSign(), {{"id", note.id()}})};
  v1::PurchaseNote purchase;
  set_draw(*purchase.add_sources(), note.id(), near(note.weight_centicarats() / 2));
  return {office, with(purchase, {{"id", id}, {"licence", licence.id()}})};
}

Move RandomTrade::exporter_step(const v1::CertificateRecord& record) {
  const std::string& id = record.number();
  const Signer office = office_for(record.exporter(), record.importer());
  switch (record.state()) {
    case v1::CERTIFICATE_STATE_PENDING_COAPPROVAL:
      return random_.one_in(4) ? Move{office, void_certificate(id)} : Move{observer("WDC"), coapprove(id)};
    case v1::CERTIFICATE_STATE_ISSUED:
      if (record.exporter() == "BW" && !books_.notes.empty() && !books_.export_notes.contains(id) &&
          !random_.one_in(4)) {
        v1::ExportNote note;
        const std::int64_t weight = noted_weight(record.weight_centicarats(), record.mined_centicarats());
        set_draw(*note.add_sources(), any_record(random_, books_.notes).id(), weight);
        return {office, with(note, {{"number", id}})};
      }
      if (is_in_focus(record) && is_overdue(books_, record) && !random_.one_in(4)) return {office, amendment(record)};
      if (world_.today() > record.expiry_day()) return {office, expire(id)};
      return {office, random_.one_in(6) ? void_certificate(id) : ship(id)};
    case v1::CERTIFICATE_STATE_SHIPPED:
      return {office, random_.one_in(4) ? close_certificate(id) : lost(id)};
    case v1::CERTIFICATE_STATE_LOST:
      if (random_.one_in(3)) return {office, close_certificate(id)};
      current_ = certificate_number(office.party, ++serial_);
      return {office,
              replace(world_, current_, id, record.importer(), record.weight_centicarats(), record.value_cents())};
    case v1::CERTIFICATE_STATE_RETURNING:
      if (random_.one_in(6))
        return {office_key(random_.one_in(2) ? record.exporter() : record.importer()), close_certificate(id)};
      return {office, technical_close(id, record.technical())};
    default:
      return {office, is_at_home(record) ? with(v1::ExportRelease(), {{"number", id}}) : close_certificate(id)};
  }
}

Move RandomTrade::importer_step(const v1::CertificateRecord& record) {
  const std::string& id = record.number();
  const Signer office = office_for(record.importer(), record.exporter());
  const std::int64_t weight = random_.one_in(2) ? near(record.weight_centicarats()) : record.weight_centicarats();
  const bool is_banned = std::ranges::any_of(record.origins(), [&](const std::string& origin) {
    return books_.bans.contains(absl::StrCat(office.party, "-", origin));
  });
  const char* exception = random_.one_in(is_banned ? 2 : 30) ? "older stock" : "";
  using Builder = v1::Event (*)(const std::string&);
  switch (record.state()) {
    case v1::CERTIFICATE_STATE_REFUSED:
      if (random_.one_in(4)) return {office, close_certificate(id)};
      return {office, technical_issue(id, absl::StrCat(books_.acting(record.importer()), "-T10000", random_.below(3)))};
    case v1::CERTIFICATE_STATE_SEIZED:
      return {office, random_.pick<Builder>({release, forfeit, close_certificate})(id)};
    case v1::CERTIFICATE_STATE_LOST:
      return random_.one_in(2) ? exporter_step(record)
                               : Move{office, random_.pick<Builder>({arrive, close_certificate})(id)};
    case v1::CERTIFICATE_STATE_CONFIRMED_SHORT:
      if (random_.one_in(3)) break;
      return {office,
              with(supplement(id, weight / 4), {{"id", absl::StrCat("S-", ++serial_)}, {"ban_exception", exception}})};
    case v1::CERTIFICATE_STATE_CONFIRMED:
      if (record.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY && office.party == record.importer())
        return {office, with(ledger::confirm_alone(id, office.party, record.received_centicarats()),
                             {{"ban_exception", exception}})};
      if (!record.unchecked()) return random_.one_in(2) ? report(record) : new_certificate();
      break;
    case v1::CERTIFICATE_STATE_SHIPPED:
    case v1::CERTIFICATE_STATE_ARRIVED:
    case v1::CERTIFICATE_STATE_HELD:
      break;
    default:
      return exporter_step(record);
  }
  if (random_.one_in(5))
    return {trader(record.importer()),
            with(acknowledge(id, weight), {{"seals_intact", false}, {"seals_unreported", random_.one_in(4)}})};
  if (random_.one_in(15))
    return {office,
            with(hold(id), {{"measured_centicarats", weight}, {"counted_parcels", 1}, {"seal_condition", "broken"}})};
  if (random_.one_in(2)) return {office, random_.pick<Builder>({arrive, hold, hold, refuse, seize, lost})(id)};
  if (books_.participants.at(record.importer()).unconnected())
    return {office, ledger::record_receipt(world_, id, weight)};
  return {office, with(ledger::confirm_alone(id, office.party, weight), {{"ban_exception", exception}})};
}

Move RandomTrade::report(const v1::CertificateRecord& record) {
  const std::string& id = record.number();
  if (record.exporter() == "AO")
    return {office_key("AO"),
            random_.one_in(2) ? ledger::contest(id)
                              : ledger::attest(id, record.weight_centicarats(), static_cast<int>(record.revision()))};
  if (random_.one_in(2)) return {trader(record.importer()), caused("receipt.dispute", id)};
  return {office_key("IN"), event_from({{"action", "cert.second_paper"}, {"number", id}, {"found", "at the border"}})};
}

Move RandomTrade::ordinary_event() {
  if (books_.notes.empty() || random_.one_in(10)) return mine_event();
  if (books_.certificates.empty() || random_.one_in(8)) return new_certificate();
  const v1::CertificateRecord& record = any_certificate();
  if (random_.one_in(15)) return report(record);
  return random_.one_in(8) ? exporter_step(record) : importer_step(record);
}

Move RandomTrade::restriction() {
  const std::string id = absl::StrCat("M-", ++serial_);
  switch (random_.below(10)) {
    case 0:
    case 1:
      return {sanctions(), impose(id, random_.one_in(4) ? "ZA" : "RU", v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC")};
    case 2:
      return {root("ZA"), impose(id, "ZA", v1::MEASURE_KIND_SELF_SUSPENSION, "ZA")};
    case 3:
    case 4: {
      const v1::MeasureRecord& measure = any_record(random_, books_.measures);
      return {measure.imposed_by() == "UNSC" ? sanctions() : root("ZA"), lift(measure.id())};
    }
    case 5:
      return {root(suspect_), with(v1::BanLift(), {{"origin", "RU"}})};
    default: {
      const auto current = record_or_empty<v1::CertificateRecord>(world_, current_);
      const bool is_aimed = !current.origins().empty() && random_.one_in(2);
      const std::string importer = is_aimed ? current.importer() : any_party();
      const std::string origin = is_aimed ? current.origins(0) : any_origin(random_);
      const auto ban = books_.bans.find(absl::StrCat(importer, "-", origin));
      const bool exists = ban != books_.bans.end() && ban->second.to_ms() == 0;
      return {random_.one_in(10) ? office_key(importer) : root(importer),
              with(exists ? AnyEvent(v1::BanAmend()) : AnyEvent(v1::BanImpose()),
                   {{"origin", origin},
                    {"instrument", "a law"},
                    {"start_day", random_.one_in(3) ? 0 : world_.today() - 200},
                    {"allows_exceptions", !random_.one_in(3)}})};
    }
  }
}

Move RandomTrade::write_off() {
  if (!books_.write_offs.empty() && random_.one_in(3)) {
    const v1::WriteOffRecord& record = any_record(random_, books_.write_offs);
    return {office_key(books_.acting(record.participant())), undo_write_off(record.id())};
  }
  const auto current = record_or_empty<v1::CertificateRecord>(world_, current_);
  const std::string holder = books_.acting(current.received_ms() != 0 ? current.importer() : any_party());
  std::vector<Draw> draws;
  for (int count = 1 + random_.below(2); count > 0; --count)
    draws.push_back({any_source(holder), random_.one_in(20) ? -1 : near(kUsualWeight / 4)});
  const std::string owner = random_.one_in(8) ? suspect_ : holder;
  v1::StockWriteOff event = polishing(world_, absl::StrCat(owner, "-W", random_.below(20)), draws);
  event.set_kind(static_cast<v1::WriteOffKind>(1 + random_.below(int{v1::WriteOffKind_MAX})));
  event.set_write_off_day(world_.today() - random_.pick<int>({0, 0, 400}));
  event.set_allocated(random_.one_in(2));
  if (random_.one_in(2)) event.set_trader(default_trader(owner));
  if (random_.one_in(4)) fill(event, {{"origins", {"BW", "RU"}}, {"unknown_origin", true}});
  return {office_key(owner), make_event(event)};
}

boost::json::object RandomTrade::decision() {
  const std::string motion = absl::StrCat("MO-", ++serial_);
  // Afterwards, only production with an earlier date needs the expert.
  if (focus_ == TradeFocus::kProduction && books_.measures.at("M-GH-2006A").to_ms() == 0 && random_.one_in(2))
    return {{"action", "measure.lift"}, {"id", "M-GH-2006A"}, {"decision", "compliant"}, {"motion", motion}};
  if (random_.one_in(5))
    return {{"action", "measure.impose"},
            {"id", motion},
            {"target", "RU"},
            {"kind", "embargo_origin"},
            {"imposed_by", "PLENARY"},
            {"resolution", "S/RES/1"},
            {"motion", motion}};
  if (const v1::MeasureRecord& measure = any_record(random_, books_.measures); measure.target() == "RU")
    return {{"action", "measure.lift"}, {"id", measure.id()}, {"decision", "S/RES/2"}, {"motion", motion}};
  const auto lot = random_.pick<std::string>({"A-" + motion, "B-" + motion, "OPEN-EC-RU", current_});
  const std::string holder = any_party();
  return stock_addition(motion, lot, holder, kUsualWeight, any_origin(random_));
}

Move RandomTrade::mine_correction() {
  const v1::LicenceRecord& licence = any_record(random_, books_.licences);
  if (random_.one_in(3))
    return {office_key("BW"),
            with(v1::CorrectLicence(), {{"id", licence.id()},
                                        {"cause", "a reason"},
                                        {"corrections", licence.corrections()},
                                        {"kind", licence.kind()},
                                        {"holder", licence.holder()},
                                        {"area", random_.one_in(2) ? "BW-NORTH" : "BW-SOUTH"},
                                        {"until_day", licence.until_day()},
                                        {"cancel", random_.one_in(6)},
                                        {"revive", licence.cancelled() || licence.revoked_ms() != 0}})};
  const v1::TradeNoteRecord& note = any_record(random_, books_.notes);
  const std::int64_t weight = near(note.cancelled() ? kUsualWeight : note.weight_centicarats());
  v1::CorrectNote event;
  if (note.kind() == "purchase" || random_.one_in(10))
    set_draw(*event.add_sources(), any_record(random_, books_.notes).id(), weight);
  return {office_key("BW"), with(event, {{"id", note.id()},
                                         {"cause", "a reason"},
                                         {"corrections", note.corrections()},
                                         {"licence", random_.one_in(4) ? licence.id() : note.licence()},
                                         {"weight_centicarats", weight},
                                         {"mined_day", note.mined_day()},
                                         {"cancel", random_.one_in(6)}})};
}

void RandomTrade::change_field(const v1::CertificateRecord& record, v1::CorrectCertificate& event) {
  switch (random_.below(13)) {
    case 0:
      event.set_importer(any_party());
      event.set_importer_trader(default_trader(event.importer()));
      break;
    case 1:
      if (random_.one_in(3))
        event.set_allocated(!event.allocated());
      else
        event.set_value_cents(2 * kValue);
      break;
    case 2:
      event.add_origins(any_origin(random_));
      break;
    case 3:
      if (!event.origins().empty()) event.mutable_origins()->RemoveLast();
      if (event.origins().empty()) event.add_origins(any_origin(random_));
      event.set_unknown_origin(random_.one_in(4));
      break;
    case 4: {
      const int days = random_.pick<int>({-40, -2, 2});
      event.set_issue_day(event.issue_day() + days);
      event.set_expiry_day(event.expiry_day() + days);
      if (event.ship_day() != 0) event.set_ship_day(event.issue_day());
      break;
    }
    case 5:
      event.set_ship_day(random_.pick<int>({0, event.issue_day(), world_.today()}));
      event.add_seals(absl::StrCat("S", ++serial_));
      break;
    case 6:
      if (random_.one_in(2))
        event.set_zone("SOUTH");
      else
        event.set_parcels(1 + random_.below(3U));
      break;
    case 7:
      if (random_.one_in(2))
        event.set_exporter_trader(record.exporter() + "-TRADER-02");
      else
        event.set_importer_trader(record.importer() + "-TRADER-02");
      break;
    case 8:
    case 9:
      if (!event.sources().empty() || random_.one_in(10)) {
        // Moves all or half of the first draw to another source.
        if (event.sources().empty()) event.add_sources()->set_weight_centicarats(event.weight_centicarats());
        v1::Source& first = *event.mutable_sources(0);
        if (const std::int64_t half = first.weight_centicarats() / 2; random_.one_in(2)) {
          *event.add_sources() = first;
          event.mutable_sources()->rbegin()->set_weight_centicarats(first.weight_centicarats() - half);
          first.set_weight_centicarats(half);
        }
        first.set_number(any_source(record.exporter()));
        break;
      }
      [[fallthrough]];
    default: {
      const std::int64_t added = near(event.weight_centicarats()) - event.weight_centicarats();
      event.set_weight_centicarats(event.weight_centicarats() + added);
      if (!event.sources().empty() && !random_.one_in(8))
        event.mutable_sources(0)->set_weight_centicarats(event.sources(0).weight_centicarats() + added);
    }
  }
}

void RandomTrade::change_production(const v1::CertificateRecord& record, v1::CorrectCertificate& event) {
  if (record.state() == v1::CERTIFICATE_STATE_ISSUED && is_overdue(books_, record) && !random_.one_in(4))
    state_shipment(random_, world_.today(), event);
  else if (random_.one_in(5))
    change_dates(random_, world_.today(), event);
  else
    change_parts(random_, books_, any_source(record.exporter()), event);
}

v1::Event RandomTrade::amendment(const v1::CertificateRecord& record) {
  v1::CorrectCertificate event;
  amend_certificate(world_, record.number(), {}).other().UnpackTo(&event);
  event.clear_encrypted_value();
  if (event.value_cents() == 0) event.set_value_cents(kValue);
  if (is_in_focus(record) && !random_.one_in(4))
    change_production(record, event);
  else
    for (int count = 1 + random_.below(2); count > 0; --count) change_field(record, event);
  event.mutable_hs_lines(0)->set_weight_centicarats(event.weight_centicarats());
  event.mutable_hs_lines(0)->set_value_cents(event.value_cents());
  const bool needs_notes = is_in_focus(record) && books_.export_notes.contains(record.number());
  if (random_.one_in(record.exporter() == "BW" ? 3 : 30) || (needs_notes && random_.one_in(2))) {
    const std::int64_t weight = noted_weight(event.weight_centicarats(), event.mined_centicarats());
    set_draw(*event.add_notes(), any_record(random_, books_.notes).id(), weight);
  }
  event.set_with_receipt(random_.one_in(record.received_ms() != 0 ? 2 : 20));
  event.set_revive(is_at_home(record) != random_.one_in(10));
  return make_event(event);
}

Move RandomTrade::correction() {
  if (books_.certificates.empty()) return ordinary_event();
  if (random_.one_in(8)) return mine_correction();
  const v1::CertificateRecord& record = any_certificate();
  const std::string& id = record.number();
  const auto office_of = [&](const std::string& party) {
    return office_for(party, party == record.exporter() ? record.importer() : record.exporter());
  };
  const Signer author = office_of(record.history(0).by());
  const v1::HistoryLine* step = latest_step_line(record);
  const Signer latest = step == nullptr ? author : office_of(step->by());
  if (step != nullptr && random_.one_in(3)) return {latest, undo_step(world_, id, step_name(*step))};
  if (is_in_focus(record) && random_.one_in(2)) return {author, amendment(record)};
  const std::int64_t weight = near(record.weight_centicarats());
  if (random_.one_in(record.received_ms() != 0 ? 3 : 30)) {
    if (!record.deliveries().empty() && !random_.one_in(3))
      return {latest,
              amend_supplement(
                  world_, id, record.deliveries(random_.below(record.deliveries_size())).id(),
                  {{"weight_centicarats", weight / 5}, {"value_cents", near(kValue)}, {"cancel", serial_ % 3 == 0}})};
    if (random_.one_in(4)) return {latest, caused("receipt.withdraw", id)};
    return {latest, amend_receipt(world_, id,
                                  {{"weight_centicarats", weight},
                                   {"value_cents", near(kValue)},
                                   {"receipt_day", random_.pick<int>({0, record.ship_day(), world_.today()})}})};
  }
  if (random_.one_in(record.printed_number().empty() ? 30 : 3))
    return {author, random_.one_in(3) ? ledger::void_record(id) : ledger::amend_record(world_, id, weight)};
  if (random_.one_in(record.state() == v1::CERTIFICATE_STATE_HELD ? 2 : 30))
    return {author, correct(id, random_.one_in(3) ? weight : record.weight_centicarats())};
  if (random_.one_in(8)) return {author, cancel_shipment(world_, id)};
  if (random_.one_in(12)) {
    auto undo = correction_of<v1::CorrectUndo>(world_, id);
    undo.set_step(static_cast<v1::StepKind>(1 + random_.below(int{v1::StepKind_MAX})));
    return {latest, make_event(undo)};
  }
  if (random_.one_in(10))
    return {
        office_for(record.importer(), record.exporter()),
        with(correction_of<v1::CorrectTrader>(world_, id), {{"importer_trader", record.importer() + "-TRADER-02"}})};
  return {author, amendment(record)};
}

}  // namespace kimberlite::test
