// Every field of the records about certificates, their goods and restrictions must declare here whether the
// assessment reads it, or why not. A new fact can then not be left out of the concerns by accident.
#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>
#include <gtest/gtest.h>

#include <absl/strings/str_split.h>

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/measures.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/origin.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/assessor.h"
#include "proto/text/record_json.h"
#include "tests/unit/prepare/concern_fixture.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

struct FieldDeclaration {
  std::string message;
  std::string fields;        ///< separated by spaces
  std::string why_not = {};  ///< empty if the assessment reads the fields
};

const std::vector<FieldDeclaration> kFieldDeclarations = {
    {"CertificateRecord",
     "number state exporter importer basis origin origins unknown_origin weight_centicarats parcels hs_lines sources "
     "expiry_day issued_ms shipped_ms received_ms received_centicarats received_parcels drawn_centicarats "
     "acknowledgement earlier_acknowledgements unchecked history zone late_cause measures second_papers dispute "
     "presented_twice printed_number contest last_correction proposals revision revision_envelope_id "
     "receipt_corrections removed_origins former_importers unattested_centicarats replaces written_off_centicarats "
     "ban_exception excepted_bans ship_day receipt_day deliveries replaces_corrected allocated mined_centicarats"},
    {"CertificateRecord", "overdue_entry", "A second key has signed its dates, and the reason for the delay is read."},
    {"CertificateRecord", "mined_origin", "It is one of the origins, which are read."},
    {"CertificateRecord", "value_cents received_value_cents declared_value received_values earlier_values bookings",
     "Concerns reach readers who may not see prices. A warning before the receipt compares the values."},
    {"CertificateRecord", "issuing_body receiving_body recording_body exporter_trader importer_trader coapproved_by",
     "They name who acted, and the rules have checked that."},
    {"CertificateRecord", "private_digest scan_digest receipt_digest salt", "A digest states nothing about the goods."},
    {"CertificateRecord", "seals",
     "The ledger has no second report of the numbers. Officers compare them on the page."},
    {"CertificateRecord", "issue_day", "The rules check this date, which statistics use."},
    {"CertificateRecord", "arrived_ms first_weight_centicarats supplements receipt_changed_ms",
     "The history has the same facts."},
    {"CertificateRecord", "approvers technical replaced_by closing", "The state has its own verdict."},
    {"CertificateRecord", "vouched_by receipt_vouched_by",
     "Every view states who vouches. Trade with participants that are not connected is ordinary."},
    {"CertificateRecord", "corrections", "The corrections themselves are read."},
    {"CorrectionQueue", "pending"},
    {"CorrectionQueue", "count", "It only numbers the proposals."},
    {"PendingCorrection", "id participant until_ms"},
    {"CorrectionRecord",
     "id about state participant cause proposed_ms until_ms ended_ms signatures step before after previous"},
    {"CorrectionRecord", "action event removed_origins undone supplement",
     "The step and the records have the same facts."},
    {"CorrectionRecord", "entered_ms late widens missing", "The rules derive the signatures from these."},
    {"CorrectionRecord", "rejected_by rejection", "A rejected correction changes nothing."},
    {"CorrectionRecord", "envelope_id bookings salt", "They state nothing about the goods."},
    {"CorrectionSignature", "party holder public_key"},
    {"CorrectionSignature", "motion at_ms envelope_id", "A concern names only the proposer."},
    {"CorrectedRecord", "certificate"},
    {"CorrectedRecord", "notes licence note", "The chain of custody lists what changed."},
    {"CorrectedRecord", "write_off", "Its sources have the total of the write-offs that stand."},
    {"AddedOriginsRecord", "origins unknown_origin"},
    {"Source", "number"},
    {"Source", "weight_centicarats", "A re-export inherits a source's concerns, however little it draws."},
    {"HsLine", "code"},
    {"HsLine", "weight_centicarats value_cents", "The rules check that the lines add up."},
    {"Acknowledgement", "weight_centicarats parcels seals_intact seals_unreported at_ms"},
    {"Acknowledgement", "trader", "The rules accept only the trader that the certificate names."},
    {"Acknowledgement", "value_cents", "Concerns reach readers who may not see prices."},
    {"Delivery", "receipt_day weight_centicarats parcels"},
    {"Delivery", "id entered_ms", "They state nothing about the goods."},
    {"Delivery", "value_cents", "Concerns reach readers who may not see prices."},
    {"Dispute", "cause at_ms closed_ms"},
    {"Dispute", "closed_by decision", "They exist only after the dispute has ended."},
    {"Contest", "cause at_ms"},
    {"Contest", "response responded_ms", "The importer's response does not end a contest."},
    {"HistoryLine", "event by holder at_ms cause correction"},
    {"HistoryLine", "measured_centicarats counted_parcels seal_condition"},
    {"HistoryLine", "envelope_id", "It only locates the event."},
    {"HistoryLine", "on_behalf_of"},
    {"LotRecord", "lot origin origins unknown_origin weight_centicarats drawn_centicarats written_off_centicarats"},
    {"LotRecord", "added_ms motion cause", "Every view states that the lot is declared stock, and names its motion."},
    {"LotRecord", "holder salt", "Neither states anything about the goods."},
    {"IncidentRecord", "number reports answers closed_ms answered_reporters"},
    {"IncidentRecord", "salt", "It is random."},
    {"IncidentEntry", "reporter goods at_ms closed_ms"},
    {"IncidentEntry", "kind claimed_exporter weight_centicarats value_cents",
     "Any open report is a concern, whatever the other document shows."},
    {"IncidentAnswer", "by at_ms"},
    {"IncidentAnswer", "text digest", "Nothing can be derived from prose."},
    {"MeasureIndex", "measures"},
    {"MeasureRecord", "id target kind imposed_by from_ms to_ms zones resolution"},
    {"MeasureRecord", "approvers", "A monitored export waits in a state of its own."},
    {"MeasureRecord", "decision until_ms", "A measure is in force until it is lifted."},
    {"BanRecord",
     "importer origin instrument from_ms to_ms hs_codes covers_exports covers_unknown allows_exceptions entered_ms"},
    {"UnknownOriginBans", "origins"},
    {"ClosedAreasRecord", "closures"},
    {"ClosedAreasRecord", "participant salt", "The record's key names the participant."},
    {"AreaClosure", "zone cause from_ms to_ms"},
    {"AreaClosure", "opened_because", "It exists only after the closure has ended."},
    {"LicenceRecord", "id participant kind until_day area revoked_ms cause cancelled last_correction"},
    {"LicenceRecord", "holder granted_ms salt", "The rules check a licence when a note cites it."},
    {"LicenceRecord", "inspections", "An inspection that has consequences revokes the licence."},
    {"LicenceRecord", "corrections proposals", "Only the latest applied correction is a concern."},
    {"TradeNoteRecord", "id kind licence mined_day sources noted_ms cancelled last_correction"},
    {"TradeNoteRecord", "corrections proposals first_weight_centicarats",
     "Only the latest applied correction is a concern."},
    {"TradeNoteRecord", "participant weight_centicarats drawn_centicarats warranty_digest holder signed_ms salt",
     "The rules check a note when it is entered or drawn on."},
    {"ExportNoteRecord", "sources released_ms"},
    {"ExportNoteRecord", "number noted_ms salt", "They state nothing about the goods."},
    {"NoteDraw", "note"},
    {"NoteDraw", "weight_centicarats", "A concern applies however few carats it covers."},
    {"RecordingsRecord", "proposals", "A pending recording has no certificate yet."},
    {"RecordingsRecord", "entries salt", "The rules derive each certificate's presented_twice from it."},
    {"NotesRecord", "notes"},
    {"NotesRecord", "number salt", "The record's key names the certificate."},
    {"EvidenceNote", "by text at_ms"},
    {"EvidenceNote", "digest", "A digest states nothing about the goods."},
    {"ComparisonRecord", "number footprint verdict text expert second_expert compared_ms"},
    {"ComparisonRecord", "classes distance_percent chance_percent salt", "The experts judge the figures."},
    {"FootprintRecord", "territory"},
    {"FootprintRecord", "id area sieve_set treatment method sampled_day classes published_by approved_by salt",
     "The rules and the experts check a footprint when a parcel is compared with it."},
    {"MotionRecord", "id subject state opened_by opened_ms closes_ms used_for in_words valid_until_ms"},
    {"MotionRecord", "supporters objectors objections supports_needed meeting reserved_matter closed_ms",
     "The rules derive the motion's state from these."},
    {"MotionRecord", "text_digest follows created_id salt", "They state nothing about the goods."},
    {"TechnicalRecord", "technical number issued_by cause closed cancelled salt",
     "The certificate's state has the same facts."},
};

const std::vector<const Descriptor*> kAssessedRecords = {
    v1::CertificateRecord::descriptor(), v1::LotRecord::descriptor(),          v1::IncidentRecord::descriptor(),
    v1::MeasureIndex::descriptor(),      v1::MeasureRecord::descriptor(),      v1::BanRecord::descriptor(),
    v1::UnknownOriginBans::descriptor(), v1::LicenceRecord::descriptor(),      v1::ClosedAreasRecord::descriptor(),
    v1::RecordingsRecord::descriptor(),  v1::NotesRecord::descriptor(),        v1::TechnicalRecord::descriptor(),
    v1::CorrectionRecord::descriptor(),  v1::AddedOriginsRecord::descriptor(), v1::TradeNoteRecord::descriptor(),
    v1::ExportNoteRecord::descriptor(),  v1::ComparisonRecord::descriptor(),   v1::FootprintRecord::descriptor(),
    v1::MotionRecord::descriptor()};

/// Maps names such as "Dispute.cause" to whether the assessment reads the field.
using FieldUses = std::map<std::string, bool>;

std::string name_of_field(const FieldDescriptor& field) {
  return field.containing_type()->name() + "." + field.name();
}

FieldUses declared_uses() {
  FieldUses uses;
  for (const FieldDeclaration& declaration : kFieldDeclarations)
    for (const auto field : absl::StrSplit(declaration.fields, ' '))
      EXPECT_TRUE(uses.emplace(declaration.message + "." + std::string(field), declaration.why_not.empty()).second);
  return uses;
}

/// Collects the fields of `type`, and those of the messages in the fields that the assessment reads.
void collect_fields(const Descriptor& type, const FieldUses& uses, std::set<std::string>& fields) {
  for (int index = 0; index < type.field_count(); ++index) {
    const FieldDescriptor& field = *type.field(index);
    const std::string name = name_of_field(field);
    fields.insert(name);
    if (field.message_type() != nullptr && uses.contains(name) && uses.at(name))
      collect_fields(*field.message_type(), uses, fields);
  }
}

/// Returns the fields that have no declaration, and the declarations that have no field.
std::vector<std::string> mismatched_fields(const FieldUses& uses) {
  std::set<std::string> fields;
  for (const Descriptor* type : kAssessedRecords) collect_fields(*type, uses, fields);
  std::vector<std::string> mismatches;
  for (const auto& [name, is_read] : uses)
    if (fields.erase(name) == 0) mismatches.push_back(name);
  mismatches.insert(mismatches.end(), fields.begin(), fields.end());
  return mismatches;
}

TEST(ConcernFields, EveryFieldDeclaresWhetherTheAssessmentReadsIt) {
  EXPECT_EQ(mismatched_fields(declared_uses()), std::vector<std::string>());
}

TEST(ConcernFields, AFieldWithoutADeclarationIsFound) {
  FieldUses uses = declared_uses();
  uses.erase("Acknowledgement.parcels");
  uses["Dispute.colour"] = true;
  EXPECT_EQ(mismatched_fields(uses), (std::vector<std::string>{"Dispute.colour", "Acknowledgement.parcels"}));
}

/// Clears the fields of `message` and its parts for which `is_cleared` returns true.
template <typename Filter>
void clear_fields(Message& message, const Filter& is_cleared) {
  const auto& reflection = *message.GetReflection();
  std::vector<const FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  for (const FieldDescriptor* field : fields) {
    if (is_cleared(name_of_field(*field)))
      reflection.ClearField(&message, field);
    else if (field->message_type() != nullptr && field->is_repeated())
      for (int entry = 0; entry < reflection.FieldSize(message, field); ++entry)
        clear_fields(*reflection.MutableRepeatedMessage(&message, field, entry), is_cleared);
    else if (field->message_type() != nullptr)
      clear_fields(*reflection.MutableMessage(&message, field), is_cleared);
  }
}

/// Returns the concerns of all the world's certificates and lots, after clearing some fields in all records.
template <typename Filter>
std::vector<std::string> concerns_without(const test::World& world, const Filter& is_cleared) {
  test::MemoryState state;
  for (const auto& [key, value] : world.state().records()) {
    const std::unique_ptr<Message> record = parse_state_value(key, value).value();
    clear_fields(*record, is_cleared);
    state.put(key, *record);
  }
  facts::Assessor assessor(state, world.now());
  std::vector<std::string> lines;
  const auto add = [&](const facts::Concerns& concerns) {
    for (const facts::Concern& concern : concerns.list)
      lines.push_back(boost::json::serialize(facts::to_json(concern)));
  };
  for (const v1::CertificateRecord& certificate : state.certificates()) add(assessor.of(certificate));
  for (const v1::LotRecord& lot : state.lots()) add(assessor.of(lot));
  return lines;
}

TEST(ConcernFields, TheAssessmentReadsNoFieldThatIsDeclaredAsUnread) {
  const FieldUses uses = declared_uses();
  for (const v1::CertificateState state : test::all_states(4)) {
    SCOPED_TRACE(v1::CertificateState_Name(state));
    test::World world = test::new_world(4);
    const std::string number = test::certificate_in(world, state);
    test::accept(
        world, test::office_key("IN"),
        test::with(R"({"action":"cert.second_paper","found":"Mumbai","carats":"9.00"})", {{"number", number}}));
    test::accept(world, test::root("EC"), R"({"action":"ban.impose","origin":"BW","instrument":"Act 1"})");
    world.impose("M-BW", "BW", v1::MEASURE_KIND_EMBARGO_ORIGIN);
    world.impose("M-ZA", "ZA", v1::MEASURE_KIND_EMBARGO_ORIGIN);
    const auto all = concerns_without(world, [](const std::string&) { return false; });
    EXPECT_EQ(concerns_without(world, [&](const std::string& name) { return uses.contains(name) && !uses.at(name); }),
              all);
    EXPECT_NE(concerns_without(world, [](const std::string& name) { return name == "IncidentEntry.goods"; }), all);
  }
}

TEST(ConcernFields, TheAssessmentReadsNoFieldOfACorrectionThatIsDeclaredAsUnread) {
  const FieldUses uses = declared_uses();
  test::World world = test::new_world(5);
  const std::string number = test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  test::accept(world, test::office_key("BW"), test::amend_certificate(world, number, {{"parcels", 7}}));
  test::accept(world, test::office_key("EC"), test::arrive(number), test::hold(number));
  test::accept(world, test::office_key("EC"), test::undo_step(world, number, "hold"));
  test::accept(world, test::office_key("BW"), test::amend_certificate(world, number, {{"parcels", 8}}));
  const auto all = concerns_without(world, [](const std::string&) { return false; });
  EXPECT_EQ(all.size(), 3U);
  EXPECT_EQ(concerns_without(world, [&](const std::string& name) { return uses.contains(name) && !uses.at(name); }),
            all);
}

using ConcernFieldsOfOtherRecords = ConcernTest;

TEST_F(ConcernFieldsOfOtherRecords, NotesComparisonsLicencesAndMotionsAreReadAsDeclared) {
  const FieldUses uses = declared_uses();
  attach_note(test::office_key("BW"));
  as_root("IN", compare_stones("BW", "not_consistent"));
  revoke_licence("BW-MINE");
  revoke_licence("BW-BUYER");
  ledger::adopt_event(world_, measure_on("BW"));
  const auto all = concerns_without(world_, [](const std::string&) { return false; });
  EXPECT_EQ(all.size(), 5U);
  EXPECT_EQ(concerns_without(world_, [&](const std::string& name) { return uses.contains(name) && !uses.at(name); }),
            all);
  for (const auto& use : uses)
    if (use.second && (use.first.starts_with("EvidenceNote.") || use.first.starts_with("FootprintRecord.")))
      EXPECT_NE(concerns_without(world_, [&](const std::string& name) { return name == use.first; }), all) << use.first;
}

}  // namespace
}  // namespace kimberlite::prepare
