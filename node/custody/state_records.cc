#include "node/custody/state_records.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <initializer_list>
#include <string_view>
#include <utility>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/custody/shares.h"
#include "node/custody/step.h"
#include "node/facts/phase.h"
#include "node/facts/verdicts/vouching.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/messages/schema.h"

namespace kimberlite::custody {
namespace {

template <typename Record>
Result<std::optional<Record>> find_record(const ReadValue& read_value, const std::string& id) {
  TRY_ASSIGN(const auto value, read_value(ledger::key_of<Record>(id)));
  if (!value) return std::optional<Record>();
  Record record;
  if (!record.ParseFromString(*value)) return impossible_chain(id);
  return std::optional(std::move(record));
}

template <typename Record>
Result<Record> load_record(const ReadValue& read_value, const std::string& id) {
  TRY_ASSIGN(auto record, find_record<Record>(read_value, id));
  if (!record) return impossible_chain(id);
  return *std::move(record);
}

template <typename Record>
std::string origins_text(const Record& record) {
  const ledger::OriginSet origins = ledger::origins_of(record);
  std::vector<std::string> all(origins.known.begin(), origins.known.end());
  if (origins.has_unknown) all.emplace_back(kUnknownShare);
  return absl::StrJoin(all, "; ");
}

/// Returns the name of an enum's value as in the tables, or its number if this release does not know it.
template <typename Enum>
std::string enum_text(Enum number) {
  const auto* known = google::protobuf::GetEnumDescriptor<Enum>()->FindValueByNumber(number);
  return known != nullptr ? value_name(*known) : std::to_string(number);
}

std::string date_text(std::int32_t day) {
  return day == 0 ? "" : format_date(day);
}

std::string time_text(std::int64_t time_ms) {
  return time_ms == 0 ? "" : format_time(TimeMs{time_ms});
}

Goods goods_of(const std::string& name, const v1::CertificateRecord& record) {
  Goods goods{.name = name,
              .origins = origins_text(record),
              .vouched_by = enum_text(facts::certificate_voucher(record)),
              .weight_centicarats = record.weight_centicarats(),
              .drawn_centicarats = record.drawn_centicarats(),
              .is_production = record.basis() == v1::BASIS_PRODUCTION,
              .zone = record.zone(),
              .replaces = record.replaces(),
              .replaced_by = record.replaced_by(),
              .state = enum_text(record.state()),
              .exporter = record.exporter(),
              .importer = record.importer(),
              .issue_date = date_text(record.issue_day()),
              .printed_number = record.printed_number(),
              .is_contested = record.has_contest(),
              .is_presented_twice = record.presented_twice(),
              .has_allocated_sources = record.allocated() && record.replaced_by().empty(),
              .written_off_centicarats = record.written_off_centicarats(),
              .stocked_centicarats = record.received_centicarats(),
              .ban_exception = record.ban_exception(),
              .mined_centicarats = record.mined_centicarats(),
              .mined_origin = record.mined_origin()};
  if (record.received_ms() != 0) goods.receipt_vouched_by = enum_text(facts::receipt_voucher(record));
  for (const v1::Source& source : record.sources())
    goods.sources.emplace_back(source.number(), source.weight_centicarats());
  return goods;
}

Goods goods_of(const std::string& name, const v1::LotRecord& record) {
  return {.name = name,
          .origins = origins_text(record),
          .vouched_by = enum_text(v1::VOUCHER_OPENING_STOCK),
          .weight_centicarats = record.weight_centicarats(),
          .drawn_centicarats = record.drawn_centicarats(),
          .holder = record.holder(),
          .written_off_centicarats = record.written_off_centicarats(),
          .stocked_centicarats = record.weight_centicarats(),
          .added = time_text(record.added_ms()),
          .motion = record.motion(),
          .cause = record.cause()};
}

Result<void> check_write_offs(const Goods& goods) {
  const std::int64_t written_off = goods.written_off_centicarats;
  if (written_off == 0 ||
      (written_off > 0 && written_off <= goods.stocked_centicarats && goods.drawn_centicarats >= 0 &&
       goods.drawn_centicarats <= goods.stocked_centicarats - written_off))
    return {};
  const std::string key = goods.state.empty() ? ledger::key_of<v1::LotRecord>(goods.name)
                                              : ledger::key_of<v1::CertificateRecord>(goods.name);
  return fail(Reason::PROOF_INVALID, printable(key),
              "the re-exported and written-off carats of this record do not fit the weight that entered the stock");
}

NamedDraws draws_on_notes(const google::protobuf::RepeatedPtrField<v1::NoteDraw>& sources) {
  NamedDraws draws;
  for (const v1::NoteDraw& source : sources) draws.emplace_back(source.note(), source.weight_centicarats());
  return draws;
}

Result<void> check_text_size(const std::string& name, std::initializer_list<std::string_view> texts,
                             std::size_t bytes_max = kRecordTextBytesMax) {
  std::size_t bytes = name.size();
  for (const std::string_view text : texts) bytes += text.size();
  if (bytes > bytes_max) return impossible_chain(quoted_excerpt(name));
  return {};
}

template <typename Record>
Result<std::string> last_correction_in(const ReadValue& read_value, const std::string& id) {
  TRY_ASSIGN(const auto record, load_record<Record>(read_value, id));
  return record.last_correction();
}

Result<std::string> last_correction_of(const ReadValue& read_value, const RecordName& record) {
  if (record.kind == "licence") return last_correction_in<v1::LicenceRecord>(read_value, record.name);
  if (record.kind == "note") return last_correction_in<v1::TradeNoteRecord>(read_value, record.name);
  return last_correction_in<v1::CertificateRecord>(read_value, record.name);
}

CorrectedFacts corrected_facts_of(const v1::CorrectedRecord& copy) {
  const v1::CertificateRecord& certificate = copy.certificate();
  std::vector<std::string> origins(certificate.origins().begin(), certificate.origins().end());
  if (origins.empty() && !certificate.origin().empty()) origins.push_back(certificate.origin());
  if (certificate.unknown_origin()) origins.emplace_back("unknown");
  return {.state = copy.has_certificate() ? enum_text(certificate.state()) : "",
          .importer = certificate.importer(),
          .weight_centicarats = copy.has_note() ? copy.note().weight_centicarats() : certificate.weight_centicarats(),
          .received_centicarats = certificate.received_centicarats(),
          .zone = copy.has_licence() ? copy.licence().area() : certificate.zone(),
          .licence = copy.note().licence(),
          .origins = absl::StrJoin(origins, "; "),
          .licence_kind = copy.licence().kind(),
          .holder = copy.licence().holder(),
          .until_date = date_text(copy.licence().until_day()),
          .is_cancelled = copy.licence().cancelled() || copy.note().cancelled(),
          .has_allocated_sources = certificate.allocated(),
          .ship_date = date_text(ledger::day_of_shipment(certificate)),
          .mined_date = date_text(copy.note().mined_day()),
          .is_revoked = copy.licence().revoked_ms() != 0};
}

Correction chain_correction_of(const RecordName& about, const v1::CorrectionRecord& record) {
  const auto append_signer = [](std::string* text, const v1::CorrectionSignature& signature) {
    *text += signature.holder().empty() ? signature.party() + signature.motion() : signature.holder();
  };
  return {.record = about,
          .id = record.id(),
          .action = record.action(),
          .step = record.step() == v1::STEP_KIND_UNSPECIFIED ? "" : enum_text(record.step()),
          .applied = time_text(record.ended_ms()),
          .signed_by = absl::StrJoin(record.signatures(), "; ", append_signer),
          .cause = record.cause(),
          .widens = record.widens(),
          .removed_origins = absl::StrJoin(record.removed_origins(), "; "),
          .before = corrected_facts_of(record.before()),
          .after = corrected_facts_of(record.after())};
}

}  // namespace

bool keeps_its_draws(const v1::CertificateRecord& certificate) {
  return !facts::is_in_phase(certificate, {facts::kUnused, facts::kReturned, facts::kReplaced});
}

StateRecords::StateRecords(ReadValue read_value, FindReexports find)
    : read_value_(std::move(read_value)), find_(std::move(find)) {}

Result<void> StateRecords::read_goods(const std::vector<std::string>& names, bool /*needs_origins*/,
                                      const std::function<bool(Goods)>& visit) {
  const auto read_one = [&](const std::string& name) -> Result<Goods> {
    TRY_ASSIGN(const auto certificate, find_record<v1::CertificateRecord>(read_value_, name));
    if (certificate) return goods_of(name, *certificate);
    TRY_ASSIGN(const auto lot, load_record<v1::LotRecord>(read_value_, name));
    return goods_of(name, lot);
  };
  for (const std::string& name : names) {
    TRY_ASSIGN(Goods goods, read_one(name));
    TRY(check_text_size(name,
                        {goods.origins, goods.zone, goods.replaces, goods.replaced_by, goods.holder, goods.exporter,
                         goods.importer, goods.printed_number, goods.motion, goods.cause, goods.ban_exception}));
    TRY(check_write_offs(goods));
    if (!visit(std::move(goods))) break;
  }
  return {};
}

Result<std::vector<std::string>> StateRecords::find_reexports(const std::vector<std::string>& names,
                                                              std::size_t count_max) {
  return find_(names, count_max);
}

Result<void> StateRecords::read_released_notes(NamedDraws draws) {
  for (std::size_t next = 0; next < draws.size(); ++next) {
    if (!released_notes_.insert(draws[next].first).second) continue;
    TRY_ASSIGN(const auto note, read_note(draws[next].first));
    if (note) draws.insert(draws.end(), note->sources.begin(), note->sources.end());
  }
  return {};
}

Result<std::optional<NamedDraws>> StateRecords::read_export_note(const std::string& number) {
  TRY_ASSIGN(const auto note, find_record<v1::ExportNoteRecord>(read_value_, number));
  if (!note) return std::nullopt;
  if (note->released_ms() == 0) return draws_on_notes(note->sources());
  TRY(read_released_notes(draws_on_notes(note->sources())));
  return NamedDraws();
}

Result<std::string> StateRecords::read_replaced(const std::string& number) {
  TRY_ASSIGN(const auto certificate, load_record<v1::CertificateRecord>(read_value_, number));
  return certificate.replaces();
}

// Evidence of the first format has no lost certificates for this purpose.
Result<std::string> StateRecords::read_replaced_if_corrected(const std::string& number) {
  TRY_ASSIGN(const auto certificate, load_record<v1::CertificateRecord>(read_value_, number));
  return certificate.replaces_corrected() ? certificate.replaces() : "";
}

Result<Note> StateRecords::read_licence(const std::string& id) {
  if (const auto known = licences_.find(id); known != licences_.end()) return known->second;
  TRY_ASSIGN(const auto licence, load_record<v1::LicenceRecord>(read_value_, id));
  return licences_[id] = Note{.kind = {},
                              .licence = id,
                              .licence_kind = licence.kind(),
                              .holder = licence.holder(),
                              .area = licence.area(),
                              .licence_revoked = time_text(licence.revoked_ms()),
                              .is_licence_cancelled = licence.cancelled()};
}

Result<std::optional<Note>> StateRecords::read_note(const std::string& id) {
  TRY_ASSIGN(const auto record, load_record<v1::TradeNoteRecord>(read_value_, id));
  TRY_ASSIGN(Note note, read_licence(record.licence()));
  note.kind = record.kind();
  note.participant = record.participant();
  note.weight_centicarats = record.weight_centicarats();
  // A buyer's signature must not appear to be that of a corrected holder.
  if (record.signed_ms() != 0) note.holder = record.holder();
  note.mined = date_text(record.mined_day());
  note.buyer_signed = time_text(record.signed_ms());
  note.sources = draws_on_notes(record.sources());
  TRY(check_text_size(id, {note.kind, note.participant, note.licence, note.licence_kind, note.holder, note.area}));
  return note;
}

Result<std::vector<Correction>> StateRecords::read_corrections(const std::vector<RecordName>& records,
                                                               std::size_t count_max) {
  std::vector<Correction> corrections;
  std::set<std::string> seen;
  for (const RecordName& record : records) {
    const auto first = std::ssize(corrections);
    TRY_ASSIGN(std::string id, last_correction_of(read_value_, record));
    while (!id.empty() && corrections.size() < count_max) {
      if (!seen.insert(id).second) return impossible_chain(record.name);
      TRY_ASSIGN(const auto stored, load_record<v1::CorrectionRecord>(read_value_, id));
      const Correction& one = corrections.emplace_back(chain_correction_of(record, stored));
      TRY(check_text_size(
          one.id,
          {one.action, one.signed_by, one.cause, one.removed_origins, one.before.importer, one.before.zone,
           one.before.licence, one.after.importer, one.after.zone, one.after.licence, one.before.origins,
           one.before.licence_kind, one.before.holder, one.after.origins, one.after.licence_kind, one.after.holder},
          kCorrectionTextBytesMax));
      id = stored.previous();
    }
    std::reverse(corrections.begin() + first, corrections.end());
  }
  return corrections;
}

}  // namespace kimberlite::custody
