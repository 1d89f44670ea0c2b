#include "node/api/openapi/openapi.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <ranges>
#include <set>
#include <utility>
#include <vector>

#include "node/api/http/http_ledger.h"
#include "node/api/openapi/message_schemas.h"
#include "node/api/openapi/table_schemas.h"
#include "proto/base/release.h"
#include "proto/messages/schema.h"

namespace kimberlite::api {
namespace {

namespace json = boost::json;

/// One HTTP operation in the OpenAPI document. `request_type` and `response_type` each hold a media type or the name of
/// a JSON schema, or are empty if there is no body.
struct Operation {
  std::string_view id;  ///< the name of the function in a generated client
  std::string_view method;
  std::string_view path;
  std::string_view summary;
  /// Space-separated parameter names. A trailing "!" marks a required text, and a trailing "#" an optional integer.
  std::string_view query;
  std::string_view request_type;
  std::string_view response_type;
};

constexpr std::string_view kAnyBytes = "application/octet-stream";
constexpr std::string_view kAnyTablePath = "/v1/{table}";
constexpr std::string_view kPageParameters = "limit# offset# wait_for# format";
constexpr std::string_view kOrderParameters = "order after sums";

constexpr std::array kOperations{
    Operation{"listTables", "get", "/v1/", "List the tables and their columns", "", "", "TableList"},
    Operation{
        "queryTable", "get", "/v1/{table}",
        "Query or download any table. Its format is json, csv, sheet or html, or atom for today, or xlsx for "
        "certificates and parcels. Rows have no concerns, as the header Kimberlite-Concerns states for lists of goods",
        "", "", "Rows"},
    Operation{"checkCertificate", "get", "/v1/check",
              "Check whether a certificate is genuine and currently valid for shipment, by its printed number or by "
              "the id of its record, such as AO-0000123-IN. The token in a receipt's QR code also reveals the "
              "importing trader and the weights. An amended certificate is valid only with its current revision. "
              "Release goods automatically only if the row's headline is valid",
              "number! carats receipt_token revision# envelope_id", "", "Check"},
    Operation{"listConcerns", "get", "/v1/concerns",
              "List the open concerns of certificates and lots, whose ids are separated by commas", "number!", "",
              "Concerns"},
    Operation{"getStatus", "get", "/v1/status", "Get the status of the node and its network", "", "",
              "GetStatusResponse"},
    Operation{"listBlocks", "get", "/v1/blocks",
              "List the final blocks below a height, newest first; only for readers who see every event",
              "before# limit#", "", "Blocks"},
    Operation{"getBlock", "get", "/v1/block/{height_or_digest}",
              "Get a final block; only for readers who see every event", "", "", "Block"},
    Operation{"listEpochs", "get", "/v1/epochs", "List the epochs below a number with their validators, newest first",
              "before# limit#", "", "Epochs"},
    Operation{"getEpoch", "get", "/v1/epoch/{epoch}", "Get an epoch's validators, and how the epoch ended", "", "",
              "Epoch"},
    Operation{"listMisbehaviour", "get", "/v1/misbehaviour",
              "List the conflicting votes and checkpoints that this node has seen, and those reported on the ledger if "
              "the reader may see them",
              "", "", "Misbehaviour"},
    Operation{"getRecord", "get", "/v1/record/{kind}/{id}",
              "Get a ledger record, such as certificate/BW-0000001 or certificate/AO-0000123-IN; "
              "recordings/AO-0000123 lists the ids for a printed number",
              "", "", "RecordAnswer"},
    Operation{"getProof", "get", "/v1/proof/{kind}/{id}",
              "Get the proof of a ledger record, as a StateProof protobuf message. With related=1, the proof of a "
              "certificate also has the records that a verifier needs to find its concerns",
              "related#", "", kAnyBytes},
    Operation{"getCustodyEvidence", "get", "/v1/custody/{number}",
              "Get the evidence file for a certificate's chain of custody, as a CustodyEvidence protobuf message. With "
              "related=1, it also has the records that a verifier needs to find the concerns",
              "related#", "", kAnyBytes},
    Operation{"getOpening", "get", "/v1/opening/{number}",
              "Get the decrypted values of a certificate and their seeds, on a network with confidential values; only "
              "for the node's own government, and for its traders whom the certificate names",
              "", "", "Opening"},
    Operation{"downloadDocument", "get", "/v1/document/{document}",
              "Download the file of a document, named PARTY-DIGEST, if your key is in its audience. The header "
              "Kimberlite-Copies has the number of nodes that are known to have the file",
              "", "", kAnyBytes},
    Operation{"uploadDocument", "put", "/v1/document/{document}",
              "Upload a file of your own party, before you submit document.add or to repair a missing file", "",
              kAnyBytes, "UploadedDocument"},
    Operation{"submitEnvelope", "post", "/v1/envelope",
              "Submit a SignedEnvelope protobuf message and wait for its outcome", "refused#", kAnyBytes,
              "SubmitResponse"},
    Operation{"getEnvelope", "get", "/v1/envelope/{id}", "Get the outcome of a submitted envelope", "refused#", "",
              "GetEnvelopeResponse"},
    Operation{"submitEnvelopes", "post", "/v1/envelopes", "Submit several signed envelopes, each in base64", "",
              "Envelopes", "EnvelopesAnswer"},
    Operation{"streamLog", "get", "/v1/log",
              "Stream log entries as server-sent events, from the given index or else from the end of the log. The "
              "data of each has the schema LogData",
              "from#", "", "text/event-stream"},
    Operation{"dryRun", "post", kDryRunPath,
              "Check whether the ledger would accept an unsigned Envelope, without storing it", "key!", kAnyBytes,
              "DryRun"},
    Operation{"trial", "post", kDryRunAliasPath, "Deprecated alias of /v1/dry-run", "key!", kAnyBytes, "DryRun"},
    Operation{"listActions", "get", "/v1/actions",
              "List the next steps for a record, and the events that a key may sign on it", "record! key", "",
              "Actions"},
    Operation{
        "completeEvents", "post", "/v1/complete",
        "Fill in the default values of events, and the ids of recorded certificates, and encode them for signing. On a "
        "network with confidential values, also encrypt their prices; use only your own government's node",
        "", "Typed", "Completed"},
    Operation{"draftTradeReport", "get", "/v1/trade-draft",
              "Draft the events that publish a quarter's totals, on a network with confidential values; only for the "
              "node's own government",
              "period! disclose", "", "TradeDraft"},
    Operation{"convertRegister", "post", "/v1/register", "Convert a register (an office's spreadsheet) to events", "",
              kAnyBytes, "Register"},
    Operation{"listNotes", "get", "/v1/office-notes",
              "List an office's private notes on a certificate or a key, or its drafts", "about!", "", "Notes"},
    Operation{"changeNotes", "post", "/v1/office-notes", "Add or remove a private note or photograph", "", "NoteChange",
              "NoteId"},
    Operation{"listCompanies", "get", "/v1/office/companies",
              "List the companies of this node's traders; a trader gets only its own", "", "", "Companies"},
    Operation{"saveCompany", "post", "/v1/office/companies", "Add or change a company", "", "CompanyChange",
              "CompanySaved"},
    Operation{"getForeignParties", "get", "/v1/office/foreign-parties",
              "Get the names and addresses on certificates, whose numbers are separated by commas", "numbers!", "",
              "ForeignParties"},
    Operation{"saveForeignParty", "post", "/v1/office/foreign-parties", "Store a certificate's consignee or consignor",
              "", "ForeignPartyChange", "ForeignPartySaved"},
    Operation{"saveCertificateCompany", "post", "/v1/office/certificate-companies",
              "Amend the name and address of your participant's company on one certificate", "",
              "CertificateCompanyChange", "ForeignPartySaved"},
    Operation{"listPeople", "get", "/v1/office/people", "List the officers and administrators, or a company's people",
              "trader", "", "People"},
    Operation{"savePerson", "post", "/v1/office/people", "Name the holder of a key, or change a person", "",
              "PersonChange", "Done"},
    Operation{"listInvitations", "get", "/v1/office/invitations", "List the invitations to traders", "", "",
              "Invitations"},
    Operation{"changeInvitation", "post", "/v1/office/invitations",
              "Invite a person to create a key, or cancel an invitation", "", "InvitationChange", "InvitationSaved"},
    Operation{"enrol", "post", "/v1/office/enrolment", "Open an invitation with its token, or submit the new key", "",
              "Enrolment", "EnrolmentState"},
    Operation{"listApplications", "get", "/v1/office/applications", "List the applications for certificates",
              "id state", "", "Applications"},
    Operation{"changeApplication", "post", "/v1/office/applications",
              "Submit, withdraw, reject or return an application, or reserve its certificate number", "",
              "ApplicationChange", "ApplicationSaved"},
    Operation{"searchActivity", "get", "/v1/office/activity", "Search the activity log; only for administrators",
              "text kind from to older_than#", "", "ActivityLog"},
    Operation{"reportActivity", "post", "/v1/office/activity", "Log a sign-in, or a file that the client has saved", "",
              "ActivityReport", "Done"},
    Operation{"getApprovedApplication", "get", "/v1/office/approved-application",
              "Get the application from which a certificate was issued", "number!", "", "ApprovedApplication"},
    Operation{"listReferences", "get", "/v1/office/references", "List the references of a trader's certificates", "",
              "", "CertificateReferences"},
    Operation{"getAttachmentLimits", "get", "/v1/office/attachment-limits",
              "Get the limits on an application's attachments", "", "", "AttachmentLimits"},
    Operation{"transferAttachment", "post", "/v1/office/attachments",
              "Begin an upload, or upload or download one part of an attachment", "", "AttachmentTransfer",
              "AttachmentTransferred"},
    Operation{"getPrintStatus", "get", "/v1/office/prints",
              "Get the number of a certificate's printed originals, and whether you can print one",
              "number! request_id", "", "PrintStatus"},
    Operation{"recordPrint", "post", "/v1/office/prints", "Count and log the print of an original", "", "PrintRequest",
              "RecordedPrint"},
    Operation{"saveLetterhead", "post", "/v1/office/letterhead",
              "Store the authority's name and address for your office's certificates", "", "Letterhead", "Done"},
    Operation{"listRemarks", "get", "/v1/office/remarks",
              "List the traders' remarks on a certificate, or all open discrepancies", "number", "", "Remarks"},
    Operation{"changeRemark", "post", "/v1/office/remarks", "Send a remark, or close a discrepancy", "", "RemarkChange",
              "Done"},
    Operation{"getPrivacy", "get", "/v1/office/privacy", "List the personal data, its retention, and who can be erased",
              "", "", "Privacy"},
    Operation{"reviewErasure", "post", "/v1/office/erasure-review", "Count what an erasure would remove", "",
              "ErasureReviewRequest", "ErasureReview"},
    Operation{"listErasures", "get", "/v1/office/erasures", "List the erasures and their states", "", "", "Erasures"},
    Operation{"eraseParty", "post", "/v1/office/erasures", "Erase a company or a person", "", "ErasureRequest",
              "Erasures"},
    Operation{"renderQrCode", "get", "/v1/code", "Render a text as a QR code", "text!", "", "image/svg+xml"},
    Operation{"getSchema", "get", "/v1/schema", "Get the definitions of all events, records, states and verdicts", "",
              "", "Definitions"},
    Operation{"getOpenApi", "get", kOpenApiPath, "Get this OpenAPI document", "", "", "OpenApi"},
};

json::object content(std::string_view what) {
  if (!what.contains('/')) return {{"application/json", json::object{{"schema", schema_reference(what)}}}};
  return {{what, json::object{{"schema", json::object{{"type", "string"}, {"format", "binary"}}}}}};
}

json::object parameter(std::string_view name, std::string_view place, bool required, json::value schema) {
  json::object object{{"name", name}, {"in", place}, {"schema", std::move(schema)}};
  if (required) object["required"] = true;
  return object;
}

void add_query_parameters(std::string_view names, json::array& parameters) {
  for (const auto part : std::views::split(names, ' ')) {
    const std::string_view marked(part.begin(), part.end());
    if (marked.empty()) continue;
    parameters.push_back(parameter(marked.substr(0, marked.find_first_of("!#")), "query", marked.ends_with('!'),
                                   json::object{{"type", marked.ends_with('#') ? "integer" : "string"}}));
  }
}

/// Adds the operation to the document's paths, and returns its parameters.
json::array& add_operation(const Operation& operation, json::object& paths) {
  json::array parameters;
  for (const auto part : std::views::split(operation.path, '/')) {
    const std::string_view name(part.begin(), part.end());
    if (name.starts_with('{'))
      parameters.push_back(parameter(name.substr(1, name.size() - 2), "path", true, json::object{{"type", "string"}}));
  }
  add_query_parameters(operation.query, parameters);
  json::object responses{
      {"200", json::object{{"description", "The request succeeded"}, {"content", content(operation.response_type)}}},
      {"default",
       json::object{{"description", "The request failed, for the reason given"}, {"content", content("Refusal")}}}};
  if (operation.query == "refused#")
    responses["422"] = json::object{{"description", "The ledger refused the envelope, and the request had refused=422"},
                                    {"content", content(operation.response_type)}};
  json::object object{{"operationId", operation.id},
                      {"summary", operation.summary},
                      {"parameters", std::move(parameters)},
                      {"responses", std::move(responses)}};
  if (!operation.request_type.empty())
    object["requestBody"] = json::object{{"required", true}, {"content", content(operation.request_type)}};
  if (operation.path == kDryRunAliasPath) object["deprecated"] = true;
  json::value& path = paths[operation.path];
  if (path.is_null()) path = json::object();
  json::value& added = path.get_object()[operation.method];
  added = std::move(object);
  return added.at("parameters").get_array();
}

void add_generic_table_parameters(json::array& parameters) {
  add_query_parameters(kPageParameters, parameters);
  add_query_parameters(kOrderParameters, parameters);
  json::object conditions =
      parameter("conditions", "query", false,
                json::object{{"type", "object"}, {"additionalProperties", json::object{{"type", "string"}}}});
  conditions["description"] = "Each member is sent as its own parameter, such as exporter=BW or issued.from=2007-03-01";
  parameters.push_back(std::move(conditions));
}

/// Only the path for any table lists these, so that a generated client gets one type of response from each other path.
void add_download_formats(json::object& paths) {
  json::object& formats = paths.at(kAnyTablePath).at("get").at("responses").at("200").at("content").get_object();
  for (const std::string_view type : {"text/csv", "text/html", "application/atom+xml",
                                      "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"})
    formats[type] = content(type).at(type);
}

/// Converts "event_cert_issue" to "EventCertIssue".
std::string capitalized_words(std::string_view name) {
  std::string words;
  bool begins_word = true;
  for (const char c : name) {
    if (absl::ascii_isalnum(c)) words += begins_word ? absl::ascii_toupper(c) : c;
    begins_word = !absl::ascii_isalnum(c);
  }
  return words;
}

void add_table_path(const TableSchema& table, json::object& paths, json::object& schemas) {
  const std::string path = "/v1/" + table.name;
  if (paths.contains(path)) return;  // The node serves another operation there.
  const std::string name = capitalized_words(table.name);
  json::object columns = table.columns;
  if (!table.is_computed && !columns.contains("rows"))
    columns["rows"] =
        json::object{{"type", "integer"}, {"description", "the number of rows, only in a query with sums"}};
  schemas[name + "Row"] = json::object{{"type", "object"}, {"properties", std::move(columns)}};
  json::object page = schemas.at("Rows").get_object();
  page["required"] = json::array{"columns", "rows", "more"};
  page.at("properties").at("rows").at("items") = schema_reference(name + "Row");
  schemas[name + "Page"] = std::move(page);
  json::array& parameters = add_operation(
      {"query" + name, "get", path, "Query the table " + table.name, kPageParameters, "", name + "Page"}, paths);
  if (!table.is_computed) add_query_parameters(kOrderParameters, parameters);
  const json::array reserved = parameters;
  for (const auto& [condition, schema] : table.conditions) {
    const std::string_view wanted = condition;
    if (std::ranges::none_of(reserved,
                             [wanted](const json::value& other) { return other.at("name").get_string() == wanted; }))
      parameters.push_back(parameter(wanted, "query", table.is_computed, schema));
  }
}

void add_record_path(const RecordKind& kind, json::object& paths, json::object& schemas) {
  const std::string name = capitalized_words(kind.prefix);
  json::object response = schemas.at("RecordAnswer").get_object();
  response["required"] = json::array{"key", "height", "record"};
  response.at("properties").at("record") = schema_reference(schema_name(*kind.type));
  schemas[name + "RecordResponse"] = std::move(response);
  const std::string key = std::string(kind.prefix) + (kind.key_suffix.empty() ? "" : "{id}");
  add_operation({"get" + name + "Record", "get", "/v1/record/" + key, "Get the ledger record " + key, "", "",
                 name + "RecordResponse"},
                paths);
}

json::object build_document() {
  json::object paths;
  json::object schemas = message_schemas();
  for (const Operation& operation : kOperations) {
    json::array& parameters = add_operation(operation, paths);
    if (operation.path == kAnyTablePath) add_generic_table_parameters(parameters);
  }
  add_download_formats(paths);
  for (const RecordKind& kind : record_kinds()) add_record_path(kind, paths, schemas);
  for (const TableSchema& table : table_schemas()) add_table_path(table, paths, schemas);
  const json::object bearer_scheme{{"type", "http"},
                                   {"scheme", "bearer"},
                                   {"description", "An access token: a SignedReadPass protobuf message in base64"}};
  return {{"openapi", "3.0.3"},
          {"info", json::object{{"title", "Kimberlite"}, {"version", release_version()}}},
          {"servers", json::array{json::object{{"url", "/"}, {"description", "The node that serves this document"}}}},
          {"security", json::array{json::object(), json::object{{"pass", json::array()}}}},
          {"paths", std::move(paths)},
          {"components",
           json::object{{"securitySchemes", json::object{{"pass", bearer_scheme}}}, {"schemas", std::move(schemas)}}}};
}

}  // namespace

const std::string& openapi_document() {
  static const std::string kDocument = json::serialize(build_document()) + "\n";
  return kDocument;
}

Result<void> check_documented_parameters(std::string_view target) {
  const std::size_t mark = target.find('?');
  const auto operation = std::ranges::find_if(
      kOperations, [&](const Operation& one) { return one.method == "get" && one.path == target.substr(0, mark); });
  if (mark == std::string_view::npos || operation == std::end(kOperations)) return {};
  std::vector<std::string> known;
  for (const auto part : std::views::split(operation->query, ' ')) {
    const std::string_view marked(part.begin(), part.end());
    known.emplace_back(marked.substr(0, marked.find_first_of("!#")));
  }
  std::set<std::string> seen;
  for (const auto part : std::views::split(target.substr(mark + 1), '&')) {
    if (part.empty()) continue;
    const std::string name(part.begin(), std::ranges::find(part, '='));
    // Programs for release 0.4.0 may send these. None is a filter, and the first only defeats caches.
    constexpr std::string_view kIgnored[] = {"_", "format", "limit", "offset", "order", "wait_for"};
    if (std::ranges::count(known, name) + std::ranges::count(kIgnored, name) == 0)
      return fail(Reason::BAD_REQUEST, name,
                  known.empty()
                      ? Explanation("this path has no parameters", "Remove the text after the question mark.")
                      : Explanation("unknown parameter", "Use only these: " + absl::StrJoin(known, ", ") + "."));
    if (!seen.insert(name).second)
      return fail(Reason::BAD_REQUEST, name, "the parameter occurs more than once", "Give it only once.");
  }
  return {};
}

}  // namespace kimberlite::api
