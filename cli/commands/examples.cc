#include "cli/commands/examples.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include <absl/strings/str_join.h>

#include "cli/event/event_verbs.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

using google::protobuf::FieldDescriptor;

constexpr std::string_view kRecordExample =
    "record AO-0000123 --origin AO --carats 8.00 --usd 1200.00 --parcels 1 --hs 710231 "
    "--issue-date 2007-03-01 --importer-trader IN-TRADER-01 --scan-digest scan.pdf";

constexpr std::string_view kProveExample =
    "stats prove export --as BW --period 2007Q1 --usd 20524.27 "
    "--blind 5be25756fc94c10850f20fd8a93750c4c222be842288dac3abe50a3093236001";

/// Hand-written examples: the command's path, and the example without the program name.
constexpr auto kExamples = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"network create", "network create --nodes 4 --out ledger"},
    {"sandbox start", "sandbox start"},
    {"keys new", "keys new new-node.key"},
    {"keys protect", "keys protect keys/BW/root.key"},
    {"keys unprotect", "keys unprotect node.key"},
    {"keys prove", "keys prove node.key --party BW --for node"},
    {"keys show", "keys show keys/BW/root.key"},
    {"import", "import --check register.csv"},
    {"completion", "completion bash"},
    {"help", "help issue"},
    {"whoami", "whoami"},
    {"show", "show BW-0002601"},
    {"list", "list certificates --exporter BW --state shipped"},
    {"tx", "tx 0932360131be25756fc94c10850f20fd8a93750c4c222be842288dac3abe50a3"},
    {"due", "due"},
    {"today", "today BW"},
    {"search", "search 2601"},
    {"trace", "trace BW-0002601"},
    {"history", "history BW-0002601"},
    {"trade", "trade BW --csv"},
    {"summary", "summary 2007"},
    {"anomalies", "anomalies BW/EC"},
    {"query", "query certificates exporter=BW issued.from=2007-03-01"},
    {"console", "console --open"},
    {"watch", "watch --alerts"},
    {"status", "status"},
    {"membership show", "membership show --on 2007-05-04"},
    {"send", R"(send '{"action":"cert.ship","number":"BW-0002601"}' --as BW)"},
    {"evidence", "evidence"},
    {"prove", "prove BW-0002601"},
    {"verify", "verify BW-0002601.kimberlite-proof"},
    {"values export", "values export BW-0002601 --out case-17.values"},
    {"values check", "values check case-17.values"},
    {"check", "check 'https://kp.example/#BW-0002601.ENVELOPE.SEED'"},
    {"audit", "audit --sqlite ledger.sqlite"},
    {"mirror", "mirror --out copy"},
    {"monitor", "monitor --state monitor --tiles https://bw.example --tiles https://in.example"},
    {"motion open", "motion open MO-2007-04 --as EC --subject admit:LR --closes 2007-05-04T12:00:00Z"},
    {"participant add-unconnected", "participant add-unconnected --all --decision 'agreed' --propose MO-1 --as BW"},
    {"motion close", "motion close MO-2007-04 --result adopted"},
    {"issue",
     "issue BW-0002601 --importer IN --basis production --origin BW --carats 8.00 --usd 1200.00 --parcels 1 "
     "--hs 710231 --exporter-trader BW-TRADER-01 --importer-trader IN-TRADER-01"},
    {"record", kRecordExample},
    {"cert record", kRecordExample},
    {"cert amend-record", "cert amend-record AO-0000123 --carats 8.50 --cause 'the weight was mistyped'"},
    {"cert void-record", "cert void-record AO-0000123 --cause 'the number was mistyped'"},
    {"correct", "correct BW-0002601"},
    {"correct undo", "correct undo BW-0002601 --step refusal --cause 'wrong certificate'"},
    {"correct cancel", "correct cancel BW-0002601 --cause 'the goods never left'"},
    {"correct certificate", "correct certificate BW-0002601 --carats 8.50 --cause 'mistyped'"},
    {"correct receipt", "correct receipt BW-0002601 --usd 1200.00 --cause 'mistyped'"},
    {"correct trader", "correct trader BW-0002601 --importer-trader IN-TRADER-02 --cause 'see the invoice'"},
    {"correct licence", "correct licence BW-MINE-1 --until-date 2008-12-31 --cause 'mistyped'"},
    {"correct note", "correct note BW-P-1 --carats 800.00 --cause 'mistyped'"},
    {"correct write-off", "correct write-off IN-20070331-5F3A9C1E --cause 'wrong trader'"},
    {"correct sign", "correct sign BW-0002601-C1"},
    {"correct reject", "correct reject BW-0002601-C1 --cause 'we weighed 8.00 ct'"},
    {"stock write-off", "stock write-off polished --as IN --carats 500.00 --trader IN-TRADER-01 --allocated"},
    {"stock add",
     "stock add ADDED-AE-2007 --as AE --holder AE --carats 120.00 --origin BW --cause 'arrived while connecting' "
     "--propose AE-STOCK-1"},
    {"cert attest", "cert attest AO-0000123 --carats 8.00"},
    {"cert contest", "cert contest AO-0000123-IN --cause 'we issued it for 0.80 ct'"},
    {"cert answer-contest", "cert answer-contest AO-0000123 --text 'the police have the document'"},
    {"supplement", "supplement BW-0002601 --id DELIVERY-2 --carats 2.00 --usd 300.00 --parcels 1"},
    {"receipt record", "receipt record BW-0002601 --receipt-date 2007-03-09 --scan-digest confirmation.pdf"},
    {"contact publish", "contact publish BW --as BW --name 'Diamond Office' --phone '+267 555 0100'"},
    {"ban amend", "ban amend RU --as EC --start-date 2024-01-01 --covers-unknown --clear hs-code"},
    {"ban impose", "ban impose RU --as EC --instrument 'Regulation 833/2014' --hs-code 710231 --covers-exports"},
    {"review call",
     "review call RM-GH-2007 --kind monitoring --participant GH --from-date 2007-12-03 --to-date 2007-12-07"},
    {"review answer", "review answer RM-GH-2007 --as GH --consents"},
    {"review team", "review team RV-BW-2007 --leader IN --government EC --observer WDC --observer CSC"},
    {"key register", "key register new.key --as BW --kind body --holder BW-AUTHORITY --exporting"},
    {"key replace", "key replace next-again.key --as BW"},
    {"key viewing", "key viewing viewing-keys/BW/BW-2.key --as BW"},
    {"stats prove", kProveExample},
    {"stats publish", "stats publish 2007Q1 --as BW"},
    {"key rotate-viewing", "key rotate-viewing --as BW"},
    {"key review", "key review --as BW --revoke-since 2007-03-01"},
    {"key approve", "key approve trader.key --as BW --office BW-CUSTOMS"},
    {"node set-address", "node set-address node.example:7100 --as BW"},
    {"receipt dispute", "receipt dispute BW-0002601 --cause 'one parcel never arrived'"},
    {"receipt close-dispute", "receipt close-dispute BW-0002601 --cause 'the weight was checked again'"},
    {"node ready", "node ready new-node.key --as BW"},
    {"measure impose", "measure impose M-CI-2005 --as UNSC --target CI --kind embargo_origin --imposed-by UNSC"},
    {"plan progress", "plan progress AP-GH-2006 --as GH --step 1 --state done"},
    {"indication assess", "indication assess I-GH-2006 --as EC --state credible --text TEXT"},
    {"key assign", "key assign IN --replaces lost.key --public-key new.key --motion MO-2007-04"},
    {"node retire", "node retire 'no machine available' --as BW"},
    {"participant withdraw", "participant withdraw 'decision of the government' --as BW"},
    {"acknowledge", "acknowledge BW-0002601 --carats 8.00 --seals-intact"},
    {"document add", "document add report.pdf --audience members --as BW"},
    {"document get", "document get review/RV-BW-2007 --out report.pdf"},
    {"document check", "document check report.pdf"},
    {"document withdraw", "document withdraw report.pdf --cause 'it names a private person' --as BW"},
    {"log-keys", "log-keys"},
    {"log-policy", "log-policy"},
});

std::string example_value(const FieldDescriptor& field);

/// Returns an example of a structured list entry, such as "710231:8.00:1200.00".
std::string example_entry(const google::protobuf::Descriptor& type) {
  std::vector<std::string> entry;
  for (int index = 0; index < type.field_count(); ++index) entry.push_back(example_value(*type.field(index)));
  return absl::StrJoin(entry, ":");
}

/// Returns the value after "such as" in a help text: "2007Q1" for "a quarter, such as 2007Q1". Returns "" if there is
/// none.
std::string example_in_help(std::string_view help) {
  constexpr std::string_view kBefore = "such as ";
  const std::size_t at = help.find(kBefore);
  if (at == std::string_view::npos) return "";
  help.remove_prefix(at + kBefore.size());
  const std::size_t end = help.find_first_of(" ,;");
  // A phrase of several words is a description, not a usable value.
  return end != std::string_view::npos && help[end] == ' ' && !help.substr(end).starts_with(" or ")
             ? ""
             : std::string(help.substr(0, end));
}

/// Returns the example id from the help of an event in `group` whose first field is `field`, such as "RV-BW-2007" for
/// the `id` of a review. Returns "" if there is none.
std::string example_record_id(std::string_view group, std::string_view field) {
  for (const EventVerb& verb : event_verbs()) {
    if (verb.group != group || verb.first->name() != field) continue;
    if (std::string value = example_in_help(field_option(*verb.first).help()); !value.empty()) return value;
  }
  return "";
}

/// Returns a valid example value for the field.
std::string example_value(const FieldDescriptor& field) {
  const v1::FieldOption& option = field_option(field);
  if (std::string value = example_in_help(option.help()); !value.empty()) return value;
  if (field.message_type() != nullptr) return example_entry(*field.message_type());
  if (field.enum_type() != nullptr) return value_name(*field.enum_type()->value(1));
  for (const std::string& choice : option.choices())
    if (!choice.contains(' ')) return choice;
  switch (shape_of(field)) {
    case Shape::kHundredths:
      return "8.00";
    case Shape::kDate:
      return "2007-12-31";
    case Shape::kTime:
      return "2007-12-31T12:00:00Z";
    case Shape::kPlain:
      break;
  }
  switch (option.form()) {
    case v1::FieldOption::PUBLIC_KEY:
      return "new.key";
    case v1::FieldOption::DIGEST:
      return field.name() == "next_digest" ? "new.key" : "report.pdf";
    case v1::FieldOption::HOST_PORT:
      return "node.example:7100";
    case v1::FieldOption::CODE:
    case v1::FieldOption::PARTY:
      return "IN";
    case v1::FieldOption::HOLDER:
      return field.name().ends_with("trader") ? "IN-TRADER-01" : "IN-AUTHORITY";
    case v1::FieldOption::RECORD_ID:
      return example_record_id(field.name(), "id");
    case v1::FieldOption::CERTIFICATE_NUMBER:
      return field.name() == "number" ? "BW-0002601" : "BW-0002600";
    case v1::FieldOption::SOURCE_NUMBER:
      return "BW-0002601";
    case v1::FieldOption::TECHNICAL_NUMBER:
      return "IN-T000017";
    case v1::FieldOption::HS_CODE:
      return "710231";
    default:
      return field.cpp_type() == FieldDescriptor::CPPTYPE_STRING ? "TEXT" : "1";
  }
}

std::string example_of(const EventVerb& verb) {
  std::string example = example_in_help(field_option(*verb.first).help());
  if (example.empty()) example = example_record_id(verb.group, verb.first->name());
  if (example.empty()) example = example_value(*verb.first);
  if (needs_signing_party(verb)) example += " --as BW";
  for (const EventOption& option : verb.options) {
    // Also include optional fields with fixed choices, because most events need one of the choices.
    if (!option.required && field_option(*option.field).choices().empty()) continue;
    example += " " + option.flag;
    if (option.field->cpp_type() != FieldDescriptor::CPPTYPE_BOOL) example += " " + example_value(*option.field);
  }
  return example;
}

}  // namespace

std::string example_of(const CLI::App& command) {
  std::string path;
  for (const CLI::App* at = &command; at->get_parent() != nullptr; at = at->get_parent())
    path.insert(0, at->get_name() + (path.empty() ? "" : " "));
  const auto known = std::ranges::find(kExamples, path, &std::pair<std::string_view, std::string_view>::first);
  if (known != kExamples.end()) return "kimberlite " + std::string(known->second);
  const auto verb = std::ranges::find(event_verbs(), path, &EventVerb::command);
  return verb == event_verbs().end() ? "" : "kimberlite " + path + " " + example_of(*verb);
}

}  // namespace kimberlite::cli
