#include "node/office/routes/application_details.h"

#include <string>
#include <utility>

#include "node/office/applications/attachments.h"
#include "proto/base/decimal.h"

namespace kimberlite::office {
namespace {

bool is_reference_kind(std::string_view text) {
  return text == "invoice" || text == "air_waybill" || text == "licence" || text == "other";
}

bool is_attachment_kind(std::string_view text) {
  return text == "invoice" || text == "packing_list" || text == "licence" || text == "other";
}

Result<Reference> read_reference(Session& /*session*/, const RequestFields& entry) {
  Reference read;
  TRY_ASSIGN(read.kind, entry.code("kind", is_reference_kind, "invoice, air_waybill, licence or other"));
  TRY_ASSIGN(read.text, entry.required_text("text", kReferenceRule));
  return read;
}

Result<AttachedFile> read_attached_file(Session& session, const RequestFields& entry) {
  AttachedFile read;
  TRY_ASSIGN(read.kind, entry.code("kind", is_attachment_kind, "invoice, packing_list, licence or other"));
  TRY_ASSIGN(const auto id, entry.hex("id", kAttachmentIdBytes));
  TRY_ASSIGN(read.file, load_own_attachment(session, id));
  return read;
}

template <typename Entry>
Result<std::optional<std::vector<Entry>>> read_enclosure_list(Session& session, const RequestFields& fields,
                                                              const std::string& name, std::size_t entries_max,
                                                              Result<Entry> (*read_entry)(Session&,
                                                                                          const RequestFields&)) {
  if (!fields.has(name)) return std::nullopt;
  TRY_ASSIGN(const auto entries, fields.objects(name, entries_max));
  std::vector<Entry> list;
  for (const RequestFields& entry : entries) {
    auto read = read_entry(session, entry);
    if (!read)
      return fail(read.error().reason, name + "[" + std::to_string(list.size()) + "]." + read.error().field,
                  read.error().message);
    list.push_back(*std::move(read));
  }
  return list;
}

Result<std::int64_t> read_inspected_amount(const RequestFields& inspection, std::string_view name) {
  if (!inspection.has(name)) return 0;
  const auto is_positive = [](std::string_view text) { return parse_hundredths(text).value_or(0) > 0; };
  TRY_ASSIGN(const auto text, inspection.code(name, is_positive, "an amount greater than 0, such as \"1250.50\""));
  return parse_hundredths(text);
}

/// The application stays readable while the notes file is not.
json::object attached_file_to_json(Session& session, const AttachedFile& attached) {
  const Attachment& file = attached.file;
  json::object object{
      {"id", file.id}, {"kind", attached.kind}, {"name", file.name}, {"size", file.size}, {"sha256", file.sha256}};
  const auto is_complete = has_all_parts(session, file);
  if (!is_complete || !*is_complete) object["problem"] = is_complete ? "missing" : "unavailable";
  return object;
}

json::object inspection_to_json(const RecordedInspection& recorded) {
  const Inspection& found = recorded.found;
  json::object object{
      {"at", format_time(recorded.at)}, {"officer_key", recorded.officer_key}, {"finding", found.finding}};
  set_unless_empty(object, "officer_name", recorded.officer_name);
  if (found.weight.value != 0) object["carats"] = format_hundredths(found.weight.value);
  if (found.value.value != 0) object["usd"] = format_hundredths(found.value.value);
  if (found.parcels != 0) object["parcels"] = found.parcels;
  return object;
}

}  // namespace

Result<EnclosureChange> read_enclosures(Session& session, const RequestFields& fields) {
  EnclosureChange read;
  TRY_ASSIGN(read.references, read_enclosure_list(session, fields, "references", kReferencesMax, read_reference));
  TRY_ASSIGN(read.attachments,
             read_enclosure_list(session, fields, "attachments", kAttachmentsPerApplicationMax, read_attached_file));
  return read;
}

Result<Inspection> read_inspection(const RequestFields& fields) {
  TRY_ASSIGN(const auto inspection, fields.nested("inspection"));
  Inspection read;
  TRY_ASSIGN(read.weight.value, read_inspected_amount(inspection, "carats"));
  TRY_ASSIGN(read.value.value, read_inspected_amount(inspection, "usd"));
  TRY_ASSIGN(read.parcels, inspection.has("parcels") ? inspection.id("parcels") : Result<std::int64_t>(0));
  TRY_ASSIGN(read.finding, inspection.text("finding", kMessageRule));
  return read;
}

json::array references_to_json(const std::vector<Reference>& references) {
  json::array list;
  for (const auto& [kind, text] : references) list.push_back(json::object{{"kind", kind}, {"text", text}});
  return list;
}

Response with_application_details(Session& session, const Application& application, json::object object) {
  TRY_ASSIGN(const auto enclosures, load_enclosures(session.store, application));
  if (!enclosures.references.empty()) object["references"] = references_to_json(enclosures.references);
  json::array files;
  for (const AttachedFile& attached : enclosures.attachments) files.push_back(attached_file_to_json(session, attached));
  if (!files.empty()) object["attachments"] = std::move(files);
  // Only the erasure of its consignee removes an application's salt.
  TRY_ASSIGN(const auto is_erased,
             session.store.number("SELECT salt = '' FROM applications WHERE id = ?", {application.id}));
  if (is_erased != 0) object["consignee_erased"] = true;
  TRY_ASSIGN(const auto recorded, list_inspections(session, application));
  const auto append = [&](std::string_view list, json::object entry) {
    object.emplace(list, json::array()).first->value().as_array().push_back(std::move(entry));
  };
  for (const RecordedInspection& inspection : recorded)
    append(inspection.is_earlier ? "earlier_inspections" : "inspections", inspection_to_json(inspection));
  TRY_ASSIGN(const auto requests, list_earlier_requests(session, application));
  for (const auto& [at, reason] : requests) append("earlier_requests", {{"at", format_time(at)}, {"reason", reason}});
  return object;
}

}  // namespace kimberlite::office
