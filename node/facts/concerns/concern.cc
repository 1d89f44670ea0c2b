#include "node/facts/concerns/concern.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <array>
#include <utility>

#include "node/ledger/concat.h"
#include "proto/base/civil_time.h"
#include "proto/text/message_json.h"

namespace kimberlite::facts {
namespace {

namespace json = boost::json;
using ledger::concat;

// The codes "banned", "seals" and "importer_declared", and their values, are released names of warnings.
constexpr auto kConcernKinds = std::to_array<ConcernKind>({
    {"contested", "Contested by the exporter",
     "The exporter, {exporter}, contests this certificate, so no more of its goods can be re-exported.", true},
    {"presented_twice", "Number presented twice",
     "More than one certificate with this number has been presented. Ask the exporter which one is genuine.", true},
    {"duplicate_reported", "Duplicate reported",
     "{reporter} reported a second printed certificate with this number. Hold the goods until the exporter has said "
     "which one is genuine. Report: {found}",
     true},
    {"seized", "Goods seized", "{office} seized the goods.", true},
    {"lost", "Reported lost", "{office} reported the shipment or its certificate as lost.", true},
    {"refused", "Import refused", "{office} refused the goods. They may only return to the exporter.", true},
    {"expired", "Expired before shipment", "The certificate was valid until {expiry_date}, and was not shipped.", true},
    {"trade_barred", "Trade is barred", "The goods may not leave.", true},
    {"banned", "Import banned",
     "{importer} bans imports of these goods (ban on {origin}, legal basis: {instrument}). The import cannot be "
     "confirmed, so check the goods and the destination."},
    {"restricted", "Ask the importing authority", "A ban or measure applies to the goods.", true},
    {"stock_embargoed", "Under embargo",
     "The measure {measure} bans trade in diamonds from {target}, so these goods cannot be re-exported."},
    {"duplicate_answered", "Duplicate reported and answered",
     "{reporter} reported a second printed certificate with this number, and the exporter has answered. Compare the "
     "weight, the seals and the importer with the ledger.",
     true},
    {"duplicate_unverified", "Duplicate was reported",
     "A second printed certificate with this number was reported, and the report may still be open. Check the number "
     "on a node's web page before you release the goods."},
    {"duplicate_before_loss", "Duplicate of the lost certificate",
     "This certificate replaces {record}, of which a duplicate was reported. Check that number, and make sure that "
     "these are the right goods."},
    {"number_reported", "Number reported as false",
     "{reporter} reported a false printed certificate with this number. Make sure that this is not the same document."},
    {"note_attached", "Note attached", "{participant} attached a note to {record}: {message}"},
    {"footprint_differs", "Stones do not fit their origin",
     "The expert {expert} found that the stones do not match the footprint {footprint} of their declared origin, "
     "{origin}."},
    {"footprint_matches", "Stones fit another origin",
     "The expert {expert} found that the stones match the footprint {footprint} of {origin}, which the certificate "
     "does not list as an origin."},
    {"held", "Goods on hold", "The goods are on hold.", true},
    {"office_seals", "Office found broken seals", "The importing office found the seals broken."},
    {"office_parcels", "Counted parcels differ",
     "The importing office counted {counted} as the number of parcels, but the certificate declares {declared}."},
    {"office_weight", "Measured weight differs",
     "The importing office measured {measured} ct, but {declared} ct were declared."},
    {"measure", "Measure in force", "The measure {measure} restricts trade in diamonds from {target}."},
    {"hidden_origin", "Mixed goods of a restricted origin",
     "The certificate does not list the origin {origin}, but its sources do. A ban or embargo covers that origin "
     "({restriction}). The ledger will not stop these goods by itself, so the officer must stop them."},
    {"origin_unstated", "No origin, from a restricted country",
     "The certificate {record} from {origin} does not state where all its goods were mined, and a ban or embargo "
     "covers diamonds from {origin} ({restriction}). The ledger will not stop these goods by itself."},
    {"received_despite_ban", "Received despite a ban",
     "As corrected, these goods fall under an import ban of {importer} (ban on {origin}, legal basis: {instrument})."},
    {"measure_proposed", "Measure proposed",
     "The motion {motion} proposes to stop trade in diamonds from {target}. The measure is not yet in force."},
    {"origin_missing", "Origin of a source is missing",
     "The source {record} was corrected and now has the origin {origin}, which this certificate does not list. "
     "{exporter} must add it (kimberlite correct certificate)."},
    {"origin_removed", "Origin removed", "A correction removed the origin {origin} from the certificate."},
    {"correction_pending", "Correction pending",
     "{participant} proposed the correction {correction}, which is not yet in effect. Have it signed or rejected "
     "first, because it lapses at that certificate's next step."},
    {"step_undone", "Step undone", "{office} undid a step of this certificate: {step}."},
    {"redirected", "Destination changed",
     "The destination was changed from {former} to {importer}. A printed copy with the earlier destination may still "
     "exist."},
    {"carats_frozen", "Carats await attestation",
     "A correction added {frozen} ct, which cannot be re-exported until {exporter} attests this certificate."},
    {"exporter_on_paper", "Exporter has returned to paper",
     "{exporter} returned to paper on {left_date}, so it cannot enter this shipment. If the goods have arrived, record "
     "the printed certificate."},
    {"paper_while_connected", "Issued while the exporter used the ledger",
     "The certificate is dated {issue_date}, before {exporter} was listed as on paper, but was recorded from paper. "
     "Ask "
     "{exporter} whether it is genuine."},
    {"area_closed", "Mining area closed", "{participant} has closed the mining area {zone}."},
    {"zone_differs", "Mining zone differs from the notes",
     "The certificate names the mining zone {zone}, but the production note {record} traces its goods to {area}."},
    {"mined_after_export", "Mined after the shipment",
     "The production note {record} is dated after the shipment, so it may not cover these goods."},
    {"mined_in_closure", "Mined during a closure",
     "The goods of the production note {record} were mined while the area {area} was closed."},
    {"shipped_in_closure", "Shipped during a closure", "The goods left while their mining area {area} was closed."},
    {"production_as_stock", "Own production exported as stock",
     "The source {record} is production that {participant} declared as stock. As a re-export, it skips the checks of "
     "mining zones and experts, although a closure or measure applies ({restriction}). Ask where it was mined."},
    {"shipped_under_measure", "Shipped despite a measure",
     "The goods left while the measure {measure} barred this trade."},
    {"received_after_export", "Source received after the shipment",
     "The source {record} was received after this re-export had left, so it may not cover these goods."},
    {"licence_revoked", "Licence revoked", "{participant} revoked the licence {licence}."},
    {"note_not_covered", "Note not covered by its licence",
     "The licence {licence} was corrected, and its kind or last day no longer covers this production or purchase "
     "note."},
    {"licence_cancelled", "Licence cancelled", "{participant} cancelled the licence {licence} as entered by mistake."},
    {"expired_in_transit", "Expired before arrival",
     "The certificate was valid until {expiry_date}, and no arrival was recorded by then.", true},
    {"disputed", "Receipt disputed", "The importing trader disputes the receipt.", true},
    {"seals", "Seals may be broken", "The importing trader did not confirm intact seals."},
    {"importer_parcels", "Parcels differ",
     "The importing trader reports {importer} as the number of parcels, but the certificate declares {declared}."},
    {"importer_declared", "Weight differs",
     "The importing trader reports {importer} ct, but {declared} ct were declared."},
    {"importer_confirmed", "Weight differs from the receipt",
     "The importing trader reports {importer} ct, but the importing office confirmed {confirmed} ct."},
    {"report_partial", "Later delivery after the report",
     "The importing trader reported the first {importer} ct. Only the importing office has confirmed the later {later} "
     "ct."},
    {"received_before_shipment", "Received before the shipment",
     "The receipt is dated before the shipment, so one of the two dates is wrong."},
    {"trader_message", "Trader reports a discrepancy", "{trader} wrote to your office: {message}"},
    {"short_delivery", "Short delivery",
     "Less was received than declared: {received} of {declared} ct, in {received_parcels} of {declared_parcels} "
     "parcels.",
     true},
    {"arrived_under_measure", "Arrived under a measure",
     "The measure {measure} applied to the exporter or the origin when the goods arrived."},
    {"ban_exception", "Exception to an import ban", "{importer} excepted these goods from its ban on {origin}."},
    {"corrected", "Details corrected", "{office} corrected the certificate, so a printed copy may show other details.",
     true},
    {"receipt_corrected", "Receipt corrected",
     "{office} corrected the receipt, so a printed receipt may show other figures."},
    {"mine_record_corrected", "Licence or note corrected", "{office} corrected the record {record}."},
    {"report_corrected", "Trader corrected its report",
     "The importing trader corrected its report of {importer} ct and {parcels} as the number of parcels."},
    {"seals_corrected", "Seals first not confirmed",
     "The importing trader did not confirm intact seals at first, and has corrected that report."},
    {"entered_late", "Entered late", "The certificate was entered on the ledger late."},
    {"search_limit", "Not all mines were examined",
     "The goods come from too many earlier shipments to examine all their mines. The chain of custody shows the rest."},
});

/// The sentences that follow a concern's text if it has the named value.
constexpr auto kOptionalSentences = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"exceptions",
     " Exceptions are possible: if the law exempts these goods, the importing office can confirm them with a published "
     "reason."},
    {"expired_date", " It had already expired on {expired_date}."},
    {"recorded_by", " {recorded_by} recorded this on behalf of {office}."},
    {"second_expert", " {second_expert} confirmed this."},
    {"resolution", " Resolution: {resolution}"},
    {"cause", " Reason: {cause}"},
});

struct FactsName {
  std::string_view code;
  std::string_view words;
};
/// In the order of Facts.
constexpr auto kFactsNames = std::to_array<FactsName>(
    {{"incidents", "incident reports"},
     {"restrictions", "measures, bans and closed areas"},
     {"trader_reports", "the importing trader's report"},
     {"sources", "the sources of the goods"},
     {"messages", "traders' messages to your office"},
     {"corrections", "corrections"},
     {"notes", "attached notes"},
     {"comparisons", "experts' comparisons"},
     {"indirect_restrictions", "proposed measures, and restrictions on unstated or corrected origins"},
     {"mine_records", "the licences and areas further back in the chain of custody"},
     {"earlier_shipments", "reports about the shipments before the direct sources"}});

std::vector<std::string> names_of_facts(const std::set<Facts>& all, std::string_view FactsName::* form) {
  std::vector<std::string> names;
  names.reserve(all.size());
  for (const Facts facts : all) names.emplace_back(kFactsNames.at(std::to_underlying(facts)).*form);
  return names;
}

std::vector<std::string> unchecked_names(const Concerns& concerns, std::string_view FactsName::* form) {
  std::set<Facts> all = concerns.missing;
  all.insert(concerns.hidden.begin(), concerns.hidden.end());
  return names_of_facts(all, form);
}

std::string own_text(const Concern& concern) {
  if (concern.is_withheld) return concat({concern.kind->title, "."});
  std::vector<std::pair<std::string, std::string>> replacements;
  for (const auto& [name, value] : concern.values)
    replacements.emplace_back(concat({"{", name, "}"}),
                              value.is_string() ? std::string(value.get_string()) : json::serialize(value));
  std::string text(concern.kind->text);
  for (const auto& [name, sentence] : kOptionalSentences)
    if (!text_at(concern.values, name).empty()) text += sentence;
  // One pass replaces all names, so braces in a user's text stay as they are.
  return absl::StrReplaceAll(text, replacements);
}

}  // namespace

std::string_view level_name(ConcernLevel level) {
  constexpr std::array<std::string_view, 3> kNames{"note", "check", "stop"};
  return kNames.at(std::to_underlying(level));
}

std::span<const ConcernKind> concern_kinds() {
  return kConcernKinds;
}

const ConcernKind* concern_kind(std::string_view code) {
  const auto* const found = std::ranges::find(kConcernKinds, code, &ConcernKind::code);
  return found == kConcernKinds.end() ? nullptr : found;
}

std::optional<Facts> facts_named(std::string_view name) {
  const auto* const found = std::ranges::find(kFactsNames, name, &FactsName::code);
  return found == kFactsNames.end() ? std::nullopt : std::optional(static_cast<Facts>(found - kFactsNames.begin()));
}

std::optional<ConcernLevel> Concerns::level() const {
  if (list.empty()) return std::nullopt;
  return list.front().level;
}

const Concern* Concerns::find(std::string_view code) const {
  const auto found =
      std::ranges::find_if(list, [&](const Concern& one) { return one.code() == code && one.source.empty(); });
  return found == list.end() ? nullptr : &*found;
}

std::string describe(const Concern& concern) {
  return concern.source.empty() ? own_text(concern) : concat({"Source ", concern.source, ": ", own_text(concern)});
}

std::string describe_unchecked(const Concerns& concerns) {
  const std::vector<std::string> names = unchecked_names(concerns, &FactsName::words);
  if (names.empty()) return "";
  return concat(
      {concerns.missing.empty() ? "Not shown to this reader: " : "Not checked: ", absl::StrJoin(names, "; "), "."});
}

std::string describe_unexamined(const Concerns& concerns) {
  if (concerns.unexamined.empty()) return "";
  return concat({"Not examined: ", absl::StrJoin(names_of_facts(concerns.unexamined, &FactsName::words), "; "), "."});
}

std::vector<std::string> unexamined_names(const Concerns& concerns) {
  return names_of_facts(concerns.unexamined, &FactsName::code);
}

std::vector<std::string> concern_lines(const Concerns& concerns) {
  std::vector<std::string> lines;
  lines.reserve(concerns.list.size() + 1);
  for (const Concern& concern : concerns.list)
    lines.push_back(concat({absl::AsciiStrToUpper(std::string(level_name(concern.level))), ": ", describe(concern)}));
  if (std::string unchecked = describe_unchecked(concerns); !unchecked.empty()) lines.push_back(std::move(unchecked));
  return lines;
}

json::object to_json(const Concern& concern) {
  json::object object{{"code", concern.code()},
                      {"level", level_name(concern.level)},
                      {"title", concern.kind->title},
                      {"text", describe(concern)},
                      {"values", concern.values}};
  if (!concern.party.empty()) object["party"] = concern.party;
  if (concern.at.value != 0) object["at"] = format_time(concern.at);
  if (!concern.source.empty()) object["source"] = concern.source;
  if (concern.is_withheld) object["withheld"] = true;
  return object;
}

void add_to_json(const Concerns& concerns, json::object& object) {
  json::array list;
  for (const Concern& concern : concerns.list) list.emplace_back(to_json(concern));
  object["concerns"] = std::move(list);
  const std::vector<std::string> names = unchecked_names(concerns, &FactsName::code);
  object["unchecked"] = json::array(names.begin(), names.end());
  object["not_examined"] = json::value_from(unexamined_names(concerns));
}

}  // namespace kimberlite::facts
